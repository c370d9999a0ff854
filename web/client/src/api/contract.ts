// The parts of a chat that its conversations and their views use.

import type { Options } from "../device/contract.js";
import type { State } from "../device/state.js";
import type { Tickets } from "../wire/links.js";
import type { UploadServices } from "./attachments.js";
import type { Clock } from "./clock.js";
import type { Outbox } from "./outbox.js";

/** `Chat` implements it, and documents the members. */
export interface ChatServices extends UploadServices {
  readonly user: string;
  readonly userId: string;
  readonly state: State;
  readonly outbox: Outbox;
  readonly clock: Clock;
  readonly sealing: Options["sealing"];
  readonly tickets: Tickets | undefined;
  readonly renewed: ReadonlySet<string>;
  readonly expected: ReadonlyMap<string, Promise<unknown>>;
  readonly cacheLoaded: Promise<unknown>;
  settled(): Promise<boolean>;
  settledSoon(): Promise<boolean>;
  pages<T>(member: string, field: string, fields: object, page?: string): Promise<T[]>;
  isSealed(conversation: string): Promise<boolean>;
}
