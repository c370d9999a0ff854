// Connects an element or a provider whose app has given it no chat.

import { connect, signIn, type Chat, type Credentials, type Login, type SignInOptions } from "../index.js";
import { inPage } from "../util/page.js";

/** Asks the app's backend, with the page's cookies. It answers `{ name, token }`, `{ jwt }`, or a JWT as text. */
export const loginAt = (tokenUrl: string): Login => async ({ device }): Promise<Credentials> => {
  const path = tokenUrl.split("#")[0]!; // React Native's URL cannot change its query.
  const query = device ? `${path.includes("?") ? "&" : "?"}device=${encodeURIComponent(device)}` : "";
  const response = await fetch(path + query, { method: "POST" });
  const text = (await response.text()).trim();
  if (!response.ok)
    throw new Error(`token-url ${tokenUrl} answered ${response.status}`);
  if (/^[\w-]+\.[\w-]+\.[\w-]+$/.test(text))
    return { jwt: text };
  const { name, token, jwt } = (text.startsWith("{") ? JSON.parse(text) : {}) as Record<string, string | undefined>;
  if (!jwt && !(name && token))
    throw new Error(`token-url ${tokenUrl} answered neither a JSON Web Token nor { name, token }`);
  return jwt ? { jwt } : { name: name!, token: token! };
};

/** With `user` it needs no connection. */
export async function openChat(url: string, options: SignInOptions, user?: string | null): Promise<Chat> {
  return user ? connect(url, { ...options, user }) : signIn(url, options).catch((error?: { code?: string }) => {
    // A browser does not tell a page whether a node is down or has refused its origin.
    throw error?.code !== "offline" || !inPage() ? error as Error
      : new Error(`${url} cannot be reached, or runs without --web-origin ${location.origin}`, { cause: error });
  });
}
