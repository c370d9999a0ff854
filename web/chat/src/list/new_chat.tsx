import { h } from "preact";
import { useState } from "preact/hooks";

import { t } from "../account/texts.js";
import { ParleyError, type Access } from "../client.js";
import { writeTo } from "../people/contacts.js";
import { cleanName, nameErrors } from "../people/names.js";
import { PeopleField, PersonButton, pickedNames, usePeopleSuggestions } from "../people/picker.js";
import { joinRoom } from "../state/room.js";
import { enterPattern, openChat } from "../state/route.js";
import { useSession, type Session } from "../state/session.js";
import { accessOptions } from "../texts/format.js";
import { Checkbox, LongList, Select, Tabs } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { IconButton } from "../ui/icon.js";
import { moveFocus } from "../ui/keyboard.js";
import { closeOverlays, openOverlay, toast } from "../ui/overlays.js";

export const openNewChat = (): void => openOverlay(() => <NewChat />);

export const mayStartChat = (session: Session): boolean => session.may("begin_chats") || session.may("create_rooms");

/** Every user gets it, because an invite link needs no right. */
export function NewChatButton() {
  return <IconButton icon="plus" label={t("newChat")} onClick={openNewChat} />;
}

function NewChat() {
  const session = useSession();
  return (
    <Dialog title={t("newChat")}>
      <Tabs panels={{
        person: session.may("begin_chats") && <WithPerson />,
        room: session.may("create_rooms") && <NewRoom />,
        joinByLink: <JoinByLink />,
      }} />
    </Dialog>
  );
}

function WithPerson() {
  const { chat } = useSession();
  const submit = async (value: FormValue) => writeTo(chat, (await chat.profile(cleanName(value("name")))).name);
  const [filter, setFilter] = useState("");
  const suggestions = usePeopleSuggestions(filter);
  return (
    <div class="stack picker" onKeyDown={event => moveFocus(event, "input, .row")}>
      <Form inline button={t("openChat")} errorFields={nameErrors} submit={submit}>
        <Field name="name" label={t("findPerson")} required autofocus
          onInput={event => setFilter((event.target as HTMLInputElement).value)} />
      </Form>
      {suggestions.length === 0 && <small>{t("exactName")}</small>}
      <LongList items={suggestions}
        row={name => <PersonButton key={name} user={name} pick={() => writeTo(chat, name)} />} />
    </div>
  );
}

function NewRoom() {
  const session = useSession();
  const { chat, server } = session;
  const [sealed, setSealed] = useState(false);
  const maySeal = ["sealing", "readers"].every(feature => server.features.includes(feature));
  const submit = async (value: FormValue) => {
    const live = value("live") !== "";
    const history = value("history") && !live ? "shared" as const : undefined;
    const options = { access: value("access") as Access, live, history, ...sealed && { sealed } };
    openChat(await chat.createRoom(value("title").trim(), pickedNames(value), options));
    closeOverlays();
  };
  return (
    <Form button={t("createRoom")} errorFields={nameErrors} submit={submit}>
      <Field name="title" label={t("title")} required />
      {session.may("invite") && <PeopleField label={t("members")} eager />}
      <Select name="access" label={t("access")} options={accessOptions()} />
      {maySeal && <Checkbox label={t("encrypted")} hint={t("sealedRoomHint")} checked={sealed} change={setSealed} />}
      {!sealed && <Checkbox name="history" label={t("shareHistory")} />}
      {!sealed && <Checkbox name="live" label={t("liveRoom")} hint={t("liveHint")} />}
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
