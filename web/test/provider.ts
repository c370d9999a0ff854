// An OpenID provider on loopback, whose signing key can change.

import assert from "node:assert/strict";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";

import OidcProvider, { type JWK } from "oidc-provider";

/** Both the id of the client and the audience of its access tokens. */
export const audience = "my-chat";

const keyMakers = {
  RS256: () => generateKeyPairSync("rsa", { modulusLength: 2048 }),
  ES256: () => generateKeyPairSync("ec", { namedCurve: "P-256" }),
  EdDSA: () => generateKeyPairSync("ed25519"),
};

export type Algorithm = keyof typeof keyMakers;

export interface Tokens {
  id_token: string;
  /** It has the type at+jwt. */
  access_token: string;
}

export class Provider {
  url = "";
  /** While it is set, all requests get 503. */
  isDown = false;
  /** The number of those answers. */
  refusals = 0;
  #keys: JWK[] = [];
  #serve: RequestListener | undefined;
  #server = createServer((request, response) => {
    if (!this.isDown)
      return this.#serve?.(request, response);
    this.refusals++;
    response.writeHead(503).end();
  });

  /** `callback` is where browsers return to. `logIn` does not call it. */
  constructor(readonly callback = "http://127.0.0.1/callback") {}

  async start(algorithm: Algorithm = "RS256"): Promise<this> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    this.rotate(algorithm);
    return this;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  /** The options with which a node trusts this provider. */
  get options(): string[] {
    return ["--jwt-jwks", `${this.url}/jwks`, "--jwt-issuer", this.url, "--jwt-audience", audience];
  }

  /** Signs with a new key from now on. The key before stays published, unless it is withdrawn. */
  rotate(alg: Algorithm, { withdraw = false } = {}): void {
    const key = { ...keyMakers[alg]().privateKey.export({ format: "jwk" }), kid: randomUUID(), alg };
    this.#keys = [key, ...this.#keys.slice(0, withdraw ? 0 : 1)];
    const serve = new OidcProvider(this.url, {
      jwks: { keys: this.#keys },
      clients: [{
        client_id: audience, client_secret: "secret", redirect_uris: [this.callback],
        id_token_signed_response_alg: alg,
      }],
      cookies: { keys: ["secret"] },
      ttl: { Interaction: 3600, Session: 3600, Grant: 3600, AccessToken: 3600, IdToken: 3600 },
      pkce: { required: () => false },
      findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub }) }),
      features: {
        resourceIndicators: {
          defaultResource: () => "urn:chat",
          useGrantedResource: () => true,
          getResourceServerInfo: () => ({ scope: "chat", audience, accessTokenFormat: "jwt", jwt: { sign: { alg } } }),
        },
      },
    }).callback();
    this.#serve = (request, response) => void serve(request, response);
  }

  /** Goes through the authorization code flow, as a browser and the app's backend do. */
  async logIn(user: string): Promise<Tokens> {
    const cookies = new Map<string, string>();
    const visit = async (url: string, form?: Record<string, string>): Promise<string> => {
      const response = await fetch(new URL(url, this.url), {
        redirect: "manual", headers: { cookie: [...cookies.values()].join("; ") },
        ...form && { method: "POST", body: new URLSearchParams(form) },
      });
      for (const [name, value] of response.headers)
        if (name === "set-cookie")
          cookies.set(value.split("=")[0]!, value.split(";")[0]!);
      const text = await response.text();
      return response.headers.get("location") ?? assert.fail(text);
    };
    const client = { client_id: audience, redirect_uri: this.callback };
    const query = new URLSearchParams({ ...client, response_type: "code", scope: "openid chat" });
    let url = await visit(`/auth?${query.toString()}`);
    for (const prompt of ["login", "consent"])
      url = await visit(await visit(url, { prompt, login: user }));
    const code = new URL(url).searchParams.get("code") ?? assert.fail(url);
    const response = await fetch(`${this.url}/token`, {
      method: "POST", headers: { authorization: `Basic ${btoa(`${audience}:secret`)}` },
      body: new URLSearchParams({ ...client, grant_type: "authorization_code", code }),
    });
    assert.equal(response.status, 200);
    return await response.json() as Tokens;
  }
}
