import { addBackend } from "../../../web/test/backend.js";
import { becomes } from "../../../web/test/wait.js";
import type { ListFilter } from "../protocol.js";
import { createRoom, write, type Scenario } from "../scenario.js";

export const lists: Scenario[] = [{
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
}, {
  rule: "V7", claim: "rows enter and leave a filtered list, whose totals need no network", needs: "filters",
  async run({ ada, bob, node }) {
    const has = (filter: ListFilter, titles: string[], counts: number[]) => becomes(async () => {
      const { conversations, totals: x } = await ada.call("list", { filter });
      return [conversations.map(row => row.title), x && [x.total, x.unread, x.muted_unread, x.mentions]];
    }, [titles, counts]);
    const backend = await addBackend(node, `backend_${bob.name}`, "rooms");
    const sales = await createRoom(bob, [ada], { title: "Sales" });
    const cafe = await createRoom(bob, [ada], { title: "Café" });
    await has({ tag: "open" }, [], [0, 0, 0, 0]);
    const { seq } = await write(bob, cafe, "one", "two");
    await bob.http("POST", `conversations/${sales}/messages`, { text: "three", mentions: [ada.name] });
    await has({ unread: true }, ["Sales", "Café"], [2, 3, 0, 1]);
    await backend("PATCH", `rooms/${cafe}`, { tags: ["open"] });
    await has({ tag: "open" }, ["Café"], [1, 2, 0, 0]);
    await has({}, ["Sales", "Café"], [2, 3, 0, 1]); // An event moves no row.
    await ada.user.http("PATCH", `conversations/${sales}`, { muted_until: "forever" });
    await has({}, ["Sales", "Café"], [2, 2, 1, 1]);
    await ada.call("read", { to: cafe, seq });
    await has({ unread: true }, ["Sales"], [1, 0, 1, 1]);
    await ada.reopenOffline();
    await has({}, ["Sales", "Café"], [2, 0, 1, 1]);
    await has({ title: "cafe" }, ["Café"], [1, 0, 0, 0]);
  },
}];
