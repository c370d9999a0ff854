import { h } from "preact";
import { useState } from "preact/hooks";

import { t } from "../account/texts.js";
import { account } from "../state/account.js";
import { useSession } from "../state/session.js";
import { storage } from "../state/storage.js";
import { Checkbox } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { obstacle } from "./browser.js";
import { webApp } from "./push.js";

/** Shows nothing on a shared computer, or if the node has no app for Web Push. */
export function PushSetting() {
  const { chat, online } = useSession();
  const push = account.push!;
  const { value: state } = useLoad(() => chat.pushState(), [online]);
  const [asking, setAsking] = useState(false);
  const change = (on: boolean) => {
    setAsking(on);
    void (on ? push.turnOn() : push.turnOff()).finally(() => setAsking(false));
  };
  if (!storage.persistent || !(push.chosen || push.failure || (state && webApp(state))))
    return null;
  const why = obstacle();
  return (
    <div>
      <Checkbox label={t("push")} hint={t(why ? `error_${why}` : "pushHint")} disabled={Boolean(why)}
        checked={asking || push.chosen} change={change} />
      <ErrorLine error={push.failure} />
    </div>
  );
}
