import "../shell/shell.js";

export { EncryptionNotice } from "../sealed/notice.js";
export { EncryptionPanel } from "../sealed/panel.js";
export { EncryptionSettings } from "../sealed/settings.js";
