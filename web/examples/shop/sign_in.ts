// The shop's own sign-in, with OpenID Connect and a cookie. Parley has no part in it: your app has this already.

import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";

export interface Client {
  provider: string;
  id: string;
  secret: string;
  callback: string;
}

const cookieOf = (request: IncomingMessage) => /\bshop=([\w-]+)/.exec(request.headers.cookie ?? "")?.[1] ?? "";

function redirect(response: ServerResponse, to: string, cookie: string): void {
  response.writeHead(303, { "Location": to, "Set-Cookie": `shop=${cookie}; HttpOnly; SameSite=Lax; Path=/` }).end();
}

export class SignIn {
  /** The provider's subject for each cookie. */
  #sessions = new Map<string, string>();

  constructor(readonly client: Client) {}

  subjectOf(request: IncomingMessage): string | undefined {
    return this.#sessions.get(cookieOf(request));
  }

  begin(response: ServerResponse): void {
    const { provider, id, callback } = this.client;
    const state = randomUUID();
    const query = { client_id: id, redirect_uri: callback, response_type: "code", scope: "openid", state };
    redirect(response, `${provider}/auth?${new URLSearchParams(query).toString()}`, state);
  }

  async end(request: IncomingMessage, response: ServerResponse, query: URLSearchParams): Promise<void> {
    const { provider, id, secret, callback } = this.client;
    const code = query.get("code");
    if (!code || !cookieOf(request) || query.get("state") !== cookieOf(request))
      return void response.writeHead(400).end("The sign-in has failed.");
    const answer = await fetch(`${provider}/token`, {
      method: "POST", headers: { Authorization: `Basic ${btoa(`${id}:${secret}`)}` },
      body: new URLSearchParams({ grant_type: "authorization_code", code, redirect_uri: callback }),
    });
    // The token comes straight from the provider, so its signature needs no check.
    const { id_token } = await answer.json() as { id_token: string };
    const { sub } = JSON.parse(Buffer.from(id_token.split(".")[1]!, "base64url").toString()) as { sub: string };
    const session = randomUUID();
    this.#sessions.set(session, sub);
    redirect(response, "/", session);
  }
}
