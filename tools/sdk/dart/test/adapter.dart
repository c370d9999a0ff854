// Lets the conformance suite drive the library (tests/clients/README.md).

import 'dart:async';
import 'dart:convert';
import 'dart:io';

import 'package:parley_chat/parley_chat.dart';

const features =
    'store views grow growing background stall surrogates can cache outbox windows life '
    'media filters presence watch';

const contentFields = ['text', 'thread', 'mentions', 'reply_to', 'poll'];

void write(Json line) => print(jsonEncode(line));

ListFilter filterOf(Json x) => ListFilter(
  hidden: x['which'] == 'hidden',
  tag: x['tag'] as String?,
  tags: [...?(x['tags'] as List<Object?>?)?.cast()],
  title: x['title'] as String? ?? '',
  unread: x['unread'] == true,
);

Json describe(WindowState state) => {
  'messages': [
    for (final x in state.rows)
      {
        ...x.message.json,
        'key': x.key,
        'name': ?x.name,
        'receipt': ?x.receipt?.name,
        'reacted': x.reacted,
        'refused': ?x.unsent?.refusal?.code,
        'avatar': ?state.people[x.message.sender]?.avatarUrl,
        if (x.message case ContentMessage(:final files) when files.isNotEmpty) ...{
          'file': files.first.name,
          'links': [
            for (final file in files) ...[?file.url, ?file.thumbnail?.url],
          ],
        },
      },
  ],
  'at_end': state.isAtEnd,
  'pins': [for (final x in state.pins.whereType<ContentMessage>()) x.text],
  'typing': state.typing,
  'can': ?state.can,
  'sealed': state.isSealed,
  'watching': ?state.watching,
};

Json describeList(ListState state) => {
  'conversations': [
    for (final x in state.conversations)
      {...x.conversation.json, 'title': x.title, 'picture': ?(x.partner?.avatarUrl ?? x.conversation.pictureUrl)},
  ],
  'totals': {
    'total': state.totals.total,
    'unread': state.totals.unread,
    'muted_unread': state.totals.mutedUnread,
    'mentions': state.totals.mentions,
    'thread_mentions': state.totals.threadMentions,
  },
};

class Adapter {
  Adapter(this.chat) {
    chat.states
        .where((x) => x.phase != ChatPhase.closed)
        .listen(
          (x) => write({
            'state': {'name': x.phase.name, 'code': ?x.error?.code},
          }),
        );
    chat.onRecord(deliver).ignore(); // The state has the reason.
  }

  final Chat chat;
  final windows = <(String, Object?), Window>{};
  final lives = <String, Future<Object>>{};
  final watches = <String, RoomWatch>{};
  var pieces = StreamController<String>();
  Completer<void>? stall;

  Future<void> deliver(Message record) async {
    if (record is! ContentMessage) return;
    await stall?.future;
    write({'message': record});
  }

  Future<Object> present(String key, Stream<Object> Function() open) => lives.putIfAbsent(key, () {
    final values = open().asBroadcastStream()..listen((x) => lives[key] = Future.value(x));
    return values.first;
  });

  Window windowOf(String to, Json x) => windows[(chat.idOf(to), x['thread'])] ??= chat.window(
    to,
    pageSize: x['size'] as int? ?? 20,
    thread: x['thread'] as int?,
    at: x['at'] as int?,
  )..states.listen((x) => write({'window': describe(x)}));

  Future<ListState> listOf(Json filter) async =>
      await present(
            'list ${jsonEncode(filter)}',
            () => chat.liveList(filterOf(filter)).states.where((x) => !x.isLoading),
          )
          as ListState;

  Future<Model?> sourceOf(String to, Json x) async {
    if (x['seq'] == null) {
      final row = (await listOf(
        {},
      )).conversations.where((y) => y.conversation.conversation == chat.idOf(to)).firstOrNull;
      return row?.partner ?? row?.conversation;
    }
    final state = windows[(chat.idOf(to), x['thread'])]?.state;
    final message = state?.rows
        .map((y) => y.message)
        .whereType<ContentMessage>()
        .where((y) => y.seq == x['seq'])
        .firstOrNull;
    if (x['avatar'] == true) return state?.people[message?.sender];
    return message?.files.elementAtOrNull(x['index'] as int? ?? 0);
  }

  Future<Iterable<Unsent>> refusedIn(String to) async =>
      (await chat.unsent.first).where((x) => x.conversation == chat.idOf(to) && x.refusal != null);

  Future<Object?> carryOut(String name, Json x) async {
    final (to, seq) = (x['to'] as String? ?? '', x['seq'] as int? ?? 0);
    final content = SendMessageBody.fromJson({for (final key in contentFields) key: ?x[key]});
    final key = '$name ${chat.idOf(to)}';
    switch (name) {
      case 'send':
        return chat.enqueue(to, content);
      case 'send_file':
        return chat.sendFile(to, [OutgoingFile.of(File(x['path'] as String))], content: content);
      case 'edit':
        return chat.edit(to, seq, content);
      case 'react':
        return chat.react(to, seq, x['reaction'] as String, on: x['on'] != false);
      case 'recall':
        return chat.recall(to, seq);
      case 'vote':
        return chat.vote(to, seq, (x['options'] as List<Object?>).cast());
      case 'retry':
        await Future.wait([for (final x in await refusedIn(to)) chat.retry(x.key)]);
      case 'outbox':
        return {'waiting': (await chat.unsent.first).where((x) => x.refusal == null).length};
      case 'close_window':
        windows.remove((chat.idOf(to), x['thread']))?.close();
      case 'read':
        return chat.markRead(to, seq);
      case 'request':
        final frame = await chat.request(RawRequest(x['name'] as String, x['fields'] as Json? ?? {}));
        return ({...frame.json}..remove('id')).values.firstOrNull;
      case 'refused':
        return {
          'messages': [
            for (final x in await refusedIn(to)) {'text': ?x.text, 'code': x.refusal?.code},
          ],
        };
      case 'discard':
        await Future.wait([for (final x in await refusedIn(to)) chat.discard(x.key)]);
      case 'view':
        return present(key, () => chat.window(to).states.skipWhile((x) => x.isLoading).map(describe));
      case 'list':
        return describeList(await listOf(x['filter'] as Json? ?? {}));
      case 'media':
        final source = await sourceOf(to, x);
        final bytes = source == null ? null : await chat.media(source, thumbnail: x['thumbnail'] == true);
        return {if (bytes != null) 'base64': base64Encode(bytes)};
      case 'presence':
        final names = (x['names'] as List<Object?>).cast<String>();
        chat.watch(names);
        final all = await present(key, () => chat.presence) as Map<String, Presence>;
        return {
          'states': {for (final name in names) name: all[name]?.state ?? PresenceState.offline},
        };
      case 'watch':
        await (watches[to] ??= chat.watchRoom(to)).accepted;
      case 'unwatch':
        watches.remove(to)?.close();
      case 'find_members':
        final page = await chat.findMembers(to, x['prefix'] as String);
        return {
          'names': [...?page.people?.map((y) => y.displayName)]..sort(),
        };
      case 'can':
        return {'can': await present(key, () => chat.can(x['to'] as String?))};
      case 'growing':
        return {
          'texts': await present(key, () => chat.growing(to).map((all) => [for (final x in all) x.text])),
        };
      case 'grow':
        return chat.grow(to, (pieces = StreamController()).stream);
      case 'piece':
        x['text'] == null ? pieces.close().ignore() : pieces.add(x['text'] as String);
      case 'background':
        chat.setBackground(x['on'] == true);
      case 'stall':
        stall?.complete();
        stall = x['on'] == true ? Completer() : null;
      case 'window':
        return describe(windowOf(to, x).state);
      case 'move':
        await switch (x['where']) {
          'older' => windowOf(to, x).older(),
          'newer' => windowOf(to, x).newer(),
          final where => windowOf(to, x).jump(where is int ? where : null),
        };
      case 'cancel':
        final unsent = windowOf(to, x).state.rows.where((row) => row.key == x['key']).firstOrNull?.unsent;
        return {'cancelled': unsent != null && await chat.cancel(unsent.key)};
      case 'network':
        chat.networkChanged();
      case 'push_token':
        chat.setPushToken(SetPushRequest(app: x['app'] as String, token: x['token'] as String));
      case 'notification':
        final place = chat.placeOf(x['payload'] as Json);
        return {'conversation': ?place?.conversation, 'seq': ?place?.seq};
    }
    return null;
  }
}

Future<void> answer(Object? id, Future<Object?>? command) async {
  Object? result;
  try {
    result = await command;
    if (result is Queued<Object?>) {
      write({'id': id, 'queued': true});
      result = await result.done;
    }
    write({'id': id, 'ok': result ?? <String, Object>{}});
  } on ParleyException catch (e) {
    if (e is ClosedException && result != null) return; // The next chat sends it.
    write({
      'id': id,
      'error': {'code': e.code, 'text': e.text},
    });
  }
}

Future<Credentials> fetchToken(String url) async {
  final client = HttpClient();
  try {
    final response = await (await client.getUrl(Uri.parse(url))).close();
    if (response.statusCode != HttpStatus.ok) throw HttpException('the backend has answered ${response.statusCode}');
    return Credentials.token(await utf8.decodeStream(response));
  } finally {
    client.close();
  }
}

Future<void> main() async {
  Adapter? adapter;
  Future<void> open(Json x) async {
    Future<Credentials> login(String device) async =>
        x['tokens'] == null ? Credentials.jwt(x['jwt'] as String) : await fetchToken('${x['tokens']}/$device');
    final store = FileStore(Directory(x['store'] as String));
    final options = ChatOptions(
      maxBacklog: x['max_backlog'] as int? ?? 0,
      mediaCacheBytes: x['media_cache_bytes'] as int? ?? const ChatOptions().mediaCacheBytes,
    );
    adapter = Adapter(
      await Chat.connect(x['url'] as String, x['user'] as String, store, login: login, options: options),
    );
  }

  write({
    'adapter': {'name': 'Dart', 'features': features.split(' ')},
  });
  await for (final text in stdin.transform(utf8.decoder).transform(const LineSplitter())) {
    final line = jsonDecode(text) as Json;
    final id = line.remove('id');
    switch (line.keys.single) {
      case 'open':
        await answer(id, open(line['open'] as Json));
      case 'close':
        await answer(id, adapter?.chat.close().then((_) => null));
      case 'logout':
        await answer(id, adapter?.chat.logout());
      case final name:
        unawaited(answer(id, adapter!.carryOut(name, line[name] as Json)));
    }
  }
  await adapter?.chat.close();
}
