// Runs the tests of what the conformance suite does not reach. An argument chooses them by their claims.

import 'dart:io';

import 'chat_tests.dart';
import 'node.dart';
import 'outbox_tests.dart';
import 'screen_tests.dart';
import 'store_tests.dart';
import 'vector_tests.dart';
import 'window_tests.dart';

Future<void> main(List<String> arguments) async {
  final all = {...storeTests, ...chatTests, ...outboxTests, ...windowTests, ...screenTests, ...vectorTests}
    ..removeWhere((claim, _) => !arguments.every(claim.contains));
  final node = await Node.start();
  var failed = 0;
  for (final MapEntry(key: claim, value: test) in all.entries) {
    try {
      await Scene(node).run(test);
    } catch (e, stack) {
      print('FAILED: $claim\n$e\n$stack');
      ++failed;
    }
  }
  await node.stop();
  print('${all.length - failed} passed, $failed failed');
  if (failed > 0 || all.isEmpty) exit(1);
}
