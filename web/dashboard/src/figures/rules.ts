// The alerts of the dashboard and of Prometheus. After a change, `npm run generate` in web/ writes
// docs/monitoring/alerts.yml and docs/reference/alerts.md anew.

import { duration, secondUs } from "../format.js";
import {
  above, anyAbove, comesWithin, diskFullWithin, either, fartherThan, grows, growsFaster, inFuture, isZero, overdue,
  rateAbove, shareAbove, slowerThan, type Condition, type Counter, type Seen,
} from "./conditions.js";
import { timeUntilFull, total } from "./samples.js";

export interface Rule {
  when: Condition;
  /** Prometheus fires the alert once the condition has held for this long. The dashboard fires it at once. */
  for?: string;
  severity: "page" | "ticket";
  /** The text in Prometheus, with its templates. */
  summary: string;
  /** The text in the dashboard, which follows "Node N:". */
  text: string | ((seen: Seen) => string);
  /** What to do. Commands stand in backticks. */
  advice: string;
  /** The page of the manual that says more, relative to docs/operate. */
  page: string;
}

export const manualPath = (page: string): string => page.startsWith("../") ? `docs/${page.slice(3)}`
  : `docs/operate/${page}`;

const refused = (reasons: string): Counter => ["requests_refused_total", "reason", reasons];
const pushes = (outcomes: string): Counter => ["push_results_total", "outcome", outcomes];
const backupInFuture = inFuture("backup_last_timestamp_seconds");

function whyBackupIsOld({ figures = {}, ...seen }: Seen): string {
  const every = total(figures.parley_backup_every_seconds) * secondUs;
  return backupInFuture.holds({ ...seen, figures }) ? "the time of the newest backup is in the future"
    : `there is no backup of the last ${every ? duration(2 * every) : "two days"}`;
}

export const rules: Record<string, Rule> = {
  ParleyNodeDown: {
    // The page has no figures of a silent node, so `alertsOf` finds it.
    when: { expr: 'up{job="parley"} == 0', holds: () => false }, for: "1m", severity: "page",
    summary: "{{ $labels.instance }} does not answer",
    text: "no answer",
    advice: "Read the end of the node's log, and `systemctl status parleyd`.",
    page: "trouble.md",
  },
  ParleyNotReady: {
    when: isZero("ready"), for: "2m", severity: "page",
    summary: "{{ $labels.instance }} takes no clients; /readyz says why",
    text: "no clients are taken",
    advice: "`/readyz` and `parleyctl status` show the reason.",
    page: "trouble.md",
  },
  ParleyCannotWrite: {
    when: isZero("store_writable"), for: "1m", severity: "page",
    summary: "{{ $labels.instance }} refuses to write; parleyctl status says why",
    text: "writes are refused",
    advice: "`parleyctl status` shows the reason. Usually the disk is full.",
    page: "trouble.md#full-disk",
  },
  ParleyDiskFails: {
    when: either(grows(["store_errors_total"], 10), grows(refused("storage_failed"), 10)), severity: "page",
    summary: "the disk of {{ $labels.instance }} fails",
    text: "the disk fails",
    advice: "Read the errors in the node's log and in `dmesg`. Repair or replace the disk.",
    page: "trouble.md#disk-errors",
  },
  ParleyActorCrashed: {
    when: grows(["actor_crashes_total"], 10), severity: "ticket",
    summary: "a room or an inbox crashed at {{ $labels.instance }}",
    text: "a room or an inbox crashed",
    advice: "This is a bug in Parley. Report it with the errors in the node's log, such as `event=assertion-failed`.",
    page: "trouble.md#failed-assertions",
  },
  ParleyDiskFillsUp: {
    when: diskFullWithin(2), for: "1h", severity: "ticket",
    summary: "the disk of {{ $labels.instance }} is full within two days",
    text: ({ hour }) => `the disk is full in ${duration(timeUntilFull(hour)!)} at this rate`,
    advice: "Enlarge the disk, or keep messages and files for less time.",
    page: "trouble.md#full-disk",
  },
  ParleyAnswersSlowly: {
    when: slowerThan("answer", 0.99, 5, 1), for: "5m", severity: "page",
    summary: "one request in a hundred takes more than a second at {{ $labels.instance }}",
    text: "one request in a hundred takes more than a second",
    advice: "Compare the p99 of the stages to find the slow one.",
    page: "monitoring.md#stages",
  },
  ParleyOverloaded: {
    when: rateAbove(refused("overloaded|no_credit"), 5, 1), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} refuses requests: it has more than it can do",
    text: "requests are refused for overload",
    advice: "Find the busiest senders and the slow stage with `parleyctl top`.",
    page: "overload.md#finding-the-cause",
  },
  ParleyFewFilesLeft: {
    when: either(shareAbove("process_open_fds", "process_max_fds", 0.9),
      shareAbove("parley_connections", "parley_connections_max", 0.9)), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} has nearly as many open files or connections as it may",
    text: "few files or connections are left",
    advice: "Raise the limit of open files.",
    page: "options.md#open-files",
  },
  ParleyJobStalled: {
    when: anyAbove("jobs_stalled_seconds", 15 * 60), severity: "ticket",
    summary: "a job of the kind {{ $labels.kind }} has made no progress for 15 minutes at {{ $labels.instance }}",
    text: "a background job has made no progress for 15 minutes",
    advice: "`parleyctl jobs` shows what the job waits for. It continues by itself once that is resolved.",
    page: "monitoring.md#jobs",
  },
  ParleyBackupOld: {
    when: either(overdue("backup_last_timestamp_seconds", "backup_every_seconds", 2), backupInFuture),
    for: "1h", severity: "ticket",
    summary: "{{ $labels.instance }} has no recent backup, or its newest one has a time in the future",
    text: whyBackupIsOld,
    advice: "Set a schedule, or see `parleyctl backup list` for why it fails. "
      + "If a backup has a time in the future, correct the clock and make a new one.",
    page: "backups.md",
  },
  ParleyBackupFailed: {
    when: above("backup_failed", 0), severity: "ticket",
    summary: "the last backup that {{ $labels.instance }} knows, or the pruning after it, has failed",
    text: "the last backup or its pruning has failed",
    advice: "`parleyctl backup list` and the node's log say why. Fix that, and make a backup.",
    page: "backups.md#errors",
  },
  ParleyBackupLags: {
    when: above("backup_lag_seconds", 60), for: "5m", severity: "ticket",
    summary: "continuous backup lags by more than a minute, as {{ $labels.instance }} knows it",
    text: "continuous backup lags by more than a minute",
    advice: "Losing all nodes now would lose the unshipped changes. `parleyctl backup list` says why.",
    page: "continuous-backup.md#when-shipping-stops",
  },
  ParleyBackupNotVerified: {
    when: above("backup_verify_failed", 0), severity: "ticket",
    summary: "the newest backup that {{ $labels.instance }} knows does not restore",
    text: "the backup does not restore",
    advice: "`parleyctl backup list` says why. Make a new backup, and run `parleyctl backup verify`.",
    page: "backups.md#verify",
  },
  ParleyRestoreUndecided: {
    when: above("restore_undecided", 0), severity: "ticket",
    summary: "{{ $labels.instance }} was restored, and is neither a copy nor has taken over",
    text: "the restore is neither a copy nor a takeover",
    advice: "If this restore replaces the original, run `parleyctl backup take-over`. "
      + "If it runs beside the original, restore into an empty directory with `--restore-as copy`.",
    page: "backups.md#a-restore-that-says-neither",
  },
  ParleyRestoreUnreviewed: {
    when: above("restore_unreviewed", 0), severity: "page",
    summary: "{{ $labels.instance }} was restored to an earlier moment, so revoked keys may work again",
    text: "the restore has undone later revocations and erasures",
    advice: "`parleyctl backup review` lists the undone revocations and erasures. "
      + "`--revoke` repeats the revocations, `--repeat-erasures` repeats both, and `--accept` repeats neither.",
    page: "recovery.md#review-access",
  },
  ParleySettingsDiffer: {
    // Options differ for as long as a rolling restart takes.
    when: above("settings_differ", 0), for: "1h", severity: "ticket",
    summary: "an option of {{ $labels.instance }} differs from that of the other nodes",
    text: "an option differs from that of the other nodes",
    advice: "`parleyctl status` names the option. "
      + "Finish the rolling restart, or restart the node with the value of the others.",
    page: "cluster.md#options-that-must-agree",
  },
  ParleyUploadsRefused: {
    when: above("uploads_refused", 0), for: "5m", severity: "page",
    summary: "{{ $labels.instance }} takes no uploads",
    text: "uploads are refused",
    advice: "`parleyctl status` names the option that differs from the bucket or from other nodes. "
      + "Correct it, and restart the node.",
    page: "cluster.md#options-that-must-agree",
  },
  ParleyUnfitToLead: {
    when: above("unfit_to_lead", 0), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} leaves leading to other nodes, because of its disk, its clock or its options",
    text: "leading is left to other nodes",
    advice: "`parleyctl status` says why. Free space, replace the disk, or correct the clock or the option.",
    page: "cluster.md#when-something-is-wrong",
  },
  ParleyCertificateEnds: {
    when: comesWithin("certificate_expires_timestamp_seconds", 14), for: "1h", severity: "ticket",
    summary: "the certificate of {{ $labels.instance }} for {{ $labels.of }}, or its authority, ends within two weeks",
    text: "a certificate or its authority ends within two weeks",
    advice: "Renew the certificate for clients, operators or nodes. "
      + "If its CA expires first, renew that: `openssl x509 -enddate` shows the end of each.",
    page: "cluster.md#keys-and-certificates",
  },
  ParleyKeyExpires: {
    when: comesWithin("key_expires_timestamp_seconds", 14), for: "1h", severity: "ticket",
    summary: "an {{ $labels.of }} key expires within two weeks, or has expired",
    text: "a key expires within two weeks, or has expired",
    advice: "`parleyctl key list` and `parleyctl operator list` show which key. "
      + "Add a new one, deploy it, and remove the old one.",
    page: "operators.md#keys",
  },
  ParleyWithoutLeader: {
    when: above("groups_without_leader", 0), for: "1m", severity: "page",
    summary: "{{ $labels.instance }} sees no leader of {{ $value }} shards",
    text: "some shards have no leader",
    advice: "`parleyctl cluster status` names the shards and the missing nodes. Bring those nodes back.",
    page: "cluster.md#when-something-is-wrong",
  },
  ParleyElectionsFrequent: {
    // A restart of all nodes takes fewer than two elections for each of the 65 groups.
    when: rateAbove(["elections_total"], 10, 0.5), for: "10m", severity: "ticket",
    summary: "{{ $labels.instance }} wins an election every other second",
    text: "leaders keep changing",
    advice: "Look for a link that drops packets, or a node that lacks CPU or restarts.",
    page: "cluster.md#timeouts",
  },
  ParleyReplicaLags: {
    when: above("replica_lag_entries", 1000), for: "10m", severity: "ticket",
    summary: "a replica lacks {{ $value }} log entries of its leader {{ $labels.instance }}",
    text: "a replica of another node falls behind",
    advice: "`parleyctl cluster status` names a node with a slow disk. Otherwise check the links' bandwidth.",
    page: "cluster.md#failure-handling",
  },
  ParleyLinkBroken: {
    when: above("links_broken", 0), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} reaches {{ $value }} nodes only through other nodes",
    text: "a link to another node is broken, and is relayed",
    advice: "`parleyctl cluster status` names the link. Check the firewalls and routes between its nodes.",
    page: "cluster.md#broken-links",
  },
  ParleyClockSkew: {
    when: fartherThan("clock_skew_seconds", 30), for: "1m", severity: "ticket",
    summary: "the clock of {{ $labels.instance }} is {{ $value }} s from that of the other nodes",
    text: "the clock differs from that of the other nodes",
    advice: "Correct the clock, and run NTP. A node that is a minute off leads nothing and takes no clients.",
    page: "cluster.md#clocks",
  },
  ParleyFilesMissing: {
    when: above("files_missing", 0), for: "30m", severity: "ticket",
    summary: "{{ $labels.instance }} has yet to fetch {{ $value }} files of users",
    text: "files of users are yet to be fetched",
    advice: "Check the links between the nodes. Remove no node while files are missing.",
    page: "cluster.md#files-of-a-replica",
  },
  ParleyFilesLost: {
    when: above("files_lost", 0), for: "5m", severity: "ticket",
    summary: "{{ $labels.instance }} lacks {{ $value }} files of users that no node has, or that the bucket has lost",
    text: "files of users are lost",
    advice: "Bring back a node that has the files. "
      + "If the bucket has lost them, put back earlier versions of its objects. Otherwise only a backup has them.",
    page: "cluster.md#files-of-a-replica",
  },
  ParleyBucketFails: {
    when: grows(["files_bucket_failures_total"], 5), for: "10m", severity: "ticket",
    summary: "{{ $labels.instance }} cannot use the bucket of users' files",
    text: "the bucket of users' files fails",
    advice: "`event=bucket-failed` in the node's log has the error.",
    page: "s3.md#errors",
  },
  ParleyWebhookBehind: {
    when: above("webhook_oldest_seconds", 300), for: "5m", severity: "ticket",
    summary: "events have waited at {{ $labels.instance }} for more than five minutes",
    text: "a webhook is five minutes behind",
    advice: "`parleyctl webhook list` shows which one, and why. A webhook that is switched off also builds a backlog.",
    page: "../build/webhooks.md",
  },
  ParleyWebhookRefuses: {
    when: grows(["webhook_events_total", "outcome", "refused"], 60), severity: "ticket",
    summary: "a receiver has refused events of {{ $labels.instance }}, which are dead letters now",
    text: "there are new dead letters",
    advice: "See `parleyctl webhook failed ID`. "
      + "Fix the receiver, its secret or its clock, then run `parleyctl webhook resend ID`.",
    page: "../build/webhooks.md",
  },
  ParleyWebhookEventsLost: {
    when: grows(["webhook_events_total", "outcome", "lost"], 60), severity: "ticket",
    summary: "{{ $labels.instance }} has deleted events that their receiver never took",
    text: "undelivered events were deleted",
    advice: "Events or dead letters expired. `parleyctl webhook replay` resends what history still has.",
    page: "../build/webhooks.md",
  },
  ParleyBeforeSendFails: {
    when: grows(["before_send_total", "outcome", "failed_.*"], 5), for: "10m", severity: "page",
    summary: "{{ $labels.instance }} gets no verdicts from the before-send hook ({{ $labels.outcome }})",
    text: "the before-send hook fails",
    advice: "Run `parleyctl webhook test ID`. "
      + "With `failed_open` texts pass unchecked; with `failed_closed` nobody can write.",
    page: "../build/webhooks.md",
  },
  ParleyPushPaused: {
    when: above("push_lanes_paused", 0), for: "5m", severity: "page",
    summary: "{{ $labels.instance }} cannot send the push notifications of {{ $labels.app }}",
    text: "push notifications cannot be sent",
    advice: "The provider is unreachable, or refuses the app's key. The log's `push-paused` says which. "
      + "Notifications wait on disk for 24 hours.",
    page: "../build/push.md",
  },
  ParleyPushWaiting: {
    when: above("push_oldest_seconds", 60), for: "5m", severity: "ticket",
    summary: "push notifications have waited at {{ $labels.instance }} for more than five minutes",
    text: "push notifications wait",
    advice: "A provider answers 429 or 5xx, or not at all, perhaps for one device only. "
      + "Compare `later` with `sent` in `parley_push_results_total`.",
    page: "../build/push.md",
  },
  ParleyPushRefused: {
    when: growsFaster(pushes("refused"), pushes("sent|gone"), 5), for: "5m", severity: "ticket",
    summary: "most push notifications of {{ $labels.app }} at {{ $labels.instance }} are refused",
    text: "most push notifications are refused",
    advice: "These notifications are dropped. "
      + "Run `parleyctl push test USER`: often `--sandbox`, the topic or the project is wrong.",
    page: "../build/push.md",
  },
};
