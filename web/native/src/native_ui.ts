// The entry point `parley-chat/native-ui`: screens for React Native, on the hooks of `parley-chat/react`.

export { ChatScreen, type ChatScreenProps } from "./chat_screen.js";
export { Composer, type ComposerProps } from "./composer.js";
export { ConversationList, type ConversationListProps } from "./conversation_list.js";
export { ChatLook, type ChatLookProps, type Colors, type Labels } from "./look.js";
export { Timeline, type TimelineProps } from "./timeline.js";
