import 'dart:collection';
import 'dart:math';

import 'generated/limits.dart';
import 'generated/models.dart';
import 'live.dart';
import 'messages.dart';
import 'push_token.dart';
import 'rows.dart';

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
  final _wanted = <String, Place>{}; // With a place that names each user.
  final _expected = <String>{}; // New senders, whose profiles the node is about to push.
  final _pushed = <String, Profile>{}; // They are stored only when they are shown.

  @override
  bool get isStale => _wanted.isNotEmpty;

  /// Returns the known profiles of the users whom [records] of a conversation name, and of these [members].
  Map<String, Profile> show(String id, Iterable<Message> records, List<String> members) {
    final places = _placesOf(id, records, members)..forEach(_want);
    return UnmodifiableMapView({
      for (final name in places.keys)
        if (_profiles[name] case final x?) name: session.withLinks(x, Profile.fromJson),
    });
  }

  void doubt(String id, Iterable<Message> records, List<String> members) => _placesOf(id, records, members)
    ..keys.forEach(_pushed.remove)
    ..removeWhere((name, _) => !_profiles.containsKey(name))
    ..forEach(_want);

  void keepOnly(Set<String> names) {
    _shown.retainAll(names);
    _wanted.removeWhere((name, _) => !names.contains(name));
    _profiles.keys.where((x) => !names.contains(x)).toList().forEach(_forget);
  }

  /// The profiles that this connection has brought count as old.
  void doubtAll() {
    _shown.clear();
    _pushed.clear();
  }

  /// Returns the names of the stored profiles that nothing has shown on this connection.
  List<String> unconfirmed() => [..._profiles.keys.where((x) => !_shown.contains(x))];

  /// Takes the answer to a request for these stored profiles.
  void confirm(Iterable<String> names, List<Profile> found) {
    final byName = {for (final x in found) x.name: x};
    for (final name in names.where((x) => _profiles.containsKey(x) && !_shown.contains(x))) {
      byName.containsKey(name) ? _put(byName[name]!) : _forget(name);
    }
  }

  void clear() {
    _profiles.clear();
    _forgetConnection();
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session != null || frame.presenceForgotten != null) _forgetConnection();
    if (frame.message?.sender case final name? when !_shown.contains(name) && !_pushed.containsKey(name)) {
      if (session.offers('compact')) _expected.add(name);
    }
    if (frame.people case final page? when frame.id == null) {
      page.people.forEach(_takePushed);
      page.closed?.forEach(_forgetUser);
    }
    frame.watched?.people?.forEach(_takePushed);
    if (frame.profile case final x? when _profiles.containsKey(x.name)) _put(x);
  }

  @override
  Future<void> refresh() async {
    if (_wanted.keys.where(_expected.remove).toList().isNotEmpty) await session.tasks.delay(profilePatience);
    if (_wanted.isEmpty) return _prune();
    final hasBatches = session.offers('apps');
    final names = _wanted.keys.take(hasBatches ? profilesPerRequest : 1).toSet();
    final answer = await (hasBatches
        ? session.ask('people', {'names': names})
        : session.ask('profile', {'name': names.first}));
    _take([...?answer?.people?.people, ?answer?.profile]);
    for (final name in names) {
      if (_wanted[name] case final place? when hasBatches) _take(await _readPage(place) ?? []);
      if (_wanted.remove(name) != null) _forget(name);
    }
    _prune();
  }

  void _forgetConnection() {
    _shown.clear();
    _expected.clear();
    _pushed.clear();
  }

  void _takePushed(Profile x) {
    _expected.remove(x.name);
    _wanted.remove(x.name);
    if (_shown.contains(x.name)) return _put(x);
    if (_profiles.containsKey(x.name)) _put(x);
    _pushed[x.name] = x;
    if (_pushed.length > maxCachedProfiles) _pushed.remove(_pushed.keys.first);
  }

  void _forgetUser(String id) {
    _pushed.removeWhere((_, x) => x.userId == id);
    [
      for (final x in _profiles.values)
        if (x.userId == id) x.name,
    ].forEach(_forget);
  }

  void _prune() {
    final surplus = max(0, _profiles.length - maxCachedProfiles);
    _profiles.keys.where((x) => !_shown.contains(x)).take(surplus).toList().forEach(_forget);
  }

  /// A confined user gets most profiles only with a page that names them.
  Future<List<Profile>?> _readPage(Place place) async {
    final (conversation: id, :seq) = place;
    const fields = {
      'with': ['people'],
      'limit': cachedPage,
    };
    if (seq == null) return (await session.ask('members', {...fields, 'room': id}))?.members?.people;
    return (await session.history(id, {...fields, 'from': seq, 'shared': true}))?.people;
  }

  Map<String, Place> _placesOf(String id, Iterable<Message> records, List<String> members) => {
    for (final name in members) name: (conversation: id, seq: null),
    for (final x in records)
      for (final name in x.userNames) name: (conversation: id, seq: x.seq > 0 ? x.seq : null),
  };

  void _want(String name, Place place) {
    if (!_shown.add(name) || !_userName.hasMatch(name)) return;
    if (_pushed.remove(name) case final x?) return _put(x);
    _wanted[name] = place;
    session.changed.fire();
  }

  void _take(List<Profile> found) => found.where((x) => _wanted.remove(x.name) != null).forEach(_put);

  void _put(Profile x) => _rows.put(RowKeys.profile + x.name, _profiles[x.name] = x);

  void _forget(String name) {
    _profiles.remove(name);
    _rows.delete(RowKeys.profile + name);
  }
}
