import type { Presence } from "../client.js";
import { dateAndTime } from "../texts/format.js";
import { t } from "../texts/index.js";

/** Users who hide their presence look offline without a time, so that case shows nothing. */
export function describePresence(presence: Presence | undefined): string {
  if (presence && presence.state !== "offline")
    return t(presence.state);
  return presence?.last_seen ? t("lastSeen", dateAndTime(presence.last_seen)) : "";
}
