// Keeps a second program from a file. Node has no `flock`, so the lock is a listening socket, which ends with its
// process. A file with a process id would not do: containers reuse those ids.

import { createHash } from "node:crypto";
import { once } from "node:events";
import { realpath, rm } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";

import { maxSocketPath } from "../limits.js";

async function addressOf(file: string): Promise<string> {
  const beside = join(await realpath(dirname(file)), `${basename(file)}.lock`);
  const name = `parley-${createHash("sha256").update(beside).digest("hex").slice(0, 24)}`;
  return process.platform === "win32" ? `\\\\.\\pipe\\${name}`
    : Buffer.byteLength(beside) <= maxSocketPath ? beside : join(tmpdir(), name);
}

/** Whether the socket is left over from a process that has ended. */
function isStale(address: string): Promise<boolean> {
  const socket = connect(address);
  return once(socket, "connect").then(() => false, (error: NodeJS.ErrnoException) => error.code === "ECONNREFUSED")
    .finally(() => socket.destroy());
}

/** Returns the function that ends the lock. */
export async function lock(file: string): Promise<() => Promise<void>> {
  const address = await addressOf(file);
  if (await isStale(address))
    await rm(address, { force: true });
  // Without `exclusive`, the workers of a cluster would share the socket.
  const server = createServer(socket => socket.destroy()).listen({ path: address, exclusive: true }).unref();
  await once(server, "listening").catch((error: NodeJS.ErrnoException) => {
    throw error.code === "EADDRINUSE" ? new Error("another program has it open") : error;
  });
  return () => new Promise(resolve => server.close(() => resolve()));
}
