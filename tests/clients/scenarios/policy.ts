import assert from "node:assert/strict";

import { addBackend } from "../../../web/test/backend.js";
import { becomes } from "../../../web/test/wait.js";
import { write, type Scenario, type Stage } from "../scenario.js";

/** Makes a room of ada and bob that has a type. */
async function typedRoom({ node, ada, bob }: Stage, roles: object[] = []) {
  const backend = await addBackend(node, "app", "rooms", "users", "configure", "moderate");
  const type = "class";
  const setRoles = (roles: object[]) => backend("PUT", `room-types/${type}`, { roles });
  const setRoster = (...members: object[]) =>
    backend<{ room: string }>("PUT", `rooms/key:${type}`, { title: "a class", type, members, exact_members: true });
  await setRoles(roles);
  const { room } = await setRoster({ user: ada.name }, { user: bob.name });
  return { backend, type, room, setRoles, setRoster };
}

export const policy: Scenario[] = [{
  rule: "V4", claim: "a view and the list show the masked text of an own message, also after a repeat",
  needs: "views", ownNode: true,
  async run(stage) {
    const { ada, proxy } = stage;
    const { backend, type, room } = await typedRoom(stage);
    await backend("PUT", `words/mask?type=${type}`, "darn");
    const texts = async () => (await ada.view(room)).flatMap(x => x.type === "message" ? x.text : []);
    const lastTexts = async () => (await ada.call("list", {})).conversations.map(x => x.last?.text);
    await Promise.all([texts(), lastTexts()]);
    await ada.send(room, "darn one");
    await becomes(texts, ["**** one"]);
    await becomes(lastTexts, ["**** one"]);
    proxy.takeNext("< sent", () => proxy.cut());
    await ada.send(room, "darn two");
    assert.ok(proxy.frames("< sent").at(-1)!.value.repeated);
    await becomes(texts, ["**** one", "**** two"]);
    await becomes(lastTexts, ["**** two"]);
  },
}, {
  rule: "V5", claim: "a change of the roster is neither in a view nor in the list",
  needs: "views", ownNode: true,
  async run(stage) {
    const { ada, bob, proxy } = stage;
    const { room, setRoster } = await typedRoom(stage);
    const lastSeqs = async () => (await ada.call("list", {})).conversations.map(x => x.last?.seq);
    const seqs = async () => (await ada.view(room)).map(x => x.seq);
    const { seq } = await write(bob, room, "before");
    await becomes(async () => (await seqs()).at(-1), seq);
    await becomes(lastSeqs, [seq]);
    const before = await seqs();
    await setRoster({ user: ada.name }, { user: bob.name, role: "admin" });
    await proxy.seen("< message", 1, x => x.value.seq > seq);
    await ada.roundTrip();
    assert.deepEqual(await lastSeqs(), [seq]);
    const after = await write(bob, room, "after");
    await becomes(seqs, [...before, after.seq]);
  },
}, {
  rule: "P1", claim: "the permissions in a room follow the role, the type and the membership",
  needs: "can", ownNode: true,
  async run(stage) {
    const { ada, bob } = stage;
    const teacher = { name: "teacher", can: ["write", "invite", "pin", "see_members"] };
    const { backend, room, setRoles, setRoster } =
      await typedRoom(stage, [teacher, { name: "member", can: ["react"] }]);
    await backend("PUT", `users/@${ada.name}`, { confined: true }); // Such a user lacks the right to invite.
    const can = async () => (await ada.call("can", { to: room })).can;
    await becomes(can, ["react"]);
    await setRoster({ user: ada.name, app_role: "teacher" }, { user: bob.name });
    await becomes(can, ["write", "pin", "see_members"]);
    await setRoles([{ ...teacher, can: ["write"] }]);
    await becomes(can, ["write"]);
    await setRoster({ user: bob.name });
    await becomes(can, []);
  },
}, {
  rule: "P2", claim: "the user's rights follow the profile, also one that changed while offline",
  needs: "can", ownNode: true,
  async run({ node, ada, proxy }) {
    const backend = await addBackend(node, "app", "users", "configure");
    const mayBlock = async () => (await ada.call("can", {})).can?.includes("block");
    await backend("PUT", "rights-profiles/pupil", { deny: ["block"] });
    await becomes(mayBlock, true);
    await backend("PUT", `users/@${ada.name}`, { rights: "pupil" });
    await becomes(mayBlock, false);
    await backend("PUT", "rights-profiles/pupil", {});
    await becomes(mayBlock, true);
    const lost = proxy.hold("< can");
    await backend("PUT", "rights-profiles/pupil", { deny: ["block"] });
    await lost.count(1);
    await ada.reconnects();
    await becomes(mayBlock, false);
  },
}];
