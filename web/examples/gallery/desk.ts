// The backend of the bubble for visitors. It creates a guest and a ticket at the first message.

import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";

import { createOnly, type Parley } from "../shop/parley.js";

/** Stands for your app's session. The bubble's first request is a GET, so each POST has the cookie. */
function visitorOf(request: IncomingMessage, response: ServerResponse): string {
  const visitor = /\bvisitor=([\w-]{36})/.exec(request.headers.cookie ?? "")?.[1] ?? randomUUID();
  response.setHeader("Set-Cookie", `visitor=${visitor}; Path=/desk; HttpOnly; SameSite=Lax`);
  return visitor;
}

/** Returns the handler of `/desk/ticket` and `/desk/token`. */
export function desk(app: Parley) {
  /** Stands for your database: by session, the guest's id and the open ticket. */
  const guests = new Map<string, { id: string; room?: string }>();

  /** Both requests are safe to repeat. The ticket keeps the tags that agents have given it. */
  async function openTicket(id: string): Promise<string> {
    await app.call("PUT", `users/id:${id}`, { display_name: "Visitor", confined: true });
    const ticket = { title: "Fern & Pot", tags: ["open"], members: [`id:${id}`, "sam"] };
    return (await app.call<{ room: string }>("PUT", `rooms/key:ticket-${id}`, ticket, createOnly)).room;
  }

  return async (request: IncomingMessage, response: ServerResponse): Promise<object> => {
    const { pathname, searchParams } = new URL(request.url!, "http://localhost");
    const visitor = visitorOf(request, response);
    const guest = guests.get(visitor) ?? { id: randomUUID() }; // Agents may see the id, so it is not the cookie.
    if (pathname === "/desk/token")
      return app.call("POST", `users/id:${guest.id}/tokens`, { device: searchParams.get("device") });
    if (request.method === "POST") {
      guests.set(visitor, guest);
      guest.room = await openTicket(guest.id);
    }
    return { conversation: guest.room };
  };
}
