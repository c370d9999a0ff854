// The node of the access matrix, with the settings that all of its scenes share.

import { generateKeyPairSync } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";

import { Node } from "../../../web/test/node.js";
import { takePort } from "../../../web/test/ports.js";
import { startJwtNode } from "../../../web/test/users.js";
import { eventually } from "../../../web/test/wait.js";
import { HttpClient } from "./http_client.js";
import { allScopes, jwtOptions, memoized, password, unique } from "./values.js";

const rights = ["begin_chats", "create_rooms", "join_rooms", "invite", "search_people", "change_profile", "block",
  "close_account"];

export class Deployment {
  #key = "";

  private constructor(readonly node: Node, readonly monitoringPort: number, readonly hasJwt: boolean) {}

  /** JSON Web Tokens turn registration off, so the matrix needs a node with them and one without. */
  static async start(hasJwt: boolean): Promise<Deployment> {
    const port = await takePort();
    const options = ["--search", "--sealed", "--notices", "--http-listen", `127.0.0.1:${port}`];
    const node = hasJwt ? startJwtNode(...options, ...jwtOptions) : new Node([...options, "--user-rate", "0"]).start();
    const deployment = new Deployment(await node, port, hasJwt);
    await deployment.#configure();
    return deployment;
  }

  readonly secret = memoized((file: string) => readFileSync(`${this.node.dataDir}/${file}`, "utf8").trim());

  operate<T>(route: string, body?: object): Promise<T> {
    const operator = new HttpClient(this.monitoringPort, { bearer: this.secret("admin.key") });
    return operator.must<T>(route, body).finally(() => operator.close());
  }

  async addKey(service: string, scopes: string[], tenant?: string): Promise<string> {
    const fields = { name: unique("key"), scopes, tenant };
    return (await this.operate<{ key: string }>(`POST /v1/users/@${service}/keys`, fields)).key;
  }

  /** The feed of a tenant, or with "" of all tenants, and the cursor of a leased batch. */
  readonly feed = memoized(async (tenant: string) => {
    const [backend, tags] = [new HttpClient(this.node.port, { bearer: this.#key, tenant }), [unique("tag")]];
    const { room } = await backend.must<{ room: string }>("PUT /v1/rooms/key:feed", { title: "feed", tags });
    const { id } = await this.operate<{ id: number }>("POST /v1/webhooks",
      { pull: true, events: ["message.created"], tags, ...tenant && { tenant } });
    return eventually(async () => {
      await backend.must(`POST /v1/conversations/${room}/messages`, { text: "event" });
      const { batches } =
        await backend.must<{ batches: { cursor: string }[] }>(`POST /v1/feeds/${id}/pull`, { wait: 1, lease: 600 });
      return { feed: id, cursor: batches[0]!.cursor };
    });
  });

  async #configure(): Promise<void> {
    this.#key = await this.addKey("vendor", allScopes);
    await this.addKey("idle", ["send"]);
    const backend = new HttpClient(this.node.port, { bearer: this.#key });
    await backend.must("PUT /v1/rights-profiles/everything", { allow: rights });
    await backend.must("PUT /v1/rights-profiles/nothing", { deny: rights });
    await backend.must("PUT /v1/room-types/class", { roles: [{ name: "teacher", can: ["write"] }] });
    const audience = { name: "audience", can: ["write", "reply", "react", "attach", "edit", "recall_own"] };
    await backend.must("PUT /v1/room-types/stream", { roles: [audience], watcher_role: "audience" });
    await backend.must("PUT /v1/users/@sam", {});
    await this.operate("POST /v1/users/@sam/reset-password", { password });

    // Devices only register with this push app. Its URL is a reserved local port, so no notification leaves.
    const file = `${this.node.dataDir}/apns.p8`;
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    writeFileSync(file, privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
    await this.node.parleyctl("push", "add", "ios", "--apns", file, "--key-id", "KEY4567890", "--team", "TEAM567890",
      "--topic", "org.example.chat", "--url", `https://127.0.0.1:${await takePort()}`);
  }
}
