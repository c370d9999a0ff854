import { enRoom } from "../texts/en_room.js";
import { withTexts } from "../texts/index.js";

/** Looks up the texts of the first view, and those of a room's details. */
export const t = withTexts(enRoom);
