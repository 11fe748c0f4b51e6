import uPlot from '../uplot/uPlot.esm.js';
import { byId, element, update } from './dom.js';
import { count } from './format.js';
import { text } from './language.js';

const HEIGHT = 92;
const CHARTS = [
  { title: 'charts.without-master', column: 1, scale: 1, tone: '--bad' },
  { title: 'charts.dead', column: 2, scale: 1, tone: '--warn' },
  { title: 'charts.lag', column: 3, scale: 1000, tone: '--accent' },
];

function colour(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

/** The times of an axis, with seconds only while it is too short for whole minutes. */
function clocks(splits) {
  const length = splits.every((seconds) => seconds % 60 === 0) ? 5 : 8;
  return splits.map((seconds) => new Date(seconds * 1000).toTimeString().slice(0, length));
}

/** The last half hour, of what this controller has seen since it started. */
export class Charts {
  #place = byId('charts');
  #plots = [];

  constructor() {
    new ResizeObserver(() => this.#resize()).observe(this.#place);
  }

  /** Makes the next update draw with the current colours and language. */
  reset() {
    this.#plots.forEach((plot) => plot.chart.destroy());
    this.#place.replaceChildren();
    this.#plots = [];
  }

  update(samples, isOld) {
    if (this.#plots.length === 0) this.#plots = CHARTS.map((chart) => this.#plot(chart));
    this.#plots.forEach(({ spec, chart, value, figure }) => {
      const ys = samples.map((sample) => (sample[spec.column] < 0 ? null : sample[spec.column] / spec.scale));
      chart.setData([samples.map((sample) => sample[0] / 1000), ys]);
      const last = isOld ? null : ys.at(-1) ?? null;
      update(value, last === null ? '–' : count(Number(last.toFixed(1))));
      figure.setAttribute('aria-label', `${text(spec.title)}: ${value.textContent}`);
    });
  }

  #plot(spec) {
    const value = element('b', {});
    const figure = element('figure', { role: 'img' }, element('figcaption', {}, text(spec.title), value));
    this.#place.append(figure);
    const axis = { stroke: colour('--soft'), grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false }, font: '11px system-ui' };
    const options = {
      width: Math.max(120, figure.clientWidth),
      height: HEIGHT,
      cursor: { show: false },
      legend: { show: false },
      scales: { y: { range: (self, low, high) => [0, Math.max(1, high ?? 1)] } },
      axes: [{ ...axis, size: 20, space: 60, values: (self, splits) => clocks(splits) }, { ...axis, size: 46, splits: (self, index, low, high) => [0, high], values: (self, splits) => splits.map((at) => count(Math.round(at))) }],
      series: [{}, { stroke: colour(spec.tone), width: 1.5, fill: `${colour(spec.tone)}22`, points: { show: false } }],
    };
    return { spec, value, figure, chart: new uPlot(options, [[], []], figure) };
  }

  #resize() {
    this.#plots.forEach(({ chart, figure }) => {
      const width = Math.max(120, figure.clientWidth);
      if (width !== chart.width) chart.setSize({ width, height: HEIGHT });
    });
  }
}
