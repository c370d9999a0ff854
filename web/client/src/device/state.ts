// The state of a device's connection.

import type { ErrorCode } from "../wire/errors.js";

export interface State {
  name: "connecting" | "online" | "offline" | "refused";
  text: string;
  /** Online: the address of the node. */
  url?: string;
  /** Offline: seconds until the next attempt. */
  retryIn?: number;
  /** Offline or refused: the reason. */
  code?: ErrorCode;
  /** Offline or refused: the node has logged this device out. Writes are refused until a login succeeds. */
  revoked?: true;
  /** @internal Online: the leading tab has the option `sealing`. */
  seals?: true;
  /** @internal Online: the node and the leading tab have the feature `compact`. */
  compact?: boolean;
  /** @internal Online: the same for the feature `channels`. */
  channels?: true;
  /** @internal Online: the `resets` of the identity, for a tab that has missed the event. */
  resets?: number;
}

export const connecting: State = { name: "connecting", text: "connecting" };
