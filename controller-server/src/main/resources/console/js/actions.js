import { post } from './api.js';
import { ask } from './dialog.js';
import { element } from './dom.js';
import { count, duration, set } from './format.js';
import { text } from './language.js';
import { hostOf, mayElect, successors } from './model.js';

const NAMED_GROUPS = 5;

function names(groups) {
  const named = groups.slice(0, NAMED_GROUPS).map((group) => group.name).join(', ');
  return groups.length > NAMED_GROUPS ? text('actions.and-more', { names: named, n: count(groups.length - NAMED_GROUPS) }) : named;
}

/** Whether some other machine has a replica that could take over now, as far as this page knows. */
function hasHeir(group, machine) {
  return successors(group).some((replica) => hostOf(replica) !== machine);
}

/** What one may do when signed in. Each is asked back about, with what may come of it; the controller checks it again. */
export class Actions {
  #session;
  #model;

  constructor(session, model) {
    this.#session = session;
    this.#model = model;
  }

  get areOffered() {
    return this.#session.mayAct;
  }

  /** The button for a group as a whole, if it needs one. */
  forGroup(group, more, say) {
    if (!this.areOffered || !mayElect(group)) return [];
    return [this.#button('elect', text('actions.elect-master'), Boolean(more?.trouble), () => this.#ask(
      {
        title: text('actions.elect-master-of', { group: group.name }),
        texts: [
          text('actions.elect-at-once'),
          ...this.#wait(group, more),
        ],
        label: text('actions.elect'),
        focus: 'elect',
      },
      'elect', { cluster: group.cluster, name: group.name }, say))];
  }

  /** The buttons for a replica. */
  forReplica(group, replica, more, say) {
    if (!this.areOffered) return [];
    const target = { cluster: group.cluster, name: group.name, broker: replica.id };
    const who = text('actions.broker', { id: replica.id, group: group.name });
    const button = (action, label, disabled, spec) => this.#button(`${action}-${replica.id}`, label, disabled,
      () => this.#ask({ ...spec, label: spec.label ?? label, focus: `${action}-${replica.id}` }, action, target, say));
    return [
      this.#roleButton(group, replica, more, who, button),
      replica.drained
        ? button('undrain', text('actions.undrain'), false, {
          title: text('actions.undrain-who', { who }), texts: [text('actions.undrain-what')],
        })
        : button('drain', text('actions.drain'), false, {
          title: text('actions.drain-who', { who }),
          texts: [
            replica.id === group.master ? text('actions.drain-master') : '',
            text('actions.drain-until'),
          ],
        }),
    ].filter(Boolean);
  }

  #roleButton(group, replica, more, who, button) {
    const hindered = Boolean(replica.notElectable);
    if (!mayElect(group)) {
      const isSuccessor = successors(group).some(({ id }) => id === replica.id);
      return replica.id === group.master ? null : button('switch-over', text('actions.switch-over'), !isSuccessor, {
        title: text('actions.switch-over-who', { who }),
        texts: [text('actions.switch-over-what')],
      });
    }
    const first = group.state === 'fresh';
    const safe = first || group.syncStateSet.includes(replica.id);
    return button('elect', safe ? text('actions.elect') : text('actions.elect-unclean'), hindered || replica.alive === false, {
      title: text('actions.elect-who', { who }),
      texts: safe
        ? [first ? text('actions.elect-first') : text('actions.elect-safe'), ...this.#wait(group, more)]
        : [
          text('actions.elect-loses', { set: set(group.syncStateSet) }),
          text('actions.elect-instead'),
          ...this.#wait(group, more),
        ],
      label: safe ? text('actions.elect') : text('actions.elect-lossy'),
      danger: !safe,
    });
  }

  #wait(group, more) {
    if (group.state === 'fresh') return [];
    return [more?.leaseLeftMs > 0
      ? text('actions.wait-lease', { time: duration(more.leaseLeftMs) })
      : text('actions.wait-none')];
  }

  /** The buttons for all replicas of a machine. */
  forMachine(machine, say) {
    const drained = machine.drained === machine.replicas;
    const action = drained ? 'undrain' : 'drain';
    const focus = `${action}-machine-${machine.host}`;
    const label = drained ? text('actions.undrain') : text('actions.drain');
    // What may happen is found out when it is asked for: there may be many machines.
    const begin = () => this.#ask({ ...(drained ? this.#undrainOf(machine) : this.#drainOf(machine)), label, focus }, action,
      { machine: machine.host }, say);
    return [
      this.#button(focus, label, false, begin, `${label} ${machine.host}`),
      drained && machine.masters > 0
        ? this.#button(`hindrance-${machine.host}`, text('actions.why-master'), false, () => this.#askHindrance(machine, say))
        : null,
    ].filter(Boolean);
  }

  #undrainOf(machine) {
    return {
      title: text('actions.undrain-who', { who: machine.host }),
      texts: [text('actions.undrain-machine', { n: count(machine.replicas) })],
    };
  }

  #drainOf({ host, replicas }) {
    const mastered = [...this.#model.groups.values()]
      .filter((group) => group.replicas.some((replica) => replica.id === group.master && hostOf(replica) === host));
    const stuck = mastered.filter((group) => !hasHeir(group, host));
    return {
      title: text('actions.drain-who', { who: host }),
      texts: [
        text('actions.drain-machine', { n: count(replicas) }),
        mastered.length === 1 ? text('actions.drain-one-master') : '',
        mastered.length > 1 ? text('actions.drain-masters', { n: count(mastered.length) }) : '',
        stuck.length > 0 ? text('actions.stuck', { names: names(stuck) }) : '',
      ],
      danger: stuck.length > 0,
    };
  }

  /** To ask for a drain again changes nothing, and tells how far it is. */
  async #askHindrance(machine, say) {
    try {
      const { status, told } = await post('/api/v1/drain', { machine: machine.host });
      if (status !== 401) say(`${told.message}.`);
    } catch {
      say(text('page.no-answer'));
    }
  }

  #button(action, label, disabled, onclick, name = label) {
    return element('button', { type: 'button', 'data-action': action, 'aria-label': name, disabled, onclick }, label);
  }

  #ask(spec, action, target, say) {
    const back = () => {
      const same = [...document.querySelectorAll('button[data-action]')].find((button) => button.dataset.action === spec.focus && !button.disabled);
      return same ?? document.querySelector('dialog[open] button, #detail:not([hidden]) button');
    };
    ask({ ...spec, back }, async () => {
      const { ok, status, told } = await post(`/api/v1/${action}`, target);
      if (status === 401) return ''; // the session asks for a sign-in, in place of this dialog
      if (ok) say(text('actions.done', { what: told.message }));
      return ok ? '' : told.message;
    });
  }
}
