// Shows one scenario or step in the charts, from the blocks of its series.

function startFilter(page) {
  document.getElementById('filter')?.addEventListener('change', (event) => {
    page.row = event.target.value === '' ? null : Number(event.target.value);
    page.filter();
    page.redraw();
  });
  fillFilter(page);
}

/** Offers the rows that there are now. In a live page they change, and the choice stays. */
function fillFilter(page) {
  const select = document.getElementById('filter');
  const rows = page.data.rows;
  if (!select || select.rows === JSON.stringify(rows)) return;
  select.rows = JSON.stringify(rows);
  const others = element('optgroup', '', { label: 'iterations, groups and phases' });
  select.replaceChildren(element('option', 'whole test', { value: '' }));
  rows.forEach((row, i) => {
    (row.isRequests ? select : others).append(element('option', rowName(row), { value: i }));
  });
  if (others.children.length) select.append(others);
  select.value = page.row === null ? '' : String(page.row);
}

function rowName(row) {
  return [row.scenario, row.step].filter((name) => name).join(' › ');
}

/** Says in the charts' titles what they show. */
function showFilter(page) {
  document.documentElement.classList.toggle('filtered', page.row !== null);
  document.querySelectorAll('figcaption .only').forEach((one) => one.remove());
  if (page.row === null) return;
  const name = rowName(page.data.rows[page.row]);
  document.querySelectorAll('figure[data-chart] h3').forEach((title) => {
    const applies = title.closest('#chart-curve') || (page.isFiltered() && !title.closest('#chart-users, #chart-load'));
    title.after(element('span', applies ? name : 'whole test', { class: 'only', dir: 'auto' }));
  });
}

/** A row's counts and times in each block of the grid, and in the gaps between blocks. */
function spansOf(courses, row) {
  const { from, to } = courses.grid;
  const span = (from, to) => ({ from, to, succeeded: 0, failed: 0, times: new Times() });
  const spans = from.map((_, place) => span(from[place], to[place]));
  for (const { place, succeeded, failed, buckets } of courses.blocksOf(row)) {
    Object.assign(spans[place], { succeeded, failed }).times.addBuckets(buckets);
  }
  return spans.flatMap((its, i) => i > 0 && to[i - 1] < its.from ? [span(to[i - 1], its.from), its] : [its]);
}

/** Spans in the shape of the data's time. */
function timeOf(spans) {
  const time = {};
  for (const name of ['from', 'to', 'succeeded', 'failed']) time[name] = spans.map((span) => span[name]);
  for (const percent of [50, 95, 99, 100]) {
    time['p' + percent] = spans.map((span) => span.times.percentile(percent));
  }
  return time;
}

/** Spans in the shape of the data's heat map, its columns read already. */
function heatOf(spans) {
  const columns = spans.map((span) => {
    const coarse = new Times();
    span.times.counts.forEach((number, index) => coarse.add(bucketIndex(middle(index), COARSE), number));
    return [...coarse.counts];
  });
  const cells = columns.flat();
  const extreme = (pick, part, start) => cells.reduce((so, cell) => pick(so, cell[part]), start);
  const highest = extreme(Math.max, 0, 0);
  return {
    from: spans.map((span) => span.from), to: spans.map((span) => span.to),
    read: columns.map((column) => column.flat()), most: extreme(Math.max, 1, 0),
    lowest: Math.max(1, bucketLower(extreme(Math.min, 0, highest), COARSE)), highest: bucketLower(highest + 1, COARSE),
  };
}
