name: parley_chat
description: Chat with Parley from Flutter and Dart, offline first.
version: 0.7.0
publish_to: none
environment:
  sdk: ^3.8.0
