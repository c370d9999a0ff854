// The address selects the screen: #chat/ID, #chat/@NAME, #chat/ID/SEQ or #join/ID.

import type { Conversation } from "../client.js";
import { redraw } from "./redraw.js";

export interface Route {
  screen?: string;
  target: string;
  seq: number;
}

export function route(): Route {
  const [, screen, target = "", seq = 0] = /^#(chat|join)\/(@?[\w.-]+)(?:\/(\d+))?$/.exec(location.hash) ?? [];
  return { screen, target, seq: Number(seq) };
}

export function chatPath({ peer, id }: Conversation): string {
  return `#chat/${peer ? `@${peer}` : id}`;
}

export function absoluteLink(path: string): string {
  return location.origin + location.pathname + path;
}

export function navigate(path: string, method: "pushState" | "replaceState" = "pushState"): void {
  if (path !== location.hash)
    history[method](null, "", absoluteLink(path));
  redraw();
}

export function openChat(conversation: Conversation, seq = 0): void {
  navigate(chatPath(conversation) + (seq ? `/${seq}` : ""));
}
