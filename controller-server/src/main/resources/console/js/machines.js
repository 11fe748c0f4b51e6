import { addressOf } from './address.js';
import { byId, element } from './dom.js';
import { count } from './format.js';
import { text } from './language.js';
import { hostOf } from './model.js';
import { ifLost, machinesOf, zonesOf } from './places.js';

const PAUSE_MS = 250;
const MAX_NAMED = 100;

function row(machine, actions, say) {
  const number = (value, tone = '') => element('td', { class: `number ${value > 0 ? tone : ''}` }, value === null ? '–' : count(value));
  return element('tr', {},
    element('th', { scope: 'row' }, machine.host),
    number(machine.masters, machine.drained > 0 ? 'warn' : ''),
    number(machine.replicas),
    number(machine.dead, 'bad'),
    number(machine.drained, 'warn'),
    element('td', {}, ...(actions.areOffered ? actions.forMachine(machine, say) : [])));
}

/** A place of the map. Without it some groups may have no master: then it is red. */
function place(kind, name, { dependents }, chosen, ...content) {
  const depends = dependents > 0 ? text('places.dependents', { n: count(dependents) }) : text('places.none-depends');
  return element('a', {
    class: `place ${dependents > 0 ? 'needed' : ''}`, href: addressOf(kind, name), title: depends, 'aria-current': `${chosen}`,
  }, ...content);
}

function tile(machine, chosen) {
  return place('machine', machine.host, machine, chosen,
    element('b', { class: machine.dead === machine.replicas ? 'dead' : '' }, machine.host),
    element('small', {}, text('places.holds', { masters: count(machine.masters), replicas: count(machine.replicas) })));
}

function names(groups) {
  const links = groups.slice(0, MAX_NAMED).map((group) => element('li', {},
    element('a', { href: addressOf('group', group.cluster, group.name) }, group.name)));
  const more = groups.length - links.length;
  return element('ul', { class: 'names' }, ...links, more > 0 ? element('li', {}, text('places.more', { n: count(more) })) : null);
}

function consequences(name, { stopped, alone, moved }) {
  return [
    element('h4', {}, text('places.if', { name })),
    stopped.length === 0 ? element('p', { class: 'ok' }, text('places.all-go-on')) : element('p', { class: 'bad' }, text('places.stopped', { n: count(stopped.length) })),
    stopped.length === 0 ? null : names(stopped),
    moved === 0 ? null : element('p', {}, text('places.moved', { n: count(moved) })),
    alone.length === 0 ? null : element('p', { class: 'warn' }, text('places.alone', { n: count(alone.length) })),
    alone.length === 0 ? null : names(alone),
  ].filter(Boolean);
}

/** The map of zones and machines, what would follow if one died, and what may be done with each. */
export class Machines {
  #model;
  #actions;
  #dialog = byId('machines');
  #map = byId('map');
  #rows = byId('machine-rows');
  #said = byId('machines-said');
  #chosen = { kind: 'machines', name: '' };
  #due = 0;

  /** @param leave goes back to the list, which closes it */
  constructor(model, actions, leave) {
    this.#model = model;
    this.#actions = actions;
    byId('close-machines').addEventListener('click', leave);
    // The Escape key closes it without asking.
    this.#dialog.addEventListener('cancel', (event) => {
      event.preventDefault();
      leave();
    });
  }

  close() {
    this.#dialog.close();
  }

  /** @param kind of what may die: a `machine`, a `zone`, or nothing yet */
  open(kind, name = '') {
    const isNew = kind !== this.#chosen.kind || name !== this.#chosen.name;
    this.#chosen = { kind, name };
    if (!this.#dialog.open) {
      this.#said.textContent = '';
      this.#show();
      this.#dialog.showModal();
      return;
    }
    this.#show();
    if (isNew) byId('if-lost').scrollIntoView({ block: 'nearest' });
  }

  /** Shows what is different, a few times a second at most. */
  refresh() {
    if (!this.#dialog.open || this.#due !== 0) return;
    this.#due = setTimeout(() => {
      this.#due = 0;
      if (this.#dialog.open) this.#show();
    }, PAUSE_MS);
  }

  #show() {
    const focused = document.activeElement;
    const inRow = this.#rows.contains(focused) ? focused.closest('tr').firstChild.textContent : null;
    const onMap = this.#map.contains(focused) ? focused.getAttribute('href') : null;
    const machines = machinesOf(this.#model.groups);
    this.#showMap(machines);
    this.#rows.replaceChildren(...[...machines.values()].map((machine) => row(machine, this.#actions, (told) => this.#say(told))));
    byId('no-machines').hidden = machines.size > 0;
    if (inRow !== null) {
      [...this.#rows.children].find((line) => line.firstChild.textContent === inRow)?.querySelector('button')?.focus();
    }
    if (onMap !== null) {
      [...this.#map.querySelectorAll('a')].find((link) => link.getAttribute('href') === onMap)?.focus();
    }
  }

  #showMap(machines) {
    const { kind, name } = this.#chosen;
    const zones = zonesOf(this.#model.groups, machines);
    this.#map.replaceChildren(...zones.map((zone) => element('section', {},
      zone.name === '' ? null : place('zone', zone.name, zone, kind === 'zone' && zone.name === name, element('b', {}, zone.name)),
      element('div', { class: 'tiles' }, ...zone.machines.map((machine) => tile(machine, kind === 'machine' && machine.host === name))))));
    const isLost = kind === 'machine'
      ? (replica) => hostOf(replica) === name
      : (replica) => machines.get(hostOf(replica)).zone === name;
    const known = kind === 'machine' ? machines.has(name) : zones.some((zone) => zone.name === name);
    const unsure = this.#model.nodes.knowsBrokers ? [] : [element('p', { class: 'warn' }, text('places.unsure'))];
    if (this.#model.problems.pause || [...this.#model.groups.values()].some((group) => group.pause)) {
      unsure.push(element('p', { class: 'warn' }, text('places.paused')));
    }
    byId('if-lost').replaceChildren(...unsure, ...(kind === 'machines'
      ? [element('p', { class: 'soft' }, machines.size > 0 ? text('places.choose') : '')]
      : known ? consequences(name, ifLost(this.#model.groups, isLost)) : [element('p', {}, text('places.nobody', { name }))]));
  }

  #say(told) {
    this.#said.textContent = told;
    this.#show();
  }
}
