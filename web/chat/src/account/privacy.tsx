import { Fragment, h } from "preact";

import type { Audience, Chat, Visibility } from "../client.js";
import { useSession } from "../state/session.js";
import { Checkbox, Select } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { attempt } from "../ui/overlays.js";
import { t } from "./texts.js";

export function PrivacySettings() {
  const session = useSession();
  const { chat, searcher } = session;
  const { value, error, reload } = useLoad(async () => ({
    ...await chat.privacy(), visibility: (await chat.request("ask_presence", { names: [] })).visibility as Visibility,
    mayBeListed: session.may("change_profile") && await searcher.hasDirectory(chat),
  }));
  if (!value)
    return <ErrorLine error={error} />;
  const save = (request: Promise<unknown>) => attempt(request.finally(reload), t("saved"));
  const set = (what: Parameters<Chat["setPrivacy"]>[0]) => save(chat.setPrivacy(what));
  const options: [Audience, string][] =
    [["everybody", t("everyone")], ["contacts", t("contacts")], ["nobody", t("nobody")]];
  return <>
    <Select label={t("visibility")} value={value.visibility}
      options={[["everyone", t("everyone")], ["contacts", t("contacts")], ["nobody", t("nobody")]]}
      change={visibility => save(chat.request("set_presence", { visibility }))} />
    <Select label={t("whoWrites")} value={value.write} options={options} change={write => set({ write })} />
    <Select label={t("whoAdds")} value={value.add} options={options} change={add => set({ add })} />
    <Select label={t("whoMentions")} value={value.mention} options={options} change={mention => set({ mention })} />
    <Checkbox label={t("receipts")} hint={t("receiptsHint")} checked={value.receipts}
      change={receipts => set({ receipts })} />
    {value.mayBeListed && <Checkbox label={t("listed")} hint={t("listedHint")} checked={value.listed ?? false}
      change={listed => set({ listed })} />}
  </>;
}
