import { element } from './dom.js';
import { text } from './language.js';

const UNLISTED = ['fileReservedTime', 'warnings'];

/** Shows the effective durability settings in one table, where replicas that agree share a column; null if none reports them. */
export function settingsOf(replicas) {
  const bySettings = new Map();
  for (const { id, durability } of replicas.filter((replica) => replica.durability)) {
    const settings = Object.fromEntries(Object.entries(durability).filter(([key]) => !UNLISTED.includes(key)));
    const key = JSON.stringify(settings);
    bySettings.set(key, { settings, ids: [...(bySettings.get(key)?.ids ?? []), id] });
  }
  const columns = [...bySettings.values()];
  if (columns.length === 0) return null;
  const row = (key) => {
    const values = columns.map(({ settings }) => `${settings[key] ?? '–'}`);
    return element('tr', { class: new Set(values).size > 1 ? 'warn' : '' },
      element('th', { scope: 'row' }, key), ...values.map((value) => element('td', {}, value)));
  };
  return element('section', { class: 'settings' },
    element('h3', {}, text('survives.settings')),
    element('table', {},
      element('thead', {}, element('tr', {},
        element('th', { scope: 'col' }, text('groups.replicas')), ...columns.map(({ ids }) => element('th', { scope: 'col' }, ids.join(', '))))),
      element('tbody', {}, ...Object.keys(columns[0].settings).map(row))));
}
