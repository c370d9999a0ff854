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
      # PARLEY_TLS_CERT_FILE and PARLEY_TLS_KEY_FILE instead.
      PARLEY_ALLOW_PLAINTEXT: "yes"
    ports: ["127.0.0.1:7710:7710"]
    volumes: ["data:/var/lib/parley"]
volumes:
  data:
