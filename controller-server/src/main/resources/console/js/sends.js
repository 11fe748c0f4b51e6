import { element, svg } from './dom.js';
import { count, time } from './format.js';
import { text } from './language.js';
import { causeOf } from './timeline.js';

const SAMPLE_MS = 2_000;
const AVERAGED_MS = 10_000;
const SHORTEST_MS = 120_000;
const WIDTH = 600;
const HEIGHT = 64;

/** Keeps a few failures visible among thousands of sends. */
const LOWEST_BAR = 2;

/** A group's sends, with a mark at each change of its master. A point has the time, and acknowledged and failed sends per second. */
export function sendChart(averages, events, now = Date.now()) {
  // At the end of their period, the failures that led to a failover would appear after it.
  const points = averages.map(([at, ...rates]) => [at - AVERAGED_MS / 2, ...rates]);
  const end = Math.max(now, averages.at(-1)[0]);
  const start = Math.min(points[0][0] - SAMPLE_MS, end - SHORTEST_MS);
  const highest = Math.max(1, ...points.map(([, acknowledged, failed]) => acknowledged + failed));
  const x = (at) => (WIDTH * (at - start) / (end - start)).toFixed(1);
  const y = (rate) => (HEIGHT - (rate > 0 ? Math.max(LOWEST_BAR, HEIGHT * rate / highest) : 0)).toFixed(1);
  const bars = (kind, rateOf) => svg('path', {
    class: kind,
    d: points.map((point) => `M${x(point[0] - SAMPLE_MS)} ${HEIGHT}V${y(rateOf(point))}H${x(point[0])}V${HEIGHT}Z`).join(''),
  });
  const marks = events.filter((event) => event.event === 'master_changed' && event.master !== null && Date.parse(event.time) >= start).map((event) =>
    svg('path', { class: 'change', d: `M${x(Date.parse(event.time))} 0V${HEIGHT}` }, svg('title', {}, `${time(event.time)} ${causeOf(event)}`)));
  const title = text('sends.title', { time: time(start) });
  const says = text('sends.most', { rate: count(Math.ceil(highest)) });
  return element('figure', { class: 'sends', role: 'img', 'aria-label': `${title}: ${says}` },
    element('figcaption', {}, title, element('b', {}, says), text('sends.legend')),
    svg('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      bars('acknowledged', (point) => point[1] + point[2]), bars('failed', (point) => point[2]), ...marks));
}
