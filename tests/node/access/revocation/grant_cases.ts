// What each kind of revocation does to scheduled messages and invitation links, which belong to the account.

import assert from "node:assert/strict";
import { test } from "node:test";

import { becomes, eventually } from "../../../../web/test/wait.js";
import { HttpClient, type Credential } from "../http_client.js";
import { inSeconds, memoized, password, unique } from "../values.js";
import { keyChanges, locks } from "./connection_cases.js";
import type { Key, Member, NewTenant, Tenant } from "./tenant.js";

interface Cast {
  t: Tenant;
  user: Member;
  key: Key;
}

const makers = {
  "a user": async ({ t, user }) => ({ bearer: await t.token(user) }),
  "a user with a password": async ({ t, user }) => ({ bearer: await t.token(user) }),
  "a key": ({ key }) => key,
  "a bound key": ({ t }) => t.addKey({ isBound: true }),
  "Parley-As": ({ key, user }) => ({ ...key, actFor: user.name }),
  "Parley-As for a confined user": ({ t, key, user }) =>
    t.changeUser(user, { confined: true }).then(() => ({ ...key, actFor: user.name })),
} satisfies Record<string, (cast: Cast) => Credential | Promise<Credential>>;

type Maker = keyof typeof makers;
type Change = (cast: Cast) => Promise<unknown>;

const code = "ab".repeat(16);
const text = "scheduled";
/** The time that the manual allows a revocation to reach all nodes. */
const boundSeconds = 10;

/** Returns a function that tells whether a conversation has had the event `timer.refused`. */
async function watchRefusals(t: Tenant): Promise<(room: string) => Promise<boolean>> {
  const { id } = JSON.parse(await t.parleyctl("webhook", "add", "--pull", "--events", "timer.refused")) as
    { id: number };
  const client = new HttpClient(t.nodes[0]!.port, { bearer: t.vendorKey });
  let events = "";
  let pull: Promise<unknown> | undefined;
  return async room => {
    await (pull ??= client.must(`POST /v1/feeds/${id}/pull`, { wait: 1, lease: 600, limit: 16 })
      .then(page => events += JSON.stringify(page)).finally(() => pull = undefined));
    return events.includes(room);
  };
}

async function hasMessage(t: Tenant, wanted: string): Promise<boolean> {
  const page = await t.backend.must<{ messages: { text?: string }[] }>(`GET /v1/conversations/${t.room}/messages`);
  return page.messages.some(x => x.text === wanted);
}

/** A new user of the tenant. */
const visitor = async (t: Tenant) => new HttpClient(t.nodes[2]!.port, { bearer: await t.shortToken(unique("guest")) });

const enter = async (t: Tenant, client: HttpClient, look = false) =>
  (await client.ask(`POST /v1/rooms/${t.room}/enter`, { code, look })).code;

export function grantCases(newTenant: NewTenant): void {
  const refusals = memoized(async () => watchRefusals(await newTenant()));

  /** Starts over with a longer lead if the machine was too slow to make the change well before the message is due. */
  async function prepare(maker: Maker, change: Change) {
    for (let lead = 3 * boundSeconds; ; lead *= 2) {
      const none = maker === "a user with a password" ? "" : undefined;
      const t = await newTenant(none);
      const [cast, guest] = [{ t, user: await t.addMember(none), key: await t.addKey() }, await visitor(t)];
      const client = new HttpClient(t.nodes[1]!.port, await makers[maker](cast));
      await client.must(`POST /v1/rooms/${t.room}/links`, { code });
      assert.equal(await enter(t, guest, true), "ok");
      const at = inSeconds(lead);
      await client.must(`POST /v1/conversations/${t.room}/scheduled`, { at, text });
      await change(cast);
      if (inSeconds(boundSeconds) < at)
        return { t, guest, at };
    }
  }

  function check(name: string, by: Maker[], message: "sent" | "refused", link: string, change: Change): void {
    for (const maker of by)
      test(`after ${name}, a message scheduled by ${maker} is ${message} and a link answers ${link}`, async () => {
        const wasRefused = await refusals();
        const { t, guest } = await prepare(maker, change);
        const state = await eventually(async () => await wasRefused(t.room) ? "refused"
          : await hasMessage(t, text) ? "sent" : assert.fail("the message is still waiting"));
        assert.equal(state, message);
        await becomes(() => enter(t, guest, true), link);
        assert.equal(await enter(t, guest), link);
      });
  }

  const ended = "unknown_conversation";
  for (const [name, change] of Object.entries(keyChanges))
    check(name, ["a key", "Parley-As"], "sent", "ok", x => change(x.t, x.key));
  check("removing a key", ["Parley-As for a confined user"], "sent", "ok", x => x.t.removeKey(x.key));
  check("a password reset", ["a user with a password"], "sent", "ok", x => x.t.resetPassword(x.user, password));
  check("a new password", ["a user with a password"], "sent", "ok", async ({ t, user }) => {
    await new HttpClient(t.nodes[0]!.port, { bearer: await t.token(user) })
      .must("PUT /v1/me/password", { old: password, new: "battery staple" });
  });
  for (const [name, lock] of Object.entries(locks))
    check(name, ["a user", "Parley-As"], "refused", ended, x => lock(x.t, x.user));
  check("a lock of the service", ["a key"], "refused", ended, x => x.t.parleyctl("lock", x.key.service));
  check("a removal from the room", ["a user"], "refused", ended,
    ({ t, user }) => t.backend.must(`DELETE /v1/rooms/${t.room}/members/@${user.name}`));
  check("a loss of room permissions", ["a user", "Parley-As"], "refused", ended,
    ({ t }) => t.backend.must(`PATCH /v1/rooms/${t.room}`, { type: "read-only" }));
  check("a loss of the right to invite", ["a user"], "sent", ended,
    x => x.t.changeUser(x.user, { rights: "no-invite" }));
  check("confinement", ["a user"], "sent", ended, x => x.t.changeUser(x.user, { confined: true }));
  check("a tenant's suspension", ["a user", "a bound key"], "refused", "locked", x => x.t.suspend());

  test("a locked user's link stays in the list, so that it can be revoked", async () => {
    const { t } = await prepare("a user", ({ t, user }) => t.changeUser(user, { locked: true }));
    assert.match(JSON.stringify(await t.backend.must(`GET /v1/rooms/${t.room}/links`)), /"uses":100/);
  });

  test("a recreated tenant inherits no scheduled message and no link", async () => {
    const { t, at } = await prepare("a user", async ({ t, user }) => {
      await t.delete();
      await t.open();
      await t.addMember(user.id);
    });
    await t.backend.must(`POST /v1/conversations/${t.room}/scheduled`, { at: at + 1, text: "later" });
    await becomes(() => hasMessage(t, "later"), true);
    assert.equal(await hasMessage(t, text), false);
    const guest = await visitor(t);
    await becomes(() => enter(t, guest, true), ended);
  });
}
