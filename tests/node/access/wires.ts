// Frames over a socket: JSON over WebSocket, or Cap'n Proto over TCP. Both take and return the JSON form.

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";

import WebSocket from "ws";

import { toJson } from "../../../web/client/src/capnp/answers.js";
import { fromHex, idFromHex } from "../../../web/client/src/capnp/hex.js";
import { toRequest } from "../../../web/client/src/capnp/requests.js";
import { ClientFrame, ServerFrame } from "../../../web/client/src/capnp/schema.js";
import { decode } from "../../../web/client/src/codec/decode.js";
import { encode } from "../../../web/client/src/codec/encode.js";
import { Splitter } from "../../../web/client/src/codec/framing.js";
import type { Fields } from "./outcome.js";

export interface Wire {
  send(id: number, request: string, fields: Fields): void;
  close(): void;
}

type Open = (port: number, onFrame: (frame: Fields) => void, onClose: () => void) => Promise<Wire>;

let counter = 0n;

/** This request has no JSON form, so it takes the URL of a file. */
function ticketLogin(url: string) {
  const [, conversation, seq, name, device, until, proof] =
    /conversations\/(\w+)\/messages\/(\d+)\/file\?ticket=(.+)~(\w+)~(\d+)~(\w+)/.exec(url)!;
  const file = { conversation: idFromHex(conversation!), seq: BigInt(seq!) };
  return { ticket_login: { name, device: BigInt(`0x${device}`), file, until: BigInt(until!), proof: fromHex(proof!) } };
}

const json: Open = async (port, onFrame, onClose) => {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/v1/stream`, "parley.json.1", { perMessageDeflate: false });
  socket.on("message", (data: Buffer) => [JSON.parse(data.toString()) as Fields | Fields[]].flat().forEach(onFrame));
  await once(socket.on("close", onClose).on("error", onClose), "open");
  return {
    send: (id, request, fields) => socket.send(JSON.stringify({ id, [request]: fields })),
    close: () => socket.terminate(),
  };
};

const capnp: Open = async (port, onFrame, onClose) => {
  const [socket, splitter] = [connect({ host: "127.0.0.1", port, noDelay: true }), new Splitter()];
  socket.on("data", (data: Buffer) => splitter.push(data)
    .forEach(frame => onFrame(JSON.parse(toJson(decode(ServerFrame, frame))) as Fields)));
  await once(socket.on("close", onClose).on("error", onClose), "connect");
  return {
    send(id, request, fields) {
      const member = request === "ticket_login" ? ticketLogin(fields.url as string)
        : toRequest(request, fields, { counter: ++counter, directId: () => "", randomBytes });
      socket.write(encode(ClientFrame, { request_id: BigInt(id), ...member }));
    },
    close: () => socket.destroy(),
  };
};

export const wires = { json, capnp };
export type Encoding = keyof typeof wires;
