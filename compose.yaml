# docker compose up builds the image from this clone, and starts a node at http://127.0.0.1:7710
services:
  parley:
    extends: {file: packaging/compose.yaml, service: parley}
    pull_policy: build
    build:
      context: .
      args:
        BASE: ${PARLEY_BASE_IMAGE:-debian:12}
  setup:
    extends: {file: packaging/compose.yaml, service: setup}
volumes:
  data:
