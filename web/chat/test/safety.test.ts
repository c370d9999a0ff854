import assert from "node:assert/strict";
import { test } from "node:test";

import { isMuted } from "../../client/src/list.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { Gate } from "./gate.js";

const fixture = await Fixture.start();

suite("safety", fixture.stop, () => {
  test("a user is invited instead of added, reports and blocks a member, and recalls after leaving", async () => {
    const { ada, bob } = await fixture.pair();
    const phone = await fixture.client(ada.name);
    await ada.sees(".new-login", "127.0.0.1");
    await ada.click("checkDevices");
    await ada.sees("dialog .person", "127.0.0.1");
    await ada.press("Escape");
    await ada.click("settings");
    await ada.tab("privacy");
    await ada.field("whoAdds").selectOption("nobody");
    await becomes(async () => (await phone.privacy()).add, "nobody");
    await ada.press("Escape");

    const [room] = await Promise.all([bob.createRoom("Choir", [ada.name]), bob.createRoom("Casino", [ada.name])]);
    await ada.page.getByRole("button", { name: "2 invitations" }).click();
    await ada.top.locator(".person", { hasText: "Casino" }).getByLabel(ada.text("refuse")).click();
    await ada.seesNo(".person", "Casino");
    await ada.click("accept");
    await ada.sees("header", "2 members");
    await ada.write("regret");
    await becomes(() => room.last?.text, "regret");
    const { seq } = await room.send("insult");
    await ada.act("insult", "reportMessage");
    await ada.field("reason").selectOption("abuse");
    await ada.click("sendReport");
    await becomes(async () => (await phone.reports()).map(x => [x.reason, x.seq]), [["abuse", seq]]);

    await room.changeMembers([ada.name], { muted_until: "forever" });
    await ada.sees(".read-only", "muted");
    await room.changeMembers([ada.name], { muted_until: 0 });
    await room.send("again");
    await ada.box.waitFor();

    await phone.changeContact(bob.user, "block");
    await ada.seesNo(".conversation", "insult");
    await ada.page.locator(".folded button").first().click();
    await ada.sees(".message", "insult");
    await room.kick([ada.name]);
    await ada.sees(".read-only", "no longer");
    await ada.act("regret", "recall");
    await ada.click("recall");
    await ada.sees(".gone");
  });

  test("a first login neither shows nor announces the messages of a blocked user", async () => {
    const [phone, troll, friend] =
      await Promise.all([fixture.client("una"), fixture.client("troll"), fixture.client("friend")]);
    const room = await phone.createRoom("Choir", ["troll", "friend"]);
    await phone.changeContact("troll", "block");
    await troll.conversation(room.id).send("insult");
    const una = await fixture.visit();
    const gate = await Gate.before(una.page, "contacts");
    gate.hold();
    await una.page.reload();
    const shown = await una.record(".last-line, .message, [aria-live] *");
    await una.signIn("una");
    await una.row("Choir").click();
    await troll.conversation(room.id).send("another insult");
    await friend.with("una").send("welcome");
    await una.sees(".last-line", "welcome");
    gate.release();
    await friend.conversation(room.id).send("rehearsal");
    await becomes(() => una.page.locator(".folded").count(), 2);
    await una.sees("[aria-live]", "rehearsal");
    assert.deepEqual((await shown()).filter(text => text.includes("insult")), []);
  });

  test("a link shows the room and lets in, a ban names its reason, and a revoked link is of no use", async () => {
    const { ada, bob } = await fixture.pair();
    const room = await bob.createRoom("Club");
    const { code, link } = await room.makeLink();
    await room.expel([ada.name], { reason: "not yet" });
    await ada.go(`#enter/${room.id}/${code}`);
    await ada.sees(".pane", "“Club”, with 1 member");
    await ada.click("joinRoom");
    await ada.sees(".pane", "Reason: not yet");
    await room.changeMembers([ada.name], { change: "unban" });
    await ada.click("joinRoom");
    await ada.sees("header", "2 members");
    await room.changeRoom({ owner: ada.name });
    await ada.click("roomDetails");
    await ada.click("claim");
    await ada.sees(".event", `${ada.name} took over the room`);
    await ada.tab("links");
    await ada.click("revokeLink");
    await becomes(async () => (await room.links()).some(x => x.link === link), false);
    await ada.go(`#enter/${"1".repeat(32)}/${code}`);
    await ada.sees(".pane", ada.text("linkEnded"));
  });

  test("an admin undoes a mute in the menu of a message, and a ban in its author's card", async () => {
    const [{ ada, bob }, rex] = await Promise.all([fixture.pair(), fixture.client("rex")]);
    const room = await bob.createRoom("Forum", [ada.name, "rex"]);
    await room.changeMembers([ada.name], { role: "admin" });
    await rex.conversation(room.id).send("noise");
    await room.changeMembers(["rex"], { muted_until: "forever" });
    await ada.openChat("Forum");
    await ada.sees("header", "3 members");
    await ada.act("noise", "unmuteMember");
    await becomes(async () => isMuted((await room.members()).find(({ name }) => name === "rex")), false);

    await room.expel(["rex"]);
    await ada.sees("header", "2 members");
    await ada.page.locator(".author", { hasText: "rex" }).click();
    await ada.click("unban");
    await becomes(() => room.members("banned"), []);
  });

  test("an admin makes a link, removes a reaction, bans for a day, ends a wave, and takes over", async () => {
    const [{ ada, bob }, eve, mal] = await Promise.all([fixture.pair(), fixture.client("eve"), fixture.client("mal")]);
    const room = await bob.createRoom("Market", [ada.name], { access: "open" });
    await room.changeMembers([ada.name], { role: "admin" });
    await ada.openChat("Market");
    await ada.click("roomDetails");
    await ada.tab("links");
    await ada.click("makeLink");
    await ada.click("copyLink");
    const code = (await ada.clipboard(RegExp(`/#enter/${room.id}/`))).split("/").at(-1)!;
    await ada.press("Escape");
    for (const chat of [eve, mal]) {
      await chat.conversation(room.id).enter(code);
      await chat.conversation(room.id).send(`buy from ${chat.user}`);
    }
    const { seq } = await room.send("welcome");
    await eve.conversation(room.id).react(seq, "💩");
    await ada.sees(".reactions", "💩");
    await ada.act("welcome", "removeReaction");
    await ada.top.getByRole("button", { name: "💩", exact: true }).click();
    await ada.seesNo(".reactions", "💩");

    await ada.click("roomDetails");
    await ada.click("actionsFor", "eve");
    await ada.choose("ban");
    await ada.field("banFor").selectOption("1 day");
    await ada.field("wipe").selectOption("1 hour");
    await ada.field("reason").fill("adverts");
    await ada.click("ban");
    await ada.seesNo(".message", "buy from eve");
    await ada.tab("banned");
    await ada.sees(".person", /until .* · adverts/);
    await ada.tab("manage");
    await ada.field("slow").selectOption("30 seconds");
    await ada.sees(".event", "changed slow mode: 30 seconds");
    await ada.click("endWave");
    await ada.sees("dialog", "1 member would be banned");
    await ada.click("endWave");
    await ada.seesNo(".message", "buy from mal");
    const { access, total } = await bob.request("members", { room: room.id });
    assert.deepEqual([access, total], ["closed", 2]);

    await room.leaveRoom();
    await ada.tab("members");
    await ada.sees(".notice", ada.text("noOwner"));
    await ada.click("claim");
    await ada.sees(".person", `@${ada.name} · owner`);
  });

  test("a wave lists the newcomers, and bans only those who are ticked", async () => {
    const { ada, bob } = await fixture.pair();
    const [phone, kim, lee, ...strangers] =
      await Promise.all([ada.name, "kim", "lee", "spam1", "spam2", "guest", "late"].map(name => fixture.client(name)));
    const [spam1, , , late] = strangers;
    await lee!.setPrivacy({ add: "nobody" });
    const room = await phone!.createRoom("Office", [bob.user], { access: "open" });
    await room.invite(["kim", "lee"]);
    await lee!.conversation(room.id).join();
    await spam1!.conversation(room.id).join();
    await spam1!.conversation(room.id).invite(["spam2"]);
    await strangers[2]!.conversation(room.id).join();
    for (const chat of [bob, kim!, spam1!])
      await chat.conversation(room.id).send(`from ${chat.user}`);
    await ada.openChat("Office");
    await ada.click("roomDetails");
    await ada.tab("manage");
    await ada.click("endWave");
    const boxes = () => ada.top.locator(".newcomers label").evaluateAll(labels =>
      labels.map(label => `${label.querySelector("input")!.checked ? "x" : "-"} ${label.textContent.split(" ")[0]}`));
    await becomes(boxes, [`- ${bob.user}`, "- kim", "- lee", "x spam1", "x spam2", "x guest"]);
    await ada.sees(".newcomers li", `added by ${ada.name}`);
    await ada.top.getByRole("checkbox", { name: "guest" }).uncheck();
    await ada.sees("dialog", "2 members would be banned");
    await late!.conversation(room.id).join();
    await ada.click("endWave");
    await becomes(boxes, [`- ${bob.user}`, "- kim", "- lee", "- guest", "x late"]);
    assert.deepEqual((await room.members("banned")).map(x => x.name).sort(), ["spam1", "spam2"]);
    await ada.seesNo(".message", "from spam1");
    assert.equal(await ada.message(/from (bob|kim)/).count(), 2);
  });

  test("a user reports a person and a room", async () => {
    const { ada, bob } = await fixture.pair();
    const [phone, room] = await Promise.all([fixture.client(ada.name), bob.createRoom("Lottery", [ada.name])]);
    const report = async (subject: "reportPerson" | "reportRoom", reason: string) => {
      await ada.click("chatOptions");
      await ada.choose(subject);
      await ada.field("reason").selectOption(reason);
      await ada.field("reportText").fill("please look");
      await ada.click("sendReport");
      await ada.seesNo("dialog");
    };
    await report("reportPerson", "threat");
    await ada.openChat("Lottery");
    await report("reportRoom", "spam");
    const [ofPerson, ofRoom] = await phone.reports();
    assert.deepEqual([ofPerson?.reason, ofPerson?.user, ofPerson?.seq], ["threat", bob.user, 0]);
    assert.deepEqual([ofRoom?.reason, ofRoom?.conversation, ofRoom?.seq], ["spam", room.id, 0]);
  });

  test("an owner makes newcomers wait, limits who invites, and closes the entrance", async () => {
    const { ada, bob } = await fixture.pair();
    const phone = await fixture.client(ada.name);
    const room = await phone.createRoom("Garden", [bob.user], { access: "open" });
    await ada.openChat("Garden");
    await ada.click("roomDetails");
    await ada.tab("manage");
    await ada.field("newcomers").selectOption("10 minutes");
    await ada.sees(".event", "how long newcomers wait: 10 minutes");
    await ada.field("inviters").selectOption(ada.text("inviters_owner"));
    await ada.sees(".event", "who can invite: The owner");
    await ada.click("closeEntrance");
    await ada.button("closeEntrance").waitFor({ state: "hidden" });
    await becomes(async () => {
      const { newcomers, inviters, access } = await bob.request("members", { room: room.id });
      return [newcomers, inviters, access];
    }, [600, "owner", "closed"]);
  });

  test("the chat with a deleted account has no name and takes no messages, also after a reload", async () => {
    const { ada, bob } = await fixture.pair();
    await bob.request("close_account", { name: "" }).catch(() => undefined); // It may end the connection first.
    await ada.sees(".read-only", ada.text("peerDeleted"));
    await ada.go("");
    await ada.page.reload();
    await ada.openChat(ada.text("deletedAccount"));
    await ada.sees(".gone");
  });
});
