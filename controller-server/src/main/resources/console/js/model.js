const MAX_EVENTS = 500;
const MAX_SAMPLES = 900;

/** States of a group, the worst first; `alive` is null where the controller that is asked does not lead. */
export const STATES = {
  none: { label: 'state.none', tone: 'bad' },
  dead: { label: 'state.dead', tone: 'bad' },
  rejects: { label: 'state.rejects', tone: 'bad' },
  failing: { label: 'state.failing', tone: 'bad' },
  stuck: { label: 'state.stuck', tone: 'bad' },
  lost: { label: 'state.lost', tone: 'bad' },
  fresh: { label: 'state.fresh', tone: 'soft' },
  damaged: { label: 'state.damaged', tone: 'warn' },
  risk: { label: 'state.risk', tone: 'warn' },
  paused: { label: 'state.paused', tone: 'warn' },
  single: { label: 'state.single', tone: 'warn' },
  behind: { label: 'state.behind', tone: 'warn' },
  degraded: { label: 'state.degraded', tone: 'warn' },
  unknown: { label: 'state.unknown', tone: 'soft' },
  ok: { label: 'state.ok', tone: 'ok' },
};

const SEVERITIES = Object.keys(STATES);

/** The machine that a replica is on: the host part of its address. */
export const hostOf = (replica) => replica.address.slice(0, replica.address.lastIndexOf(':'));

/** Names a replica by its host, with the port if the group has several there; undefined if the group or the replica is gone. */
export function nameOf(group, id) {
  const replica = group?.replicas.find((each) => each.id === id);
  if (!replica) return undefined;
  return group.replicas.filter((each) => hostOf(each) === hostOf(replica)).length > 1 ? replica.address : hostOf(replica);
}

/** Nobody takes its writes, and it had a master. */
export const lacksMaster = (group) => group.state === 'none' || group.state === 'dead';

/** Nobody takes its writes, now or yet. */
export const mayElect = (group) => lacksMaster(group) || group.state === 'fresh';

export const acceptsWrites = (group) => !mayElect(group) && group.state !== 'rejects';

/** The members of the SyncStateSet that are not known to be down. The leader flags those that cannot take over. */
export const liveMembers = (group) => group.replicas.filter((replica) => replica.alive !== false && group.syncStateSet.includes(replica.id));

/** The slaves to which the leader would switch over. */
export function successors(group) {
  const members = liveMembers(group);
  const handsOver = members.some((replica) => replica.id === group.master && replica.agent);
  return members.filter((replica) => handsOver && replica.id !== group.master && !replica.noSwitchover);
}

export const keyOf = (group) => `${group.name}\n${group.cluster}`;

function stateOf(group) {
  if (group.master === null) return group.everElected ? 'none' : 'fresh';
  const replicas = new Map(group.replicas.map((replica) => [replica.id, replica]));
  if (replicas.get(group.master)?.alive === false) return 'dead';
  // The worst problem brings its state along. An open loss is known without a leader too.
  const found = SEVERITIES.find((state) => state === group.problem?.state || (state === 'lost' && group.lost));
  if (found && found !== 'behind') return found;
  if (group.replicas.some((replica) => replica.alive === false)) return 'degraded';
  if (found || group.replicas.some((replica) => replica.lagMs || replica.lagBytes)) return 'behind';
  return group.replicas.some((replica) => replica.alive === null) ? 'unknown' : 'ok';
}

const byLag = (a, b) => (b.lagMs ?? 0) - (a.lagMs ?? 0) || (b.lagBytes ?? 0) - (a.lagBytes ?? 0) || (b.lagUnknown ?? 0) - (a.lagUnknown ?? 0);

/** The replica that is furthest behind. */
const furthestOf = (group) => group.replicas.reduce((worst, replica) => (worst && byLag(worst, replica) <= 0 ? worst : replica), undefined);

function prepared(group) {
  const addresses = group.replicas.map((replica) => replica.address).join(' ');
  const state = stateOf(group);
  return {
    ...group, key: keyOf(group), state, rank: SEVERITIES.indexOf(state), furthest: furthestOf(group),
    words: `${group.name} ${group.cluster} ${addresses}`.toLowerCase(),
  };
}

/** Orders of the list, by what they look at. Where two are alike, they stay in the order of their names. */
export const ORDERS = {
  state: (a, b) => a.rank - b.rank,
  group: () => 0,
  epoch: (a, b) => b.masterEpoch - a.masterEpoch,
  'set-epoch': (a, b) => b.syncStateSetEpoch - a.syncStateSetEpoch,
  lag: (a, b) => (a.furthest && b.furthest ? byLag(a.furthest, b.furthest) : 0),
};

/**
 * What the server has told. Fires `groups` (detail: changed keys), `nodes`, `problems`, `history` and `amended` (detail: the event),
 * `samples` and `loaded`.
 */
export class Model extends EventTarget {
  groups = new Map();
  nodes = null;
  problems = null;
  history = [];
  samples = [];

  load(state) {
    this.groups = new Map(state.groups.map((group) => [keyOf(group), prepared(group)]));
    this.nodes = state.nodes;
    this.problems = state.problems;
    this.history = state.history;
    this.samples = state.samples;
    this.dispatchEvent(new Event('loaded'));
  }

  changeGroups({ changed, removed }) {
    const added = changed.some((group) => !this.groups.has(keyOf(group)));
    changed.forEach((group) => this.groups.set(keyOf(group), prepared(group)));
    removed.forEach((group) => this.groups.delete(keyOf(group)));
    if (added) {
      this.groups = new Map([...this.groups].sort(([a], [b]) => (a < b ? -1 : 1)));
    }
    this.#fire('groups', new Set([...changed, ...removed].map(keyOf)));
  }

  changeNodes(nodes) {
    this.nodes = nodes;
    this.#fire('nodes', nodes);
  }

  changeProblems(problems) {
    this.problems = problems;
    this.#fire('problems', problems);
  }

  addEvent(event) {
    this.history.push(event);
    if (this.history.length > MAX_EVENTS) this.history.shift();
    this.#fire('history', event);
  }

  amendEvent(event) {
    this.history = this.history.map((known) => (known.key === event.key && known.kind === event.kind ? event : known));
    this.#fire('amended', event);
  }

  addSample(sample) {
    this.samples.push(sample);
    if (this.samples.length > MAX_SAMPLES) this.samples.shift();
    this.#fire('samples', sample);
  }

  #fire(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }
}
