import 'dart:io';

import 'package:parley_chat/parley_chat.dart';

Future<void> main(List<String> arguments) async {
  final [url, ...notes] = arguments;
  final store = FileStore(Directory('store'));
  final chat = await Chat.connect(url, 'ada', store, login: (_) => Credentials.password('correct horse'));
  for (final note in notes) await chat.send('@ada', note);
  final state = await chat.window('@ada').states.firstWhere((x) => !x.isLoading);
  for (final row in state.rows) {
    if (row.message case ContentMessage(:final text)) print(text);
  }
  await chat.close();
}
