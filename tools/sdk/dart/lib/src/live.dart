import 'exceptions.dart';
import 'generated/models.dart';
import 'latest.dart';
import 'session.dart';
import 'tasks.dart';

/// A part that follows the node: it takes in frames, and asks for what they do not tell.
abstract class Live {
  Live(this.session);

  final Session session;
  var _isStopped = false;

  /// [refresh] has something to ask the node. It is read whenever [Session.changed] fires.
  bool get isStale;

  void receive(ServerFrame frame) {}

  /// Asks the node for some of what is missing. It is called again after an error.
  Future<void> refresh();

  void start() {
    session.listeners.add(receive);
    session.tasks.spawn(_follow);
  }

  void stop() {
    _isStopped = true;
    session.listeners.remove(receive);
    session.changed.fire();
  }

  Future<void> _follow() async {
    var failures = 0;
    while (!_isStopped) {
      if (session.online == null || !isStale) {
        await session.changed.next();
        continue;
      }
      try {
        await refresh();
        failures = 0;
      } on ParleyException catch (e) {
        if (e is StoreException) rethrow;
        await session.backOff(failures++, e.retryAfterMs);
      }
      session.changed.fire();
    }
  }
}

/// Says that something must be asked again. A doubt that arises during the request outlasts the answer.
class Doubt {
  var _count = 1;

  bool get isRaised => _count > 0;

  void raise() => ++_count;

  Future<void> settle(Future<void> Function() ask) async {
    final asked = _count;
    await ask();
    _count -= asked;
  }
}

/// Computes a value for a screen after each change, and keeps its parts running until it or the chat ends.
class Shown<T> extends Latest<T> {
  Shown(this._session, this._parts, this._present) : super(_begin(_parts, _present)) {
    _forget = _session.tasks.onEnd(
      (_) => this
        ..update()
        ..close(),
    );
    _session.tasks.spawn(_follow);
  }

  final Session _session;
  final List<Live> _parts;
  final T Function() _present;
  void Function()? _forget;
  var isOpen = true;

  static T _begin<T>(List<Live> parts, T Function() present) {
    for (final x in parts) x.start();
    return present();
  }

  T update() => isOpen ? value = _present() : value;

  @override
  void close() {
    if (!isOpen) return;
    isOpen = false;
    _forget?.call();
    for (final x in _parts) x.stop();
    super.close();
  }

  /// A value that is costly takes at most a fifth of the isolate's time.
  Future<void> _follow() async {
    while (isOpen) {
      final begun = steadyTime();
      update();
      final (cost, changed) = (steadyTime() - begun, _session.changed.next());
      if (cost > 1) await _session.tasks.delay(4 * cost);
      await changed;
    }
  }
}
