import { groupLink } from './address.js';
import { element } from './dom.js';
import { phaseOf, set, time, timing } from './format.js';
import { causeOf, text } from './language.js';
import { translate } from './translate.js';

const MAX_SHOWN = 200;
const PLANNED = ['FIRST', 'OPERATOR', 'MASTER_RESIGNED'];
const TIMINGS = { detectionMs: 'events.detection', durationMs: 'events.election', writesPausedMs: 'events.write-pause' };

/** What an event says: [text, tone]. */
function told(event) {
  switch (event.kind) {
    case 'leader_changed':
      return [text('events.leader', event), ''];
    case 'master_changed':
      return event.master === null
        ? [text('events.no-master', { epoch: event.masterEpoch }), 'bad']
        : [text('events.master', {
          before: event.masterBefore ?? '–', after: event.master, epoch: event.masterEpoch, set: set(event.set),
        }), ''];
    case 'sync_state_set_changed':
      return [text('events.set', { before: set(event.setBefore), after: set(event.set), epoch: event.setEpoch }),
        event.set.length < event.setBefore.length ? 'warn' : ''];
    case 'replicas_removed':
      return [text('events.replicas-removed'), 'warn'];
    case 'group_removed':
      return [text('events.group-removed'), 'warn'];
    case 'replica_drained':
      return [text('events.drained', { what: event.what || text('events.replica', { id: event.replica }) }), ''];
    case 'replica_undrained':
      return [text('events.undrained', { what: event.what || text('events.replica', { id: event.replica }) }), ''];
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

function item(event, namesGroups) {
  const [what, tone] = told({ ...event, what: translate(event.what ?? '') });
  const plain = causeOf(event);
  const cause = event.askedBy ? text('events.at', { cause: plain, address: event.askedBy }) : plain;
  const why = event.unclean ? `${text('events.unclean')} ${cause}` : cause;
  const timings = Object.entries(TIMINGS).filter(([field]) => event[field] !== undefined)
    .map(([field, label]) => element('span', {}, text(label, { time: timing(event[field]) })));
  if (event.failedSends) timings.push(element('span', { class: 'bad' }, text('events.failed-sends', { sends: event.failedSends })));
  const failover = event.kind === 'master_changed' && !PLANNED.includes(event.causeCode);
  const inputs = event.inputs ?? [];
  return element('li', { class: failover ? 'failover' : '', 'data-kind': event.kind, 'data-key': event.key },
    element('time', { datetime: event.at ? new Date(event.at).toISOString() : '' }, time(event.at)),
    namesGroups && event.name ? groupLink(event) : null,
    element('div', { class: `what ${event.unclean ? 'bad' : tone}` }, what),
    timings.length === 0 ? null : element('div', { class: 'timings' }, ...timings),
    inputs.length === 0 ? element('div', { class: 'why' }, why) : element('details', { class: 'why' },
      element('summary', {}, why), element('ul', {}, ...inputs.map((input) => element('li', {}, input)))));
}

/** Events, the newest first. */
export class Timeline {
  #list;
  #namesGroups;
  #loaded = '';

  constructor(list, { namesGroups }) {
    this.#list = list;
    this.#namesGroups = namesGroups;
  }

  /** Replaces the events. An unchanged list stays as it is, with its expanded entries. */
  load(history) {
    const shown = history.slice(-MAX_SHOWN).reverse();
    const loaded = document.documentElement.lang + JSON.stringify(shown);
    if (loaded === this.#loaded) return;
    this.#loaded = loaded;
    this.#list.replaceChildren(...shown.map((event) => item(event, this.#namesGroups)));
  }

  amend(event) {
    this.#loaded = '';
    const shown = [...this.#list.children].find(({ dataset }) => dataset.key === event.key && dataset.kind === event.kind);
    shown?.replaceWith(item(event, this.#namesGroups));
  }

  add(event) {
    this.#loaded = '';
    this.#list.prepend(item(event, this.#namesGroups));
    if (this.#list.children.length > MAX_SHOWN) this.#list.lastElementChild.remove();
  }
}
