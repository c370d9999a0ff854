import { onDemand } from "../parts/on_demand.js";

export const EncryptionNotice = onDemand(async parts => (await parts.encryption()).EncryptionNotice);
export const EncryptionPanel = onDemand(async parts => (await parts.encryption()).EncryptionPanel);
export const EncryptionSettings = onDemand(async parts => (await parts.encryption()).EncryptionSettings);
