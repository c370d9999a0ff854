export * from "../../client/src/index.js";
export { Growing, type GrowingText } from "../../client/src/growing.js";
export { Database, resultOf } from "../../client/src/store/database.js";
