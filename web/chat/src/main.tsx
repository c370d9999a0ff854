// The web chat (docs/use/chat.md). State lives in plain classes in state/, which call redraw() when they change.

import { h, render } from "preact";

import { PartsContext } from "./parts/contract.js";
import { parts } from "./parts/loaders.js";
import { App } from "./shell/app.js";
import { keepLoadedLanguages } from "./shell/offline_texts.js";
import { account } from "./state/account.js";
import { preferences } from "./state/preferences.js";
import { redraw } from "./state/redraw.js";
import { setLanguage } from "./texts/index.js";
import { Surface, SurfaceContext } from "./ui/surface.js";

const surface = new Surface(document, {
  path: () => location.hash,
  go: (path, replace) => history[replace ? "replaceState" : "pushState"](null, "", location.pathname + path),
});
surface.attach();
account.start();
keepLoadedLanguages();
addEventListener("hashchange", redraw);
void setLanguage(preferences.language).then(() => render(
  <SurfaceContext.Provider value={surface}>
    <PartsContext.Provider value={parts}><App /></PartsContext.Provider>
  </SurfaceContext.Provider>, document.body));
