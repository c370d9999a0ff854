import 'dart:async';

import 'exceptions.dart';
import 'generated/limits.dart';
import 'http.dart';
import 'rows.dart';
import 'session.dart';

/// Revokes the tokens of devices that have logged out, also after a restart.
class Logout {
  Logout(this._session, this._rows);

  final Session _session;
  final Rows _rows;

  /// Leaves nothing in the store but the tokens that are to be revoked.
  void forget() {
    final me = _session.me;
    _rows.deleteWhere((key) => !key.startsWith(RowKeys.revoke));
    if (me.token.isNotEmpty) _rows.put(RowKeys.revoke + me.word, me.key);
    _rows.onlyDeletes = true;
  }

  /// Tries each token once. Returns whether none is left.
  Future<bool> revoke() async {
    for (final MapEntry(key: word, value: key) in _rows.load(RowKeys.revoke, (String x) => x).entries) {
      final http = Http(_session);
      final timer = Timer(const Duration(milliseconds: logoutTimeout), http.close);
      try {
        await http.send(key, 'DELETE', 'sessions/current');
      } on ParleyException catch (e) {
        if (e.isRetryable || e is NetworkException) return false;
      } finally {
        timer.cancel();
        http.close();
      }
      _rows.delete(RowKeys.revoke + word);
      await _rows.commit();
    }
    return true;
  }

  Future<void> keepRevoking() async {
    for (var failures = 0; !await revoke(); ++failures) await _session.backOff(failures);
  }
}
