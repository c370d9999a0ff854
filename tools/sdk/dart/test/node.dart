// A real node for all tests, from the folder in PARLEY_BIN, and the helpers of a test.

import 'dart:async';
import 'dart:convert';
import 'dart:io';

import 'package:parley_chat/parley_chat.dart';
import 'package:parley_chat/src/ids.dart';
import 'package:parley_chat/src/model.dart';

typedef Tests = Map<String, Future<void> Function(Scene)>;

void expect(Object? actual, Object? wanted) {
  if (!isSame(actual, wanted)) throw StateError('expected $wanted, not $actual');
}

Future<void> expectFailure(String words, FutureOr<Object?> Function() call) async {
  final error = await Future.sync(call).then((_) => 'no error', onError: (Object e) => '$e');
  if (!error.contains(words)) throw StateError('expected "$words", not $error');
}

HttpClient offlineClient() =>
    HttpClient()..connectionFactory = (_, _, _) async => throw const SocketException('no network');

extension Texts on WindowState {
  List<ContentMessage> get messages => [...rows.map((x) => x.message).whereType()];
  List<String?> get texts => [for (final x in messages) x.text];
}

extension Waiting on Window {
  Future<WindowState> shows(List<String> texts) => states.firstWhere((x) => isSame(x.texts, texts));
}

class Node {
  Node._(this._process, this._ready);

  static Future<Node> start() async {
    final process = await Process.start('${Platform.environment['PARLEY_BIN']}/parleyd', ['--dev', '--fixture']);
    process.stderr.listen(stderr.add);
    final lines = process.stdout.transform(utf8.decoder).transform(const LineSplitter()).asBroadcastStream();
    return Node._(process, jsonDecode(await lines.firstWhere((x) => x.startsWith('{'))) as Json);
  }

  final Process _process;
  final Json _ready;
  final _client = HttpClient();

  String get url => _ready['url'] as String;

  Future<Json> backend(String method, String path, [Json body = const {}]) async {
    final request = await _client.openUrl(method, Uri.parse('$url/v1/$path'));
    request.headers.set('Authorization', 'Bearer ${_ready['api_key']}');
    request.headers.contentType = ContentType.json;
    final response = await (request..add(utf8.encode(jsonEncode(body)))).close();
    final text = await utf8.decodeStream(response);
    return response.statusCode < 300
        ? jsonDecode(text.isEmpty ? '{}' : text) as Json
        : throw StateError('$method $path: $text');
  }

  Future<void> stop() async {
    _client.close();
    await _process.stdin.close();
  }
}

/// Two new users, and a folder for a store.
class Scene {
  Scene(this.node);

  final Node node;
  final ada = 'a${randomWord().substring(20)}';
  final bob = 'b${randomWord().substring(20)}';
  final folder = Directory.systemTemp.createTempSync('parley-dart-');
  final _chats = <Chat>[];

  File get journal => File('${folder.path}/journal');

  Future<void> run(Future<void> Function(Scene) test) async {
    try {
      for (final user in [ada, bob]) await node.backend('POST', 'users/@$user/sessions');
      await test(this).timeout(const Duration(minutes: 2)); // Only a test that has failed reaches it.
    } finally {
      for (final chat in _chats) await chat.close();
      await folder.delete(recursive: true);
    }
  }

  Future<Chat> connect(String user, {Store store = const NoStore(), ChatOptions options = const ChatOptions()}) async {
    Future<Credentials> login(String device) async =>
        Credentials.token((await node.backend('POST', 'users/@$user/tokens', {'device': device}))['token'] as String);
    return (_chats..add(await Chat.connect(node.url, user, store, login: login, options: options))).last;
  }

  /// Opens ada's chat on the folder.
  Future<Chat> phone({bool isOffline = false, int cacheSize = 1000000}) {
    return connect(
      ada,
      store: FileStore(folder),
      options: ChatOptions(cacheSize: cacheSize, createClient: isOffline ? offlineClient : HttpClient.new),
    );
  }

  Future<String> room([Json fields = const {}]) async =>
      (await node.backend('POST', 'rooms', {
            'title': 'tea',
            'members': [ada, bob],
            ...fields,
          }))['room']
          as String;

  Future<int> write(String room, String text) async =>
      (await node.backend('POST', 'conversations/$room/messages', {'text': text}))['seq'] as int;
}
