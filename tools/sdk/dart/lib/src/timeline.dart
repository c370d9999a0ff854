/// All that a conversation, or one [thread] of it, has from the seq [from] to [head]. It uses no clock and no network.
///
/// Revisions and events aside are folded into their targets and not kept, so a recall leaves no text of an edit.
class Timeline {
  Timeline(this.from, this.head, [this.thread]);

  Timeline.unbounded() : this(1, 1 << 62);

  int from;
  int head;
  final int? thread;
  final records = SplayTreeMap<int, Message>();

  bool get isAtStart => from <= (thread ?? 0) + 1;

  bool covers(int seq) => from <= seq && seq <= head;

  /// Takes a record within the range, without applying it to others.
  void put(Message record) {
    if (record is! RevisionMessage && !record.isNeverShown && !_isErasedRevision(record)) records[record.seq] = record;
  }

  /// Takes the record that follows [head].
  void append(Message record) {
    head = record.seq;
    if (thread == null || record.threadRoot == thread) put(record);
  }

  /// Applies a record to the message that it names. Applying it again changes nothing.
  void fold(Message record, String user) => switch (record) {
    RevisionMessage() => change(record.target, (x) => x.revised(record)),
    EventMessage() => change(record.target, (x) => x.tallied(record, user)),
    _ => change(record.threadRoot, (x) => x.withReply(record.seq)),
  };

  void change(int? seq, Message Function(Message) how) {
    if (records[seq] case final x?) records[x.seq] = how(x);
  }

  void expire(bool Function(int?) hasPassed) {
    for (final x in records.values.where((x) => hasPassed(x.expiry)).toList()) records[x.seq] = x.erased(expired: true);
  }

  /// Extends the range backwards by up to [count] shown messages, if [source] adjoins it. Returns their number.
  int takeOlder(Timeline source, int count) {
    if (count == 0 || !source.covers(from - 1)) return 0;
    final found = _select(source).where((x) => x.seq < from).toList();
    final surplus = max(0, found.length - count);
    from = surplus > 0 ? found[surplus - 1].seq + 1 : source.from;
    return (found.skip(surplus)..forEach(put)).length;
  }

  /// Does the same forwards.
  int takeNewer(Timeline source, int count) {
    if (count == 0 || !source.covers(head + 1)) return 0;
    final found = _select(source).where((x) => x.seq > head).toList();
    head = found.length > count ? found[count].seq - 1 : source.head;
    return (found.take(count)..forEach(put)).length;
  }

  /// Replaces the records that lie in both ranges.
  void renew(Timeline source) {
    records.removeWhere((seq, _) => source.covers(seq));
    source.records.values.where((x) => covers(x.seq)).forEach(put);
  }

  void keepLast(int count) {
    while (records.length > count) from = records.remove(records.firstKey())!.seq + 1;
  }

  void keepFirst(int count) {
    while (records.length > count) head = records.remove(records.lastKey())!.seq - 1;
  }

  /// Returns the messages that people see, as the node has them.
  List<Message> shown() => records.values.where(_isShown).toList()..removeWhere(_isErasedRevision);

  bool _isShown(Message record) => thread != null || record.apart != true;

  /// A tombstone that does not raise the ordinal was an edit or a reaction.
  bool _isErasedRevision(Message x) => x is TombstoneMessage && x.apart != true && x.ordinal == records[records.lastKeyBefore(x.seq)]?.ordinal;

  Iterable<Message> _select(Timeline source) => source.records.values.where((x) => _isShown(x) && (source.thread == thread || x.threadRoot == thread));
}

typedef BareRow = ({String key, Message message, Entry? entry});

/// Returns [stored] with the [drafts] of the outbox applied. [isAppended] chooses the new messages that follow.
///
/// [keys] has the keys that own messages had in the outbox.
List<BareRow> rowsOf(List<Message> stored, Map<Entry, Message> drafts, Map<ClientId, int> keys, bool Function(Message) isAppended) {
  final rows = <BareRow>[for (final x in stored) (key: _keyOf(x, keys[x.clientId]), message: x, entry: null)];
  final lastChanges = <(int, String?), String>{};
  void changeRow(int? seq, Message Function(Message) how) {
    final i = seq == null ? -1 : rows.lastIndexWhere((x) => x.message.seq == seq);
    if (i >= 0) rows[i] = (key: rows[i].key, message: how(rows[i].message), entry: rows[i].entry);
  }

  for (final MapEntry(key: entry, value: draft) in drafts.entries) {
    if (draft is! RevisionMessage) {
      if (!entry.isRefused) changeRow(draft.threadRoot, (x) => x.copy({'replies': x.replyCount + 1}));
      if (isAppended(draft)) rows.add((key: _keyOf(draft, entry.key), message: draft, entry: entry));
    } else if (!entry.isRefused) {
      final subject = (draft.target, draft.reaction);
      if (draft.reaction == null || lastChanges[subject] != draft.change) changeRow(draft.target, (x) => _foreseen(x, draft));
      lastChanges[subject] = draft.change;
    }
  }
  return rows;
}

String _keyOf(Message x, int? own) {
  if (own != null) return 'own-$own';
  return x.seq > 0 ? '${x.seq}' : 'live-${x.sender}-${x.time}-${x.clientId?.counter}';
}

/// Returns the message as it will be once the node has stored an own revision.
Message _foreseen(Message x, RevisionMessage draft) {
  if (x is! ContentMessage) return x;
  final count = (x.reactions?[draft.reaction] ?? 0) + (draft.change == RevisionKind.react ? 1 : -1);
  return x.revised(RevisionMessage.fromJson({...draft.json, 'seq': (x.edited ?? x.seq) + 1, 'count': count}));
}
