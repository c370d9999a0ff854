import assert from "node:assert/strict";

import { until } from "../../../web/test/wait.js";
import { refusal, write, type Scenario, type Stage } from "../scenario.js";

/** Ends the connection with a pause of an hour. */
async function pause({ ada, proxy }: Stage): Promise<void> {
  proxy.insert({ closing: { ...refusal("shutting_down", 3_600_000), elsewhere: [] } });
  proxy.socket.close();
  await until(() => ada.state?.name === "offline");
}

export const life: Scenario[] = [{
  rule: "L1", claim: "a change of network ends a pause, and so does a return from the background", needs: "life",
  async run(stage) {
    const { ada } = stage;
    await pause(stage);
    await ada.reconnects(() => ada.call("network", {}));
    await ada.call("background", { on: true });
    await pause(stage);
    await ada.reconnects(() => ada.call("background", { on: false }));
  },
}, {
  rule: "L1", claim: "a change of network tests an open connection", needs: "life",
  async run({ ada, proxy }) {
    await ada.call("network", {});
    await ada.roundTrip();
    await proxy.seen("> ping", 2);
  },
}, {
  rule: "L2", claim: "a push token from before the login is registered, and again for a new device", needs: "life",
  async run({ ada, proxy }) {
    proxy.intercept("> set_push", frame => {
      frame.answer("push", { apps: [] });
      return true;
    });
    await ada.reopenOffline();
    await ada.call("push_token", { app: "ios", token: "0123abcd" });
    await ada.goOnline();
    const { link, value } = await proxy.seen("> set_push");
    assert.deepEqual([value.app, value.token], ["ios", "0123abcd"]);
    await ada.roundTrip();
    await ada.goOffline();
    await ada.user.revokeDevices();
    proxy.down = false;
    await proxy.seen("> set_push", 1, x => x.link > link && x.value.token === "0123abcd");
  },
}, {
  rule: "L3", claim: "the payloads of APNs and FCM lead to their message, and others nowhere", needs: "life",
  async run({ ada, bob }) {
    const { conversation, seq } = await write(bob, ada, "first", "second");
    await ada.reopenOffline();
    const fields = { user: ada.name, conversation, seq, kind: "message", badge: 2 };
    for (const payload of [{ aps: { alert: "New message" }, ...fields }, { ...fields, seq: `${seq}`, badge: "2" }])
      assert.deepEqual(await ada.call("notification", { payload }), { conversation, seq });
    for (const payload of [{ ...fields, user: bob.name }, { ...fields, conversation: "../x" }, { sale: true },
      { ...fields, kind: "test", conversation: "", seq: 0 }])
      assert.deepEqual(await ada.call("notification", { payload }), {});
  },
}];
