// The library with its module for sealed conversations, in Node.

import type { Node } from "../../../test/node.js";
import type { User } from "../../../test/users.js";
import { becomes } from "../../../test/wait.js";
import type { Conversation, Options, Said, View } from "../../src/node.js";
import * as sealed from "../../src/sealed.js";
import { Client } from "./clients.js";

export type SealingClient = Client & { sealing: sealed.Sealing; recoveryKey: string };

/** A device that has the module, and no keys yet. */
export async function withoutKeys(node: Node, options?: Partial<Options>, user?: User): Promise<SealingClient> {
  const client = await Client.online(node, { sealing: () => sealed, ...options }, user);
  return Object.assign(client, { sealing: new sealed.Sealing(client.chat), recoveryKey: sealed.newRecoveryKey() });
}

export async function withKeys(node: Node, options?: Partial<Options>): Promise<SealingClient> {
  const client = await withoutKeys(node, options);
  await client.sealing.setUp(client.recoveryKey);
  return client;
}

export async function secondDevice(node: Node, { user, recoveryKey }: SealingClient): Promise<SealingClient> {
  const client = Object.assign(await withoutKeys(node, {}, user), { recoveryKey });
  await client.sealing.setUp(recoveryKey);
  return client;
}

/** The sealed chat of two users, as each of them has it. */
export async function sealChat(one: SealingClient, other: Client): Promise<[Conversation, Conversation]> {
  await one.sealing.seal(one.chat.with(other.name));
  return [one.chat.with(other.name), other.chat.with(one.name)];
}

/** A sealed message as its text, any other one with its protection or the reason why it is unreadable. */
export const lineOf = ({ text, file, protection, unreadable }: Said): string =>
  unreadable ? `(${unreadable.why})` : `${protection === "sealed" ? "" : `(${protection}) `}${text ?? file?.name}`;

export const said = (view: View): Said[] => view.get().filter(x => x.type === "message" && !x.waiting) as Said[];

export const shows = (view: View, lines: string[]): Promise<void> => becomes(() => said(view).map(lineOf), lines);
