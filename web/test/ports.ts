// Ports that a test must know before a program listens on them, or that a program needs again after a restart.

import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer, type ListenOptions, type Server } from "node:net";

/** Returns nothing if the address is in use. The server does not keep the process alive. */
async function listen(address: ListenOptions): Promise<Server | undefined> {
  const server = createServer().listen(address).unref();
  return once(server, "listening").then(() => server, () => undefined);
}

/**
 * Returns a free port below those that the kernel gives to connections, and those of the tests in C++ and Python.
 * It is reserved until this process ends, by a name that only one process can hold.
 */
export async function takePort(): Promise<number> {
  for (;;) {
    const port = randomInt(12_000, 20_000);
    const probe = await listen({ path: `\0parley-test-port-${port}` }) && await listen({ port, host: "127.0.0.1" });
    if (probe) {
      await once(probe.ref().close(), "close");
      return port;
    }
  }
}
