import 'dart:collection';

import 'generated/models.dart';
import 'live.dart';

/// A node lets a connection watch so many users.
const _maxWatched = 256;

/// Follows the presence of the users whom the app watches (docs/build/presence.md).
class Presences extends Live {
  Presences(super.session);

  final _watched = <String>{};
  final _unasked = <String>{}; // On this connection.
  final _known = <String, Presence>{};

  /// Without a connection nothing is known.
  Map<String, Presence> get all => UnmodifiableMapView(session.online == null ? {} : {..._known});

  @override
  bool get isStale => _unasked.isNotEmpty;

  void watch(Set<String> names) {
    RangeError.checkValueInInterval(_watched.union(names).length, 0, _maxWatched, 'the number of watched users');
    _unasked.addAll(names.where(_watched.add));
    session.changed.fire();
  }

  void unwatch(Set<String> names) {
    _watched.removeAll(names);
    _unasked.removeAll(names);
    names.forEach(_known.remove);
    session.online?.request('ask_presence', {'names': names, 'wish': PresenceWish.unwatch}).ignore();
    session.changed.fire();
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session != null || frame.presenceForgotten != null) {
      _known.clear();
      _unasked.addAll(_watched);
    }
    for (final x in [?frame.presence, ...?frame.presences?.presences]) {
      if (_watched.contains(x.name)) _known[x.name] = x;
    }
  }

  @override
  Future<void> refresh() async {
    final names = {..._unasked};
    _unasked.clear();
    try {
      await session.ask('ask_presence', {'names': names, 'wish': PresenceWish.watch});
    } catch (_) {
      _unasked.addAll(names.intersection(_watched));
      rethrow;
    }
  }
}
