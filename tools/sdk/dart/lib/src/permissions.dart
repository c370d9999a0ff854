import 'exceptions.dart';
import 'generated/models.dart';
import 'live.dart';
import 'rows.dart';

/// Tells whether the members of a conversation, or what they may do, must be read again.
bool mayChangeMembers(ServerFrame frame, String? id) => switch (frame) {
  ServerFrame(:final can?) => can.conversation == null || can.conversation == id,
  ServerFrame(message: EventMessage(target: null, :final conversation)) => conversation == id,
  ServerFrame(conversation: Conversation(next: _?, :final conversation)) => conversation == id,
  ServerFrame(:final watching?) => watching.conversation == id,
  ServerFrame(:final watchEnded?) => watchEnded.conversation == id,
  ServerFrame(:final change?) => change.room == id,
  _ => frame.session != null || frame.conversations?.tooOld == true,
};

/// The user's permissions in a conversation, or without one the user's rights (docs/build/clients.md).
class Permissions extends Live {
  Permissions(super.session, this._rows, this._id);

  final Rows _rows;
  final String? _id;
  final _doubt = Doubt();

  String get _key => RowKeys.can + (_id ?? '');
  List<String>? get can => _rows.get<List<Object?>>(_key)?.cast();

  @override
  bool get isStale => _doubt.isRaised;

  /// Asks again also after a push with a list, which an earlier answer could overwrite.
  @override
  void receive(ServerFrame frame) {
    if (mayChangeMembers(frame, _id)) _doubt.raise();
  }

  @override
  Future<void> refresh() => _doubt.settle(() async => _rows.put(_key, [...?await _ask()]));

  Future<List<String>?> _ask() async {
    if (_id == null) return (await session.ask('profile', {'name': session.me.user}))?.profile?.can;
    try {
      return (await session.request('members', {'room': _id, 'limit': 1})).members?.permissions;
    } on RefusedException catch (e) {
      if (e.isRetryable) rethrow;
      return e.code == 'forbidden' ? (await session.ask('get_room', {'room': _id}))?.room?.can : null;
    }
  }
}
