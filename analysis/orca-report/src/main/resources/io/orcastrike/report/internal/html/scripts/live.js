// A page of a run that goes on: what the server sends, as it comes, and again after each cut.

const TOKEN = location.hash.slice(1);
const AGAIN_AFTER = 1000;

/** Tells how the page stands with its server. */
function showStatus(text, isGood) {
  const line = document.getElementById('line');
  line.textContent = text;
  line.className = isGood ? 'better' : 'worse';
}

async function listen(take) {
  for (let cut = null; ; ) {
    try {
      const response = await fetch('/events', { headers: { 'X-Orca-Token': TOKEN }, cache: 'no-store' });
      if (response.status === 403) {
        showStatus('Refused: ' + await response.text(), false);
        return;
      }
      if (!response.ok) throw new Error(await response.text());
      cut = null;
      if (await read(response.body.getReader(), take)) return;
    } catch (error) {
      // reported below, then retried
    }
    cut = cut || new Date();
    showStatus(`Disconnected since ${cut.toLocaleTimeString()}; the data is stale. Reconnecting …`, false);
    await new Promise((done) => setTimeout(done, AGAIN_AFTER));
  }
}

/** Reads server-sent events until the last one, or a cut; tells which it was. */
async function read(reader, take) {
  const decoder = new TextDecoder();
  for (let rest = ''; ; ) {
    const { done, value } = await reader.read();
    if (done) return false;
    rest += decoder.decode(value, { stream: true });
    const events = rest.split('\n\n');
    rest = events.pop();
    // What came at once is old but for the latest.
    const latest = events.reverse().find((event) => event.startsWith('data: '));
    if (latest) {
      const message = JSON.parse(latest.slice('data: '.length));
      take(message);
      if (message.kind === 'ended') return true;
    }
  }
}

/** Changes only what differs, so that what a reader has selected, unfolded, scrolled or focused stays so. */
function renew(html) {
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  startTables(body);
  patchChildren(document.querySelector('main'), body, nodeInUse());
}

function patchChildren(parent, fresh, used) {
  const old = Map.groupBy(parent.childNodes, identity);
  setChildren(parent, [...fresh.childNodes].map((one) => patch(old.get(identity(one))?.shift(), one, used)), used);
}

/** Nodes with the same identity are told apart by their order. */
function identity(node) {
  return [node.nodeName, node.id || node.dataset?.row || node.querySelector?.('[id]')?.id].join();
}

function patch(old, fresh, used) {
  if (!old) return fresh;
  if (old.id === 'charts' || old.isEqualNode(fresh)) return old;
  if (old instanceof Text) return fresh;
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name) && name !== 'open' && name !== 'tabindex') old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) old.setAttribute(name, value);
  patchChildren(old, fresh, used);
  return old;
}

/** The run has ended: the page is its report from now on. */
function endWith(page, message) {
  const main = document.querySelector('main');
  main.replaceChildren(...new DOMParser().parseFromString(message.main, 'text/html').body.children);
  document.querySelectorAll('main .scripted').forEach((one) => { one.hidden = false; });
  page.other = earlierRun();
  page.take(message.data);
  startMain(page);
  page.redraw();
}

function startLive() {
  let page = null;
  const buttons = startStopButtons(TOKEN);
  // The next run on this port has an address that differs only in its token.
  addEventListener('hashchange', () => location.reload());
  listen((message) => {
    buttons.know(message);
    showStatus(message.kind === 'ended' ? 'The run has ended. This is the final report.' : 'live', true);
    if (message.kind === 'ended' && page) {
      endWith(page, message);
      return;
    }
    renew(message.main);
    if (!message.data) return;
    if (!page) {
      page = startWith(message.data);
      return;
    }
    page.take(message.data);
    page.draw();
    fillFilter(page);
    showRange(page);
    if (!document.querySelector('#zoom input:is(:focus, :invalid)')) fillFields(page);
  });
}
