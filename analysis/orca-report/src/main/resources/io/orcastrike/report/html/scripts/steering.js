// Buttons that steer the run.

const STEP = 0.1;
const SURE_WITHIN = 5000;

function startSteering(token) {
  const bar = document.getElementById('steering');
  const status = document.getElementById('answer');
  let shown = 1;
  let pending = []; // the rates that were asked for and are not yet in effect, in order

  /** Tells whether the command was accepted. */
  async function send(command) {
    status.textContent = command + ' …';
    try {
      const response = await fetch('/steer', {
        method: 'POST', headers: { 'X-Orca-Token': token }, body: command,
      });
      const text = await response.text();
      status.textContent = response.ok ? text : 'Refused: ' + text;
      status.className = response.ok ? 'better' : 'worse';
      return response.ok;
    } catch (error) {
      status.textContent = command + ' failed: connection lost';
      status.className = 'worse';
      return false;
    }
  }

  async function stepRate(step) {
    const wanted = Math.max(STEP, Number(((pending.at(-1) ?? shown) + step).toFixed(2)));
    pending.push(wanted);
    if (!await send('rate ' + wanted)) pending = pending.filter((rate) => rate !== wanted);
  }

  function press(word) {
    if (word === 'faster') stepRate(STEP);
    else if (word === 'slower') stepRate(-STEP);
    else send(word);
  }

  /** What cannot be taken back is asked for twice. */
  function isSure(button) {
    if (button.dataset.sure === undefined || button.classList.contains('asking')) return true;
    const text = button.textContent;
    button.textContent = button.dataset.sure;
    button.classList.add('asking');
    setTimeout(() => {
      button.textContent = text;
      button.classList.remove('asking');
    }, SURE_WITHIN);
    return false;
  }

  bar.querySelectorAll('button').forEach((button) => {
    button.addEventListener('click', () => {
      if (isSure(button)) press(button.dataset.command);
    });
  });

  return {
    know(message) {
      const reported = message.factor || 1;
      if (reported !== shown) {
        shown = reported;
        pending = pending.includes(shown) ? pending.slice(pending.indexOf(shown) + 1) : [];
      }
      bar.hidden = message.kind !== 'running';
    },
  };
}

startLive();
