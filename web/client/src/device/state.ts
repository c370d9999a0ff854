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
  /** @internal Online: the leading tab has the option `sealing`. */
  seals?: true;
}

export const connecting: State = { name: "connecting", text: "connecting" };
