import { call } from './api.js';
import { ask } from './dialog.js';
import { byId, element, update } from './dom.js';
import { count, duration, time } from './format.js';
import { text } from './language.js';
import { keyOf, lacksMaster } from './model.js';
import { findingOf, said } from './translate.js';

const NAMED_GROUPS = 5;
const NOTICE_MS = 30_000;
const MINUTE_MS = 60_000;
const PAUSE_MINUTES = [15, 60, 240, 1440];

const targetOf = ({ cluster, group }) => ({ cluster, group });

function leaseWarning(group) {
  if (group.condition === 'fresh') return '';
  return group.leaseLeftMs > 0 ? text('actions.wait-lease', { time: duration(group.leaseLeftMs) }) : text('actions.wait-none');
}

function stayWarnings({ staying, stay }) {
  return [
    staying > 0 && text('actions.drain-staying', { n: count(staying) }),
    ...stay.slice(0, NAMED_GROUPS).map(({ group, why }) => `${group}: ${said('CONSOLE', why)}`),
    staying > NAMED_GROUPS && text('places.more', { n: count(staying - NAMED_GROUPS) }),
  ];
}

/** Asks with the leader's dry run. If that objects, the drain needs a ticked box, and the leader then waives its rule. */
async function drainQuestion(who, target) {
  const { data, error } = await call('GET', `drain-forecast?${new URLSearchParams(target)}`);
  const title = text('actions.drain-who', { who });
  if (error) return { title, body: target, texts: [said('CONSOLE', error)] };
  const { stop, controllers, moving, staying } = data;
  const allow = stop.verdict !== 'yes' && element('input', { id: 'allow-downtime', type: 'checkbox', required: true });
  return {
    title, danger: Boolean(allow) || staying > 0,
    texts: [
      allow && element('b', { class: 'bad' }, text('places.may-not-stop', { name: who })),
      ...[...stop.obstacles, ...stop.warnings].map(findingOf),
      stop.more > 0 && text('places.more', { n: count(stop.more) }),
      text('actions.drain-until'),
      controllers.length > 0 && text('actions.drain-controller', { ids: controllers.join(', ') }),
      moving > 0 && text('actions.drain-moving', { n: count(moving) }),
      ...stayWarnings(data),
    ],
    fields: allow ? [element('label', { class: 'tick' }, allow, text('actions.allow-downtime'))] : [],
    get body() { return { ...target, allowDowntime: Boolean(allow?.checked) }; },
  };
}

/**
 * Offers the actions to an operator. Each asks for confirmation, with the leader's forecast. An action is described by its `route`, its
 * button's `label`, the leader's `obstacle`, and a function that returns its `question` with the request's `body`.
 */
export class Actions {
  #model;
  #session;
  #feed;
  #notice = null;

  constructor(model, session, feed) {
    this.#model = model;
    this.#session = session;
    this.#feed = feed;
  }

  forCluster() {
    return this.#panel('all', this.#pauseOrResume({ all: true }, this.#model.summary.pause));
  }

  forGroup(group, forecasts) {
    const { pause } = this.#model.groups.get(keyOf(group)) ?? {};
    return this.#panel('group', lacksMaster(group) && {
      route: 'elect',
      label: text('actions.elect-master'),
      obstacle: forecasts.elect.obstacle,
      question: () => ({
        title: text('actions.elect-master-of', group), body: targetOf(group), danger: forecasts.elect.loses,
        texts: [text('actions.elect-at-once'), forecasts.elect.loses && text('actions.elect-loses'), leaseWarning(group)],
      }),
    }, this.#pauseOrResume(targetOf(group), pause));
  }

  forReplica(group, { id, address, drained }, forecasts) {
    const { elect, switchOver } = forecasts.replicas.find((replica) => replica.id === id);
    const who = text('actions.broker', { id, address, group: group.group });
    const action = (route, label, title, texts, obstacle, danger) => ({
      route, label: text(label), obstacle, question: () => ({ title: text(title, { who }), texts, danger, body: { ...targetOf(group), replica: id } }),
    });
    const isMaster = id === group.master;
    const effect = elect.loses ? 'actions.elect-loses' : group.condition === 'fresh' ? 'actions.elect-first' : 'actions.elect-safe';
    return this.#panel(id,
      lacksMaster(group) && action('elect', elect.loses ? 'actions.elect-unclean' : 'actions.elect', 'actions.elect-who',
        [text(effect), leaseWarning(group)], elect.obstacle, elect.loses),
      !lacksMaster(group) && !isMaster
        && action('switch-over', 'actions.switch-over', 'actions.switch-over-who', [text('actions.switch-over-what')], switchOver.obstacle),
      drained
        ? action('undrain', 'actions.undrain', 'actions.undrain-who', [text('actions.undrain-what', { n: 1 })])
        : { route: 'drain', label: text('actions.drain'), question: () => drainQuestion(who, { ...targetOf(group), replica: id }) });
  }

  forMachine({ name: machine, replicas, drained, servers, drainedServers }) {
    return this.#panel(`machine-${machine}`, drained + drainedServers < replicas + servers && {
      route: 'drain',
      label: text('actions.drain'),
      question: () => drainQuestion(machine, { machine }),
    }, drained + drainedServers > 0 && {
      route: 'undrain',
      label: text('actions.undrain'),
      question: () => ({
        title: text('actions.undrain-who', { who: machine }), body: { machine },
        texts: [drained > 0 && text('actions.undrain-what', { n: count(drained) }), drainedServers > 0 && text('actions.undrain-servers')],
      }),
    });
  }

  #pauseOrResume(target, pause) {
    const scope = target.group ?? text('actions.all-groups');
    if (pause) {
      const question = () => ({ title: text('actions.resume-of', { scope }), texts: [text('actions.resume-what')], body: target });
      return { route: 'resume', label: text('actions.resume'), question };
    }
    const question = () => {
      const length = element('select', { id: 'pause-length' }, PAUSE_MINUTES.map((minutes) => element('option',
        { value: minutes * MINUTE_MS, selected: minutes === 60 }, duration(minutes * MINUTE_MS))));
      const reason = element('input', { id: 'pause-reason', type: 'text', maxlength: 200 });
      return {
        title: text('actions.pause-of', { scope }), texts: [text('actions.pause-what')], danger: true,
        fields: [element('label', {}, text('actions.pause-length'), length), element('label', {}, text('actions.pause-reason'), reason)],
        get body() { return { ...target, durationMs: Number(length.value), reason: reason.value }; },
      };
    };
    return { route: 'pause', label: text('actions.pause'), question };
  }

  /** The reason for a disabled button is visible text, because a phone shows no tooltip. */
  #panel(subject, ...actions) {
    const { session, source, isOld } = this.#model;
    if (!session.operator) return null;
    const ofAll = isOld ? text('actions.not-current') : !source.fromLeader && said('CONSOLE', source.why);
    const reasonOf = ({ obstacle }) => ofAll || (obstacle && said('CONSOLE', { ...obstacle, text: said('WHY', obstacle) }));
    const offered = actions.filter(Boolean);
    const reasons = [...new Set(offered.map(reasonOf).filter(Boolean))];
    return element('div', { class: 'panel', role: 'group', 'aria-label': `${text('machines.action')} ${subject}` },
      offered.map((action) => element('button', {
        type: 'button', 'data-action': `${action.route}-${subject}`, onclick: () => this.#ask(action),
        ...(reasonOf(action) && { disabled: true, 'aria-describedby': `why-${subject}` }),
      }, action.label)),
      reasons.length > 0 && element('small', { class: 'why soft', id: `why-${subject}` }, reasons.join('; ')));
  }

  async #ask({ route, label, question }) {
    const asked = await Promise.resolve(question()).catch(() => null);
    if (this.#session.isClosed || document.querySelector('dialog[open]')) return;
    if (!asked) {
      this.#notify({ say: () => text('page.no-answer') });
      return;
    }
    ask({ label, ...asked }, async () => {
      const { body } = asked;
      const { status, data, error } = await call('POST', route, body);
      if (status === 401) {
        this.#session.rejectAction();
      } else if (error) {
        return said('CONSOLE', error);
      } else {
        this.#notify({ say: () => text('actions.done', { what: said('CONSOLE', data) }), key: keyOf(body), epoch: Number(data.values.epoch) });
      }
      this.#feed.poll();
      return '';
    });
  }

  #notify(notice) {
    this.#notice = { ...notice, at: Date.now() };
    if (!this.#session.isClosed) this.showNotice();
  }

  dismissNotice() {
    this.#notice = null;
  }

  /** Shows the result of the last action for a while. One that names a master goes as soon as that is no longer true. */
  showNotice() {
    const { say, at, key, epoch } = this.#notice ?? {};
    const group = this.#model.groups.get(key);
    const isOutdated = group && (group.masterEpoch > epoch || (group.masterEpoch === epoch && lacksMaster(group)));
    if (isOutdated || Date.now() - at > NOTICE_MS) this.dismissNotice();
    update(byId('notice'), this.#notice && `${time(at)} ${say()}`);
  }
}
