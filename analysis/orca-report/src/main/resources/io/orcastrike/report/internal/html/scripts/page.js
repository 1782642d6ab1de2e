// Starts the page: what is shown, and what draws it.

const DRAWN = {
  requests: drawRequests, errors: drawErrors, latency: drawLatency, users: drawUsers,
  heat: drawHeat, curve: drawCurve, throughput: drawThroughput, load: drawLoad,
};

class Page {
  constructor(data) {
    this.plots = {};
    this.other = earlierRun();
    this.row = null;
    this.take(data);
  }

  /** Takes what is known of the run; shows all of it, or the part that was shown before. */
  take(data) {
    const part = this.data && !this.isWhole() ? this.range : null;
    const row = this.row === null ? -1 : same(data.rows, this.data.rows[this.row]);
    this.row = row < 0 ? null : row;
    this.data = data;
    this.courses = new Courses(data);
    const time = data.time;
    this.full = { from: time.from[0] || 0, to: time.to[time.to.length - 1] || 1 };
    this.range = within(this.full, part);
    this.look();
    this.filter();
  }

  /** Computes what the charts over time show: the chosen row, or all requests. */
  filter() {
    const spans = this.isFiltered() ? spansOf(this.courses, this.row) : null;
    this.time = spans ? timeOf(spans) : this.data.time;
    this.heat = spans ? heatOf(spans) : this.data.heat;
    showFilter(this);
  }

  /** Tells whether a row is chosen and has blocks over time, which a live page lacks. */
  isFiltered() {
    return this.row !== null && this.data.grid.from.length > 1;
  }

  look() {
    this.covered = this.courses.covered(this.range.from, this.range.to);
    this.sums = this.courses.sums(this.covered.first, this.covered.last);
  }

  isWhole() {
    return this.range.from <= this.full.from && this.range.to >= this.full.to;
  }

  /** Tells whether tables are of all of the run, also because there are no blocks of parts. */
  isTableWhole() {
    return this.isWhole() || this.data.grid.from.length < 2;
  }

  /** Shows a part of the run, unless it is empty; null: all of it. */
  zoom(wanted) {
    const range = within(this.full, wanted);
    if (!(range.from < range.to)) return; // also if one is NaN
    this.range = range;
    this.look();
    document.documentElement.classList.toggle('zoomed', !this.isWhole());
    for (const plot of Object.values(this.plots)) {
      if (plot?.isOverTime) plot.setScale('x', { min: this.range.from, max: this.range.to });
    }
    this.redraw(['curve', 'throughput']);
    showZoom(this);
  }

  /** Draws the named charts anew; without names, all charts and lanes. */
  redraw(names) {
    if (this.data.time.from.length === 0) return;
    for (const name of names || Object.keys(this.plots)) {
      if (this.plots[name]) this.plots[name].destroy();
      delete this.plots[name];
    }
    this.draw(names);
  }

  /** Gives the charts the data that there is now. */
  draw(names) {
    if (this.data.time.from.length === 0) return;
    for (const name of names || Object.keys(DRAWN)) this.plots[name] = DRAWN[name](this);
    if (!names) drawLanes(this);
  }

  fit() {
    for (const plot of Object.values(this.plots)) {
      const width = plot ? plot.root.parentElement.clientWidth : 0;
      if (plot && width > 0 && width !== plot.width) plot.setSize({ width, height: plot.height });
    }
  }
}

/** Returns the run that this one is compared with; null if the page has none. */
function earlierRun() {
  const embedded = document.getElementById('orca-earlier');
  if (!embedded) return null;
  const data = JSON.parse(embedded.textContent);
  // Only the old build of a pair ran at the same time, and has figures over time.
  return { courses: new Courses(data), time: data.time, isOldBuild: data.time.from.length > 0 };
}

function element(tag, text, attributes = {}) {
  const made = document.createElement(tag);
  made.textContent = text;
  Object.entries(attributes).forEach(([name, value]) => made.setAttribute(name, value));
  return made;
}

/** Returns the node with the selected text or the focus. Asking forces a layout of the whole page. */
function nodeInUse() {
  return getSelection().isCollapsed ? document.activeElement : getSelection().anchorNode;
}

/** Arranges children around the one that holds the node in use, which a move would deselect. */
function setChildren(parent, children, used) {
  const kept = new Set(children);
  [...parent.childNodes].filter((one) => !kept.has(one)).forEach((one) => one.remove());
  let next = parent.firstChild;
  for (const one of children) {
    if (one === next || (one.parentNode === parent && one.contains(used))) next = one.nextSibling;
    else parent.insertBefore(one, next);
  }
}

/** Points the commands that repeat an iteration to the folder that this file is in. */
function useOwnFolder() {
  if (location.protocol !== 'file:') return;
  const folder = decodeURIComponent(new URL('.', location).pathname).replace(/^\/(?=[A-Za-z]:)/, '');
  if (folder.includes("'")) return;
  const word = /^[\w@%+=:,./-]+$/.test(folder) ? folder : `'${folder}'`;
  document.querySelectorAll('.repeat pre').forEach((command) => {
    command.textContent = command.textContent.replace(/(?<= --from )orca-out\/\S+/, () => word);
  });
}

/** Opens what a link leads to and goes there, without changing the address, which holds a live page's token. */
function followLink(event) {
  const link = event.target.closest('a[href^="#"]');
  if (!link) return;
  event.preventDefault();
  const target = document.getElementById(link.hash.slice(1));
  if (!target) return;
  for (let fold = target.closest('details'); fold; fold = fold.parentElement.closest('details')) fold.open = true;
  if (!target.hasAttribute('tabindex')) target.tabIndex = -1;
  target.scrollIntoView({ block: target.matches('figure') ? 'center' : 'start' });
  target.focus({ preventScroll: true });
}

/** Starts the page with the data that it contains. */
function start() {
  useOwnFolder();
  startWith(JSON.parse(document.getElementById('orca-data').textContent));
}

function startWith(data) {
  const page = new Page(data);
  document.querySelectorAll('.scripted').forEach((one) => { one.hidden = false; });
  startTheme(() => page.redraw());
  startMain(page);
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') page.zoom(null);
  });
  document.addEventListener('click', followLink);
  document.addEventListener('click', turn);
  document.addEventListener('focusin', reveal);
  new ResizeObserver(() => requestAnimationFrame(() => page.fit())).observe(document.querySelector('main'));
  return page;
}

/** Starts what stands in the main part, which a live page gets anew. */
function startMain(page) {
  startTables(document.querySelector('main'));
  startFilter(page);
  startFlames(page);
  startZoom(page);
}
