// Requests to the operator's port. The token of the session stays in this tab.

const tokenName = "parley-dashboard";

export class Refusal extends Error {
  constructor(readonly status: number, text: string) {
    super(text);
  }
}

/** Builds a path from a template, and percent-encodes each value in it. */
export function url(parts: TemplateStringsArray, ...values: (string | number)[]): string {
  return String.raw(parts, ...values.map(encodeURIComponent));
}

/** The numbers of sessions become strings, because those of nodes from 32 on do not fit a double. */
function parse(json: string): unknown {
  return JSON.parse(json.replace(/"(actor|session)":(\d+)/g, '"$1":"$2"'));
}

/** `route` is a method and a path behind /v1/, such as "GET status". */
export async function call<Answer>(route: string, body?: object): Promise<Answer> {
  const [method, path] = route.split(" ");
  const response = await fetch(`/v1/${path}`, {
    method,
    body: body && JSON.stringify(body),
    headers: { Authorization: `Bearer ${sessionStorage.getItem(tokenName)}` },
    signal: AbortSignal.timeout(30_000),
  }).catch(() => {
    throw new Refusal(0, `The node at ${location.host} does not answer.`);
  });
  const answer: unknown = await response.text().then(parse).catch(() => ({}));
  if (response.ok)
    return answer as Answer;
  if (response.status === 401 && hasSession())
    forgetSession();
  throw new Refusal(response.status, (answer as { title?: string }).title ?? response.statusText);
}

export function hasSession(): boolean {
  return sessionStorage.getItem(tokenName) !== null;
}

/** Trades the code in the address, if there is one, for a session. */
export async function tradeCode(): Promise<void> {
  const code = /^#([0-9a-f]+)$/.exec(location.hash)?.[1];
  if (!code)
    return;
  history.replaceState(null, "", "#/");
  sessionStorage.removeItem(tokenName);
  sessionStorage.setItem(tokenName, (await call<{ token: string }>("POST dashboard/session", { code })).token);
}

export async function logOut(): Promise<void> {
  await call("DELETE dashboard/session").finally(forgetSession);
}

/** The reload also drops all that the page has shown. */
function forgetSession(): void {
  sessionStorage.removeItem(tokenName);
  location.reload();
}
