// The charts over time, and the throughput against the latency, drawn by uPlot in place of the SVG.

const HEIGHT = 250;
const LABEL_ROWS = 2;
const LABEL_HEIGHT = 14;
const SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 43200, 86400];

/** Draws a chart in its figure, instead of what is there; or gives the one that is there its data. */
function draw(page, name, options, data) {
  const figure = document.getElementById('chart-' + name);
  if (!figure) return null;
  const old = page.plots[name];
  if (old && figure.contains(old.root) && old.series.length === options.series.length) {
    old.setData(data);
    if (options.isOverTime) old.setScale('x', { min: page.range.from, max: page.range.to });
    return old;
  }
  const box = figure.querySelector('.drawn');
  box.querySelectorAll('.uplot').forEach((one) => one.remove());
  box.classList.add('live');
  // In a folded section the box may have no width yet; Page.fit corrects that.
  const plot = new uPlot({ width: box.clientWidth || 600, height: HEIGHT, plugins: [legendValues], ...options }, data, box);
  plot.isOverTime = options.isOverTime;
  plot.root.setAttribute('role', 'img');
  const title = box.querySelector('svg.static') || figure.querySelector('h3');
  plot.root.setAttribute('aria-label', title.getAttribute('aria-label') || title.textContent);
  return plot;
}

/** A legend has values only while a reader points at its chart, or at one that shares the cursor. */
const legendValues = {
  hooks: { setLegend: (plot) => plot.root.classList.toggle('pointed', (plot.cursor.idx ?? null) !== null) },
};

function axis(more) {
  const line = { stroke: ink('rule'), width: 1 };
  return { stroke: ink('quiet'), grid: line, ticks: { ...line, size: 4 }, font: '11px sans-serif', ...more };
}

function secondsAxis() {
  return axis({ size: 26, incrs: SECONDS, space: 56, values: (_, at) => at.map(clock) });
}

const plainAxis = () => axis({ size: 54, values: (_, at) => at.map((value) => value === null ? '' : short(value)) });

/** Of a logarithmic axis, as many values as can be told apart. */
function latencyAxis() {
  const kept = (plot, splits) => {
    const steps = plot.scales.y.max / plot.scales.y.min > 150 ? [1] : [1, 2, 5];
    return splits.map((value) => {
      const first = Number((value / 10 ** Math.floor(Math.log10(value) + 1e-9)).toPrecision(3));
      return steps.includes(first) ? value : null;
    });
  };
  const plain = plainAxis();
  return { ...plain, filter: kept, grid: { ...plain.grid, filter: kept }, ticks: { ...plain.ticks, filter: kept } };
}

function short(value) {
  return value >= 10000 ? count(value) : String(Number(value.toPrecision(3)));
}

/** Edges that are 1, 2 or 5 times a power of ten. */
function logEdges(low, high) {
  const edge = (value, up) => {
    const decade = 10 ** Math.floor(Math.log10(value) + 1e-9);
    const steps = [1, 2, 5, 10].map((step) => step * decade);
    return up ? steps.find((step) => step >= value * 0.999999)
      : steps.reverse().find((step) => step <= value * 1.000001);
  };
  return [edge(low, false), edge(Math.max(high, low * 2), true)];
}

const latencyScale = () => ({
  distr: 3, range: (_, low, high) => low > 0 ? logEdges(low, high) : [0.1, 10],
});

const countScale = () => ({ range: (_, low, high) => [0, Math.max(high * 1.08 || 1, 0.5)] });

/** A value between two gaps has no line, so it gets a dot even where the others have none. */
function lonePoints(plot, index, showsAll) {
  const values = plot.data[index];
  const isGap = (i) => (values[i] ?? null) === null;
  return showsAll ? null : [...values.keys()].filter((i) => !isGap(i) && isGap(i - 1) && isGap(i + 1));
}

function series(label, color, format, more) {
  const points = { size: 4, width: 0, fill: ink(color), filter: lonePoints };
  return { label, stroke: ink(color), width: 1.6, points, value: (_, value) => format(value), ...more };
}

/** The options of a chart whose x is the second of the run. */
function overTime(page, y, all) {
  return {
    isOverTime: true,
    padding: [LABEL_ROWS * LABEL_HEIGHT + 4, null, null, null],
    scales: { x: { time: false, min: page.range.from, max: page.range.to }, y },
    axes: [secondsAxis(), y.distr === 3 ? latencyAxis() : plainAxis()],
    series: [{ label: 'at', value: (_, value) => value === null ? '–' : clock(value) }, ...all],
    cursor: {
      sync: { key: 'time' }, drag: { x: true, y: false, setScale: false },
      bind: { dblclick: () => () => page.zoom(null) },
    },
    hooks: { setSelect: [(plot) => selected(page, plot)], draw: [(plot) => drawMarks(page, plot)] },
  };
}

function selected(page, plot) {
  const { left, width } = plot.select;
  if (width < 4) return;
  const [from, to] = [left, left + width].map((x) => plot.posToVal(x, 'x'));
  plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
  // Every chart that shares the cursor reports the same selection.
  if (page.isZooming) return;
  page.isZooming = true;
  queueMicrotask(() => {
    page.isZooming = false;
    zoomByDrag(page, from, to);
  });
}

function drawMarks(page, plot, isLabelled = true) {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.setLineDash([3, 4]);
  ctx.lineWidth = devicePixelRatio;
  for (const mark of page.data.marks) {
    const x = plot.valToPos(mark.at, 'x', true);
    if (mark.to > mark.at) {
      shade(plot, mark);
      continue;
    }
    if (x < bbox.left || x > bbox.left + bbox.width) continue;
    ctx.strokeStyle = ink(mark.ink);
    ctx.beginPath();
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
    ctx.stroke();
  }
  if (isLabelled) labelMarks(page, plot);
  ctx.restore();
}

/** Shades the visible part of a period. In a long run it is widened, so that it can be seen. */
function shade(plot, mark) {
  const { ctx, bbox } = plot;
  const left = Math.max(bbox.left, plot.valToPos(mark.at, 'x', true));
  const right = Math.min(bbox.left + bbox.width, plot.valToPos(mark.to, 'x', true));
  if (right <= left) return;
  const minWidth = 3 * devicePixelRatio;
  ctx.save();
  ctx.globalCompositeOperation = 'destination-over'; // behind the lines
  ctx.fillStyle = ink(mark.ink);
  ctx.globalAlpha = right - left < minWidth ? 0.6 : 0.25;
  ctx.fillRect(left, bbox.top, Math.max(right - left, minWidth), bbox.height);
  ctx.restore();
}

/** Labels the marks above the plot, each in the lowest row that has room for it. */
function labelMarks(page, plot) {
  const { ctx } = plot;
  const line = LABEL_HEIGHT * devicePixelRatio;
  const marks = page.data.marks.filter((mark) => mark.label && mark.to >= page.range.from && mark.at <= page.range.to);
  const labels = new Map(marks.sort((a, b) => a.at - b.at).map((mark) => [mark.label, mark.at]));
  Object.assign(ctx, {
    font: `600 ${11 * devicePixelRatio}px sans-serif`, textBaseline: 'bottom', textAlign: 'left', fillStyle: ink('quiet'),
  });
  const ends = Array(LABEL_ROWS).fill(0);
  for (const [label, at] of labels) {
    const { width } = ctx.measureText(label);
    const x = Math.min(plot.valToPos(Math.max(at, page.range.from), 'x', true), ctx.canvas.width - width);
    const row = ends.findIndex((end) => end <= x);
    if (row < 0) continue;
    ends[row] = x + width + line / 2;
    ctx.fillText(label, x, line * (LABEL_ROWS - row));
  }
}

const inMillis = (micros) => micros.map((value) => value === null ? null : Math.max(value, 1) / 1000);

function perSecond(time, counts) {
  return counts.map((value, i) => value / Math.max(1, time.to[i] - time.from[i]));
}

function middles(time) {
  return time.from.map((from, i) => (from + time.to[i]) / 2);
}

const endedPerSecond = (time) => perSecond(time, time.succeeded.map((value, i) => value + time.failed[i]));

/**
 * Draws lines over time, each a label, a color, what gives its values, and further options.
 * In a pair, the old build gets a dashed copy of those that `paired` names.
 */
function drawLines(page, name, scale, lines, paired) {
  const x = middles(page.time);
  const all = lines.map(([label, color, values, more]) => [series(label, color, threeDigits, more), values(page.time)]);
  if (page.other?.isOldBuild && otherRow(page) >= 0) {
    const old = page.isFiltered() ? timeOf(spansOf(page.other.courses, otherRow(page))) : page.other.time;
    const places = x.map((second) => old.to.findIndex((to, i) => old.from[i] <= second && second < to));
    for (const [label, color, values] of lines.filter(([label]) => paired.includes(label))) {
      const its = values(old);
      all.push([series('old ' + label, color, threeDigits, { dash: [6, 4] }), places.map((i) => its[i] ?? null)]);
    }
  }
  return draw(page, name, overTime(page, scale, all.map(([line]) => line)), [x, ...all.map(([, values]) => values)]);
}

function drawRequests(page) {
  return drawLines(page, 'requests', countScale(), [
    ['all /s', 'blue', endedPerSecond],
    ['failed /s', 'red', (time) => perSecond(time, time.failed)],
  ], ['all /s', 'failed /s']);
}

/** Users and starts are only known for the whole run, whichever row is chosen. */
function drawUsers(page) {
  const time = page.data.time;
  const format = (value) => value === null ? '–' : count(value);
  return draw(page, 'users', overTime(page, countScale(), [series('active', 'green', format)]),
    [middles(time), time.users]);
}

function drawLoad(page) {
  const time = page.data.time;
  return draw(page, 'load', overTime(page, countScale(), [
    series('due /s', 'orange', threeDigits, { dash: [6, 4] }),
    series('started /s', 'blue', threeDigits),
    series('dropped /s', 'red', threeDigits),
  ]), [
    middles(time), perSecond(time, time.target), perSecond(time, time.started),
    perSecond(time, time.dropped).map((value) => value || null),
  ]);
}

function drawLatency(page) {
  return drawLines(page, 'latency', latencyScale(), [
    ['max', 'grey', (time) => inMillis(time.p100), { dash: [1, 3] }],
    ['p99', 'red', (time) => inMillis(time.p99)],
    ['p95', 'purple', (time) => inMillis(time.p95)],
    ['median', 'blue', (time) => inMillis(time.p50)],
  ], ['p95', 'median']);
}

/** Each bar is as wide as its interval. uPlot's own bars all have the same width. */
function barsOf(time, plot, index) {
  const fill = new Path2D();
  const bottom = plot.valToPos(0, 'y', true);
  plot.data[index].forEach((value, i) => {
    const [left, right] = [time.from[i], time.to[i]].map((second) => plot.valToPos(second, 'x', true));
    const top = plot.valToPos(value, 'y', true);
    fill.rect(left, top, Math.max(devicePixelRatio, right - left), bottom - top);
  });
  return { fill };
}

/** A live page hides this chart until there is an error. */
function drawErrors(page) {
  const whole = page.data.time;
  const isEmpty = ![whole.failed, whole.failedIterations, whole.dropped].flat().some((value) => value > 0);
  document.getElementById('chart-errors')?.toggleAttribute('hidden', isEmpty);
  if (isEmpty) return null;
  const time = page.time;
  const bars = { paths: (plot, index) => barsOf(page.time, plot, index), fill: ink('red'), width: 0, points: { show: false } };
  const counts = page.isFiltered() ? [time.failed] : [time.failed, time.failedIterations, time.dropped];
  return draw(page, 'errors', overTime(page, countScale(), [
    series(page.isFiltered() ? 'failed /s' : 'failed requests /s', 'red', threeDigits, bars),
    series('failed iterations /s', 'grey', threeDigits, { dash: [6, 4] }),
    series('dropped /s', 'purple', threeDigits),
  ].slice(0, counts.length)), [middles(time), ...counts.map((each) => perSecond(time, each))]);
}

/** Each dot an interval of what is shown. */
function drawThroughput(page) {
  const time = page.time;
  const rates = perSecond(time, time.succeeded);
  const shown = rates.map((_, i) => i)
    .filter((i) => time.to[i] > page.range.from && time.from[i] < page.range.to)
    .filter((i) => time.p99[i] !== null)
    .sort((a, b) => rates[a] - rates[b]);
  const pick = (values) => shown.map((i) => values[i]);
  const dots = (color) => ({
    paths: () => null, points: { show: true, size: 6, width: 0, fill: ink(color), stroke: ink(color) },
  });
  return draw(page, 'throughput', {
    scales: { x: { time: false, range: (_, low, high) => [0, high * 1.05 || 1] }, y: latencyScale() },
    axes: [axis({ size: 26, values: (_, at) => at.map((value) => short(value) + ' /s') }), latencyAxis()],
    series: [
      { label: 'succeeded /s', value: (_, value) => threeDigits(value) },
      series('p99', 'red', threeDigits, dots('red')),
      series('median', 'blue', threeDigits, dots('blue')),
    ],
    cursor: { drag: { x: false, y: false } },
  }, [pick(rates), inMillis(pick(time.p99)), inMillis(pick(time.p50))]);
}
