import { element } from './dom.js';
import { text } from './language.js';
import { obstaclesOf } from './translate.js';

const VERDICTS = {
  yes: { label: 'survives.yes', tone: 'ok' },
  no: { label: 'survives.no', tone: 'bad' },
  unknown: { label: 'survives.unknown', tone: 'soft' },
};

const FAILURES = {
  crash: 'failure.crash', power_cut: 'failure.power-cut', lost_disk: 'failure.lost-disk', lost_machine: 'failure.lost-machine', lost_zone: 'failure.lost-zone',
};

/** The two questions about a failure, by the name of their answer. */
export const QUESTIONS = { messages: 'survives.messages', writes: 'survives.writes' };

export function verdictOf(verdict) {
  const { label, tone } = VERDICTS[verdict] ?? VERDICTS.unknown;
  return element('b', { class: tone }, text(label));
}

function row(survival) {
  const answer = (question) => element('td', { 'data-question': question },
    verdictOf(survival[question].verdict), ' ', element('small', { class: 'soft' }, obstaclesOf(survival[question])));
  return element('tr', { 'data-key': survival.failure },
    element('th', { scope: 'row' }, FAILURES[survival.failure] ? text(FAILURES[survival.failure]) : survival.failure), Object.keys(QUESTIONS).map(answer));
}

/** Shows for each failure whether a group would keep its messages and its writes, and the settings that would change that. */
export function survivalOf(survives = []) {
  const settings = [...new Set(survives.flatMap((survival) => survival.settings))];
  return element('section', { class: 'survives' },
    element('h3', {}, text('survives.title')),
    survives.length === 0 ? verdictOf('unknown') : element('table', {},
      element('thead', {}, element('tr', {}, element('td'), Object.values(QUESTIONS).map((label) => element('th', { scope: 'col' }, text(label))))),
      element('tbody', {}, survives.map(row))),
    settings.map((setting) => element('code', {}, text(setting.startsWith('flushDiskType ') ? 'survives.needs-restart' : 'survives.needs', { setting }))));
}
