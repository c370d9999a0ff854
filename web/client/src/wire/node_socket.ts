// A WebSocket (RFC 6455) for Node, which has none before version 22.

import { createHash, randomBytes } from "node:crypto";
import type { Socket as Connection } from "node:net";

import type { Socket } from "./connection.js";
import { dial, hangUp } from "./tcp_socket.js";

const text = 1;
const binary = 2;
const close = 8;
const ping = 9;
const pong = 10;

class NodeSocket implements Socket<string | Uint8Array> {
  onopen: Socket["onopen"] = null;
  onmessage: Socket["onmessage"] = null;
  onclose: Socket["onclose"] = null;
  private readonly connection: Connection;
  private readonly key = randomBytes(16).toString("base64");
  private arrived = Buffer.alloc(0);
  private parts: Buffer[] = [];
  private isText = true;
  private open = false;

  constructor(url: URL, protocol: string) {
    const greet = () => this.connection.write([`GET ${url.pathname} HTTP/1.1`, `Host: ${url.host}`,
      "Connection: Upgrade", "Upgrade: websocket", "Sec-WebSocket-Version: 13",
      `Sec-WebSocket-Key: ${this.key}`, `Sec-WebSocket-Protocol: ${protocol}`, "", ""].join("\r\n"));
    this.connection = dial(url, greet, event => this.onclose?.(event as never));
    this.connection.on("data", data => this.receive(data));
  }

  send(what: string | Uint8Array): void {
    this.write(typeof what === "string" ? text : binary, Buffer.from(what));
  }

  close(): void {
    if (this.open)
      this.write(close, Buffer.alloc(0));
    hangUp(this.connection);
  }

  private write(kind: number, body: Buffer): void {
    const mask = randomBytes(4);
    const head = Buffer.alloc(body.length < 126 ? 2 : body.length < 1 << 16 ? 4 : 10);
    head[0] = 0x80 | kind;
    head[1] = 0x80 | (head.length === 2 ? body.length : head.length === 4 ? 126 : 127);
    if (head.length === 4)
      head.writeUInt16BE(body.length, 2);
    else if (head.length === 10)
      head.writeBigUInt64BE(BigInt(body.length), 2);
    this.connection.write(Buffer.concat([head, mask, body.map((byte, i) => byte ^ mask[i % 4]!)]));
  }

  private receive(data: Buffer): void {
    this.arrived = Buffer.concat([this.arrived, data]);
    if (!this.open && !this.begin())
      return;
    for (let frame = this.next(); frame; frame = this.next())
      this.take(...frame);
  }

  /** The answer to the handshake. */
  private begin(): boolean {
    const end = this.arrived.indexOf("\r\n\r\n");
    if (end < 0)
      return false;
    const head = this.arrived.subarray(0, end).toString();
    const accept = createHash("sha1").update(this.key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").digest("base64");
    if (!head.startsWith("HTTP/1.1 101 ") || !head.includes(accept)) {
      this.connection.destroy(new Error(`the WebSocket was refused with ${head.split("\r\n")[0]!.slice(0, 100)}`));
      return false;
    }
    this.arrived = this.arrived.subarray(end + 4);
    this.open = true;
    this.onopen?.(undefined as never);
    return true;
  }

  private next(): [kind: number, last: boolean, body: Buffer] | undefined {
    const { arrived } = this;
    if (arrived.length < 2)
      return undefined;
    const short = arrived[1]! & 0x7f;
    const begin = short < 126 ? 2 : short === 126 ? 4 : 10;
    if (arrived.length < begin)
      return undefined;
    const length = short < 126 ? short : short === 126 ? arrived.readUInt16BE(2) : Number(arrived.readBigUInt64BE(2));
    if (arrived.length < begin + length)
      return undefined;
    this.arrived = arrived.subarray(begin + length);
    return [arrived[0]! & 0x0f, (arrived[0]! & 0x80) !== 0, arrived.subarray(begin, begin + length)];
  }

  private take(kind: number, last: boolean, body: Buffer): void {
    if (kind === ping)
      return this.write(pong, body);
    if (kind === close)
      return void this.connection.end();
    if (kind === pong)
      return;
    if (!this.parts.length)
      this.isText = kind === text;
    this.parts.push(body);
    if (!last)
      return;
    const data = Buffer.concat(this.parts.splice(0));
    this.onmessage?.({ data: this.isText ? data.toString() : data });
  }
}

export const openSocket = (url: string, protocol: string): Socket<string | Uint8Array> =>
  new NodeSocket(new URL(url), protocol);
