import assert from "node:assert/strict";
import { test } from "node:test";

import { addBackend } from "../../test/backend.js";
import { suite } from "../../test/suite.js";
import { Fixture } from "./fixture.js";

const fixture = await Fixture.start();
const backend = await addBackend(fixture.node, "school", "rooms", "send", "configure", "moderate");
const teacher = { name: "teacher", can: ["write", "write_in_quiet", "see_members"] };
await backend("PUT", "room-types/class", { roles: [teacher, { name: "member", can: ["write"] }] });
await backend("PUT", "words/mask?type=class", "darn");

const setRoster = (key: string, ...members: object[]) =>
  backend<{ room: string }>("PUT", `rooms/key:${key}`,
    { title: "Class 7b", type: "class", members, exact_members: true });

suite("rooms with a type", fixture.stop, () => {
  test("a pupil who may not list the members gets the announcement and masked texts", async () => {
    const pia = await fixture.signedIn("pia");
    const { room } = await setRoster("a", { user: "pia" });
    await backend("PATCH", "rooms/key:a", { announcement: "Bring a pencil" });
    await pia.go(`#chat/${room}`);
    await pia.sees(".announcement", "Bring a pencil");
    await pia.write("darn homework");
    await pia.sees(".message:not(.waiting)", "homework");
    assert.doesNotMatch(await pia.message("homework").innerText(), /darn/);
    await pia.click("roomDetails");
    await pia.sees("dialog", pia.text("membersHidden"));
  });

  test("a teacher writes in a quiet room, and sees a new roster with its roles but no line for it", async () => {
    const [tom] = await Promise.all([fixture.signedIn("tom"), fixture.client("una")]);
    const { room } = await setRoster("b", { user: "tom", app_role: "teacher" });
    await backend("PATCH", "rooms/key:b", { quiet: true });
    await tom.go(`#chat/${room}`);
    await tom.sees(".bar", "1 member");
    await tom.write("Good morning");
    await tom.sees(".message:not(.waiting)", "Good morning");
    const events = () => tom.page.locator(".timeline .event").allTextContents();
    const before = await events();
    await setRoster("b", { user: "tom", app_role: "teacher" }, { user: "una" });
    await tom.sees(".bar", "2 members");
    assert.deepEqual(await events(), before);
    await tom.sees(".sidebar .row", "Good morning");
    await tom.click("roomDetails");
    await tom.sees("dialog", "teacher");
  });
});
