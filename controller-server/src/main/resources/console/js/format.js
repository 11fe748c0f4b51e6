import { text } from './language.js';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

export function bytes(count) {
  let unit = 0;
  let value = count;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${unit === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)} ${UNITS[unit]}`;
}

export function duration(ms) {
  if (ms < 1000) return text('time.ms', { n: ms });
  if (ms < 120_000) return text('time.s', { n: Math.round(ms / 1000) });
  if (ms < 7_200_000) return text('time.min', { n: Math.round(ms / 60_000) });
  return text('time.h', { n: Math.round(ms / 3_600_000) });
}

/** A measured duration, which keeps its tenths of a second. */
export const timing = (ms) => (ms >= 1000 && ms < 120_000 ? text('time.s', { n: (ms / 1000).toFixed(1) }) : duration(ms));

/** @param when ms since 1970, or ISO 8601 */
export function time(when) {
  const at = new Date(when);
  // Sweden writes 2026-12-23 01:15:03, as logs do.
  return at.toDateString() === new Date().toDateString() ? at.toLocaleTimeString('sv') : at.toLocaleString('sv');
}

/** A time with the browser's offset from UTC, so that it can be compared with logs. */
export function zonedTime(when) {
  const minutes = -new Date(when).getTimezoneOffset();
  const offset = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return `${time(when)} ${minutes < 0 ? '-' : '+'}${offset}`;
}

const PHASES = { adding: 'phase.adding', serving: 'phase.serving', retiring: 'phase.retiring', retired: 'phase.retired' };

/** Where a group stands between its addition and its retirement. */
export const phaseOf = (code) => (PHASES[code] ? text(PHASES[code]) : code);

/** Shortens `alice (secret) 10.0.0.9:46630` to the name and the host. */
export function authorOf(caller) {
  const [, name, host] = /^(?:(.+) \([a-z]+\) )?(.+):\d+$/.exec(caller) ?? [null, null, caller];
  return name ? `${name} (${host})` : host;
}

/** Until when elections are paused, by whom, and why. */
export const pauseTerms = ({ until, by, reason }) => text(reason ? 'pause.with-reason' : 'pause.terms', { time: time(until), by: authorOf(by), reason });

export const set = (ids) => `{${ids.join(', ')}}`;

const NUMBERS = new Intl.NumberFormat('en');

export const count = (number) => NUMBERS.format(number);

export const TONES = { critical: 'bad', warning: 'warn', info: 'soft' };

/** How far a replica is behind: an empty text if it is not, a dash if that is not known. */
export function lag(replica) {
  if (replica.lagMs) return duration(replica.lagMs);
  if (replica.lagBytes) return bytes(replica.lagBytes);
  return replica.lagUnknown || replica.alive === null ? '–' : '';
}
