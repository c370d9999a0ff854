import "../shell/shell.js";

export { RoomDetails } from "../room/details.js";
export { Join } from "../room/join.js";
