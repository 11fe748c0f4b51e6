import { get } from './api.js';
import { byId, element } from './dom.js';
import { bytes, count, duration, set } from './format.js';
import { historyOf } from './history.js';
import { lagChart } from './lags.js';
import { said, text } from './language.js';
import { STATES } from './model.js';
import { explained } from './problems.js';

const REFRESH_MS = 2000;

function facts(...pairs) {
  return element('dl', {}, ...pairs
    .filter(([, value]) => value !== '' && value !== null && value !== undefined)
    .flatMap(([name, value]) => [element('dt', {}, name), element('dd', {}, value)]));
}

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

/** One group with all that is known of it; asks again every two seconds while it is open. */
export class Detail {
  #model;
  #panel = byId('detail');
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
    this.#actions = actions;
    this.#leave = leave;
  }

  /** Shows the group that is open as it is now, if it is one of these. */
  refreshAfter(changed) {
    if (changed.has(this.#key)) this.show();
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
    this.#panel.hidden = false;
    this.show();
    this.#panel.querySelector('button')?.focus();
    this.#ask();
  }

  close() {
    if (this.#key === null) return;
    this.#key = null;
    clearTimeout(this.#timer);
    this.#panel.hidden = true;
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
    const close = element('button', { type: 'button', 'data-action': 'close', onclick: this.#leave }, text('page.close'));
    const scrolled = this.#panel.scrollTop;
    const title = element('div', { class: 'title' }, element('h3', { id: 'detail-title' }, name, ' ', element('small', { class: 'soft' }, cluster)), close);
    this.#panel.replaceChildren(title, ...(group ? this.#body(group) : [element('p', {}, this.#seen ? text('detail.removed') : text('detail.absent'))]));
    this.#panel.scrollTop = scrolled;
    if (focused !== undefined) {
      const buttons = [...this.#panel.querySelectorAll('button:not([disabled])')];
      (buttons.find((button) => button.dataset.action === focused) ?? close).focus({ preventScroll: true });
    }
  }

  #body(group) {
    const more = this.#more;
    const { label, tone } = STATES[group.state];
    return [
      more?.problem ? explained(more.problem) : null,
      more?.trouble ? element('p', { class: 'trouble' }, text('detail.nobody', { why: reason(more.trouble, more.troubleReason) })) : null,
      ...this.#actions.forGroup(group, more, (text) => this.#say(text)),
      facts(
        [text('groups.state'), element('span', { class: tone }, text(label))],
        [text('groups.master'), group.master === null
          ? text('detail.none')
          : text('detail.with-epoch', { what: group.master, epoch: group.masterEpoch })],
        ['SyncStateSet', text('detail.with-epoch', { what: set(group.syncStateSet), epoch: group.syncStateSetEpoch })],
        [text('detail.lease'), more?.leaseLeftMs > 0 ? text('detail.lease-left', { time: duration(more.leaseLeftMs) }) : '']),
      this.#said ? element('p', { role: 'status' }, this.#said) : null,
      this.#note ? element('p', { class: 'soft' }, this.#note) : null,
      this.#past ? historyOf(this.#past.events, group) : null,
      ...group.replicas.map((replica) => this.#replica(group, { ...replica, ...more?.replicas.find((known) => known.id === replica.id) })),
    ].filter(Boolean);
  }

  #replica(group, replica) {
    const inSet = group.syncStateSet.includes(replica.id);
    const isMaster = replica.id === group.master;
    return element('div', { class: 'replica' },
      element('h4', {}, `${replica.id} · ${replica.address}`,
        element('span', { class: 'chip' }, isMaster ? text('replica.master') : text('replica.slave')),
        element('span', { class: inSet ? 'chip in' : 'chip' }, inSet ? text('replica.in-sync') : text('replica.not-in-sync')),
        replica.alive === false ? element('span', { class: 'chip dead' }, text('replica.not-alive')) : null,
        replica.drained ? element('span', { class: 'chip' }, text('replica.drained')) : null),
      element('div', { class: 'panel' }, ...this.#actions.forReplica(group, replica, this.#more, (text) => this.#say(text))),
      facts(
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
        [text('detail.why-not-in-sync'), reason(replica.notInSync, replica.notInSyncReason)]),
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
