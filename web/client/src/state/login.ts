// Connects an element or a provider whose app has given it no chat.

import {
  connect, connectViewer, signIn, type Chat, type Credentials, type Login, type ParleyError, type SignInOptions,
} from "../index.js";
import type { Timer } from "../util/basics.js";
import { inPage } from "../util/page.js";
import { normalize } from "../wire/ids.js";
import { userError } from "./addresses.js";
import type { Stop } from "./observable.js";

/** The app's backend would give the same answer again. */
class Refusal extends Error {}

export const mayPass = (status: number): boolean => status >= 500 || status === 408 || status === 429;

/** Doubles up to 30 seconds. Half of it is random, because many pages lose a backend at once. */
const pauseMs = (failures: number) => Math.min(500 * 2 ** failures, 15_000) * (1 + Math.random());

const loggedOut = new WeakSet<Chat>();

/** It stays true when a `close` replaces the chat's state. */
export function isLoggedOut(chat: Chat): boolean {
  if (chat.state.code === "logged_out")
    loggedOut.add(chat);
  return loggedOut.has(chat);
}

const revoked = new WeakSet<Chat>();

/** Whether the user or the node has logged this device out. A revocation ends with the next login. */
export const hasNoLogin = (chat: Chat): boolean =>
  isLoggedOut(chat) || revoked.has(chat) || (chat.state.name === "refused" && chat.state.code === "revoked");

/**
 * Calls `listener` when the node has logged this device out, and no new login follows. A restored node also lacks
 * devices, but nobody has revoked those.
 */
export function onRevocation(chat: Chat, listener: () => void): void {
  let [wasDropped, wasReset] = [false, false];
  chat.on("forgot", () => wasDropped = true);
  chat.on("reset", () => wasReset = true);
  chat.on("state", ({ name, code, revoked: isRevoked }) => {
    if (name === "online") {
      wasDropped = wasReset = false;
      revoked.delete(chat);
    } else if (isRevoked ?? (name === "refused" && (wasDropped || code === "revoked") && !wasReset)) {
      revoked.add(chat);
      listener();
    }
  });
}

/** Asks the app's backend, with the page's cookies. It answers `{ name, token }`, `{ jwt }`, or a JWT as text. */
export const loginAt = (tokenUrl: string): Login => async ({ device }): Promise<Credentials> => {
  const path = tokenUrl.split("#")[0]!; // React Native's URL cannot change its query.
  const query = device ? `${path.includes("?") ? "&" : "?"}device=${encodeURIComponent(device)}` : "";
  const response = await fetch(path + query, { method: "POST" });
  const text = (await response.text()).trim();
  if (!response.ok)
    throw new (mayPass(response.status) ? Error : Refusal)(`token-url ${tokenUrl} answered ${response.status}`);
  if (/^[\w-]+\.[\w-]+\.[\w-]+$/.test(text))
    return { jwt: text };
  const { name, token, jwt } = (text.startsWith("{") ? JSON.parse(text) : {}) as Record<string, string | undefined>;
  if (!jwt && !(name && token))
    throw new Refusal(`token-url ${tokenUrl} answered neither a JSON Web Token nor { name, token }`);
  return jwt ? { jwt } : { name: name!, token: token! };
};

/** The node refuses another user's token as a wrong password, which tells a developer nothing. */
const checked = (login: Login, user: string): Login => async about => {
  const credentials = await login(about);
  if ("name" in credentials && normalize(credentials.name) !== normalize(user))
    console.error(`parley-chat: user must be the name that the login gives, "${credentials.name}", not "${user}"`);
  return credentials;
};

/** A browser does not tell a page whether a node is down or has refused its origin. */
function explained(cause: unknown, url: string): Error {
  return (cause as Partial<ParleyError> | undefined)?.code === "offline" && inPage()
    ? new Error(`${url} cannot be reached, or runs without --web-origin ${location.origin}`, { cause })
    : cause instanceof Error ? cause : new Error(String(cause), { cause });
}

export interface Outcomes {
  opened: (chat: Chat) => void;
  /** It is called once for a failure that repeats. */
  failed: (error: Error) => void;
}

/** Tries again after a failure that may pass. With `user` it needs no connection. The result closes the chat. */
export function openChat(url: string, options: SignInOptions, user: string | null | undefined,
  { opened, failed }: Outcomes): Stop {
  let chat: Chat | undefined;
  let timer: Timer | undefined;
  let reported: string | undefined;
  let [isStopped, failures] = [false, 0];
  const attempt = async () => {
    let hasLoginFailed = false;
    const login: Login = async about => {
      hasLoginFailed = true;
      const credentials = await options.login(about);
      hasLoginFailed = false;
      return credentials;
    };
    try {
      const malformed = user && userError(user);
      if (malformed)
        throw malformed;
      chat = options.viewer ? connectViewer(url, options)
        : user ? connect(url, { ...options, user, login: checked(options.login, user) })
          : await signIn(url, { ...options, login });
    } catch (cause) {
      if (isStopped)
        return;
      if ((cause as Partial<ParleyError> | undefined)?.retryable ?? (hasLoginFailed && !(cause instanceof Refusal)))
        timer = setTimeout(() => void attempt(), pauseMs(failures++));
      const error = explained(cause, url);
      const isNews = error.message !== reported;
      reported = error.message;
      return isNews ? failed(error) : undefined;
    }
    return isStopped ? chat.close() : opened(chat);
  };
  queueMicrotask(() => isStopped || void attempt()); // StrictMode ends its first effect at once.
  return () => {
    isStopped = true;
    clearTimeout(timer);
    void chat?.close();
  };
}
