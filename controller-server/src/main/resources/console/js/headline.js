import { groupLink } from './address.js';
import { byId, element } from './dom.js';
import { count, pauseTerms, time } from './format.js';
import { said, text } from './language.js';
import { TONES } from './problems.js';

const MAX_NAMED = 3;

/** Summaries that have a line of their own, here or elsewhere on the page. */
const SHOWN_OTHERWISE = ['NO_LEADER', 'NO_GROUPS', 'LOST_MESSAGES', 'NO_FAILOVER'];

/** Marks the place of the links in a translated sentence. */
const LINKS = '\u0000';

/** A sentence that links to the first few of `total` groups. `sentence` makes it from the text that stands for their names. */
function naming(groups, total, sentence) {
  const named = groups.slice(0, total <= MAX_NAMED ? total : MAX_NAMED - 1);
  const names = total > named.length ? text('actions.and-more', { names: LINKS, n: count(total - named.length) }) : LINKS;
  const [before, after] = sentence(names).split(LINKS);
  return after === undefined ? [before] : [before, ...named.flatMap((group) => [', ', groupLink(group)]).slice(1), after];
}

function dated(what, since, affected) {
  if (!since) return what;
  return text(affected === 1 ? 'problems.since' : 'problems.first-since', { what, time: time(since) });
}

function problemLine({ problems, nodes }) {
  const { code, severity, groups, affected, since, worst } = problems;
  const isWell = code === 'ALL_WELL';
  // Without the leader it is not known which replicas are alive: then troubles are known, but not that there are none.
  if (!code || SHOWN_OTHERWISE.includes(code) || (isWell && !nodes.knowsBrokers)) return null;
  const sentence = (names) => dated(said(code, problems.text, { groups: count(groups), affected: count(affected), names }), since, affected);
  return element('p', { class: isWell ? 'ok' : TONES[severity] ?? 'warn' }, ...naming(worst, affected, sentence));
}

function lossLine(groups) {
  if (groups.length === 0) return null;
  const isCounted = groups.every(({ lost }) => lost.messages !== undefined);
  const n = count(groups.reduce((sum, { lost }) => sum + (lost.messages ?? 0), 0));
  const since = groups.reduce((first, { lost }) => Math.min(first, lost.since), Infinity);
  const sentence = (names) => text(isCounted ? 'headline.lost-counted' : 'headline.lost', { names, n, time: time(since) });
  return element('p', { class: 'bad' }, ...naming(groups, groups.length, sentence));
}

function pauseLine(ofAll, groups) {
  if (ofAll) return element('p', { class: 'warn' }, text('headline.all-paused', { terms: pauseTerms(ofAll) }));
  if (groups.length === 0) return null;
  const until = groups.reduce((last, { pause }) => Math.max(last, pause.until), 0);
  return element('p', { class: 'warn' }, ...naming(groups, groups.length, (names) => text('headline.paused', { names, time: time(until) })));
}

/**
 * Shows the worst problem on top of the page. Open losses and pauses get their own lines, so that no other problem hides them.
 *
 * @param openKey of the group whose page is open, which states its pause itself
 */
export function showHeadline(model, openKey) {
  const groups = [...model.groups.values()];
  const paused = groups.filter((group) => group.pause);
  const notices = [lossLine(groups.filter((group) => group.lost)), pauseLine(model.problems.pause, paused.filter(({ key }) => key !== openKey))];
  const problem = model.problems.code === 'ALL_WELL' && (paused.length > 0 || notices.some(Boolean)) ? null : problemLine(model);
  const lines = [problem, ...notices].filter(Boolean);
  const headline = byId('headline');
  // An unchanged headline keeps the focus on its link, and is not announced again.
  if (lines.length !== headline.children.length || lines.some((line, i) => !line.isEqualNode(headline.children[i]))) {
    headline.replaceChildren(...lines);
  }
}
