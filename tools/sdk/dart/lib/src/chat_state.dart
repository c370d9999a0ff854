import 'exceptions.dart';

/// [refused] and [closed] are final.
enum ChatPhase { connecting, online, offline, refused, closed }

/// The state of a chat's connection. `error` is the reason for being offline, refused or closed.
typedef ChatState = ({ChatPhase phase, ParleyException? error});
