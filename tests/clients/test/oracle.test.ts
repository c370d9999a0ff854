import { testHistories } from "../oracle/histories.js";

// The last two have a tombstone after a gap, and retention of an earlier stay.
testHistories("javascript", [1, 20270120, 20270123], 150);
