// Finding people, rooms and messages.

import assert from "node:assert/strict";
import { test } from "node:test";

import { addBackend } from "../../test/backend.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { Fixture, times } from "./fixture.js";

const fixture = await Fixture.start(["--directory", "--search-prefixes"]);

suite("finding", fixture.stop, () => {
  test("a picker offers known people and the directory, and each person has a card", async () => {
    const [{ ada, bob }, grace] = await Promise.all([fixture.pair(), fixture.client("gh")]);
    await grace.setProfile({ display_name: "Grace Hopper" });
    await grace.setPrivacy({ listed: true });
    await ada.click("newChat");
    await ada.row(bob.user).waitFor();
    await ada.tab("room");
    await ada.field("title").fill("Compilers");
    await ada.row(bob.user).click();
    await ada.field("members").fill("hop");
    await ada.row("Grace Hopper").click();
    await ada.button("remove", "Grace Hopper").waitFor();
    await ada.click("createRoom");
    await ada.sees("header", "3 members");

    await (await grace.list())[0]!.send("a bug!");
    await ada.page.locator(".author").click();
    await ada.sees(".profile-card", /Grace Hopper@ghNot in your contacts/);
    await ada.click("sendMessage");
    await ada.sees("header", "@gh");
    await ada.click("profileOf", "Grace Hopper");
    await ada.click("addContact");
    await ada.click("sendRequest");
    await becomes(async () => (await grace.contacts("asked")).map(({ name }) => name), [ada.name]);

    await ada.click("settings");
    await ada.field("displayName").fill("Ada Lovelace");
    await ada.click("save");
    await ada.tab("privacy");
    await ada.checkbox("listed").click();
    await becomes(async () => (await grace.findPeople("love")).map(({ name }) => name), [ada.name]);
  });

  test("the list's box finds beginnings of words in all chats, and rooms of the directory", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const { seq } = await toAda.send("my **bicycle** is red");
    await times(45, async number => (await bob.createRoom(`Room ${number}`, [ada.name])).send("nothing"));
    await (await bob.createRoom("Garage", [ada.name])).send("two bicycles");
    const backend = await addBackend(fixture.node, "shop", "rooms");
    await backend("PUT", "rooms/key:club", { title: "Bicycle club", access: "open", directory: "public" });
    await ada.page.reload();
    await ada.go("");
    await ada.field("searchAll").fill("bicy");
    await becomes(() => ada.page.locator(".hit .excerpt").allTextContents(), ["two bicycles", "my bicycle is red"]);
    assert.deepEqual(await ada.page.locator(".hit strong").allTextContents(), [`${bob.user} in Garage`, bob.user]);
    await ada.page.locator(".hit").last().click();
    await ada.sees(`[data-seq="${seq}"]:focus`);
    await ada.row("Bicycle club").click();
    await ada.click("joinRoom");
    await ada.sees("header", "Bicycle club");
    await ada.field("searchAll").fill("tricycle");
    await ada.sees(".sidebar .empty", "Nothing found");
  });
});
