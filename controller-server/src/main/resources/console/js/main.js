import { Actions } from './actions.js';
import { addressOf, followAddress, go, replaceAddress, viewAt } from './address.js';
import { whenUnauthenticated } from './api.js';
import { Charts } from './charts.js';
import { Detail } from './detail.js';
import { byId } from './dom.js';
import { Feed } from './feed.js';
import { count } from './format.js';
import { Groups } from './groups.js';
import { showHeadline } from './headline.js';
import { followLanguage, text } from './language.js';
import { showLink, showLinkAgain } from './link.js';
import { Machines } from './machines.js';
import { lacksMaster, Model } from './model.js';
import { showNodes } from './nodes.js';
import { Session } from './session.js';
import { followTheme } from './theme.js';
import { Timeline } from './timeline.js';

const model = new Model();
const session = new Session(model, () => {
  detail.show();
  machines.refresh();
}, () => feed.start());
const feed = new Feed(model, showLink, session);
const actions = new Actions(session, model);
const toList = () => go(groups.address);
const toGroup = (key) => go(addressOf('group', ...key.split('\n').reverse()));
const detail = new Detail(model, actions, toList);
const machines = new Machines(model, actions, toList);
const groups = new Groups(model, toGroup, () => {
  if (viewAt(window.location.hash)?.view === 'groups') replaceAddress(groups.address);
});
const timeline = new Timeline(byId('events'), model, { namesGroups: true });
const charts = new Charts();

/** Also a tab that nobody looks at says that something is wrong. */
function showTitle() {
  let without = 0;
  model.groups.forEach((group) => { without += lacksMaster(group) ? 1 : 0; });
  const trouble = without > 0 ? `${text('page.without-master', { n: count(without) })} · ` : '';
  const { view, names } = viewAt(window.location.hash) ?? {};
  const where = view === 'group' ? `${names[1]} · ` : '';
  document.title = `${trouble}${where}${model.nodes.cluster} · mqcontroller`;
}

/** Searches the list as the address says; not each time that all is loaded anew, for somebody may be typing. */
function search() {
  const at = viewAt(window.location.hash);
  if (model.nodes && at?.view === 'groups') groups.ask(at.query);
}

/** Shows what the address names, once there is something to show. */
function showView() {
  if (!model.nodes) return;
  const at = viewAt(window.location.hash);
  const lost = byId('lost');
  lost.hidden = at !== null;
  lost.firstElementChild.textContent = at === null ? text('page.unknown', { address: window.location.hash }) : '';
  const onMap = ['machines', 'machine', 'zone'].includes(at?.view);
  if (!onMap) machines.close();
  if (at?.view !== 'group') detail.close();
  if (onMap) machines.open(at.view, at.names[0]);
  if (at?.view === 'group') detail.open(at.names.reverse().join('\n'));
  showHeadline(model, detail.key);
  showTitle();
}

function focusSearch() {
  if (detail.isOpen) toList();
  groups.focusSearch();
}

function showAll() {
  showNodes(model.nodes);
  groups.redraw();
  timeline.load(model.history);
  charts.draw(model.samples);
  detail.show();
  machines.refresh();
  showView();
}

model.addEventListener('loaded', showAll);
model.addEventListener('loaded', search, { once: true });
model.addEventListener('groups', (event) => {
  showTitle();
  showHeadline(model, detail.key);
  groups.refreshAfter(event.detail);
  detail.refreshAfter(event.detail);
  machines.refresh();
});
model.addEventListener('problems', () => showHeadline(model, detail.key));
model.addEventListener('nodes', () => {
  showNodes(model.nodes);
  showHeadline(model, detail.key);
  detail.show();
});
model.addEventListener('history', (event) => timeline.add(event.detail));
model.addEventListener('groups', (event) => timeline.rename(model.history, event.detail));
model.addEventListener('amended', (event) => timeline.amend(event.detail));
model.addEventListener('samples', () => charts.update());

byId('show-machines').addEventListener('click', () => go(addressOf('machines')));
document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault(); // its fragment is no address of a view
  focusSearch();
});
document.addEventListener('keydown', (event) => {
  if (document.querySelector('dialog[open]')) return;
  const types = event.target.matches('input, select, textarea');
  if (event.key === '/' && !types && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    focusSearch();
  } else if (event.key === 'Escape' && detail.isOpen) {
    toList();
  } else if (event.key === 'Escape' && types) {
    groups.focus();
  }
});

followLanguage(() => {
  showLinkAgain();
  session.redraw();
  if (model.nodes) showAll();
});
followTheme(() => charts.draw());
followAddress(() => {
  search();
  showView();
});
whenUnauthenticated((inAction) => session.rejected(inAction));
feed.start();
session.check();
