// The shop's page: the user's orders, and the chat of one of them in the element <parley-chat>.

import { signIn, type Conversation, type Said } from "parley-chat";

import type { OrderData } from "./backend.js";

const $ = (selector: string) => document.querySelector<HTMLElement>(selector)!;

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

await import(`${me.parley}/parley-chat-1.js`);
const view = $("parley-chat");
const shipment = ({ data }: Said, box: HTMLElement) => box.append(`📦 Parcel ${data?.parcel as string} is on its way.`);
Object.assign(view, { chat, kinds: { shipment } });

let orders: Conversation[] = [];
let current: Conversation | undefined;

const dataOf = (room: Conversation) => room.data as OrderData | undefined;

async function loadOrders(): Promise<void> {
  orders = await chat.list({ tag: "order", with: ["data"] });
  drawOrders();
}

function open(room: Conversation): void {
  current = room;
  view.setAttribute("conversation", room.id);
  view.hidden = false;
  drawOrders();
}

function drawOrders(): void {
  $("[role=status]").textContent = `${me.name}, ${chat.state.text}`;
  $("nav").replaceChildren(...orders.map(room => Object.assign(document.createElement("button"), {
    textContent: `${room.title}, ${dataOf(room)?.status ?? "…"}${room.unread ? ` (${room.unread})` : ""}`,
    onclick: () => open(room), ariaCurrent: `${room === current}`,
  })));
  $("#help").hidden = !current?.tags.includes("assistant");
  $("#ship").hidden = !me.staff || !current || dataOf(current)?.status !== "paid";
}

$("#buy").hidden = me.staff;
$("#buy").onclick = async () => open(chat.conversation((await shop<{ room: string }>("/buy")).room));
$("#help").onclick = () => shop(`/help?order=${dataOf(current!)!.order}`);
$("#ship").onclick = () => shop(`/ship?order=${dataOf(current!)!.order}`);

chat.on("change", drawOrders);
chat.on("conversation", row => orders.some(x => x.id === row.conversation) || void loadOrders());
chat.on("state", state => state.name === "online" ? void loadOrders() : drawOrders());
await loadOrders();
