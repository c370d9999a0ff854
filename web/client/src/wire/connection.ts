// One WebSocket to a node: matches answers to requests, batches what leaves, and stays within the node's credit.

import { ackMessages, ackPause, firstAckPause, maxBatch, maxDepth, pagedRequests } from "../limits.js";
import { steadyTime } from "../util/basics.js";
import { interrupted, ParleyError, toError } from "./errors.js";
import { cutFallback, markUnknown, recordsIn } from "./messages.js";
import type { Frame, Said } from "./types.js";

/** The part of a browser's WebSocket that the library uses. */
export interface Socket<Data = string> {
  onopen: ((event: never) => void) | null;
  onmessage: ((event: { data: unknown }) => void) | null;
  /** The event may have an `error`, whose message becomes the text of the chat's state. */
  onclose: ((event: never) => void) | null;
  send(data: Data): void;
  close(): void;
}

interface Cursor {
  conversation: string;
  seq: number;
}

export type OpenSocket = (url: string, protocol: string) => Socket;

/** Gets answers as well as pushes, in the order of the wire. */
export type OnFrame = (frame: Frame, isPush: boolean) => void;

/** A text may be cut within an emoji. A node cannot parse that, and would answer no request of the batch. */
const wellFormed = (_: string, x: unknown) => typeof x === "string" ? x.replace(/\p{Cs}/gu, "\ufffd") : x;

/** A node cannot parse such fields either. */
const isTooDeep = (x: unknown, levels: number): boolean =>
  typeof x === "object" && !!x && (!levels || Object.values(x).some(y => isTooDeep(y, levels - 1)));

export class Connection {
  receivedAt = steadyTime();
  opened = false;
  #socket: Socket;
  #onClose: (cause?: Error) => void;
  #closed = false;
  #lastId = 0;
  #pending = new Map<unknown, [resolve: (value: never) => void, reject: (why: ParleyError) => void, cost: number]>();
  #queue: [text: string, cost: number][] = [];
  #acks = new Map<string, Cursor>();
  #ackedMessages = 0;
  #ackPause: ReturnType<typeof setTimeout> | undefined;
  #requests = 0;
  #bytes = 0;
  #maxRequests = 64;
  /** Also bounds the socket's buffer, which holds unanswered requests only. */
  #maxBytes = 256 << 10;

  constructor(socket: Socket, onFrame: OnFrame, onClose: (cause?: Error) => void) {
    this.#socket = socket;
    this.#onClose = onClose;
    socket.onclose = (event?: { error?: Error }) => {
      this.#acks.clear();
      this.close(event?.error);
    };
    socket.onopen = () => {
      this.opened = true;
      this.#flush();
    };
    socket.onmessage = event => {
      this.receivedAt = steadyTime();
      for (const { id, ...rest } of [JSON.parse(event.data as string) as { id?: number }].flat()) {
        const [member, value] = Object.entries(rest)[0]!;
        const frame = { member, value } as Frame;
        if (this.#closed)
          return;
        this.#receive(id, frame);
        onFrame(frame, !id);
      }
      this.#flush();
    };
  }

  /** Rejects with a ParleyError if the node refuses, or the connection breaks first. */
  request<T>(member: string, fields: object = {}): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#closed)
        throw interrupted();
      if (isTooDeep(fields, maxDepth))
        throw new ParleyError("malformed", `the fields of a request have at most ${maxDepth} levels`);
      const text = JSON.stringify({ id: ++this.#lastId, [member]: fields }, wellFormed);
      const isPaged = member.endsWith("s") || pagedRequests.includes(member);
      const cost = isPaged ? 65 << 10 : 3 * text.length + 256; // No less than its frame.
      this.#pending.set(this.#lastId, [resolve, reject, cost]);
      this.#queue.push([text, cost]);
      queueMicrotask(() => this.#flush());
    });
  }

  /**
   * Needs no credit and gets no answer. It waits a moment for another frame, and longer behind another
   * acknowledgement. `messages` counts those that the cursors cover.
   */
  acknowledge(cursors: Cursor[], messages = ackMessages): void {
    cursors.forEach(x => this.#acks.set(x.conversation, x));
    this.#ackedMessages += messages;
    if (!this.#ackPause)
      this.#pauseAcks(firstAckPause);
    this.#flush();
  }

  close(cause?: Error): void {
    if (this.#closed)
      return;
    this.#queue = [];
    this.acknowledge([]);
    clearTimeout(this.#ackPause);
    this.#closed = true;
    this.#socket.close();
    this.#pending.forEach(([, reject]) => reject(interrupted()));
    this.#onClose(cause);
  }

  #takeAcks(): string {
    const cursors = [...this.#acks.values()];
    this.#acks.clear();
    this.#ackedMessages = 0;
    this.#pauseAcks(ackPause);
    return JSON.stringify({ ack: { cursors } });
  }

  #pauseAcks(ms: number): void {
    clearTimeout(this.#ackPause);
    this.#ackPause = setTimeout(() => {
      this.#ackPause = undefined;
      this.#flush();
    }, ms);
  }

  #flush(): void {
    const isDue = !this.#ackPause || this.#queue.length || this.#ackedMessages >= ackMessages;
    let batch = isDue && this.#acks.size && !this.#closed ? this.#takeAcks() : "";
    while (this.opened && this.#queue[0]) {
      const [text, cost] = this.#queue[0];
      const noCredit = this.#requests >= this.#maxRequests || this.#bytes + cost > this.#maxBytes;
      if ((this.#requests && noCredit) || (batch && batch.length + text.length > maxBatch))
        break;
      this.#queue.shift();
      ++this.#requests;
      this.#bytes += cost;
      batch += (batch && ",") + text;
    }
    if (batch) {
      this.#socket.send(`[${batch}]`);
      this.#flush();
    }
  }

  #receive(id: number | undefined, { member, value }: Frame): void {
    for (const record of recordsIn(value)) {
      markUnknown(record);
      cutFallback(record);
      if ((record as Said).own_reactions)
        (record as Said).reacted = (record as Said).own_reactions;
    }
    if (member === "welcome") {
      this.#maxRequests = value.credit_sends;
      this.#maxBytes = value.credit_bytes;
    }
    const pending = this.#pending.get(id);
    if (!pending)
      return;
    const [resolve, reject, cost] = pending;
    this.#pending.delete(id);
    --this.#requests;
    this.#bytes -= cost;
    if (member === "error")
      reject(toError(value));
    else
      resolve(value as never);
  }
}
