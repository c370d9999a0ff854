import "../shell/shell.js";

export { Viewer } from "../message/viewer.js";
