import 'dart:io';
import 'dart:math';

import 'package:parley_chat/parley_chat.dart';
import 'package:parley_chat/src/generated/limits.dart';
import 'package:parley_chat/src/model.dart';

import 'node.dart';

List<String> contentOf(WindowState state) => [
  for (final x in state.rows.map((x) => x.message))
    '${x.seq} ${x.type} ${x.json['text']} ${x.json['replies'] ?? 0} ${(x.json['reactions'] as Json?)?['yes']}',
];

Future<Window> whole(Window window) async {
  await window.states.firstWhere((x) => !x.isLoading);
  while (!window.state.isAtStart) await window.older();
  return window;
}

/// Two users write and revise at random, while the phone restarts with and without a network.
Future<void> playRandomly(Scene x, int seed) async {
  await x.node.backend('PUT', 'room-types/apart', {'threads_apart': true});
  final (random, room) = (Random(seed), await x.room({if (seed.isOdd) 'type': 'apart'}));
  final (bob, tablet) = (await x.connect(x.bob), await x.connect(x.ada));
  var phone = await x.phone();
  var window = phone.window(room, pageSize: 4);
  Future<void> restart(bool isOffline) async {
    await phone.close();
    phone = await x.phone(isOffline: isOffline);
    window = phone.window(room, pageSize: 4);
  }

  final seqs = [(await bob.send(room, 'first')).seq];
  for (var step = 0; step < 200; ++step) {
    final (chat, seq) = (random.nextBool() ? phone : bob, seqs[random.nextInt(seqs.length)]);
    await switch (random.nextInt(16)) {
      0 || 1 => chat.edit(room, seq, SendMessageBody(text: 'edit $step')),
      2 => chat.recall(room, seq),
      3 || 4 || 5 => chat.react(room, seq, 'yes', on: random.nextInt(3) > 0),
      6 => tablet.request(HideRequest(conversation: room, seqs: [seq])),
      7 => window.older(),
      8 => window.jump(random.nextBool() ? seq : null),
      9 when step < 150 => restart(step < 100 && random.nextBool()),
      10 => chat.enqueue(room, SendMessageBody(text: '$step', thread: random.nextBool() ? seq : null)),
      11 =>
        bob
            .enqueue(room, SendMessageBody(text: '$step', thread: seqs.first))
            .then((y) => y.done)
            .then((y) => seqs.add(y.seq))
            .catchError((Object _) {}),
      _ => (random.nextBool() ? bob : tablet).send(room, '$step').then((y) => seqs.add(y.seq)),
    };
    if (step == 150) await restart(false);
  }
  for (final chat in [bob, phone]) await chat.send(room, 'last');
  for (final entry in await phone.unsent.first) await phone.discard(entry.key);
  while (!window.state.isAtEnd) await window.newer();
  final wanted = contentOf((await whole(tablet.window(room, pageSize: 256))).state);
  await (await whole(window)).states
      .firstWhere((y) => isSame(contentOf(y), wanted))
      .timeout(
        const Duration(seconds: 60),
        onTimeout: () {
          final shown = contentOf(window.state);
          throw StateError('the window has ${{...shown}..removeAll(wanted)} for ${{...wanted}..removeAll(shown)}');
        },
      );
}

final Tests windowTests = {
  for (var seed = 0; seed < int.parse(Platform.environment['PARLEY_SEEDS'] ?? '2'); ++seed)
    'after random changes a window equals that of a new device, with seed $seed': (x) => playRandomly(x, seed),
  'a full cache drops the oldest conversation, and a window reads it again': (x) async {
    final (rooms, chat) = ([for (var i = 0; i < 4; ++i) await x.room()], await x.phone(cacheSize: 35000));
    for (final (i, room) in rooms.indexed) {
      final (texts, window) = (['long$i'.padRight(10000, '.'), 'last'], chat.window(room));
      for (final text in texts) await x.write(room, text);
      await window.shows(texts).whenComplete(window.close);
    }
    await chat.close();
    expect(['long0', 'long3'].map(x.journal.readAsStringSync().contains).toList(), [false, true]);
    await (await x.phone()).window(rooms[0]).states.firstWhere((y) => y.texts.length == 2);
  },
  'a window that the cache lacks stops loading without a network': (x) async {
    await (await x.phone(isOffline: true)).window('@bob').states.firstWhere((y) => !y.isLoading);
  },
  'a refusal stays in the window until the app asks for it': (x) async {
    final chat = await x.phone();
    final (window, queued) = (
      chat.window('@nobody-here'),
      await chat.enqueue('@nobody-here', SendMessageBody(text: 'hi')),
    );
    await window.states.firstWhere((y) => y.rows.firstOrNull?.unsent?.refusal != null);
    await expectFailure('unknown_user', () => queued.done);
    await window.shows([]);
  },
  'a live room shows each message once, and a logout empties the window': (x) async {
    final (room, chat) = (await x.room({'live': true}), await x.phone());
    final window = chat.window(room);
    await chat.conversations.firstWhere((y) => y.isNotEmpty);
    await chat.send(room, 'own');
    await x.write(room, 'theirs');
    await window.shows(['own', 'theirs']);
    await chat.logout();
    expect((await window.states.last).rows.length, 0);
  },
  "a row has the tally and the user's own reactions, also offline": (x) async {
    final (room, tablet) = (await x.room(), await x.connect(x.ada));
    var chat = await x.phone();
    final poll = SendMessageBody(
      text: 'Lunch?',
      poll: PollInput(options: ['pizza', 'ramen']),
    );
    final seq = (await (await tablet.enqueue(room, poll)).done).seq;
    await chat.window(room).shows(['Lunch?']);
    await (await tablet.react(room, seq, 'yes')).done;
    await chat.request(VoteRequest(conversation: room, seq: seq, options: [1]));
    await chat.window(room).states.firstWhere((y) => isSame(y.messages.single.tally?.chosen, [1]));
    await chat.close();
    chat = await x.phone(isOffline: true);
    for (final reaction in ['yes', 'no']) await chat.react(room, seq, reaction);
    final state = chat.window(room).state;
    expect(state.rows.last.reacted, ['yes', 'no']);
    expect(state.messages.single.reactions, {'yes': 1, 'no': 1});
  },
  'a room that the user has left shows its pins after a restart': (x) async {
    final room = await x.room();
    await x.node.backend('PUT', 'rooms/$room/pins/${await x.write(room, 'pinned')}');
    await x.node.backend('DELETE', 'rooms/$room/members/@${x.ada}');
    for (var i = 0; i < 2; ++i) {
      final chat = await x.phone();
      await chat.conversations.firstWhere((y) => y.isNotEmpty);
      await chat.window(room).states.firstWhere((y) => y.pins.isNotEmpty);
      await chat.close();
    }
  },
  'a confined user sees display names': (x) async {
    final room = await x.room();
    await (await x.connect(x.bob)).send(room, 'hello');
    await x.node.backend('PUT', 'users/@${x.bob}', {'display_name': 'Bob B.'});
    await x.node.backend('PUT', 'users/@${x.ada}', {'confined': true});
    await (await x.phone()).window(room).states.firstWhere((y) => y.rows.lastOrNull?.name == 'Bob B.');
  },
  'a long window drops its far end, and pages back to it': (x) async {
    final (to, chat, texts) = (
      '@${x.ada}',
      await x.connect(x.ada),
      List.generate(maxWindowMessages + 100, (i) => '$i'),
    );
    await Future.wait(texts.map((text) => chat.send(to, text)));
    final window = await whole(chat.window(to, pageSize: 200));
    expect(window.state.texts, texts.sublist(0, maxWindowMessages));
    await window.newer();
    expect(window.state.texts, texts.sublist(100));
  },
};
