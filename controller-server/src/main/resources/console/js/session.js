import { get, post, remove } from './api.js';
import { ask, formOf } from './dialog.js';
import { byId, element } from './dom.js';
import { text } from './language.js';

const PATH = '/api/v1/session';

/** Signing in and out. Where nobody can sign in there is nothing to be seen of it. */
export class Session {
  #place = byId('session');
  #entrance = byId('entrance');
  #model;
  #onChange;
  #signedIn = false;
  #operator = false;
  #names = false;
  #possible = false;

  /** @param onChange runs when somebody has signed in or out */
  constructor(model, onChange) {
    this.#model = model;
    this.#onChange = onChange;
  }

  /** Whether somebody may act from this page now: only the leader does something. */
  get mayAct() {
    return this.#operator && this.#model.nodes?.leading === true;
  }

  async start() {
    const { told } = await get(PATH);
    this.#names = told.names;
    this.#possible = told.possible;
    this.#take(told);
    if (told.possible) this.#show();
  }

  /** Replaces the page with the sign-in form. After a session has ended, a reload first clears what it showed. */
  async require() {
    if (this.#model.nodes) {
      window.location.reload();
      return;
    }
    await this.start();
    document.body.className = 'signed-out';
    this.#entrance.hidden = false;
    this.redraw();
    this.#entrance.querySelector('input')?.focus();
  }

  /** Draws its button and its form anew, for another language. */
  redraw() {
    if (this.#place.hasChildNodes()) this.#show();
    if (this.#entrance.hidden) return;
    this.#entrance.replaceChildren(element('section', {},
      this.#possible ? this.#signIn(formOf, text('session.required')) : text('session.certificate')));
  }

  #take({ signedIn, operator }) {
    this.#signedIn = signedIn === true;
    this.#operator = operator === true;
  }

  /** The controller does not know the session any more. */
  ended() {
    this.#take({});
    this.#show();
  }

  #show() {
    this.#place.replaceChildren(this.#signedIn
      ? element('button', { type: 'button', id: 'sign-out', onclick: () => this.#signOut() }, text('session.sign-out'))
      : element('button', { type: 'button', id: 'sign-in', onclick: () => this.#signIn(ask, text('session.why')) }, text('session.sign-in')));
    this.#onChange();
  }

  /** @param present makes the form, in the page or in a dialog */
  #signIn(present, why) {
    const name = element('input', {
      type: 'text', id: 'name', name: 'username', autocomplete: 'username', 'aria-label': text('session.name'), placeholder: text('session.name'),
    });
    const password = element('input', {
      type: 'password', id: 'password', name: 'password', autocomplete: 'current-password', 'aria-label': text('session.password'), placeholder: text('session.password'),
      required: true,
    });
    const fields = this.#names ? [name, password] : [password];
    const back = () => this.#place.querySelector('button');
    return present({ title: text('session.sign-in'), texts: [why], label: text('session.sign-in'), fields, back }, async () => {
      const { ok, told } = await post(PATH, { name: name.value, password: password.value });
      password.value = '';
      this.#take(ok ? told : {});
      // Without a login there was nothing to be seen until now.
      if (ok && !this.#model.nodes) window.location.reload();
      if (ok) this.#show();
      return ok ? '' : told.message;
    });
  }

  async #signOut() {
    await remove(PATH).catch(() => {});
    this.ended();
    this.#place.querySelector('button')?.focus();
  }
}
