// An older node refuses fields that it lacks, or in Cap'n Proto ignores them.

import { ParleyError } from "./errors.js";
import { mentionedIn } from "./mentions.js";
import type { Content, Fields } from "./types.js";

/** By request: the fields that need a feature, with those of a `file`. With `true` the request itself needs it. */
type Needs = Record<string, string[] | true | undefined>;

const inContent = (...names: string[]): Needs => ({ send: names, revise: names, grow: names });

/** What must not be ignored, by feature. */
const needs: Record<string, Needs> = {
  rich: {
    ...inContent("attachments", "thread", "mention_all", "thumbnail", "duration_ms", "waveform"),
    history: ["thread", "pinned"],
    get_file: ["index", "thumbnail"],
    keep_file: ["index", "thumbnail"],
    change_conversation: ["unread_from"],
    change_room: ["members_mention_all"],
    pin: true, set_disappearing: true, reactions: true, threads: true, change_thread: true,
  },
  additions: {
    ...inContent("poll", "summary", "push"),
    conversations: ["tags", "title"],
    search: ["sender", "files"],
    reactions: ["votes"],
    threads: ["unread"],
    change_room: ["picture"],
    annotate: true, vote: true, end_poll: true, signal: true, schedule: true, unschedule: true, list_scheduled: true,
    files: true, search_all: true, unread_threads: true, read_all: true,
  },
  channels: { members: ["prefix"], watch: true, unwatch: true, browse_rooms: true, clear_live: true },
  readers: { create_room: ["sealed"] },
  policy: { create_room: ["type"] },
  settings: { resolve: true },
  push: { ...inContent("alert"), change_conversation: ["notify"], set_push: true, push: true, set_quiet_hours: true },
  apps: {
    ...inContent("data", "stoppable"),
    create_room: ["history", "managed", "key", "data", "tags", "directory", "unless_blocked"],
    change_room: ["history", "managed", "data", "tags", "directory"],
    conversations: ["tag", "unread"],
    search: ["prefix"],
    set_privacy: ["listed"],
  },
};

/** The fields that are left out for a node without the feature, because the request is right without them. */
const optional: Record<string, string[]> = {
  additions: ["also_in_room"],
  apps: ["shared", "with"],
  changes: ["with_cursor", "changed_since"],
  channels: ["skip", "by_sort_time", "thread_mentions"],
  compact: ["compact"],
  exact_list: ["previews", "folded", "unseen_from"],
  mention_spans: ["mention_spans"],
};

/** The fields for a node with these features. */
export function forNode(features: string[], member: string, { ...fields }: object): object {
  const given = { ...fields, ...(fields as Content).file } as Fields;
  for (const feature in needs) {
    const needed = features.includes(feature) ? [] : needs[feature]![member];
    if (needed === true || needed?.some(name => member === "change_room" ? name in given : given[name]))
      throw new ParleyError("unsupported", `the node lacks the feature ${feature}`);
  }
  if (given.mention_spans && !features.includes("mention_spans")) // The mentions still count.
    (fields as Fields).mentions = mentionedIn(fields);
  for (const feature in optional)
    if (!features.includes(feature))
      optional[feature]!.forEach(name => delete (fields as Fields)[name]);
  return fields;
}
