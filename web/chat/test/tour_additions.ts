// The part of the tour with polls, annotations, threads apart, scheduled messages and files.

import type { Chat } from "../../client/src/index.js";
import { addBackend } from "../../test/backend.js";
import type { Texts } from "../src/texts/en.js";
import type { Fixture } from "./fixture.js";
import { blobOf, paintPicture } from "./media.js";
import type { Visitor } from "./visitor.js";

/** `ada` is another device of the visitor. */
export async function tourOfAdditions(fixture: Fixture, visitor: Visitor,
  screen: (name: string, selector: string) => Promise<void>,
  { ada, bob, words }: { ada: Chat; bob: Chat; words: (text: string) => string }): Promise<void> {
  const { page } = visitor;
  const open = (menu: keyof Texts, item: keyof Texts) => visitor.click(menu).then(() => visitor.choose(item));
  const backend = await addBackend(fixture.node, `app-${ada.user}`, "rooms", "send", "configure");
  const [ours, picture] = await Promise.all([ada.createRoom(words("Outing"), [bob.user]), paintPicture(page)]);
  const theirs = bob.conversation(ours.id);
  await backend("PUT", "room-types/team", { threads_apart: true });
  await backend("PATCH", `rooms/${ours.id}`, { type: "team" });
  await theirs.sendFile(blobOf({ ...picture, name: words("hills.png") }), { width: 900, height: 450 });
  const { seq } = await theirs.send(words("Regardez ce chemin"));
  const annotations = `conversations/${ours.id}/messages/${seq}/annotations`;
  await backend("PUT", `${annotations}/translation`, { data: { text: words("Look at this trail") } });
  await backend("PUT", `${annotations}/preview`, {
    data: { url: "https://trails.x/", title: words("Over the hills"), description: words("An easy walk of 12 km.") },
    picture: picture.buffer.toString("base64"),
  });
  const poll = await ours.send({ text: words("Which day?"), poll: { options: ["Saturday", "Sunday"].map(words) } });
  await Promise.all([ours.vote(poll.seq, [0]), theirs.vote(poll.seq, [1])]);
  await theirs.send({ text: words("I work on Saturday."), thread: poll.seq });

  await visitor.go("");
  await open("listOptions", "unreadThreads");
  await screen("unread-threads", "dialog .hit");
  await page.click("dialog .hit");
  await screen("thread-apart", ".composer > .checkbox");
  await visitor.click("close");
  await open("pollOrLater", "newPoll");
  await screen("new-poll", "[name=question]");
  await visitor.press("Escape");
  await open("pollOrLater", "sendLater");
  await screen("send-later", "[name=at]");
  await visitor.field("message").fill(words("Bring boots"));
  await visitor.click("schedule");
  await page.click(".scheduled-link");
  await screen("scheduled", ".scheduled");
  await visitor.press("Escape");
  await screen("poll", ".poll");
  await open("chatOptions", "picturesAndFiles");
  await screen("files", ".tiles img");
  await visitor.click("close");
  const photo = await ours.sendFile(blobOf({ ...picture, name: words("top.png") }), { width: 900, height: 450 });
  await theirs.send({ text: words("The gate opens with\n```\nopen --code 4711\n```"), reply_to: photo.seq });
  await theirs.send({ location: { latitude: 47.42122, longitude: 10.9863, label: words("The hut") } });
  await ours.send("🥾");
  await screen("contents", ".lone-emoji");
  await visitor.click("roomDetails");
  await visitor.tab("sharedMedia");
  await screen("media", ".tiles img");
  await visitor.press("Escape");
}
