// The page while a backend deletes the open conversation. With PARLEY_PICTURES=FOLDER this also saves screenshots.

import { test } from "node:test";

import { addBackend } from "../../test/backend.js";
import { tablesWith } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import type { Visitor } from "./visitor.js";

const fixture = await Fixture.start();
const backend = await addBackend(fixture.node, "desk", "rooms");

async function picture({ page }: Visitor, name: string): Promise<void> {
  if (process.env.PARLEY_PICTURES)
    await page.screenshot({ path: `${process.env.PARLEY_PICTURES}/${name}.png` });
}

suite("a deletion", fixture.stop, () => {
  test("an open room leaves the screen, the list and the database", async () => {
    const { ada, bob } = await fixture.pair();
    const room = await bob.createRoom("Needle room", [ada.name]);
    await room.send("Needle");
    await ada.openChat("Needle room");
    await ada.sees(".message", "Needle");
    await until(async () => (await tablesWith(ada.page, "Needle"))[0]);
    await backend("DELETE", `conversations/${room.id}`);
    await ada.sees(".placeholder", ada.text("noSuchChat"));
    await ada.seesNo("body", "Needle");
    await becomes(() => tablesWith(ada.page, "Needle"), []);
    await picture(ada, "deleted-room");
  });

  test("an open direct chat becomes empty, ends a reply, and continues with the next message", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await ada.page.locator(".message", { hasText: "hello" }).press("Enter");
    await ada.choose("reply");
    await ada.sees(".task", "hello");
    await backend("DELETE", `conversations/${toAda.id}`);
    await ada.row(bob.user).waitFor({ state: "detached" });
    await ada.seesNo(".message, .task", "hello");
    await picture(ada, "deleted-chat");
    await ada.write("again");
    await until(() => toAda.last?.text === "again");
    await ada.row(bob.user).waitFor();
  });
});
