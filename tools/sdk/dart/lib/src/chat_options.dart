import 'dart:io';

import 'generated/limits.dart';

final class ChatOptions {
  const ChatOptions({this.label, this.kind, this.cacheSize = defaultCacheSize, this.createClient = HttpClient.new});

  /// The name of the device in the user's list of devices.
  final String? label;

  /// One of `DeviceKind`.
  final String? kind;

  /// The greatest size of all cached messages, in characters of JSON. With 0 the store gets no cache.
  final int cacheSize;

  /// Returns a new client with the app's own certificates or proxy. The chat closes it.
  final HttpClient Function() createClient;
}
