import { groupLink } from './address.js';
import { copyable } from './copy.js';
import { byId, element } from './dom.js';
import { count, time } from './format.js';
import { said, text } from './language.js';

const MAX_NAMED = 3;
const TONES = { critical: 'bad', warning: 'warn', info: 'soft' };

/** Marks the place of the links in a translated sentence. */
const LINKS = '\u0000';

/** A sentence that links to the first few of `total` groups. `sentence` makes it from the text that stands for their names. */
function naming(groups, total, sentence) {
  const named = groups.slice(0, total <= MAX_NAMED ? total : MAX_NAMED - 1);
  const names = total > named.length ? text('actions.and-more', { names: LINKS, n: count(total - named.length) }) : LINKS;
  const [before, after] = sentence(names).split(LINKS);
  return after === undefined ? [before] : [before, ...named.flatMap((group) => [', ', groupLink(group)]).slice(1), after];
}

function headlineOf(problems, names) {
  const says = said(problems.code, problems.text, { groups: count(problems.groups), affected: count(problems.affected), names });
  if (!problems.since) return says;
  const since = { what: says, time: time(problems.since) };
  return problems.affected === 1 ? text('problems.since', since) : text('problems.first-since', since);
}

/** Says in one sentence on top of the page what matters most. That nobody leads is said elsewhere, and that there are no groups. */
export function showHeadline(problems, knowsBrokers) {
  const headline = byId('headline');
  const isWell = problems?.code === 'ALL_WELL';
  // Without the leader it is not known which replicas are alive: then troubles are known, but not that there are none.
  headline.hidden = !problems?.code || ['NO_LEADER', 'NO_GROUPS'].includes(problems.code) || (isWell && !knowsBrokers);
  if (headline.hidden) return;
  headline.className = isWell ? 'ok' : TONES[problems.severity] ?? 'warn';
  headline.replaceChildren(...naming(problems.worst, problems.affected, (names) => headlineOf(problems, names)));
}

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
export function explained(problem, obstacle) {
  const { code, severity, since, replicas, steps, runbook } = problem;
  const says = said(code, `${problem.text}.`, { states: statesOf(replicas), ids: replicas.map(({ id }) => id).join(', '), master: problem.master });
  return element('section', { class: `problem ${TONES[severity] ?? 'warn'}` },
    element('p', {}, element('b', {}, says), since ? ` ${text('problems.since-time', { time: time(since) })}` : ''),
    obstacle ? element('p', { class: 'trouble' }, text('problems.obstacle', { why: obstacle })) : null,
    element('ol', {}, ...steps.map((step, i) => stepOf(step, i, replicas))),
    runbook ? element('a', { href: `${runbook}?lang=${document.documentElement.lang}`, target: '_blank' }, text('problems.runbook')) : null);
}
