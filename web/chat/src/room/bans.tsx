import { h } from "preact";

import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { listOf, secondsOptions } from "../texts/format.js";
import { Select } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { openOverlay, useClose } from "../ui/overlays.js";
import { t } from "./texts.js";

const [hour, day] = [3600, 86_400];

export function openBan(room: Room, names: string[]): void {
  openOverlay(() => <Ban room={room} names={names} />);
}

export function Ban({ room, names }: { room: Room; names: string[] }) {
  const { people } = useSession();
  const close = useClose();
  const submit = async (value: FormValue) => {
    const seconds = Number(value("seconds"));
    await room.conversation.expel(names, {
      until: seconds && (Date.now() + seconds * 1000) * 1000, reason: value("reason").trim(),
      wipe: Number(value("wipe")),
    });
    close();
  };
  return (
    <Dialog title={t("banWhom", listOf(names.map(name => people.labelOf(name))))}>
      <Form button={t("ban")} danger submit={submit}>
        <Select name="seconds" label={t("banFor")}
          options={secondsOptions("forEver", [hour, day, 7 * day, 30 * day])} />
        <Select name="wipe" label={t("wipe")} options={secondsOptions("nothing", [hour, day, 7 * day, 365 * day])} />
        <Field name="reason" label={t("reason")} hint={t("banReasonHint")} />
      </Form>
    </Dialog>
  );
}
