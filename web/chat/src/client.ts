export * from "../../client/src/index.js";
export { Growing, type GrowingText } from "../../client/src/growing.js";
export { isMuted, LiveList } from "../../client/src/list.js";
export * from "../../client/src/state/permissions.js";
export { Database, resultOf } from "../../client/src/store/database.js";
export { ignore, within } from "../../client/src/util/basics.js";
export type { GroupStatus, KeysStatus, Passkey, Sealing } from "../../client/src/sealed.js";
export type SealedModule = typeof import("../../client/src/sealed.js");
