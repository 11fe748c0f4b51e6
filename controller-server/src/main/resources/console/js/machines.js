import { addressOf, groupLink } from './address.js';
import { byId, element, update } from './dom.js';
import { QUESTIONS, verdictOf } from './durability.js';
import { count } from './format.js';
import { text } from './language.js';
import { findingOf, obstaclesOf, said } from './translate.js';

const NAMES = new Intl.Collator('en', { numeric: true });
const COUNTS = { masters: 'machines.masters', replicas: 'machines.replicas', dead: 'machines.dead', drained: 'machines.drained' };
const COUNT_TONES = { dead: 'bad', drained: 'warn' };

const SUMMARIES = {
  messages: { yes: 'places.keep-messages', no: 'places.lose-messages', unknown: 'places.messages-unknown' },
  writes: { yes: 'places.keep-writes', no: 'places.lose-writes', unknown: 'places.writes-unknown' },
};

/** Identifies what the table shows. Its rows are many, and seldom change. */
let shown = '';

/** The worst answer that any group of a place has. */
const worstOf = (counts, isLive) => (counts.no > 0 ? 'no' : counts.unknown > 0 || !isLive ? 'unknown' : 'yes');

function answerOf(question, counts, groups, isLive) {
  const sentence = (verdict, tone, n) => element('p', { class: tone }, text(SUMMARIES[question][verdict], { n: count(n) }));
  const unknown = counts.unknown + (isLive ? 0 : counts.yes);
  const more = counts.no + counts.unknown - groups.length;
  return element('div', { 'data-question': question },
    counts.no > 0 && sentence('no', 'bad', counts.no),
    unknown > 0 && sentence('unknown', 'soft', unknown),
    worstOf(counts, isLive) === 'yes' && sentence('yes', 'ok', counts.yes),
    element('ul', {}, [...Map.groupBy(groups, obstaclesOf)].map(([why, alike]) => element('li', {},
      element('small', { class: 'soft' }, why), element('div', { class: 'names' }, alike.map(groupLink))))),
    more > 0 && text('places.more', { n: count(more) }));
}

function stopOf(place, { verdict, obstacles, warnings, more }) {
  return element('div', { id: 'may-stop' },
    element('h3', {}, text(verdict === 'yes' ? 'places.may-stop' : 'places.may-not-stop', place)),
    obstacles.map((obstacle) => element('p', { class: 'bad' }, findingOf(obstacle))),
    warnings.map((warning) => element('p', { class: 'soft' }, findingOf(warning))),
    more > 0 && text('places.more', { n: count(more) }));
}

/** The effect of a failure stands directly below its place, so that it is in view on any screen. */
function consequencesOf(place, selected, isLive) {
  return element('tr', { id: 'if-lost', 'data-key': 'if-lost' }, element('td', { colspan: 9 },
    element('h3', {}, text('places.if', place)),
    place.quorumLost && element('p', { class: 'bad' }, text('places.quorum')),
    Object.keys(QUESTIONS).map((question) => answerOf(question, place[question], selected[question], isLive)),
    isLive && selected.stop && stopOf(place, selected.stop),
    selected.drain?.stay.map((one) => element('p', { class: 'warn' }, text('places.stays', { ...one, why: said('CONSOLE', one.why) })))));
}

function rowOf(kind, place, isChosen, { isLive }, actions) {
  const cell = (label, attributes, content) => element('td', { 'data-label': text(label), ...attributes }, content);
  const number = ([name, label]) => {
    const n = name === 'dead' && !isLive ? null : place[name] + (name === 'drained' ? place.drainedServers : 0);
    return cell(label, { class: `number ${(n > 0 && COUNT_TONES[name]) || ''}`, 'data-count': name }, n === null ? '–' : count(n));
  };
  return element('tr', { class: kind, 'data-key': `${kind} ${place.name}` },
    element('th', { scope: 'row' }, element('a', { href: isChosen ? addressOf('machines') : addressOf(kind, place.name), 'aria-expanded': `${isChosen}` },
      kind === 'zone' ? text('machines.zone', place) : place.name)),
    Object.entries(COUNTS).map(number),
    Object.entries(QUESTIONS).map(([question, label]) => cell(label, { class: 'answer' }, verdictOf(worstOf(place[question], isLive)))),
    kind === 'machine' ? cell('machines.may-stop', { class: 'answer', 'data-stop': '' }, verdictOf(isLive ? place.mayStop : 'unknown')) : element('td'),
    element('td', { class: 'action' }, kind === 'machine' && actions.forMachine(place)));
}

/** Shows the zones and their machines, and the effect of a failure of the one that the address names. */
export function showMachines(model, actions, chosenKind, chosenName) {
  const { data, error } = model.details ?? {};
  const { machines = [], zones = [], selected = null } = data ?? {};
  const wanted = JSON.stringify([machines, zones, selected, error, chosenKind, chosenName, model.isOld, model.source, model.session, document.documentElement.lang, !data]);
  if (wanted === shown) return;
  shown = wanted;

  const rowsOf = (kind, place) => {
    const isChosen = kind === chosenKind && place.name === chosenName;
    return [rowOf(kind, place, isChosen, model, actions), isChosen && selected?.name === chosenName && consequencesOf(place, selected, model.isLive)];
  };
  const byZone = Map.groupBy(machines.toSorted((a, b) => NAMES.compare(a.name, b.name)), (machine) => machine.zone);
  const inZone = (name) => (byZone.get(name) ?? []).map((machine) => rowsOf('machine', machine));
  const place = byId('if-lost')?.previousElementSibling;
  update(byId('machine-rows'), inZone(''), zones.map((zone) => [rowsOf('zone', zone), inZone(zone.name)]));
  const isAbsent = data && chosenName && !(chosenKind === 'zone' ? zones : machines).some(({ name }) => name === chosenName);
  update(byId('machines-hint'), error ? said('CONSOLE', error) : text(isAbsent ? 'places.nobody' : 'places.choose', { name: chosenName }));
  if (byId('if-lost')?.previousElementSibling !== place) byId('if-lost')?.scrollIntoView({ block: 'nearest' });
}
