const TIMEOUT_MS = 20_000;

/**
 * Calls the controller. The response has `data` or `error`, and usually `session` and `source`. Throws if the outcome is unknown, as after
 * a timeout or a proxy's 502.
 */
export async function call(method, path, body) {
  const response = await fetch(`/api/v1/${path}`, {
    method,
    headers: { Accept: 'application/json', ...(body && { 'Content-Type': 'application/json' }) },
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const { status } = response;
  // A rejection is certain in any format.
  const isPlainRejection = status >= 400 && status < 500 && !response.headers.get('Content-Type')?.includes('json');
  return { status, ...(isPlainRejection ? { error: { text: (await response.text()).trim() } } : await response.json()) };
}
