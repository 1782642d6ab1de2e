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
  const phases = element('optgroup', '', { label: 'phases' });
  select.replaceChildren(element('option', 'whole test', { value: '' }));
  rows.forEach((row, i) => {
    (row.isPhase ? phases : select).append(element('option', rowName(rows, row), { value: i }));
  });
  if (phases.children.length) select.append(phases);
  select.value = page.row === null ? '' : String(page.row);
}

function rowName(rows, row) {
  const isShared = rows.some((other) => other.scenario === row.scenario && other.workload !== row.workload);
  return [isShared ? row.workload : '', row.scenario, row.kind === 'PHASE' ? '' : row.parent, row.step]
    .filter((name) => name).join(' › ');
}

/** Says in the charts' titles what they show. */
function showFilter(page) {
  document.documentElement.classList.toggle('filtered', page.row !== null);
  document.querySelectorAll('figcaption .only').forEach((one) => one.remove());
  if (page.row === null) return;
  const name = rowName(page.data.rows, page.data.rows[page.row]);
  document.querySelectorAll('figure[data-chart] h3').forEach((title) => {
    const applies = title.closest('#chart-curve') || (page.isFiltered() && !title.closest('#chart-users, #chart-load'));
    title.after(element('span', applies ? name : 'whole test', { class: 'only', dir: 'auto' }));
  });
}

/** A row's counts and times in each block of the grid, and in the gaps between blocks. */
function spansOf(courses, row) {
  const { from, to } = courses.grid;
  const span = (from, to) => ({ from, to, succeeded: 0, failed: 0, response: new Times(), service: new Times() });
  const spans = from.map((_, place) => span(from[place], to[place]));
  for (const series of courses.seriesOf(row)) {
    for (const block of blocksOf(series, courses.rows[row])) {
      const its = spans[block.place];
      if (series.outcome === 'FAILED') its.failed += block.count;
      if (series.outcome !== 'SUCCEEDED') continue;
      its.succeeded += block.count;
      its.service.addBuckets(block.service);
      its.response.addBuckets(hasResponseTimes(courses.rows[row]) ? block.response : block.service);
    }
  }
  return spans.flatMap((its, i) => i > 0 && to[i - 1] < its.from ? [span(to[i - 1], its.from), its] : [its]);
}

/** Spans in the shape of the data's time. A step's response time is its service time. */
function timeOf(spans) {
  const time = { service99: spans.map((span) => span.service.percentile(99)) };
  for (const name of ['from', 'to', 'succeeded', 'failed']) time[name] = spans.map((span) => span[name]);
  for (const percent of [50, 95, 99, 100]) {
    time['response' + percent] = spans.map((span) => span.response.percentile(percent));
  }
  return time;
}

/** Spans in the shape of the data's heat map, its columns read already. */
function heatOf(spans) {
  const columns = spans.map((span) => {
    const coarse = new Times();
    span.response.counts.forEach((number, index) => coarse.add(bucketIndex(middle(index), COARSE), number));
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
