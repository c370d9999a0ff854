import "../shell/shell.js";

export { Readers, Versions } from "../message/dialogs.js";
export { ReactionRemover, Reactors } from "../message/reaction_dialogs.js";
export { AddContact, Remark } from "../people/contact_dialogs.js";
export { Report } from "../people/report_dialog.js";
export { Ban } from "../room/bans.js";
