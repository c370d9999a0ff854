import assert from "node:assert/strict";
import { test } from "node:test";

import { addBackend } from "../../test/backend.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { Fixture, times } from "./fixture.js";
import type { TextKey } from "./visitor.js";
import { Gate } from "./gate.js";

const fixture = await Fixture.start();

suite("rooms", fixture.stop, () => {
  test("changes of a room's data, tags and directory are not in the timeline", async () => {
    const [lin, backend] = [await fixture.signedIn("lin"), await addBackend(fixture.node, "shop", "rooms", "send")];
    const { room } = await backend<{ room: string }>("PUT", "rooms/key:17", { title: "Order", members: ["lin"] });
    await lin.go(`#chat/${room}`);
    await lin.sees(".event", "created the room");
    const events = () => lin.page.locator(".timeline .event").allTextContents();
    await backend("POST", "conversations/key:17/messages", { text: "paid" });
    await lin.sees(".message", "paid");
    const before = await events();
    await backend("PATCH", "rooms/key:17", { data: { paid: true }, tags: ["sale"], directory: "acme" });
    await backend("POST", "conversations/key:17/messages", { text: "shipped" });
    await lin.sees(".message", "shipped");
    assert.deepEqual(await events(), before);
  });

  test("a menu that opens before the room has loaded gets its items, and keeps the focus", async () => {
    const [uma, phone] = await Promise.all([fixture.signedIn("uma"), fixture.client("uma")]);
    const room = await phone.createRoom("Slow", []);
    const members = await Gate.before(uma.page, "members");
    members.hold();
    await uma.page.reload();
    await uma.row("Slow").click();
    await uma.click("chatOptions");
    await uma.sees(".menu :focus", uma.text("threads"));
    await uma.seesNo(".menu", uma.text("encryptChat"));
    members.release();
    await uma.sees(".menu", uma.text("encryptChat"));
    await uma.sees(".menu", uma.text("disappearing"));

    await uma.page.getByRole("menuitem", { name: uma.text("pin"), exact: true }).focus();
    await room.change({ pinned: true });
    await uma.sees(".menu", uma.text("unpin"));
    await uma.sees(".menu :focus");
  });

  test("an owner manages members and rules, and dissolves the room by typing its title", async () => {
    const [ada, eve] = await Promise.all([fixture.signedIn("ada"), fixture.client("eve"), fixture.client("bob")]);
    const act = (name: string, key: TextKey) => ada.click("actionsFor", name).then(() => ada.choose(key));
    await ada.click("newChat");
    await ada.tab("room");
    await ada.field("title").fill("Club");
    await ada.field("access").selectOption("by_request");
    await ada.click("createRoom");
    await ada.click("roomDetails");
    await ada.click("copyLink");
    await eve.conversation((await ada.clipboard(/#join/)).split("/#join/")[1]!).join();
    await ada.click("accept");
    await ada.field("inviteByName").fill("bob");
    await ada.click("invite");
    await act("eve", "muteMember");
    await ada.page.getByRole("menuitem", { name: "8 hours" }).click();
    await ada.sees(".person", "@eve · muted");
    await act("eve", "unmuteMember");
    await act("eve", "ban");
    await ada.click("ban");
    await act("bob", "makeAdmin");
    await ada.field("searchMembers").fill("bo");
    await becomes(() => ada.top.locator(".person small").allTextContents(), ["@bob · admin"]);
    await act("bob", "kick");
    await ada.tab("banned");
    await ada.click("unban");
    await ada.tab("log");
    await becomes(async () => (await ada.top.locator("li").allInnerTexts()).map(x => x.split(/\n| · /)[1]).reverse(), [
      "eve asked to join", "ada added eve", "ada muted eve", "ada unmuted eve", "ada banned eve",
      "ada made bob admin", "ada removed bob", "ada unbanned eve",
    ]);
    await ada.tab("manage");
    await ada.field("title").fill("Chess");
    await ada.field("announcement").fill("On Fridays");
    await ada.click("save");
    await ada.sees(".announcement", "On Fridays");
    await ada.checkbox("quiet").click();
    await ada.field("access").selectOption("closed");
    await ada.field("keepFor").selectOption("30 days");
    await ada.click("deleteOld");
    await ada.click("dissolve");
    assert.ok(await ada.button("dissolve").isDisabled());
    await ada.field("typeToConfirm", "Chess").fill("Chess");
    await ada.click("dissolve");
    await ada.sees(".read-only", "dissolved");
    assert.deepEqual(await ada.page.locator(".event").allTextContents(), [
      "ada created the room", "ada added eve", "ada added bob", "ada removed eve", "ada made bob admin",
      "ada removed bob", "ada renamed the room to “Chess”",
      "ada announced: On Fridays", "ada allowed only admins to write", "ada changed who can join: Invite-only",
      "ada changed how long messages are kept: 30 days", "ada dissolved the room",
    ]);
  });

  test("an owner shares the history, a newcomer scrolls back into it, and nobody claims a managed room", async () => {
    const [mia, noa, miasPhone] =
      await Promise.all([fixture.signedIn("mia"), fixture.signedIn("noa"), fixture.client("mia")]);
    const room = await miasPhone.createRoom("Garden");
    await room.send("private");
    await mia.openChat("Garden");
    await mia.click("roomDetails");
    await mia.tab("manage");
    await mia.checkbox("shareHistory").check();
    await mia.sees(".event", "mia allowed newcomers to read");
    const { seq } = await room.send("first shared");
    await times(80, number => room.send(`line ${number}`));
    await room.invite(["noa"]);
    await room.send({ text: "welcome", reply_to: seq });
    await noa.openChat("Garden");
    await noa.sees(".quote", "first shared");
    await becomes(async () => {
      await noa.page.locator(".timeline .scroller").evaluate(box => box.scrollTop = 0);
      return noa.page.locator(".message .text").first().textContent();
    }, "first shared");
    await noa.sees(".event", "mia allowed newcomers to read");
    await noa.seesNo(".message", "private");

    await room.leaveRoom();
    await noa.click("roomDetails");
    await noa.button("claim").waitFor();
    const backend = await addBackend(fixture.node, "app", "rooms");
    await backend("PATCH", `rooms/${room.id}`, { managed: true });
    await noa.button("claim").waitFor({ state: "hidden" });
    await noa.sees(".event", "app now manages the room");
  });

  test("links lead into rooms, also through the sign-in and into a live room", async () => {
    const [bob] = await Promise.all([fixture.client("bob"), fixture.client("kim")]);
    const room = await bob.createRoom("Choir", [], { access: "by_request" });
    const kim = await fixture.visit({}, `${fixture.node.url}/#join/${room.id}`);
    await kim.signIn("kim");
    await kim.click("joinRoom");
    await kim.sees(".pane", "You have asked to join");
    await room.changeMembers(["kim"], { change: "approve" });
    await kim.box.waitFor();
    await room.changeRoom({ quiet: true });
    await kim.sees(".read-only", "Only admins");
    await kim.click("roomDetails");
    await kim.sees("[role=tab]");
    await kim.seesNo("[role=tab]", kim.text("manage"));
    await kim.click("leaveRoom");
    await kim.click("leaveRoom");
    await kim.sees(".read-only", "no longer");
    await room.changeRoom({ quiet: false });
    await room.invite(["kim"]);
    await kim.box.waitFor();

    const live = await bob.createRoom("Match", [], { access: "open", live: true });
    await kim.click("newChat");
    await kim.tab("joinByLink");
    await kim.field("roomLink").fill(`${fixture.node.url}/#join/${live.id}`);
    await kim.click("joinRoom");
    await kim.sees("header", "2 members · Live room");
    await kim.write("score?");
    await kim.sees(".own:not(.waiting)");
    await live.send("goal!");
    await becomes(() => kim.page.locator(".message .text").allTextContents(), ["score?", "goal!"]);
  });
});
