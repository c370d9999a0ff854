// ada's device in a history: a library with its store, its network and its open views.

import assert from "node:assert/strict";

import type { User } from "../../../web/test/users.js";
import { eventually } from "../../../web/test/wait.js";
import type { Adapters } from "../adapter.js";
import { Client } from "../client.js";
import { FrameProxy } from "../frame_proxy.js";
import { TokenBackend } from "../token_backend.js";
import type { Conversation, World } from "./world.js";

export interface Settings {
  shortTokens: boolean;
  maxBacklog?: number;
}

export const tokenSeconds = 3600;

export class Phone {
  /** The conversations whose views stay open between steps. */
  readonly views = new Set<Conversation>();
  /** The conversations whose beginning the cache may lack, because the phone was logged out. */
  readonly uncached = new Set<Conversation>();
  /** The root of a thread that the cache must have, because the last check has shown it. */
  readonly threads = new Map<Conversation, number>();
  #user: User;

  private constructor(readonly client: Client, readonly settings: Settings, readonly backend: TokenBackend) {
    this.#user = client.user;
  }

  static async create(world: World, adapters: Adapters, settings: Settings): Promise<Phone> {
    const proxy = await new FrameProxy(Number(new URL(world.node.url).port)).start();
    const issue = (device: string) =>
      world.node.backend.issueToken(`@${phone.#user.name}`, { device, seconds: tokenSeconds });
    const backend = await new TokenBackend(issue, proxy).start();
    const phone: Phone = new Phone(new Client(adapters, world.ada, proxy), settings, backend);
    return phone;
  }

  get proxy(): FrameProxy {
    return this.client.proxy;
  }

  /** Starts the app, with no view open. */
  async open(user = this.client.user): Promise<void> {
    this.#user = user;
    const credentials = this.settings.shortTokens ? { tokens: this.backend.url } : { jwt: user.jwt };
    this.client.opening = { user: user.name, max_backlog: this.settings.maxBacklog, ...credentials };
    this.views.clear();
    await this.client.open();
  }

  /** Gives the phone a network, and waits until it is logged in or its network is gone again. */
  async connect(): Promise<void> {
    const { client, proxy } = this;
    proxy.down = false;
    await client.call("network", {});
    await eventually(() => assert.ok(proxy.down || client.state?.name === "refused"
      || (client.state?.name === "online" && proxy.loggedIn), "the phone does not log in"));
    assert.notEqual(client.state?.name, "refused", `the chat has ended with ${client.state?.code}`);
  }

  async end(reuse: boolean): Promise<void> {
    await this.client.end(reuse);
    this.backend.stop();
  }
}
