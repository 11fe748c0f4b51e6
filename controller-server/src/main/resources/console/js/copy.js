import { element } from './dom.js';
import { text } from './language.js';

/** Browsers have a clipboard for scripts only over https; over http what is selected can still be copied. */
async function copy(code) {
  if (navigator.clipboard) {
    await navigator.clipboard.writeText(code.textContent);
    return;
  }
  getSelection().selectAllChildren(code);
  const copied = document.execCommand('copy');
  getSelection().removeAllRanges();
  if (!copied) throw new Error('not copied');
}

async function onclick({ currentTarget: button }) {
  const code = button.previousElementSibling;
  try {
    await copy(code);
    button.textContent = text('copy.copied');
  } catch {
    getSelection().selectAllChildren(code); // The keyboard can then copy it.
  }
}

/** Lines for a shell or a file, with a button that copies them. */
export const copyable = (lines) => element('div', { class: 'copyable' },
  element('pre', {}, lines.split(/(\s+)/).map((part) => (part.trim() ? element('span', {}, part) : part))),
  element('button', { type: 'button', onclick }, text('copy.copy')));
