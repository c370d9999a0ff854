import type { Scenario } from "../scenario.js";
import { cache } from "./cache.js";
import { comingBack } from "./coming_back.js";
import { device } from "./device.js";
import { growing } from "./growing.js";
import { life } from "./life.js";
import { outbox } from "./outbox.js";
import { policy } from "./policy.js";
import { receiving } from "./receiving.js";
import { restores } from "./restores.js";
import { sealed } from "./sealed.js";
import { sending } from "./sending.js";
import { disappearing, views } from "./views.js";
import { windows } from "./windows.js";

export const scenarios: Scenario[] = [
  ...sending, ...sealed, ...receiving, ...restores, ...views, ...policy, ...disappearing, ...growing, ...comingBack,
  ...device, ...cache, ...outbox, ...windows, ...life,
];
