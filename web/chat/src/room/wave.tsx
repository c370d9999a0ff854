// Ends a wave of spam: lists the newcomers, and bans those that the admin leaves ticked.

import { h } from "preact";
import { useState } from "preact/hooks";

import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { endWave, findNewcomers, type Newcomer } from "../state/wave.js";
import { clock, duration } from "../texts/format.js";
import { Checkbox, LongList, Select } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine, Form } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { toast, useClose } from "../ui/overlays.js";
import { t } from "./texts.js";

const periods = [300, 600, 1800, 3600, 6 * 3600];

export function Wave({ room }: { room: Room }) {
  const close = useClose();
  const { people: { nameOf } } = useSession();
  const startOf = (seconds: number) => ({ seconds, start: (Date.now() - seconds * 1000) * 1000 });
  const [{ seconds, start }, setPeriod] = useState(() => startOf(600));
  const [choices, setChoices] = useState(new Map<string, boolean>());
  // The list stands still while the admin reads it, and nobody is banned who is not in it.
  const { value, error, reload } =
    useLoad(async () => ({ start, newcomers: await findNewcomers(room, start) }), [start]);
  const newcomers = value?.start === start ? value.newcomers : undefined;
  const isTicked = ({ name, addedBy }: Newcomer) => choices.get(name) ?? !addedBy;
  const ticked = newcomers?.filter(isTicked).map(({ name }) => name) ?? [];

  const submit = async () => {
    await endWave(room, ticked, start);
    const listed = new Set(newcomers!.map(({ name }) => name));
    const more = (await findNewcomers(room, start)).some(({ name }) => !listed.has(name));
    toast(t("waveEnded", ticked.length) + (more ? ` ${t("waveGoesOn")}` : ""));
    return more ? reload() : close();
  };
  const row = (newcomer: Newcomer) => {
    const { name, since, addedBy } = newcomer;
    const facts = [`\u2066@${name}\u2069`, clock(since), addedBy && t("addedBy", nameOf(addedBy))];
    return (
      <li key={name}>
        <Checkbox label={nameOf(name)} hint={facts.filter(Boolean).join(" · ")} checked={isTicked(newcomer)}
          change={checked => setChoices(new Map(choices).set(name, checked))} />
      </li>
    );
  };
  return (
    <Dialog title={t("endWave")}>
      <p>{t("waveWarning")}</p>
      <Form button={t("endWave")} danger submit={submit} ready={() => newcomers !== undefined}>
        <Select label={t("cameWithin")} value={seconds} change={value => setPeriod(startOf(value))}
          options={periods.map(value => [value, duration(value)])} />
        <ErrorLine error={error} />
        <div class="newcomers"><LongList items={newcomers ?? []} row={row} /></div>
        <p role="status">{newcomers && t("waveCount", ticked.length)}</p>
      </Form>
    </Dialog>
  );
}
