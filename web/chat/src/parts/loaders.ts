import type { Parts } from "./contract.js";

export const parts: Parts = {
  room: () => import("./room.js"),
  additions: () => import("./additions.js"),
  dialogs: () => import("./dialogs.js"),
  viewer: () => import("./viewer.js"),
  encryption: () => import("./encryption.js"),
};
