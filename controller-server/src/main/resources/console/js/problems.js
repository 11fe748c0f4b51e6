import { copyable } from './copy.js';
import { element } from './dom.js';
import { pauseTerms, time } from './format.js';
import { said, text } from './language.js';

export const TONES = { critical: 'bad', warning: 'warn', info: 'soft' };

/** Whether the problem's sentence gives the terms of the pause. */
export const isOfPause = (problem) => ['FAILOVER_PAUSED', 'ELECTIONS_PAUSED'].includes(problem?.code);

const looks = (step) => step.code === 'LOOK';

/** The problem without its advice to describe the group, if the problem above it gives that advice. */
export const shownBelow = (above, problem) => (above?.steps.some(looks) ? { ...problem, steps: problem.steps.filter((step) => !looks(step)) } : problem);

function statesOf(replicas) {
  const states = replicas.map(({ id, alive }) => (alive ? text('problems.alive', { id }) : text('problems.dead', { id }))).join(', ');
  return states === '' ? '' : ` (${states})`;
}

function stepOf(step, index, replicas) {
  const where = replicas.filter((replica) => !replica.alive).map(({ id, address }) => `${id} · ${address}`).join(', ');
  return element('li', {},
    said(step.code, step.text, { where }),
    step.risk ? element('p', { class: 'bad' }, said(`${step.code}_RISK`, step.risk)) : null,
    step.command ? copyable(step.command, `${step.code}-${index}`) : null);
}

/** What is wrong with a group, what to do in the order of harm, each command ready to copy, and the page for it. */
export function explained(problem, obstacle, pause) {
  const { code, severity, since, replicas, steps, runbook } = problem;
  const says = said(code, `${problem.text}.`, {
    states: statesOf(replicas), ids: replicas.map(({ id }) => id).join(', '), master: problem.master,
    detail: problem.detail ? `（${problem.detail}）` : '', terms: pause ? pauseTerms(pause) : '',
  });
  return element('section', { class: `problem ${TONES[severity] ?? 'warn'}` },
    element('p', {}, element('b', {}, says), since ? ` ${text('problems.since-time', { time: time(since) })}` : ''),
    obstacle ? element('p', { class: 'trouble' }, text('problems.obstacle', { why: obstacle })) : null,
    element('ol', {}, ...steps.map((step, i) => stepOf(step, i, replicas))),
    runbook ? element('a', { href: `${runbook}?lang=${document.documentElement.lang}`, target: '_blank' }, text('problems.runbook')) : null);
}
