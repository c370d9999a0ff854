// Stands in for the names that both `package:flutter/widgets.dart` and `parley_chat.dart` export.

class Visibility {}

class Window {}
