// The shop's page: the user's orders, and the chat of one of them.

import { signIn, type Conversation, type Shown, type View } from "parley-chat";
import { Growing } from "parley-chat/growing";

import type { OrderData } from "./backend.js";

const $ = (selector: string) => document.querySelector<HTMLElement>(selector)!;
const element = (tag: string, textContent: string) => Object.assign(document.createElement(tag), { textContent });

async function shop<T>(path: string): Promise<T> {
  const response = await fetch(path, { method: "POST" });
  if (!response.ok)
    throw new Error(await response.text());
  return await response.json() as T;
}

const me = await shop<{ name: string; staff: boolean; parley: string }>("/me");
const chat = await signIn(me.parley, {
  login: ({ device = "" }) => shop<{ name: string; token: string }>(`/chat-token?device=${device}`),
});
const growing = new Growing(chat);

let orders: Conversation[] = [];
let current: { room: Conversation; view: View } | undefined;
let unsubscribe: (() => void) | undefined;

const dataOf = (room: Conversation) => room.data as OrderData | undefined;
const growingHere = () => growing.get().filter(x => x.conversation === current?.room.id);

async function loadOrders(): Promise<void> {
  orders = await chat.list({ tag: "order", with: ["data"] });
  drawOrders();
}

function open(room: Conversation): void {
  unsubscribe?.();
  current = { room, view: room.view({ with: ["people", "data"] }) };
  unsubscribe = current.view.subscribe(drawMessages);
  drawOrders();
}

function nameOf(user: string): string {
  const profile = chat.profiles.get(user);
  return (profile?.display_name || user) + (profile?.data?.staff ? " (support)" : "");
}

function linesOf(message: Shown): string[] {
  if (message.type === "event" && message.event_kind === "added")
    return message.members.map(member => `${nameOf(member)} has joined.`);
  if (message.type !== "message")
    return [];
  const note = message.waiting?.refused ? " (not sent)" : message.interrupted ? " (stopped)" : "";
  return [`${nameOf(message.sender)}: ${message.text ?? "…"}${note}`];
}

function drawOrders(): void {
  $("[role=status]").textContent = `${me.name}, ${chat.state.text}`;
  $("nav").replaceChildren(...orders.map(room => Object.assign(
    element("button", `${room.title}, ${dataOf(room)?.status ?? "…"}${room.unread ? ` (${room.unread})` : ""}`),
    { onclick: () => open(room), ariaCurrent: `${room === current?.room}` })));
  if (!current)
    return;
  const { room } = current;
  $("section").hidden = false;
  $("h2").textContent = `Order ${dataOf(room)?.order ?? ""}`;
  $("#help").hidden = !room.tags.includes("assistant");
  $("#ship").hidden = !me.staff || dataOf(room)?.status !== "paid";
  if (room.unread && !document.hidden)
    void room.read();
}

function drawMessages(): void {
  const unfinished = growingHere();
  const lines = current?.view.get().flatMap(linesOf) ?? [];
  lines.push(...unfinished.map(x => `${nameOf(x.sender)}: ${x.text}`));
  $("ul").replaceChildren(...lines.map(line => element("li", line)));
  $("ul").scrollTop = $("ul").scrollHeight;
  $("#stop").hidden = !unfinished.some(x => x.stoppable);
}

$("#buy").hidden = me.staff;
$("#buy").onclick = async () => open(chat.conversation((await shop<{ room: string }>("/buy")).room));
$("#help").onclick = () => shop(`/help?order=${dataOf(current!.room)!.order}`);
$("#ship").onclick = () => shop(`/ship?order=${dataOf(current!.room)!.order}`);
$("#stop").onclick = () => Promise.all(growingHere().map(text => growing.stop(text)));
$("form").onsubmit = event => {
  const input = document.querySelector("input")!;
  event.preventDefault();
  void current!.room.send(input.value);
  input.value = "";
};

growing.subscribe(drawMessages);
chat.on("change", drawOrders);
chat.on("conversation", row => orders.some(x => x.id === row.conversation) || void loadOrders());
chat.on("state", state => state.name === "online" ? void loadOrders() : drawOrders());
await loadOrders();
