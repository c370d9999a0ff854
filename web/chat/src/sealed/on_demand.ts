import { onDemand } from "../ui/on_demand.js";

const part = () => import("../parts/encryption.js");

export const EncryptionNotice = onDemand(async () => (await part()).EncryptionNotice);
export const EncryptionPanel = onDemand(async () => (await part()).EncryptionPanel);
export const EncryptionSettings = onDemand(async () => (await part()).EncryptionSettings);
