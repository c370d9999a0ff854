// Requests over one socket. Unlike the client library, it sends any request and never reconnects.

import type { Credential } from "./http_client.js";
import { bodyOf, settled, type Fields, type Outcome } from "./outcome.js";
import { wires, type Encoding, type Wire } from "./wires.js";

/** The fields of a login with this credential. */
export function loginFields({ bearer, tenant }: Credential): Fields {
  const [name, token] = bearer!.replace(/^parley_sk_/, "").split("~");
  return { name, token, ...tenant && { tenant } };
}

export class SocketClient {
  /** Set once the connection has ended. */
  end: Outcome | undefined;
  /** Whether a `login` has succeeded, as opposed to a quiet one. */
  isOnline = false;
  #wire!: Wire;
  #lastId = 0;
  readonly #waiting = new Map<unknown, (outcome: Outcome) => void>();

  static async open(port: number, encoding: Encoding): Promise<SocketClient> {
    const client = new SocketClient();
    let reason: Outcome = { code: "closed" };
    client.#wire = await wires[encoding](port, frame => {
      reason = frame.closing as Outcome | undefined ?? reason;
      client.#receive(frame);
    }, () => client.#ended(reason));
    await client.must("hello", { version: 1, features: ["rich"] });
    return client;
  }

  /** Logs in with a token or an API key, and then sends `act_for` if the credential names a user. */
  async logIn(credential: Credential, request = "quiet_login"): Promise<this> {
    const outcome = await settled(async () => { // A failed `act_for` ends the login, so a retry repeats both.
      const login = await this.#exchange(request, loginFields(credential));
      return login.code === "ok" && credential.actFor ? this.#exchange("act_for", { name: credential.actFor }) : login;
    });
    bodyOf(outcome, request);
    this.isOnline = request === "login";
    return this;
  }

  ask(request: string, fields: Fields = {}): Promise<Outcome> {
    // These two are answered only if they fail, so the answer to a later ping stands for their success.
    if (request === "ack" || request === "pong")
      return Promise.race([this.#exchange(request, fields), this.#exchange("ping", {})]);
    return settled(() => this.#exchange(request, fields));
  }

  async must<T>(request: string, fields: Fields = {}): Promise<T> {
    const body = bodyOf<T>(await this.ask(request, fields), request);
    this.isOnline ||= request === "login";
    return body;
  }

  close(): void {
    this.#wire.close();
  }

  #exchange(request: string, fields: Fields): Promise<Outcome> {
    return new Promise(resolve => {
      if (this.end)
        return resolve(this.end);
      this.#waiting.set(++this.#lastId, resolve);
      this.#wire.send(this.#lastId, request, fields);
    });
  }

  #receive({ id, ...frame }: Fields): void {
    if (frame.ping)
      this.#wire.send(0, "pong", {});
    if (frame.message) {
      const { conversation, seq } = frame.message as Fields;
      this.#wire.send(0, "ack", { cursors: [{ conversation, seq }] });
    }
    this.#waiting.get(id)?.(frame.error as Outcome | undefined ?? { code: "ok", body: Object.values(frame)[0] });
    this.#waiting.delete(id);
  }

  #ended({ code, text }: Outcome): void {
    this.end ??= { code, text };
    for (const resolve of this.#waiting.values())
      resolve(this.end);
  }
}
