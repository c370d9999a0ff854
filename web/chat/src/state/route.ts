// A path selects the screen: #chat/ID, #chat/@NAME, #chat/ID/SEQ, #chat/ID/thread/SEQ, #join/ID or #enter/ID/CODE.

import type { Chat, Conversation } from "../client.js";
import { deletedName } from "../people/names.js";
import { activeSurface, appTakes, useSurface } from "../ui/surface.js";

export interface Route {
  screen?: string;
  target: string;
  seq: number;
  /** The root of the open thread. */
  thread?: number;
  /** Of a link into a room. */
  code?: string;
}

/** Finds the room and the code at the end of a link. */
export const enterPattern = /#enter\/([\da-f]{32})\/([\da-f]{32})$/;

export function routeOf(path: string): Route {
  const [, room, code] = enterPattern.exec(path) ?? [];
  if (room)
    return { screen: "enter", target: room, seq: 0, code };
  const [, screen, target = "", inThread, seq = 0] =
    /^#(chat|join)\/(@?[\w.-]+)(?:(\/thread)?\/(\d+))?$/.exec(path) ?? [];
  return inThread ? { screen, target, seq: 0, thread: Number(seq) } : { screen, target, seq: Number(seq) };
}

export function useRoute(): Route {
  return routeOf(useSurface().address.path());
}

export function conversationAt(chat: Chat, { screen, target }: Route): Conversation | undefined {
  return screen !== "chat" ? undefined : target.startsWith("@") ? chat.with(target) : chat.conversation(target);
}

export function chatPath({ peer, id }: Conversation, seq = 0): string {
  return `#chat/${peer && peer !== deletedName ? `@${peer}` : id}${seq ? `/${seq}` : ""}`;
}

/** Returns a link into the node's web chat. */
export function absoluteLink({ url }: Chat, path: string): string {
  return `${url}/${path}`;
}

export function navigate(path: string, replace = false): void {
  activeSurface()?.navigate(path, replace);
}

export function openChat(conversation: Conversation, seq = 0): void {
  navigate(chatPath(conversation, seq));
}

export function openThread(conversation: Conversation, root: number): void {
  if (!appTakes({ type: "thread", conversation, root }))
    navigate(`${chatPath(conversation)}/thread/${root}`);
}
