const MAX_EVENTS = 200;
const MAX_SAMPLES = 900;

/** Data counts as current for this long, plus the time that the leader needs for a pass over all groups. */
const CURRENT_MS = 8000;
const CURRENT_MS_PER_GROUP = 0.2;

/** The conditions that the leader gives a group, the worst first. */
export const CONDITIONS = {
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

/** A newer leader may know further conditions. */
export const conditionOf = (group) => CONDITIONS[group.condition] ?? CONDITIONS.unknown;

export const lacksMaster = (group) => ['none', 'dead', 'fresh'].includes(group.condition);

export const keyOf = ({ cluster, group }) => `${group}\n${cluster}`;

const ifCritical = (problem) => (problem?.severity === 'critical' ? problem : null);

/** Reduces a group to what the controllers have recorded, and to its bad news. */
function withoutLiveness(status) {
  const { cluster, group, master, masterEpoch, syncStateSet, syncStateSetEpoch, pause, phase, losses } = status;
  return {
    cluster, group, master, masterEpoch, syncStateSet, syncStateSetEpoch, pause, phase, losses,
    state: 'unknown',
    condition: conditionOf(status).tone === 'bad' ? status.condition : 'unknown',
    problem: ifCritical(status.problem),
    replicas: status.replicas.map(({ id, address, zone, agent, drained }) => ({ id, address, zone, agent, drained, alive: null })),
  };
}

/** Holds what the controller has sent, and knows how old that is. */
export class Model {
  cursor = '';
  source = null;
  session = {};
  /** By key, in the order of their names. */
  groups = new Map();
  /** By id, the oldest first. */
  events = new Map();
  samples = [];
  controllers = [];
  summary = null;
  /** The call that the open view needs beside the state, and its latest response. */
  detailsPath = '';
  details = null;
  hasFailed = false;
  /** When the data was true, by this browser's clock. */
  validAt = 0;

  take({ source, session, data }, details, askedAt) {
    if (data.whole) Object.assign(this, { groups: new Map(), events: new Map(), samples: [] });
    const { cursor, groups = [], removed = [], events = [], samples = [], controllers = this.controllers, summary = this.summary } = data;
    Object.assign(this, { source, session, cursor, controllers, summary, details: details || null });
    this.validAt = askedAt - Math.max(data.ageMs, details?.data?.ageMs ?? 0);
    this.samples = [...this.samples, ...samples].slice(-MAX_SAMPLES);

    const before = this.groups.size;
    groups.forEach((group) => this.groups.set(keyOf(group), group));
    if (this.groups.size > before) this.groups = new Map([...this.groups].sort(([a], [b]) => (a < b ? -1 : 1)));
    removed.forEach((group) => this.groups.delete(keyOf(group)));

    events.forEach((event) => this.events.set(event.id, event));
    [...this.events.keys()].slice(0, -MAX_EVENTS).forEach((id) => this.events.delete(id));
  }

  get isOld() {
    return this.hasFailed || Math.abs(Date.now() - this.validAt) > CURRENT_MS + CURRENT_MS_PER_GROUP * this.groups.size;
  }

  /** Whether the data is the leader's, and current. Nothing else may be shown as good. */
  get isLive() {
    return !this.isOld && this.source.fromLeader;
  }

  /** Returns a group as it may be shown now. */
  current(group) {
    return this.isOld || group.state === 'unknown' ? withoutLiveness(group) : group;
  }

  clear() {
    Object.assign(this, new Model());
  }
}
