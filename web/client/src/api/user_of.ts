import type { SignInOptions } from "../device/contract.js";
import { httpUrl } from "../device/session.js";
import { maxNameAttempts, requestTimeout } from "../limits.js";
import { withTimeout } from "../util/abort.js";
import { backoff, delay, ignore } from "../util/basics.js";
import { ParleyError, type Problem } from "../wire/errors.js";

type Answer = Partial<Problem> & { name?: string; title?: string };

/**
 * The name of the user whom `login` logs in. Only a node knows which claim of a JSON Web Token counts, and which name
 * it derives from that. Asking makes a temporary device. It is not logged out, which would end the user's short tokens.
 */
export async function userOf(url: string, { login }: SignInOptions): Promise<string> {
  const credentials = await login({});
  if ("name" in credentials)
    return credentials.name;
  for (let failures = 0; ;) {
    const { name, code = "offline", title = "no connection", retryable = code === "offline" } =
      await withTimeout(requestTimeout, signal => fetch(`${httpUrl(url)}/v1/sessions`, {
        method: "POST", headers: { "Content-Type": "application/json" }, signal,
        body: JSON.stringify({ ...credentials, temporary: true, label: "sign-in" }),
      }).then(response => response.json() as Promise<Answer>)).catch(ignore) ?? {};
    if (name)
      return name;
    if (!retryable || ++failures === maxNameAttempts)
      throw new ParleyError(code, title, retryable);
    await delay(backoff(failures));
  }
}
