// What share is at most how long, with more room the nearer to all: a tenth of the rest each step.

const A_DECADE = 20;

/** Tells whether a row holds requests: those of the run, or the iterations of a scenario without steps. */
function countsAsRequests(rows, row) {
  return isRunsRequests(row) || (row.kind === 'ITERATION'
    && !rows.some((other) => other.scenario === row.scenario && other.kind === 'REQUEST'));
}

/** Response and service of a row, or of all requests together (null). */
function chosen(courses, sums, row) {
  const both = { response: new Times(), service: new Times() };
  sums.forEach((sum, i) => {
    if (row === null ? countsAsRequests(courses.rows, courses.rows[i]) : i === row) {
      both.response.plus(sum.response);
      both.service.plus(sum.service);
    }
  });
  return both;
}

/** The row of another run that has the same names. */
function same(rows, wanted) {
  const names = ['workload', 'scenario', 'kind', 'parent', 'step'];
  return rows.findIndex((row) => names.every((name) => row[name] === wanted[name]));
}

function curveLines(page) {
  const now = chosen(page.courses, page.sums, page.row);
  const lines = [];
  if (now.response.total) lines.push(['response', 'red', now.response]);
  lines.push(['service', 'green', now.service, [6, 4]]);
  if (page.other) {
    const row = page.row === null ? null : same(page.other.courses.rows, page.courses.rows[page.row]);
    const before = chosen(page.other.courses, page.other.sums, row);
    if (before.response.total) lines.push(['other run response', 'purple', before.response]);
    lines.push(['other run service', 'grey', before.service, [6, 4]]);
  }
  return lines;
}

function drawCurve(page) {
  const lines = curveLines(page);
  const most = Math.max(10, ...lines.map((line) => line[2].total));
  const nines = Math.max(1, Math.min(6, Math.ceil(Math.log10(most))));
  page.nines = nines;
  const x = Array.from({ length: nines * A_DECADE + 1 }, (_, i) => i / A_DECADE);
  const percent = (nine) => 100 * (1 - 10 ** -nine);
  const curve = (times) => x.map((nine) => 10 ** nine > times.total * 1.0001 ? null
    : Math.max(1, times.percentile(Math.max(1e-9, percent(nine)))) / 1000);
  return draw(page, 'curve', {
    scales: { x: { time: false, range: () => [0, page.nines] }, y: latencyScale() },
    axes: [axis({
      size: 26,
      splits: () => Array.from({ length: page.nines + 1 }, (_, i) => i),
      values: (_, at) => at.map((nine) => Number(percent(nine).toFixed(nine)) + '%'),
    }), latencyAxis()],
    series: [
      { label: 'percentile', value: (_, nine) => nine === null ? '–' : Number(percent(nine).toFixed(Math.ceil(nine) + 1)) + '%' },
      ...lines.map(([name, color, _, dash]) => series(name, color, threeDigits, { dash })),
    ],
    cursor: { drag: { x: false, y: false } },
  }, [x, ...lines.map((line) => curve(line[2]))]);
}
