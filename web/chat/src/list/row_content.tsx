import { h, type ComponentChildren } from "preact";

import { isMuted, type Conversation } from "../client.js";
import { useRoomData } from "../state/room_data.js";
import { useSession } from "../state/session.js";
import { shortTime } from "../texts/format.js";
import { Replaceable } from "../ui/replaceable.js";

/** Lets the app replace the content of a row in the list of chats. */
export function RowContent({ conversation, selected, preview, children }:
  { conversation: Conversation; selected: boolean; preview: string; children: ComponentChildren }) {
  const session = useSession();
  const data = useRoomData(conversation, "row");
  const { pinned, unread, mentions } = conversation.info!;
  const { sortTime } = conversation;
  const fields = () => ({
    conversation, selected, preview, data, unread, mentions, pinned: !!pinned, muted: isMuted(conversation.info),
    title: session.titleOf(conversation), time: sortTime > 0 ? shortTime(sortTime) : "",
  });
  return <Replaceable part="row" data={fields}>{children}</Replaceable>;
}
