import { element, svg } from './dom.js';
import { bytes, duration } from './format.js';
import { text } from './language.js';

const SHOWN_MS = 30 * 60_000;
const WIDTH = 300;
const HEIGHT = 26;

/** Steps from change to change, with a gap where the lag is not known. */
function line(points, column, highest, now) {
  const x = (at) => Math.max(0, WIDTH * (1 - (now - at) / SHOWN_MS)).toFixed(1);
  const y = (value) => (HEIGHT - 2 - (HEIGHT - 4) * (value / highest)).toFixed(1);
  let path = '';
  points.forEach((point, i) => {
    const value = point[column];
    const end = points[i + 1]?.[0] ?? now;
    if (value < 0 || end <= now - SHOWN_MS) return;
    const goesOn = path !== '' && points[i - 1][column] >= 0;
    path += `${goesOn ? 'L' : 'M'}${x(point[0])} ${y(value)}H${x(end)}`;
  });
  return path;
}

/** How far a replica was behind in the last half hour. `points` are its changes: time, milliseconds, bytes; -1 is not known. */
export function lagChart(points, now = Date.now()) {
  const shown = points.filter((point, i) => (points[i + 1]?.[0] ?? now) > now - SHOWN_MS);
  const most = (column) => Math.max(...shown.map((point) => point[column]));
  const column = most(1) > 0 ? 1 : 2;
  const highest = most(column);
  const says = highest < 0 ? '–' : highest === 0 ? text('lags.none') : text('lags.most', { lag: column === 1 ? duration(highest) : bytes(highest) });
  return element('figure', { class: 'lag', role: 'img', 'aria-label': `${text('lags.title')}: ${says}` },
    element('figcaption', {}, text('lags.title'), element('b', {}, says)),
    highest <= 0 ? null : svg('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      svg('path', { d: line(points, column, Math.max(1, highest), now) })));
}
