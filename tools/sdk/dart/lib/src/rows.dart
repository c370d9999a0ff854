import 'dart:convert';

import 'exceptions.dart';
import 'store.dart';
import 'tasks.dart';

/// The keys of a store, or their beginnings.
abstract final class RowKeys {
  static const identity = 'identity';
  static const cursor = 'cursor/';
  static const outbox = 'outbox/';
  static const revoke = 'revoke/';
  static const sealed = 'sealed/';
  static const read = 'read/';
  static const push = 'push';
  static const cache = 'cache/';
  static const list = 'cache/list';
  static const isExact = 'cache/exact';
  static const row = 'cache/row/';
  static const extent = 'cache/extent/';
  static const message = 'cache/message/';
  static const pin = 'cache/pin/';
  static const reply = 'cache/reply/';
  static const media = 'cache/media/';
  static const profilesChecked = 'cache/profiles-checked';
  static const hasUnusedProfiles = 'cache/has-unused-profiles';
  static const profile = 'cache/profile/';
  static const can = 'cache/can/';
  static const members = 'cache/members/';

  /// A conversation's id and a slash follow each of these.
  static const records = [message, pin, reply];
}

/// Collects changes of a store, and writes them in the order of the commits. A failed write is the last.
class Rows {
  Rows(this._store, Map<String, String> loaded, this._tasks) {
    loaded.forEach(_set);
  }

  final Store _store;
  final Tasks _tasks;
  final _groups = <String, Map<String, String>>{}; // By the keys up to their last slash.
  var _staged = <String, String?>{};
  Future<void>? _writing;
  Future<void>? _next;
  var isClosed = false;

  /// They stage changes that must be written together with all others.
  final beforeCommit = <void Function()>[];

  /// After a logout, a task that has not come to rest must add nothing.
  var onlyDeletes = false;

  /// The characters of all cached messages and pins.
  var cachedSize = 0;

  bool get hasChanges => _staged.isNotEmpty;

  /// Returns the rows whose keys begin with [prefix], by the rest of their keys, sorted.
  Map<String, T> load<J extends Object, T>(String prefix, T Function(J) read) => {
    for (final key in [...?_groups[prefix]?.keys]..sort()) key.substring(prefix.length): read(get<J>(key)!),
  };

  Iterable<String> keysIn(String prefix) => _groups[prefix]?.keys ?? const [];

  String? textOf(String key) => _groups[_groupOf(key)]?[key];

  J? get<J extends Object>(String key) {
    final text = textOf(key);
    try {
      return text == null ? null : jsonDecode(text) as J;
    } catch (_) {
      throw StoreException('the store has a damaged row $key'); // The error's text would show the token.
    }
  }

  void put(String key, Object value) {
    final text = jsonEncode(value);
    if (!onlyDeletes && _set(key, text)) _staged[key] = text;
  }

  void delete(String key) {
    if (_set(key, null)) _staged[key] = null;
  }

  void deleteWhere(bool Function(String key) test) =>
      _groups.values.expand((x) => x.keys).where(test).toList().forEach(delete);

  void clear(String prefix) => deleteWhere((key) => key.startsWith(prefix));

  /// Returns when all changes so far are durable.
  Future<void> commit() async {
    if (isClosed) throw _tasks.error!;
    for (final stage in beforeCommit) stage();
    if (hasChanges) _next ??= _flush();
    await (_next ?? _writing);
  }

  Future<void> close() async {
    isClosed = true;
    await orNull(_next ?? _writing);
    await _store.close();
  }

  String _groupOf(String key) => key.substring(0, key.lastIndexOf('/') + 1);

  bool _set(String key, String? text) {
    final group = _groups[_groupOf(key)] ??= {};
    final before = group.remove(key);
    if (text != null) group[key] = text;
    if (RowKeys.records.any(key.startsWith)) cachedSize += (text ?? '').length - (before ?? '').length;
    return before != text;
  }

  Future<void> _flush() async {
    await _writing;
    for (final stage in beforeCommit) stage();
    _writing = _next;
    _next = null;
    final changes = _staged;
    _staged = {};
    try {
      await _store.write(changes);
    } catch (e) {
      final error = StoreException('the store cannot be written: $e');
      _tasks.end(error);
      throw error;
    }
  }
}
