import 'dart:collection';

import 'generated/models.dart';
import 'live.dart';

/// A node lets a connection watch so many users.
const _maxWatched = 256;

/// Follows the presence of the users whom the app watches (docs/build/presence.md).
class Presences extends Live {
  Presences(super.session);

  final _watched = <String>{};
  final _due = <String>{}; // The node does not know yet whether these are watched.
  final _known = <String, Presence>{};

  /// Without a connection nothing is known.
  Map<String, Presence> get all => UnmodifiableMapView(session.online == null ? {} : {..._known});

  @override
  bool get isStale => _due.isNotEmpty;

  void watch(Set<String> names) {
    RangeError.checkValueInInterval(_watched.union(names).length, 0, _maxWatched, 'the number of watched users');
    _due.addAll(names.where(_watched.add));
    session.changed.fire();
  }

  void unwatch(Set<String> names) {
    _due.addAll(names.where(_watched.remove));
    names.forEach(_known.remove);
    session.changed.fire();
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session != null || frame.presenceForgotten != null) {
      _known.clear();
      _due
        ..clear()
        ..addAll(_watched);
    }
    for (final x in [?frame.presence, ...?frame.presences?.presences]) {
      if (_watched.contains(x.name)) _known[x.name] = x;
    }
  }

  @override
  Future<void> refresh() async {
    // Ended watches go first, because a connection has a limited number.
    final ended = _due.difference(_watched);
    final names = {...(ended.isEmpty ? _due : ended).take(_maxWatched)};
    _due.removeAll(names);
    try {
      await _ask(names, ended.isEmpty ? PresenceWish.watch : PresenceWish.unwatch);
    } catch (_) {
      _due.addAll(names);
      rethrow;
    }
  }

  /// The node refuses a whole request for one bad name.
  Future<void> _ask(Set<String> names, String wish) async {
    if (await session.ask('ask_presence', {'names': names, 'wish': wish}) != null || names.length == 1) return;
    for (final name in names) await _ask({name}, wish);
  }
}
