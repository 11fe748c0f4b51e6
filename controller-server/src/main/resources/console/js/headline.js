import { groupLink } from './address.js';
import { copyable } from './copy.js';
import { byId, element, update } from './dom.js';
import { count, pauseTerms, time, TONES } from './format.js';
import { text } from './language.js';
import { keyOf, lacksMaster } from './model.js';
import { said } from './translate.js';

const MAX_NAMED = 3;

/** Summaries that have a line of their own, here or elsewhere on the page. */
const SHOWN_OTHERWISE = ['NO_LEADER', 'UNKNOWN', 'NO_GROUPS', 'LOST_MESSAGES', 'NO_FAILOVER'];

/** Marks the place of the links in a sentence. */
const LINKS = '\u0000';

/** A sentence that links to the first few of `total` groups. `sentence` makes it from the text that stands for their names. */
function naming(groups, total, sentence) {
  const named = groups.slice(0, total <= MAX_NAMED ? total : MAX_NAMED - 1);
  const names = total > named.length ? text('page.and-more', { names: LINKS, n: count(total - named.length) }) : LINKS;
  const [before, after] = sentence(names).split(LINKS);
  return after === undefined ? before : [before, named.flatMap((group) => [', ', groupLink(group)]).slice(1), after];
}

const line = (key, tone, ...content) => element('p', { 'data-key': key, class: tone }, content);

function problemLine({ summary: { problems }, isLive }, hasNews) {
  const { code, severity, groups, affected, since, worst } = problems;
  const isWell = code === 'ALL_WELL';
  if (SHOWN_OTHERWISE.includes(code) || (isWell && hasNews) || (!isLive && severity !== 'critical')) return null;
  const sentence = (names) => {
    // The English sentence ends with the names, after a colon.
    const english = problems.text.replace(/: .*/s, () => `: ${names}`);
    const what = said('SUMMARY', { code, text: english, values: { ...problems.values, groups: count(groups), affected: count(affected), names } });
    return since ? text(affected === 1 ? 'problems.since' : 'problems.first-since', { what, time: time(since) }) : what;
  };
  return line('problem', isWell ? 'ok' : TONES[severity], naming(worst, affected, sentence));
}

const lossLine = (lost, groups) => lost && line('lost', 'bad', naming(groups.filter((group) => group.lost), lost.groups,
  (names) => text(lost.messages === null ? 'headline.lost' : 'headline.lost-counted', { names, n: count(lost.messages), time: time(lost.since) })));

function pauseLine(ofAll, groups) {
  if (ofAll) return line('pause', 'warn', text('headline.all-paused', { terms: pauseTerms(ofAll) }));
  const until = groups.reduce((last, { pause }) => Math.max(last, Date.parse(pause.until)), 0);
  return groups.length > 0 && line('pause', 'warn', naming(groups, groups.length, (names) => text('headline.paused', { names, time: time(until) })));
}

const waitingLine = (waiting) => waiting.length > 0 && element('details', { class: 'waiting warn' },
  element('summary', {}, text('headline.waiting', { n: count(waiting.length) })),
  element('ul', {}, waiting.map((one) => element('li', {}, text('headline.waiting-host', { ...one, time: time(one.since) }), copyable(one.command)))));

/** Says why the data is not the leader's. */
function sourceLine({ controller, fromLeader, why, failedChecks }) {
  if (failedChecks.some(({ name }) => name === 'member')) return line('source', 'bad', text('nodes.outside', { self: controller }));
  return !fromLeader && line('source', 'bad', text(why.code === 'NO_LEADER' ? 'headline.no-leader' : 'headline.unknown', { why: said('CONSOLE', why) }));
}

function showLines(model, groups, openKey) {
  const { summary, source } = model;
  const paused = groups.filter((group) => group.pause);
  // The page of a group states its pause itself.
  const others = [sourceLine(source), lossLine(summary.lost, groups), pauseLine(summary.pause, paused.filter((group) => keyOf(group) !== openKey))];
  // The open group's status is up to a second newer than the summary.
  const hasNews = Boolean(model.details?.data?.group?.problem) || paused.length > 0 || others.some(Boolean);
  update(byId('headline'), others[0], problemLine(model, hasNews), others.slice(1), waitingLine(summary.waiting));
  update(byId('cluster'), source.cluster);
  update(byId('version'), source.version);
}

/** The title and the icon let a tab in the background report trouble. */
function showTab(model, groups, openName) {
  const without = groups.filter(lacksMaster).length;
  const isCritical = model.summary?.problems.severity === 'critical';
  const trouble = without > 0 ? text('page.without-master', { n: count(without) }) : isCritical && text('page.critical');
  document.title = [model.isLive ? trouble : text('state.unknown'), openName, model.source?.cluster, 'mqcontroller'].filter(Boolean).join(' · ');
  const icon = `/console/icon${model.isLive ? (trouble ? '-bad' : '') : '-unknown'}.svg`;
  if (byId('icon').getAttribute('href') !== icon) byId('icon').href = icon;
}

/** Shows whether the page is live, and the worst problem. Losses and pauses get their own lines, so that no other problem hides them. */
export function showHeadline(model, { view, names: [cluster, group] }) {
  const { isOld, isLive, source, validAt } = model;
  const groups = [...model.groups.values()];
  document.body.classList.toggle('old', isOld);
  byId('link').className = isLive ? 'ok' : 'bad';
  update(byId('link'), text(isLive ? 'link.live' : isOld ? 'link.none' : 'link.no-leader'));
  update(byId('stale'), isOld && (source ? text('link.since', { time: time(validAt) }) : text('link.never')));
  if (source) showLines(model, groups, view === 'group' && keyOf({ cluster, group }));
  showTab(model, groups, view === 'group' && group);
}
