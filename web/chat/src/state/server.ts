// The requests that need no login.

import { limitsAt, ParleyError, type ErrorCode, type NodeLimits } from "../client.js";
import { isDerived } from "../people/names.js";
import { redraw } from "./redraw.js";

const followed = new Set<string>();

/** Returns what the node offers, and loads that once. */
export function serverAt(url: string): NodeLimits {
  if (!followed.has(url))
    limitsAt(url).subscribe(redraw);
  followed.add(url);
  return limitsAt(url);
}

async function call(path: string, init?: RequestInit): Promise<Response> {
  const answer = await fetch(path, init).catch(() => {
    throw new ParleyError("offline", "no connection");
  });
  if (answer.ok)
    return answer;
  const { code, title } = await answer.json() as { code: ErrorCode; title: string };
  throw new ParleyError(code, title);
}

const post = (path: string, body: object) =>
  call(path, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });

export async function register(name: string, password: string): Promise<void> {
  await post("/v1/users", { name, password });
}

/**
 * Only the node knows which claim of a token counts, and which name it derives from an app's id. Asking makes a
 * temporary device. That of an app's user is left to expire, because a logout would end the user's short tokens.
 */
export async function userOfJwt(jwt: string): Promise<string> {
  const answer = await post("/v1/sessions", { jwt, temporary: true, label: "sign-in" });
  const { name, token } = await answer.json() as { name: string; token: string };
  if (!isDerived(name))
    await call("/v1/sessions/current", { method: "DELETE", headers: { Authorization: `Bearer ${name}~${token}` } });
  return name;
}
