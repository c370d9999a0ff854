import type { Scenario } from "../scenario.js";
import { comingBack } from "./coming_back.js";
import { device } from "./device.js";
import { growing } from "./growing.js";
import { receiving } from "./receiving.js";
import { sending } from "./sending.js";
import { views } from "./views.js";

export const scenarios: Scenario[] = [...sending, ...receiving, ...views, ...growing, ...comingBack, ...device];
