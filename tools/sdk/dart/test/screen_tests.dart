import 'dart:async';
import 'dart:typed_data';

import 'package:parley_chat/parley_chat.dart';
import 'package:parley_chat/src/media_cache.dart';
import 'package:parley_chat/src/rows.dart';
import 'package:parley_chat/src/tasks.dart';

import 'node.dart';

/// Waits with a listener, as a `ValueListenableBuilder` does.
Future<void> changesTo<T>(LiveValue<T> live, bool Function(T) holds) {
  final done = Completer<void>();
  void look() {
    if (!holds(live.value)) return;
    live.removeListener(look);
    done.complete(); // It throws if a removed listener is called.
  }

  live.addListener(look);
  look();
  return done.future;
}

final Tests screenTests = {
  'the connection, a list and a window call their listeners': (x) async {
    final (room, chat) = (await x.room(), await x.phone());
    final (list, window) = (chat.liveList(const ListFilter(unread: true)), chat.window(room));
    await changesTo(chat.connection, (y) => y.phase == ChatPhase.online);
    for (final (count, text) in ['one', 'two'].indexed) {
      await Future.wait([
        changesTo(window, (y) => y.texts.contains(text)),
        changesTo(list, (y) => y.totals.unread == count + 1),
        x.write(room, text),
      ]);
    }
  },
  'the key of a queued message cancels it': (x) async {
    final chat = await x.phone(isOffline: true);
    final queued = await chat.enqueue('@${x.bob}', SendMessageBody(text: 'never'));
    expect(await chat.cancel(queued.key!), true);
    await expectFailure('cancelled', () => queued.done);
  },
  'a cached file stays while any row has its link': (x) async {
    const link = '/v1/conversations/c/messages/1/file';
    final holders = ['${RowKeys.message}c/1', '${RowKeys.pin}c/1'];
    final rows = Rows(const NoStore(), {}, Tasks());
    final cache = MediaCache(x.folder, rows, 100);
    for (final key in holders)
      rows.put(key, {
        'file': {'url': link},
      });
    await cache.load(link, () async => Uint8List(1));
    for (final key in holders) {
      expect(cache.keys.toList(), [link]);
      await (rows..delete(key)).commit();
    }
    expect(x.folder.listSync().length, 0);
  },
  "a watcher's window has the permissions of the watcher role": (x) async {
    await x.node.backend('PUT', 'room-types/stream', {
      'roles': [
        {
          'name': 'audience',
          'can': ['react'],
        },
      ],
      'watcher_role': 'audience',
    });
    final room = await x.room({
      'members': [x.bob],
      'access': 'open',
      'history': 'shared',
      'type': 'stream',
    });
    final chat = await x.phone();
    await chat.watchRoom(room).accepted;
    expect(chat.window(room).state.can, ['react']);
  },
  'a window has the refusal of a watch': (x) async {
    final (room, chat) = (
      await x.room({
        'members': [x.bob],
      }),
      await x.phone(),
    );
    await expectFailure('unknown_conversation', () => chat.watchRoom(room).accepted);
    await changesTo(chat.window(room), (y) => y.watchError?.code == 'unknown_conversation');
  },
};
