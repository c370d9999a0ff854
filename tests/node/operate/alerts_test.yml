# For `promtool test rules`: a node on which each alert fires once.
rule_files: [../../../docs/monitoring/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: '1 0x200'}
      - {series: 'parley_ready{instance="a"}', values: '1 0x200'}
      - {series: 'parley_store_writable{instance="a"}', values: '1 0x200'}
      - {series: 'parley_store_errors_total{instance="a"}', values: '0+1x200'}
      - {series: 'parley_actor_crashes_total{instance="a"}', values: '0+1x200'}
      - {series: 'parley_store_free_bytes{instance="a"}', values: '200000-100x200'}
      - {series: 'parley_stage_duration_seconds_bucket{instance="a", stage="answer", le="1"}', values: '0x200'}
      - {series: 'parley_stage_duration_seconds_bucket{instance="a", stage="answer", le="2"}', values: '0+60x200'}
      - {series: 'parley_stage_duration_seconds_bucket{instance="a", stage="answer", le="+Inf"}', values: '0+60x200'}
      - {series: 'parley_requests_refused_total{instance="a", reason="overloaded"}', values: '0+120x200'}
      - {series: 'parley_connections{instance="a"}', values: '95x200'}
      - {series: 'parley_connections_max{instance="a"}', values: '100x200'}
      - {series: 'parley_jobs_stalled_seconds{instance="a", kind="erase"}', values: '0+60x200'}
      - {series: 'parley_certificate_expires_timestamp_seconds{instance="a", of="clients"}', values: '864000x200'}
      - {series: 'parley_key_expires_timestamp_seconds{instance="a", of="api"}', values: '864000x200'}
      - {series: 'parley_groups_without_leader{instance="a"}', values: '0 2x200'}
      - {series: 'parley_elections_total{instance="a"}', values: '0+60x200'}
      - {series: 'parley_replica_lag_entries{instance="a"}', values: '0 5000x200'}
      - {series: 'parley_links_broken{instance="a"}', values: '0 1x200'}
      - {series: 'parley_clock_skew_seconds{instance="a"}', values: '0 -90x200'}
      - {series: 'parley_files_missing{instance="a"}', values: '0 900x200'}
      - {series: 'parley_files_lost{instance="a"}', values: '0 1x200'}
      - {series: 'parley_build_info{instance="a", version="1"}', values: '1x200'}
      - {series: 'parley_backup_verify_failed{instance="a"}', values: '0 1x200'}
      - {series: 'parley_backup_lag_seconds{instance="a"}', values: '3 90x200'}
      - {series: 'parley_backup_failed{instance="a"}', values: '0 1x200'}
      - {series: 'parley_restore_undecided{instance="a"}', values: '0 1x200'}
      - {series: 'parley_restore_unreviewed{instance="a"}', values: '0 1x200'}
      - {series: 'parley_settings_differ{instance="a"}', values: '0 1x200'}
      - {series: 'parley_uploads_refused{instance="a"}', values: '0 1x200'}
      - {series: 'parley_unfit_to_lead{instance="a"}', values: '0 1x200'}
      - {series: 'parley_files_bucket_failures_total{instance="a"}', values: '0+1x200'}
      - {series: 'parley_webhook_oldest_seconds{instance="a"}', values: '0+60x200'}
      - {series: 'parley_webhook_events_total{instance="a", outcome="refused"}', values: '0+1x200'}
      - {series: 'parley_webhook_events_total{instance="a", outcome="lost"}', values: '0+1x200'}
      - {series: 'parley_before_send_total{instance="a", outcome="failed_open"}', values: '0+1x200'}
      - {series: 'parley_push_lanes_paused{instance="a", app="ios"}', values: '0 1x200'}
      - {series: 'parley_push_oldest_seconds{instance="a"}', values: '0+60x200'}
      - {series: 'parley_push_results_total{instance="a", app="ios", outcome="refused"}', values: '0+2x200'}
      - {series: 'parley_push_results_total{instance="a", app="ios", outcome="sent"}', values: '0+1x200'}
      - {series: 'parley_push_results_total{instance="a", app="web", outcome="refused"}', values: '0+1x200'}
      - {series: 'parley_push_results_total{instance="a", app="web", outcome="sent"}', values: '0+2x200'}
    promql_expr_test:
      - {eval_time: 0m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples:
          - {labels: '{alertname="ParleyNodeDown"}', value: 1}
          - {labels: '{alertname="ParleyNotReady"}', value: 1}
          - {labels: '{alertname="ParleyCannotWrite"}', value: 1}
          - {labels: '{alertname="ParleyDiskFails"}', value: 1}
          - {labels: '{alertname="ParleyActorCrashed"}', value: 1}
          - {labels: '{alertname="ParleyDiskFillsUp"}', value: 1}
          - {labels: '{alertname="ParleyAnswersSlowly"}', value: 1}
          - {labels: '{alertname="ParleyOverloaded"}', value: 1}
          - {labels: '{alertname="ParleyFewFilesLeft"}', value: 1}
          - {labels: '{alertname="ParleyJobStalled"}', value: 1}
          - {labels: '{alertname="ParleyCertificateEnds"}', value: 1}
          - {labels: '{alertname="ParleyKeyExpires"}', value: 1}
          - {labels: '{alertname="ParleyWithoutLeader"}', value: 1}
          - {labels: '{alertname="ParleyElectionsFrequent"}', value: 1}
          - {labels: '{alertname="ParleyReplicaLags"}', value: 1}
          - {labels: '{alertname="ParleyLinkBroken"}', value: 1}
          - {labels: '{alertname="ParleyClockSkew"}', value: 1}
          - {labels: '{alertname="ParleyFilesMissing"}', value: 1}
          - {labels: '{alertname="ParleyFilesLost"}', value: 1}
          - {labels: '{alertname="ParleyBackupOld"}', value: 1}
          - {labels: '{alertname="ParleyBackupNotVerified"}', value: 1}
          - {labels: '{alertname="ParleyBackupFailed"}', value: 1}
          - {labels: '{alertname="ParleyBackupLags"}', value: 1}
          - {labels: '{alertname="ParleyRestoreUndecided"}', value: 1}
          - {labels: '{alertname="ParleyRestoreUnreviewed"}', value: 1}
          - {labels: '{alertname="ParleySettingsDiffer"}', value: 1}
          - {labels: '{alertname="ParleyUploadsRefused"}', value: 1}
          - {labels: '{alertname="ParleyUnfitToLead"}', value: 1}
          - {labels: '{alertname="ParleyBucketFails"}', value: 1}
          - {labels: '{alertname="ParleyWebhookBehind"}', value: 1}
          - {labels: '{alertname="ParleyWebhookRefuses"}', value: 1}
          - {labels: '{alertname="ParleyWebhookEventsLost"}', value: 1}
          - {labels: '{alertname="ParleyBeforeSendFails"}', value: 1}
          - {labels: '{alertname="ParleyPushPaused"}', value: 1}
          - {labels: '{alertname="ParleyPushWaiting"}', value: 1}
          - {labels: '{alertname="ParleyPushRefused"}', value: 1}
  - interval: 4m
    input_series:
      - {series: 'parley_build_info{instance="a", version="1"}', values: '1x800'}
      - {series: 'parley_backup_last_timestamp_seconds{instance="a"}', values: '3600x800'}
      # This node backs up once a week, so it is not late.
      - {series: 'parley_backup_last_timestamp_seconds{instance="b"}', values: '0x800'}
      - {series: 'parley_backup_every_seconds{instance="b"}', values: '604800x800'}
    promql_expr_test:
      - {eval_time: 2d, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 51h
        exp_samples:
          - {labels: '{alertname="ParleyBackupOld"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'parley_backup_last_timestamp_seconds{instance="hourly"}', values: '0x200'}
      - {series: 'parley_backup_every_seconds{instance="hourly"}', values: '3600x200'}
      - {series: 'parley_backup_last_timestamp_seconds{instance="future"}', values: '864000x200'}
      - {series: 'parley_backup_last_timestamp_seconds{instance="unscheduled"}', values: '0x200'}
      - {series: 'parley_backup_every_seconds{instance="unscheduled"}', values: '0x200'}
      - {series: 'parley_settings_differ{instance="restarting"}', values: '1x45 0x155'}
    promql_expr_test:
      - {eval_time: 45m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 190m
        exp_samples:
          - {labels: '{alertname="ParleyBackupOld", instance="hourly"}', value: 1}
          - {labels: '{alertname="ParleyBackupOld", instance="future"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'parley_jobs_stalled_seconds{instance="a", kind="erase"}', values: '0+60x20 0x10'}
      - {series: 'parley_jobs_stalled_seconds{instance="a", kind="wipe"}', values: '600x30'}
    promql_expr_test:
      - {eval_time: 15m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - expr: count by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ParleyJobStalled", kind="erase"}', value: 1}
      - {eval_time: 21m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
