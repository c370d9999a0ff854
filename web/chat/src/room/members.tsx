import { Fragment, h } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";

import { isMuted, type Conversation, type Member, type Permission } from "../client.js";
import { PersonRow } from "../people/avatar.js";
import { contactItems, mayWriteTo, opensChats, writeTo } from "../people/contacts.js";
import { PeopleField, pickedNames } from "../people/picker.js";
import { inBackground } from "../state/background.js";
import { rankOf, type Room } from "../state/room.js";
import { useSession, type Session } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { Button, LongList, matches, SearchBox } from "../ui/controls.js";
import { confirmAction } from "../ui/dialog.js";
import { Form } from "../ui/form.js";
import { useSettled } from "../ui/hooks.js";
import { IconButton } from "../ui/icon.js";
import { openMenu, openMuteMenu, pointOf, type MenuItem, type Point } from "../ui/menu.js";
import { attempt } from "../ui/overlays.js";
import { openBan } from "./bans.js";
import { mayOutrank } from "./ranks.js";
import { t } from "./texts.js";

const foundAtOnce = 50;

function change(room: Room, name: string, what: Parameters<Conversation["changeMembers"]>[1]): void {
  attempt(room.conversation.changeMembers([name], what));
}

export function Invitations({ room }: { room: Room }) {
  return <>
    {room.may("invite") && <NamesForm label={t("inviteByName")} button={t("invite")} except={room.members}
      submit={names => room.conversation.invite(names).then(() => room.load())} />}
    {room.invited.length > 0 && <div>
      <h3>{t("invited")}</h3>
      <LongList items={room.invited} row={({ name }) => <PersonRow key={name} user={name} />} />
    </div>}
  </>;
}

export function Members({ room }: { room: Room }) {
  const session = useSession();
  const { chat, people } = session;
  const [filter, setFilter] = useState("");
  const { total } = room.details!;
  const prefix = useSettled(filter.trim());
  useLayoutEffect(() => room.showMembers(), []);
  useEffect(() => prefix ? inBackground(room.searchMembers(prefix, foundAtOnce)) : undefined, [prefix]);
  const found = prefix ? room.found.filter(x => !room.members.some(y => y.name === x.name)) : [];
  const members = [...room.members, ...found].filter(({ name }) => matches(filter, name, people.cachedName(name)))
    .sort((a, b) => rankOf(b) - rankOf(a) || a.name.localeCompare(b.name));
  const noteOf = (member: Member) =>
    [member.app_role ?? (rankOf(member) > 0 && t(`role_${member.role}`)), isMuted(member) && t("mutedMember")]
      .filter(Boolean).join(" · ");
  return <>
    <h3>{t("memberCount", total)}</h3>
    <SearchBox label={t("searchMembers")} value={filter} change={setFilter} />
    <LongList items={members}
      loadMore={!filter.trim() && room.hasFirstMembers && room.members.length < total
        && (() => attempt(room.loadAllMembers()))}
      row={member =>
        <PersonRow key={member.name} user={member.name} note={noteOf(member)}>
          {member.name !== chat.user && <IconButton icon="more" label={t("actionsFor", people.labelOf(member.name))}
            onClick={event => openMemberMenu(pointOf(event), session, room, member)} />}
        </PersonRow>} />
  </>;
}

function openMemberMenu(at: Point, session: Session, room: Room, member: Member): void {
  openMenu(at, () => memberItems(at, session, room, room.members.find(({ name }) => name === member.name) ?? member));
}

function memberItems(at: Point, session: Session, room: Room, member: Member): MenuItem[] {
  const { name } = member;
  const may = (permission: Permission) => room.may(permission) && mayOutrank(room, name);
  const mayBeAboveAdmins = room.isOwner || Boolean(room.me?.app_role);
  const mayTransfer = room.may("transfer") && !room.details?.managed && member.role !== "owner";
  const isAdmin = member.role === "admin";
  return [
    opensChats() && mayWriteTo(session, name) && ["chat", t("sendMessage"), () => writeTo(session.chat, name)],
    ...contactItems(session, name),
    may("appoint") && mayBeAboveAdmins && ["shield", t(isAdmin ? "dismissAdmin" : "makeAdmin"),
      () => change(room, name, { role: isAdmin ? "member" : "admin" })],
    mayTransfer && ["forward", t("makeOwner"), () => confirmAction({
      title: t("makeOwner"), text: t("ownerWarning", session.people.labelOf(name)),
      action: () => room.conversation.changeRoom({ owner: name }),
    })],
    may("mute") && (isMuted(member) ? ["bell", t("unmuteMember"), () => change(room, name, { muted_until: 0 })]
      : ["mute", t("muteMember"), () => openMuteMenu(at, until => change(room, name, { muted_until: until }))]),
    may("remove") && ["leave", t("kick"), () => attempt(room.conversation.kick([name]))],
    may("ban") && ["ban", t("ban"), () => openBan(room, [name])],
  ];
}

export function Requests({ room }: { room: Room }) {
  return (
    <div>
      <h3>{t("joinRequests")}</h3>
      <LongList items={room.asking} row={({ name }) =>
        <PersonRow key={name} user={name}>
          {room.may("approve") && <>
            <IconButton icon="check" label={t("accept")} onClick={() => change(room, name, { change: "approve" })} />
            <IconButton icon="close" label={t("refuse")} onClick={() => change(room, name, { change: "refuse" })} />
          </>}
        </PersonRow>} />
    </div>
  );
}

export function Bans({ room }: { room: Room }) {
  return <>
    <small>{t("bannedHint")}</small>
    {room.may("ban") && <NamesForm label={t("banByName")} button={t("ban")} except={room.banned}
      submit={names => Promise.resolve(openBan(room, names))} />}
    <LongList items={room.banned} row={({ name, until, reason }) =>
      <PersonRow key={name} user={name}
        note={[until && t("until", dateAndTime(until)), reason].filter(Boolean).join(" · ")}>
        {room.may("ban") && <Button label={t("unban")} action={() => change(room, name, { change: "unban" })} />}
      </PersonRow>} />
  </>;
}

function NamesForm({ label, button, except, submit }:
  { label: string; button: string; except: Member[]; submit: (names: string[]) => Promise<unknown> }) {
  return (
    <Form inline button={button} ready={value => pickedNames(value).length > 0}
      submit={(value, form) => submit(pickedNames(value)).then(() => form.reset())}>
      <PeopleField label={label} except={except} />
    </Form>
  );
}
