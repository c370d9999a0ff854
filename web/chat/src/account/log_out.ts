import { ignore, within } from "../client.js";
import { account } from "../state/account.js";
import type { Session } from "../state/session.js";
import { confirmAction } from "../ui/dialog.js";
import { t } from "./texts.js";

/** A logout waits no longer for the node's list of the devices with keys. */
const patienceMs = 10_000;

/** Logs out. It warns first if the user may have no other device with keys. */
export async function logOut({ keys, online }: Session): Promise<void> {
  if (keys.present === false)
    return account.signOut();
  const status = online && await within(patienceMs, keys.sealing().then(sealing => sealing.keys()).catch(ignore));
  if (status && !status.lastDevice)
    return account.signOut();
  const text = t(status ? "lastDevice" : "maybeLastDevice");
  confirmAction({ title: t("logOut"), text, action: () => account.signOut() });
}
