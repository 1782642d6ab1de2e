// Where the request threads were: a flame graph of the slow seconds, and one of the fast ones.

const FLAME_ROW = 20;

function startFlames(page) {
  document.querySelectorAll('.profile').forEach((place, i) => {
    const search = place.querySelector('input');
    place.querySelectorAll('figure').forEach((figure) => drawFlames(page.data.profiles[i], figure, search));
  });
}

function drawFlames(profile, figure, search) {
  const { seconds } = figure.dataset;
  const stacks = profile.stacks.filter((stack) => stack[seconds] > 0);
  const root = flameTree(profile, stacks, seconds);
  const box = figure.querySelector('.flames');
  const threads = (samples) => `${threeDigits(samples / profile.dumps[seconds])} threads`;
  const share = (samples) => `${threads(samples)}, ${percentNumber(samples / root.value)}%`;
  const caption = (text) => { figure.querySelector('[role=status]').textContent = text; };
  const whole = stacks.length === 0 ? 'no request threads were seen' : `${threads(root.value)} on average`;
  caption(whole);
  box.replaceChildren();
  if (stacks.length === 0) return;
  const chart = flamegraph()
    .width(box.clientWidth || 600).cellHeight(FLAME_ROW).inverted(true).transitionDuration(0)
    .height(FLAME_ROW * (1 + Math.max(...stacks.map((stack) => stack.path.length))))
    .sort((one, other) => one.data.name.localeCompare(other.data.name))
    .setColorMapper((node) => `var(--${node.highlight ? 'found' : node.data.kind})`)
    .setLabelHandler((node) => `${node.data.full}\n${share(node.data.value)}`)
    .setSearchMatch((node, term) => term !== '' && node.parent !== null && isMatch(node.data, term));
  d3.select(box).datum(root).call(chart);
  new ResizeObserver(() => chart.width(box.clientWidth || 600).update()).observe(box);
  search.addEventListener('input', () => {
    const term = search.value.trim().toLowerCase();
    const found = (node) => (isMatch(node, term) ? node.value : foundIn(node));
    const foundIn = (node) => node.children.reduce((sum, child) => sum + found(child), 0);
    chart.search(term);
    caption(term ? `${whole}; found in ${share(foundIn(root))}` : whole);
  });
}

function isMatch(node, term) {
  return [node.name, node.full].some((text) => text.toLowerCase().includes(term));
}

/** Merges stacks into a tree whose values are samples. */
function flameTree(profile, stacks, seconds) {
  const nodeOf = ([name, full, kind], number) => ({ name, full: full || name, kind, number, value: 0, children: [] });
  const root = nodeOf(['all request threads', '', 'library']);
  for (const stack of stacks) {
    let node = root;
    node.value += stack[seconds];
    for (const number of stack.path) {
      const { children } = node;
      node = children.find((child) => child.number === number);
      if (!node) children.push(node = nodeOf(profile.boxes[number], number));
      node.value += stack[seconds];
    }
  }
  return root;
}
