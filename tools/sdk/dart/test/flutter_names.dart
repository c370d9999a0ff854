// Stands in for the names of `parley_chat.dart` that Flutter has or plans.

class Visibility {}

class Window {}
