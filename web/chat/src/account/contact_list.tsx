// The dialog with all contacts. Only the page has it, so it is apart from what the element loads.

import { Fragment, h } from "preact";

import type { Contact } from "../client.js";
import { PersonRow } from "../people/avatar.js";
import { contactItems, mayWriteTo, openAddContact, writeTo } from "../people/contacts.js";
import { useSession } from "../state/session.js";
import { Button, Empty, LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { IconButton } from "../ui/icon.js";
import { openMenu, pointOf } from "../ui/menu.js";
import { attempt } from "../ui/overlays.js";
import { t } from "./texts.js";

export function Contacts() {
  const session = useSession();
  const { people } = session;
  const groups = (["asked", "contact", "asking", "blocked"] as const)
    .map(name => ({ name, contacts: people.group(name) })).filter(group => group.contacts.length > 0);
  return (
    <Dialog title={t("contacts")}>
      {session.may("begin_chats")
        && <Button icon="plus" label={t("addContact")} action={() => openAddContact()} />}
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
