// What each kind of revocation does to open connections, file links and feeds.

import assert from "node:assert/strict";
import { test } from "node:test";

import { jwtOf } from "../../../../web/test/users.js";
import { HttpClient } from "../http_client.js";
import { SocketClient } from "../socket_client.js";
import { password } from "../values.js";
import { actingAccesses, basicAccesses, issuedAccesses, keyAccesses, userAccesses } from "./accesses.js";
import { expectRevoked } from "./expect_revoked.js";
import { withLongPolls } from "./long_poll.js";
import { newSecret, type Key, type Member, type NewTenant, type Tenant } from "./tenant.js";

export const keyChanges: Record<string, (t: Tenant, key: Key) => Promise<unknown>> = {
  "removing a key": (t, key) => t.removeKey(key),
  "replacing a key by `key add`": (t, key) => t.removeKey(key).then(() => t.addKey(key)),
  "replacing a key by `apply`": (t, key) => t.applyKey({ ...key, bearer: newSecret(key.service) }),
};

export const locks: Record<string, (t: Tenant, user: Member) => Promise<unknown>> = {
  "a backend's lock": (t, user) => t.changeUser(user, { locked: true }),
  "an operator's lock": (t, user) => t.parleyctl("lock", user.name),
};

const bystander = async (t: Tenant) =>
  basicAccesses(t, "another user", { bearer: await t.shortToken((await t.addMember()).id) });

export function keyCases(newTenant: NewTenant): void {
  async function setUp() {
    const t = await newTenant();
    const [key, user] = [await t.addKey(), await t.addMember()];
    const sibling = await t.addKey({ service: key.service });
    const ends = [...await keyAccesses(t, key), ...await actingAccesses(t, key, user)];
    const stays = [...await basicAccesses(t, "another key", sibling), ...await actingAccesses(t, sibling, user)];
    return { t, key, ends, stays };
  }

  for (const [name, change] of Object.entries(keyChanges))
    test(`${name} ends its connections and feeds`, async context => {
      const { t, key, ...expected } = await setUp();
      await withLongPolls(t, key, () => expectRevoked(context, t, expected, () => change(t, key)));
    });

  const issuerEnds = {
    ...keyChanges, "taking the scope act from a key": (t: Tenant, key: Key) => t.applyKey(key, ["users", "send"]),
  };
  for (const [name, change] of Object.entries(issuerEnds))
    test(`${name} ends the tokens that it has issued, and their file links`, async context => {
      const t = await newTenant();
      const [key, user] = [await t.addKey(), await t.addMember()];
      const [ends, others] = [await issuedAccesses(t, key, user), { bearer: await t.shortToken(user.id, "other") }];
      const stays = await basicAccesses(t, "another key's token", others);
      await expectRevoked(context, t, { ends, stays, codes: ["retry"] }, () => change(t, key));
    });

  test("the tokens of a key last as long as its successor does", async context => {
    const t = await newTenant();
    const key = await t.addKey();
    const [tokens, successor] = [await issuedAccesses(t, key, await t.addMember()), await t.addSuccessor(key)];
    await expectRevoked(context, t, { ends: await basicAccesses(t, "the key", key), stays: tokens },
      () => t.removeKey(key));
    await expectRevoked(context, t, { ends: tokens, stays: [], codes: ["retry"] }, () => t.removeKey(successor));
  });

  // With `rooms`, a key may still act for a user, but only within that scope.
  for (const scope of ["import", "rooms"])
    test(`narrowing a key to '${scope}' takes the other scopes from its connections and feeds`, async context => {
      const { t, key, ...expected } = await setUp();
      await withLongPolls(t, key, () =>
        expectRevoked(context, t, { ...expected, codes: ["forbidden", "kicked"] }, () => t.applyKey(key, [scope])));
      await (await SocketClient.open(t.nodes[1]!.port, "json")).logIn(key);
    });
}

export function userCases(newTenant: NewTenant): void {
  async function setUp(hasPassword: boolean) {
    const t = await newTenant(hasPassword ? "" : undefined);
    const user = await t.addMember(hasPassword ? "" : undefined);
    const own = await userAccesses(t, user);
    return { t, user, own, acting: await actingAccesses(t, t.backend.credential, user), others: await bystander(t) };
  }

  test("a new password ends all other logins and file links", async context => {
    const { t, user, own, acting, others } = await setUp(true);
    const device = await SocketClient.open(t.nodes[0]!.port, "json");
    await device.must("quiet_login", { name: user.name, password, device: "changer" });
    const stays = [...acting, ...others, { name: "the device that changes it", use: () => device.ask("privacy") }];
    await expectRevoked(context, t, { ends: own, stays },
      () => device.must("change_password", { old: password, new: "battery staple" }));
  });

  test("a password reset ends all logins and file links", async context => {
    const { t, user, own, acting, others } = await setUp(true);
    await expectRevoked(context, t, { ends: own, stays: [...acting, ...others] },
      () => t.resetPassword(user, "battery staple"));
  });

  test("an adoption ends the password, all logins and file links", async context => {
    const { t, user, own, acting, others } = await setUp(true);
    const byPassword = () => new HttpClient(t.nodes[1]!.port).ask("POST /v1/sessions", { name: user.name, password });
    await expectRevoked(context, t, { ends: own, stays: [...acting, ...others] },
      () => t.changeUser(user, { adopt: true }));
    assert.equal((await byPassword()).code, "wrong_credentials");
  });

  for (const [name, lock] of Object.entries(locks))
    for (const [whose, hasPassword] of [["a user of the app", false], ["a user with a password", true]] as const)
      test(`${name} ends all logins and file links of ${whose}, and acting for the user`, async context => {
        const { t, user, own, acting, others } = await setUp(hasPassword);
        await expectRevoked(context, t, { ends: [...own, ...acting], stays: others }, () => lock(t, user));
      });
}

export function tenantCases(newTenant: NewTenant): void {
  async function setUp() {
    const [t, other] = [await newTenant(), await newTenant()];
    const [user, key] = [await t.addMember(), await t.addKey({ isBound: true })];
    const ends = [...await userAccesses(t, user), ...await keyAccesses(t, key), ...await actingAccesses(t, key, user)];
    const stays = [...await bystander(other),
      ...await basicAccesses(other, "another tenant's key", await other.addKey({ isBound: true }))];
    return { t, user, key, ends, stays };
  }

  test("suspending a tenant ends the access of its users and bound keys, and acting for its users", async context => {
    const { t, user, key, ends, stays } = await setUp();
    stays.push(...await basicAccesses(t, "an unbound key", t.backend.credential));
    ends.push(...await actingAccesses(t, t.backend.credential, user));
    await withLongPolls(t, key, () => expectRevoked(context, t, { ends, stays }, () => t.suspend()));
  });

  test("deleting a tenant ends the access of its users and bound keys, and acting for its users", async context => {
    const { t, user, ends, stays } = await setUp();
    const jwt = jwtOf(user.id, { tenant: t.name });
    ends.push(...await actingAccesses(t, t.backend.credential, user));
    await expectRevoked(context, t, { ends, stays, codes: ["unknown_user"] }, () => t.delete());
    for (const { port } of t.nodes) {
      const { code } = await new HttpClient(port).ask("POST /v1/sessions", { jwt });
      assert.notEqual(code, "ok", "a JWT must not recreate the tenant");
    }
  });

  test("recreating a deleted tenant with the same names revives no access", async context => {
    const { t, user, key, ...expected } = await setUp();
    await withLongPolls(t, key, () => expectRevoked(context, t, expected, async () => {
      await t.delete();
      await t.open();
      await t.addMember(user.id);
      await t.addKey(key);
    }));
  });
}
