// Walks through every screen of the chat.

import type { TextKey } from "../src/texts/en.js";
import type { Fixture } from "./fixture.js";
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
  await tab("general");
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
  await tab("banned", ".person");
  await tab("manage");
  await visitor.press("Escape");

  await visitor.go(`#join/${"1".repeat(32)}`);
  await visitor.click("joinRoom");
  await screen("join", ".error");
  await release.kick([ada.user]);
  await visitor.go(`#chat/${release.id}`);
  await visitor.sees(".gone");
  await screen("removed", ".read-only");
  await bob.changeContact(ada.user, "block");
  await visitor.go(`#chat/@${bob.user}`);
  await visitor.write(words("Are you there?"));
  await visitor.sees(".state-refused");
  await fixture.node.kill();
  await visitor.write(words("Hello?"));
  await screen("offline", ".connection");
  await fixture.node.start();
  await ada.request("revoke", { others: true });
  await screen("sign-in", ".sign-in .notice");
}
