// The stand-ins accept a correct request, and refuse it with any one thing wrong.

import assert from "node:assert/strict";
import { createECDH, generateKeyPairSync, sign, type KeyObject, type SignKeyObjectInput } from "node:crypto";
import { describe, it } from "node:test";

import * as ece from "http_ece";

import { ApnsStandIn, apple } from "./apns_stand_in.js";
import { Delivery } from "./delivery.js";
import { FcmStandIn, google } from "./fcm_stand_in.js";
import type { Json, Request } from "./stand_in.js";
import { browserKeys, WebStandIn } from "./web_stand_in.js";

const now = 1_800_000_000;
const clock = () => now * 1000;
const origin = "https://localhost:8443";
const curveKeys = generateKeyPairSync("ec", { namedCurve: "P-256" });
const rsaKeys = generateKeyPairSync("rsa", { modulusLength: 2048 });
const stranger = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;

function signJwt(header: object, claims: object, key: KeyObject,
  dsaEncoding: SignKeyObjectInput["dsaEncoding"] = "ieee-p1363"): string {
  const text = [header, claims].map(part => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${text}.${sign("sha256", Buffer.from(text), { key, dsaEncoding }).toString("base64url")}`;
}

const connection = {};
const post = (path: string, headers: object, body: string | Buffer): Request =>
  ({ method: "POST", origin, path, headers: { ...headers }, body: Buffer.from(body), connection });

describe("stand-ins for push providers", () => {
  it("APNs refuses wrong provider tokens, headers and payloads", () => {
    const apns = new ApnsStandIn(curveKeys.publicKey, clock);
    const bearer = (header = {}, claims = {}, key = curveKeys.privateKey, encoding?: "der") => ({
      authorization: "bearer " + signJwt({ alg: "ES256", kid: apple.keyId, ...header },
        { iss: apple.teamId, iat: now, ...claims }, key, encoding),
    });
    const good = {
      ...bearer(), "apns-topic": apple.topic, "apns-push-type": "alert", "apns-priority": 10, "apns-expiration": now,
      "apns-collapse-id": "x".repeat(64),
    };
    const ofSize = (bytes: number) => JSON.stringify({ aps: { alert: { body: "x".repeat(bytes - 29) } } });
    const wakes = `{"aps": {"content-available": 1}}`;
    const cases: [mistake: string | undefined, headers: object, body?: string, path?: string][] = [
      [undefined, {}],
      [undefined, { "apns-push-type": "voip", "apns-topic": `${apple.topic}.voip` }, "{}"],
      [undefined, { "apns-push-type": "background", "apns-priority": 5 }, wakes],
      ["MissingProviderToken", { authorization: undefined }],
      ["InvalidProviderToken", bearer({}, {}, stranger)],
      ["InvalidProviderToken", bearer({}, {}, curveKeys.privateKey, "der")],
      ["InvalidProviderToken", bearer({ alg: "RS256" })],
      ["InvalidProviderToken", bearer({ kid: "other" })],
      ["InvalidProviderToken", bearer({}, { iss: "other" })],
      ["InvalidProviderToken", bearer({}, { iat: now * 1000 })],
      ["ExpiredProviderToken", bearer({}, { iat: now - 3601 })],
      ["TooManyProviderTokenUpdates", bearer()],
      ["BadPath", {}, undefined, "/2/device/0a"],
      ["MissingDeviceToken", {}, undefined, "/3/device/"],
      ["BadDeviceToken", {}, undefined, "/3/device/0x"],
      ["MissingTopic", { "apns-topic": undefined }],
      ["TopicDisallowed", { "apns-topic": "org.example.other" }],
      ["TopicDisallowed", { "apns-push-type": "voip" }],
      ["InvalidPushType", { "apns-push-type": undefined }],
      ["BadPriority", { "apns-priority": "high" }],
      ["BadPriority", { "apns-push-type": "background" }, wakes],
      ["BadExpirationDate", { "apns-expiration": now * 1000 }],
      ["BadCollapseId", { "apns-collapse-id": "x".repeat(65) }],
      ["PayloadEmpty", {}, ""],
      ["PayloadTooLarge", {}, ofSize(4097)],
      ["BadAps", {}, `{"aps": {"badge": 1, "thread_id": "x"}}`],
      ["BadAps", {}, wakes],
    ];
    for (const [mistake, headers, body = ofSize(4096), path = "/3/device/0a"] of cases)
      assert.equal(apns.answer(post(path, { ...good, ...headers }, body)).mistake, mistake, JSON.stringify(headers));
  });

  it("Google refuses wrong assertions", () => {
    const fcm = new FcmStandIn(rsaKeys.publicKey, clock);
    const good = {
      iss: google.account, aud: `${origin}/token`, scope: "https://www.googleapis.com/auth/firebase.messaging",
      iat: now, exp: now + 3600,
    };
    const form = (claims = {}, header = {}, key = rsaKeys.privateKey) => ({
      grant_type: "urn:ietf:params:oauth:grant-type:jwt-bearer",
      assertion: signJwt({ alg: "RS256", typ: "JWT", ...header }, { ...good, ...claims }, key),
    });
    const cases: [mistake: string | undefined, form: Record<string, string>, type?: string][] = [
      [undefined, form()],
      ["invalid_request", form(), "application/json"],
      ["unsupported_grant_type", { ...form(), grant_type: "client_credentials" }],
      ["invalid_grant", form({}, {}, stranger)],
      ["invalid_grant", form({}, { alg: "ES256" })],
      ["invalid_grant", form({ iss: "other" })],
      ["invalid_grant", form({ aud: origin })],
      ["invalid_grant", form({ exp: now + 3601 })],
      ["invalid_grant", form({ iat: now - 60, exp: now })],
      ["invalid_grant", form({ iat: now + 60 })],
      ["invalid_scope", form({ scope: "email" })],
    ];
    for (const [index, [mistake, fields, type = "application/x-www-form-urlencoded"]] of cases.entries()) {
      const request = post("/token", { "content-type": type }, String(new URLSearchParams(fields)));
      assert.equal(fcm.answer(request).mistake, mistake, `case ${index}`);
    }
    assert.equal(fcm.accessTokens.size, 1);
  });

  it("FCM refuses wrong access tokens and messages", () => {
    const fcm = new FcmStandIn(rsaKeys.publicKey, clock);
    fcm.accessTokens.set("good", clock() + 1).set("old", clock());
    const cases: [mistake: string | undefined, message: Json, headers?: object, project?: string][] = [
      [undefined, {}],
      [undefined, { token: undefined, fid: "here", android: { collapse_key: "a", notification: { channelId: "b" } } }],
      ["UNAUTHENTICATED", {}, { authorization: "Bearer old" }],
      ["UNAUTHENTICATED", {}, { authorization: "good" }],
      ["content-type", {}, { "content-type": "text/plain" }],
      ["NOT_FOUND", {}, {}, "other"],
      ["target", { token: undefined }],
      ["target", { fid: "here" }],
      [".message.to", { to: "here" }],
      [".message.data.seq", { data: { seq: 1 } }],
      [".message.notification.tag", { notification: { tag: "x" } }],
      [".message.android.ttl", { android: { ttl: 60 } }],
      [".message.android.ttl", { android: { ttl: "-1s" } }],
      [".message.android.priority", { android: { priority: "URGENT" } }],
      ["reserved key", { data: { from: "ada" } }],
      ["size", { notification: { body: "x".repeat(4097) } }],
      ["ttl", { android: { ttl: "2419201s" } }],
      ["aps", { apns: { payload: { aps: { thread_id: "x" } } } }],
      ["apns-priority", { apns: { headers: { "apns-priority": "10" } } }],
    ];
    for (const [mistake, message, headers, project = google.project] of cases) {
      const request = post(`/v1/projects/${project}/messages:send`,
        { "authorization": "Bearer good", "content-type": "application/json", ...headers },
        JSON.stringify({ message: { token: "here", data: { seq: "1" }, ...message } }));
      assert.equal(fcm.answer(request).mistake, mistake, JSON.stringify(message));
    }
  });

  it("FCM throttles and collapses notification messages, reorders, and discards a flood of data messages", () => {
    let time = clock();
    const fcm = new FcmStandIn(rsaKeys.publicKey, clock);
    const delivery = new Delivery(() => time);
    fcm.accessTokens.set("good", Infinity);
    const arrivals = () => delivery.arrivals().map(({ data }) => Number((data as Json).seq));
    const send = (count: number, more: Json = {}) => Array.from({ length: count }, (_, seq) => {
      const { notification, terms } = fcm.answer(post(`/v1/projects/${google.project}/messages:send`,
        { "authorization": "Bearer good", "content-type": "application/json" },
        JSON.stringify({ message: { token: "here", data: { seq: String(seq) }, ...more } })));
      delivery.accept(notification!.payload, terms!);
      return arrivals();
    }).flat();
    assert.equal(send(24, { notification: { body: "hello" } }).length, 20);
    time += 3 * 60_000;
    assert.deepEqual(arrivals(), [23]);
    delivery.link = "dozing";
    assert.deepEqual([send(3), send(1, { android: { priority: "HIGH" } })], [[], [0]]);
    delivery.link = "online";
    assert.deepEqual(arrivals(), [2, 1, 0]);
    delivery.link = "offline";
    send(101);
    delivery.link = "online";
    assert.deepEqual(arrivals(), []);
  });

  it("the push service refuses wrong signatures, headers and encryption", async () => {
    const web = new WebStandIn(clock);
    const signer = curveKeys.publicKey.export({ type: "spki", format: "der" }).subarray(-65).toString("base64url");
    const vapid = (claims = {}, key = curveKeys.privateKey) => {
      const jwt = signJwt({ alg: "ES256" }, { aud: origin, exp: now + 86_400, sub: "mailto:a@b", ...claims }, key);
      return { authorization: `vapid t=${jwt}, k=${signer}` };
    };
    const encrypt = (token: string, text = `{"seq": 1}`) => {
      const browser = browserKeys(token);
      const privateKey = createECDH("prime256v1");
      privateKey.generateKeys();
      return ece.encrypt(Buffer.from(text),
        { version: "aes128gcm", privateKey, dh: browser.privateKey.getPublicKey(), authSecret: browser.authSecret });
    };
    const answer = (headers: object, body = encrypt("a")) =>
      web.answer(post("/push/a", { ...vapid(), "ttl": "60", "content-encoding": "aes128gcm", ...headers }, body));
    assert.deepEqual((await answer({})).notification, { token: "a", payload: { seq: 1 }, signer });
    const cases: [mistake: string, headers: object, body?: Buffer][] = [
      ["authorization", { authorization: undefined }],
      ["authorization", vapid({}, stranger)],
      ["authorization", vapid({ aud: `${origin}/push/a` })],
      ["authorization", vapid({ exp: now })],
      ["authorization", vapid({ exp: now + 86_401 })],
      ["authorization", vapid({ sub: "a@b" })],
      ["ttl", { ttl: undefined }],
      ["urgency", { urgency: "highest" }],
      ["topic", { topic: "x".repeat(33) }],
      ["content-encoding", { "content-encoding": "aesgcm" }],
      ["size", {}, encrypt("a", "x".repeat(3994))],
      ["encryption", {}, encrypt("b")],
    ];
    for (const [mistake, headers, body] of cases)
      assert.equal((await answer(headers, body)).mistake, mistake, JSON.stringify(headers));
  });
});
