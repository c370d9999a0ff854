import 'exceptions.dart';
import 'generated/models.dart';
import 'live.dart';
import 'model.dart';
import 'rows.dart';

/// The conversation to which a push leads, and the message if it names one.
typedef Place = ({String conversation, int? seq});

Place? placeIn(Map<Object?, Object?> payload, String user) {
  final id = payload['conversation'];
  if (payload['user'] != user || id is! String || !RegExp(r'^(?!0+$)[0-9a-f]{32}$').hasMatch(id)) return null;
  final seq = num.tryParse('${payload['seq']}') ?? 0;
  return (conversation: id, seq: seq.isFinite && seq >= 1 ? seq.toInt() : null);
}

/// Registers the device's push tokens at each start, for each new token of the device, and after a restore.
class PushToken extends Live {
  PushToken(super.session, this._rows) : _requests = _rows.get(RowKeys.push) ?? {};

  RefusedException? refusal;
  final Rows _rows;
  final Json _requests; // An iPhone may have a second token for calls.
  final _doubt = Doubt();
  var _login = '';

  @override
  bool get isStale => _requests.isNotEmpty && _doubt.isRaised;

  Future<void> set(SetPushRequest request) {
    if ((request.json['app'] ?? '') == '') _requests.clear();
    _requests.removeWhere((_, x) => ((x as Json)['app'] ?? '') == '');
    _requests[request.voip == true ? 'calls' : 'messages'] = request.json;
    _rows.put(RowKeys.push, _requests);
    _doubt.raise();
    session.changed.fire();
    return _rows.commit();
  }

  @override
  void receive(ServerFrame frame) {
    if (frame.session == null) return;
    final next = session.me.devices.first + session.me.token + session.me.incarnation;
    if (next != _login || refusal != null) _doubt.raise();
    _login = next;
  }

  @override
  Future<void> refresh() => _doubt.settle(() async {
    refusal = null;
    for (final fields in _requests.values.toList()) {
      try {
        await session.request('set_push', fields as Json);
      } on RefusedException catch (e) {
        if (e.isRetryable) rethrow;
        refusal = e;
      }
    }
  });
}
