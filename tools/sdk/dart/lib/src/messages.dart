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
  List<String> get reacted => switch (this) {
    ContentMessage(:final ownReactions?, :final reactions?) => [...ownReactions.where(reactions.containsKey)],
    _ => const [],
  };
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

  Message withOwnReactions(Iterable<String> names) =>
      this is ContentMessage ? copy({'own_reactions': names.isEmpty ? null : names.toList()}) : this;

  /// Notes a revision by the user, if it is a reaction.
  Message withOwnReaction(RevisionMessage x) => switch (x.change) {
    RevisionKind.react => withOwnReactions({...reacted, ?x.reaction}),
    RevisionKind.unreact => withOwnReactions(reacted.where((y) => y != x.reaction)),
    _ => this,
  };

  /// Returns the poll after a vote or its end. The tally's `chosen` is that of the voter.
  Message tallied(Tally? next, {required bool isOwn}) {
    final old = this;
    if (old is! ContentMessage || next == null || next.seq <= (old.tally?.seq ?? 0)) return this;
    return copy({
      'tally': patched(next.json, {if (!isOwn) 'chosen': old.tally?.chosen}),
    });
  }

  /// Returns the poll as it will be once the node has the user's vote.
  Message voted(List<int> options) {
    final old = this;
    if (old is! ContentMessage || old.poll == null || old.tally?.ended == true) return this;
    final (tally, before) = (old.tally, old.tally?.chosen ?? []);
    int gain(bool Function(List<int>) counts) => (counts(options) ? 1 : 0) - (counts(before) ? 1 : 0);
    final counts = tally?.counts ?? List.filled(old.poll!.options.length, 0);
    final next = Tally(
      counts: [for (final (i, count) in counts.indexed) count + gain((x) => x.contains(i))],
      voters: (tally?.voters ?? 0) + gain((x) => x.isNotEmpty),
      seq: tally?.seq ?? 0,
      chosen: options.isEmpty ? null : ({...options}.toList()..sort()),
    );
    return copy({'tally': next.json});
  }

  /// Returns the root of a thread after a reply, which history may have counted already.
  Message withReply(int reply) =>
      reply > (json['last_reply'] as int? ?? 0) ? copy({'replies': replyCount + 1, 'last_reply': reply}) : this;
}

extension Drafting on RevisionMessage {
  /// Returns the record that the node will make of a waiting revision of [target].
  RevisionMessage after(ContentMessage target) {
    final others = (target.reactions?[reaction] ?? 0) - (target.reacted.contains(reaction) ? 1 : 0);
    final count = others + (change == RevisionKind.react ? 1 : 0);
    return RevisionMessage.fromJson({...json, 'seq': (target.edited ?? target.seq) + 1, 'count': count});
  }
}
