import { get, post, remove } from './api.js';
import { ask, formOf } from './dialog.js';
import { byId, element } from './dom.js';
import { text } from './language.js';

const PATH = '/api/v1/session';

/** Keeps the key of a text over the reload that ends a session. */
const NOTICE = 'mqcontroller.notice';

/** Signing in and out. Where nobody can sign in there is nothing to be seen of it. */
export class Session {
  #place = byId('session');
  #entrance = byId('entrance');
  #problem = byId('session-problem');
  #model;
  #onChange;
  #restartFeed;
  #signedIn = false;
  #operator = false;
  #names = false;
  #possible = false;
  #signingOut = false;
  #changes = 0;
  /** The key of the text that says why the session has ended, until it is shown. */
  #notice = sessionStorage.getItem(NOTICE) ?? '';
  #rejection = {};

  /**
   * @param onChange runs when somebody has signed in or out
   * @param restartFeed reads the state again, which ends in `require` or `notRequired`
   */
  constructor(model, onChange, restartFeed) {
    this.#model = model;
    this.#onChange = onChange;
    this.#restartFeed = restartFeed;
    sessionStorage.removeItem(NOTICE);
  }

  /** Whether somebody may act from this page now: only the leader does something. */
  get mayAct() {
    return this.#operator && this.#model.nodes?.leading === true;
  }

  /** Asks the controller for the session, which another tab may have begun or ended. Without a response, nothing changes. */
  check() {
    this.#refresh().catch(() => {});
  }

  async #refresh() {
    const changes = this.#changes;
    const { ok, told } = await get(PATH);
    if (!ok || changes !== this.#changes) return;
    this.#names = told.names;
    this.#possible = told.possible;
    if (this.#signedIn && !told.signedIn) {
      this.#ended('session.ended');
    } else if (told.possible && (this.#signedIn !== told.signedIn || this.#operator !== told.operator || !this.#place.hasChildNodes())) {
      this.#take(told);
      this.#show();
    }
  }

  /** A request was rejected for lack of a session. */
  rejected(inAction) {
    this.#ended(inAction ? 'session.ended-in-action' : 'session.ended');
  }

  /**
   * Replaces the page with the sign-in form, or with the reason why there is none. A reload first drops what the page has received.
   *
   * @param rejection the controller's response to the request for the state
   */
  async require(rejection) {
    if (this.#model.nodes) {
      sessionStorage.setItem(NOTICE, this.#notice || (this.#signedIn && !this.#signingOut ? 'session.ended' : ''));
      window.location.reload();
      return;
    }
    await this.#refresh();
    this.#rejection = rejection;
    document.body.className = 'signed-out';
    this.#entrance.hidden = false;
    this.redraw();
    this.#entrance.querySelector('input')?.focus();
  }

  /** The state may be read without the session that has ended. Only a rejected action still needs a sign-in. */
  notRequired() {
    if (this.#notice === 'session.ended-in-action') this.#signIn(ask, [text(this.#notice)]);
    this.#notice = '';
  }

  /** Draws its button and its form anew, for another language. */
  redraw() {
    if (this.#place.hasChildNodes()) this.#show();
    if (!this.#entrance.hidden) this.#entrance.replaceChildren(element('section', {}, ...this.#entranceContent()));
  }

  #entranceContent() {
    if (this.#possible) return [this.#signIn(formOf, [this.#notice && text(this.#notice), text('session.required')])];
    const { untrustedHost, command } = this.#rejection;
    if (!untrustedHost) return [text('session.certificate')];
    return [
      element('h3', {}, text('session.untrusted-title')),
      element('p', {}, text('session.untrusted', { address: untrustedHost })),
      element('p', {}, element('code', {}, command)),
      command.includes('LIST') ? element('p', {}, text('session.untrusted-list')) : null,
      element('p', {}, text('session.untrusted-then')),
    ];
  }

  #take({ signedIn, operator }) {
    this.#signedIn = signedIn === true;
    this.#operator = operator === true;
  }

  /** The controller does not know the session any more. A rejected action's notice says most, so it replaces another. */
  #ended(notice) {
    if (!this.#signingOut && (notice === 'session.ended-in-action' || (this.#signedIn && !this.#notice))) this.#notice = notice;
    this.#changes += 1;
    this.#take({});
    this.#problem.hidden = true;
    if (this.#possible) this.#show();
    this.#restartFeed();
  }

  #show() {
    this.#place.replaceChildren(this.#signedIn
      ? element('button', { type: 'button', id: 'sign-out', onclick: () => this.#signOut() }, text('session.sign-out'))
      : element('button', { type: 'button', id: 'sign-in', onclick: () => this.#signIn(ask, [text('session.why')]) }, text('session.sign-in')));
    this.#problem.textContent = text('session.sign-out-failed');
    this.#onChange();
  }

  /** @param present makes the form, in the page or in a dialog */
  #signIn(present, texts) {
    const name = element('input', {
      type: 'text', id: 'name', name: 'username', autocomplete: 'username', 'aria-label': text('session.name'), placeholder: text('session.name'),
    });
    const password = element('input', {
      type: 'password', id: 'password', name: 'password', autocomplete: 'current-password', 'aria-label': text('session.password'), placeholder: text('session.password'),
      required: true,
    });
    const fields = this.#names ? [name, password] : [password];
    const back = () => this.#place.querySelector('button');
    return present({ title: text('session.sign-in'), texts, label: text('session.sign-in'), fields, back }, async () => {
      const answer = await post(PATH, { name: name.value, password: password.value }).catch(() => null);
      password.value = '';
      if (!answer?.ok) return answer?.told.message ?? text('session.sign-in-failed');
      this.#changes += 1;
      this.#take(answer.told);
      if (this.#model.nodes) {
        this.#show();
        this.#restartFeed(); // the stream ends with the session only if it was opened in it
      } else {
        window.location.reload(); // without a login there was nothing to be seen until now
      }
      return '';
    });
  }

  async #signOut() {
    this.#signingOut = true;
    const { ok } = await remove(PATH).catch(() => ({ ok: false }));
    if (ok) this.#ended('');
    this.#signingOut = false;
    this.#problem.hidden = !this.#signedIn;
    this.#place.querySelector('button')?.focus();
  }
}
