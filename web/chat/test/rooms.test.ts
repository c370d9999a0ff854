import assert from "node:assert/strict";
import { test } from "node:test";

import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import type { TextKey } from "../src/texts/en.js";
import { Fixture } from "./fixture.js";

const fixture = await Fixture.start();

suite("rooms", fixture.stop, () => {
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
      "ada announced: On Fridays", "ada allowed only admins to write", "ada changed who can join: By invitation",
      "ada changed how long messages are kept: 30 days", "ada dissolved the room",
    ]);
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
    await kim.seesNo("[role=tab]");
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
