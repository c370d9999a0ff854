// Pictures whose bytes contain a text, so that a search of a store finds them.

import { getOrAdd } from "../../web/client/src/util/basics.js";
import type { User } from "../../web/test/users.js";
import type { Place } from "./protocol.js";

const png = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";
const tokens = new Map<User, Promise<{ token: string }>>();

export const pictureOf = (text: string): Buffer<ArrayBuffer> =>
  Buffer.concat([Buffer.from(png, "base64"), Buffer.from(text)]);

async function upload(user: User, text: string): Promise<{ type: string; size: number; sha256: string }> {
  const { token } = await getOrAdd(tokens, user,
    () => user.http<{ token: string }>("POST", "sessions", { jwt: user.jwt, device: "camera" }));
  const response = await fetch(`${user.node.url}/v1/files`,
    { method: "PUT", body: pictureOf(text), headers: { Authorization: `Bearer ${user.name}~${token}` } });
  const { size, sha256 } = await response.json() as { size: number; sha256: string };
  return { type: "image/png", size, sha256 };
}

/** The photo contains "photo TEXT", and its thumbnail "thumbnail TEXT". */
export async function photoMessage(user: User, text: string): Promise<object> {
  const [file, thumbnail] = [await upload(user, `photo ${text}`), await upload(user, `thumbnail ${text}`)];
  return { text, attachments: [{ name: "a.png", ...file, thumbnail }] };
}

export async function sendPhoto(user: User, to: string, text: string): Promise<Place> {
  return user.http("POST", `conversations/${to}/messages`, await photoMessage(user, text));
}

export async function setAvatar(user: User, text: string): Promise<void> {
  await user.http("PATCH", "me", { avatar: `file:${(await upload(user, text)).sha256}` });
}

/** Returns the body that the node gives for a link, in Base64, or else the status. It asks no other host. */
export async function follow(node: { url: string }, link: string | undefined): Promise<string> {
  if (!link)
    return "no link";
  const { pathname, search } = new URL(link, node.url);
  const response = await fetch(node.url + pathname + search);
  const body = Buffer.from(await response.arrayBuffer());
  return response.ok ? body.toString("base64") : `HTTP ${response.status}`;
}
