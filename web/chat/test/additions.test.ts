// Polls, annotations, threads apart, signals, scheduled messages, and the pictures of a room.

import assert from "node:assert/strict";
import { test } from "node:test";

import { addBackend } from "../../test/backend.js";
import { suite } from "../../test/suite.js";
import { becomes, eventually, until } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { blobOf, paintPicture } from "./media.js";

const fixture = await Fixture.start();
const backend = await addBackend(fixture.node, "app", "rooms", "send", "configure");
await backend("PUT", "room-types/team", { threads_apart: true });

/** Ada owns a room with threads apart, and has it open. `room` is bob's. */
async function team() {
  const { ada, bob, toAda } = await fixture.pair();
  const ours = await (await fixture.client(ada.name)).createRoom("Team", [bob.user]);
  await backend("PATCH", `rooms/${ours.id}`, { type: "team" });
  await ada.openChat("Team");
  return { ada, bob, toAda, ours, room: bob.conversation(ours.id) };
}

suite("additions", fixture.stop, () => {
  test("a poll is created, counted and ended, and a message is scheduled, cancelled and refused", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await ada.box.fill("Lunch?");
    await ada.click("pollOrLater");
    await ada.choose("newPoll");
    for (const [at, option] of ["pizza", "ramen", "salad"].entries())
      await ada.field("pollOption", `${at + 1}`).fill(option);
    await ada.checkbox("severalVotes").check();
    await ada.click("send");
    await becomes(() => toAda.last?.text, "Lunch?");
    await toAda.vote(toAda.last!.seq, [0]);
    for (const hasText of ["pizza", "salad"])
      await ada.page.locator(".option", { hasText }).click();
    await becomes(() => ada.page.locator(".option[aria-pressed=true]").allTextContents(), ["pizza2", "salad1"]);
    await ada.page.click(".poll .link");
    await ada.sees("dialog .person", "pizza and salad");
    await ada.click("close");
    await ada.act("Lunch?", "endPoll");
    await ada.click("endPoll");
    await ada.sees(".poll:has(.option:disabled)", "Ended");

    await ada.box.fill("good morning");
    await ada.click("pollOrLater");
    await ada.choose("sendLater");
    await ada.click("schedule");
    await ada.page.click(".scheduled-link");
    await ada.sees(".scheduled", "good morning");
    await ada.click("unschedule");
    await ada.sees("dialog .empty");
    await ada.click("close");
    await ada.seesNo(".scheduled-link");
    assert.equal(await ada.box.inputValue(), "");

    // If the message is due before the mute, the test tries again.
    const [room, phone] = await Promise.all([bob.createRoom("Hall", [ada.name]), fixture.client(ada.name)]);
    await ada.openChat("Hall");
    await until(async () => {
      await room.changeMembers([ada.name], { muted_until: 0 }).catch(() => undefined);
      await phone.conversation(room.id).schedule("too late", phone.now() + 1e6);
      await room.changeMembers([ada.name], { muted_until: "forever" });
      return (await phone.scheduled())[0];
    });
    await ada.page.click(".scheduled-link.refused");
    await ada.sees(".scheduled .error", ada.text("error_muted"));
  });

  test("previews, annotations, summaries, signals and pictures are shown", async () => {
    const { ada, ours, room } = await team();
    const picture = await paintPicture(ada.page);
    const { seq } = await ours.send("look");
    const annotate = (name: string, body: object) =>
      backend("PUT", `conversations/${room.id}/messages/${seq}/annotations/${name}`, body);
    const loads = (selector: string) =>
      until(() => ada.page.locator(selector).evaluate((image: HTMLImageElement) => image.naturalWidth));
    await annotate("preview", { data: { url: "javascript:void(0)", title: "Script" } });
    await annotate("translation", { data: { text: "regarde" } });
    await ada.sees(".annotation", "regarde");
    assert.equal(await ada.page.locator(".preview").count(), 0);
    await annotate("preview",
      { data: { url: "https://hills.example/a", title: "Hills" }, picture: picture.buffer.toString("base64") });
    await loads('.preview[href="https://hills.example/a"] img');
    await ada.act("look", "removePreview");
    await ada.seesNo(".preview");

    const order = await room.send({ kind: "order", body: "00", summary: "Order 7 has shipped" });
    await ada.sees(".sidebar .row", "Order 7 has shipped");
    await ada.sees(".message", "Order 7 has shipped");
    await room.sendFile(blobOf(picture), { reply_to: order.seq });
    await ada.sees(".quote", "Order 7 has shipped");
    const signals = await ada.record(".typing");
    await room.signal("thinking", { text: "searching" });
    await eventually(async () => assert.match((await signals()).join(), /: searching/));

    await ada.click("roomDetails");
    await ada.tab("manage");
    await ada.pickFiles("choosePicture", [picture]);
    await loads(".sidebar .square img");
    await ada.click("close");
    await ada.click("chatOptions");
    await ada.choose("picturesAndFiles");
    await loads(".tiles img");
  });

  test("a reply apart is found by the unread threads and by the search, and can also go to the room", async () => {
    const { ada, toAda, ours, room } = await team();
    const { seq: thread } = await ours.send("root");
    await room.send({ text: "quietly", thread });
    await ada.sees(".replies", "1 reply");
    await ada.click("listOptions");
    await ada.choose("unreadThreads");
    await ada.top.locator(".hit").click();
    await ada.sees(".thread .message", "quietly");
    await ada.checkbox("alsoInRoom").check();
    await ada.field("replyInThread").fill("for all");
    await ada.field("replyInThread").press("Enter");
    await ada.click("close");
    await ada.sees(".conversation .message:not(.waiting)", "for all");
    assert.equal(await ada.message("quietly").count(), 0);

    await toAda.send("unread");
    await ada.sees(".row .badge");
    await ada.click("listOptions");
    await ada.choose("markAllRead");
    await ada.seesNo(".row .badge");
    await ada.field("searchAll").fill("quietly");
    await ada.page.click(".hit");
    await ada.sees(".thread .message", "quietly");
  });
});
