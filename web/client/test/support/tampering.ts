import type { OpenSocket, Socket } from "../../src/wire/connection.js";
import { openSocket } from "../../src/wire/node_socket.js";
import type { Answers } from "../../src/wire/json.js";
import type { Said } from "../../src/wire/types.js";

type Frame = Partial<Answers> & { id?: number; message?: Said; conversation?: { sealed?: boolean; last?: Said } };

/** Makes a test's own node lie to one device, and records what that device sends. */
export class Tampering {
  /** May change each frame before the library gets it. */
  frame: (frame: Frame) => void = () => undefined;
  /** The same for each message, wherever it stands in a frame. */
  message: (message: Said) => void = () => undefined;
  /** All that the device has sent, as JSON. */
  sent = "";

  constructor(readonly transport: OpenSocket = openSocket) {}

  readonly socket: OpenSocket = (url, protocol) => {
    const real = this.transport(url, protocol);
    const socket: Socket = {
      onopen: null, onmessage: null, onclose: null, close: () => real.close(),
      send: data => {
        this.sent += data;
        real.send(data);
      },
    };
    real.onopen = event => socket.onopen?.(event);
    real.onclose = event => socket.onclose?.(event);
    real.onmessage = ({ data }) => {
      const frames = [JSON.parse(data as string, (_, x: Partial<Said> | null) => {
        if (x?.type && x.sender_id && x.seq)
          this.message(x as Said);
        return x;
      }) as Frame].flat();
      frames.forEach(this.frame);
      socket.onmessage?.({ data: JSON.stringify(frames) });
    };
    return socket;
  };
}
