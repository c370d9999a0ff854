// The shop's backend. It decides who talks to whom; messages go between the page and Parley.

import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";

import { createOnly, type Parley } from "./parley.js";
import type { SignIn } from "./sign_in.js";

interface User {
  /** The subject at the provider. */
  id: string;
  name: string;
  staff: boolean;
}

/** The data of an order's room. Only backends can write it, so the page and the assistant trust it. */
export type OrderData = { order: number; status: "paid" | "shipped" | "delivered" };

// These stand for the shop's database.
const support: User = { id: "sam", name: "Sam", staff: true };
const users: User[] = [{ id: "ada", name: "Ada", staff: false }, { id: "bob", name: "Bob", staff: false }, support];
const buyers = new Map([[16, "ada"]]);

type Action = (parley: Parley, user: User, query: URLSearchParams) => Promise<object | undefined>;

/** What the page may ask for. An action that returns nothing is forbidden. */
const actions: Record<string, Action | undefined> = {
  async "/me"(parley, user) {
    const path = `users/id:${encodeURIComponent(user.id)}`;
    await parley.call("PUT", path, { display_name: user.name, data: { staff: user.staff } });
    return { ...user, parley: parley.url };
  },

  "/chat-token"(parley, user, query) {
    return parley.call("POST", `users/id:${encodeURIComponent(user.id)}/tokens`, { device: query.get("device") });
  },

  async "/buy"(parley, user) {
    const order = Math.max(...buyers.keys()) + 1;
    buyers.set(order, user.id);
    return parley.call("PUT", `rooms/key:order-${order}`, {
      title: "Blue bike", members: [`id:${user.id}`], history: "shared",
      tags: ["order", "assistant"], data: { order, status: "paid" } satisfies OrderData,
    }, createOnly);
  },

  async "/help"(parley, user, query) {
    const order = Number(query.get("order"));
    if (buyers.get(order) !== user.id)
      return;
    await parley.call("PATCH", `rooms/key:order-${order}`, { tags: ["order"] });
    return parley.call("POST", `rooms/key:order-${order}/members`, { members: [`id:${support.id}`] });
  },

  async "/ship"(parley, user, query) {
    const order = Number(query.get("order"));
    if (!user.staff || !buyers.has(order))
      return;
    await parley.call("PATCH", `rooms/key:order-${order}`, { data: { status: "shipped" } });
    return parley.call("POST", `conversations/key:order-${order}/messages`,
      { kind: "shipment", data: { parcel: `P-${order}` } }, { "Idempotency-Key": `shipped-${order}` });
  },
};

export function backend(parley: Parley, signIn: SignIn, page: { html: string; script: string }): RequestListener {
  async function serve(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { pathname, searchParams } = new URL(request.url!, "http://shop");
    const reply = (status: number, type: string, body: string) =>
      response.writeHead(status, { "Content-Type": `${type}; charset=utf-8`, "Cache-Control": "no-store" }).end(body);
    if (pathname === "/callback")
      return signIn.end(request, response, searchParams);
    const user = users.find(x => x.id === signIn.subjectOf(request));
    if (!user)
      return pathname === "/" ? signIn.begin(response) : reply(401, "text/plain", "Sign in first.");
    if (request.method !== "POST")
      return pathname === "/page.js" ? reply(200, "text/javascript", page.script) : reply(200, "text/html", page.html);
    const answer = await actions[pathname]?.(parley, user, searchParams);
    return answer ? reply(200, "application/json", JSON.stringify(answer)) : reply(403, "text/plain", "Forbidden.");
  }

  return (request, response) => void serve(request, response).catch((error: unknown) => {
    console.error(error);
    response.writeHead(502).end();
  });
}
