import { Actions } from './actions.js';
import { addressOf, followAddress, go, replaceAddress, viewAt } from './address.js';
import { Charts } from './charts.js';
import { showDetail } from './detail.js';
import { byId, update } from './dom.js';
import { Feed } from './feed.js';
import { Groups } from './groups.js';
import { showHeadline } from './headline.js';
import { followLanguage, text } from './language.js';
import { showMachines } from './machines.js';
import { Model } from './model.js';
import { showNodes } from './nodes.js';
import { Session } from './session.js';
import { followTheme } from './theme.js';
import { showEvents } from './timeline.js';

const WATCH_MS = 500;
const PAGES = { groups: 'overview', group: 'detail', machines: 'machines', machine: 'machines', zone: 'machines' };

const model = new Model();
const feed = new Feed(model, show, (response) => session.require(response));
const session = new Session(model, feed);
const actions = new Actions(model, session, feed);
const groups = new Groups(model, ({ cluster, group }) => go(addressOf('group', cluster, group)), () => {
  if (at.view === 'groups') replaceAddress(groups.address);
});
const charts = new Charts();
const toList = () => go(groups.address);

let at = { view: 'groups', names: [] };
let opener = null;
let wasOld = true;

/** @param changed the parts of the state that have changed; `whole` stands for all */
function show(changed = {}) {
  if (session.isClosed) return;
  const all = changed.whole || wasOld !== model.isOld;
  wasOld = model.isOld;
  showHeadline(model, at);
  if (!model.source) return;
  session.show();
  actions.showNotice();
  if (at.view === 'groups') {
    showNodes(model);
    update(byId('pause-all'), actions.forCluster());
    if (all || changed.groups || changed.removed) groups.refresh(all ? [] : changed.groups);
    if (all || changed.events) showEvents(byId('events'), [...model.events.values()], true);
    if (all || changed.samples) charts.update(model.samples, model.isOld);
  } else if (at.view === 'group') {
    showDetail(model, actions, ...at.names);
  } else {
    showMachines(model, actions, at.view, at.names[0]);
  }
}

function detailsPathOf({ view, names }) {
  if (view === 'groups') return '';
  if (view === 'group') return `group?${new URLSearchParams({ cluster: names[0], group: names[1] })}`;
  return view === 'machines' ? 'places' : `places?${new URLSearchParams({ [view]: names[0] })}`;
}

/** Opens the view that the address names. */
function navigate() {
  if (session.isClosed) return;
  const wanted = viewAt(window.location.hash);
  byId('lost').hidden = wanted !== null;
  update(byId('lost').firstElementChild, text('page.unknown', { address: window.location.hash }));
  const [left, focused] = [PAGES[at.view], document.activeElement];
  at = wanted ?? { view: 'groups', names: [] };
  const page = PAGES[at.view];
  Object.values(PAGES).forEach((id) => { byId(id).hidden = id !== page; });
  if (page !== 'machines' || left !== page) model.details = null;
  model.detailsPath = detailsPathOf(at);
  if (at.query) groups.ask(at.query);
  actions.dismissNotice();
  if (model.source) show({ whole: true });
  if (page !== left) {
    if (left === 'overview') opener = focused;
    const back = opener?.checkVisibility() && opener !== document.body ? opener : byId('grid');
    (page === 'overview' ? back : byId(page).querySelector('.back')).focus();
  }
  feed.poll();
}

function focusSearch() {
  toList();
  groups.focusSearch();
}

byId('show-machines').addEventListener('click', () => go(addressOf('machines')));
document.querySelectorAll('.back').forEach((back) => back.addEventListener('click', toList));
document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault(); // Its fragment is not the address of a view.
  focusSearch();
});
document.addEventListener('keydown', (event) => {
  if (session.isClosed || document.querySelector('dialog[open]')) return;
  const types = event.target.matches('input, select, textarea');
  if (event.key === '/' && !types && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    focusSearch();
  } else if (event.key === 'Escape' && at.view !== 'groups') {
    toList();
  } else if (event.key === 'Escape' && types) {
    groups.focus();
  }
});

// A request can hang, and a browser slows or freezes a hidden tab, so the data also ages without a poll.
setInterval(() => wasOld !== model.isOld && show(), WATCH_MS);
document.addEventListener('freeze', () => {
  model.hasFailed = true;
  show();
});
document.addEventListener('visibilitychange', () => {
  if (document.hidden) return;
  session.resume();
  if (model.source) show();
  feed.poll();
});

followLanguage(() => {
  session.show();
  charts.reset();
  show({ whole: true });
});
followTheme(() => {
  charts.reset();
  if (model.source) show({ whole: true });
});
followAddress(navigate);
session.resume();
navigate();
