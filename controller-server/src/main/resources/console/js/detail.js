import { byId, element, facts, update } from './dom.js';
import { survivalOf } from './durability.js';
import { bytes, count, duration, pauseTerms, phaseOf, set, time } from './format.js';
import { historyOf } from './history.js';
import { lagChart } from './lags.js';
import { text } from './language.js';
import { lossesOf } from './losses.js';
import { conditionOf } from './model.js';
import { riskOf } from './nodes.js';
import { explained, isOfPause, shownBelow } from './problems.js';
import { sendChart } from './sends.js';
import { settingsOf } from './settings.js';
import { showEvents } from './timeline.js';
import { said } from './translate.js';

/** Returns a text of the leader, by the reason that comes with it. */
const reason = (family, english, known) => english && said(family, { ...known, text: english });

function lastHeard({ heartbeatAgeMs, heardThrough }) {
  return text(heardThrough.length > 0 ? 'detail.ago-through' : 'detail.ago', { time: duration(heartbeatAgeMs), nodes: heardThrough.join(', ') });
}

function lagOf({ aheadBytes, lagBytes, lagMessages, lagMs, connectedToMaster }) {
  if (aheadBytes) return text('detail.ahead', { bytes: bytes(aheadBytes) });
  if (lagBytes === null) return '–';
  return [
    lagMessages !== null && text('detail.messages', { n: count(lagMessages) }),
    bytes(lagBytes),
    lagMs !== null && text('detail.caught-up', { time: duration(lagMs) }),
    connectedToMaster === false && text('detail.not-connected'),
  ].filter(Boolean).join(', ');
}

/** The counts by outcome, or null if all are 0. */
function counted(outcomes) {
  const all = Object.entries(outcomes ?? {});
  return all.some(([, n]) => n > 0) ? Object.fromEntries(all.map(([outcome, n]) => [outcome, count(n)])) : null;
}

function deliveriesOf({ recentPulls, pullFailure, overdue, dropped, retentionHold: held }) {
  const pulls = counted(recentPulls);
  const age = (ms) => (ms ? duration(ms) : '');
  return [
    [text('detail.pulls'), pulls ? text('detail.pull-outcomes', pulls) : ''],
    [text('detail.pull-failure'), pullFailure ?? ''],
    [text('detail.overdue-timed'), age(overdue?.timedMs)],
    [text('detail.overdue-delayed'), age(overdue?.delayedMs)],
    [text('detail.overdue-popped'), age(overdue?.poppedMs)],
    [text('detail.overdue-transactional'), age(overdue?.transactionalMs)],
    [text('detail.dropped'), dropped ? text('detail.last-drop', { n: count(dropped.count), time: time(dropped.lastWallMs), why: dropped.last }) : ''],
    [text('detail.held'), held ? text('detail.held-for', { bytes: bytes(held.bytes), cause: held.cause }) : ''],
    [text('detail.held-until'), held?.untilWallMs ? time(held.untilWallMs) : ''],
  ];
}

/** What a replica's agent measures, as pairs of name and value. A worse problem of the group would hide it otherwise. */
function measuredBy({ health, clockSkewMs }) {
  if (!health) return [];
  const sends = counted(health.recentSends);
  return [
    [text('detail.sends'), sends ? text('detail.outcomes', sends) : ''],
    [text('detail.send-failure'), health.sendFailure],
    ...deliveriesOf(health),
    [text('detail.clock-ahead'), clockSkewMs > 0 ? duration(clockSkewMs) : ''],
    [text('detail.clock-behind'), clockSkewMs < 0 ? duration(-clockSkewMs) : ''],
    [text('detail.sync-wait'), health.slowDisk ? duration(health.syncWaitMs) : ''],
    ...health.failedChecks.map(({ address, reason: why }) => [text('detail.failed-check'), `${address}: ${why}`]),
  ];
}

/** What only the leader knows of a replica. */
const livenessOf = (replica, isMaster) => [
  [text('detail.why-down'), replica.down && said('OBSERVED', replica.down)],
  [text('detail.heartbeat'), replica.heartbeatAgeMs !== null && lastHeard(replica)],
  [text('detail.timeout'), replica.timeoutMs > 0 && duration(replica.timeoutMs)],
  [text('detail.log-begin'), Number.isInteger(replica.minOffset) && count(replica.minOffset)],
  [text('detail.lacks-backlog'), replica.lacksBacklog && text('detail.yes')],
  [text('detail.log-end'), replica.maxOffset >= 0 && text('detail.with-epoch', { what: count(replica.maxOffset), epoch: replica.lastEpoch })],
  [text('detail.behind'), !isMaster && lagOf(replica)],
  [text('detail.lease'), replica.leaseRemainingMs > 0 && duration(replica.leaseRemainingMs)],
  [text('detail.unfit'), reason('UNFIT', replica.unfit, { code: replica.unfitCode?.replace(/^unfit_/i, ''), values: { text: replica.unfit } })],
  [text('detail.not-electable'), reason('WHY', replica.notElectable, replica.notElectableReason)],
  [text('detail.why-not-in-sync'), reason('WHY', replica.notInSync, replica.notInSyncReason)],
  ...measuredBy(replica),
];

function replicaOf(group, replica, details, actions) {
  const inSet = group.syncStateSet.includes(replica.id);
  const isMaster = replica.id === group.master;
  const isKnown = replica.alive !== null;
  const chip = (kind, label) => element('span', { class: `chip ${kind}` }, text(label));
  const lags = isKnown && !isMaster && details.lags.find(({ id }) => id === replica.id);
  return element('section', { class: 'replica', 'data-key': replica.id },
    element('h3', {}, element('span', { class: 'address' }, `${replica.id} · ${replica.address}`),
      !isKnown && chip('unknown', 'replica.unknown'),
      replica.alive === false && chip('dead', replica.starting ? 'replica.starting' : 'replica.not-alive'),
      replica.alive && chip('', isMaster ? 'replica.master' : 'replica.slave'),
      isKnown && !isMaster && (inSet ? chip('in', 'replica.in-set') : chip('out', 'replica.not-in-sync')),
      replica.drained && chip('', 'replica.drained')),
    actions.forReplica(group, replica, details.actions),
    facts(
      [text('detail.zone'), replica.zone],
      [text('detail.agent'), text(replica.agent ? 'detail.yes' : 'detail.no')],
      ...(isKnown ? livenessOf(replica, isMaster) : [])),
    lags && lagChart(lags.points));
}

function rolesOf(group, { sends, events }) {
  const { master, masterEpoch, syncStateSet, syncStateSetEpoch, leaseLeftMs } = group;
  const named = `${master} · ${group.replicas.find(({ id }) => id === master)?.address}`;
  const what = group.state === 'unknown' ? text('groups.recorded', { master: named }) : named;
  return element('section', { class: 'roles' },
    element('h3', {}, text('detail.roles')),
    facts(
      master === null ? [text('groups.epoch'), masterEpoch] : [text('groups.master'), text('detail.with-epoch', { what, epoch: masterEpoch })],
      ['SyncStateSet', text('detail.with-epoch', { what: set(syncStateSet), epoch: syncStateSetEpoch })],
      [text('detail.lease'), leaseLeftMs > 0 && text('detail.lease-left', { time: duration(leaseLeftMs) })]),
    sends.length > 0 && sendChart(sends, events),
    historyOf(events, group));
}

function bodyOf(group, details, actions) {
  const { problem, replicaProblem, pause, phase, losses, risks = [] } = group;
  const repeatsPause = isOfPause(problem) && group.troubleReason?.code === 'ELECTIONS_PAUSED';
  const warning = (sentence) => element('p', { class: 'warning' }, sentence);
  return [
    phase !== 'serving' && warning(text('events.phase', { phase: phaseOf(phase) })),
    pause && !pause.allGroups && !isOfPause(problem) && warning(text('pause.of-group', { terms: pauseTerms(pause) })),
    problem?.text && explained(problem, !repeatsPause && reason('WHY', group.trouble, group.troubleReason)),
    lossesOf(text('losses.title'), losses.filter(({ state }) => state === 'open')),
    replicaProblem && replicaProblem.code !== problem?.code && explained(shownBelow(problem, replicaProblem)),
    element('div', { class: 'cards' }, rolesOf(group, details), survivalOf(group.survives)),
    element('div', { class: 'replicas cards' }, group.replicas.map((replica) => replicaOf(group, replica, details, actions))),
    risks.length > 0 && element('section', { class: 'risks' }, element('h3', {}, text('risks.title')), element('ul', {}, risks.map((risk) => riskOf(risk)))),
    settingsOf(group.replicas),
    lossesOf(text('losses.closed'), losses.filter(({ state }) => state !== 'open')),
  ];
}

/** Shows the page of one group. */
export function showDetail(model, actions, cluster, name) {
  const { data, error } = model.details ?? {};
  const group = data && model.current(data.group);
  const condition = group && conditionOf(group);
  update(byId('detail-title'), name, ' ', element('small', { class: 'soft' }, cluster));
  update(byId('detail-state'), group && [element('span', { class: `state ${condition.tone}` }, text(condition.label)), actions.forGroup(group, data.actions)]);
  update(byId('group'), group ? bodyOf(group, data, actions) : error && element('p', {}, said('CONSOLE', error)));
  showEvents(byId('group-events'), data?.events ?? [], false);
}
