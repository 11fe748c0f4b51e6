import { element } from './dom.js';
import { text } from './language.js';

let made = 0;

/**
 * A form that runs `action`, and shows the problem that it returns.
 *
 * @param title what it is about
 * @param texts what may happen, a paragraph each
 * @param label of the button that does it
 * @param danger whether it may cost something
 * @param fields inputs
 * @param cancel a second button
 */
export function formOf({ title, texts, label, danger = false, fields = [], cancel = null }, action) {
  const said = element('p', { class: 'bad', role: 'alert' });
  const ok = element('button', { class: danger ? 'main danger' : 'main' }, label);
  const onsubmit = async (event) => {
    event.preventDefault();
    if (ok.disabled) return;
    ok.disabled = true;
    ok.setAttribute('aria-busy', 'true');
    said.textContent = '';
    try {
      const problem = await action();
      if (problem) {
        said.textContent = problem;
        event.target.querySelector('input')?.focus();
      }
    } catch {
      said.textContent = text('actions.uncertain');
    } finally {
      ok.disabled = false;
      ok.removeAttribute('aria-busy');
    }
  };
  return element('form', { onsubmit },
    element('h3', { id: `form-${++made}` }, title),
    ...texts.filter(Boolean).map((told) => element('p', {}, told)),
    ...fields, said, element('div', { class: 'panel' }, ok, cancel));
}

/** Shows such a form in a dialog, until `action` returns no problem. The button of a dangerous action does not get the focus. */
export function ask(question, action) {
  const cancel = element('button', { type: 'button', onclick: () => dialog.close() }, text('page.cancel'));
  const form = formOf({ ...question, cancel }, async () => {
    const problem = await action();
    if (!problem) dialog.close();
    return problem;
  });
  const onclose = () => {
    dialog.remove();
    // The button that opened it may be gone or disabled by now.
    if (document.activeElement === document.body) document.querySelector('main:not([hidden]) button')?.focus();
  };
  const dialog = element('dialog', { 'aria-labelledby': form.querySelector('h3').id, onclose }, form);
  document.body.append(dialog);
  dialog.showModal();
  (form.querySelector('input, select') ?? (question.danger ? cancel : form.querySelector('.main'))).focus();
}
