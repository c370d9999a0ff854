import 'dart:math';

import 'generated/limits.dart';
import 'generated/models.dart';
import 'live.dart';
import 'messages.dart';
import 'people.dart';
import 'rows.dart';

/// In microseconds. No cached record may name an erased user, so all profiles are checked at this interval.
const _checkEvery = 86400000000;

/// Finds the stored profiles of users whose accounts were closed while the device was away.
class ProfileCheck extends Live {
  ProfileCheck(super.session, this._rows, this._people);

  final Rows _rows;
  final People _people;
  var _lastClosing = 0; // The time of the latest record that names a closed account.

  int get _checkedAt => _rows.get(RowKeys.profilesChecked) ?? 0;

  @override
  bool get isStale => session.offers('apps') && session.now() - _checkedAt > _checkEvery;

  @override
  void receive(ServerFrame frame) {
    for (final x in [?frame.message, ...?frame.history?.messages]) {
      if (!x.userNames.contains('(deleted)') || x.time <= max(_checkedAt, _lastClosing)) continue;
      _lastClosing = x.time;
      _people.doubtAll();
      _rows.delete(RowKeys.profilesChecked);
    }
  }

  @override
  Future<void> refresh() async {
    final (time, closing, names) = (session.now(), _lastClosing, _people.unconfirmed());
    for (var from = 0; from < names.length; from += page) {
      final some = names.skip(from).take(page);
      if ((await session.ask('people', {'names': some}))?.people case final x?) _people.confirm(some, x.people);
    }
    if (_lastClosing == closing) _rows.put(RowKeys.profilesChecked, time);
  }
}
