const TIMEOUT_MS = 20_000;

let onUnauthenticated = () => {};

/** Names what runs when a request is rejected for lack of a session. It is told whether that request was an action. */
export function whenUnauthenticated(listener) {
  onUnauthenticated = listener;
}

/** What a path answers: whether it was done, the status, and the answer. Throws if the outcome is unknown. */
async function answerTo(path, options) {
  const answer = await fetch(path, { ...options, signal: AbortSignal.timeout(TIMEOUT_MS) });
  const { ok, status } = answer;
  if (status === 401) onUnauthenticated(options.method === 'POST');
  // A rejection is certain in any format. A proxy's 502 or 504 is not.
  const isPlainRejection = status >= 400 && status < 500 && !answer.headers.get('Content-Type')?.includes('json');
  return { ok, status, told: isPlainRejection ? { message: (await answer.text()).trim() } : await answer.json() };
}

export const get = (path) => answerTo(path, {});

export const post = (path, body) => answerTo(path, {
  method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body),
});

export const remove = (path) => answerTo(path, { method: 'DELETE' });
