import { groupLink } from './address.js';
import { element, update } from './dom.js';
import { count, phaseOf, time, timing, zonedTime } from './format.js';
import { text } from './language.js';
import { said } from './translate.js';

const TIMINGS = { detectionMs: 'events.detection', durationMs: 'events.election', writesPausedMs: 'events.write-pause' };
const LOSS_TONES = { NONE: 'ok', POSSIBLE: 'warn', LOST: 'bad' };

/** Observations of a master that has failed, whoever then asked for the election. */
const FAILURES = ['EXITED', 'HUNG', 'EXITED_OR_HUNG', 'CONNECTIONS_CLOSED', 'NO_HEARTBEAT', 'UNREACHABLE', 'NEVER_HEARD'];

const FATES = {
  MASTER_DEAD: 'events.failed',
  MASTER_RESTARTED: 'events.restarted',
  MASTER_LOST_ROLE: 'events.lost-role',
  MASTER_REMOVED: 'events.removed',
  MASTER_RESIGNED: 'events.resigned',
  MASTER_UNFIT: 'events.unfit',
};

/** The sentence and the tone of each kind that needs nothing more. */
const KINDS = {
  leader_changed: ['events.leader'],
  replicas_removed: ['events.replicas-removed', 'warn'],
  group_removed: ['events.group-removed', 'warn'],
  replica_drained: ['events.drained'],
  replica_undrained: ['events.undrained'],
  replica_down: ['events.down', 'warn'],
  replica_up: ['events.up'],
  replica_unfit: ['events.became-unfit', 'warn'],
  replica_fit: ['events.became-fit'],
  controller_drained: ['events.drained'],
  controller_undrained: ['events.undrained'],
  controller_down: ['events.down', 'warn'],
  controller_up: ['events.up'],
  members_changed: ['events.members'],
  config_changed: ['events.config'],
  operator_asked: ['events.asked'],
  messages_lost: ['events.lost', 'bad'],
  messages_deleted: ['events.deleted', 'bad'],
  loss_resolved: ['events.loss-resolved'],
  tail_truncated: ['events.harmless'],
  elections_paused: ['events.paused', 'warn'],
  elections_resumed: ['events.resumed'],
  phase_changed: ['events.phase'],
};

/** Names a replica by the address that it had then. */
const nameOf = (event, id) => event.addresses?.[id] ?? text('events.replica', { id });

function fateOf({ observed, causeCode, masterBefore, master }) {
  if (masterBefore === null) return null;
  if (causeCode !== 'MASTER_RESTARTED' && FAILURES.includes(observed?.code)) return 'events.failed';
  return FATES[causeCode] ?? (masterBefore === master ? null : 'events.replaced');
}

function masterChange(event) {
  const result = event.master === null ? text('events.no-master') : text('events.master', { who: nameOf(event, event.master) });
  return fateOf(event) ? text(fateOf(event), { who: nameOf(event, event.masterBefore), result }) : result;
}

function setChange(event) {
  const { syncStateSetBefore: before, syncStateSet: after } = event;
  const onlyIn = (ids, others) => ids.filter((id) => !others.includes(id)).map((id) => nameOf(event, id)).join(', ');
  const changes = [['events.left', onlyIn(before, after)], ['events.joined', onlyIn(after, before)]];
  return changes.filter(([, who]) => who).map(([key, who]) => text(key, { who })).join('; ') || text('events.same-set');
}

function settingChange({ key, value, valueBefore, group, values }) {
  const setting = group ? key : text('events.of-cluster', { key, cluster: values.cluster });
  if (value === '') return text('events.setting-unset', { setting, valueBefore });
  return text(['', value].includes(valueBefore) ? 'events.setting-set' : 'events.setting-changed', { setting, valueBefore, value });
}

function subjectOf(event) {
  if (event.replica) return nameOf(event, event.replica);
  if (event.count) return text(event.machine ? 'events.replicas-on' : 'events.replicas', { n: count(event.count), machine: event.machine });
  return event.event.startsWith('controller') ? text('events.controller', event) : event.what;
}

/** Returns what an event says, and its tone. */
function sentenceOf(event) {
  const { event: kind, values = {} } = event;
  if (kind === 'master_changed') return [masterChange(event), event.master === null || event.unclean ? 'bad' : ''];
  if (kind === 'sync_state_set_changed') return [setChange(event), event.syncStateSet.length < event.syncStateSetBefore.length ? 'warn' : ''];
  if (kind === 'broker_setting_changed') return [settingChange(event), ''];
  if (!KINDS[kind]) return [event.what ?? kind, ''];
  const [key, tone = ''] = KINDS[kind];
  const scope = text(event.group ? 'events.this-group' : 'actions.all-groups');
  const who = subjectOf(event);
  // An event of an earlier release has no values.
  const code = Object.keys(values).length > 0 ? values.action ?? kind : '';
  const what = said(values.action ? 'ACTION' : 'EVENT', { code, values: { ...values, who }, text: event.what });
  const terms = values.until ? text(values.reason ? 'events.until-because' : 'events.until', { ...values, scope, time: time(Number(values.until)) }) : what;
  return [text(key, { ...event, who, what, scope, terms, phase: phaseOf(event.what) }), tone];
}

/** What was observed, or else the cause, and the operator who asked for it. */
export function causeOf({ observed, causeCode, cause, values, user, sourceHost }) {
  const why = observed ? said('OBSERVED', observed) : said('CAUSE', { code: causeCode, values, text: causeCode === 'FIRST' ? text('events.first') : cause });
  const author = user && sourceHost ? text('events.user-at', { user, host: sourceHost }) : user || sourceHost;
  return author ? text('events.by', { why, author }) : why;
}

function itemOf(event, namesGroups) {
  const [what, tone] = sentenceOf(event);
  const { loss, unclean, failedSends, inputs } = event;
  const timings = Object.entries(TIMINGS).filter(([field]) => Number.isInteger(event[field]))
    .map(([field, label]) => element('span', {}, text(label, { time: timing(event[field]) })));
  const isFailover = event.event === 'master_changed' && ![null, 'events.replaced', 'events.resigned'].includes(fateOf(event));
  return element('li', { class: isFailover ? 'failover' : '', 'data-kind': event.event, 'data-key': event.id },
    element('time', { datetime: event.time ?? '' }, event.time ? zonedTime(event.time) : text('events.before-start')),
    namesGroups && event.group && groupLink(event),
    element('div', { class: `what ${tone}` }, what),
    element('div', { class: 'timings' }, timings, failedSends > 0 && element('span', { class: 'bad' }, text('events.failed-sends', { sends: failedSends }))),
    unclean && element('div', { class: 'bad' }, text('events.unclean')),
    loss && element('div', { class: `loss ${LOSS_TONES[loss.verdict]}` }, said('LOSS', { code: `${loss.verdict}_${loss.reason}`, values: loss, text: loss.text })),
    inputs.length === 0 ? element('div', { class: 'why' }, causeOf(event)) : element('details', { class: 'why' },
      element('summary', {}, causeOf(event)), element('ul', {}, inputs.map((input) => element('li', {}, input)))));
}

/** Shows events, the newest first. */
export const showEvents = (list, events, namesGroups) => update(list, events.map((event) => itemOf(event, namesGroups)).reverse());
