import { bytes, duration, time, timing } from './format.js';
import { isChinese } from './language.js';
import { SAID } from './said.js';

const FORMATS = { time, bytes, duration, timing };

/** A time in an English text, which the page shows in the browser's zone like all others. */
const INSTANT = /\d{4}-\d\d-\d\dT[\d:.]+Z/;

const isKnown = (family, code) => Object.hasOwn(SAID[family], code);

function formatted(value, format) {
  if (!format) return value;
  if (format in FORMATS) return FORMATS[format](/^\d+$/.test(value) ? Number(value) : value);
  return `${value}`.split(/, ?/).map((code) => said(format, { code, text: code })).join('、');
}

/**
 * Returns a message of the controller in the language of the page. It stays English if its code is unknown, as from a newer leader.
 *
 * @param family the part of the table that has the code
 */
export function said(family, { code, values, text }) {
  const name = code?.toUpperCase();
  if (!isChinese() || !isKnown(family, name)) return values?.until || values?.since ? text?.replace(INSTANT, (at) => time(at)) : text;
  const has = (key) => ![undefined, null, '', '0', 'false'].includes(values?.[key]);
  return SAID[family][name]
    .replace(/\[(.*?)]/g, (all, part) => ([...part.matchAll(/\{(\w+)/g)].every(([, key]) => has(key)) ? part : ''))
    .replace(/\{(\w+)(?:\|(\w+)|(\?))?}/g, (all, key, format, isFlag) => (isFlag ? '' : formatted(values?.[key] ?? '', format)));
}

/** Returns the obstacles of an answer about a failure. */
export const obstaclesOf = ({ obstacles, text }) => (isChinese() && obstacles.every((code) => isKnown('OBSTACLE', code))
  ? obstacles.map((code) => said('OBSTACLE', { code })).join('')
  : text);

/** Returns an obstacle or a warning of a drain. */
export const findingOf = ({ causes, values, ...finding }) => said('STOP', {
  ...finding, values: { ...values, causes: obstaclesOf({ obstacles: causes, text: values.causes }) },
});
