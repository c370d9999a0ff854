// People and chats that have something of everything.

import type { Page } from "playwright-core";

import type { Fixture } from "./fixture.js";
import { blobOf, paintPicture } from "./media.js";

/** Everything that people wrote goes through `words`. User names end in `suffix`. */
export async function createSample(fixture: Fixture, page: Page, words: (text: string) => string, suffix: string) {
  const person = async (name: string) => {
    const chat = await fixture.client(name.split(" ")[0]!.toLowerCase() + suffix);
    await chat.setProfile({ display_name: words(name) });
    return chat;
  };
  const [ada, bob, mei, noor] = await Promise.all([
    person("Ada Lovelace"), person("Bob Okafor"), person("Mei Chen"), person("Noor Haddad"),
  ]);
  await mei.changeContact(ada.user, "request", words("Thanks, that fixed it!"));
  await ada.changeContact(mei.user, "accept");
  await noor.changeContact(ada.user, "request", words("We met at the library"));
  await ada.with(bob.user).send(words("See you at one"));
  const books = await noor.createRoom(words("Book club"), [ada.user]);
  await books.send(words("Next up: Middlemarch"));
  await ada.conversation(books.id).change({ muted_until: "forever" });
  const release = await bob.createRoom(words("Release planning"), [ada.user]);
  await release.recall((await release.send("?")).seq);
  await release.send({ text: words("Could you run `make test`?"), mentions: [ada.user] });

  const room = await ada.createRoom(words("Weekend hike"), [bob.user, mei.user], { access: "by_request" });
  const [asBob, asMei] = [bob.conversation(room.id), mei.conversation(room.id)];
  await room.change({ pinned: true });
  await room.changeRoom({ announcement: words("Saturday, 8:15 at the main station. Bring water.") });
  await noor.conversation(room.id).join();
  const photos = await Promise.all([0, 140, 300].map(async (hue, at) =>
    ({ file: blobOf(await paintPicture(page, words(`ridge ${at}.png`), 1, hue)), width: 900, height: 450 })));
  const file = (name: string, type: string) => Object.assign(new Blob([new Uint8Array(48_000)], { type }), { name });
  await asBob.sendFile(file(words("Route and trains.pdf"), "application/pdf"));
  const plan = await asBob.send(
    words("**The plan**\n1. Train at 8:15\n2. Up to the ridge, *slowly*\n> Rain from 16:00"));
  await room.pin(plan.seq);
  const question = await asMei.sendFiles(photos, { text: words("The ridge last autumn. The same way again?") });
  await Promise.all([asBob.react(question.seq, "😍"), room.react(question.seq, "😍"), asBob.react(question.seq, "👍")]);
  const answer = await room.send({ text: words("Yes!"), thread: question.seq });
  await room.edit(answer.seq, { text: words("Yes! And down by the **lake** this time.") });
  const waveform = "2060a0e0c080b0ffd0906040a0d0b07030508090c0e0a06030204070b0d09050a0c0804020";
  await asBob.sendFile(file(words("voice.webm"), "audio/webm"), { duration_ms: 14_000, waveform });
  await asBob.send({ text: `@${ada.user} ${words("can you book the hut for lunch?")}`, mentions: [ada.user] });
  await room.send(words("Done, a table for four 🎉"));
  return { ada, bob, room, release };
}
