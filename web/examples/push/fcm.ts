// Firebase Cloud Messaging, HTTP v1. A signed assertion of the service account buys an access token for an hour.

import { createPrivateKey, type KeyObject } from "node:crypto";

import { requestTimeout, signJwt, type Clock, type Notification, type Outcome, type Provider } from "./provider.js";

export interface FcmSettings {
  url: string;
  /** The service account's JSON file, as far as it is used. */
  account: { project_id: string; client_email: string; private_key: string; token_uri: string };
}

interface Failure {
  error: { message: string; details?: { errorCode?: string }[] };
}

const scope = "https://www.googleapis.com/auth/firebase.messaging";

/** Seconds before its end at which an access token is replaced. */
const margin = 300;

/** These and status 400 concern one notification or one device. Any other refusal would hit the next request too. */
const refusals = ["SENDER_ID_MISMATCH", "THIRD_PARTY_AUTH_ERROR"];

export class Fcm implements Provider {
  #key: KeyObject;
  #token = { text: "", until: 0 };
  /** Requests that need a new token at the same time share it. */
  #renewing: Promise<void> | undefined;

  constructor(readonly settings: FcmSettings, readonly now: Clock = Date.now, readonly timeout = requestTimeout) {
    this.#key = createPrivateKey(settings.account.private_key);
  }

  async send(token: string, x: Notification): Promise<Outcome> {
    const { url, account } = this.settings;
    const message = {
      token,
      notification: { title: x.title, body: x.body },
      data: { conversation: x.conversation, seq: String(x.seq) }, // FCM takes only strings here.
      android: {
        priority: "HIGH",
        ttl: `${Math.max(0, x.expires - this.#seconds())}s`,
        notification: { tag: x.tag, channel_id: x.mention ? "mentions" : "messages" },
      },
    };
    const response = await fetch(`${url}/v1/projects/${account.project_id}/messages:send`, {
      method: "POST",
      headers: { "Authorization": `Bearer ${await this.#accessToken()}`, "Content-Type": "application/json" },
      body: JSON.stringify({ message }),
      signal: AbortSignal.timeout(this.timeout),
    });
    return this.#outcomeOf(response, await response.text());
  }

  #outcomeOf({ ok, status, headers }: Response, body: string): Outcome {
    if (ok)
      return { is: "sent" };
    if (status === 429 || status >= 500) {
      // Quotas are per minute. Otherwise Google asks for a pause of 10 s.
      const after = Number(headers.get("Retry-After")) || (status === 429 ? 60 : 10);
      return { is: status === 500 ? "failed" : "retry", why: `status ${status}`, after }; // Single tokens get 500.
    }
    // The status does not tell: 404 is also the answer for a wrong project.
    const { error } = JSON.parse(body) as Failure;
    const code = error.details?.find(x => x.errorCode)?.errorCode ?? "";
    if (code === "UNREGISTERED")
      return { is: "gone", why: code };
    if (status === 400 || refusals.includes(code))
      return { is: "refused", why: error.message };
    if (status === 401)
      this.#token.until = 0;
    return { is: "retry", why: error.message };
  }

  #seconds(): number {
    return Math.floor(this.now() / 1000);
  }

  async #accessToken(): Promise<string> {
    if (this.#seconds() >= this.#token.until)
      await (this.#renewing ??= this.#renew().finally(() => this.#renewing = undefined));
    return this.#token.text;
  }

  async #renew(): Promise<void> {
    const { client_email: iss, token_uri: aud } = this.settings.account;
    const iat = this.#seconds();
    const assertion = signJwt({ alg: "RS256", typ: "JWT" }, { iss, scope, aud, iat, exp: iat + 3600 }, this.#key);
    const response = await fetch(aud, {
      method: "POST",
      body: new URLSearchParams({ grant_type: "urn:ietf:params:oauth:grant-type:jwt-bearer", assertion }),
      signal: AbortSignal.timeout(this.timeout * 0.4), // The notification follows within the same 15 s.
    });
    if (!response.ok)
      throw new Error(`no access token: ${response.status} ${await response.text()}`);
    const { access_token, expires_in } = await response.json() as { access_token: string; expires_in: number };
    this.#token = { text: access_token, until: iat + expires_in - margin };
  }
}
