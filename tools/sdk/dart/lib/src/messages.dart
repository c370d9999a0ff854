import 'dart:convert' show utf8;

import 'generated/models.dart';
import 'model.dart';

extension MessageContent on ContentMessage {
  /// The attachments, or the single file.
  List<FileInfo> get files => attachments ?? [?file];

  /// Returns the text with the display names of mentioned users. Those that [people] lacks stay as written.
  String withCurrentNames(Map<String, Profile> people) {
    final bytes = [...utf8.encode(text ?? '')];
    for (final span in [...?mentionSpans].reversed) {
      final name = people[span.user]?.displayName ?? '';
      final end = span.offset + span.length;
      if (name.isNotEmpty && end <= bytes.length) bytes.replaceRange(span.offset, end, utf8.encode('@$name'));
    }
    return utf8.decode(bytes, allowMalformed: true);
  }
}

const _keptByTombstones = [
  'conversation', 'seq', 'ordinal', 'time', 'sender_id', 'sender', 'client_id', //
  'replies', 'last_reply', 'aside', 'apart',
];
const _replacedByEdits = [
  'text', 'file', 'location', 'kind', 'body', 'sealed', //
  'mentions', 'mention_spans', 'data', 'interrupted', 'summary', 'push',
];

void checkPositive(String name, int? value) {
  if (value != null && value < 1) throw RangeError.range(value, 1, null, name);
}

extension Folding on Message {
  int? get expiry => this is TombstoneMessage ? null : json['expires'] as int?;
  int? get threadRoot => this is ContentMessage ? json['thread'] as int? : null;
  int get replyCount => json['replies'] as int? ?? 0;
  bool get isNeverShown => aside != null || json['event_kind'] == EventKind.membersChanged;
  bool get mayBeApart => threadRoot != null && json['also_in_room'] != true && json['mention_all'] != true;

  /// The seq at which reading backwards goes on. It skips a run of records aside.
  int get seqBefore => seq - (aside ?? 1);

  /// The users whom a screen names when it shows the record.
  List<String> get userNames => [
    sender,
    if (this case EventMessage(:final members)) ...members,
    if (this case ContentMessage(:final mentionSpans?)) ...mentionSpans.map((x) => x.user),
  ];

  Message copy(Json changes) => Message.fromJson(patched(json, changes));

  Message erased({String why = TombstoneWhy.recalled, bool? expired}) => TombstoneMessage.fromJson({
    for (final key in _keptByTombstones) key: ?json[key],
    'type': 'tombstone',
    'why': why,
    'expired': ?expired,
  });

  /// Returns the message after a revision. Applying a revision again changes nothing.
  Message revised(RevisionMessage x) {
    final old = this;
    if (old is! ContentMessage || seq != x.target) return this;
    return switch (x.change) {
      RevisionKind.recall => erased(),
      RevisionKind.edit when x.seq > (old.edited ?? 0) => copy({
        for (final key in _replacedByEdits) key: x.json[key],
        'reply_to': ?x.replyTo, 'forwarded': ?x.forwarded, 'edited': x.seq,
        if (old.file != null && x.text != null) 'attachments': [json['file']], // A caption keeps the file.
      }),
      RevisionKind.react || RevisionKind.unreact => copy({
        'reactions': {...?old.reactions, ?x.reaction: x.count ?? 0}..removeWhere((_, count) => count <= 0),
      }),
      _ => this,
    };
  }

  /// Returns the poll after a vote or its end. The event's `chosen` is that of its sender.
  Message tallied(EventMessage event, String user) {
    final (old, next) = (this, event.tally);
    if (old is! ContentMessage || next == null || next.seq <= (old.tally?.seq ?? 0)) return this;
    return copy({
      'tally': patched(next.json, {if (event.sender != user) 'chosen': old.tally?.chosen}),
    });
  }

  /// Returns the root of a thread after a reply, which history may have counted already.
  Message withReply(int reply) =>
      reply > (json['last_reply'] as int? ?? 0) ? copy({'replies': replyCount + 1, 'last_reply': reply}) : this;
}
