// The form of a step of a history.

import type { Dice } from "../../../web/client/test/schedules/driver.js";
import type { User } from "../../../web/test/users.js";
import type { Ledger } from "./ledger.js";
import type { Phone } from "./phone.js";
import type { Conversation, World } from "./world.js";

export interface Stage {
  world: World;
  phone: Phone;
  ledger: Ledger;
}

export interface Turn extends Stage {
  number: number;
  /** Each step has its own, so that one step's choices do not change the later steps. */
  dice: Dice;
  conversation: Conversation;
  author: User;
  /** The author is ada, on the phone. */
  onPhone: boolean;
  /** No other step has this text, and no other text contains it. */
  text: string;
}

export interface Step {
  weight: number;
  /** The result is logged. */
  run(turn: Turn): unknown;
}
