/// A closed account has a name of another form, for which the node would refuse a whole request.
final _userName = RegExp(r'^[a-z0-9._-]+$');

extension Naming on Profile {
  String get shownName => displayName.isEmpty ? name : displayName;
}

/// Keeps profiles, and renews each once on a connection on which it is shown.
class People extends Live {
  People(super.session, this._rows) : _profiles = _rows.load(RowKeys.profile, Profile.fromJson);

  final Rows _rows;
  final Map<String, Profile> _profiles;
  final _shown = <String>{}; // On this connection.
  final _wanted = <String>{};

  @override
  bool get isStale => _wanted.isNotEmpty;

  /// Returns the known profiles among these.
  Map<String, Profile> show(Iterable<String> names) {
    for (final name in names) {
      if (_shown.add(name) && _userName.hasMatch(name) && _wanted.add(name)) session.changed.fire();
    }
    return UnmodifiableMapView({for (final name in names) name: ?_profiles[name]});
  }

  void doubt(List<String> names) => show(names.where(_profiles.containsKey));

  void clear() {
    _profiles.clear();
    _shown.clear();
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session != null) _shown.clear();
    if (frame.profile case final x? when _profiles.containsKey(x.name)) _put(x);
  }

  @override
  Future<void> refresh() async {
    final hasBatches = session.offers('apps');
    final names = _wanted.take(hasBatches ? profilesPerRequest : 1).toSet();
    final answer = await (hasBatches ? session.ask('people', {'names': names}) : session.ask('profile', {'name': names.first}));
    final found = [...?answer?.people?.people, ?answer?.profile]..forEach(_put);
    _wanted.removeAll(names);
    names.difference({for (final x in found) x.name}).forEach(_forget);
    final surplus = max(0, _profiles.length - maxCachedProfiles);
    _profiles.keys.where((x) => !_shown.contains(x)).take(surplus).toList().forEach(_forget);
  }

  void _put(Profile x) => _rows.put(RowKeys.profile + x.name, _profiles[x.name] = x);

  void _forget(String name) {
    _profiles.remove(name);
    _rows.delete(RowKeys.profile + name);
  }
}
