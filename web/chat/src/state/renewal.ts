// Renews a login that has ended, by a visit to the operator's sign-in page. That page returns to #jwt/TOKEN.

import { t } from "../account/texts.js";
import type { Chat } from "../client.js";
import { redraw } from "./redraw.js";
import type { Session } from "./session.js";
import { storage } from "./storage.js";

/** After a visit that brought no login, only the user starts another within this time. That prevents a loop. */
const pauseMs = 10 * 60_000;
/** The page does not leave in the middle of a sentence. */
const idleMs = 3000;

let lastInput = -Infinity;
addEventListener("input", () => lastInput = performance.now(), true);

/** Whether the chat needs a new login, although nobody has logged its device out. */
export const hasEnded = ({ name, code, revoked }: Chat["state"]): boolean =>
  name === "refused" && !revoked && ["login_first", "wrong_credentials", "name_taken"].includes(code!);

/** Leaves as soon as that loses nothing. Drafts and the outbox are stored. `reason` is an error code. */
export function startRenewal(session: Session, url: string, reason: string): void {
  const { chat } = session;
  const leave = async () => {
    storage.set("renewal", `${Date.now()}`);
    storage.set("returnTo", location.hash);
    await chat.saved();
    location.assign(url);
  };
  const renewal = session.renewal = { reason, label: () => t("signIn"), start: () => void leave() };
  const check = () => {
    if (session.renewal !== renewal || !hasEnded(chat.state))
      return;
    const wouldLose = session.hasUnsavedWork || (chat.store.failed && chat.outbox.entries.size > 0);
    const isPaused = Math.abs(Date.now() - Number(storage.get("renewal"))) < pauseMs;
    if (wouldLose || isPaused || document.hidden || !navigator.onLine || performance.now() - lastInput < idleMs)
      setTimeout(check, 500);
    else
      renewal.start();
  };
  check();
  redraw();
}
