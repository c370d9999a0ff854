import 'dart:convert';
import 'dart:io';
import 'dart:typed_data';

import 'generated/models.dart';
import 'ids.dart';
import 'links.dart';
import 'model.dart';
import 'rows.dart';

/// Returns the link of a file, a profile, a room or a link preview, or null if it has none that leads to the node.
String? mediaLink(Model source, {required bool thumbnail}) {
  final link = switch (source) {
    FileInfo(thumbnail: final small?) when thumbnail => small.url,
    FileInfo(:final type) when thumbnail && !type.startsWith('image/') => null,
    _ => (source.json['url'] ?? source.json['avatar_url'] ?? source.json['picture_url']) as String?,
  };
  return link == null || ownerOf(link) == null ? null : link;
}

class _CachedFile {
  _CachedFile(Json x)
    : key = x['key'] as String,
      name = x['name'] as String,
      size = x['size'] as int,
      holder = x['holder'] as String,
      used = x['used'] as int;

  final String key;
  final String name;
  final int size;

  /// The key of a stored row that has the link.
  String holder;

  /// It is higher for a file that was used later.
  int used;

  /// The text of that row when it was last seen to have the link.
  String? checked;

  Json toJson() => {'key': key, 'name': name, 'size': size, 'holder': holder, 'used': used};
}

/// Keeps downloaded files while a stored row has their links (docs/build/clients.md, "Media").
///
/// A file is deleted before its row's change is written, so a kill leaves no bytes of a deleted message.
class MediaCache {
  MediaCache(this._folder, this._rows, this._limit) {
    final files = _rows.load(RowKeys.media, _CachedFile.new).values.toList()..sort((a, b) => a.used - b.used);
    for (final x in files) _files[x.key] = x;
    _uses = files.lastOrNull?.used ?? 0;
    _rows.beforeCommit.add(_removeOrphans);
  }

  final Directory? _folder;
  final Rows _rows;
  final int _limit;
  final _files = <String, _CachedFile>{}; // The least recently used first.
  final _loading = <String, Future<Uint8List>>{};
  late int _uses;

  Iterable<String> get keys => _files.keys;

  /// Deletes what a kill has left behind, and what exceeds the limit.
  Future<void> tidy() async {
    _removeOrphans();
    _shrink();
    if (_folder == null || !await _folder.exists()) return;
    final names = {for (final x in _files.values) x.name};
    for (final x in await _folder.list().toList()) {
      if (!names.contains(x.uri.pathSegments.last)) _delete(x);
    }
  }

  /// Returns the cached file. Otherwise it calls [download], and stores the result. Concurrent calls share it.
  Future<Uint8List> load(String key, Future<Uint8List> Function() download) =>
      _loading[key] ??= _load(key, download).whenComplete(() {
        _loading.remove(key);
      });

  Future<Uint8List> _load(String key, Future<Uint8List> Function() download) async {
    if (await _read(key) case final bytes?) return bytes;
    final bytes = await download();
    if (_folder != null && bytes.length <= _limit / 4) await _add(key, bytes);
    return bytes;
  }

  File _fileOf(String name) => File('${_folder!.path}/$name');

  Future<Uint8List?> _read(String key) async {
    final file = _files[key];
    if (file == null || _folder == null) return null;
    final bytes = await _fileOf(file.name).readAsBytes().then<Uint8List?>((x) => x, onError: (Object _) => null);
    if (_files[key] != file) return null;
    if (bytes?.length == file.size) {
      _use(file);
      return bytes;
    }
    _remove(file);
    return null;
  }

  Future<void> _add(String key, Uint8List bytes) async {
    await _rows.commit(); // The cache writes its messages only now.
    if (_holderOf(key) == null) return;
    final name = randomWord();
    try {
      await _folder!.create(recursive: true);
      await _fileOf(name).writeAsBytes(bytes, flush: true);
    } on FileSystemException {
      return _delete(_fileOf(name)); // The disk is full.
    }
    final holder = _holderOf(key);
    if (holder == null || _rows.isClosed) return _delete(_fileOf(name));
    _use(_CachedFile({'key': key, 'name': name, 'size': bytes.length, 'holder': holder, 'used': 0}));
    _shrink();
    await _rows.commit();
  }

  void _use(_CachedFile file) {
    _files.remove(file.key);
    _files[file.key] = file..used = ++_uses;
    _rows.put(RowKeys.media + file.name, file);
  }

  String? _holderOf(String key) {
    final (:conversation, :user) = ownerOf(key)!;
    final rows = [
      if (user != null) RowKeys.profile + user,
      for (final prefix in RowKeys.records) ..._rows.keysIn('$prefix$conversation/'),
      '${RowKeys.row}$conversation',
    ];
    return rows.where((x) => _hasLink(_rows.textOf(x), key)).firstOrNull;
  }

  bool _hasLink(String? row, String key) =>
      row != null && row.contains(key.split('?').first) && linksIn(jsonDecode(row)).map(mediaKey).contains(key);

  void _removeOrphans() {
    for (final file in _files.values.toList()) {
      final row = _rows.textOf(file.holder);
      if (row != null && (identical(row, file.checked) || _hasLink(row, file.key))) {
        file.checked = row;
      } else if (_holderOf(file.key) case final other?) {
        _rows.put(RowKeys.media + file.name, file..holder = other); // A pin outlasts the cached messages.
      } else {
        _remove(file);
      }
    }
  }

  void _shrink() {
    var size = _files.values.fold(0, (sum, x) => sum + x.size);
    while (size > _limit) {
      size -= _files.values.first.size;
      _remove(_files.values.first);
    }
  }

  void _remove(_CachedFile file) {
    if (_folder != null) _delete(_fileOf(file.name));
    _files.remove(file.key);
    _rows.delete(RowKeys.media + file.name);
  }

  void _delete(FileSystemEntity file) {
    try {
      file.deleteSync();
    } on FileSystemException {
      // It is gone already, or the next start tries again.
    }
  }
}
