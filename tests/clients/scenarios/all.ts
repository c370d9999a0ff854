import type { Scenario } from "../scenario.js";
import { cache } from "./cache.js";
import { catchUp } from "./catch_up.js";
import { comingBack } from "./coming_back.js";
import { deletion } from "./deletion.js";
import { device } from "./device.js";
import { growing } from "./growing.js";
import { identity } from "./identity.js";
import { lateAnswers } from "./late_answers.js";
import { life } from "./life.js";
import { lists } from "./lists.js";
import { media } from "./media.js";
import { outbox } from "./outbox.js";
import { people } from "./people.js";
import { policy } from "./policy.js";
import { receiving } from "./receiving.js";
import { restores } from "./restores.js";
import { retries } from "./retries.js";
import { sealed } from "./sealed.js";
import { sending } from "./sending.js";
import { threads } from "./threads.js";
import { disappearing, views } from "./views.js";
import { watching } from "./watching.js";
import { windows } from "./windows.js";

export const scenarios: Scenario[] = [
  ...sending, ...sealed, ...receiving, ...restores, ...views, ...policy, ...disappearing, ...growing, ...comingBack,
  ...device, ...identity, ...cache, ...catchUp, ...deletion, ...lateAnswers, ...outbox, ...windows,
  ...life, ...lists, ...media, ...people, ...retries, ...threads, ...watching,
];
