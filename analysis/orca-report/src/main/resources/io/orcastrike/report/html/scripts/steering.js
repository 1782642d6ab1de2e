// Buttons that steer the run.

const STEP = 0.1;
const SURE_WITHIN = 5000;

function startSteering(token) {
  const bar = document.getElementById('steering');
  const status = document.getElementById('answer');
  let shown = 1;
  let factor = 1; // ahead of what is shown while a change is pending

  async function send(command) {
    status.textContent = command + ' …';
    try {
      const response = await fetch('/steer', {
        method: 'POST', headers: { 'X-Orca-Token': token }, body: command,
      });
      const text = await response.text();
      status.textContent = response.ok ? text : 'Refused: ' + text;
      status.className = response.ok ? 'better' : 'worse';
      if (response.ok && command.startsWith('rate ')) factor = Number(command.slice('rate '.length));
    } catch (error) {
      status.textContent = command + ' failed: connection lost';
      status.className = 'worse';
    }
  }

  function commandOf(button) {
    const word = button.dataset.command;
    if (word !== 'faster' && word !== 'slower') return word;
    const wanted = factor + (word === 'faster' ? STEP : -STEP);
    return 'rate ' + Math.max(STEP, Number(wanted.toFixed(2)));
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
      if (isSure(button)) send(commandOf(button));
    });
  });

  return {
    know(message) {
      const reported = message.factor || 1;
      if (reported !== shown) factor = shown = reported;
      bar.hidden = message.kind !== 'running';
    },
  };
}

startLive();
