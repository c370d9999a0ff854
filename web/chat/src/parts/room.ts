import "../shell/shell.js";

export { RoomDetails } from "../room/details.js";
