// Walks through every screen of the chat.

import type { TextKey } from "../src/texts/en.js";
import { times, type Fixture } from "./fixture.js";
import { paintPicture } from "./picture.js";
import { createSample } from "./sample.js";
import type { Visitor } from "./visitor.js";

export async function tour(fixture: Fixture, visitor: Visitor, inspect: (screen: string) => Promise<void>,
  { words = (text: string) => text, suffix = "" } = {}): Promise<void> {
  const { page } = visitor;
  const { ada, bob, room, release } = await createSample(fixture, page, words, suffix);
  const screen = (name: string, selector = "dialog") => visitor.sees(selector).then(() => inspect(name));
  const overlay = (name: string, selector?: string) => screen(name, selector).then(() => visitor.press("Escape"));
  const tab = (key: TextKey, selector?: string) => visitor.tab(key).then(() => screen(key, selector));

  await visitor.click("toSignUp");
  await visitor.signIn(ada.user, "signUp");
  await screen("sign-up", ".error");
  await visitor.click("toSignIn");
  await visitor.signIn(ada.user);
  await visitor.row(words("Mei Chen")).waitFor();
  await visitor.sees(".row .online");
  await screen("list", ".bar .badge");
  await visitor.press("?");
  await overlay("keys");
  await visitor.press("Control+k");
  await overlay("jump");
  await visitor.click("newChat");
  await screen("new");
  await tab("room");
  await tab("joinByLink");
  await visitor.press("Escape");
  await visitor.click("contacts");
  await screen("contacts");
  await visitor.click("addContact");
  await overlay("add-contact");
  await visitor.press("Escape");
  await visitor.click("settings");
  await screen("profile");
  await tab("privacy", "[type=checkbox]");
  await visitor.tab("general");
  await visitor.checkbox("push").waitFor();
  await screen("general");
  await tab("devices", ".person");
  await tab("account");
  await visitor.click("deleteAccount");
  await overlay("confirm");
  await visitor.press("Escape");

  await visitor.openChat(words("Weekend hike"));
  await screen("conversation", ".announcement");
  await visitor.message(words("Done")).press("Enter");
  await screen("menu");
  await visitor.choose("react");
  await overlay("emoji");
  await visitor.act(words("lake"), "readers");
  await overlay("readers", ".person");
  await visitor.act(words("hut"), "reportMessage");
  await overlay("report");
  await visitor.click("edited");
  await overlay("versions", ".version");
  await page.click(".picture");
  await overlay("picture");
  await visitor.act(words("hut"), "reply");
  await visitor.box.fill("@");
  await screen("writing", "[role=listbox]");
  await visitor.click("search");
  await visitor.field("search").fill(words("the"));
  await overlay("search", "mark");
  await room.changeMembers([bob.user], { change: "ban" });
  await visitor.click("roomDetails");
  await screen("members");
  await visitor.tab("links");
  await visitor.click("makeLink");
  await screen("links", "dialog .notice");
  await tab("banned", ".person");
  await visitor.field("banByName").fill(bob.user);
  await visitor.click("ban");
  await overlay("ban", "[name=wipe]");
  await tab("log", ".version");
  await tab("manage");
  await visitor.click("endWave");
  await overlay("wave", ".newcomers li");
  await visitor.press("Escape");

  await tourOfEncryption(fixture, visitor, screen, { words, suffix });

  const many = await times(40, () => bob.with(ada.user).send(words("Hello?")));
  await visitor.go(`#chat/@${bob.user}/${many.at(-1)!.seq}`);
  await screen("skipped", ".skipped");
  await visitor.go(`#join/${"1".repeat(32)}`);
  await visitor.click("joinRoom");
  await screen("join", ".error");
  await release.kick([ada.user]);
  await visitor.go(`#chat/${release.id}`);
  await visitor.sees(".gone");
  await screen("removed", ".read-only");
  await ada.setPrivacy({ add: "nobody" });
  const slow = await bob.createRoom(words("Town hall"), [ada.user]);
  await slow.changeRoom({ slow: 3600 });
  await fixture.client(ada.user);
  await visitor.go("");
  await visitor.sees(".new-login");
  await screen("notices", ".scroller > .link");
  await page.click(".scroller > .link");
  await screen("invitations", ".person");
  await visitor.click("accept");
  await visitor.write(words("Good morning"));
  await visitor.write(words("Are you there?"));
  await visitor.sees(".state-refused");
  await fixture.node.kill();
  await visitor.write(words("Hello?"));
  await screen("offline", ".connection");
  await fixture.node.start();
  await ada.request("revoke", { others: true });
  await screen("sign-in", ".sign-in .notice");
}

async function tourOfEncryption(fixture: Fixture, visitor: Visitor,
  screen: (name: string, selector: string) => Promise<void>,
  { words, suffix }: { words: (text: string) => string; suffix: string }): Promise<void> {
  const { page } = visitor;
  const [mei, lin] =
    await Promise.all([fixture.clientWithKeys(`mei${suffix}`), fixture.clientWithKeys(`lin${suffix}`)]);
  await lin.setProfile({ display_name: words("Lin Sato") });
  const toAda = mei.with(visitor.name);
  await toAda.send(words("Shall we go on in private?"));
  await visitor.go(`#chat/@${mei.user}`);
  await visitor.sees(".message", words("in private"));
  await visitor.click("chatOptions");
  await visitor.choose("encryptChat");
  await screen("sealed-start", ".encryption .primary");
  await visitor.click("createKey");
  await screen("sealed-recovery-key", ".recovery-key");
  const recoveryKey = (await page.locator(".recovery-key").textContent())!;
  await visitor.checkbox("keySaved").check();
  await visitor.click("continue");
  await visitor.button("seal").waitFor();
  await screen("sealed-turn-on", ".limits");
  await visitor.click("seal");
  await visitor.sees(".reader");
  await visitor.click("close");
  const { buffer } = await paintPicture(page);
  const file = (name: string, type: string) => Object.assign(new Blob([new Uint8Array(buffer)], { type }), { name });
  await toAda.sendFile(file(words("ridge.png"), "image/png"), { width: 900, height: 450 });
  await toAda.sendFile(file(words("Tickets.pdf"), "application/pdf"));
  await visitor.write(words("Thank you! The door code is 4711."));
  await visitor.sees(".picture img");
  await screen("sealed-chat", ".own:not(.waiting)");
  await visitor.act(words("Tickets.pdf"), "reportMessage");
  await screen("sealed-report", "dialog .notice");
  await visitor.press("Escape");
  await visitor.click("encrypted");
  await visitor.click("verify");
  await screen("sealed-fingerprints", ".verified");
  await visitor.click("close");

  await mei.replaceKey();
  await toAda.send(words("I have a new phone."));
  await screen("sealed-changed", ".encryption-notice");
  await visitor.click("review");
  await screen("sealed-review", ".reader .notice");
  await visitor.click("acceptUnverified");
  await visitor.click("close");

  const room = await lin.createRoom(words("Family"), [visitor.name, mei.user, `noor${suffix}`]);
  await lin.keys.seal(room);
  await room.send(words("Who brings the cake?"));
  await visitor.go(`#chat/${room.id}`);
  await visitor.sees(".message", words("cake"));
  await visitor.click("encrypted");
  await screen("sealed-room", ".without-keys");
  await visitor.click("close");
  await visitor.go("");
  await visitor.click("settings");
  await visitor.tab("encryption");
  await screen("sealed-settings", ".own-fingerprint");
  await visitor.press("Escape");

  await (await fixture.clientWithKeys(visitor.name, recoveryKey)).replaceKey();
  await visitor.click("thatWasMe");
  await visitor.go(`#chat/${room.id}`);
  await visitor.button("enterKey").waitFor();
  await screen("sealed-locked", ".encryption-notice");
  await visitor.click("enterKey");
  await visitor.enterRecoveryKey(recoveryKey);
  await screen("sealed-enter-key", ".encryption .error");
  await visitor.click("close");
}
