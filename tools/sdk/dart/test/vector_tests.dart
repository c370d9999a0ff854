// Runs the vectors that all SDKs with a cache share (tests/clients/README.md, "Test vectors").

import 'dart:convert';
import 'dart:io';
import 'dart:typed_data';

import 'package:parley_chat/parley_chat.dart';
import 'package:parley_chat/src/http.dart';
import 'package:parley_chat/src/links.dart';
import 'package:parley_chat/src/list_filter.dart';
import 'package:parley_chat/src/list_rows.dart';
import 'package:parley_chat/src/media_cache.dart';
import 'package:parley_chat/src/model.dart';
import 'package:parley_chat/src/rows.dart';
import 'package:parley_chat/src/tasks.dart';
import 'package:parley_chat/src/timeline.dart';

import 'adapter.dart' show describeList, filterOf;
import 'node.dart';

List<Json> objectsIn(Object? json) => readList(json, (x) => x as Json);

/// Returns each case of a group, together with the group's own fields.
List<Json> cases(String file, String name) {
  final group =
      (jsonDecode(File('../../../tests/clients/vectors/$file.json').readAsStringSync()) as Json)[name] as Json;
  return [
    for (final x in objectsIn(group['cases'])) {...group, ...x},
  ];
}

String summaryOf(Message x) => [
  x.seq,
  ?x.json['text'],
  ...?(x.json['reactions'] as Json?)?.entries.map((y) => '${y.key}=${y.value}'),
  if (x.json['replies'] case final count?) 'replies=$count',
].join(' ');

final Tests vectorTests = {
  'the vectors of lists hold': (_) async {
    for (final x in cases('list', 'lists')) {
      final rows = inListOrder(
        objectsIn(x['rows']).map(Conversation.fromJson).where(filterOf(x['filter'] as Json).passes),
      );
      expect([for (final row in rows) row.conversation], x['ids']);
      if (x['totals'] != null)
        expect(describeList(ListState(totals: totalsOf(rows, x['now'] as int)))['totals'], x['totals']);
    }
    for (final x in cases('list', 'records')) {
      final row = Conversation.fromJson(x['row'] as Json).followedBy(Message.fromJson(x['record'] as Json), 'ada');
      final expected = x['expected'] as Json;
      expect({for (final key in expected.keys) key: row.json[key], 'last': row.last?.json['text']}, expected);
    }
  },
  'the vectors of folding hold': (_) async {
    for (final x in cases('cache', 'folding')) {
      final timeline = Timeline(1, 0, x['thread'] as int?);
      for (final record in objectsIn(x['records']).map(Message.fromJson)) {
        timeline
          ..fold(record, 'ada')
          ..append(record);
      }
      expect(timeline.shown().map(summaryOf).toList(), x['shown']);
    }
  },
  'the vectors of links hold': (_) async {
    for (final x in cases('cache', 'links')) {
      final until = ticketEnd((x['seconds'] as int) * 1000000);
      final tickets = Tickets(x['user'] as String, x['device'] as String, x['ticket_key'] as String, until);
      expect(tickets.sign(x['link'] as String), x['expected']);
    }
    for (final x in cases('cache', 'media_keys')) expect(mediaKey(x['link'] as String), x['key']);
  },
  'the vectors of eviction hold': (scene) async {
    for (final x in cases('cache', 'eviction')) {
      final (rows, folder) = (Rows(const NoStore(), {}, Tasks()), scene.folder.createTempSync());
      final cache = MediaCache(folder, rows, x['limit'] as int);
      for (final [id, size] in readList(x['loads'], (y) => y as List<Object?>)) {
        final link = '/v1/conversations/$id/messages/1/file';
        rows.put('${RowKeys.row}$id', {'picture_url': link});
        await cache.load(link, () async => Uint8List(size as int));
      }
      expect([for (final key in cache.keys) ownerOf(key)!.conversation]..sort(), x['kept']);
      expect(folder.listSync().length, cache.keys.length);
    }
  },
  'the vectors of retries hold': (_) async {
    for (final x in cases('retry', 'http')) {
      expect(errorOf(x['status'] as int, utf8.encode(x['body'] as String), null).isRetryable, x['retryable']);
    }
    for (final x in cases('retry', 'backoff')) {
      final pauses = List.generate(100, (_) => backoff(x['failures'] as int, inBackground: x['background'] as bool));
      expect([...pauses.where((ms) => ms < (x['least'] as int) || ms > (x['most'] as int))], <int>[]);
    }
  },
};
