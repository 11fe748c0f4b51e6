import { acceptsWrites, hostOf, liveMembers } from './model.js';

/** Whether the group would accept writes with only these members, by the leader's assessment of each. The rule is that of Survivors.java. */
function continuesWith(group, left) {
  const master = left.find((replica) => replica.id === group.master);
  const next = master ? [master] : left.filter((replica) => !replica.noFailover);
  return next.length > 0 && next.every((replica) => left.length >= (replica.minInSyncReplicas ?? 1));
}

/** Counts for each place the groups that would accept no writes without it. */
function countDependents(groups, placeOf, places) {
  for (const group of groups.values()) {
    if (!acceptsWrites(group)) continue;
    const members = liveMembers(group);
    for (const name of new Set(members.map(placeOf))) {
      const place = places.get(name);
      if (place && !continuesWith(group, members.filter((replica) => placeOf(replica) !== name))) place.dependents++;
    }
  }
}

/** All machines that brokers are on, by host, each with its zone and how much is there; `dead` is null where that is not known. */
export function machinesOf(groups) {
  const machines = new Map();
  for (const group of groups.values()) {
    for (const replica of group.replicas) {
      const host = hostOf(replica);
      let machine = machines.get(host);
      if (!machine) machines.set(host, machine = { host, zone: '', replicas: 0, masters: 0, dead: 0, drained: 0, dependents: 0 });
      machine.zone ||= replica.zone ?? '';
      machine.replicas++;
      machine.masters += replica.id === group.master ? 1 : 0;
      machine.dead = replica.alive === null ? null : machine.dead + (replica.alive ? 0 : 1);
      machine.drained += replica.drained ? 1 : 0;
    }
  }
  countDependents(groups, hostOf, machines);
  return new Map([...machines].sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true })));
}

/** The zones that brokers name, each with its machines; those without one are under an empty name, the last. */
export function zonesOf(groups, machines) {
  const zones = new Map();
  for (const machine of machines.values()) {
    if (!zones.has(machine.zone)) zones.set(machine.zone, { name: machine.zone, machines: [], dependents: 0 });
    zones.get(machine.zone).machines.push(machine);
  }
  countDependents(groups, (replica) => machines.get(hostOf(replica)).zone, zones);
  return [...zones.values()].sort((a, b) => (a.name === '') - (b.name === '') || a.name.localeCompare(b.name, 'en', { numeric: true }));
}

/**
 * What would follow if all replicas died for which `isLost` holds: the groups without writes, those that would go on with nobody to
 * take over next, and how many masters would move.
 */
export function ifLost(groups, isLost) {
  const stopped = [];
  const alone = [];
  let moved = 0;
  for (const group of groups.values()) {
    if (!acceptsWrites(group) || !group.replicas.some(isLost)) continue;
    const before = liveMembers(group);
    const left = before.filter((replica) => !isLost(replica));
    if (!continuesWith(group, left)) {
      stopped.push(group);
    } else {
      moved += left.some((replica) => replica.id === group.master) ? 0 : 1;
      if (left.length < before.length && left.every((next) => !continuesWith(group, left.filter((replica) => replica !== next)))) alone.push(group);
    }
  }
  return { stopped, alone, moved };
}
