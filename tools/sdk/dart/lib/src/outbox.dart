import 'dart:io';
import 'dart:math';

import 'connection.dart';
import 'entry.dart';
import 'exceptions.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'http.dart';
import 'ids.dart';
import 'model.dart';
import 'rows.dart';
import 'sealed_conversations.dart';
import 'session.dart';
import 'tasks.dart';
import 'uploads.dart';

const _restored = RefusedException('restored', 'the node or the account was replaced, so seqs and members may differ');

bool _isTransient(ParleyException e) => e.isRetryable && !(e.code == 'too_fast' && e.retryAfterMs > longestWait);

/// Sends each entry until it is stored or refused for good (docs/build/clients.md, "Sending").
class Outbox {
  Outbox(this._session, this._rows, this._sealed, this._uploads, this._onStored) {
    for (final x in _rows.load(RowKeys.outbox, Entry.new).values.toList()..sort((a, b) => a.order - b.order)) {
      _entries[x.key] = x;
      _lastKey = x.order;
    }
    _session.listeners.add((frame) {
      if (_session.isReset(frame)) _forgetSeqs(isNewAccount: frame.session != null);
      if (frame.session == null) return;
      _endUploads(); // Their network may be gone.
      _pump();
    });
    _tasks.onEnd((error) {
      _endUploads();
      for (final x in _outcomes.values) x.result.completeError(error);
      _outcomes.clear();
    });
  }

  void Function(Entry) onUnchanged = (_) {};
  void Function(Entry, Tally) onVoted = (_, _) {};
  final Session _session;
  final Rows _rows;
  final SealedConversations _sealed;
  final Uploads _uploads;
  final void Function(Entry, Sent) _onStored;
  final _entries = <int, Entry>{};
  final _inFlight = <int>{};
  final _paused = <String>[]; // The conversations that wait after an error, or to learn whether they are sealed.
  final _askedOn = <String, Connection>{}; // A refusal holds only for the entries that are waiting.
  final _outcomes = <int, Outcome<Model>>{};
  var _lastKey = 0;

  Tasks get _tasks => _session.tasks;
  Iterable<Entry> get all => _entries.values;
  List<Unsent> get unsent => List.unmodifiable(_entries.values.map((x) => x.unsent));
  Set<String> get copies => {for (final x in _entries.values) ...x.copies};

  Iterable<Entry> entriesOf(String id) => _entries.values.where((x) => x.conversation == id);

  List<File> filesOf(int key) => [
    if (_entries[key] case Entry(isCopying: false, :final copies)) ...copies.map(_uploads.fileOf),
  ];

  /// The entry takes its place at once, and is durable when this returns.
  Future<Queued<T>> add<T extends Model>(
    String id,
    String request,
    Json fields,
    List<OutgoingFile> files,
    int? unseenFrom,
  ) async {
    if (_entries.length >= maxOutbox)
      throw const RefusedException('outbox_full', '$maxOutbox messages are waiting', isRetryable: true);
    final key = _nextKey();
    final entry = _entries[key] = Entry({
      'unsent': {'key': key, 'conversation': id, 'request': request, 'fields': fieldsOf(fields)},
      'written': _session.now(),
      'unseenFrom': unseenFrom,
      'copies': [for (final _ in files) copyPrefix + randomWord()],
    });
    final outcome = _outcomes[key] = Outcome<T>(key, () => _tasks.spawn(() => discard(key)));
    _session.changed.fire();
    if (files.isNotEmpty) await _copy(entry, files);
    _dropSuperseded(entry);
    _save(entry);
    _session.hurry();
    _pump();
    await _rows.commit();
    return outcome;
  }

  /// Returns false if the entry's request has left.
  Future<bool> cancel(int key) async {
    final entry = _entries[key];
    if (entry == null || entry.device.isNotEmpty && !entry.isRefused) return false;
    _outcomes.remove(key)?.result.completeError(const RefusedException('cancelled', 'the entry was cancelled'));
    entry.upload?.close();
    _remove(entry);
    _pump();
    await _rows.commit();
    return true;
  }

  Future<void> discard(int key) async {
    if (_entries[key]?.isRefused == true) await cancel(key);
  }

  /// Puts a refused entry at the end, where it gets a new counter. Returns false for any other entry.
  Future<bool> retry(int key) async {
    final entry = _entries[key];
    if (entry == null || !entry.isRefused || entry.unsent.refusal?.code == _restored.code) return false;
    _entries.remove(key);
    _entries[key] = entry
      ..change({'refusal': null})
      ..retried = _nextKey()
      ..device = ''
      ..uploadedOn = null;
    _save(entry);
    _session.changed.fire();
    _pump();
    await _rows.commit();
    return true;
  }

  /// Forgets all entries before a logout.
  void clear() {
    _endUploads();
    _entries.clear();
  }

  void markFolded(Entry entry) => _save(entry..isFolded = true);

  /// The cache may have keys of an earlier chat.
  int _nextKey() => _lastKey = max(_lastKey + 1, _session.now());

  void _pump() {
    final connection = _session.online;
    if (connection == null) return;
    final device = _session.me.devices.first;
    final blocked = {..._paused};
    final counters = <String, int>{};
    for (final entry in _entries.values) {
      final id = entry.conversation;
      if (entry.isRefused || blocked.contains(id)) continue;
      if (_askedOn[id] != connection && _sealed.needsAsking(id) && entry.isPlain) {
        blocked.add(id);
        _pause(id, () => _ask(connection, id));
        continue;
      }
      // A later entry must not overtake a file that has to be uploaded again. A vote has no counter, so it goes alone.
      if (entry.copies.isNotEmpty || entry.vote != null) blocked.add(id);
      if (entry.vote != null && counters.containsKey(id)) continue;
      if (entry.isCopying || entry.upload != null) continue;
      if (!_inFlight.contains(entry.key)) {
        if (entry.copies.isNotEmpty && entry.uploadedOn != connection && !_isBarred(entry)) {
          final http = entry.upload = Http(_session);
          _tasks.spawn(() => _upload(connection, http, entry));
          continue;
        }
        if (_inFlight.length >= maxInFlight) return;
        _inFlight.add(entry.key);
        if ((entry.device.isEmpty || entry.device == device) && !_isBarred(entry)) _stamp(entry, device);
        final previous = counters[id] ?? 0;
        _tasks.spawn(() => _attempt(connection, entry, device, previous));
      }
      // The outcome of such an entry decides what the next one follows.
      if (entry.device != device || _isBarred(entry)) blocked.add(id);
      counters[id] = entry.counter;
    }
  }

  bool _isBarred(Entry entry) => _sealed.contains(entry.conversation) && entry.isPlain;

  void _pause(String id, Future<void> Function() during) {
    _paused.add(id);
    _tasks.spawn(() async {
      await during();
      _paused.remove(id);
      _pump();
    });
  }

  Future<void> _ask(Connection connection, String id) async {
    try {
      await _sealed.check(connection, id);
      _askedOn[id] = connection;
    } on ParleyException catch (e) {
      await _tasks.delay(max(e.retryAfterMs, shortestWait));
    }
  }

  Future<void> _copy(Entry entry, List<OutgoingFile> files) async {
    bool isWanted() => _entries.containsKey(entry.key) && _tasks.error == null;
    final all = entry.attachments = [...files.map((x) => x.details), ...entry.attachments];
    entry.isCopying = true;
    try {
      for (final (i, file) in files.indexed) all[i] = await _uploads.copy(file, entry.copies[i], isWanted);
      if (_tasks.error case final error?) throw error;
    } catch (_) {
      if (await cancel(entry.key)) rethrow;
    } finally {
      if (!isWanted()) await _uploads.delete(entry.copies);
    }
    entry
      ..attachments = all
      ..isCopying = false;
    _session.changed.fire();
  }

  Future<void> _upload(Connection connection, Http http, Entry entry) async {
    final files = entry.attachments.take(entry.copies.length);
    final total = max(1, files.fold(0, (sum, x) => sum + x.size));
    var done = 0;
    try {
      for (final (i, file) in files.indexed) {
        await _uploads.upload(http, entry.copies[i], file, (held) {
          if (_isBarred(entry)) throw sealedOnly;
          entry.progress = (done + held) / total;
          _session.changed.fire();
        });
        done += file.size;
      }
      entry
        ..progress = 1
        ..uploadedOn = connection;
    } on ParleyException catch (e) {
      if (_isTransient(e)) {
        if (!http.isClosed) await _session.backOff(entry.failures++, e.retryAfterMs);
      } else if (entry.device.isEmpty) {
        _refuse(entry, e);
      } else {
        entry.uploadedOn = connection; // The message may have arrived.
      }
    }
    http.close();
    entry.upload = null;
    _pump();
    await _rows.commit();
  }

  void _endUploads() {
    for (final x in _entries.values) x.upload?.close();
  }

  void _stamp(Entry entry, String device) {
    entry.tried = _session.now();
    if (entry.device.isEmpty) {
      entry.device = device;
      entry.counter = _session.me.counter = max(_session.me.counter + 1, entry.tried);
      _session.save();
    }
    _save(entry);
  }

  Future<void> _attempt(Connection connection, Entry entry, String device, int previous) async {
    await _rows.commit();
    final id = entry.conversation;
    try {
      if (entry.device.isEmpty) throw sealedOnly;
      final answer = await (entry.vote != null ? _vote(connection, entry) : _send(connection, entry, device, previous));
      if (answer != null) {
        _remove(entry);
        _outcomes.remove(entry.key)?.result.complete(answer);
      }
    } on ParleyException catch (e) {
      _isTransient(e) ? _pause(id, () => _tasks.delay(max(e.retryAfterMs, shortestWait))) : _refuse(entry, e);
    }
    _inFlight.remove(entry.key);
    if (entriesOf(id).every((x) => x.isRefused)) _askedOn.remove(id);
    _pump();
    await _rows.commit();
  }

  Future<Sent?> _send(Connection connection, Entry entry, String device, int previous) async {
    final fields = {
      'counter': entry.counter,
      'previous': previous,
      if (_session.isExact) 'unseen_from': entry.unseenFrom,
    };
    final sent = entry.sent = entry.device != device || _isBarred(entry)
        ? await _find(entry, device)
        : (await _request(connection, entry, fields)).sent;
    if (sent != null) _onStored(entry, sent);
    return sent;
  }

  /// A vote replaces the earlier one, so repeating it is harmless.
  Future<Tally?> _vote(Connection connection, Entry entry) async {
    final tally = (await _request(connection, entry, {})).tally;
    if (tally != null) onVoted(entry, tally);
    return tally;
  }

  Future<ServerFrame> _request(Connection connection, Entry entry, Json more) => _sealed.guard(
    entry.isPlain ? entry.conversation : null,
    () => connection.request(entry.unsent.request, {...entry.unsent.fields, ...more}),
  );

  /// Looks in history for an entry that left as another device, or before the sealing. If missing, it is new.
  Future<Sent?> _find(Entry entry, String device) async {
    if (entry.device != device) await _tasks.delay(lateArrival - (_session.now() - entry.tried) ~/ 1000);
    final fields = {'since': entry.counter - clockSkew * 1000, 'limit': page};
    while (true) {
      final found = await _session.history(entry.conversation, fields);
      if (found == null || found.messages.isEmpty) break;
      if (found.messages.where((x) => x.clientId == entry.clientId).firstOrNull case final x?) {
        return Sent(conversation: x.conversation, seq: x.seq, time: x.time, repeated: true);
      }
      if (!found.more) break;
      fields['from'] = found.messages.last.seq + 1;
    }
    entry
      ..device = ''
      ..isFolded = false;
    return null;
  }

  /// It covers refused entries too, because of `retry`. A new account's rooms may have other members.
  void _forgetSeqs({required bool isNewAccount}) {
    for (final x in all.toList()) isNewAccount || x.namesSeq ? _refuse(x, _restored) : _save(x..unseenFrom = 1);
  }

  void _refuse(Entry entry, ParleyException error) {
    if (entry.unsent.refusal?.code == _restored.code) return;
    final outcome = _outcomes.remove(entry.key)?..result.completeError(error);
    if (error.code == ErrorCode.unchanged) onUnchanged(entry);
    if (outcome?.isAwaited == true || error.code == ErrorCode.unchanged) return _remove(entry);
    entry.change({'refusal': ErrorInfo(code: error.code, text: error.text, retryable: error.isRetryable)});
    _dropSuperseded(entry);
    _save(entry..isFolded = false);
    _session.changed.fire();
  }

  /// A retry of a refused revision or vote would undo a newer one.
  void _dropSuperseded(Entry like) {
    final subject = like.subject;
    if (subject == null) return;
    final same = entriesOf(like.conversation).where((x) => x.subject == subject).toList()
      ..sort((a, b) => b.key - a.key);
    same.skip(1).where((x) => x.isRefused && x.unsent.refusal?.code != _restored.code).forEach(_remove);
  }

  void _save(Entry entry) {
    if (_entries.containsKey(entry.key)) _rows.put(entry.row, entry);
  }

  void _remove(Entry entry) {
    _entries.remove(entry.key);
    _rows.delete(entry.row);
    _session.changed.fire();
    if (entry.copies.isNotEmpty) _tasks.spawn(() => _rows.commit().then((_) => _uploads.delete(entry.copies)));
  }
}
