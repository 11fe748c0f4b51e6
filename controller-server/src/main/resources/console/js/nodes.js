import { byId, element, update } from './dom.js';
import { count, TONES } from './format.js';
import { text } from './language.js';
import { said } from './translate.js';

const ROLES = { leader: 'nodes.leader', follower: 'nodes.follower', learner: 'nodes.learner' };

/** Returns a text and its tone. */
function healthOf(node, { source, isOld }) {
  if (isOld || node.answers === null) return [text('state.unknown'), 'soft'];
  if (!node.answers) return [text('nodes.silent'), 'bad'];
  if (node.id === source.controller && source.failedChecks.length > 0) return [text('nodes.not-ready'), 'bad'];
  if (node.receivingSnapshot) return [text('nodes.snapshot'), 'warn'];
  if (node.lag > 0) return [text('nodes.behind', { n: count(node.lag) }), node.lag > 1000 ? 'warn' : 'soft'];
  return source.fromLeader ? [text('nodes.ok'), 'ok'] : [text('nodes.answers'), 'soft'];
}

function line(node, model) {
  const [says, tone] = healthOf(node, model);
  return element('li', { class: node.role === 'leader' ? 'leads' : '', 'data-key': node.id },
    element('span', {}, element('b', {}, node.id), ` ${text(ROLES[node.role])}`),
    element('span', { class: 'address' }, node.address, ' ', node.id === model.source.controller && element('small', {}, text('nodes.this'))),
    element('span', { class: tone }, says));
}

/** A risk with its remedy. */
export const riskOf = (risk, ...more) => element('li', { 'data-key': risk.code },
  element('span', { class: TONES[risk.severity] }, said('RISK', risk)), ' ',
  element('span', { class: 'soft remedy' }, risk.remedy && said('REMEDY', { ...risk, text: risk.remedy })), ' ', more);

function risksOf({ risks }) {
  const link = ({ code, groups }) => element('a', { href: `#/?find=risk:${code}` }, text('risks.groups', { n: count(groups) }));
  return risks.length > 0 && element('details', {},
    element('summary', { class: TONES[risks[0].severity] }, text('risks.count', { n: risks.length })),
    element('ul', { class: 'risks' }, risks.map((risk) => riskOf(risk, link(risk)))));
}

/** Shows the controllers, the failed checks of the one that serves the page, and the risks of all groups. */
export function showNodes(model) {
  update(byId('nodes'), model.controllers.map((node) => line(node, model)));
  update(byId('checks'), model.source.failedChecks.map(({ name, message }) => element('li', {}, `${name}: ${said('CHECK', { code: name, values: { text: message }, text: message })}`)));
  update(byId('risks'), risksOf(model.summary));
}
