// Which part of the run is shown: by dragging over a chart, by keys, by numbers.

function startZoom(page) {
  const [from, to] = ['from', 'to'].map((id) => document.getElementById(id));
  if (!from) return;
  document.getElementById('whole').addEventListener('click', () => page.zoom(null));
  const typed = () => {
    // An empty range stays as it was typed, since the other field may be next.
    const wanted = { from: typedSecond(from.value, 0), to: typedSecond(to.value, Infinity) };
    from.setCustomValidity(isNaN(wanted.from) ? 'Enter a time as mm:ss.' : '');
    to.setCustomValidity(isNaN(wanted.from) ? '' : 'Enter an end as mm:ss, after the start and within the run.');
    page.zoom(wanted);
  };
  from.addEventListener('change', typed);
  to.addEventListener('change', typed);
  document.querySelectorAll('figure[data-chart]').forEach((figure) => zoomByKeys(page, figure));
  showZoom(page);
}

/** Reads a time as the page writes it, such as 01:30 or 1:00:00, or as seconds; NaN if it is neither. */
function typedSecond(text, ifEmpty) {
  const time = text.trim();
  if (time === '') return ifEmpty;
  if (!/^\d+(:[0-5]?\d){0,2}(\.\d+)?$/.test(time)) return NaN;
  return Math.round(time.split(':').reduce((sum, part) => 60 * sum + Number(part), 0));
}

/** Gives the tables, their note and the fields the part of the run that is shown. */
function showZoom(page) {
  fillSteps(page);
  showRange(page);
  fillFields(page);
}

function fillFields(page) {
  for (const name of ['from', 'to']) {
    const field = document.getElementById(name);
    field.value = clock(page.range[name]);
    field.setCustomValidity('');
  }
}

/** Widens a dragged range to whole blocks, so that the table can show the same period as the charts. */
function zoomByDrag(page, left, right) {
  const from = Math.round(left);
  const to = Math.max(from + 1, Math.round(right));
  const blocks = page.data.grid.from.length > 1 ? page.courses.covered(from, to) : { from, to };
  page.zoom({ from: Math.min(from, blocks.from), to: blocks.to });
}

function zoomByKeys(page, figure) {
  figure.tabIndex = 0;
  figure.addEventListener('keydown', (event) => {
    if (event.target === figure) byKey(page, event);
  });
}

function byKey(page, event) {
  const { from, to } = page.range;
  const step = Math.ceil((to - from) / 4);
  const left = Math.min(step, from - page.full.from);
  const right = Math.min(step, page.full.to - to);
  const moves = { ArrowLeft: [-left, -left], ArrowRight: [right, right], '+': [step, -step], '-': [-2 * step, 2 * step] };
  const move = Object.hasOwn(moves, event.key) ? moves[event.key] : null;
  if (!move) return;
  event.preventDefault();
  page.zoom({ from: from + move[0], to: to + move[1] });
}

/** The part of a range that lies within the run; without a range, all of the run. */
function within(full, wanted) {
  return wanted ? { from: Math.max(full.from, wanted.from), to: Math.min(full.to, wanted.to) } : full;
}
