import 'package:parley_chat/flutter.dart';
import 'package:parley_chat/src/generated/limits.dart';
import 'package:parley_chat/src/model.dart';

import 'node.dart';

Future<void> listsLast(Chat chat, String? text) =>
    chat.conversations.firstWhere((x) => x.isNotEmpty && x.single.conversation.last?.json['text'] == text);

final Tests outboxTests = {
  'a vote shows at once, survives a restart, and keeps its place': (x) async {
    final (room, bob) = (await x.room(), await x.connect(x.bob));
    final poll = SendMessageBody(
      text: 'Lunch?',
      poll: PollInput(options: ['pizza', 'ramen']),
    );
    final seq = (await (await bob.enqueue(room, poll)).done).seq;
    expect((await (await bob.vote(room, seq, [0])).done).counts, [1, 0]);
    var chat = await x.phone();
    await chat.window(room).shows(['Lunch?']);
    await chat.close();
    chat = await x.phone(isOffline: true);
    for (final option in [0, 1]) await chat.vote(room, seq, [option]);
    final tally = chat.window(room).state.messages.single.tally!;
    expect('${tally.counts} ${tally.chosen} ${tally.voters}', '[1, 1] [1] 2');
    await chat.close();
    expect((await (await x.phone()).send(room, 'after the votes')).seq, seq + 4);
    await bob.window(room).states.firstWhere((y) => isSame(y.messages.firstOrNull?.tally?.counts, [1, 1]));
  },
  'a refused message is retried after later ones, under its key': (x) async {
    final (to, chat) = ('@late-${x.bob}', await x.phone());
    final window = chat.window(to);
    await chat.enqueue(to, SendMessageBody(text: 'first'));
    final row = (await window.states.firstWhere((y) => y.rows.firstOrNull?.unsent?.refusal != null)).rows.single;
    await x.node.backend('POST', 'users/$to/sessions');
    await chat.send(to, 'second');
    expect([await chat.retry(row.unsent!.key), await chat.retry(row.unsent!.key)], [true, false]);
    final state = await window.states.firstWhere((y) => y.rows.lastOrNull?.message.seq == 2);
    expect(state.texts, ['second', 'first']);
    expect(state.rows.last.key, row.key);
  },
  'the list shows a waiting edit and a waiting recall': (x) async {
    var chat = await x.phone();
    final sent = await chat.send('@${x.bob}', 'needle');
    await chat.window(sent.conversation).states.firstWhere((y) => y.rows.firstOrNull?.message.ordinal == 1);
    await listsLast(chat, 'needle');
    await chat.close();
    chat = await x.phone(isOffline: true);
    await chat.edit(sent.conversation, sent.seq, SendMessageBody(text: 'edited'));
    await listsLast(chat, 'edited');
    await chat.recall(sent.conversation, sent.seq);
    await listsLast(chat, null);
  },
  'a full outbox refuses further entries': (x) async {
    final chat = await x.connect(x.ada, options: const ChatOptions(createClient: offlineClient));
    for (var i = 0; i < maxOutbox; ++i) await chat.enqueue('@${x.bob}', SendMessageBody(text: '$i'));
    await expectFailure('outbox_full', () => chat.vote('@${x.bob}', 1, [0]));
  },
};
