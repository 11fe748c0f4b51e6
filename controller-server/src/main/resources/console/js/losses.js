import { element, facts } from './dom.js';
import { bytes, count, time } from './format.js';
import { text } from './language.js';

const STATES = {
  open: { label: 'losses.open', tone: 'bad' },
  recovered: { label: 'losses.recovered', tone: 'ok' },
  dismissed: { label: 'losses.dismissed', tone: 'soft' },
  harmless: { label: 'losses.harmless', tone: 'ok' },
};

function amountOf(loss) {
  const values = { id: loss.replica, bytes: bytes(loss.bytes), time: time(loss.time) };
  if (!loss.estimated) return text('losses.counted', { ...values, n: count(loss.messages) });
  return text(loss.bytes > 0 ? 'losses.estimated' : 'losses.unknown', values);
}

function topicsOf({ topics, topicCount }) {
  const names = topics.map(({ topic, messages }) => `${topic} (${count(messages)})`).join(', ');
  return topicCount > topics.length ? text('page.and-more', { names, n: count(topicCount - topics.length) }) : names;
}

function factsOf(tail) {
  return facts(
    [text('losses.topics'), topicsOf(tail)],
    [text('losses.stored'), tail.firstStored ? `${time(tail.firstStored)} – ${time(tail.lastStored)}` : ''],
    [text('losses.resent'), tail.resentMessages ? `${count(tail.resentMessages)} / ${count(tail.messages)}` : ''],
    [text('losses.resend-error'), tail.resendError],
    [text('losses.unreadable'), tail.unreadableBytes ? bytes(tail.unreadableBytes) : ''],
    [text('losses.directory'), tail.directory]);
}

function item(loss) {
  const state = STATES[loss.state];
  return element('li', { 'data-key': `${loss.replica} ${loss.id}` },
    element('b', { class: state?.tone ?? 'warn' }, state ? text(state.label) : loss.state), ' ', amountOf(loss),
    !loss.estimated && loss.mayBeAcknowledged && factsOf(loss));
}

/** Lists losses under a title, the newest first; null if there are none. */
export function lossesOf(title, losses) {
  if (losses.length === 0) return null;
  return element('section', { class: 'losses', 'data-key': title }, element('h3', {}, title), element('ul', {}, ...losses.map(item).reverse()));
}
