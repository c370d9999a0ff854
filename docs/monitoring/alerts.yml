# For Prometheus: rule_files: [alerts.yml]. docs/operate/monitoring.md says what to do about each.
# Generated from web/dashboard/src/figures/rules.ts by `npm run generate` in web/.
groups:
  - name: parley
    rules:
      - alert: ParleyNodeDown
        expr: up{job="parley"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      - alert: ParleyNotReady
        expr: parley_ready == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} takes no clients; /readyz says why"
      - alert: ParleyCannotWrite
        expr: parley_store_writable == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} refuses to write; parleyctl status says why"
      - alert: ParleyDiskFails
        expr: increase(parley_store_errors_total[10m]) > 0 or increase(parley_requests_refused_total{reason="storage_failed"}[10m]) > 0
        labels: {severity: page}
        annotations:
          summary: "the disk of {{ $labels.instance }} fails"
      - alert: ParleyDiskFillsUp
        expr: predict_linear(parley_store_free_bytes[6h], 2 * 86400) < 0 or predict_linear(parley_store_free_inodes[6h], 2 * 86400) < 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "the disk of {{ $labels.instance }} is full within two days"
      - alert: ParleyAnswersSlowly
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(parley_stage_duration_seconds_bucket{stage="answer"}[5m]))) > 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "one request in a hundred takes more than a second at {{ $labels.instance }}"
      - alert: ParleyOverloaded
        expr: sum by (instance) (rate(parley_requests_refused_total{reason=~"overloaded|no_credit"}[5m])) > 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} refuses requests: it has more than it can do"
      - alert: ParleyFewFilesLeft
        expr: process_open_fds{job="parley"} / process_max_fds{job="parley"} > 0.9 or parley_connections / parley_connections_max > 0.9
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has nearly as many open files or connections as it may"
      - alert: ParleyBackupOld
        expr: time() - parley_backup_last_timestamp_seconds > 2 * 86400 or (parley_build_info unless on (instance) parley_backup_last_timestamp_seconds)
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no backup of the last two days"
      - alert: ParleyBackupNotVerified
        expr: parley_backup_verify_failed > 0
        labels: {severity: ticket}
        annotations:
          summary: "the newest backup that {{ $labels.instance }} knows does not restore"
      - alert: ParleyCertificateEnds
        expr: parley_certificate_expires_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "the certificate of {{ $labels.instance }} for {{ $labels.of }} ends within two weeks"
      - alert: ParleyWithoutLeader
        expr: parley_groups_without_leader > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} sees no leader of {{ $value }} shards"
      - alert: ParleyFilesMissing
        expr: parley_files_missing > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has yet to fetch {{ $value }} files of users"
      - alert: ParleyFilesLost
        expr: parley_files_lost > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} files of users that no node has"
      - alert: ParleyBucketFails
        expr: increase(parley_files_bucket_failures_total[5m]) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot use the bucket of users' files"
      - alert: ParleyWebhookBehind
        expr: parley_webhook_oldest_seconds > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "events have waited at {{ $labels.instance }} for more than five minutes"
      - alert: ParleyWebhookRefuses
        expr: increase(parley_webhook_events_total{outcome="refused"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "a receiver has refused events of {{ $labels.instance }}, which are dead letters now"
      - alert: ParleyWebhookEventsLost
        expr: increase(parley_webhook_events_total{outcome="lost"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has deleted events that their receiver never took"
      - alert: ParleyBeforeSendFails
        expr: increase(parley_before_send_total{outcome=~"failed_.*"}[5m]) > 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} gets no verdicts from the before-send hook ({{ $labels.outcome }})"
      - alert: ParleyPushPaused
        expr: parley_push_lanes_paused > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot send the push notifications of {{ $labels.app }}"
      - alert: ParleyPushWaiting
        expr: parley_push_oldest_seconds > 60
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "push notifications have waited at {{ $labels.instance }} for more than five minutes"
      - alert: ParleyPushRefused
        expr: sum without (outcome) (rate(parley_push_results_total{outcome="refused"}[5m])) > sum without (outcome) (rate(parley_push_results_total{outcome=~"sent|gone"}[5m]))
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "most push notifications of {{ $labels.app }} at {{ $labels.instance }} are refused"
