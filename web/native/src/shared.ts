// The logic and the texts that the screens share with the web chat. None of these modules uses the DOM or Preact.

import { enAdditions } from "../../chat/src/texts/en_additions.js";
import { enNative } from "../../chat/src/texts/en_native.js";
import { enRoom } from "../../chat/src/texts/en_room.js";
import { withTexts } from "../../chat/src/texts/index.js";

export { pollFacts, toggleVote } from "../../chat/src/additions/voting.js";
export { continues, isForPeople } from "../../chat/src/conversation/grouping.js";
export { whyReadOnly } from "../../chat/src/conversation/read_only.js";
export { commonEmoji } from "../../chat/src/emoji/common.js";
export { isLoneEmoji } from "../../chat/src/emoji/few.js";
export { lastLine, previewLength } from "../../chat/src/list/last_line.js";
export { allowedActions } from "../../chat/src/message/allowed.js";
export { coordinatesOf, mapSite } from "../../chat/src/message/coordinates.js";
export { changeText, stateIcons, stateOf as deliveryOf } from "../../chat/src/message/delivery.js";
export { filesOf, frameSize, galleryOf, showsAsPicture } from "../../chat/src/message/files.js";
export { isLong, mentionedNames, parseText, runsOf } from "../../chat/src/message/inline.js";
export { targetOf } from "../../chat/src/message/links.js";
export type { List, Token, Tokens } from "../../chat/src/message/markdown.js";
export { markup, previewOf } from "../../chat/src/message/mentions.js";
export { quickReactions, reactOrUndo, reportMessage, reportReasons } from "../../chat/src/message/requests.js";
export { barHeights, waveformOf } from "../../chat/src/message/waveform.js";
export { followAuthor } from "../../chat/src/people/authors.js";
export { hueFor, initial } from "../../chat/src/people/initials.js";
export { linkedAvatar } from "../../chat/src/people/linked_avatar.js";
export { describePresence } from "../../chat/src/people/presence.js";
export { roleLabel } from "../../chat/src/people/role_label.js";
export { mayActOn } from "../../chat/src/room/ranks.js";
export {
  clock, dateAndTime, dayName, dayOf, duration, listOf, minutesAndSeconds, numeral, shortTime, sizeOfFile,
} from "../../chat/src/texts/format.js";
export {
  direction, errorCode, errorText, locale, setAppTexts, setLanguage, textListeners, textsVersion,
} from "../../chat/src/texts/index.js";
export { contentText, preview, summary } from "../../chat/src/texts/summary.js";

export const t = withTexts({ ...enAdditions, ...enNative, ...enRoom });
