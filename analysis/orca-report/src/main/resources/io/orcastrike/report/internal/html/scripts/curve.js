// What share is at most how long, with more room the nearer to all: a tenth of the rest each step.

const A_DECADE = 20;

/** The row of another run that has the same names. */
function same(rows, wanted) {
  const names = ['scenario', 'kind', 'step'];
  return rows.findIndex((row) => names.every((name) => row[name] === wanted[name]));
}

/** The other run's row for the chosen one; -1 if it has none. */
function otherRow(page) {
  return page.row === null ? 0 : same(page.other.courses.rows, page.courses.rows[page.row]);
}

/** The first row has all requests of the run. */
function curveLines(page) {
  const timesOf = (sums, row) => sums[row]?.times ?? new Times();
  const lines = [['this run', 'red', timesOf(page.sums, page.row ?? 0)]];
  if (page.other) {
    const { courses, isOldBuild } = page.other;
    const { first, last } = isOldBuild ? courses.covered(page.range.from, page.range.to) : courses.covered(0, Infinity);
    lines.push([isOldBuild ? 'old build' : 'earlier run', 'grey', timesOf(courses.sums(first, last), otherRow(page)), [6, 4]]);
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
