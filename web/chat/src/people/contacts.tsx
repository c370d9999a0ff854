import { h } from "preact";

import type { Chat } from "../client.js";
import { dialogOnDemand } from "../parts/on_demand.js";
import { openChat } from "../state/route.js";
import type { Session } from "../state/session.js";
import { t } from "../texts/index.js";
import type { MenuItem } from "../ui/menu.js";
import { attempt, closeOverlays, openOverlay } from "../ui/overlays.js";
import { activeSurface } from "../ui/surface.js";
import { deletedName } from "./names.js";
import { reportItem } from "./report.js";

const AddContact = dialogOnDemand(all => all.AddContact);
const Remark = dialogOnDemand(all => all.Remark);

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
  const [state, blocked] = [people.contacts.get(name)?.state ?? "none", people.isBlocked(name)];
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

export function openAddContact(name?: string): void {
  openOverlay(() => <AddContact name={name} />);
}
