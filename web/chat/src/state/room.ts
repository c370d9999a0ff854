import { useLayoutEffect, useMemo } from "preact/hooks";

import { rankOf, Room } from "../../../client/src/internal.js";
import type { Chat, Conversation, View } from "../client.js";
import { redraw } from "./redraw.js";
import { useSession } from "./session.js";

export { rankOf, Room };

/** Dialogs show the room too, so each change redraws everything. */
export function useRoom(conversation: Conversation, view: View): Room {
  const { chat } = useSession();
  const room = useMemo(() => new Room(chat, conversation, view), []);
  useLayoutEffect(() => room.subscribe(redraw), []);
  return room;
}

export type JoinOutcome = "asked" | "joined";

export async function joinRoom(chat: Chat, room: string, code?: string): Promise<JoinOutcome> {
  return (await chat.request(code ? "enter" : "join", { room, code })).asked ? "asked" : "joined";
}
