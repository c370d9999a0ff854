import { testHistories } from "../oracle/histories.js";

testHistories("javascript", [1], 150);
