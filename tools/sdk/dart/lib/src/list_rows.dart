import 'dart:math';

import 'entry.dart';
import 'generated/models.dart';
import 'messages.dart';
import 'model.dart';
import 'timeline.dart';

/// Returns the empty row of the direct chat that [entry] begins, or null if it is not addressed to a name.
Conversation? newChat(Entry entry) {
  final to = entry.unsent.fields['to'] as String? ?? '';
  if (!to.startsWith('@')) return null;
  return Conversation(
    conversation: entry.conversation,
    kind: 'direct',
    title: to.substring(1).toLowerCase(),
    head: 0,
    read: 0,
    unread: 0,
    firstSeq: 1,
    lastSeq: 0,
    mentions: 0,
    active: 0,
    pinned: false,
    mutedUntil: 0,
    hidden: false,
  );
}

/// The changes of a row of the list. They use no clock and no network.
extension Listing on Conversation {
  String? get partner => kind == 'direct' ? title : null;

  Conversation copy(Json changes) => Conversation.fromJson(patched(json, changes));

  /// Only a message can be `last`. The node reports no erasure after the user has left, so such a row has none.
  Conversation showing(Message? x) => copy({'last': x is ContentMessage && lastSeq == 0 ? x.json : null});

  /// Only a message of the timeline moves a row.
  Conversation sortedAt(int time) => sortTime == null ? this : copy({'sort_time': max(sortTime!, time)});

  /// Applies an edit, a recall or the tombstone of `last`.
  Conversation revisedBy(Message record) => switch (record) {
    RevisionMessage(reaction: null) when record.target == last?.seq => showing(last?.revised(record)),
    TombstoneMessage() when record.seq == last?.seq => showing(null),
    _ => this,
  };

  /// Applies the record after `head`.
  Conversation followedBy(Message record, String user) {
    var row = copy({'head': record.seq, if (record.aside == null) 'active': record.time});
    if (record.apart == true || record is! ContentMessage && record is! RevisionMessage) return row;
    if (record is ContentMessage) row = row.showing(record).sortedAt(record.time);
    if (record.sender == user) {
      if (record is ContentMessage) row = row.copy({'hidden': false});
      return record.keepsUnread == true ? row : row.copy({'read': record.seq, 'unread': 0, 'mentions': 0});
    }
    if (record is! ContentMessage || record.seq <= read) return row;
    final isMention = record.mentionAll == true || record.mentions?.contains(user) == true;
    return row.copy({'unread': unread + 1, if (isMention) 'mentions': mentions + 1});
  }

  /// Estimates the counts after a read mark. Each seq that [tail] lacks counts as a message.
  Conversation readUpTo(int seq, Timeline tail, String user) {
    final unknown = max<int>(0, tail.from - 1 - seq) + max<int>(0, head - max(seq, tail.head));
    final later = tail.shown().whereType<ContentMessage>().where((x) => x.seq > seq && x.sender != user);
    final left = min(unread, unknown + later.length);
    return copy({'read': min(seq, head), 'unread': left, 'mentions': min(mentions, left)});
  }
}
