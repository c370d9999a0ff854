// One page stays open while a backend gives its user one permission or right after the other.

import { test } from "node:test";

import { addBackend } from "../../test/backend.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import type { TextKey, Visitor } from "./visitor.js";

/** The texts of the controls that appear with these permissions, which spaces separate. */
type Offers = Record<string, TextKey[]>;

const fixture = await Fixture.start();
const backend = await addBackend(fixture.node, "school", "rooms", "users", "configure", "moderate");

let grants = 0;
/** A new role or profile reaches the page at once, and the change of an old one only after seconds. */
const nextName = () => `grant${++grants}`;

/** Each grant must show its own controls, and none of the others. */
async function check(visitor: Visitor, grant: (names: string[]) => Promise<unknown>, offers: Offers): Promise<void> {
  const keys = [...new Set(Object.values(offers).flat())];
  const shown = async () => {
    const labels = await visitor.top.locator("button, label, textarea, .read-only").evaluateAll(all => all.map(x =>
      (x.ariaLabel ?? (x.querySelector("span")?.firstChild ?? x).textContent!).trim()));
    return keys.filter(key => labels.includes(visitor.text(key))).sort();
  };
  for (const [names, wanted] of Object.entries(offers)) {
    await grant(names.split(" ").filter(Boolean));
    await becomes(async () => [names, await shown()], [names, [...wanted].sort()]);
  }
}

suite("the chat offers", fixture.stop, () => {
  test("in a room exactly what the role of its type permits", async () => {
    const [ada, bob, eve] = await Promise.all([fixture.signedIn("ada"), fixture.client("bob"), fixture.client("eve")]);
    const cat = await fixture.client("cat");
    let last = { name: "first", can: ["write"], rank: 60 };
    const grant = async (can: string[]) => {
      await backend("PUT", "room-types/class", { roles: [last, last = { ...last, name: nextName(), can }] });
      await backend("PATCH", `rooms/${room.id}/members/@ada`, { app_role: last.name });
    };
    const offers = (table: Offers) => check(ada, can => grant([...can, "see_members"]), table);
    const room = await bob.createRoom("Class", ["ada", "cat"], { access: "by_request" });
    await backend("PUT", "room-types/class", { roles: [last] });
    await backend("PATCH", `rooms/${room.id}`, { type: "class" });
    await grant(["write"]);
    await eve.conversation(room.id).join();
    const poll = await cat.conversation(room.id).send({ text: "theirs", poll: { options: ["yes", "no"] } });
    await room.react(poll.seq, "👍");
    await ada.openChat("Class");
    await ada.write("mine");
    await ada.sees(".own:not(.waiting)");

    await offers({
      "write attach": ["message", "pollOrLater", "attach", "record"], write: ["message", "pollOrLater"],
      "": ["mayNotWrite"],
    });
    await ada.sees(".poll .option:disabled");
    await ada.sees(".reactions [aria-disabled=true]");
    await grant(["react"]);
    await ada.sees(".poll .option:enabled");
    await ada.sees(".reactions [aria-disabled=false]");

    await ada.message("mine").press("Enter");
    await offers({
      write: ["reply"], reply: ["replyInThread"], react: ["react"], edit: ["edit"], recall_own: ["recall"],
      recall_others: [], pin: ["pin"],
    });
    await ada.press("Escape");
    await ada.message("theirs").press("Enter");
    await offers({ recall_others: ["recall", "endPoll"], "recall_own write": [] });
    await ada.choose("more");
    await check(ada, grant, { recall_others: ["removeReaction"], see_members: ["readers"] });
    await ada.press("Escape");

    await ada.click("chatOptions");
    await offers({ set_timer: ["disappearing"], seal: ["encryptChat"] });
    await ada.press("Escape");

    await ada.click("roomDetails");
    await offers({
      leave: ["leaveRoom"], invite: ["invite", "links"], see_log: ["links", "banned", "log"], ban: ["banned"],
      "see_log approve": ["links", "banned", "log", "accept"], rename: ["manage"],
    });
    await ada.click("actionsFor", "cat");
    await offers({
      mute: ["muteMember"], remove: ["kick"], ban: ["ban"], appoint: ["makeAdmin"], transfer: ["makeOwner"],
      "remove rename": ["kick"],
    });
    await ada.press("Escape");
    await ada.click("actionsFor", "bob");
    await ada.sees(".menu");
    await ada.seesNo(".menu button", ada.text("kick")); // Nobody outranks the owner.
    await ada.press("Escape");
    await ada.tab("manage");
    await offers({
      rename: ["title", "choosePicture"], announce: ["announcement"], quiet: ["quiet"], close: ["closeEntrance"],
      "close ban see_log": ["closeEntrance", "endWave"], set_access: ["access"], share_history: ["shareHistory"],
      set_retention: ["keepFor", "keepAtMost"], dissolve: ["dissolve"], "pace open_mention_all": ["slow", "newcomers"],
    });
    for (const key of ["inviters", "membersMentionAll"] as const) // The type can override these.
      await ada.seesNo("label", ada.text(key));
    await ada.press("Escape");

    await grant(["write", "mention_all", "see_members"]);
    await ada.box.fill("@");
    await ada.sees("[role=option]", "@all");
    await grant(["write", "see_members"]);
    await ada.seesNo("[role=option]", "@all");
    await grant(["reply"]);
    await ada.go(`#chat/${room.id}/thread/${poll.seq}`);
    await ada.seesNo(".conversation .composer");
    await ada.sees(".thread .composer");
    await grant(["write"]);
    await ada.seesNo(".thread .composer");
  });

  test("elsewhere exactly what the user's rights allow", async () => {
    const [una, tom] = await Promise.all([fixture.signedIn("una"), fixture.client("tom")]);
    const rights = ["begin_chats", "create_rooms", "join_rooms", "invite", "change_profile", "block", "close_account"];
    const grant = async (can: string[]) => {
      const name = nextName();
      await backend("PUT", `rights-profiles/${name}`, { deny: rights.filter(right => !can.includes(right)) });
      await backend("PUT", "users/@una", { rights: name });
    };
    const offers = (table: Offers) => check(una, grant, table).then(() => una.press("Escape"));
    await offers({ "": [], begin_chats: ["writeToSomebody"] });
    await una.click("newChat");
    await offers({
      begin_chats: ["findPerson"], create_rooms: ["createRoom"], "create_rooms invite": ["createRoom", "members"],
    });
    await una.click("contacts");
    await offers({ "": [], begin_chats: ["addContact"] });
    await una.click("settings");
    await check(una, grant, { "": [], change_profile: ["choosePicture", "displayName"] });
    await una.tab("account");
    await offers({ "": [], close_account: ["deleteAccount"] });
    await una.go(`#join/${"1".repeat(32)}`);
    await offers({ join_rooms: ["joinRoom"], "create_rooms invite": [] });

    await (await tom.createRoom("Yard", ["una"])).send("hello");
    await una.openChat("Yard");
    await una.page.click(".author");
    await offers({ block: ["block"], begin_chats: ["sendMessage", "addContact"] });
    await tom.with("una").send("psst");
    await una.openChat("tom");
    await offers({ begin_chats: ["addContact", "message"], block: ["block", "message"] });
    await una.click("profileOf", "tom");
    await una.button("sendMessage").waitFor(); // Their chat exists.
  });
});
