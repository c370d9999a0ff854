import 'dart:convert';
import 'dart:io';
import 'dart:isolate';
import 'dart:math';

import 'folders.dart';
import 'generated/limits.dart';
import 'hashes.dart';
import 'ids.dart';
import 'model.dart';
import 'store.dart';

/// Closing a second file would drop this process's lock, so the folders of this isolate are known first.
final _claimed = <String>{};

/// Keeps a journal in a folder, which it creates. Another isolate reads and compacts it.
///
/// Each line has a checksum and a JSON object of changes. The first line is a snapshot. Only a last line without its
/// end is dropped, because a crash cut it before its write returned.
///
/// A lock keeps other processes out. Among the isolates of one process the last to open the folder owns it, as a hot
/// restart needs, and the others can no longer write.
final class FileStore implements Store {
  FileStore(this._folder);

  final Directory _folder;
  final _word = randomWord();
  String? _claim;
  RandomAccessFile? _lock;
  var _room = 0; // The bytes that may be appended before the next snapshot.
  var _hasOldRows = false;

  File get _journal => File('${_folder.path}/journal');

  /// An empty file needs no room on a full disk.
  File get _ownerMark => File('${_folder.path}/owner-$_word');

  @override
  Directory get uploadFolder => Directory('${_folder.path}/uploads');

  @override
  Future<Map<String, String>> open() async {
    if (!await _folder.exists()) makePrivate(await _folder.create(recursive: true));
    final path = await _folder.resolveSymbolicLinks();
    if (!_claimed.add(path)) throw _inUse;
    _claim = path;
    try {
      final lock = _lock = await File('$path/lock').open(mode: FileMode.append);
      await lock.lock().onError<FileSystemException>((_, _) => throw _inUse);
      for (final x in await _folder.list().toList()) {
        if (RegExp(r'owner-[0-9a-f]{32}$').hasMatch(x.path)) await x.delete();
      }
      await _ownerMark.create();
      return await _compact();
    } catch (_) {
      await close();
      rethrow;
    }
  }

  @override
  Future<void> write(Map<String, String?> changes) async {
    if (!await _ownerMark.exists()) throw _inUse;
    final line = _lineOf(changes);
    await _journal.writeAsBytes(line, mode: FileMode.append, flush: true);
    _hasOldRows = true;
    _room -= line.length;
    if (_room < 0) await _compact();
  }

  @override
  Future<void> close() async {
    try {
      if (_hasOldRows && await _ownerMark.exists()) await _compact();
    } on FileSystemException {
      // The next `open` compacts the journal, or reports the fault.
    } finally {
      await _lock?.close();
      _claimed.remove(_claim);
      _lock = _claim = null;
      _hasOldRows = false;
    }
  }

  FileSystemException get _inUse => FileSystemException('another chat uses the folder', _folder.path);

  Future<Map<String, String>> _compact() async {
    final rows = await _compactInIsolate(_journal);
    _room = await _journal.length() + journalSlack;
    _hasOldRows = false;
    return rows;
  }
}

List<int> _lineOf(Map<String, String?> changes) {
  final text = jsonEncode(changes);
  return utf8.encode('${checksumOf(text)} $text\n');
}

Future<Map<String, String>> _compactInIsolate(File journal) => Isolate.run(() {
  final rows = <String, String>{};
  if (journal.existsSync()) {
    final lines = utf8.decode(journal.readAsBytesSync(), allowMalformed: true).split('\n');
    for (final (index, line) in lines.take(max(1, lines.length - 1)).indexed) {
      final text = line.substring(line.indexOf(' ') + 1);
      if (!line.startsWith('${checksumOf(text)} '))
        throw FileSystemException('line ${index + 1} is damaged', journal.path);
      (jsonDecode(text) as Json).forEach((key, value) => value is String ? rows[key] = value : rows.remove(key));
    }
    if (lines case [_, '']) return rows;
  }
  File('${journal.path}.new')
    ..writeAsBytesSync(_lineOf(rows), flush: true)
    ..renameSync(journal.path);
  syncFolder(journal.parent);
  return rows;
});
