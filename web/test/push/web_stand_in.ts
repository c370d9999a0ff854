// A push service by RFC 8030, and the browser behind it. jose verifies the signature (RFC 8292), and http_ece decrypts
// (RFC 8291).

import { createECDH, createHash, type ECDH } from "node:crypto";

import * as ece from "http_ece";
import { importJWK, jwtVerify } from "jose";

import { parse, type Answer, type Request, type StandIn } from "./stand_in.js";

/** The keys of the subscription /push/TOKEN follow from its token, here and in tests/node/push/push_doubles.py. */
export function browserKeys(token: string): { privateKey: ECDH; authSecret: Buffer } {
  const hash = (purpose: string) => createHash("sha256").update(purpose + token).digest();
  const privateKey = createECDH("prime256v1");
  privateKey.setPrivateKey(hash("key"));
  return { privateKey, authSecret: hash("auth").subarray(0, 16) };
}

export class WebStandIn implements StandIn {
  constructor(readonly now: () => number) {}

  async answer(request: Request): Promise<Answer> {
    const { method, path, headers, body } = request;
    const header = (name: string) => String(headers[name] ?? "");
    const token = /^\/push\/([\w-]+)$/.exec(path)?.[1];
    const signer = await this.#signer(request).catch(() => undefined);
    const rules: [holds: unknown, status: number, mistake: string][] = [
      [method === "POST" && token, 405, "path"],
      [signer, 401, "authorization"],
      [/^\d+$/.test(header("ttl")), 400, "ttl"],
      [/^(|very-low|low|normal|high)$/.test(header("urgency")), 400, "urgency"],
      [/^[\w-]{0,32}$/.test(header("topic")), 400, "topic"],
      [header("content-encoding") === "aes128gcm", 415, "content-encoding"],
      [body.length <= 4096, 413, "size"],
    ];
    const broken = rules.find(([holds]) => !holds);
    if (broken)
      return { status: broken[1], mistake: broken[2] };
    try {
      const payload = parse(ece.decrypt(body, { version: "aes128gcm", ...browserKeys(token!) }));
      const terms = {
        collapseKey: header("topic") || undefined, urgent: header("urgency") === "high", stored: header("ttl") !== "0",
      };
      return { status: 201, notification: { token: token!, payload, signer }, terms };
    } catch {
      return { status: 400, mistake: "encryption" };
    }
  }

  /** Returns the public key that has signed, or rejects. */
  async #signer({ origin, headers }: Request): Promise<string | undefined> {
    const [, jwt = "", signer = ""] = /^vapid t=([\w.-]+), ?k=([\w-]{87})$/.exec(headers.authorization ?? "") ?? [];
    const part = (at: number) => Buffer.from(signer, "base64url").subarray(at, at + 32).toString("base64url");
    const key = await importJWK({ kty: "EC", crv: "P-256", x: part(1), y: part(33) }, "ES256");
    const { payload: { exp, sub } } = await jwtVerify(jwt, key,
      { algorithms: ["ES256"], audience: origin, currentDate: new Date(this.now()), requiredClaims: ["exp", "sub"] });
    return exp! - this.now() / 1000 <= 86_400 && /^(mailto|https):/.test(sub!) ? signer : undefined;
  }
}
