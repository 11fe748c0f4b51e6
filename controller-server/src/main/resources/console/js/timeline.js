import { groupLink } from './address.js';
import { element } from './dom.js';
import { phaseOf, timing, zonedTime } from './format.js';
import { causeOf, text } from './language.js';
import { keyOf, nameOf } from './model.js';
import { translate } from './translate.js';

const MAX_SHOWN = 200;
const PLANNED = ['FIRST', 'OPERATOR', 'MASTER_RESIGNED'];
const TIMINGS = { detectionMs: 'events.detection', durationMs: 'events.election', writesPausedMs: 'events.write-pause' };

const FATES = {
  MASTER_DEAD: 'events.failed',
  MASTER_RESTARTED: 'events.restarted',
  MASTER_LOST_ROLE: 'events.lost-role',
  MASTER_REMOVED: 'events.removed',
  MASTER_RESIGNED: 'events.resigned',
  MASTER_UNFIT: 'events.unfit',
};

function masterChange({ masterBefore, master, causeCode }, name) {
  const result = master === null ? text('events.no-master') : text('events.master', { who: name(master) });
  const fate = FATES[causeCode] ?? (masterBefore === master ? null : 'events.replaced');
  return masterBefore !== null && fate ? text(fate, { who: name(masterBefore), result }) : result;
}

function setChange({ setBefore, set }, name) {
  const onlyIn = (ids, others) => ids.filter((id) => !others.includes(id)).map(name).join(', ');
  const changes = [['events.left', onlyIn(setBefore, set)], ['events.joined', onlyIn(set, setBefore)]];
  return changes.filter(([, who]) => who).map(([key, who]) => text(key, { who })).join('; ') || text('events.same-set');
}

/** What an event says: [text, tone]. Its group, if that still exists, has the addresses. */
function told(event, group) {
  const name = (id) => nameOf(group, id) ?? text('events.replica', { id });
  switch (event.kind) {
    case 'leader_changed':
      return [text('events.leader', event), ''];
    case 'master_changed':
      return [masterChange(event, name), event.master === null ? 'bad' : ''];
    case 'sync_state_set_changed':
      return [setChange(event, name), event.set.length < event.setBefore.length ? 'warn' : ''];
    case 'replicas_removed':
      return [text('events.replicas-removed'), 'warn'];
    case 'group_removed':
      return [text('events.group-removed'), 'warn'];
    case 'replica_drained':
      return [text('events.drained', { what: event.what || name(event.replica) }), ''];
    case 'replica_undrained':
      return [text('events.undrained', { what: event.what || name(event.replica) }), ''];
    case 'members_changed':
      return [text('events.members', event), ''];
    case 'config_changed':
      return [`${event.controller}: ${event.configKey} ${event.valueBefore} → ${event.value}`, ''];
    case 'controller_drained':
      return [text('events.drained', { what: text('events.controller', { id: event.controller }) }), ''];
    case 'controller_undrained':
      return [text('events.undrained', { what: text('events.controller', { id: event.controller }) }), ''];
    case 'operator_asked':
      return [text('events.asked', event), ''];
    case 'messages_lost':
      return [text('events.lost', event), 'bad'];
    case 'loss_resolved':
      return [text('events.loss-resolved', event), ''];
    case 'tail_truncated':
      return [text('events.harmless', event), ''];
    case 'elections_paused':
      return [text('events.paused', event), 'warn'];
    case 'phase_changed':
      return [text('events.phase', { phase: phaseOf(event.what) }), ''];
    case 'elections_resumed':
      return [text(event.name ? 'events.resumed' : 'events.all-resumed'), ''];
    default:
      return [event.kind, ''];
  }
}

function item(event, group, namesGroups) {
  const [what, tone] = told({ ...event, what: translate(event.what ?? '') }, group);
  const plain = causeOf(event);
  const cause = event.askedBy ? text('events.at', { cause: plain, address: event.askedBy }) : plain;
  const why = event.unclean ? `${text('events.unclean')} ${cause}` : cause;
  const timings = Object.entries(TIMINGS).filter(([field]) => event[field] !== undefined)
    .map(([field, label]) => element('span', {}, text(label, { time: timing(event[field]) })));
  if (event.failedSends) timings.push(element('span', { class: 'bad' }, text('events.failed-sends', { sends: event.failedSends })));
  const failover = event.kind === 'master_changed' && !PLANNED.includes(event.causeCode);
  const inputs = event.inputs ?? [];
  return element('li', { class: failover ? 'failover' : '', 'data-kind': event.kind, 'data-key': event.key },
    element('time', { datetime: event.at ? new Date(event.at).toISOString() : '' }, zonedTime(event.at)),
    namesGroups && event.name ? groupLink(event) : null,
    element('div', { class: `what ${event.unclean ? 'bad' : tone}` }, what),
    timings.length === 0 ? null : element('div', { class: 'timings' }, ...timings),
    inputs.length === 0 ? element('div', { class: 'why' }, why) : element('details', { class: 'why' },
      element('summary', {}, why), element('ul', {}, ...inputs.map((input) => element('li', {}, input)))));
}

/** Events, the newest first. */
export class Timeline {
  #list;
  #model;
  #namesGroups;
  #loaded = '';

  constructor(list, model, { namesGroups }) {
    this.#list = list;
    this.#model = model;
    this.#namesGroups = namesGroups;
  }

  #item(event) {
    return item(event, this.#model.groups.get(keyOf(event)), this.#namesGroups);
  }

  /** Replaces the events. An unchanged list stays as it is, with its expanded entries. */
  load(history) {
    const shown = history.slice(-MAX_SHOWN).reverse();
    const loaded = document.documentElement.lang + JSON.stringify(shown);
    if (loaded === this.#loaded) return;
    this.#loaded = loaded;
    this.#list.replaceChildren(...shown.map((event) => this.#item(event)));
  }

  amend(event) {
    this.#loaded = '';
    this.#shown(event)?.replaceWith(this.#item(event));
  }

  /** Words the events of changed groups again: an event can arrive before its group's new replica. */
  rename(history, changedKeys) {
    history.slice(-MAX_SHOWN).filter((event) => changedKeys.has(keyOf(event))).forEach((event) => {
      this.#shown(event)?.querySelector('.what').replaceWith(this.#item(event).querySelector('.what'));
    });
  }

  #shown(event) {
    return [...this.#list.children].find(({ dataset }) => dataset.key === event.key && dataset.kind === event.kind);
  }

  add(event) {
    this.#loaded = '';
    this.#list.prepend(this.#item(event));
    if (this.#list.children.length > MAX_SHOWN) this.#list.lastElementChild.remove();
  }
}
