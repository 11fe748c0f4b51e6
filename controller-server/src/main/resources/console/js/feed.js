import { call } from './api.js';

const INTERVAL_MS = 1000;
const HIDDEN_INTERVAL_MS = 4000;

/** Polls the controller for the changes of the state, and for the details of the open view. */
export class Feed {
  #model;
  #onPoll;
  #onRejection;
  #round = 0;
  #timer = 0;
  #isStopped = false;
  #isUserActive = true;

  /**
   * @param onPoll runs after each attempt, with the parts of the state that have changed
   * @param onRejection runs with the response if this browser may not read the state
   */
  constructor(model, onPoll, onRejection) {
    this.#model = model;
    this.#onPoll = onPoll;
    this.#onRejection = onRejection;
    // Polls alone must not keep a session alive.
    ['pointerdown', 'keydown'].forEach((type) => document.addEventListener(type, () => { this.#isUserActive = true; }));
  }

  /** Polls now. The response to an earlier poll is ignored. */
  async poll() {
    if (this.#isStopped) return;
    clearTimeout(this.#timer);
    const round = ++this.#round;
    const model = this.#model;
    const query = new URLSearchParams({ ...(model.cursor && { after: model.cursor }), ...(this.#isUserActive && { active: 1 }) });
    this.#isUserActive = false;
    const askedAt = Date.now();
    const [state, details] = await Promise.all([call('GET', `state?${query}`), model.detailsPath && call('GET', model.detailsPath)])
      .catch(() => []);
    if (round !== this.#round) return;
    this.#timer = setTimeout(() => this.poll(), document.hidden ? HIDDEN_INTERVAL_MS : INTERVAL_MS);
    if ([401, 403].includes(state?.status)) {
      this.#onRejection(state);
      return;
    }
    model.hasFailed = !state?.data;
    if (state?.data) model.take(state, details, askedAt);
    this.#onPoll(state?.data ?? {});
  }

  stop() {
    this.#isStopped = true;
    this.#round++;
  }
}
