import { element, facts } from './dom.js';
import { said, text } from './language.js';

const VERDICTS = {
  YES: { label: 'survives.yes', tone: 'ok' },
  NO: { label: 'survives.no', tone: 'bad' },
  UNKNOWN: { label: 'survives.unknown', tone: 'soft' },
};

function verdictOf(survival) {
  const { label, tone } = VERDICTS[survival.verdict] ?? VERDICTS.UNKNOWN;
  const translated = survival.obstacles.map((code) => said(`OBSTACLE_${code}`, ''));
  return element('div', { 'data-failure': survival.failure },
    element('b', { class: tone }, text(label)), ' ',
    element('small', { class: 'soft' }, translated.every(Boolean) ? translated.join('') : survival.text),
    ...survival.settings.map((setting) => element('code', {},
      setting.startsWith('flushDiskType ') ? text('survives.needs-restart', { setting }) : text('survives.needs', { setting }))));
}

/** Shows which failures a group would survive, and the settings that would change that; null if the leader does not say. */
export function survivalOf(survives) {
  if (survives.length === 0) return null;
  return element('section', { class: 'survives' },
    element('h3', {}, text('survives.title')),
    facts(...survives.map((survival) => [said(`FAILURE_${survival.failure}`, survival.failure), verdictOf(survival)])));
}
