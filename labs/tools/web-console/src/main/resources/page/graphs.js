// Draws the tab Graphs with uPlot. While the tab is shown, it asks the server for the past (the record Past) every two seconds.

/** @typedef {{title: string, lines: Record<string, (number | null)[]>}} Graph */
/** @typedef {{timesMs: number[], graphs: Graph[]}} Past */
/** @typedef {any} Plot an object of uPlot, which comes without its types */

const COLOURS = ['--accent', '--warm', '--plum', '--alarm', '--soft'];
const DASHES = [[], [6, 3], [2, 3]];                     // lines often lie on each other
const NUMBERS_APART_PX = 12;                             // less, and 1 beside 6 reads as 16
const UPlot = /** @type {any} */ (window).uPlot;
const compact = new Intl.NumberFormat('en', {notation: 'compact', maximumFractionDigits: 1});

/** @param {string} id */
const $ = id => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} name */
const colour = name => getComputedStyle(document.documentElement).getPropertyValue(name);
/** @param {number} ms */
const clock = ms => new Date(ms).toTimeString().slice(0, 8);
/** @param {string} type only these events reach the other graphs, because each of them would zoom in once more */
const isOnlyPointing = type => type === 'mousemove' || type === 'mouseleave';
const fontPx = () => Math.round(parseFloat(getComputedStyle($('zooming')).fontSize));

/** @type {Past} */
let past = {timesMs: [], graphs: []};
/** @type {number[]} the times of the marked events */
let marksMs = [];
/** @type {Plot[]} */
let plots = [];
/** @type {{min: number, max: number} | null} */
let zoom = null;
let drawnFor = '';

/**
 * Strings become text nodes, so nothing is parsed as HTML.
 * @param {string} tag
 * @param {...(string | Node)} children
 */
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/**
 * Draws a line for each mark, and its number where there is room.
 * @param {Plot} plot
 */
function drawMarks(plot) {
  const {ctx: pen, bbox: box} = plot;
  let freeFrom = 0;
  pen.save();
  pen.fillStyle = colour('--plum');
  pen.font = `bold ${fontPx() * devicePixelRatio}px sans-serif`;
  pen.textAlign = 'center';
  pen.textBaseline = 'bottom';
  marksMs.forEach((timeMs, i) => {
    const x = Math.round(plot.valToPos(timeMs, 'x', true));
    if (x >= box.left && x <= box.left + box.width) {
      pen.globalAlpha = 0.45;
      pen.fillRect(x, box.top, devicePixelRatio, box.height);
      pen.globalAlpha = 1;
      const half = pen.measureText(String(i + 1)).width / 2;
      if (x - half >= freeFrom) {
        pen.fillText(String(i + 1), x, box.top);
        freeFrom = x + half + NUMBERS_APART_PX * devicePixelRatio;
      }
    }
  });
  pen.restore();
}

/** @param {Plot} plot */
function zoomToSelection(plot) {
  const {left, width} = plot.select;
  if (width > 0) {
    zoom = {min: plot.posToVal(left, 'x'), max: plot.posToVal(left + width, 'x')};
    plots.forEach(each => each.setSelect({left: 0, width: 0}, false));
    draw();
  }
}

// What uPlot calls for its axes and its legend. Unless you point at a time, the legend shows the latest values.
/** @type {(format: (value: number) => string) => (plot: Plot, values: number[]) => string[]} */
const labels = format => (_, values) => values.map(format);
/** @type {(plot: Plot, low: number | null, high: number | null) => number[]} */
const withZero = (_, low, high) => [Math.min(0, (low ?? 0) * 1.05), Math.max(1, (high ?? 0) * 1.05)];
/** @type {(plot: Plot, timeMs: number | null) => string} */
const time = (_, timeMs) => clock(timeMs ?? past.timesMs.at(-1) ?? 0);
/** @type {(plot: Plot, value: number | null, series: number, pointedAt: number | null) => string} */
const valueInLegend = (plot, shown, series, pointedAt) =>
  (pointedAt === null ? plot.data[series]?.at(-1) : shown)?.toLocaleString('en') ?? '–';

/**
 * @param {string} name
 * @param {number} i
 */
function line(name, i) {
  const broker = /^broker (\d)/.exec(name);              // it has the same colour in each graph
  const hue = broker ? Number(broker[1]) - 1 : i;
  return {label: name, stroke: colour(COLOURS[hue % COLOURS.length]), width: 2, points: {show: false}, value: valueInLegend,
    dash: DASHES[i % DASHES.length].map(length => length * devicePixelRatio)};
}

/**
 * @param {Graph} graph
 * @param {HTMLElement} figure
 * @returns {Plot}
 */
function newPlot(graph, figure) {
  const px = fontPx();
  const axis = {stroke: colour('--soft'), font: `${px}px sans-serif`, ticks: {show: false}, gap: 3,
    grid: {stroke: colour('--edge'), width: 0.5}};
  return new UPlot({
    width: figure.clientWidth, height: px * 12, ms: 1, padding: [px + 2, px * 2, 0, 0],
    series: [{label: 'at', value: time}, ...Object.keys(graph.lines).map(line)],
    scales: {y: {range: withZero}},
    axes: [{...axis, size: px + 6, space: px * 5.5, values: labels(clock)},
      {...axis, size: px * 3.2, space: px * 1.6, values: labels(value => Number.isInteger(value) ? compact.format(value) : '')}],
    cursor: {y: false, sync: {key: 'past', filters: {pub: isOnlyPointing}}, drag: {setScale: false}},
    hooks: {draw: [drawMarks], setSelect: [zoomToSelection]},
  }, [], figure);
}

/** uPlot paints on a canvas, so the plots are made anew when their lines, their font or the colours change. */
function draw() {
  $('no-graphs').hidden = past.timesMs.length > 0;
  const wanted = JSON.stringify([past.graphs.map(graph => Object.keys(graph.lines)), fontPx(), colour('--ink')]);
  if (wanted !== drawnFor) {
    drawnFor = wanted;
    plots.forEach(plot => {
      plot.root.parentNode.remove();
      plot.destroy();
    });
    const figures = past.graphs.map(graph => element('figure', element('h3', graph.title)));
    $('graphs').append(...figures);
    plots = past.graphs.map((graph, i) => newPlot(graph, figures[i]));
  }
  const all = {min: past.timesMs[0], max: Math.max(past.timesMs.at(-1) ?? 0, marksMs.at(-1) ?? 0)};
  plots.forEach((plot, i) => plot.batch(() => {
    plot.setData([past.timesMs, ...Object.values(past.graphs[i].lines)]);
    plot.setScale('x', zoom ?? all);
  }));
  requestAnimationFrame(() => plots.forEach(fill));      // by then, the legends have their values
}

/**
 * Gives a plot all the room that its title and its legend leave in its figure.
 * @param {Plot} plot
 */
function fill(plot) {
  const figure = plot.root.parentNode;
  const taken = figure.firstChild.offsetHeight + plot.root.querySelector('.u-legend').offsetHeight;
  const size = {width: figure.clientWidth, height: Math.max(fontPx() * 7, figure.clientHeight - taken - 1)};
  if (size.width > 0 && (size.width !== plot.width || size.height !== plot.height)) {
    plot.setSize(size);
  }
}

/** @param {number[]} timesMs of the marked events, which the list of events numbers from 1 */
export function showMarks(timesMs) {
  if (timesMs.join() !== marksMs.join()) {
    marksMs = timesMs;
    if (plots.length > 0 && !$('past').hidden) {
      draw();
    }
  }
}

async function refresh() {
  if (!document.hidden && !$('past').hidden) {
    past = await fetch('past').then(response => response.json()).catch(() => past);      // the page has a banner for that
    draw();
  }
}

$('graphs').addEventListener('dblclick', () => {
  zoom = null;
  draw();
});
new ResizeObserver(refresh).observe($('past'));
new MutationObserver(refresh).observe(document.documentElement, {attributeFilter: ['class']});
setInterval(refresh, 2000);
