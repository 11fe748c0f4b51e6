import { byId } from './dom.js';
import { time } from './format.js';
import { text } from './language.js';

let shown = null;

/** Says whether what is shown is so now; if it is not, since when nobody can miss it. */
export function showLink(comes, heardAt) {
  if (shown?.comes === comes) return;
  shown = { comes, heardAt };
  write();
}

/** Says it in the language that is chosen now. */
export function showLinkAgain() {
  if (shown !== null) write();
}

function write() {
  const { comes, heardAt } = shown;
  const link = byId('link');
  link.className = comes ? 'ok' : 'bad';
  link.textContent = comes ? text('link.live') : text('link.none');
  document.body.classList.toggle('old', !comes);
  const stale = byId('stale');
  stale.hidden = comes;
  stale.textContent = comes ? '' : heardAt === 0
    ? text('link.never')
    : text('link.since', { time: time(heardAt) });
}
