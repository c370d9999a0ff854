import 'dart:math';

import 'entry.dart';
import 'generated/models.dart';
import 'messages.dart';
import 'model.dart';
import 'rows.dart';
import 'timeline.dart';

/// The stored state of a cached conversation, without its messages.
class Extent {
  Extent([Json x = const {}])
    : from = x['from'] as int? ?? 1,
      head = x['head'] as int? ?? 0,
      wanted = x['wanted'] as int? ?? 0,
      doubted = x['doubted'] as int? ?? 0,
      active = x['active'] as int? ?? 0,
      expires = x['expires'] as int?,
      isLeft = x['isLeft'] == true,
      needsPage = x['needsPage'] == true,
      keepsPins = x['keepsPins'] == true,
      needsPins = x['needsPins'] == true,
      outdated = {...?(x['outdated'] as List<Object?>?)?.cast()},
      threads = {for (final y in (x['threads'] as Json? ?? {}).entries) int.parse(y.key): y.value as int},
      doubtedThreads = {...?(x['doubtedThreads'] as List<Object?>?)?.cast()},
      answered = [...?(x['answered'] as List<Object?>?)?.cast<Json>().map(Entry.new)],
      reacted = {...?(x['reacted'] as Json?)?.cast()};

  int from;
  int head;

  /// The highest seq that is known to exist.
  int wanted;

  /// The messages up to here must be read again.
  int doubted;

  /// The time of the last activity.
  int active;

  /// The time at which the first stored message disappears.
  int? expires;

  /// The user has left, so the store gets no messages.
  bool isLeft;
  bool needsPage;
  bool keepsPins;
  bool needsPins;

  /// These messages must be read again.
  final Set<int> outdated;

  /// By the root of each cached thread: the seq from which the cache has all its replies.
  final Map<int, int> threads;

  /// The replies of these threads must be read again.
  final Set<int> doubtedThreads;

  /// The node has stored these own entries behind [head]. Windows show them until their records come.
  final List<Entry> answered;

  /// Release 0.4.0 kept the user's reactions here, by message. A negative value stands for `unreact`.
  final Map<String, Json> reacted;

  Json toJson() => {
    'from': from,
    'head': head,
    'wanted': wanted,
    'doubted': doubted,
    'active': active,
    'expires': ?expires,
    'isLeft': isLeft,
    'needsPage': needsPage,
    'keepsPins': keepsPins,
    'needsPins': needsPins,
    'outdated': [...outdated],
    'answered': answered,
    if (threads.isNotEmpty) 'threads': {for (final x in threads.entries) '${x.key}': x.value},
    if (doubtedThreads.isNotEmpty) 'doubtedThreads': [...doubtedThreads],
  };
}

/// The rows of one conversation in the store. Its messages are decoded at their first use.
class StoredMessages {
  StoredMessages(this.id, this.extent, this._rows);

  final String id;
  final Extent extent;
  late final tail = _load(RowKeys.message, Timeline(extent.from, extent.head));
  late final pins = _load(RowKeys.pin, Timeline.unbounded());
  late final threads = _loadThreads();
  final Rows _rows;
  var _saved = <String, Message>{};

  /// It stores nothing of a room that the user only watches.
  void save({required bool isOnlyWatched}) {
    final next = {
      for (final x in tail.records.values) '${RowKeys.message}$id/${x.seq}': x,
      for (final x in pins.records.values) '${RowKeys.pin}$id/${x.seq}': x,
      for (final MapEntry(key: root, value: thread) in threads.entries)
        for (final x in thread.records.values) '${RowKeys.reply}$id/$root-${x.seq}': x,
    };
    if (extent.isLeft || isOnlyWatched) next.clear();
    _saved.keys.where((x) => !next.containsKey(x)).forEach(_rows.delete);
    for (final MapEntry(:key, :value) in next.entries) {
      if (!identical(_saved[key], value)) _rows.put(key, value);
    }
    _saved = next;
    final times = [for (final x in next.values) ?x.expiry, for (final x in extent.answered) ?x.sent?.expires];
    extent.expires = times.isEmpty ? null : times.reduce(min);
    extent.from = extent.isLeft ? tail.head + 1 : tail.from;
    extent.threads
      ..clear()
      ..addAll({
        if (!extent.isLeft)
          for (final x in threads.entries) x.key: x.value.from,
      });
    isOnlyWatched ? _rows.delete(RowKeys.extent + id) : _rows.put(RowKeys.extent + id, extent);
  }

  Map<int, Timeline> _loadThreads() {
    final all = extent.threads.map((root, from) => MapEntry(root, Timeline(from, extent.head, root)));
    for (final MapEntry(:key, value: x) in _rows.load('${RowKeys.reply}$id/', Message.fromJson).entries) {
      _saved['${RowKeys.reply}$id/$key'] = x;
      all[int.parse(key.split('-').first)]?.records[x.seq] = x;
    }
    return all;
  }

  Timeline _load(String prefix, Timeline timeline) {
    for (final x in _rows.load('$prefix$id/', Message.fromJson).values) {
      final own = extent.reacted['${x.seq}']?.entries.where((y) => y.value as int > 0).map((y) => y.key);
      _saved['$prefix$id/${x.seq}'] = x;
      timeline.records[x.seq] = own == null ? x : x.withOwnReactions(own);
    }
    return timeline;
  }
}
