import 'dart:io';

import 'generated/limits.dart';

final class ChatOptions {
  const ChatOptions({
    this.label,
    this.kind,
    this.cacheSize = defaultCacheSize,
    this.mediaCacheBytes = 100000000,
    this.maxBacklog = 0,
    this.createClient = HttpClient.new,
  });

  /// The name of the device in the user's list of devices.
  final String? label;

  /// One of `DeviceKind`.
  final String? kind;

  /// The greatest size of all cached messages, in characters of JSON. With 0 the store gets no cache.
  final int cacheSize;

  /// The greatest size of all files that `Chat.media` keeps.
  final int mediaCacheBytes;

  /// The device skips what it has missed of a conversation if that is more records than this. With 0 it skips nothing.
  ///
  /// Windows read skipped messages from history, but `onRecord` and `onMessage` never get them.
  final int maxBacklog;

  /// Returns a new client with the app's own certificates or proxy. The chat closes it.
  final HttpClient Function() createClient;
}
