// A released library, which knows nothing of sealing, as a member of a sealed room.

import assert from "node:assert/strict";
import { it } from "node:test";

import { lacksRelease, loadRelease } from "../../test/release.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { withKeys } from "./support/sealing.js";

const node = await startJwtNode("--sealed");

suite("a released library in a sealed room", () => node.remove(), () => {
  for (const scheme of ["http", "parley"])
    it(`keeps its place, and cannot write, over ${scheme}://`, { skip: lacksRelease }, async () => {
      const [released, ada, user] = await Promise.all([loadRelease(), withKeys(node), User.create(node)]);
      const store = released.memory();
      const room = await ada.chat.createRoom("secrets", [user.name]);
      await ada.sealing.seal(room);
      for (const title of ["after a login", "after a login by token"]) {
        await room.sendFile(Object.assign(new Blob(["needle"]), { name: "needle.txt" }), { reply_to: 1 });
        const chat = released.connect(`${scheme}://127.0.0.1:${node.port}`,
          { user: user.name, store, login: () => ({ jwt: user.jwt }) });
        defer(() => chat.close());
        await chat.settled();
        const view = chat.conversation(room.id).view();
        await becomes(() => view.get().at(0)?.seq, 1);
        await room.edit((await room.send("needle")).seq, "needles");
        await ada.chat.request("change_room", { room: room.id, title });
        // An event comes only behind all earlier records.
        await becomes(() => view.get().some(x => x.text === title), true);
        assert.doesNotMatch(JSON.stringify(view.get()), /needle/);
        await assert.rejects(chat.conversation(room.id).send("plain"));
        await chat.close();
      }
    });
});
