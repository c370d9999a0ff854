// The requests that need no login.

import { ParleyError, type ErrorCode } from "../client.js";
import { redraw } from "./redraw.js";

interface Limits {
  features: string[];
  max_text_bytes: number;
  sign_in_url?: string;
}

const retryMs = 2000;

/** What the node offers. */
export const server: Limits & { loaded: boolean } = { loaded: false, features: [], max_text_bytes: 16 << 10 };

async function call(path: string, init?: RequestInit): Promise<Response> {
  const answer = await fetch(path, init).catch(() => {
    throw new ParleyError("offline", "no connection");
  });
  if (answer.ok)
    return answer;
  const { code, title } = await answer.json() as { code: ErrorCode; title: string };
  throw new ParleyError(code, title);
}

export async function loadLimits(): Promise<void> {
  try {
    Object.assign(server, await (await call("/v1/limits")).json(), { loaded: true });
    redraw();
  } catch {
    setTimeout(() => void loadLimits(), retryMs);
  }
}

export async function register(name: string, password: string): Promise<void> {
  await call("/v1/users", {
    method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ name, password }),
  });
}
