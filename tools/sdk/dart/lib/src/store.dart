import 'dart:io';

/// Keeps token, cursors, outbox and cache of one device. Its methods are called one at a time.
abstract interface class Store {
  /// The folder for the outbox's copies of files. Without one they lie in a temporary folder, and go with the chat.
  Directory? get uploadFolder;

  /// Returns all rows. Throws if the store is damaged, or if another chat uses it.
  Future<Map<String, String>> open();

  /// Makes all changes durable, or none. Null deletes a row.
  Future<void> write(Map<String, String?> changes);

  Future<void> close();
}

/// Keeps nothing, so each chat is a new device, without a past.
final class NoStore implements Store {
  const NoStore();

  @override
  Directory? get uploadFolder => null;

  @override
  Future<Map<String, String>> open() async => {};

  @override
  Future<void> write(Map<String, String?> changes) async {}

  @override
  Future<void> close() async {}
}
