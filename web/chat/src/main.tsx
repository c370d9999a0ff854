// The web chat (docs/use/chat.md). State lives in plain classes in state/, which call redraw() when they change.

import { h, render } from "preact";

import { App } from "./shell/app.js";
import { account } from "./state/account.js";
import { redrawOnAttention } from "./state/attention.js";
import { redraw } from "./state/redraw.js";

account.start();
addEventListener("hashchange", redraw);
redrawOnAttention();
setInterval(redraw, 60_000); // Days and mutes end without an event.
render(<App />, document.body);
