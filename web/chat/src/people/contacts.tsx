import { Fragment, h } from "preact";

import type { Chat, Contact } from "../client.js";
import { openChat } from "../state/route.js";
import { useSession, type Session } from "../state/session.js";
import { t } from "../texts/index.js";
import { Button, Empty, LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form } from "../ui/form.js";
import { IconButton } from "../ui/icon.js";
import { openMenu, pointOf, type MenuItem } from "../ui/menu.js";
import { attempt, closeOverlays, openOverlay, toast, useClose } from "../ui/overlays.js";
import { activeSurface } from "../ui/surface.js";
import { PersonRow } from "./avatar.js";
import { cleanName, deletedName, nameErrors } from "./names.js";
import { reportItem } from "./report.js";

export function Contacts() {
  const session = useSession();
  const { people } = session;
  const groups = (["asked", "contact", "asking", "blocked"] as const)
    .map(name => ({ name, contacts: people.group(name) })).filter(group => group.contacts.length > 0);
  return (
    <Dialog title={t("contacts")}>
      {session.may("begin_chats")
        && <Button icon="plus" label={t("addContact")} action={() => openOverlay(() => <AddContact />)} />}
      {groups.length === 0 && <Empty text={t("noContacts")} />}
      {groups.map(({ name, contacts }) => <div key={name}>
        <h3>{t(`group_${name}`)}</h3>
        <LongList items={contacts} row={contact => <ContactRow key={contact.name} contact={contact} />} />
      </div>)}
    </Dialog>
  );
}

function ContactRow({ contact: { name, state, greeting, blocked } }: { contact: Contact }) {
  const session = useSession();
  const { chat } = session;
  return (
    <PersonRow user={name} note={state === "contact" ? "" : greeting}>
      {state === "asked" && <>
        <IconButton icon="check" label={t("accept")} onClick={() => attempt(chat.changeContact(name, "accept"))} />
        <IconButton icon="close" label={t("refuse")} onClick={() => attempt(chat.changeContact(name, "reject"))} />
      </>}
      {state === "contact" && !blocked && mayWriteTo(session, name)
        && <IconButton icon="chat" label={t("sendMessage")} onClick={() => writeTo(chat, name)} />}
      <IconButton icon="more" label={t("actionsFor", session.people.labelOf(name))}
        onClick={event => openMenu(pointOf(event), () => contactItems(session, name))} />
    </PersonRow>
  );
}

/** An element that shows one conversation has no room for another. */
export function opensChats(): boolean {
  return activeSurface()?.layout !== "chat";
}

/** A chat that exists needs no right. */
export function mayWriteTo(session: Session, name: string): boolean {
  return session.may("begin_chats") || session.chat.with(name).info !== undefined;
}

export function writeTo(chat: Chat, name: string): void {
  closeOverlays();
  openChat(chat.with(name));
}

export function contactItems(session: Session, name: string): MenuItem[] {
  const { chat, people } = session;
  const { state = "none", blocked = false } = people.contacts.get(name) ?? {};
  const change = (what: Parameters<Chat["changeContact"]>[1]) => () => attempt(chat.changeContact(name, what));
  return name === chat.user || name === deletedName ? [] : [
    state === "none" && !blocked && session.may("begin_chats") && ["plus", t("addContact"), () => openAddContact(name)],
    state === "asking" && ["close", t("withdraw"), change("withdraw")],
    state === "contact" && ["edit", t("remark"), () => openOverlay(() => <Remark name={name} />)],
    state === "contact" && ["trash", t("removeContact"), change("remove")],
    blocked ? ["check", t("unblock"), change("unblock")] : session.may("block") && ["ban", t("block"), change("block")],
    reportItem("reportPerson", (reason, text) => chat.report(name, reason, text)),
  ];
}

export function openAddContact(name: string): void {
  openOverlay(() => <AddContact name={name} />);
}

function AddContact({ name }: { name?: string }) {
  const { chat } = useSession();
  const close = useClose();
  return (
    <Dialog title={t("addContact")}>
      <Form button={t("sendRequest")} errorFields={nameErrors} submit={async value => {
        await chat.changeContact(cleanName(value("name")), "request", value("greeting"));
        close();
        toast(t("requestSent"));
      }}>
        <Field name="name" label={t("userName")} defaultValue={name} required autofocus />
        <Field name="greeting" label={t("greeting")} />
      </Form>
    </Dialog>
  );
}

function Remark({ name }: { name: string }) {
  const { chat, people } = useSession();
  const close = useClose();
  return (
    <Dialog title={t("remark")}>
      <Form button={t("save")} submit={value => chat.changeContact(name, "remark", value("remark").trim()).then(close)}>
        <Field name="remark" label={t("remarkFor", people.labelOf(name))} hint={t("remarkHint")}
          defaultValue={people.contacts.get(name)?.remark} autofocus />
      </Form>
    </Dialog>
  );
}
