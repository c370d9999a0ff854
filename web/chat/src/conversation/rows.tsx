import { h, type VNode } from "preact";
import { useState } from "preact/hooks";

import type { Conversation, Said, Shown } from "../client.js";
import { MessageRow } from "../message/row.js";
import type { Room } from "../state/room.js";
import { useSession, type Task } from "../state/session.js";
import { textsVersion } from "../texts/index.js";
import { useSurface, type Surface } from "../ui/surface.js";
import { continues } from "./grouping.js";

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

/** The class of a list of rows. It makes room for avatars beside the messages. */
export const listClass = ({ messageStyle }: Surface, { peer }: Conversation): string =>
  messageStyle === "flat" || (messageStyle === "bubbles" && !peer) ? "with-authors" : "";

/** Returns a row for each message. Together they are one stop for the Tab key. */
export function useRows({ room, messages, firstUnread, marked, inThread, begin }: Options): VNode[] {
  const { chat, people, keys } = useSession();
  const { version, messageStyle } = useSurface();
  const [focusedKey, setFocusedKey] = useState("");
  const focused = messages.find(item => item.key === focusedKey);
  const bySeq = new Map(messages.map(item => [item.seq, item]));
  const wording = [
    textsVersion(), people.version, chat.profiles.size, version, room.conversation.can, room.version, !keys.present,
  ].join();
  return messages.map((message, at) =>
    <MessageRow key={message.key} room={room} message={message} begin={begin} wording={wording} inThread={inThread}
      quoted={message.type === "message" && message.reply_to ? bySeq.get(message.reply_to) : undefined}
      grouped={messageStyle !== "compact" && message !== firstUnread && continues(messages[at - 1], message)
        && !(inThread && messages[at - 1]!.seq === (message as Said).thread)}
      marked={Boolean(marked) && message.seq === marked} focused={message === focused}
      isTabStop={message === (focused ?? messages.at(-1))} setFocused={setFocusedKey} />);
}
