// The entry point for Node, which also has TCP.

import { userOf } from "./api/user_of.js";
import { openTcp } from "./capnp/tcp.js";
import { Chat, connectViewer as viewerAt, type Options, type SignInOptions, type ViewerOptions } from "./index.js";
import { openSocket } from "./wire/node_socket.js";

export * from "./index.js";

const defaultPort = 7710;

const isTcp = (url: string) => /^parleys?:$/.test(new URL(url).protocol);

/** Files travel over HTTP, which the same port takes. */
function overHttp(url: string): string {
  if (!/^(https?|wss?|parleys?):$/.test(URL.parse(url)?.protocol ?? ""))
    throw new TypeError(`the URL must begin with http://, https://, parley:// or parleys://, unlike "${url}"`);
  const { protocol, hostname, port } = new URL(url);
  return isTcp(url) ? `${protocol.replace("parley", "http")}//${hostname}:${port || defaultPort}` : url;
}

const socketFor = (url: string) => isTcp(url) ? openTcp : openSocket;

/** Never shares a chat: on a server, one visitor would get another's. */
export const connect = (url: string, options: Options): Chat =>
  new Chat(overHttp(url), { kind: "bot", ...options, socket: options.socket ?? socketFor(url) });

export const connectViewer = (url: string, options: ViewerOptions): Chat =>
  viewerAt(overHttp(url), { ...options, socket: options.socket ?? socketFor(url) });

export const signIn = async (url: string, options: SignInOptions): Promise<Chat> =>
  connect(url, { ...options, user: await userOf(overHttp(url), options) });
