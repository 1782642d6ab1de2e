// What the probes measured of the target: a low chart for each series, below one of the latency.

const LANE_HEIGHT = 46;

/** Draws the lanes that are unfolded. */
function drawLanes(page) {
  const { all, step } = page.data.lanes;
  const box = document.getElementById('lanes');
  if (!box || all.length === 0) return;
  document.getElementById('target').hidden = false;
  arrangeLanes(page, box);
  const title = page.isFiltered() ? rowName(page.data.rows[page.row]) : 'all requests';
  const p95 = inMillis(page.time.p95);
  const peak = threeDigits(Math.max(0, ...p95)) + ' ms';
  drawLane(page, { id: 'lane-latency', title: 'p95 of ' + title, unit: ' ms', peak, values: p95 }, middles(page.time));
  const at = all[0].values.map((_, i) => (i + 0.5) * step);
  all.forEach((lane) => drawLane(page, lane, at));
}

/** Gives each lane its place: at the top, or in a folded group. A live page keeps what it has. */
function arrangeLanes(page, box) {
  const { all, open, omitted } = page.data.lanes;
  if (!box.known) {
    box.known = new Map();
    box.className = '';
    box.replaceChildren();
  }
  const kept = (key, make) => box.known.get(key) || box.known.set(key, make()).get(key);
  const figure = (id) => kept(id, () => laneFigure(page, id));
  const used = nodeInUse();
  const groups = new Map();
  for (const lane of all.slice(open)) {
    const name = `${lane.source}: more ${lane.isDelay ? 'waits and work' : 'metrics'}`;
    groups.set(name, [...groups.get(name) || [], figure(lane.id)]);
  }
  const folded = [...groups].map(([name, figures]) => {
    const group = kept(name, () => laneGroup(page));
    group.firstChild.textContent = `${name} (${figures.length})`;
    setChildren(group, [group.firstChild, ...figures], used);
    return group;
  });
  const rest = kept('rest', () => element('p', '', { class: 'quiet' }));
  rest.textContent = omitted ? `${count(omitted)} more in result.json.` : '';
  setChildren(box, [figure('lane-latency'), ...all.slice(0, open).map((lane) => figure(lane.id)), ...folded, rest], used);
}

function laneGroup(page) {
  const group = element('details', '');
  group.append(element('summary', '', { dir: 'auto' }));
  group.addEventListener('toggle', () => drawLanes(page));
  return group;
}

function laneFigure(page, id) {
  const figure = element('figure', '', { id: 'chart-' + id, class: 'lane' });
  const caption = element('figcaption', '');
  caption.append(element('h3', '', { dir: 'auto' }), element('p', '', { class: 'quiet', dir: 'auto' }));
  figure.append(caption, element('div', '', { class: 'drawn' }), element('div', '', { class: 'reading' }));
  zoomByKeys(page, figure);
  return figure;
}

function drawLane(page, lane, at) {
  const figure = document.getElementById('chart-' + lane.id);
  if (figure.parentElement.matches('details:not([open])')) return;
  const isLatency = lane.id === 'lane-latency';
  const origin = isLatency ? 'measured by Orca' : lane.source;
  figure.querySelector('h3').textContent = lane.title;
  figure.querySelector('p').textContent = origin;
  figure.querySelector('p').title = isLatency ? '' : lane.name;
  figure.lane = lane;
  const color = isLatency ? 'orange' : lane.isDelay ? 'purple' : 'blue';
  const top = lane.isShare ? 100 : lane.isDelay ? 1 : 0; // so that a trifle looks small
  const y = { range: (_, low, high) => [Math.min(0, low), Math.max(top, high) || 1] };
  const options = overTime(page, y, [series('', color, threeDigits, { fill: ink(color) + '30' })]);
  const time = { ...secondsAxis(), side: 0, ...(isLatency ? {} : { size: 0, values: () => [], ticks: { show: false } }) };
  const readOut = (plot) => {
    const value = plot.data[1][plot.cursor.idx];
    figure.lastChild.textContent = value === undefined ? 'max ' + figure.lane.peak
      : threeDigits(value) + (value === null ? '' : figure.lane.unit);
  };
  page.plots[lane.id] = draw(page, lane.id, {
    ...options, height: LANE_HEIGHT + (isLatency ? 60 : 0), padding: [isLatency ? options.padding[0] : 4, 20, 2, 20],
    axes: [time, { show: false }], legend: { show: false }, cursor: { ...options.cursor, y: false },
    hooks: { ...options.hooks, setCursor: [readOut], draw: [(plot) => drawMarks(page, plot, isLatency), readOut] },
  }, [at, lane.values]);
}
