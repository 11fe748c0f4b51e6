import { get } from './api.js';
import { byId, element, facts } from './dom.js';
import { survivalOf } from './durability.js';
import { bytes, count, duration, pauseTerms, phaseOf, set, time } from './format.js';
import { historyOf } from './history.js';
import { lagChart } from './lags.js';
import { said, text } from './language.js';
import { lossesOf } from './losses.js';
import { STATES } from './model.js';
import { sendChart } from './sends.js';
import { explained, isOfPause, shownBelow } from './problems.js';
import { settingsOf } from './settings.js';
import { Timeline } from './timeline.js';

const REFRESH_MS = 2000;

/** Why something can't be, as the leader says it, or in the page's language by its code. */
const reason = (english, known) => (known ? said(`WHY_${known.code}`, english, known) : english);

function lastHeard(replica) {
  const ago = duration(replica.silentMs);
  return replica.heardThrough.length > 0
    ? text('detail.ago-through', { time: ago, nodes: replica.heardThrough.join(', ') })
    : text('detail.ago', { time: ago });
}

function lagOf(replica) {
  if (replica.silentMs === undefined) return ''; // only the row is known yet
  if (replica.aheadBytes) return text('detail.ahead', { bytes: bytes(replica.aheadBytes) });
  if (replica.lagBytes === undefined) return '–';
  return [
    replica.lagMessages === undefined ? '' : text('detail.messages', { n: count(replica.lagMessages) }),
    bytes(replica.lagBytes),
    replica.lagMs === undefined ? '' : text('detail.caught-up', { time: duration(replica.lagMs) }),
    replica.connected === false ? text('detail.not-connected') : '',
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
function measuredBy({ health, clockSkewMs = 0 }) {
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

/** What an operator must know of a group even while it accepts writes. */
function warningsOf({ pause, phase }, more) {
  const flapping = more?.flapping;
  return [
    phase && text('events.phase', { phase: phaseOf(phase) }),
    pause && !isOfPause(more?.problem) && text('pause.of-group', { terms: pauseTerms(pause) }),
    flapping && text(flapping.backoffMs > 0 ? 'detail.braked' : 'detail.flapping', {
      n: flapping.elections, window: duration(flapping.windowMs), time: duration(flapping.backoffMs),
    }),
    ...(more?.replicas ?? []).flatMap(({ id, settingWarnings = [] }) => settingWarnings.map((warning) => text('detail.misspelt', { id, warning }))),
  ].filter(Boolean).map((warning) => element('p', { class: 'warning' }, warning));
}

/** Shows the page of one group in place of the overview, and asks again every two seconds while it is open. */
export class Detail {
  #model;
  #panel = byId('group');
  #timeline;
  #actions;
  #leave;
  #key = null;
  #seen = false;
  #more = null;
  #past = null;
  #note = '';
  #said = '';
  #timer = 0;
  #before = null;

  /** @param leave goes back to the list, which closes it */
  constructor(model, actions, leave) {
    this.#model = model;
    this.#timeline = new Timeline(byId('group-events'), model, { namesGroups: false });
    this.#actions = actions;
    this.#leave = leave;
  }

  /** Shows the group that is open as it is now, if it is one of these. */
  refreshAfter(changed) {
    if (changed.has(this.#key)) this.show();
  }

  /** Of the open group, or null. */
  get key() {
    return this.#key;
  }

  get isOpen() {
    return this.#key !== null;
  }

  open(key) {
    if (this.#key === key) return;
    this.#before ??= document.activeElement;
    this.#key = key;
    this.#seen = false;
    this.#more = null;
    this.#past = null;
    this.#note = '';
    this.#said = '';
    byId('overview').hidden = true;
    byId('detail').hidden = false;
    this.#panel.replaceChildren();
    this.show();
    this.#panel.querySelector('button')?.focus();
    this.#ask();
  }

  close() {
    if (this.#key === null) return;
    this.#key = null;
    clearTimeout(this.#timer);
    byId('detail').hidden = true;
    byId('overview').hidden = false;
    (this.#before?.isConnected && this.#before !== document.body ? this.#before : byId('grid')).focus();
    this.#before = null;
  }

  /** Says what came of an action. */
  #say(text) {
    this.#said = text;
    this.show();
  }

  /** Somebody is copying something out of it. */
  #isSelectedFrom() {
    const selection = getSelection();
    return !selection.isCollapsed && this.#panel.contains(selection.anchorNode);
  }

  /** As the model has it now. */
  show() {
    if (this.#key === null || this.#isSelectedFrom()) return;
    const focused = this.#panel.contains(document.activeElement) ? document.activeElement.dataset.action : undefined;
    const group = this.#model.groups.get(this.#key);
    this.#seen ||= group !== undefined;
    const [name, cluster] = this.#key.split('\n');
    const close = element('button', { type: 'button', 'data-action': 'close', onclick: this.#leave }, `← ${text('page.all-groups')}`);
    const scrolled = this.#panel.scrollTop;
    const state = STATES[group?.state];
    const title = element('div', { class: 'title' }, close,
      element('h2', { id: 'detail-title' }, name, ' ', element('small', { class: 'soft' }, cluster)),
      state && !this.#more?.problem ? element('span', { class: `state ${state.tone}` }, text(state.label)) : null,
      ...(group ? this.#actions.forGroup(group, this.#more, (text) => this.#say(text)) : []));
    this.#timeline.load(this.#past?.events ?? []);
    this.#panel.replaceChildren(title, ...(group ? this.#body(group) : [element('p', {}, this.#seen ? text('detail.removed') : text('detail.absent'))]));
    this.#panel.scrollTop = scrolled;
    if (focused !== undefined) {
      const buttons = [...this.#panel.querySelectorAll('button:not([disabled])')];
      (buttons.find((button) => button.dataset.action === focused) ?? close).focus({ preventScroll: true });
    }
  }

  #body(group) {
    const more = this.#more;
    const losses = more?.losses ?? [];
    const [pause] = [group.pause, this.#model.problems.pause].filter(Boolean).sort((a, b) => b.until - a.until);
    const obstacle = isOfPause(more?.problem) && more.troubleReason?.code === 'ELECTIONS_PAUSED' ? '' : reason(more?.trouble, more?.troubleReason);
    const detailed = (replica) => ({ ...replica, ...more?.replicas.find((known) => known.id === replica.id) });
    return [
      this.#said ? element('p', { role: 'status' }, this.#said) : null,
      this.#note ? element('p', { class: 'soft' }, this.#note) : null,
      ...warningsOf(group, more),
      more?.problem ? explained(more.problem, obstacle, pause) : null,
      lossesOf(text('losses.title'), losses.filter((loss) => loss.state === 'OPEN')),
      more?.replicaProblem ? explained(shownBelow(more.problem, more.replicaProblem), '', pause) : null,
      element('div', { class: 'cards' }, this.#roles(group), survivalOf(more?.survives ?? [])),
      element('div', { class: 'cards replicas' }, ...group.replicas.map((replica) => this.#replica(group, detailed(replica)))),
      settingsOf(more?.replicas ?? []),
      lossesOf(text('losses.closed'), losses.filter((loss) => loss.state !== 'OPEN')),
    ].filter(Boolean);
  }

  #roles(group) {
    const leaseLeftMs = this.#more?.leaseLeftMs;
    return element('section', {},
      element('h3', {}, text('detail.roles')),
      facts(
        group.master === null
          ? [text('groups.epoch'), group.masterEpoch]
          : [text('groups.master'), text('detail.with-epoch', { what: group.master, epoch: group.masterEpoch })],
        ['SyncStateSet', text('detail.with-epoch', { what: set(group.syncStateSet), epoch: group.syncStateSetEpoch })],
        [text('detail.lease'), leaseLeftMs > 0 ? text('detail.lease-left', { time: duration(leaseLeftMs) }) : '']),
      this.#past?.sends ? sendChart(this.#past.sends, this.#past.events) : null,
      this.#past ? historyOf(this.#past.events, group) : null);
  }

  #replica(group, replica) {
    const inSet = group.syncStateSet.includes(replica.id);
    const isMaster = replica.id === group.master;
    return element('section', { class: 'replica' },
      element('h3', {}, `${replica.id} · ${replica.address}`,
        replica.alive === false
          ? element('span', { class: 'chip dead' }, text('replica.not-alive'))
          : element('span', { class: 'chip' }, isMaster ? text('replica.master') : text('replica.slave')),
        isMaster ? null : element('span', { class: inSet ? 'chip in' : 'chip out' }, inSet ? text('replica.in-set') : text('replica.not-in-sync')),
        replica.drained ? element('span', { class: 'chip' }, text('replica.drained')) : null),
      element('div', { class: 'panel' }, ...this.#actions.forReplica(group, replica, this.#more, (text) => this.#say(text))),
      facts(
        [text('detail.zone'), replica.zone],
        [text('detail.heartbeat'), replica.silentMs >= 0 ? lastHeard(replica) : ''],
        [text('detail.timeout'), replica.timeoutMs ? duration(replica.timeoutMs) : ''],
        [text('detail.log-begin'), replica.minOffset >= 0 ? count(replica.minOffset) : ''],
        [text('detail.lacks-backlog'), replica.lacksBacklog ? text('detail.yes') : ''],
        [text('detail.log-end'), replica.maxOffset >= 0
          ? text('detail.with-epoch', { what: count(replica.maxOffset), epoch: replica.lastEpoch })
          : ''],
        [text('detail.behind'), isMaster ? '' : lagOf(replica)],
        [text('detail.agent'), replica.agent ? replica.role ?? text('detail.yes') : text('detail.no')],
        [text('detail.lease'), replica.leaseRemainingMs > 0 ? duration(replica.leaseRemainingMs) : ''],
        [text('detail.not-electable'), reason(replica.notElectable, replica.notElectableReason)],
        [text('detail.why-not-in-sync'), reason(replica.notInSync, replica.notInSyncReason)],
        ...measuredBy(replica)),
      isMaster ? null : this.#lags(replica.id));
  }

  #lags(id) {
    const known = this.#past?.lags.find((lags) => lags.id === id);
    return known ? lagChart(known.points) : null;
  }

  async #ask() {
    clearTimeout(this.#timer);
    const key = this.#key;
    const [name, cluster] = key.split('\n');
    try {
      const asked = new URLSearchParams({ cluster, name });
      const [{ ok, told }, past] = await Promise.all([get(`/api/v1/group?${asked}`), get(`/api/v1/history?${asked}`)]);
      if (this.#key !== key) return;
      this.#more = ok ? told : null;
      this.#past = past.ok ? past.told : null;
      this.#note = ok ? '' : told.message;
    } catch {
      if (this.#key !== key) return;
      this.#note = text('page.no-answer');
    }
    this.show();
    this.#timer = setTimeout(() => this.#ask(), REFRESH_MS);
  }
}
