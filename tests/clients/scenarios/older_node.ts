import assert from "node:assert/strict";

import { becomes } from "../../../web/test/wait.js";
import { textsOf } from "../client.js";
import type { FrameProxy } from "../frame_proxy.js";
import { write, type Scenario } from "../scenario.js";
import { comesToRest } from "./cached.js";

const newRequestFields = {
  "> login": ["row_updates", "max_backlog", "compact", "profiles"], "> read": ["compact"],
  "> conversations": ["previews", "current", "compact"], "> history": ["folded"],
  "> send": ["unseen_from"], "> revise": ["unseen_from"],
};

function remove(value: object, ...fields: string[]): void {
  fields.forEach(field => Reflect.deleteProperty(value, field));
}

/** Makes the node look like release 0.4.0, which lacks `exact_list` and rejects unknown fields. */
function downgrade(proxy: FrameProxy): void {
  const rowFields = ["preview", "revised_seqs", "kept_from"];
  proxy.rewrite("< welcome", welcome =>
    welcome.features = welcome.features.filter(x => !["exact_list", "compact"].includes(x)));
  proxy.rewrite("< session", session => remove(session, "account_created", "device_created"));
  proxy.rewrite("< error", error => remove(error, "still_logged_in"));
  proxy.rewrite("< conversation", row => remove(row, ...rowFields));
  proxy.rewrite("< conversations", page => page.conversations.forEach(row => remove(row, ...rowFields)));
  for (const [kind, fields] of Object.entries(newRequestFields))
    proxy.rewrite(kind as keyof typeof newRequestFields, // The node itself rejects it, so that `welcome` comes first.
      value => fields.some(field => field in value) && Object.assign(value, { unknown_field: true }));
}

export const olderNode: Scenario[] = [{
  rule: "V6", claim: "list, view and outbox work with a node that lacks `exact_list`, also after one that had it",
  needs: "cache",
  async run({ ada, proxy, bob }) {
    const rows = async () => (await ada.list()).map(x => [x.unread, x.last?.text]);
    const { conversation: to } = await write(bob, ada, "1");
    const messages = `conversations/${to}/messages`;
    await becomes(rows, [[1, "1"]]);
    await ada.goOffline();
    await ada.queue(to, "own");
    await ada.enqueue("react", { to, seq: 1, reaction: "yes" });
    downgrade(proxy);
    ada.opening.max_backlog = 10;
    await ada.reopen();
    await ada.goOnline();
    await becomes(rows, [[0, "own"]]);
    await becomes(() => ada.call("outbox", {}), { waiting: 0 });
    const { seq } = await write(bob, to, "needle", "last");
    await becomes(rows, [[2, "last"]]);
    await bob.http("DELETE", `${messages}/${seq - 1}`);
    await bob.http("PUT", `${messages}/1/reactions?reaction=yes`);
    await becomes(rows, [[1, "last"]]);
    await bob.http("PATCH", `${messages}/${seq}`, { text: "edited" });
    await becomes(rows, [[1, "edited"]]);
    await ada.sees(to, x => [textsOf(x), x.messages[0]?.reactions], [["1", "own", "edited"], { yes: 2 }]);
    await ada.user.http("PUT", `conversations/${to}/read`, { seq });
    await becomes(rows, [[0, "edited"]]);
    assert.deepEqual(await ada.closeAndFind("needle"), []);
  },
}, {
  rule: "V6", claim: "such a node's row that ends in a reaction gets its preview from later history", needs: "cache",
  async run({ ada, proxy, bob }) {
    const rows = async () => (await ada.list()).map(x => [x.unread, x.last?.text]);
    const { conversation: to } = await write(bob, ada, "1");
    await becomes(rows, [[1, "1"]]);
    await ada.goOffline();
    await ada.queue(to, "own");
    await ada.enqueue("react", { to, seq: 1, reaction: "yes" });
    downgrade(proxy);
    await ada.reopen();
    const [history, list] = [proxy.hold("< history"), proxy.hold("> conversations")];
    await ada.goOnline();
    const { link } = await proxy.seen("< sent", 2);
    list.release();
    await proxy.seen("< conversations", 1, x => x.link === link && x.value.conversations[0]?.last?.type === "revision");
    await ada.roundTrip();
    history.release();
    await becomes(() => ada.call("outbox", {}), { waiting: 0 });
    await ada.sees(to, x => [textsOf(x), x.messages[0]?.reactions], [["1", "own"], { yes: 1 }]);
    await comesToRest(ada);
    await becomes(rows, [[0, "own"]]);
    await ada.reopenOffline();
    await becomes(rows, [[0, "own"]]);
  },
}, {
  rule: "V6", claim: "a row that the device lacks, or that has a gap, is read again", needs: "cache",
  async run({ ada, proxy, bob }) {
    const rows = async () => (await ada.list()).map(x => [x.unread, x.last?.text]);
    await becomes(rows, []);
    await write(bob, ada, "1");
    await becomes(rows, [[1, "1"]]);
    proxy.hold("< message", x => x.seq === 2);
    await write(bob, ada, "2", "3");
    await becomes(rows, [[3, "3"]]);
  },
}];
