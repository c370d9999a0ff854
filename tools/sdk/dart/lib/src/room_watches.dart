import 'cache.dart';
import 'connection.dart';
import 'exceptions.dart';
import 'generated/models.dart';
import 'live.dart';
import 'model.dart';

/// The state of one room's watch.
class WatchState {
  var users = 0;

  /// The node's last word. It stays while there is no connection.
  Watching? now;
  RefusedException? error;
  var isAsked = false; // On this connection.
}

/// A watch of a room, which lasts until [close].
final class RoomWatch {
  RoomWatch._(this._watches, this._id, this._state);

  final RoomWatches _watches;
  final String _id;
  final WatchState _state;
  var _isClosed = false;

  /// Completes when the node has accepted the watch, and throws if it refuses. Nobody need wait.
  Future<Watching> get accepted => _watches.session.tasks(() async {
    await _watches.session.changed.until(() => _isClosed || (_state.now ?? _state.error) != null);
    return _state.now ?? (throw _state.error ?? const ClosedException('closed', 'the watch has ended'));
  });

  void close() {
    if (_isClosed) return;
    _isClosed = true;
    _watches._release(_id);
  }
}

/// Keeps rooms watched on each connection (docs/build/clients.md, "Watched rooms").
class RoomWatches extends Live {
  RoomWatches(super.session, this._cache);

  final Cache _cache;
  final _all = <String, WatchState>{};

  WatchState? operator [](String id) => _all[id];

  @override
  bool get isStale => _all.values.any((x) => !x.isAsked);

  RoomWatch open(String id) {
    final state = _all[id] ??= WatchState();
    ++state.users;
    _retry(state);
    session.changed.fire();
    return RoomWatch._(this, id, state);
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session != null) _all.values.forEach((x) => x.isAsked = false);
    if (frame.watching case final x? when _all.containsKey(x.conversation)) {
      _all[x.conversation]!
        ..now = x
        ..error = null;
      _cache.receiveWatching(x);
    }
    if (frame.watched case final x? when _isStreamed(x.conversation)) {
      _cache.of(x.conversation).receiveWatched(x.messages);
    }
    if (frame.watchGap case final x? when _isStreamed(x.conversation)) _cache.of(x.conversation).restartStream(x.to);
    if (frame.watchEnded case final x?) _fail(x.conversation, refusalOf(ServerFrame.fromJson(x.json))!);
    if (frame.viewers case final x?) _update(x.conversation, {'viewers': x.count});
    if (frame.memberChanges case final x?) _update(x.conversation, {'members': x.total});
    // The user has joined a room that could not be watched before.
    if (frame.conversation case Conversation(:final conversation, next: _?, lastSeq: 0)) _retry(_all[conversation]);
  }

  @override
  Future<void> refresh() async {
    final MapEntry(key: id, value: state) = _all.entries.firstWhere((x) => !x.value.isAsked);
    state.isAsked = true;
    try {
      if (!session.offers('channels')) throw const RefusedException('unsupported', 'the node lacks channels');
      await session.request('watch', {'conversation': id});
    } on ParleyException catch (e) {
      if (e is RefusedException && !e.isRetryable) return _fail(id, e);
      state.isAsked = false;
      if (_all[id] == state) _all[id] = _all.remove(id)!; // The other rooms go first.
      rethrow;
    }
  }

  bool _isStreamed(String id) => _all[id]?.now?.member == false;

  void _retry(WatchState? state) {
    if (state?.error == null) return;
    state!
      ..error = null
      ..isAsked = false;
  }

  void _update(String id, Json changes) {
    if (_all[id] case WatchState(:final now?) && final state) state.now = Watching.fromJson(patched(now.json, changes));
  }

  void _fail(String id, RefusedException error) {
    if (_isStreamed(id)) _cache.remove(id); // Nothing would tell of a recall any more.
    _all[id]
      ?..now = null
      ..error = error;
  }

  void _release(String id) {
    if (--_all[id]!.users == 0) {
      if (_isStreamed(id)) _cache.remove(id);
      _all.remove(id);
      if (session.offers('channels')) session.online?.request('unwatch', {'conversation': id}).ignore();
    }
    session.changed.fire();
  }
}
