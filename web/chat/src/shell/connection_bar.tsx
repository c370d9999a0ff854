import { h } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";

import { useSession } from "../state/session.js";
import { errorText, t } from "../texts/index.js";
import { Replaceable } from "../ui/replaceable.js";

/** These causes get a sentence of their own. All others are "offline". */
const explained = ["kicked", "overloaded", "too_many_connections", "too_many_devices", "kind_online", "storage_full"];
/** A connection that is made within this time shows no bar. */
const graceSeconds = 2;

export function ConnectionBar() {
  const session = useSession();
  const { chat, chat: { state }, online } = session;
  const renewal = state.name === "refused" ? session.renewal : undefined;
  const since = useMemo(() => performance.now(), [state.name]);
  const seconds = Math.floor((performance.now() - since) / 1000);
  const [, tick] = useState({});
  useEffect(() => {
    const timer = online ? undefined : setInterval(() => tick({}), 250);
    return () => clearInterval(timer);
  }, [online]);

  // The sentence stays during each new try, so screen readers announce it once.
  const sentence = useRef("");
  if (state.name === "connecting")
    sentence.current ||= seconds < graceSeconds ? "" : t("offline");
  else if (renewal ?? state.code === "name_taken")
    sentence.current = errorText({ code: renewal?.reason ?? "other_owner" });
  else if (state.name === "refused" || explained.includes(state.code ?? ""))
    sentence.current = errorText(state);
  else
    sentence.current = online ? "" : t("offline");

  const retry = renewal?.start ?? (() => chat.reconnect());
  return sentence.current ? (
    <div class="connection">
      <Replaceable part="error" data={() => ({ reason: "connection" as const, text: sentence.current, retry })}>
        <span role="alert">{sentence.current}</span>
        {state.name !== "refused" && <span class="countdown">
          {state.name === "offline" ? t("retryIn", Math.max(1, (state.retryIn ?? 0) - seconds)) : t("connecting")}
        </span>}
        <button class="link" onClick={retry}>
          {renewal?.label() ?? t(state.name === "refused" ? "useHere" : "retryNow")}
        </button>
      </Replaceable>
    </div>
  ) : null;
}
