// The entry point `parley-chat/native-ui`: screens for React Native (docs/build/react-native.md).

export type { Adapters, PickFiles, Playback, PlaybackStatus, Recorder } from "./adapters.js";
export { Composer, type ComposerProps } from "./composer/composer.js";
export { ChatScreen, type ChatScreenProps } from "./conversation/chat_screen.js";
export { Timeline, type TimelineProps } from "./conversation/timeline.js";
export { expoAdapters, type ExpoModules } from "./expo.js";
export { ConversationList, type ConversationListProps } from "./list/conversation_list.js";
export type { Colors } from "./look/colors.js";
export type { Labels } from "./look/labels.js";
export { ChatLook, type ChatLookProps, type Insets } from "./look/look.js";
export type { PartComponents, PartData, PartProps } from "./look/parts.js";
export { Messenger, type MessengerProps } from "./messenger.js";
