import { logoutTimeout } from "../limits.js";
import { withTimeout } from "../util/abort.js";

/** Logs these tokens of a user out. Returns those for which the node gave no final answer. */
export async function revoke(url: string, user: string, tokens: string[]): Promise<string[]> {
  const left = tokens.map(token => withTimeout(logoutTimeout, signal => fetch(`${url}/v1/sessions/current`,
    { method: "DELETE", keepalive: true, signal, headers: { Authorization: `Bearer ${user}~${token}` } }))
    .then(({ ok, status }) => ok || status === 401 ? [] : [token], () => [token]));
  return (await Promise.all(left)).flat();
}
