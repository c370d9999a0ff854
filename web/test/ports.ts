// Ports that a test must know before a program listens on them, or that a program needs again after a restart.

import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";

/** PARLEY_PORTS=FIRST-LAST names ports that neither the kernel nor another test hands out. */
const [first = 0, last = 0] = process.env.PARLEY_PORTS?.split("-").map(Number) ?? [];

export const hasOwnPorts = first > 0;

const taken = new Set<number>();
let turn = 0;

/** Listens for a moment. Returns the port, or nothing if it is in use. For 0 the kernel chooses one. */
async function probe(port: number): Promise<number | undefined> {
  const server = createServer().listen(port, "127.0.0.1");
  if (!await once(server, "listening").then(() => true, () => false))
    return undefined;
  const found = (server.address() as AddressInfo).port;
  await once(server.close(), "close");
  return found;
}

/** Returns the next free port of the range. Without a range, another program may take the port before the test does. */
export async function takePort(): Promise<number> {
  const count = hasOwnPorts ? last - first + 1 : 100;
  for (let tries = 0; tries < count; ++tries) {
    const wanted = hasOwnPorts ? first + turn++ % count : 0;
    const port = taken.has(wanted) ? undefined : await probe(wanted);
    if (port && !taken.has(port)) {
      taken.add(port);
      return port;
    }
  }
  throw new Error(`no port is free (PARLEY_PORTS is ${process.env.PARLEY_PORTS ?? "not set"})`);
}

/** Lets `takePort` return the port again, when its turn comes. */
export function releasePort(port: number): void {
  taken.delete(port);
}
