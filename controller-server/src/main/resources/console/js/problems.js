import { copyable } from './copy.js';
import { element } from './dom.js';
import { time, TONES } from './format.js';
import { text } from './language.js';
import { said } from './translate.js';

/** Whether the problem's sentence gives the terms of the pause. */
export const isOfPause = (problem) => ['FAILOVER_PAUSED', 'ELECTIONS_PAUSED'].includes(problem?.code);

const looks = (step) => step.code === 'LOOK';

/** The problem without its advice to describe the group, if the problem above it gives that advice. */
export const shownBelow = (above, problem) => (above?.steps.some(looks) ? { ...problem, steps: problem.steps.filter((step) => !looks(step)) } : problem);

function stepOf(step) {
  const where = step.values.where?.replaceAll(' at ', ' · ');
  return element('li', {},
    said('STEP', { ...step, values: { ...step.values, where } }),
    step.risk && element('p', { class: 'bad' }, said('STEP_RISK', { code: step.code, text: step.risk })),
    step.command && copyable(step.command));
}

/** What is wrong with a group, what to do in the order of harm, each command ready to copy, and the page for it. */
export function explained(problem, obstacle) {
  const { code, severity, since, replicas, steps, runbook, detail } = problem;
  const states = replicas.map(({ id, state }) => said('REPLICA', { code: state, values: { id } })).filter(Boolean).join('，');
  const sentence = said('PROBLEM', { code, text: `${problem.text}.`, values: { ...problem.values, states, detail } });
  return element('section', { class: `problem ${TONES[severity]}`, 'data-key': code },
    element('p', {}, element('b', {}, sentence), since && ` ${text('problems.since-time', { time: time(since) })}`),
    obstacle && element('p', { class: 'trouble' }, text('problems.obstacle', { why: obstacle })),
    element('ol', {}, steps.map(stepOf)),
    runbook && element('a', { href: `${runbook}?lang=${document.documentElement.lang}`, target: '_blank' }, text('problems.runbook')));
}
