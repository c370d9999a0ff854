// Connects an element whose page has given it no chat.

import { connect, signIn, type Chat, type Credentials } from "../client.js";
import { loadSealedModule } from "../state/keys.js";
import { errorCode } from "../texts/index.js";

/** Asks the app's backend, with the page's cookies. It answers `{ name, token }`, `{ jwt }`, or a JWT as text. */
async function fetchToken(tokenUrl: string, device: string | undefined): Promise<Credentials> {
  const url = new URL(tokenUrl, document.baseURI);
  if (device)
    url.searchParams.set("device", device);
  const response = await fetch(url, { method: "POST" });
  const text = (await response.text()).trim();
  if (!response.ok)
    throw new Error(`token-url ${tokenUrl} answered ${response.status}`);
  if (/^[\w-]+\.[\w-]+\.[\w-]+$/.test(text))
    return { jwt: text };
  const { name, token, jwt } = (text.startsWith("{") ? JSON.parse(text) : {}) as Record<string, string | undefined>;
  if (!jwt && !(name && token))
    throw new Error(`token-url ${tokenUrl} answered neither a JSON Web Token nor { name, token }`);
  return jwt ? { jwt } : { name: name!, token: token! };
}

export async function logIn(url: string, tokenUrl: string, user: string | null): Promise<Chat> {
  const options = {
    login: ({ device }: { device?: string }) => fetchToken(tokenUrl, device),
    sealing: () => loadSealedModule(url),
  };
  return user ? connect(url, { ...options, user }) : signIn(url, options).catch((error: unknown) => {
    // A browser does not tell a page whether a node is down or has refused its origin.
    throw errorCode(error) !== "offline" ? error
      : new Error(`${url} cannot be reached, or runs without --web-origin ${location.origin}`, { cause: error });
  });
}
