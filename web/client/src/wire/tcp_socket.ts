// A TCP connection for Node, to the host and port of a WebSocket's URL. With `wss:` it has TLS.

import { connect as connectPlain, isIP, type Socket as Connection } from "node:net";
import { connect as connectTls } from "node:tls";

import type { Socket } from "./connection.js";

/** `closed` gets the error that ended the connection, such as a certificate that is not trusted. */
function dial(url: URL, opened: () => void, closed: (event: { error?: Error }) => void): Connection {
  const secure = url.protocol === "wss:";
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const port = Number(url.port || (secure ? 443 : 80));
  const connection = secure
    ? connectTls({ host, port, servername: isIP(host) ? undefined : host }, opened)
    : connectPlain({ host, port }, opened);
  let error: Error | undefined;
  return connection.setNoDelay(true).on("error", (cause: Error) => error ??= cause)
    .on("close", () => closed({ error }));
}

export function hangUp(connection: Connection): void {
  connection.end().unref();
  setTimeout(() => connection.destroy(), 1000).unref(); // A dead peer never closes its side.
}

export class TcpSocket implements Socket<Uint8Array> {
  onopen: Socket["onopen"] = null;
  onmessage: Socket["onmessage"] = null;
  onclose: Socket["onclose"] = null;
  #connection: Connection;

  constructor(url: URL) {
    this.#connection = dial(url, () => this.onopen?.(undefined as never), event => this.onclose?.(event as never));
    this.#connection.on("data", data => this.onmessage?.({ data }));
  }

  send(bytes: Uint8Array): void {
    this.#connection.write(bytes);
  }

  close(): void {
    hangUp(this.#connection);
  }
}
