// dart:io can neither set the mode of a folder nor sync it, so these functions call the C library.

import 'dart:convert';
import 'dart:ffi';
import 'dart:io';

typedef _Bytes = Pointer<Uint8>;

const _onlyOwner = 7 << 6;
final _c = DynamicLibrary.process();
final _malloc = _c.lookupFunction<_Bytes Function(Size), _Bytes Function(int)>('malloc');
final _free = _c.lookupFunction<Void Function(_Bytes), void Function(_Bytes)>('free');
final _open = _c.lookupFunction<Int Function(_Bytes, Int), int Function(_Bytes, int)>('open');
final _close = _c.lookupFunction<Int Function(Int), int Function(int)>('close');
final _fsync = _c.lookupFunction<Int Function(Int), int Function(int)>('fsync');
final _fchmod = _c.lookupFunction<Int Function(Int, Int), int Function(int, int)>('fchmod');

/// Lets only its owner read a folder.
Directory makePrivate(Directory folder) {
  _withDescriptor(folder, (x) => _fchmod(x, _onlyOwner));
  return folder;
}

/// Makes the names in a folder durable. It blocks.
void syncFolder(Directory folder) => _withDescriptor(folder, (x) => _fsync(x));

/// Windows and some file systems support neither call, which is no reason to fail.
void _withDescriptor(Directory folder, void Function(int) use) {
  if (Platform.isWindows) return;
  final bytes = [...utf8.encode(folder.path), 0];
  final path = _malloc(bytes.length)..asTypedList(bytes.length).setAll(0, bytes);
  final descriptor = _open(path, 0);
  _free(path);
  if (descriptor < 0) return;
  use(descriptor);
  _close(descriptor);
}
