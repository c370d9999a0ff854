// Released libraries, which know none of the additions, in a room that uses them.

import { it } from "node:test";

import { lacksRelease, loadLastRelease, loadRelease } from "../../test/release.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { Backend } from "../src/backend.js";
import type { View } from "../src/index.js";
import { pair } from "./support/clients.js";

const node = await startJwtNode();
const backend = new Backend(node.url, await node.addKey("app", "rooms", "send", "configure"));
await backend.putRoomType("team", { threads_apart: true });

const releases = [["0.2.0", loadRelease, "unknown"], ["0.3.0", loadLastRelease, "data_changed"]] as const;

suite("released libraries among the additions", () => node.remove(), () => {
  for (const [version, load, aside] of releases)
    for (const scheme of ["http", "parley"])
      it(`${version} shows each text, and a vote as ${aside}, over ${scheme}://`, { skip: lacksRelease }, async () => {
        const [released, [ada], user] = await Promise.all([load(), pair(node), User.create(node)]);
        const room = await ada.chat.createRoom("team", [user.name]);
        await backend.changeRoom(room.id, { type: "team" });
        const open = async () => {
          const chat = released.connect(`${scheme}://127.0.0.1:${node.port}`,
            { user: user.name, store: released.memory(), login: () => ({ jwt: user.jwt }) });
          defer(() => chat.close());
          await chat.settled();
          return chat.conversation(room.id).view();
        };
        const live = await open();
        const { seq } = await room.send({ text: "Lunch?", poll: { options: ["pizza", "ramen"] } });
        await room.vote(seq, [0]);
        await backend.annotateMessage(room.id, seq, "fr", { data: { text: "Déjeuner ?" } });
        await room.signal("thinking");
        await room.send({ text: "reply", thread: seq });
        await room.schedule("later", new Date());
        const lines = (view: View) => view.get().filter(x => x.seq >= seq)
          .map(x => x.text ?? (x.type === "event" ? x.event_kind : x.type));
        for (const view of [live, await open()])
          await becomes(() => lines(view), ["Lunch?", aside, aside, "reply", "later"]);
      });
});
