import 'dart:async';
import 'dart:math';

import 'exceptions.dart';

final _clock = Stopwatch()..start();
final _random = Random();

/// Returns milliseconds by a clock that nobody can set.
int steadyTime() => _clock.elapsedMilliseconds;

/// Half of the pause is random, because thousands of clients lose their node at once.
int backoff(int failures, {bool inBackground = false}) {
  final half = min(inBackground ? 150000 : 2500, 50 << min(failures, 12));
  return half + _random.nextInt(half);
}

/// Wakes all tasks that are waiting at this moment, unless the chat has ended.
class Wakeup {
  Wakeup(this._tasks);

  final Tasks _tasks;
  var _waiting = <Completer<void>>{};

  void fire() {
    if (_waiting.isEmpty || _tasks.error != null) return;
    final woken = _waiting;
    _waiting = {};
    for (final x in woken) x.complete();
  }

  Future<void> next([int? timeoutMs]) async {
    final woken = Completer<void>();
    _waiting.add(woken);
    final stop = timeoutMs == null
        ? null
        : _tasks.after(timeoutMs, () {
            if (_waiting.remove(woken)) woken.complete();
          });
    await woken.future;
    stop?.call();
  }

  Future<void> until(bool Function() holds) async {
    while (!holds()) await next();
  }
}

/// The tasks of one chat. A future cannot be cancelled, so after the end each task rests for ever in its next wait.
class Tasks {
  /// The reason why the chat has ended.
  ParleyException? error;
  final _endings = <Object, void Function(ParleyException)>{};

  /// Calls [action] when the chat ends or has ended. The result takes that back.
  void Function() onEnd(void Function(ParleyException) action) {
    final key = Object();
    if (error case final error?) {
      action(error);
    } else {
      _endings[key] = action;
    }
    return () => _endings.remove(key);
  }

  /// Starts a timer that ends with the chat. The result cancels it.
  void Function() after(int ms, void Function() action) {
    late final void Function() forget;
    final timer = Timer(Duration(milliseconds: ms), () {
      forget();
      action();
    });
    forget = onEnd((_) => timer.cancel());
    return () {
      forget();
      timer.cancel();
    };
  }

  Future<void> delay(int ms) => Wakeup(this).next(ms);

  /// Runs [task] after the present step. Its failure ends the chat.
  void spawn(FutureOr<void> Function() task) => scheduleMicrotask(() async {
    try {
      if (error == null) await task();
    } catch (e, stack) {
      end(
        e is ClosedException || e is StoreException
            ? e as ParleyException
            : ClosedException('failed', 'the chat has failed: $e\n$stack'),
      );
    }
  });

  /// Begins [task] at once and awaits it, or throws [error] if the chat ends first.
  Future<T> call<T>(FutureOr<T> Function() task) async {
    if (error case final error?) throw error;
    final ended = Completer<T>();
    final forget = onEnd(ended.completeError);
    try {
      return await Future.any([ended.future, Future.sync(task)]);
    } finally {
      forget();
    }
  }

  void end(ParleyException reason) {
    if (error != null) return;
    error = reason;
    for (final action in _endings.values.toList()) action(reason);
    _endings.clear();
  }
}
