# One node for this machine: docker compose up, then open http://127.0.0.1:7710
services:
  parley:
    image: parley:0.7.0
    pull_policy: never
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    environment:
      # Only because the port is published on loopback. For other machines give
      # PARLEY_TLS_CERT_FILE and PARLEY_TLS_KEY_FILE instead, and close registration.
      PARLEY_ALLOW_PLAINTEXT: "yes"
    ports: ["127.0.0.1:7710:7710"]
    volumes: ["data:/var/lib/parley"]
  # No caller is local to a container, so this opens registration, and exits. It leaves a node alone
  # that has any settings, because a setup file would reset them.
  setup:
    image: parley:0.7.0
    pull_policy: never
    read_only: true
    cap_drop: [ALL]
    network_mode: service:parley
    volumes: ["data:/var/lib/parley:ro"]
    healthcheck: {disable: true}
    entrypoint: [sh, -ec]
    command:
      - |
        until parleyctl health --ready >/dev/null 2>&1; do sleep 0.2; done
        if echo 'settings.registration = "local"' | parleyctl apply --check /dev/stdin | grep -q '^0 changes'; then
          echo 'settings.registration = "open"' | parleyctl apply /dev/stdin
        fi
volumes:
  data:
