import 'dart:math';

import 'generated/limits.dart';
import 'generated/models.dart';
import 'live.dart';
import 'model.dart';
import 'permissions.dart';
import 'rows.dart';
import 'tasks.dart';
import 'window_state.dart';

/// The cursors of the furthest other member, and a setting of the room.
extension type Marks(Json json) {
  Marks.of(Rows rows, String id) : this(rows.get(RowKeys.members + id) ?? {});

  int get delivered => json['delivered'] as int? ?? 0;
  int get read => json['read'] as int? ?? 0;
  bool get keepsThreadsApart => json['threadsApart'] == true;

  ReceiptState? receiptOf(Message x, String user) {
    if (x is! ContentMessage || x.sender != user || x.seq == 0) return null;
    if (x.seq <= read) return ReceiptState.read;
    return x.seq <= delivered ? ReceiptState.delivered : ReceiptState.sent;
  }
}

/// Follows the receipts and the typing of a conversation's other members.
class Members extends Live {
  Members(super.session, this._rows, this._id);

  final Rows _rows;
  final String _id;
  final _doubt = Doubt();
  final _names = <String, String>{}; // By the users' ids.
  final _cursors = <String, ({int delivered, int read})>{};
  final _typingUntil = <String, int>{};

  Marks get marks => Marks.of(_rows, _id);

  @override
  bool get isStale => _doubt.isRaised;

  List<String> typing() {
    _typingUntil.removeWhere((user, until) => until <= steadyTime() || user == session.me.id);
    return [for (final user in _typingUntil.keys) ?_names[user]];
  }

  @override
  void receive(ServerFrame frame) {
    if (mayChangeMembers(frame, _id)) _doubt.raise();
    if (frame.receipt case final x? when x.conversation == _id) _raise(x.userId, x.delivered, x.read);
    if (frame.typing case final x? when x.conversation == _id) {
      _typingUntil[x.userId] = steadyTime() + typingLasts;
      if (x.name case final name?) _names[x.userId] = name;
    }
    if (frame.message ?? frame.live case final ContentMessage x when x.conversation == _id) {
      _typingUntil.remove(x.senderId);
      // Writing counts as reading.
      final reads = x.apart != true && x.keepsUnread != true;
      if (reads && _names.containsKey(x.senderId)) _raise(x.senderId, x.seq, x.seq);
    }
  }

  @override
  Future<void> refresh() => _doubt.settle(() async {
    final found = (await session.ask('members', {'room': _id, 'limit': maxMembersWithReceipts}))?.members;
    _names.clear();
    if (found != null) {
      for (final x in found.members) {
        _names[x.userId] = x.name;
        _raise(x.userId, x.delivered, x.read);
      }
      if (found.next == null) _dropFormerMembers();
    }
    if (session.offers('additions') && (found == null || found.type != null)) {
      _change({
        'threadsApart': (await session.ask('get_room', {'room': _id}))?.room?.threadsApart,
      });
    }
  });

  void _raise(String user, int delivered, int read) {
    if (user == session.me.id) return;
    final known = _cursors[user] ?? (delivered: 0, read: 0);
    _cursors[user] = (delivered: max(known.delivered, delivered), read: max(known.read, read));
    _change({'delivered': max(marks.delivered, delivered), 'read': max(marks.read, read)});
  }

  /// Only current members count, as on a new device.
  void _dropFormerMembers() {
    _cursors.removeWhere((user, _) => !_names.containsKey(user));
    final all = _cursors.values;
    _change({
      'delivered': all.map((x) => x.delivered).fold<int>(0, max),
      'read': all.map((x) => x.read).fold<int>(0, max),
    });
  }

  void _change(Json changes) => _rows.put(RowKeys.members + _id, patched(marks.json, changes));
}
