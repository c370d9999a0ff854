// A path selects the screen: #chat/ID, #chat/@NAME, #chat/ID/SEQ, #chat/ID/thread/SEQ, #join/ID or #enter/ID/CODE.
// #chat/key:KEY is the screen `key`, which an element shows until it has found the room.

import type { Chat, Conversation } from "../client.js";
import type { LinkTarget } from "../embed/contract.js";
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
  const [, key] = /^#chat\/key:(.+)/s.exec(path) ?? [];
  if (key)
    return { screen: "key", target: key, seq: 0 };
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

/** Returns the app's link, or else one into the node's web chat. An app's messages have only its own links. */
export function linkTo({ url }: Chat, target: LinkTarget): string | undefined {
  const surface = activeSurface()!;
  const { id } = target.conversation;
  return surface.linkTo?.(target) ?? (target.type === "room" ? `${url}/#join/${id}`
    : target.type === "invitation" ? `${url}/#enter/${id}/${target.code}`
      : surface.host ? undefined : `${url}/#chat/${id}/${target.seq}`);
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
