import 'dart:convert';
import 'dart:io';
import 'dart:isolate';

import 'package:parley_chat/parley_chat.dart';

import 'node.dart';

/// Leaves the store open, as a hot restart does.
Future<void> writeInIsolate(Directory folder, Map<String, String?> changes) => Isolate.run(() async {
  final store = FileStore(folder);
  await store.open();
  for (final x in changes.entries) await store.write({x.key: x.value});
});

Future<Map<String, String>> read(Directory folder) {
  final store = FileStore(folder);
  return store.open().whenComplete(store.close);
}

final Tests storeTests = {
  'a write that a crash has cut is dropped, and later ones stay': (x) async {
    await writeInIsolate(x.folder, {'a': '1', 'b': '2'});
    x.journal.writeAsBytesSync(x.journal.readAsBytesSync().sublist(0, x.journal.lengthSync() - 3));
    await writeInIsolate(x.folder, {'c': '3'});
    expect(await read(x.folder), {'a': '1', 'c': '3'});
  },
  'a changed byte is reported, and the file stays': (x) async {
    await writeInIsolate(x.folder, {'a': 'one', 'b': 'two'});
    final damaged = x.journal.readAsStringSync().replaceAll('one', 'ode');
    x.journal.writeAsStringSync(damaged);
    await expectFailure('line 2 is damaged', x.phone);
    expect(x.journal.readAsStringSync(), damaged);
  },
  'the journal does not grow with its writes': (x) async {
    final store = FileStore(x.folder);
    await store.open();
    for (var i = 0; i < 20; ++i) await store.write({'a': '$i'.padRight(50000)});
    expect(x.journal.lengthSync() < 500000, true);
    await store.close();
  },
  'a second store of an isolate is refused, and one of another isolate takes over': (x) async {
    final first = FileStore(x.folder);
    await first.open();
    await expectFailure('another chat', () => read(x.folder));
    await writeInIsolate(x.folder, {'a': 'new'});
    await expectFailure('another chat', () => first.write({'a': 'old'}));
    await first.close();
    expect(await read(x.folder), {'a': 'new'});
  },
  'only its owner can read a new folder': (x) async {
    final folder = Directory('${x.folder.path}/a/b');
    await read(folder);
    expect(folder.statSync().modeString(), 'rwx------');
  },
  'a store of release 0.4.0 opens with its token, its cache and its outbox': (x) async {
    File('test/store-0.4.0/journal').copySync(x.journal.path);
    final token = (jsonDecode((await read(x.folder))['identity']!) as Json)['token'];
    const offline = ChatOptions(createClient: offlineClient);
    var chat = await Chat.connect(
      x.node.url,
      'old',
      FileStore(x.folder),
      login: (_) => throw 'asked',
      options: offline,
    );
    expect('${(await chat.states.firstWhere((y) => y.error != null)).error}'.contains('no network'), true);
    expect((await chat.window('@old').shows(['cached', 'unsent'])).rows.first.reacted, ['yes']);
    expect((await chat.conversations.first).single.conversation.head, 2);
    await chat.close();
    expect((jsonDecode((await read(x.folder))['identity']!) as Json)['token'], token);
    await x.node.backend('POST', 'users/@old/sessions');
    chat = await x.connect('old', store: FileStore(x.folder));
    await chat.window('@old').states.firstWhere((y) => y.texts.join() == 'unsent' && y.rows.single.message.seq == 1);
  },
  'the store of another user is refused and released': (x) async {
    await (await x.phone()).close();
    await expectFailure('belongs to', () => x.connect(x.bob, store: FileStore(x.folder)));
    await x.phone();
  },
};
