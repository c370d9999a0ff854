import { enPage } from "../texts/en_page.js";
import { withTexts } from "../texts/index.js";

/** Looks up the texts of the first view, and those of the page's own screens. */
export const t = withTexts(enPage);
