// A Web Push service on loopback in the test's own process, for the tests of the library and the web chat.

import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createSecureServer, type Http2ServerRequest } from "node:http2";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";

import type { Node } from "../node.js";
import { eventually } from "../wait.js";
import type { Json } from "./stand_in.js";
import { browserKeys, WebStandIn } from "./web_stand_in.js";

export interface Subscription {
  endpoint: string;
  expirationTime: null;
  keys: { p256dh: string; auth: string };
}

export class PushService {
  /** The endpoints that it answers with 410. */
  readonly expired = new Set<string>();
  readonly #folder = mkdtempSync(join(tmpdir(), "parley-push-"));
  readonly #standIn = new WebStandIn(Date.now);
  /** By endpoint: the payloads that `next` has not returned yet. */
  readonly #waiting = new Map<string, Json[]>();
  #host = "";

  async start(): Promise<this> {
    process.once("exit", () => rmSync(this.#folder, { recursive: true }));
    execFileSync("openssl", ["req", "-x509", "-nodes", "-newkey", "ed25519", "-keyout", "key.pem", "-out", "cert.pem",
      "-subj", "/CN=push", "-addext", "subjectAltName=IP:127.0.0.1"], { cwd: this.#folder, stdio: "ignore" });
    const [key, cert] = ["key.pem", "cert.pem"].map(name => readFileSync(join(this.#folder, name)));
    const server = createSecureServer({ key, cert }, (request, response) =>
      void this.#take(request).then(status => response.writeHead(status).end(), () => request.destroy()));
    await once(server.listen(0, "127.0.0.1").unref(), "listening");
    this.#host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    return this;
  }

  /** The options that a node needs to reach this service. */
  get nodeOptions(): string[] {
    return ["--push-allow", "127.0.0.1", "--push-ca", join(this.#folder, "cert.pem")];
  }

  /** Each call makes a new key. */
  async addApp(node: Node, name = "web"): Promise<void> {
    await node.parleyctl("push", "add", name, "--web", "mailto:ops@example.org", "--host", this.#host);
  }

  subscribe(): Subscription {
    const token = randomUUID();
    const { privateKey, authSecret } = browserKeys(token);
    const endpoint = `https://${this.#host}/push/${token}`;
    this.#waiting.set(endpoint, []);
    const keys = { p256dh: privateKey.getPublicKey("base64url"), auth: authSecret.toString("base64url") };
    return { endpoint, expirationTime: null, keys };
  }

  has({ endpoint }: Subscription): boolean {
    return this.#waiting.get(endpoint)!.length > 0;
  }

  /** Waits for the next push to a subscription, and returns it decrypted. */
  next({ endpoint }: Subscription): Promise<Json> {
    return eventually(() => this.#waiting.get(endpoint)!.shift() ?? Promise.reject(new Error("no push has come")));
  }

  async #take(request: Http2ServerRequest): Promise<number> {
    const { method, url: path, headers, socket: connection } = request;
    const origin = `https://${this.#host}`;
    const { status, notification } =
      await this.#standIn.answer({ method, origin, path, headers, body: await buffer(request), connection });
    if (this.expired.has(origin + path))
      return 410;
    if (notification)
      this.#waiting.get(origin + path)?.push(notification.payload);
    return status;
  }
}
