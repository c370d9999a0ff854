/// Chat with Parley from Flutter. It is `parley_chat.dart`, with other names for two types that Flutter has too.
library;

import 'parley_chat.dart' as parley;

export 'parley_chat.dart' hide Visibility, Window;

typedef ChatWindow = parley.Window;
typedef PresenceVisibility = parley.Visibility;
