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

/** Lines for a shell or a file, with a button that copies them. `name` tells the button from others on the page. */
export function copyable(lines, name) {
  const words = lines.split(/(\s+)/).map((part) => (part.trim() ? element('span', {}, part) : part));
  const code = element('pre', {}, ...words);
  const button = element('button', { type: 'button', 'data-action': `copy-${name}` }, text('copy.copy'));
  button.addEventListener('click', async () => {
    try {
      await copy(code);
      button.textContent = text('copy.copied');
    } catch {
      getSelection().selectAllChildren(code); // ready for the keyboard
    }
  });
  return element('div', { class: 'copyable' }, code, button);
}
