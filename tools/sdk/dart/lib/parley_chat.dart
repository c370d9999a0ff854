/// Chat with Parley from Flutter and Dart. Begin with [Chat.connect].
library;

export 'src/chat.dart' show Chat;
export 'src/chat_options.dart';
export 'src/chat_state.dart';
export 'src/entry.dart' show Queued, QueuedKey, Unsent;
export 'src/exceptions.dart' hide orNull;
export 'src/file_store.dart' show FileStore;
export 'src/generated/models.dart';
export 'src/growing_reader.dart' show GrowingText;
export 'src/list_filter.dart' show ListFilter, ListTotals;
export 'src/live_list.dart' show ListState, LiveList;
export 'src/live_value.dart' show LiveValue;
export 'src/login.dart';
export 'src/messages.dart' show MessageContent;
export 'src/model.dart' show Json, Model, RawRequest, Request;
export 'src/push_token.dart' show Place;
export 'src/room_watches.dart' show RoomWatch;
export 'src/shown_list.dart' show ListRow;
export 'src/store.dart';
export 'src/uploads.dart' show OutgoingFile;
export 'src/window.dart' show Window;
export 'src/window_state.dart';
