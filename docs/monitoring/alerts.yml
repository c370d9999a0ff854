# For Prometheus: rule_files: [alerts.yml]. The description of each alert says what to do.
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
          description: "Read the end of the node's log, and `systemctl status parleyd`. See docs/operate/trouble.md."
      - alert: ParleyNotReady
        expr: parley_ready == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} takes no clients; /readyz says why"
          description: "`/readyz` and `parleyctl status` show the reason. See docs/operate/trouble.md."
      - alert: ParleyCannotWrite
        expr: parley_store_writable == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} refuses to write; parleyctl status says why"
          description: "`parleyctl status` shows the reason. Usually the disk is full. See docs/operate/trouble.md#full-disk."
      - alert: ParleyDiskFails
        expr: increase(parley_store_errors_total[10m]) > 0 or increase(parley_requests_refused_total{reason="storage_failed"}[10m]) > 0
        labels: {severity: page}
        annotations:
          summary: "the disk of {{ $labels.instance }} fails"
          description: "Read the errors in the node's log and in `dmesg`. Repair or replace the disk. See docs/operate/trouble.md#disk-errors."
      - alert: ParleyActorCrashed
        expr: increase(parley_actor_crashes_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "a room or an inbox crashed at {{ $labels.instance }}"
          description: "This is a bug in Parley. Report it with the errors in the node's log, such as `event=assertion-failed`. See docs/operate/trouble.md#failed-assertions."
      - alert: ParleyDiskFillsUp
        expr: predict_linear(parley_store_free_bytes[6h], 2 * 86400) < 0 or predict_linear(parley_store_free_inodes[6h], 2 * 86400) < 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "the disk of {{ $labels.instance }} is full within two days"
          description: "Enlarge the disk, or keep messages and files for less time. See docs/operate/trouble.md#full-disk."
      - alert: ParleyAnswersSlowly
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(parley_stage_duration_seconds_bucket{stage="answer"}[5m]))) > 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "one request in a hundred takes more than a second at {{ $labels.instance }}"
          description: "Compare the p99 of the stages to find the slow one. See docs/operate/monitoring.md#stages."
      - alert: ParleyOverloaded
        expr: sum by (instance) (rate(parley_requests_refused_total{reason=~"overloaded|no_credit"}[5m])) > 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} refuses requests: it has more than it can do"
          description: "Find the busiest senders and the slow stage with `parleyctl top`. See docs/operate/overload.md#finding-the-cause."
      - alert: ParleyFewFilesLeft
        expr: process_open_fds{job="parley"} / process_max_fds{job="parley"} > 0.9 or parley_connections / parley_connections_max > 0.9
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has nearly as many open files or connections as it may"
          description: "Raise the limit of open files. See docs/operate/options.md#open-files."
      - alert: ParleyJobStalled
        expr: parley_jobs_stalled_seconds > 900
        labels: {severity: ticket}
        annotations:
          summary: "a job of the kind {{ $labels.kind }} has made no progress for 15 minutes at {{ $labels.instance }}"
          description: "`parleyctl jobs` shows what the job waits for. It continues by itself once that is resolved. See docs/operate/monitoring.md#jobs."
      - alert: ParleyBackupOld
        expr: time() - parley_backup_last_timestamp_seconds > 2 * (parley_backup_every_seconds > 0) or (time() - parley_backup_last_timestamp_seconds > 2 * 86400 unless (parley_backup_every_seconds > 0)) or (parley_build_info unless on (instance) parley_backup_last_timestamp_seconds) or parley_backup_last_timestamp_seconds - time() > 600
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no recent backup, or its newest one has a time in the future"
          description: "Set a schedule, or see `parleyctl backup list` for why it fails. If a backup has a time in the future, correct the clock and make a new one. See docs/operate/backups.md."
      - alert: ParleyBackupFailed
        expr: parley_backup_failed > 0
        labels: {severity: ticket}
        annotations:
          summary: "the last backup that {{ $labels.instance }} knows, or the pruning after it, has failed"
          description: "`parleyctl backup list` and the node's log say why. Fix that, and make a backup. See docs/operate/backups.md#errors."
      - alert: ParleyBackupLags
        expr: parley_backup_lag_seconds > 60
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "continuous backup lags by more than a minute, as {{ $labels.instance }} knows it"
          description: "Losing all nodes now would lose the unshipped changes. `parleyctl backup list` says why. See docs/operate/continuous-backup.md#when-shipping-stops."
      - alert: ParleyBackupNotVerified
        expr: parley_backup_verify_failed > 0
        labels: {severity: ticket}
        annotations:
          summary: "the newest backup that {{ $labels.instance }} knows does not restore"
          description: "`parleyctl backup list` says why. Make a new backup, and run `parleyctl backup verify`. See docs/operate/backups.md#verify."
      - alert: ParleyRestoreUndecided
        expr: parley_restore_undecided > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} was restored, and is neither a copy nor has taken over"
          description: "If this restore replaces the original, run `parleyctl backup take-over`. If it runs beside the original, restore into an empty directory with `--restore-as copy`. See docs/operate/backups.md#a-restore-that-says-neither."
      - alert: ParleyRestoreUnreviewed
        expr: parley_restore_unreviewed > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} was restored to an earlier moment, so revoked keys may work again"
          description: "`parleyctl backup review` lists the undone revocations and erasures. `--revoke` repeats the revocations, `--repeat-erasures` repeats both, and `--accept` repeats neither. See docs/operate/recovery.md#review-access."
      - alert: ParleySettingsDiffer
        expr: parley_settings_differ > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "an option of {{ $labels.instance }} differs from that of the other nodes"
          description: "`parleyctl status` names the option. Finish the rolling restart, or restart the node with the value of the others. See docs/operate/cluster.md#options-that-must-agree."
      - alert: ParleyUploadsRefused
        expr: parley_uploads_refused > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} takes no uploads"
          description: "`parleyctl status` names the option that differs from the bucket or from other nodes. Correct it, and restart the node. See docs/operate/cluster.md#options-that-must-agree."
      - alert: ParleyUnfitToLead
        expr: parley_unfit_to_lead > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} leaves leading to other nodes, because of its disk, its clock or its options"
          description: "`parleyctl status` says why. Free space, replace the disk, or correct the clock or the option. See docs/operate/cluster.md#when-something-is-wrong."
      - alert: ParleyCertificateEnds
        expr: parley_certificate_expires_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "the certificate of {{ $labels.instance }} for {{ $labels.of }}, or its authority, ends within two weeks"
          description: "Renew the certificate for clients, operators or nodes. If its CA expires first, renew that: `openssl x509 -enddate` shows the end of each. See docs/operate/cluster.md#keys-and-certificates."
      - alert: ParleyKeyExpires
        expr: parley_key_expires_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "an {{ $labels.of }} key expires within two weeks, or has expired"
          description: "`parleyctl key list` and `parleyctl operator list` show which key. Add a new one, deploy it, and remove the old one. See docs/operate/operators.md#keys."
      - alert: ParleyWithoutLeader
        expr: parley_groups_without_leader > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} sees no leader of {{ $value }} shards"
          description: "`parleyctl cluster status` names the shards and the missing nodes. Bring those nodes back. See docs/operate/cluster.md#when-something-is-wrong."
      - alert: ParleyElectionsFrequent
        expr: sum by (instance) (rate(parley_elections_total[10m])) > 0.5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} wins an election every other second"
          description: "Look for a link that drops packets, or a node that lacks CPU or restarts. See docs/operate/cluster.md#timeouts."
      - alert: ParleyReplicaLags
        expr: parley_replica_lag_entries > 1000
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "a replica lacks {{ $value }} log entries of its leader {{ $labels.instance }}"
          description: "`parleyctl cluster status` names a node with a slow disk. Otherwise check the links' bandwidth. See docs/operate/cluster.md#failure-handling."
      - alert: ParleyLinkBroken
        expr: parley_links_broken > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} reaches {{ $value }} nodes only through other nodes"
          description: "`parleyctl cluster status` names the link. Check the firewalls and routes between its nodes. See docs/operate/cluster.md#broken-links."
      - alert: ParleyClockSkew
        expr: abs(parley_clock_skew_seconds) > 30
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "the clock of {{ $labels.instance }} is {{ $value }} s from that of the other nodes"
          description: "Correct the clock, and run NTP. A node that is a minute off leads nothing and takes no clients. See docs/operate/cluster.md#clocks."
      - alert: ParleyFilesMissing
        expr: parley_files_missing > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has yet to fetch {{ $value }} files of users"
          description: "Check the links between the nodes. Remove no node while files are missing. See docs/operate/cluster.md#files-of-a-replica."
      - alert: ParleyFilesLost
        expr: parley_files_lost > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} files of users that no node has, or that the bucket has lost"
          description: "Bring back a node that has the files. If the bucket has lost them, put back earlier versions of its objects. Otherwise only a backup has them. See docs/operate/cluster.md#files-of-a-replica."
      - alert: ParleyBucketFails
        expr: increase(parley_files_bucket_failures_total[5m]) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot use the bucket of users' files"
          description: "`event=bucket-failed` in the node's log has the error. See docs/operate/s3.md#errors."
      - alert: ParleyWebhookBehind
        expr: parley_webhook_oldest_seconds > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "events have waited at {{ $labels.instance }} for more than five minutes"
          description: "`parleyctl webhook list` shows which one, and why. A webhook that is switched off also builds a backlog. See docs/build/webhooks.md."
      - alert: ParleyWebhookRefuses
        expr: increase(parley_webhook_events_total{outcome="refused"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "a receiver has refused events of {{ $labels.instance }}, which are dead letters now"
          description: "See `parleyctl webhook failed ID`. Fix the receiver, its secret or its clock, then run `parleyctl webhook resend ID`. See docs/build/webhooks.md."
      - alert: ParleyWebhookEventsLost
        expr: increase(parley_webhook_events_total{outcome="lost"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has deleted events that their receiver never took"
          description: "Events or dead letters expired. `parleyctl webhook replay` resends what history still has. See docs/build/webhooks.md."
      - alert: ParleyBeforeSendFails
        expr: increase(parley_before_send_total{outcome=~"failed_.*"}[5m]) > 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} gets no verdicts from the before-send hook ({{ $labels.outcome }})"
          description: "Run `parleyctl webhook test ID`. With `failed_open` texts pass unchecked; with `failed_closed` nobody can write. See docs/build/webhooks.md."
      - alert: ParleyPushPaused
        expr: parley_push_lanes_paused > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot send the push notifications of {{ $labels.app }}"
          description: "The provider is unreachable, or refuses the app's key. The log's `push-paused` says which. Notifications wait on disk for 24 hours. See docs/build/push.md."
      - alert: ParleyPushWaiting
        expr: parley_push_oldest_seconds > 60
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "push notifications have waited at {{ $labels.instance }} for more than five minutes"
          description: "A provider answers 429 or 5xx, or not at all, perhaps for one device only. Compare `later` with `sent` in `parley_push_results_total`. See docs/build/push.md."
      - alert: ParleyPushRefused
        expr: sum without (outcome) (rate(parley_push_results_total{outcome="refused"}[5m])) > sum without (outcome) (rate(parley_push_results_total{outcome=~"sent|gone"}[5m]))
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "most push notifications of {{ $labels.app }} at {{ $labels.instance }} are refused"
          description: "These notifications are dropped. Run `parleyctl push test USER`: often `--sandbox`, the topic or the project is wrong. See docs/build/push.md."
