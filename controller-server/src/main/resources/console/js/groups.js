import { copyable } from './copy.js';
import { byId, element, update } from './dom.js';
import { count, lag, phaseOf, set } from './format.js';
import { text } from './language.js';
import { conditionOf, CONDITIONS, keyOf, lacksMaster } from './model.js';

const SPARE_ROWS = 6;

/** Browsers limit how often a page may change its address. */
const ADDRESS_DELAY_MS = 300;

/** A name that shares more than this with another is shortened in front of the difference. */
const SHARED_LENGTH = 8;

const FILTERS = [
  { id: '', label: 'groups.all', shows: () => true },
  { id: 'no-master', label: 'groups.without-master', tone: 'bad', shows: lacksMaster },
  { id: 'unwell', label: 'groups.unwell', tone: 'warn', shows: (group) => !lacksMaster(group) && !['ok', 'unknown'].includes(group.condition) },
];

const OBSTACLES = { FIRST_ELECTION_WAITS: 'obstacle.first', FAILOVER_PAUSED: 'obstacle.paused', ELECTION_WAITS: 'obstacle.waits', NO_MASTER: 'obstacle.ineligible' };

const RANKS = new Map(Object.values(CONDITIONS).map((condition, rank) => [condition, rank]));

const byLag = (a, b) => (b.lagMs ?? 0) - (a.lagMs ?? 0) || (b.lagBytes ?? 0) - (a.lagBytes ?? 0) || (b.lagUnknown ?? 0) - (a.lagUnknown ?? 0);

const furthestOf = (group) => group.replicas.toSorted(byLag)[0] ?? {};

/** Orders of the list. Equal groups stay in the order of their names. */
const ORDERS = {
  state: (a, b) => RANKS.get(conditionOf(a)) - RANKS.get(conditionOf(b)),
  group: () => 0,
  epoch: (a, b) => b.masterEpoch - a.masterEpoch,
  'set-epoch': (a, b) => b.syncStateSetEpoch - a.syncStateSetEpoch,
  lag: (a, b) => byLag(furthestOf(a), furthestOf(b)),
};

/** Chinese keyboards type full-width digits, colons and full stops. */
const normalized = (words) => words.normalize('NFKC').replaceAll('。', '.').toLowerCase();

function matches(group, words) {
  if (words.length === 0) return true;
  group.words ??= normalized([group.group, group.cluster, ...group.replicas.map(({ address }) => address)].join(' '));
  return words.every((word) => group.words.includes(word) || group.risks?.some(({ code }) => word === `risk:${code.toLowerCase()}`));
}

function sharedLength(name, other = '') {
  let length = 0;
  while (length < name.length && name[length] === other[length]) length++;
  return length;
}

function chip(replica, group) {
  const isMaster = replica.id === group.master;
  const inSet = group.syncStateSet.includes(replica.id);
  const classes = ['chip', inSet ? 'in' : 'out', isMaster && 'master', replica.alive === false && 'dead', replica.alive === null && 'unknown', replica.drained && 'drained'];
  const says = [
    text(isMaster ? 'replica.master' : 'replica.slave'),
    text(inSet ? 'replica.in-set' : 'replica.not-in-set'),
    !replica.alive && text(replica.alive === null ? 'replica.unknown' : 'replica.not-alive'),
    replica.drained && text('replica.drained'),
    lag(replica) === '–' ? text('replica.lag-unknown') : lag(replica) && text('replica.behind', { lag: lag(replica) }),
  ].filter(Boolean).join(', ');
  return element('span', { class: classes.filter(Boolean).join(' '), title: `${replica.id}, ${replica.address}: ${says}` }, replica.id);
}

/** @param shared how many characters at its beginning another name has too */
function nameOf({ group: name, cluster, phase }, shared) {
  const context = shared - SHARED_LENGTH / 2;
  const cut = shared <= SHARED_LENGTH ? 0 : context - (name.codePointAt(context - 1) > 0xffff ? 1 : 0);
  return [
    cut > 0 && element('span', { class: 'shared' }, name.slice(0, cut)), element('span', { class: 'own' }, name.slice(cut)),
    element('small', { class: 'soft' }, ` ${cluster}`), phase && element('small', { class: 'warn' }, ` ${phaseOf(phase)}`),
  ];
}

function masterOf(group) {
  if (lacksMaster(group)) return element('div', { class: conditionOf(group).tone }, text(OBSTACLES[group.problem?.code] ?? 'state.none'));
  const master = `${group.master} · ${group.replicas.find(({ id }) => id === group.master)?.address}`;
  return group.state === 'unknown'
    ? element('div', { class: 'soft', title: master }, group.master ? text('groups.recorded', { master }) : '–')
    : element('div', { title: master, 'data-label': text('groups.master') }, master);
}

/** The first replica that the search has found, if the row does not show its address anyway. */
function matchOf(group, words) {
  const found = group.replicas.filter(({ address }) => words.some((word) => normalized(address).includes(word)));
  const isShown = !lacksMaster(group) && found.some(({ id }) => id === group.master);
  return found.length > 0 && !isShown && element('div', { class: 'match' }, element('mark', {}, text('groups.match', found[0])));
}

function cellsOf(group, shared, words) {
  const cell = (attributes, ...content) => element('span', { role: 'gridcell', ...attributes }, content);
  const { label, tone } = conditionOf(group);
  return [
    cell({ class: `state ${tone}` }, text(label)),
    cell({ class: 'name', title: `${group.cluster} / ${group.group}` }, nameOf(group, shared)),
    cell({ class: 'addresses' }, masterOf(group), matchOf(group, words)),
    cell({ class: 'number', 'data-label': text('groups.epoch') }, group.masterEpoch),
    cell({ class: 'chips', 'aria-label': `SyncStateSet ${set(group.syncStateSet)}` }, group.replicas.map((replica) => chip(replica, group))),
    cell({ class: 'number' }, group.syncStateSetEpoch),
    cell({ class: 'number', 'data-label': text('groups.lag') }, lag(furthestOf(group)) || '0'),
  ];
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
  #words = [];
  /** The groups that match, in the order of their names, and in the chosen order. */
  #found = [];
  #shown = [];
  #selected = null;
  #fresh = new Set();
  #due = 0;
  #typing = 0;

  /**
   * @param open shows a group
   * @param onQuery runs when another part of the list is asked for
   */
  constructor(model, open, onQuery) {
    this.#model = model;
    this.#open = open;
    this.#onQuery = onQuery;
    this.#scroller.addEventListener('scroll', () => this.#paintSoon(), { passive: true });
    new ResizeObserver(() => this.#paintSoon()).observe(this.#scroller);
    this.#search.addEventListener('input', () => {
      this.refresh();
      clearTimeout(this.#typing);
      this.#typing = setTimeout(this.#onQuery, ADDRESS_DELAY_MS);
    });
    this.#search.addEventListener('change', this.#onQuery);
    this.#search.addEventListener('keydown', (event) => {
      if (!event.isComposing && ['ArrowDown', 'Enter'].includes(event.key)) {
        event.preventDefault();
        this.#grid.focus();
        this.#select(this.#indexOfSelected() < 0 ? 0 : this.#indexOfSelected());
        if (event.key === 'Enter') this.#openSelected();
      }
    });
    this.#grid.addEventListener('keydown', (event) => this.#onKey(event));
    this.#canvas.addEventListener('click', (event) => {
      const row = event.target.closest('.row');
      if (!row) return;
      this.#selected = row.dataset.key;
      this.#openSelected();
    });
    this.#heads.forEach((head) => head.addEventListener('click', () => this.#sort(head.dataset.order)));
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
  }

  focusSearch() {
    this.#search.focus();
    this.#search.select();
  }

  focus() {
    this.#grid.focus();
  }

  /** Selects the groups to show, and highlights those that have changed. */
  refresh(changed = []) {
    if (!this.#model.source) return;
    changed.forEach((group) => this.#fresh.add(keyOf(group)));
    const all = [...this.#model.groups.values()];
    this.#words = normalized(this.#search.value).split(/\s+/).filter(Boolean);
    this.#found = all.filter((group) => this.#filter.shows(group) && matches(group, this.#words));
    this.#shown = this.#found.toSorted(ORDERS[this.#order]);
    if (this.#reversed) this.#shown.reverse();
    this.#heads.forEach((head) => {
      const sorts = head.dataset.order === this.#order;
      head.parentElement.setAttribute('aria-sort', sorts ? (this.#reversed ? 'descending' : 'ascending') : 'none');
    });
    update(byId('filters'), FILTERS.map((filter) => this.#filterButton(filter, all.filter(filter.shows).length)));
    update(byId('count'), this.#shown.length < all.length && text('groups.found', { n: count(this.#shown.length) }));
    update(byId('nothing'), this.#shown.length === 0 && this.#whyEmpty());
    this.#grid.setAttribute('aria-rowcount', `${this.#shown.length + 1}`);
    this.#paint();
  }

  #filterButton(filter, n) {
    const attributes = { type: 'button', class: `filter ${(n > 0 && filter.tone) || ''}`, 'aria-pressed': `${filter === this.#filter}` };
    return element('button', { ...attributes, onclick: () => this.#choose(filter) }, `${text(filter.label)} ${n > 0 || this.#model.isLive ? count(n) : '–'}`);
  }

  /** By another column, or the other way round. */
  #sort(order) {
    this.#reversed = order === this.#order && !this.#reversed;
    this.#order = order;
    this.#scroller.scrollTop = 0;
    this.refresh();
    this.#onQuery();
  }

  #whyEmpty() {
    if (this.#model.groups.size > 0) return element('p', {}, text('groups.none-such'));
    const addresses = this.#model.controllers.map(({ address }) => address).join(';');
    return [element('p', {}, text('groups.none')), element('p', {}, text('groups.join')), copyable(`enableControllerMode = true\ncontrollerAddr = ${addresses}`)];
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
    const group = this.#shown[this.#indexOfSelected()];
    if (group) this.#open(group);
  }

  #indexOfSelected() {
    return this.#shown.findIndex((group) => keyOf(group) === this.#selected);
  }

  #select(index) {
    if (this.#shown.length === 0) return;
    const chosen = Math.min(Math.max(index, 0), this.#shown.length - 1);
    this.#selected = keyOf(this.#shown[chosen]);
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
    this.#due ||= requestAnimationFrame(() => {
      this.#due = 0;
      this.#paint();
    });
  }

  #paint() {
    const height = this.#rowHeight();
    this.#canvas.style.height = `${this.#shown.length * height}px`;
    const first = Math.max(0, Math.floor(this.#scroller.scrollTop / height) - SPARE_ROWS);
    const last = Math.ceil((this.#scroller.scrollTop + this.#scroller.clientHeight) / height) + SPARE_ROWS;
    update(this.#canvas, this.#shown.slice(first, last).map((group, i) => this.#row(group, first + i, height)));
    this.#fresh.clear();
    this.#grid.setAttribute('aria-activedescendant', this.#canvas.querySelector('[aria-selected=true]')?.id ?? '');
  }

  #row(group, index, height) {
    const key = keyOf(group);
    const position = this.#found.indexOf(group);
    const shared = Math.max(...[-1, 1].map((step) => sharedLength(group.group, this.#found[position + step]?.group)));
    const row = element('div', {
      class: `row ${this.#fresh.has(key) ? 'fresh' : ''}`, role: 'row', id: `row-${index}`, 'data-key': key,
      'aria-rowindex': index + 2, 'aria-selected': `${key === this.#selected}`,
    }, cellsOf(this.#model.current(group), shared, this.#words));
    row.style.transform = `translateY(${index * height}px)`;
    return row;
  }
}
