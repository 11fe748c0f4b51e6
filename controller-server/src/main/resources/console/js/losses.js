import { element, facts } from './dom.js';
import { bytes, count, time } from './format.js';
import { text } from './language.js';

const STATES = {
  OPEN: { label: 'losses.open', tone: 'bad' },
  RECOVERED: { label: 'losses.recovered', tone: 'ok' },
  DISMISSED: { label: 'losses.dismissed', tone: 'soft' },
  HARMLESS: { label: 'losses.harmless', tone: 'ok' },
};

function amountOf(loss) {
  const values = { id: loss.replica, bytes: bytes(loss.bytes), time: time(loss.at) };
  if (loss.truncation) return text('losses.counted', { ...values, n: count(loss.truncation.messages) });
  return text(loss.bytes > 0 ? 'losses.estimated' : 'losses.unknown', values);
}

function topicsOf({ topics, topicCount }) {
  const names = topics.map(({ name, messages }) => `${name} (${count(messages)})`).join(', ');
  return topicCount > topics.length ? text('actions.and-more', { names, n: count(topicCount - topics.length) }) : names;
}

function factsOf(tail) {
  return facts(
    [text('losses.topics'), topicsOf(tail)],
    [text('losses.stored'), tail.firstStoredAt ? `${time(tail.firstStoredAt)} – ${time(tail.lastStoredAt)}` : ''],
    [text('losses.resent'), tail.resentMessages ? `${count(tail.resentMessages)} / ${count(tail.messages)}` : ''],
    [text('losses.resend-error'), tail.resendError],
    [text('losses.unreadable'), tail.unreadableBytes ? bytes(tail.unreadableBytes) : ''],
    [text('losses.directory'), tail.directory]);
}

function item(loss) {
  const state = STATES[loss.state];
  return element('li', {},
    element('b', { class: state?.tone ?? 'warn' }, state ? text(state.label) : loss.state), ' ', amountOf(loss),
    loss.truncation && loss.state !== 'HARMLESS' ? factsOf(loss.truncation) : null);
}

/** Lists losses under a title, the newest first; null if there are none. */
export function lossesOf(title, losses) {
  if (losses.length === 0) return null;
  return element('section', { class: 'losses' }, element('h3', {}, title), element('ul', {}, ...losses.map(item).reverse()));
}
