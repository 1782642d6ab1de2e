// Tables that can be sorted, and that tell the figures of the part of the run that is shown.

const PERCENTS = [50, 90, 95, 99, 99.9, 100];
const FIRST_FIGURE = 2;

/** By table: the column by which a reader has sorted it, and which way. */
const sorted = new Map();

function startTables(root) {
  root.querySelectorAll('table.sortable:not(.figures *)').forEach((table) => {
    table.querySelectorAll('th').forEach((head) => {
      head.replaceChildren(element('button', head.textContent, { type: 'button' }));
    });
    sort(table);
  });
}

/** Sorts by the column whose button was clicked, or the other way round where it is sorted so already. */
function turn(event) {
  const head = event.target.closest('th > button')?.parentElement;
  if (!head) return;
  const [first, second] = head.align === 'right' ? ['descending', 'ascending'] : ['ascending', 'descending'];
  const table = head.closest('table');
  sorted.set(table.id, [head.cellIndex, head.getAttribute('aria-sort') === first ? second : first]);
  sort(table);
}

/** A browser leaves a focused button where it is if any of it shows, even half behind the names. */
function reveal({ target }) {
  if (target.matches('th > button:focus-visible')) target.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

function sort(table) {
  if (!sorted.has(table.id)) return;
  const [column, order] = sorted.get(table.id);
  const heads = table.querySelectorAll('th');
  heads.forEach((head) => head.removeAttribute('aria-sort'));
  heads[column].setAttribute('aria-sort', order);
  const isNumber = heads[column].align === 'right';
  const sign = order === 'ascending' ? 1 : -1;
  const rows = [...table.tBodies[0].rows].sort((a, b) => compare(a.cells[column], b.cells[column], isNumber, sign));
  setChildren(table.tBodies[0], rows, nodeInUse());
}

/** What has no figure stands last either way. */
function compare(a, b, isNumber, sign) {
  if (!isNumber) return sign * a.textContent.trim().localeCompare(b.textContent.trim());
  const [one, other] = [a, b].map((cell) => cell.dataset.v === undefined ? NaN : Number(cell.dataset.v));
  if (isNaN(one) || isNaN(other)) return isNaN(one) - isNaN(other);
  return sign * (one - other);
}

function setCell(cell, text, value) {
  if (cell.dataset.whole === undefined) {
    cell.dataset.whole = JSON.stringify([cell.textContent, cell.dataset.v || '']);
  }
  cell.textContent = text;
  cell.dataset.v = value === null ? '' : value;
  if (value === null) delete cell.dataset.v;
}

function restore(cell) {
  if (cell.dataset.whole === undefined) return;
  const [text, value] = JSON.parse(cell.dataset.whole);
  cell.textContent = text;
  if (value === '') delete cell.dataset.v;
  else cell.dataset.v = value;
}

/** The same rule as StatusStyle.isHighErrorRate in Java. */
function markErrors(cell) {
  cell.classList.toggle('high', Number(cell.dataset.v) >= 0.01);
}

/** The exact figures of the whole run, or those of the part that is shown. */
function fillSteps(page) {
  const seconds = page.covered.to - page.covered.from;
  document.querySelectorAll('#steps tr[data-row]').forEach((line) => {
    const cells = [...line.cells];
    if (page.isTableWhole()) {
      cells.forEach(restore);
      markErrors(cells[FIRST_FIGURE + 2]);
      return;
    }
    const { succeeded, failed, times } = page.sums[Number(line.dataset.row)];
    const ended = succeeded + failed;
    const rate = ended === 0 ? null : succeeded / Math.max(1, seconds);
    const errors = ended === 0 ? null : failed / ended;
    const between = (line.dataset.between?.match(/\d+/g) ?? []).map((row) => page.sums[Number(row)]);
    const requests = between.reduce((rest, sum) => rest - sum.succeeded - sum.failed, ended);
    setCell(cells[FIRST_FIGURE], count(requests), requests);
    setCell(cells[FIRST_FIGURE + 1], threeDigits(rate), rate);
    setCell(cells[FIRST_FIGURE + 2], percentNumber(errors ?? NaN), errors);
    markErrors(cells[FIRST_FIGURE + 2]);
    [times.mean(), ...PERCENTS.map((percent) => times.percentile(percent))].forEach((micros, i) => {
      setCell(cells[FIRST_FIGURE + 3 + i], millis(micros), micros === null ? null : micros / 1000);
    });
  });
  document.querySelectorAll('#steps table').forEach(sort);
  document.querySelectorAll('#errors-table tbody tr').forEach((line) => {
    const isApart = Number(line.dataset.last) < page.covered.from
      || Number(line.dataset.first) >= page.covered.to;
    line.classList.toggle('apart', !page.isTableWhole() && isApart);
  });
}

/** Says which part of the run the charts show, and how the table of requests then differs. */
function showRange(page) {
  const { from, to } = page.covered;
  const isWider = from < page.range.from || to > page.range.to;
  document.getElementById('covered')?.replaceChildren(page.isWhole() ? ''
    : page.isTableWhole() ? 'Only the charts over time are zoomed. This table shows the whole run.'
      : `Zoomed: only what succeeded or failed from ${clock(from)} to ${clock(to)}, without any warm-up. `
        + (isWider ? 'The report has no finer figures for this table. ' : '')
        + 'ok/s is the rate in that time, and times are accurate to 1%. Errors of other times are grey. '
        + 'Esc shows the whole run.');
  document.getElementById('range').textContent = page.isWhole()
    ? `Whole run, ${clock(page.full.from)} to ${clock(page.full.to)}`
    : `${clock(page.range.from)} to ${clock(page.range.to)}`;
}
