// The parts of a chat that its conversations and their views use.

import type { Options } from "../device/contract.js";
import type { SealingModule } from "../device/sealing_contract.js";
import type { State } from "../device/state.js";
import type { NamedBlob, UploadOptions } from "../files/upload.js";
import type { FallbackStore } from "../store/fallback.js";
import type { Answers } from "../wire/json.js";
import type { FileRef, Profile, Requests, Thumbnail } from "../wire/types.js";
import type { Clock } from "./clock.js";
import type { Outbox } from "./outbox.js";

/** `Chat` implements it, and documents the members. */
export interface ChatServices {
  readonly user: string;
  readonly userId: string;
  readonly state: State;
  readonly store: FallbackStore;
  readonly outbox: Outbox;
  readonly clock: Clock;
  readonly sealing: Options["sealing"];
  readonly profiles: ReadonlyMap<string, Profile>;
  settled(): Promise<boolean>;
  request<M extends keyof Answers>(member: M, fields: Requests[M]): Promise<Answers[M]>;
  pages<T>(member: string, field: string, fields: object, page?: string): Promise<T[]>;
  upload(file: NamedBlob, options?: UploadOptions): Promise<FileRef>;
  download(file: Thumbnail): Promise<Blob>;
  sealingModule(): Promise<SealingModule>;
  isSealed(conversation: string): Promise<boolean>;
}
