import { h } from "preact";
import { useState } from "preact/hooks";

import { t } from "../account/texts.js";
import type { QuietHours } from "../client.js";
import { useSession } from "../state/session.js";
import { Checkbox } from "../ui/controls.js";
import { useLoad } from "../ui/hooks.js";
import { attempt } from "../ui/overlays.js";

type Hours = Pick<Required<QuietHours>, "from" | "to">;

/** They apply to all of the user's devices. Shows nothing if the node sends no push notifications. */
export function QuietHoursSetting() {
  const { chat, online } = useSession();
  const { value: state } = useLoad(() => chat.pushState(), [online]);
  const [changed, setChanged] = useState<{ hours?: Required<QuietHours> }>();
  if (!state?.apps.length)
    return null;
  const hours = changed ? changed.hours : state.quiet_hours as Required<QuietHours> | undefined;
  const save = (times?: Hours) => {
    const next = times && { ...times, zone: Intl.DateTimeFormat().resolvedOptions().timeZone };
    setChanged({ hours: next });
    attempt(chat.setQuietHours(next).catch((error: unknown) => {
      setChanged(changed);
      throw error;
    }));
  };
  const time = (name: keyof Hours) => (
    <label class="field control">
      {t(`quiet_${name}`)}
      <input type="time" required value={hours![name]}
        onChange={({ currentTarget: { value } }) => value && save({ ...hours!, [name]: value })} />
    </label>
  );
  return (
    <div>
      <Checkbox label={t("quietHours")} hint={t("quietHoursHint")} checked={hours !== undefined}
        change={on => save(on ? { from: "22:00", to: "07:00" } : undefined)} />
      {hours && <div class="quiet-hours">{time("from")}{time("to")}<small><bdi>{hours.zone}</bdi></small></div>}
    </div>
  );
}
