// The script of the page that runs the app on IndexedDB.

import { connect } from "../../../../web/client/src/index.js";
import { App, sealing } from "./app.js";

const { url, user, password } = Object.fromEntries(new URLSearchParams(location.search));

Object.assign(globalThis, {
  app: new App(connect(url!, { user: user!, login: password ? () => ({ password }) : undefined, sealing })),
});
