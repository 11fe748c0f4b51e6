import { copyable } from './copy.js';
import { byId, element } from './dom.js';
import { count, lag, phaseOf, set } from './format.js';
import { text } from './language.js';
import { mayElect, ORDERS, STATES } from './model.js';

const SPARE_ROWS = 6;
const FILTERS = [
  { id: '', label: 'groups.all', shows: () => true },
  { id: 'no-master', label: 'groups.without-master', tone: 'bad', shows: (group) => ['none', 'dead', 'fresh'].includes(group.state) },
  { id: 'unwell', label: 'groups.unwell', tone: 'warn', shows: (group) => !mayElect(group) && !['ok', 'unknown'].includes(group.state) },
];

function chip(replica, group) {
  const classes = ['chip', group.syncStateSet.includes(replica.id) ? 'in' : 'out'];
  if (replica.id === group.master) classes.push('master');
  if (replica.alive === false) classes.push('dead');
  if (replica.drained) classes.push('drained');
  const says = [
    replica.id === group.master ? text('replica.master') : text('replica.slave'),
    group.syncStateSet.includes(replica.id) ? text('replica.in-set') : text('replica.not-in-set'),
    replica.alive === false ? text('replica.not-alive') : '',
    replica.drained ? text('replica.drained') : '',
    lag(replica) === '–' ? text('replica.lag-unknown') : lag(replica) ? text('replica.behind', { lag: lag(replica) }) : '',
  ].filter(Boolean).join(', ');
  return element('span', { class: classes.join(' '), title: `${replica.id}, ${replica.address}: ${says}` }, `${replica.id}`);
}

/** Why a group has no live master, in a few words. Its page has the full reason. */
function obstacleOf(group) {
  if (group.state === 'fresh') return text('obstacle.first');
  if (group.problem?.code === 'FAILOVER_PAUSED') return text('obstacle.paused');
  if (group.problem?.code === 'ELECTION_WAITS') return text('obstacle.waits');
  const members = group.replicas.filter((replica) => group.syncStateSet.includes(replica.id));
  return members.length > 0 && members.every((replica) => replica.alive === false) ? text('obstacle.down') : text('obstacle.ineligible');
}

function masterCell(group) {
  if (mayElect(group)) return element('span', { role: 'gridcell', class: STATES[group.state].tone }, obstacleOf(group));
  const address = group.replicas.find((replica) => replica.id === group.master)?.address ?? '–';
  return element('span', { role: 'gridcell', title: address, 'data-label': text('groups.master') }, `${group.master} · ${address}`);
}

function fill(row, group) {
  const { label, tone } = STATES[group.state];
  row.dataset.key = group.key;
  row.dataset.state = group.state;
  row.replaceChildren(
    element('span', { role: 'gridcell', class: `state ${tone}` }, text(label)),
    element('span', { role: 'gridcell', title: `${group.cluster} / ${group.name}` }, group.name, ' ', element('small', { class: 'soft' }, group.cluster),
      ...(group.phase ? [' ', element('small', { class: 'warn' }, phaseOf(group.phase))] : [])),
    masterCell(group),
    element('span', { role: 'gridcell', class: 'number', 'data-label': text('groups.epoch') }, `${group.masterEpoch}`),
    element('span', { role: 'gridcell', class: 'chips', 'aria-label': `SyncStateSet ${set(group.syncStateSet)}` },
      ...group.replicas.map((replica) => chip(replica, group))),
    element('span', { role: 'gridcell', class: 'number' }, `${group.syncStateSetEpoch}`),
    element('span', { role: 'gridcell', class: 'number', 'data-label': text('groups.lag') }, group.furthest ? lag(group.furthest) || '0' : ''));
}

/** The list: only the rows that can be seen are elements, so ten thousand groups cost as much as twenty. */
export class Groups {
  #model;
  #open;
  #onQuery;
  #grid = byId('grid');
  #scroller = byId('scroller');
  #canvas = byId('canvas');
  #search = byId('search');
  #filter = FILTERS[0];
  #order = 'state';
  #reversed = false;
  #heads = [...document.querySelectorAll('[data-order]')];
  #buttons = [];
  #shown = [];
  #rows = new Map();
  #selected = null;
  #fresh = new Set();
  #due = 0;

  /**
   * @param open shows the group with a key
   * @param onQuery runs when another part of the list is asked for
   */
  constructor(model, open, onQuery) {
    this.#model = model;
    this.#open = open;
    this.#onQuery = onQuery;
    this.#scroller.addEventListener('scroll', () => this.#paintSoon(), { passive: true });
    new ResizeObserver(() => this.#paintSoon()).observe(this.#scroller);
    this.#search.addEventListener('input', () => this.refresh());
    // Not with each letter: browsers take their time to change an address.
    this.#search.addEventListener('change', this.#onQuery);
    this.#search.addEventListener('keydown', (event) => {
      if (event.key === 'ArrowDown' || event.key === 'Enter') {
        event.preventDefault();
        this.#grid.focus();
        this.#select(this.#indexOfSelected() < 0 ? 0 : this.#indexOfSelected());
        if (event.key === 'Enter') this.#openSelected();
      }
    });
    this.#grid.addEventListener('keydown', (event) => this.#onKey(event));
    this.#canvas.addEventListener('click', (event) => {
      const row = event.target.closest('.row');
      if (row) {
        this.#selected = row.dataset.key;
        this.#open(row.dataset.key);
        this.#paintSoon();
      }
    });
    this.#buttons = FILTERS.map((filter) => element('button', { type: 'button', onclick: () => this.#choose(filter) }));
    this.#heads.forEach((head) => head.addEventListener('click', () => this.#sort(head.dataset.order)));
    byId('filters').replaceChildren(...this.#buttons);
  }

  /** The address of the list as it is searched now. */
  get address() {
    const query = new URLSearchParams();
    if (this.#search.value) query.set('find', this.#search.value);
    if (this.#filter.id) query.set('show', this.#filter.id);
    if (this.#order !== 'state' || this.#reversed) query.set('order', `${this.#reversed ? '-' : ''}${this.#order}`);
    return query.size === 0 ? '#/' : `#/?${query}`;
  }

  /** Searches as an address says. */
  ask(query) {
    this.#search.value = query.get('find') ?? '';
    this.#filter = FILTERS.find((filter) => filter.id === query.get('show')) ?? FILTERS[0];
    const order = query.get('order') ?? 'state';
    this.#reversed = order.startsWith('-');
    this.#order = Object.keys(ORDERS).find((known) => known === order.replace('-', '')) ?? 'state';
    this.refresh();
  }

  focusSearch() {
    this.#search.focus();
    this.#search.select();
  }

  focus() {
    this.#grid.focus();
  }

  /** Marks what changed, for a moment. */
  refreshAfter(changed) {
    changed.forEach((key) => this.#fresh.add(key));
    this.refresh();
  }

  /** Draws all rows anew, for another language. */
  redraw() {
    this.#rows.forEach(({ row }) => row.remove());
    this.#rows.clear();
    delete byId('nothing').dataset.isNew;
    this.refresh();
  }

  /** Looks anew which groups are to be shown. */
  refresh() {
    const words = this.#search.value.toLowerCase().split(/\s+/).filter(Boolean);
    const counts = FILTERS.map(() => 0);
    this.#shown = [];
    for (const group of this.#model.groups.values()) {
      FILTERS.forEach((filter, i) => { counts[i] += filter.shows(group) ? 1 : 0; });
      if (this.#filter.shows(group) && words.every((word) => group.words.includes(word))) this.#shown.push(group);
    }
    this.#putInOrder();
    FILTERS.forEach((filter, i) => {
      this.#buttons[i].textContent = `${text(filter.label)} ${count(counts[i])}`;
      this.#buttons[i].setAttribute('aria-pressed', `${filter === this.#filter}`);
      this.#buttons[i].className = counts[i] > 0 ? filter.tone ?? '' : '';
    });
    byId('count').textContent = this.#shown.length === this.#model.groups.size ? '' : text('groups.found', { n: count(this.#shown.length) });
    this.#showNothing();
    this.#grid.setAttribute('aria-rowcount', `${this.#shown.length + 1}`);
    this.#paintSoon();
  }

  #putInOrder() {
    this.#shown.sort(ORDERS[this.#order]);
    if (this.#reversed) this.#shown.reverse();
    this.#heads.forEach((head) => {
      const sorts = head.dataset.order === this.#order;
      head.parentElement.setAttribute('aria-sort', sorts ? (this.#reversed ? 'descending' : 'ascending') : 'none');
    });
  }

  /** By another column, or the other way round. */
  #sort(order) {
    this.#reversed = order === this.#order && !this.#reversed;
    this.#order = order;
    this.#scroller.scrollTop = 0;
    this.refresh();
    this.#onQuery();
  }

  /** Says why the list is empty, and how a first broker joins. */
  #showNothing() {
    const nothing = byId('nothing');
    const isNew = this.#model.groups.size === 0;
    if (nothing.hidden === this.#shown.length > 0 && nothing.dataset.isNew === `${isNew}`) return;
    nothing.hidden = this.#shown.length > 0;
    nothing.dataset.isNew = `${isNew}`;
    const addresses = this.#model.nodes?.nodes.map((node) => node.address).join(';');
    nothing.replaceChildren(...(isNew
      ? [
        element('p', {}, text('groups.none')),
        element('p', {}, text('groups.join')),
        copyable(`enableControllerMode = true\ncontrollerAddr = ${addresses}`, 'broker-conf'),
      ]
      : [element('p', {}, text('groups.none-such'))]));
  }

  #choose(filter) {
    this.#filter = filter;
    this.#scroller.scrollTop = 0;
    this.refresh();
    this.#onQuery();
  }

  #onKey(event) {
    const page = Math.max(1, Math.floor(this.#scroller.clientHeight / this.#rowHeight()) - 1);
    const steps = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -Infinity, End: Infinity };
    if (event.key in steps) {
      event.preventDefault();
      this.#select(this.#indexOfSelected() + steps[event.key]);
    } else if (event.key === 'Enter') {
      event.preventDefault();
      this.#openSelected();
    }
  }

  /** One that was selected before, and that the filters leave out now, is not what anybody means. */
  #openSelected() {
    if (this.#indexOfSelected() >= 0) this.#open(this.#selected);
  }

  #indexOfSelected() {
    return this.#shown.findIndex((group) => group.key === this.#selected);
  }

  #select(index) {
    if (this.#shown.length === 0) return;
    const chosen = Math.min(Math.max(index, 0), this.#shown.length - 1);
    this.#selected = this.#shown[chosen].key;
    const height = this.#rowHeight();
    const top = chosen * height;
    if (top < this.#scroller.scrollTop) this.#scroller.scrollTop = top;
    if (top + height > this.#scroller.scrollTop + this.#scroller.clientHeight) {
      this.#scroller.scrollTop = top + height - this.#scroller.clientHeight;
    }
    this.#paintSoon();
  }

  #rowHeight() {
    return parseFloat(getComputedStyle(document.documentElement).getPropertyValue('--row'));
  }

  #paintSoon() {
    if (this.#due === 0) this.#due = requestAnimationFrame(() => this.#paint());
  }

  #paint() {
    this.#due = 0;
    const height = this.#rowHeight();
    this.#canvas.style.height = `${this.#shown.length * height}px`;
    const first = Math.max(0, Math.floor(this.#scroller.scrollTop / height) - SPARE_ROWS);
    const last = Math.min(this.#shown.length, Math.ceil((this.#scroller.scrollTop + this.#scroller.clientHeight) / height) + SPARE_ROWS);
    const painted = new Map();
    for (let i = first; i < last; i++) {
      painted.set(this.#shown[i].key, this.#paintRow(this.#shown[i], i, height));
    }
    this.#rows.forEach(({ row }, key) => { if (!painted.has(key)) row.remove(); });
    this.#rows = painted;
    this.#fresh.clear();
    const selected = painted.get(this.#selected);
    if (selected) {
      this.#grid.setAttribute('aria-activedescendant', selected.row.id);
    } else {
      this.#grid.removeAttribute('aria-activedescendant');
    }
  }

  #paintRow(group, index, height) {
    const known = this.#rows.get(group.key);
    const row = known?.row ?? element('div', { class: 'row', role: 'row' });
    if (!known) {
      row.addEventListener('animationend', () => row.classList.remove('fresh'));
      this.#canvas.append(row);
    }
    if (known?.group !== group) fill(row, group);
    if (this.#fresh.has(group.key)) {
      row.classList.remove('fresh');
      requestAnimationFrame(() => row.classList.add('fresh'));
    }
    row.id = `row-${index}`;
    row.style.transform = `translateY(${index * height}px)`;
    row.setAttribute('aria-rowindex', `${index + 2}`);
    row.setAttribute('aria-selected', `${group.key === this.#selected}`);
    return { row, group };
  }
}
