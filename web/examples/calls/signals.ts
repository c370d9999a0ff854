// The messages of a call, and the state that follows from them. Devices and the backend share this file.

import type { Content, HistoryPage, Message, Said } from "parley-chat";

/** Milliseconds for which a call rings. */
export const ringTime = 45_000;

export interface Call {
  conversation: string;
  /** The seq of the ring. It names the call. */
  ring: number;
  caller: string;
  video: boolean;
  /** Milliseconds since 1970. The ringing ends then. */
  until: number;
  state: "ringing" | "active" | "declined" | "missed" | "ended";
  /** The seq of the accept that came first. */
  accept?: number;
}

export type Answer = "call.accept" | "call.decline" | "call.hangup";

/** Bodies are JSON, and the library takes them in hexadecimal digits. Only a ring notifies. */
export function signal(kind: "call.ring" | Answer, body: object): Content {
  const bytes = new TextEncoder().encode(JSON.stringify(body));
  const alert = kind === "call.ring" ? "ring" : "none";
  return { kind, body: Array.from(bytes, x => x.toString(16).padStart(2, "0")).join(""), alert };
}

/** Empty if it is no JSON: users can send any body. */
export function bodyOf({ body = "" }: Content): Record<string, unknown> {
  const bytes = Uint8Array.from(body.match(/../g) ?? [], x => parseInt(x, 16));
  try {
    return { ...JSON.parse(new TextDecoder().decode(bytes)) as object };
  } catch {
    return {};
  }
}

/** The call that a message begins, if it is a ring. */
export function callOf(message: Message): Call | undefined {
  if (message.type !== "message" || message.kind !== "call.ring")
    return;
  const { conversation, seq: ring, sender: caller, time } = message;
  const { video, at } = bodyOf(message);
  // A ring that waited in the caller's outbox is older than the node's time shows.
  const until = Math.min(time / 1000, Number(at) || 0) + ringTime;
  return { conversation, ring, caller, video: video === true, until, state: "ringing" };
}

/** Uses no clock but the node's, so every device comes to the same result. */
function after(call: Call, { kind, sender, seq, time }: Said): Call {
  if (call.state === "active" && kind === "call.hangup")
    return { ...call, state: "ended" };
  if (call.state !== "ringing")
    return call;
  if (time / 1000 >= call.until || (sender === call.caller && kind === "call.hangup"))
    return { ...call, state: "missed" };
  if (sender === call.caller)
    return call;
  if (kind === "call.accept")
    return { ...call, state: "active", accept: seq };
  return kind === "call.decline" || kind === "call.hangup" ? { ...call, state: "declined" } : call;
}

/** The call as it is now. `history` returns a page of the conversation, from a seq on. */
export async function readCall(ring: number, history: (from: number) => Promise<HistoryPage>,
  now: () => number): Promise<Call | undefined> {
  let page = await history(ring);
  let call = page.messages[0]?.seq === ring ? callOf(page.messages[0]) : undefined;
  while (call) {
    for (const message of page.messages)
      if (message.type === "message" && bodyOf(message).ring === ring)
        call = after(call, message);
    if (!page.more)
      return call.state === "ringing" && now() >= call.until ? { ...call, state: "missed" } : call;
    page = await history(page.messages.at(-1)!.seq + 1);
  }
}
