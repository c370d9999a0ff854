// The menu items for reports, blocks, and what a moderator may do about an author.

import { useEffect, useRef, useState, type ReactElement } from "react";
import { Pressable, StyleSheet, TextInput, View } from "react-native";

import type { Conversation, Reason } from "../../../client/src/index.js";
import { deletedName, inBackground, type ChatState, type Room } from "../../../client/src/internal.js";
import { isMuted } from "../../../client/src/list.js";
import { useLook } from "../look/look.js";
import { duration, errorText, mayActOn, reportReasons, t } from "../shared.js";
import { useChatState } from "../state.js";
import { layout } from "../ui/controls.js";
import { useToast, whileOnline } from "../ui/screen.js";
import { Confirm, mutePage, type Choose, type MenuItem, type Page } from "../ui/sheet.js";
import { Words } from "../ui/words.js";

type Send = (reason: Reason, text: string) => Promise<void>;

const [hour, day] = [3600, 86_400];

export function reportItem(subject: "reportMessage" | "reportRoom" | "reportPerson", send: Send, sealed = false):
  MenuItem {
  const disclosure = sealed ? `\n\n${t(subject === "reportMessage" ? "discloses_message" : "discloses_chat")}` : "";
  return { icon: "alert", label: t(subject), opens: {
    title: t(subject), text: t("reportLead") + disclosure, content: choose => <Report send={send} choose={choose} />,
  } };
}

export function blockItem(state: ChatState, user: string): MenuItem | false {
  const { chat, people } = state;
  if (user === chat.user || user === deletedName)
    return false;
  const change = (what: "block" | "unblock") => () => whileOnline(chat, () => chat.changeContact(user, what));
  return people.isBlocked(user) ? { icon: "check", label: t("unblock"), run: change("unblock") }
    : state.may("block")
      && { icon: "hide", label: t("block"), danger: true, run: change("block"), success: t("error_blocked") };
}

export function moderationItems({ people }: ChatState, room: Room, author: string): NonNullable<Page["items"]> {
  const change = async (what: Parameters<Conversation["changeMembers"]>[1]) => {
    await whileOnline(room.chat, () => room.conversation.changeMembers([author], what));
    inBackground(room.load()); // Only a user who sees the room's log gets a push.
  };
  const mute = (muted_until: number | "forever") => change({ muted_until });
  const name = people.nameOf(author);
  const member = room.members.find(each => each.name === author);
  const isBanned = room.banned.some(each => each.name === author);
  // A large room loads only its first members, and the bans need `see_log`. In doubt the menu has both directions.
  const mayBeMuted = member ? isMuted(member) : !isBanned && room.members.length < (room.details?.total ?? 0);
  const mayBeBanned = isBanned || (!member && !room.may("see_log"));
  return mayActOn(room, author) ? [
    room.may("mute") && !isMuted(member) && !isBanned
      && { icon: "mute", label: t("muteAuthor"), opens: mutePage(name, mute, t("authorMuted")) },
    room.may("mute") && mayBeMuted && { icon: "bell", label: t("unmuteMember"), run: () => mute(0) },
    room.may("ban") && !isBanned && { icon: "ban", label: t("banAuthor"), danger: true, opens: {
      title: t("banWhom", name), content: choose => <Ban room={room} user={author} choose={choose} />,
    } },
    room.may("ban") && mayBeBanned && { icon: "check", label: t("unban"), run: () => change({ change: "unban" }) },
  ] : [];
}

/** It stays open until the node has the report, so that a failure loses no text. */
function Report({ send, choose }: { send: Send; choose: Choose }): ReactElement {
  const [{ chat }, { colors, isRtl }, toast] = [useChatState(), useLook(), useToast()];
  const [[reason, setReason], [text, setText]] = [useState<Reason>(), useState("")];
  const [[isSending, setSending], [failure, setFailure]] = [useState(false), useState("")];
  const isOpen = useRef(false);
  useEffect(() => {
    isOpen.current = true;
    return () => void (isOpen.current = false);
  }, []);
  const submit = () => {
    setSending(true);
    setFailure("");
    void whileOnline(chat, () => send(reason!, text.trim())).then(() => {
      if (isOpen.current)
        choose({});
      toast(t("reported"));
    }, error => (isOpen.current ? setFailure : toast)(errorText(error))).then(() => setSending(false));
  };
  return <>
    <Choice label={t("reason")} value={reason} onChange={setReason}
      options={reportReasons.map(each => [each, t(`reason_${each}`)])} />
    <TextInput multiline maxLength={300} aria-label={t("reportText")} placeholder={t("reportText")}
      placeholderTextColor={colors.faint} value={text} onChangeText={setText}
      style={[styles.field, { color: colors.text, backgroundColor: colors.surface },
        !text && { textAlign: isRtl ? "right" : "left" }]} />
    {!!failure && <Words role="alert" size="medium" tone="danger" style={styles.failure}>{failure}</Words>}
    <Confirm choose={choose} disabled={!reason || isSending} item={{ label: t("sendReport") }} onConfirm={submit} />
  </>;
}

function Ban({ room, user, choose }: { room: Room; user: string; choose: Choose }): ReactElement {
  const [[seconds, setSeconds], [wipe, setWipe]] = [useState(0), useState(0)];
  const periods = (zero: string) => [0, hour, day, 7 * day].map((x): [number, string] => [x, x ? duration(x) : zero]);
  const run = () => whileOnline(room.chat,
    () => room.conversation.expel([user], { until: seconds && room.chat.now() + seconds * 1e6, wipe }));
  return <>
    <Choice label={t("banFor")} value={seconds} onChange={setSeconds} options={periods(t("forEver"))} />
    <Choice label={t("wipe")} value={wipe} onChange={setWipe} options={periods(t("nothing"))} />
    <Confirm choose={choose} item={{ label: t("ban"), danger: true, run, success: t("banned") }} />
  </>;
}

function Choice<Value>({ label, value, options, onChange }:
  { label: string; value: Value | undefined; options: [Value, string][]; onChange: (value: Value) => void }) {
  const { colors } = useLook();
  return (
    <View role="radiogroup" aria-label={label} style={styles.choice}>
      <Words size="small" bold tone="faint">{label}</Words>
      <View style={styles.options}>
        {options.map(([each, text]) => (
          <Pressable key={text} role="radio" aria-checked={each === value} onPress={() => onChange(each)} hitSlop={4}
            style={[layout.centre, styles.option, { backgroundColor: colors[each === value ? "accent" : "surface"] }]}>
            <Words size="medium" tone={each === value ? "onAccent" : "text"}>{text}</Words>
          </Pressable>
        ))}
      </View>
    </View>
  );
}

const styles = StyleSheet.create({
  choice: { gap: 8, paddingHorizontal: 20, paddingVertical: 10 },
  failure: { paddingHorizontal: 20, paddingTop: 10 },
  options: { flexDirection: "row", flexWrap: "wrap", gap: 8 },
  option: { minHeight: 38, paddingHorizontal: 14, borderRadius: 19 },
  field: { minHeight: 72, marginHorizontal: 20, marginTop: 4, padding: 12, borderRadius: 14, fontSize: 16,
    textAlignVertical: "top" },
});
