import "../shell/shell.js";

export { RoomBrowser } from "../room/browser.js";
export { RoomDetails } from "../room/details.js";
export { Join } from "../room/join.js";
