// The entry point parley-chat/sealed: conversations that only their members' devices can read.

export { newRecoveryKey, Sealing } from "./sealed/sealing.js";
export type { GroupStatus, IdentityStatus, KeysStatus } from "./sealed/status.js";

// The core calls these three, through the option `sealing`.
export { openFile, sealFile } from "./sealed/files.js";
export { openSealer } from "./sealed/sealer.js";
