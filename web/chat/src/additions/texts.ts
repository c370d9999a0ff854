import { enAdditions } from "../texts/en_additions.js";
import { withTexts } from "../texts/index.js";

/** Looks up the texts of the first view, and those of the screens in this folder. */
export const t = withTexts(enAdditions);
