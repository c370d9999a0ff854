// A web server for the pages of a test, on another origin than the node.

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

/** One module for browsers. */
export function bundle(source: string, ...options: string[]): string {
  return execFileSync("esbuild",
    [source, "--bundle", "--format=esm", "--target=es2022", "--log-level=warning", ...options],
    { encoding: "utf8", maxBuffer: 64 << 20 });
}

/** Serves files by path, and an empty page for any other. Returns the address. */
export async function serve(files: Record<string, string>): Promise<string> {
  const server = createServer((request, response) => {
    const path = request.url!.split("?")[0]!;
    response.setHeader("Content-Type", `text/${path.endsWith(".js") ? "javascript" : "html"}; charset=utf-8`);
    response.end(files[path] ?? "");
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
