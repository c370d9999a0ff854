import 'dart:io';
import 'dart:isolate';
import 'dart:math';
import 'dart:typed_data';

import 'exceptions.dart';
import 'folders.dart';
import 'generated/limits.dart';
import 'generated/models.dart';
import 'hashes.dart';
import 'http.dart';
import 'model.dart';
import 'tasks.dart';

/// The name of each copy begins with this.
const copyPrefix = 'parley-upload-';

/// A file for `Chat.sendFile`. The chat calls [open] once, and sets `size` and `sha256` of [details].
final class OutgoingFile {
  OutgoingFile(
    String name,
    this.open, {
    String? type,
    int? width,
    int? height,
    int? durationMs,
    String? preview,
    String? waveform,
  }) : details = FileInput(
         name: name,
         size: 0,
         type: type,
         width: width,
         height: height,
         durationMs: durationMs,
         preview: preview,
         waveform: waveform,
       );

  OutgoingFile.of(File file, {String? type}) : this(file.uri.pathSegments.last, file.openRead, type: type);

  final FileInput details;
  final Stream<List<int>> Function() open;
}

Future<String> _syncAndHash(File file) => Isolate.run(() {
  syncFolder(file.parent);
  return sha256Of(file.openRead());
});

/// Keeps a copy of each file of the outbox, and uploads it in parts.
class Uploads {
  Uploads(this._ownFolder, Tasks tasks) : _freed = Wakeup(tasks);

  final Directory? _ownFolder;
  final Wakeup _freed;
  Directory? _temporary;
  var _running = 0;

  Directory get _folder => _ownFolder ?? (_temporary ??= makePrivate(Directory.systemTemp.createTempSync(copyPrefix)));

  File fileOf(String copy) => File('${_folder.path}/$copy');

  /// Returns the file's details when the copy is durable. It stops early unless the copy [isWanted].
  Future<FileInput> copy(OutgoingFile file, String copy, bool Function() isWanted) async {
    final target = await fileOf(copy).create(recursive: true);
    final output = await target.open(mode: FileMode.writeOnly);
    try {
      await for (final bytes in file.open()) {
        if (!isWanted()) return file.details;
        await output.writeFrom(bytes);
      }
      await output.flush();
    } finally {
      await output.close();
    }
    return FileInput.fromJson({
      ...file.details.json,
      'size': await target.length(),
      'sha256': await _syncAndHash(target),
    });
  }

  /// Goes on from what the node holds. [onHeld] gets that number before each part, and may throw.
  Future<void> upload(Http http, String copy, FileInput file, void Function(int) onHeld) async {
    while (_running >= maxUploads) await _freed.next();
    ++_running;
    try {
      var state = await _put(http, file, 0, []); // An empty part only asks.
      while (!state.stored) {
        final held = state.held;
        onHeld(held);
        state = await _put(http, file, held, await _read(copy, held, min(file.size - held, partBytes)));
        if (!state.stored && state.held == held) throw const NetworkException('the node has not taken a part');
      }
    } finally {
      --_running;
      _freed.fire();
    }
  }

  Future<void> delete(List<String> copies) => Future.wait(copies.map(fileOf).map(_delete));

  /// Deletes the copies that no entry has.
  Future<void> keepOnly(Set<String> copies) async {
    if (_temporary case final folder?) await _delete(folder);
    if (_ownFolder == null || !await _ownFolder.exists()) return;
    final names = await _ownFolder.list().map((x) => x.uri.pathSegments.last).toSet();
    await delete([...names.difference(copies).where((x) => x.startsWith(copyPrefix))]);
  }

  /// The next start tries again.
  Future<void> _delete(FileSystemEntity x) => x.delete(recursive: true).then((_) {}, onError: (Object _) {});

  Future<FileState> _put(Http http, FileInput file, int from, List<int> part) async {
    final answer = await http('PUT', 'files/${file.sha256}?size=${file.size}&from=$from', body: part);
    if (parseAnswer(answer) case final Json x && {'held': int(), 'stored': bool()}) return FileState.fromJson(x);
    throw const NetworkException("the answer is not Parley's");
  }

  Future<List<int>> _read(String copy, int offset, int size) async {
    try {
      final bytes = BytesBuilder(copy: false);
      await fileOf(copy).openRead(offset, offset + size).forEach(bytes.add);
      if (bytes.length < size) throw const FileSystemException('it is too short');
      return bytes.takeBytes();
    } on FileSystemException catch (e) {
      throw RefusedException('bad_file', 'the outbox cannot read its copy of the file: $e');
    }
  }
}
