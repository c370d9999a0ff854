/// Chat with Parley from Flutter. It is `parley_chat.dart`, without the two names that Flutter has or plans.
library;

import 'parley_chat.dart' as parley;

export 'parley_chat.dart' hide Visibility, Window;

typedef ChatWindow = parley.Window;
typedef PresenceVisibility = parley.Visibility;
