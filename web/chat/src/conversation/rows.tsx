import { h, type VNode } from "preact";
import { useState } from "preact/hooks";

import { isSilent, type Shown } from "../client.js";
import { MessageRow } from "../message/row.js";
import type { Room } from "../state/room.js";
import { useSession, type Task } from "../state/session.js";
import { dayOf } from "../texts/format.js";
import { textsVersion } from "../texts/index.js";
import { useSurface } from "../ui/surface.js";

const groupGapUs = 5 * 60e6;

/** A message that has disappeared leaves no row, unless a thread hangs on it. */
export const isForPeople = (item: Shown): boolean => item.type !== "tombstone" ? !isSilent(item)
  : item.why === "recalled" && (!item.expired || Boolean(item.replies));

function continues(before: Shown | undefined, message: Shown): boolean {
  return before?.sender === message.sender && before.type !== "event" && message.time - before.time < groupGapUs
    && dayOf(before.time) === dayOf(message.time);
}

interface Options {
  room: Room;
  messages: Shown[];
  /** It begins a group of its own. */
  firstUnread?: Shown;
  /** The seq to which a jump has led. */
  marked?: number;
  inThread?: boolean;
  begin?: (task: Task) => void;
}

/** Returns a row for each message. Together they are one stop for the Tab key. */
export function useRows({ room, messages, firstUnread, marked, inThread, begin }: Options): VNode[] {
  const { chat, people, keys } = useSession();
  const { version } = useSurface();
  const [focusedKey, setFocusedKey] = useState("");
  const focused = messages.find(item => item.key === focusedKey);
  const bySeq = new Map(messages.map(item => [item.seq, item]));
  const wording = [
    textsVersion(), people.version, chat.profiles.size, version, room.conversation.can, room.version, !keys.present,
  ].join();
  return messages.map((message, at) =>
    <MessageRow key={message.key} room={room} message={message} begin={begin} wording={wording} inThread={inThread}
      quoted={message.type === "message" && message.reply_to ? bySeq.get(message.reply_to) : undefined}
      grouped={message !== firstUnread && !(inThread && at === 1) && continues(messages[at - 1], message)}
      marked={Boolean(marked) && message.seq === marked} focused={message === focused}
      isTabStop={message === (focused ?? messages.at(-1))} setFocused={setFocusedKey} />);
}
