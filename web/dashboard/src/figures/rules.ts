// The alerts of the dashboard and of Prometheus. After a change, `npm run generate` in web/ writes
// docs/monitoring/alerts.yml anew.

import { duration } from "../format.js";
import {
  above, comesWithin, diskFullWithin, either, grows, growsFaster, isZero, olderThan, rateAbove, shareAbove, slowerThan,
  type Condition, type Counter, type Seen,
} from "./conditions.js";
import { timeUntilFull } from "./samples.js";

export interface Rule {
  when: Condition;
  /** Prometheus fires the alert once the condition has held for this long. The dashboard fires it at once. */
  for?: string;
  severity: "page" | "ticket";
  /** The text in Prometheus, with its templates. */
  summary: string;
  /** The text in the dashboard, which follows "Node N:". */
  text: string | ((seen: Seen) => string);
}

const refused = (reasons: string): Counter => ["requests_refused_total", "reason", reasons];
const pushes = (outcomes: string): Counter => ["push_results_total", "outcome", outcomes];

export const rules: Record<string, Rule> = {
  ParleyNodeDown: {
    // The page has no figures of a silent node, so `alertsOf` finds it.
    when: { expr: 'up{job="parley"} == 0', holds: () => false }, for: "1m", severity: "page",
    summary: "{{ $labels.instance }} does not answer",
    text: "no answer",
  },
  ParleyNotReady: {
    when: isZero("ready"), for: "2m", severity: "page",
    summary: "{{ $labels.instance }} takes no clients; /readyz says why",
    text: "no clients are taken",
  },
  ParleyCannotWrite: {
    when: isZero("store_writable"), for: "1m", severity: "page",
    summary: "{{ $labels.instance }} refuses to write; parleyctl status says why",
    text: "writes are refused",
  },
  ParleyDiskFails: {
    when: either(grows(["store_errors_total"], 10), grows(refused("storage_failed"), 10)), severity: "page",
    summary: "the disk of {{ $labels.instance }} fails",
    text: "the disk fails",
  },
  ParleyDiskFillsUp: {
    when: diskFullWithin(2), for: "1h", severity: "ticket",
    summary: "the disk of {{ $labels.instance }} is full within two days",
    text: ({ hour }) => `the disk is full in ${duration(timeUntilFull(hour)!)} at this rate`,
  },
  ParleyAnswersSlowly: {
    when: slowerThan("answer", 0.99, 5, 1), for: "5m", severity: "page",
    summary: "one request in a hundred takes more than a second at {{ $labels.instance }}",
    text: "one request in a hundred takes more than a second",
  },
  ParleyOverloaded: {
    when: rateAbove(refused("overloaded|no_credit"), 5, 1), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} refuses requests: it has more than it can do",
    text: "requests are refused for overload",
  },
  ParleyFewFilesLeft: {
    when: either(shareAbove("process_open_fds", "process_max_fds", 0.9),
      shareAbove("parley_connections", "parley_connections_max", 0.9)), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} has nearly as many open files or connections as it may",
    text: "few files or connections are left",
  },
  ParleyBackupOld: {
    when: olderThan("backup_last_timestamp_seconds", 2), for: "1h", severity: "ticket",
    summary: "{{ $labels.instance }} has no backup of the last two days",
    text: "there is no backup of the last two days",
  },
  ParleyBackupNotVerified: {
    when: above("backup_verify_failed", 0), severity: "ticket",
    summary: "the newest backup that {{ $labels.instance }} knows does not restore",
    text: "the backup does not restore",
  },
  ParleyCertificateEnds: {
    when: comesWithin("certificate_expires_timestamp_seconds", 14), for: "1h", severity: "ticket",
    summary: "the certificate of {{ $labels.instance }} for {{ $labels.of }} ends within two weeks",
    text: "a certificate ends within two weeks",
  },
  ParleyWithoutLeader: {
    when: above("groups_without_leader", 0), for: "1m", severity: "page",
    summary: "{{ $labels.instance }} sees no leader of {{ $value }} shards",
    text: "some shards have no leader",
  },
  ParleyFilesMissing: {
    when: above("files_missing", 0), for: "30m", severity: "ticket",
    summary: "{{ $labels.instance }} has yet to fetch {{ $value }} files of users",
    text: "files of users are yet to be fetched",
  },
  ParleyFilesLost: {
    when: above("files_lost", 0), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} lacks {{ $value }} files of users that no node has",
    text: "files of users are lost",
  },
  ParleyBucketFails: {
    when: grows(["files_bucket_failures_total"], 5), for: "10m", severity: "ticket",
    summary: "{{ $labels.instance }} cannot use the bucket of users' files",
    text: "the bucket of users' files fails",
  },
  ParleyWebhookBehind: {
    when: above("webhook_oldest_seconds", 300), for: "5m", severity: "ticket",
    summary: "events have waited at {{ $labels.instance }} for more than five minutes",
    text: "a webhook is five minutes behind",
  },
  ParleyWebhookRefuses: {
    when: grows(["webhook_events_total", "outcome", "refused"], 60), severity: "ticket",
    summary: "a receiver has refused events of {{ $labels.instance }}, which are dead letters now",
    text: "there are new dead letters",
  },
  ParleyWebhookEventsLost: {
    when: grows(["webhook_events_total", "outcome", "lost"], 60), severity: "ticket",
    summary: "{{ $labels.instance }} has deleted events that their receiver never took",
    text: "undelivered events were deleted",
  },
  ParleyBeforeSendFails: {
    when: grows(["before_send_total", "outcome", "failed_.*"], 5), for: "10m", severity: "page",
    summary: "{{ $labels.instance }} gets no verdicts from the before-send hook ({{ $labels.outcome }})",
    text: "the before-send hook fails",
  },
  ParleyPushPaused: {
    when: above("push_lanes_paused", 0), for: "5m", severity: "page",
    summary: "{{ $labels.instance }} cannot send the push notifications of {{ $labels.app }}",
    text: "push notifications cannot be sent",
  },
  ParleyPushWaiting: {
    when: above("push_oldest_seconds", 60), for: "5m", severity: "ticket",
    summary: "push notifications have waited at {{ $labels.instance }} for more than five minutes",
    text: "push notifications wait",
  },
  ParleyPushRefused: {
    when: growsFaster(pushes("refused"), pushes("sent|gone"), 5), for: "5m", severity: "ticket",
    summary: "most push notifications of {{ $labels.app }} at {{ $labels.instance }} are refused",
    text: "most push notifications are refused",
  },
};
