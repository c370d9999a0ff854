import 'dart:convert';
import 'dart:math';

import 'hashes.dart';

List<int> _hashOfUser(String name) => blake2b(utf8.encode('user:${name.toLowerCase()}'));

/// Returns a name as nodes store it.
String userNameOf(String name) => name.replaceFirst(RegExp('^@'), '').toLowerCase();

String userIdOf(String name) => hexOf(_hashOfUser(name));

/// [to] is the id of a conversation, or "@bob" for the user's chat with bob (docs/build/clients.md, "Ids").
String conversationId(String user, String to) {
  if (!to.startsWith('@')) return to.toLowerCase();
  final [a, b] = [_hashOfUser(user), _hashOfUser(to.substring(1))]..sort((a, b) => hexOf(a).compareTo(hexOf(b)));
  return hexOf(blake2b([...utf8.encode('direct:'), ...a, ...b]));
}

String randomWord() => hexOf(List.generate(16, (_) => Random.secure().nextInt(256)));
