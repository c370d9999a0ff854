// The library in Node, behind a proxy of its own.

import type { Node } from "../../../test/node.js";
import { Proxy } from "../../../test/proxy.js";
import { defer } from "../../../test/suite.js";
import { User } from "../../../test/users.js";
import { becomes } from "../../../test/wait.js";
import { connect, memory, type Chat, type Options, type State, type View } from "../../src/node.js";
import { transport } from "./transports.js";

export const texts = (view: View): string[] => view.get().map(x => x.text ?? x.type);

export class Client {
  chat!: Chat;
  logins = 0;
  readonly name: string;
  readonly store = memory();
  readonly received: unknown[] = [];

  constructor(readonly user: User, readonly proxy: Proxy, readonly options?: Partial<Options>) {
    this.name = user.name;
    this.open();
    defer(() => this.chat.close());
  }

  static async online(node: { url: string }, options?: Partial<Options>, user?: User): Promise<Client> {
    const port = Number(new URL(node.url).port);
    const client = new Client(user ?? await User.create(node), await new Proxy(port).start(), options);
    await client.is("online");
    return client;
  }

  open(): void {
    const login = () => {
      ++this.logins;
      return { jwt: this.user.jwt };
    };
    this.chat = connect(this.proxy.url,
      { user: this.name, store: this.store, login, socket: transport, ...this.options });
    this.chat.on("message", message => this.received.push(message.text));
  }

  is(state: State["name"]): Promise<void> {
    return becomes(() => this.chat.state.name, state);
  }
}

export const pair = (node: Node): Promise<[Client, Client]> => Promise.all([Client.online(node), Client.online(node)]);
