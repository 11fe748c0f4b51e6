import { byId, element } from './dom.js';
import { count } from './format.js';
import { said, text } from './language.js';

function health(node, nodes) {
  if (node.answers === false) return { says: text('nodes.silent'), tone: 'bad' };
  if (node.receivingSnapshot) return { says: text('nodes.snapshot'), tone: 'warn' };
  if (node.lag > 0) return { says: text('nodes.behind', { n: count(node.lag) }), tone: node.lag > 1000 ? 'warn' : 'soft' };
  if (node.id === nodes.self && nodes.failedChecks.length > 0) return { says: text('nodes.not-ready'), tone: 'bad' };
  // Up to date with what: only a leader tells.
  if (node.answers) return { says: node.lag === undefined || nodes.leader === '' ? text('nodes.answers') : text('nodes.ok'), tone: 'ok' };
  return { says: '–', tone: 'soft', why: text('nodes.unknown-why') };
}

function line(node, nodes) {
  const { says, tone, why = '' } = health(node, nodes);
  const role = node.role === 'leader' ? text('nodes.leader') : node.voter ? text('nodes.follower') : text('nodes.learner');
  return element('li', { class: node.role === 'leader' ? 'leads' : '' },
    element('span', {}, element('b', {}, node.id), ` ${role}`),
    element('span', { class: 'address' }, node.address, ' ', node.id === nodes.self ? element('small', {}, text('nodes.this')) : null),
    element('span', { class: tone, title: why }, says));
}

function banner(nodes) {
  const shown = byId('banner');
  let says = '';
  const outside = nodes.failedChecks.some((check) => check.name === 'member');
  if (outside) {
    says = text('nodes.outside', { self: nodes.self });
  } else if (nodes.leader === '') {
    says = text('nodes.no-leader');
  } else if (!nodes.leading) {
    says = text(nodes.knowsBrokers ? 'nodes.follows' : 'nodes.not-told', { leader: nodes.leader, self: nodes.self });
  }
  shown.hidden = says === '';
  shown.className = nodes.leader === '' ? 'bad' : nodes.knowsBrokers ? 'soft' : 'warn';
  shown.replaceChildren(says);
  if (says !== '' && nodes.leaderUrl) {
    // To the same view, whichever is open by then.
    const onclick = (event) => { event.currentTarget.hash = window.location.hash; };
    shown.append(' ', element('a', { href: nodes.leaderUrl, onclick }, text('nodes.open-leader')));
  }
}

/** The controllers, and who leads. */
export function showNodes(nodes) {
  byId('cluster').textContent = nodes.cluster;
  byId('version').textContent = nodes.version;
  byId('nodes').replaceChildren(...nodes.nodes.map((node) => line(node, nodes)));
  const checks = byId('checks');
  checks.hidden = nodes.failedChecks.length === 0;
  checks.replaceChildren(...nodes.failedChecks.map((check) => element('li', {}, `${check.name}: ${said(`CHECK_${check.name}`, check.message)}`)));
  banner(nodes);
}
