import 'dart:io';

import 'package:parley_chat/flutter.dart';
import 'package:parley_chat/src/generated/limits.dart';
import 'package:parley_chat/src/ids.dart';

import 'flutter_names.dart';
import 'node.dart';

OutgoingFile fileOf(List<int> bytes) => OutgoingFile('a.bin', () => Stream.value(bytes));

final Tests chatTests = {
  "the README's example runs as it is shown": (x) async {
    final example = File('example/notes.dart').absolute;
    expect(File('README.md').readAsStringSync().contains(example.readAsStringSync()), true);
    await x.node.backend('POST', 'users', {'name': 'ada', 'password': 'correct horse'});
    final result = await Process.run(Platform.resolvedExecutable, [
      example.path,
      x.node.url,
      'Buy tea',
    ], workingDirectory: x.folder.path);
    expect([result.stdout, result.stderr], ['Buy tea\n', '']);
  },
  "flutter.dart leaves Flutter's names to Flutter": (x) async {
    expect([Visibility(), Window(), (await x.phone()).window('@bob')].whereType<ChatWindow>().length, 1);
    expect(PresenceVisibility.nobody, 'nobody');
  },
  'a long backlog is skipped, and a window still has it': (x) async {
    final (room, texts) = (await x.room(), List.generate(8, (i) => '$i'));
    var chat = await x.phone();
    await chat.send(room, 'own');
    await chat.close();
    for (final text in texts) await x.write(room, text);
    chat = await x.connect(x.ada, store: FileStore(x.folder), options: const ChatOptions(maxBacklog: 5));
    await expectFailure('got 7', () => chat.onMessage((y) => throw 'got ${y.text}'));
    await chat.window(room).shows(['own', ...texts]);
  },
  'ids are those of the manual': (x) async {
    expect(conversationId('bob', '@Eve'), '948b97b96c61ed3ee75dc4c3abf110cd');
  },
  'wrong arguments are refused, and the chat goes on': (x) async {
    final chat = await x.phone();
    await expectFailure('url', () => Chat.connect('chat', 'ada', const NoStore(), login: (_) => throw 'asked'));
    await expectFailure('pageSize', () => chat.window('@bob', pageSize: 0));
    await expectFailure('seq', () => chat.recall('@bob', 0));
    await expectFailure('JSON has no form', () => SendMessageBody(data: {'at': DateTime(2000)}));
    await expectFailure('too_large', () => chat.send('@${x.ada}', 'x' * 300000));
    final room = await chat.request(CreateRoomRequest(title: 'tea'));
    await chat.enqueue(room.room, SendMessageBody(text: 'fine', data: {'kept': null}));
    expect((await chat.window(room.room).shows(['fine'])).messages.single.data, {'kept': null});
  },
  'a refused login ends calls, handlers and streams': (x) async {
    final chat = await Chat.connect(
      x.node.url,
      x.ada,
      const NoStore(),
      login: (_) => Credentials.password('wrong horse'),
    );
    await expectFailure('wrong_credentials', () => chat.send('@bob', 'hi'));
    await expectFailure('wrong_credentials', () => chat.onMessage(print));
    await chat.window('@bob').states.last;
    expect([for (final row in await chat.conversations.last) row.title], ['bob']); // Its message still waits.
    await chat.close();
  },
  'a message whose handler has thrown comes again': (x) async {
    final (room, chat, texts) = (await x.room(), await x.phone(), <String?>[]);
    await chat.awaitOnline();
    for (final text in ['a', 'b']) await x.write(room, text);
    await expectFailure('busy', () => chat.onMessage((y) => y.text == 'b' ? throw 'busy' : texts.add(y.text)));
    await chat.onMessage((y) => chat.close().then((_) => texts.add(y.text)));
    expect(texts, ['a', 'b']);
  },
  'files of any size go up and come down': (x) async {
    final contents = [
      for (final size in [1, 55, 56, 64, 2 * partBytes + 1]) List.generate(size, (i) => i % 251),
    ];
    final (room, chat) = (await x.room(), await x.connect(x.ada));
    await (await chat.sendFile(room, [...contents.map(fileOf)])).done;
    final message = (await chat.window(room).states.firstWhere((y) => !y.isLoading)).messages.single;
    for (final (index, bytes) in contents.indexed) {
      expect([for (final part in await chat.download(message, index: index).toList()) ...part], bytes);
    }
  },
  'a file that cannot be read, or whose copy is lost, holds nothing back': (x) async {
    final room = await x.room();
    var chat = await x.phone(isOffline: true);
    await expectFailure('missing', () => chat.sendFile(room, [OutgoingFile.of(File('${x.folder.path}/missing'))]));
    await chat.sendFile(room, [
      fileOf([7]),
    ]);
    chat.filesOf((await chat.unsent.first).single.key).single.deleteSync();
    await chat.close();
    chat = await x.phone();
    await chat.send(room, 'next');
    expect((await chat.unsent.first).single.refusal?.code, 'bad_file');
  },
  'a file can be cancelled while it is copied': (x) async {
    final chat = await x.phone();
    final queued = chat.sendFile('@${x.ada}', [
      OutgoingFile('endless', () => Stream.periodic(Duration.zero, (_) => [0])),
    ]);
    expect(await chat.cancel((await chat.unsent.first).single.key), true);
    await expectFailure('cancelled', () async => (await queued).done);
    expect(FileStore(x.folder).uploadFolder.listSync().length, 0);
  },
  'a failing model leaves an interrupted message': (x) async {
    final (room, chat) = (await x.room(), await x.phone());
    await expectFailure(
      'tired',
      () => chat.grow(room, Stream.fromIterable(['Let me', null]).map((y) => y ?? (throw 'tired'))),
    );
    expect((await chat.window(room).shows(['Let me'])).messages.single.interrupted, true);
  },
};
