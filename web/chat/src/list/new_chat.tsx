import { h } from "preact";

import { ParleyError, type Access } from "../client.js";
import { writeTo } from "../people/contacts.js";
import { cleanName, nameErrors, splitNames } from "../people/names.js";
import { joinRoom } from "../room/join.js";
import { accessOptions } from "../room/rules.js";
import { enterPattern, openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Checkbox, Select, Tabs } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { closeOverlays, toast } from "../ui/overlays.js";

export function NewChat() {
  return (
    <Dialog title={t("newChat")}>
      <Tabs panels={{ person: <WithPerson />, room: <NewRoom />, joinByLink: <JoinByLink /> }} />
    </Dialog>
  );
}

function WithPerson() {
  const { chat } = useSession();
  const submit = async (value: FormValue) => writeTo(chat, (await chat.profile(cleanName(value("name")))).name);
  return (
    <Form button={t("openChat")} errorFields={nameErrors} submit={submit}>
      <Field name="name" label={t("userName")} hint={t("exactName")} required autofocus />
    </Form>
  );
}

function NewRoom() {
  const { chat } = useSession();
  const submit = async (value: FormValue) => {
    const options = { access: value("access") as Access, live: value("live") !== "" };
    openChat(await chat.createRoom(value("title").trim(), splitNames(value("name")), options));
    closeOverlays();
  };
  return (
    <Form button={t("createRoom")} errorFields={nameErrors} submit={submit}>
      <Field name="title" label={t("title")} required />
      <Field name="name" label={t("members")} hint={t("namesHint")} />
      <Select name="access" label={t("access")} options={accessOptions()} />
      <Checkbox name="live" label={t("liveRoom")} hint={t("liveHint")} />
    </Form>
  );
}

function JoinByLink() {
  const { chat } = useSession();
  const submit = async (value: FormValue) => {
    const link = value("link").trim();
    const [, id, code] = enterPattern.exec(link) ?? /([\da-f]{32})$/.exec(link) ?? [];
    if (!id)
      throw new ParleyError("unknown_conversation", "no room in the link");
    if (await joinRoom(chat, id, code) === "asked")
      toast(t("joinAsked"));
    else
      openChat(chat.conversation(id));
    closeOverlays();
  };
  return (
    <Form button={t("joinRoom")} errorFields={{ unknown_conversation: "link" }} submit={submit}>
      <Field name="link" label={t("roomLink")} required />
    </Form>
  );
}
