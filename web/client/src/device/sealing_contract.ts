// What the core and the entry parley-chat/sealed give each other. The core has no ciphers, and loads them on demand.

import type { Answers } from "../wire/json.js";
import type { Content, Revision, Said, SealedBody, Requests } from "../wire/types.js";

/** All that the rules of sealing use of the world. */
export interface Port {
  /** Rejects with a ParleyError. */
  request<M extends keyof Answers>(member: M, fields: Requests[M]): Promise<Answers[M]>;
  /** The rows whose keys begin with `prefix`. Rejects if the store has failed. */
  read(prefix: string): Promise<unknown[]>;
  /** Saves all rows or none, and rejects if it saved none. An undefined value deletes its row. */
  save(rows: Record<string, unknown>): Promise<void>;
  /** Milliseconds since 1970 by the node's clock. */
  now(): number;
  /** The features of the node. A core of release 0.3.0 does not tell them. */
  features?(): string[];
  /** Keys, identities or groups have changed. With `reopen`, messages that were read may now read differently. */
  changed(reopen: boolean): void;
}

export interface Address {
  conversation: string;
  /** The other user of a direct chat. */
  peer?: string;
}

/** The part of a device's keys that the core uses. `Sealer` implements it, and documents the members. */
export interface SealerServices {
  write(address: Address, content: Content, target: number): Promise<SealedBody>;
  membersAmong(address: Address, names: string[]): Promise<string[]>;
  wholeEdit(conversation: string, target: number, edit: Content): Promise<Content>;
  read<T extends Said | Revision>(record: T): Promise<T>;
  secrets(conversation: string, seqs: number[]): Promise<Requests["report"]["secrets"]>;
  keys(): Promise<unknown>;
  upkeep(): Promise<void>;
}

/** The exports of parley-chat/sealed that the core calls. */
export interface SealingModule {
  openSealer(user: string, port: Port): Promise<SealerServices>;
  sealFile(plain: Blob, lazy?: boolean): Promise<{ key: string; cipher: Blob }>;
  openFile(file: { key?: string; sha256: string; type: string }, cipher: Blob): Promise<Blob>;
}
