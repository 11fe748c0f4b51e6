import { call } from './api.js';
import { ask, formOf } from './dialog.js';
import { byId, element, update } from './dom.js';
import { text } from './language.js';
import { said } from './translate.js';

/** Tells the other tabs of a sign-in or a sign-out. It keeps the value `SIGNING_OUT`, also over a reload, until the controller confirms. */
const SHARED = 'mqcontroller.session';
const SIGNING_OUT = 'signing-out';
const RETRY_MS = 2000;

const isSigningOut = () => localStorage.getItem(SHARED) === SIGNING_OUT;

const announce = () => localStorage.setItem(SHARED, `${Date.now()}`);

const paragraph = (...content) => element('p', {}, content);

/** Signs in and out, and closes the page if it may show no data. Only a reload opens it again. */
export class Session {
  #model;
  #feed;
  /** Makes the content of the closed page. */
  #entrance = null;
  #hasRejectedAction = false;

  constructor(model, feed) {
    this.#model = model;
    this.#feed = feed;
    window.addEventListener('storage', ({ key }) => {
      if (key !== SHARED) return;
      if (isSigningOut()) {
        this.#signOut();
      } else if (this.isClosed) {
        window.location.reload();
      } else {
        feed.poll();
      }
    });
  }

  get isClosed() {
    return this.#entrance !== null;
  }

  /** Continues a sign-out that began while this page was not running. */
  resume() {
    if (isSigningOut() && !this.isClosed) this.#signOut();
  }

  /** Asks for a sign-in after the next poll, which shows whether reading needs one too. */
  rejectAction() {
    this.#hasRejectedAction = true;
  }

  /** Replaces the page with the sign-in form, or with the reason why there is none. */
  require({ session, error }) {
    const why = this.#hasRejectedAction ? 'session.ended-in-action' : this.#model.session.signedIn && 'session.ended';
    this.#close(() => {
      if (session?.possible) return this.#signIn(formOf, session, [why && text(why), text('session.required')]);
      if (error.code !== 'UNTRUSTED_HOST') return paragraph(error.code === 'SIGN_IN_REQUIRED' ? text('session.certificate') : said('CONSOLE', error));
      const { host, command } = error.values;
      return [
        element('h3', {}, text('session.untrusted-title')),
        paragraph(text('session.untrusted', { address: host })),
        paragraph(element('code', {}, command)),
        command.includes('LIST') && paragraph(text('session.untrusted-list')),
        paragraph(text('session.untrusted-then')),
      ];
    });
    byId('entrance').querySelector('input')?.focus();
  }

  show() {
    if (this.isClosed) {
      byId('entrance').replaceChildren(element('section', {}, this.#entrance()));
      return;
    }
    const { session } = this.#model;
    const { possible, signedIn, user, role, operator } = session;
    const button = (id, label, onclick) => element('button', { type: 'button', id, onclick }, label);
    update(byId('session'),
      signedIn && element('span', { id: 'user' }, user ? element('b', {}, user) : text('session.nameless'), ' ', text(operator ? 'session.role' : 'session.read-only', { role })),
      signedIn && button('sign-out', text('session.sign-out'), () => this.#signOut()),
      !signedIn && possible && button('sign-in', text('session.sign-in'), () => this.#signIn(ask, session, [text('session.why')])));
    if (this.#hasRejectedAction && !signedIn) {
      this.#hasRejectedAction = false;
      this.#signIn(ask, session, [text('session.ended-in-action')]);
    }
  }

  /** Drops all that the controller has sent. */
  #close(entrance) {
    this.#feed.stop();
    this.#model.clear();
    document.querySelectorAll('[data-private], dialog').forEach((part) => part.remove());
    document.title = 'mqcontroller';
    byId('icon').href = '/console/icon-unknown.svg';
    byId('entrance').hidden = false;
    this.#entrance = entrance;
    this.show();
  }

  /** @param present makes the form, in the page or in a dialog */
  #signIn(present, { names }, texts) {
    const input = (id, label, attributes) => element('input', { id, 'aria-label': label, placeholder: label, ...attributes });
    const name = input('name', text('session.name'), { type: 'text', name: 'username', autocomplete: 'username' });
    const password = input('password', text('session.password'), { type: 'password', name: 'password', autocomplete: 'current-password', required: true });
    const label = text('session.sign-in');
    return present({ title: label, texts, label, fields: names ? [name, password] : [password] }, async () => {
      const response = await call('POST', 'session', { name: name.value, password: password.value }).catch(() => null);
      password.value = '';
      if (!response?.data) return response ? said('CONSOLE', response.error) : text('session.sign-in-failed');
      announce();
      if (this.isClosed) window.location.reload();
      await this.#feed.poll();
      return '';
    });
  }

  /** The data goes immediately. The session ends only when the controller knows, so the request is repeated until then. */
  async #signOut() {
    localStorage.setItem(SHARED, SIGNING_OUT);
    this.#close(() => paragraph(text('session.signing-out')));
    const failed = () => element('p', { id: 'session-problem', class: 'bad', role: 'alert' }, text('session.sign-out-failed'));
    while (isSigningOut()) {
      const response = await call('DELETE', 'session').catch(() => null);
      if (response?.data || response?.session?.signedIn === false) {
        announce();
      } else {
        if (this.#entrance !== failed) this.#close(failed);
        await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
      }
    }
    window.location.reload();
  }
}
