import { element } from './dom.js';
import { set, time } from './format.js';
import { text } from './language.js';
import { causeOf } from './timeline.js';

const MAX_PERIODS = 14;
const ROLES = { master: 'replica.master', in: 'replica.in-set', out: 'replica.not-in-set', dead: 'history.down', unknown: 'state.unknown' };

/** Events that tell who was master, and who was in the SyncStateSet. */
const TELLING = ['master_changed', 'sync_state_set_changed'];

/** The times in which nothing changed in a group, the oldest first: the last one is now. */
function periodsOf(events, group) {
  const telling = events.filter((event) => TELLING.includes(event.event));
  const periods = telling.slice(0, 1).map((first) => ({
    from: null, master: first.masterBefore, set: first.syncStateSetBefore, epoch: null, cause: '',
  }));
  for (const event of telling) {
    periods.push({ from: Date.parse(event.time) || null, master: event.master, set: event.syncStateSet, epoch: event.masterEpoch, cause: causeOf(event) });
  }
  if (periods.length === 0) {
    periods.push({ from: null, master: group.master, set: group.syncStateSet, epoch: group.masterEpoch, cause: '' });
  }
  // Past liveness is not recorded, so the replicas that are down now get a period of their own.
  const down = group.replicas.filter((replica) => replica.alive === false).map((replica) => replica.id);
  const isUnknown = group.state === 'unknown';
  if (down.length > 0 || isUnknown) periods.push({ ...periods.at(-1), from: null, down, isUnknown });
  return periods.filter((period) => period.master !== null || period.set.length > 0 || period.from !== null).slice(-MAX_PERIODS);
}

/** Proportional to the duration. The grid gives short periods, and those of unknown length, a minimum width. */
function widthOf(period, next) {
  const end = next?.from ?? Date.now();
  return period.from ? Math.max(1, (end - period.from) / 1000) : 1;
}

function roleIn(period, id) {
  if (period.isUnknown) return 'unknown';
  if (period.down?.includes(id)) return 'dead';
  if (period.master === id) return 'master';
  return period.set.includes(id) ? 'in' : 'out';
}

/** A band for each replica: when it was master, when in the SyncStateSet, and under which epochs. */
export function historyOf(events, group) {
  const periods = periodsOf(events, group);
  const ids = [...new Set([...group.replicas.map((replica) => replica.id), ...periods.flatMap((period) => [...period.set, period.master])])]
    .filter((id) => id !== null).sort((a, b) => a - b);
  // Under the first period of which the time is known.
  const first = periods.findIndex((period) => period.from);
  const when = element('td', {}, element('span', {}, first < 0 ? '' : time(periods[first].from)), element('span', {}, text('history.now')));
  when.style.gridColumn = `${Math.max(0, first) + 2} / -1`;
  const since = (period) => (period.from === null ? '' : [time(period.from), period.cause].filter(Boolean).join(', '));
  const band = element('table', { class: 'band' },
    element('thead', {}, element('tr', {},
      element('th', { scope: 'col' }, text('groups.epoch')),
      ...periods.map((period, i) => element('th', { scope: 'col', title: since(period) },
        period.epoch === null || period.epoch === periods[i - 1]?.epoch ? '' : `${period.epoch}`)))),
    element('tbody', {}, ...ids.map((id) => element('tr', {},
      element('th', { scope: 'row' }, `${id}`),
      ...periods.map((period) => {
        const role = roleIn(period, id);
        const says = text(ROLES[role]);
        const epoch = period.epoch === null ? '' : text('detail.with-epoch', { what: set(period.set), epoch: period.epoch });
        return element('td', { class: `role ${role}`, title: [`${id}: ${says}`, epoch, since(period)].filter(Boolean).join('\n') },
          element('span', { class: 'unseen' }, says));
      })))),
    element('tfoot', {}, element('tr', {}, when)));
  band.style.gridTemplateColumns = `auto ${periods.map((period, i) => `minmax(min-content, ${widthOf(period, periods[i + 1])}fr)`).join(' ')}`;
  const legend = element('ul', { class: 'legend', 'aria-label': text('page.legend') },
    ...Object.entries(ROLES).map(([role, label]) => element('li', {}, element('span', { class: `role ${role}` }), text(label))));
  return element('div', { class: 'history' }, element('h3', {}, text('history.title')), band, legend);
}
