// The alerts of docs/monitoring/alerts.yml, judged by what the page has seen. They ring without that file's delays.

import type { Facts } from "../answers.js";
import { dayUs, duration, secondUs } from "../format.js";
import { growth, labelled, perSecond, quantile, timeUntilFull, total, type Sample } from "./samples.js";

/** The state of one node. */
export interface Seen {
  /** Missing if the node is silent. */
  figures?: Facts;
  /** The samples of the last five minutes, and of the last hour. */
  recent: Sample[];
  hour: Sample[];
  now: number;
}

/** Returns the alert's text, which follows "Node N:", or a false value. */
type Rule = (seen: Seen & { figures: Facts; gauge: (name: string) => number }) => string | false | 0 | undefined;

export const rules: Record<string, Rule> = {
  ParleyNotReady: x => !x.gauge("ready") && "no clients are taken",
  ParleyCannotWrite: x => !x.gauge("store_writable") && "writes are refused",
  ParleyDiskFails: x => growth(x.recent, /store_errors|refused_total storage_failed/) && "the disk fails",
  ParleyDiskFillsUp: x => {
    const left = timeUntilFull(x.hour) ?? Infinity;
    return left < 2 * dayUs && `the disk is full in ${duration(left)} at this rate`;
  },
  ParleyAnswersSlowly: x =>
    (quantile(x.recent, "answer", 0.99) ?? 0) > secondUs
    && "one request in a hundred takes more than a second",
  ParleyOverloaded: x => perSecond(x.recent, /refused_total (overloaded|no_credit)/) > 1
    && "requests are refused for overload",
  ParleyFewFilesLeft: x => (total(x.figures.process_open_fds) > 0.9 * total(x.figures.process_max_fds)
    || x.gauge("connections") > 0.9 * x.gauge("connections_max")) && "few files or connections are left",
  ParleyBackupOld: x => x.now - x.gauge("backup_last_timestamp_seconds") * secondUs > 2 * dayUs
    && "there is no backup of the last two days",
  ParleyBackupNotVerified: x => x.gauge("backup_verify_failed") && "the backup does not restore",
  ParleyCertificateEnds: x => labelled(x.figures.parley_certificate_expires_timestamp_seconds)
    .some(([, ends]) => ends * secondUs - x.now < 14 * dayUs) && "a certificate ends within two weeks",
  ParleyWithoutLeader: x => x.gauge("groups_without_leader") && "some shards have no leader",
  ParleyFilesMissing: x => x.gauge("files_missing") && "files of users are yet to be fetched",
  ParleyFilesLost: x => x.gauge("files_lost") && "files of users are lost",
  ParleyBucketFails: x => growth(x.recent, /bucket_failures/) && "the bucket of users' files fails",
  ParleyWebhookBehind: x => x.gauge("webhook_oldest_seconds") > 300 && "a webhook is five minutes behind",
  ParleyWebhookRefuses: x => growth(x.hour, /webhook_events_total refused/) && "there are new dead letters",
  ParleyWebhookEventsLost: x => growth(x.hour, /webhook_events_total lost/) && "undelivered events were deleted",
  ParleyBeforeSendFails: x => growth(x.recent, /before_send_total failed/) && "the before-send hook fails",
  ParleyPushPaused: x => x.gauge("push_lanes_paused") && "push notifications cannot be sent",
  ParleyPushWaiting: x => x.gauge("push_oldest_seconds") > 60 && "push notifications wait",
  ParleyPushRefused: x => growth(x.recent, /push_results.* refused$/) > growth(x.recent, /push_results.* (sent|gone)$/)
    && "most push notifications are refused",
};

export interface Alert { name: string; text: string }

/** Nodes with the same trouble share one alert. */
export function alertsOf(nodes: Map<number, Seen>): Alert[] {
  const found = [...nodes].flatMap(([node, { figures, ...seen }]) => !figures
    ? [{ node, name: "ParleyNodeDown", text: "no answer" }]
    : Object.entries(rules).flatMap(([name, rule]) => {
      const text = rule({ ...seen, figures, gauge: metric => total(figures[`parley_${metric}`]) });
      return text ? [{ node, name, text }] : [];
    }));
  return [...new Map(found.map(x => [x.text, x.name]))].map(([text, name]) => {
    const numbers = found.filter(x => x.text === text).map(x => x.node);
    return { name, text: `${numbers.length > 1 ? "Nodes" : "Node"} ${numbers.join(", ")}: ${text}.` };
  }).sort((a, b) => Number(b.name === "ParleyNodeDown") - Number(a.name === "ParleyNodeDown"));
}
