# The manual's site. build.sh copies this file to build/manual, beside the staged pages.
site_name: Parley
docs_dir: pages
site_dir: site
use_directory_urls: false
extra_css: [extra.css]

theme:
  font: false # Web fonts would come from another host.
  features: [content.code.copy, navigation.footer, navigation.tabs]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # As on GitHub.

# docs/README.md lists the same pages for readers of the repository.
nav:
  - Get started:
      - Overview: README.md
      - Contents: docs/README.md
      - docs/build/quickstart.md
      - Tutorial: docs/build/apps.md
      - docs/concepts.md
      - docs/start.md
      - docs/build/examples.md
      - docs/build/converters.md
      - Changelog: CHANGELOG.md
      - Security: SECURITY.md
  - Users and access:
      - Authentication: docs/build/authentication.md
      - docs/build/users.md
      - docs/use/devices.md
      - docs/build/permissions.md
      - docs/build/tenants.md
      - docs/build/usage.md
      - docs/use/people.md
      - docs/build/rate-limits.md
  - Chat features:
      - docs/build/rooms.md
      - docs/use/conversations.md
      - docs/build/messages.md
      - docs/build/threads.md
      - docs/build/channels.md
      - docs/build/files.md
      - docs/build/previews.md
      - docs/build/receipts.md
      - docs/build/presence.md
      - docs/build/search.md
      - docs/build/polls.md
      - docs/build/scheduled.md
      - docs/build/retention.md
      - docs/build/custom-data.md
      - docs/build/push.md
      - docs/build/reminders.md
      - docs/build/assistants.md
      - docs/build/calls.md
      - docs/use/sealed.md
  - SDKs and UI:
      - SDKs: tools/sdk/README.md
      - JavaScript: web/client/README.md
      - React Native: web/native/README.md
      - Python: tools/sdk/python/README.md
      - Kotlin and Java: tools/sdk/kotlin/README.md
      - Swift: tools/sdk/swift/README.md
      - Dart and Flutter: tools/sdk/dart/README.md
      - C++: docs/build/bots.md
      - docs/build/element.md
      - docs/build/react.md
      - docs/build/react-native.md
      - docs/build/fitting.md
      - docs/build/texts.md
      - docs/build/offline.md
      - docs/use/chat.md
      - Example apps: web/examples/README.md
      - Next.js: web/examples/next/README.md
  - Backend:
      - docs/build/http.md
      - docs/build/services.md
      - docs/build/webhooks.md
      - docs/build/moderation.md
      - docs/build/before-send.md
      - docs/build/gdpr.md
      - docs/build/import.md
      - docs/build/agents.md
      - docs/build/dev.md
      - docs/build/setup.md
      - docs/build/settings.md
      - docs/build/testing.md
      - docs/build/delivery.md
  - Operations:
      - docs/operate/install.md
      - docs/operate/options.md
      - docs/operate/proxy.md
      - docs/operate/cluster.md
      - docs/operate/zones.md
      - docs/operate/s3.md
      - docs/operate/backups.md
      - docs/operate/continuous-backup.md
      - docs/operate/recovery.md
      - docs/operate/rescue.md
      - docs/operate/staging.md
      - docs/operate/at-rest.md
      - docs/operate/secrets.md
      - docs/operate/operators.md
      - docs/operate/dashboard.md
      - docs/operate/monitoring.md
      - docs/operate/logs.md
      - docs/operate/audit.md
      - docs/operate/moderation.md
      - docs/operate/upgrade.md
      - docs/operate/overload.md
      - docs/operate/trouble.md
  - Reference:
      - docs/reference/routes.md
      - Requests: docs/reference/requests.md
      - docs/reference/types.md
      - docs/reference/events.md
      - docs/reference/errors.md
      - docs/reference/limits.md
      - Options: docs/reference/options.md
      - docs/reference/metrics.md
      - docs/reference/alerts.md
      - docs/reference/log-events.md
      - docs/reference/personal-data.md
      - docs/reference/backups.md
      - UI parts: docs/reference/element.md
      - UI texts: docs/reference/texts.md
      - parley: docs/use/console.md
      - parleyctl: docs/operate/parleyctl.md
      - docs/build/websocket.md
      - docs/build/protocol.md
      - docs/build/sealed.md
      - docs/build/clients.md
  - Internals:
      - docs/internals/architecture.md
      - docs/internals/code-map.md
      - Contributing: CONTRIBUTING.md
      - Disk format: docs/internals/disk.md
      - docs/internals/testing.md
      - Conformance suite: tests/clients/README.md
      - docs/internals/swarm.md
      - docs/internals/performance.md
      - docs/internals/releasing.md
      - Decisions: docs/decisions/README.md
