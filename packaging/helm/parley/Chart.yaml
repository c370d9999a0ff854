apiVersion: v2
name: parley
description: An instant-messaging engine in one binary
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.28.0-0"
