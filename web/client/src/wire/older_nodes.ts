// An older node refuses fields that it lacks, or in Cap'n Proto ignores them.

import { ParleyError } from "./errors.js";
import { mentionedIn } from "./mentions.js";
import type { Content, Fields } from "./types.js";

/** By request: the fields of the feature `apps` that must not be ignored. */
const needApps: Record<string, string[] | undefined> = {
  create_room: ["history", "managed", "key", "data", "tags", "directory", "unless_blocked"],
  change_room: ["history", "managed", "data", "tags", "directory"],
  send: ["data"],
  revise: ["data"],
  grow: ["data", "stoppable"],
  conversations: ["tag", "unread"],
  search: ["prefix"],
  set_privacy: ["listed"],
};

const richContent = ["attachments", "thread", "mention_all", "thumbnail", "duration_ms", "waveform"];

/** The same for `rich`, with the fields of a `file`. A request of that feature is listed with a field that it needs. */
const needRich: Record<string, string[] | undefined> = {
  send: richContent,
  revise: richContent,
  grow: richContent,
  history: ["thread", "pinned"],
  get_file: ["index", "thumbnail"],
  keep_file: ["index", "thumbnail"],
  change_conversation: ["unread_from"],
  change_room: ["members_mention_all"],
  pin: ["room"],
  set_disappearing: ["to"],
  reactions: ["conversation"],
  threads: ["conversation"],
  change_thread: ["conversation"],
};

const addedContent = ["poll", "summary", "push"];

/** The same for `additions`. A request of that feature is listed with `true`. */
const needAdditions: Record<string, string[] | true | undefined> = {
  send: addedContent,
  revise: addedContent,
  grow: addedContent,
  conversations: ["tags", "title"],
  search: ["sender", "files"],
  reactions: ["votes"],
  threads: ["unread"],
  change_room: ["picture"],
  annotate: true, vote: true, end_poll: true, signal: true, schedule: true, unschedule: true, list_scheduled: true,
  files: true, search_all: true, unread_threads: true, read_all: true,
};

/** The requests of `push`. Its fields in other requests are `alert` and `notify`. */
const pushRequests = ["set_push", "push", "set_quiet_hours"];

/** The fields for a node with these features. Without `apps`, no room shares history, and pages have no extras. */
export function forNode(features: string[], member: string, fields: object): object {
  if (!features.includes("rich") && Object.entries({ ...fields, ...(fields as Content).file })
    .some(([name, value]) => value !== undefined && needRich[member]?.includes(name)))
    throw new ParleyError("unsupported", "the node lacks the feature rich");
  if (!features.includes("additions")) {
    const needed = needAdditions[member];
    if (needed === true || needed?.some(name => (fields as Fields)[name] !== undefined))
      throw new ParleyError("unsupported", "the node lacks the feature additions");
    if ("also_in_room" in fields) // Every reply stands in the room there.
      fields = { ...fields, also_in_room: undefined };
  }
  const { alert, notify, mention_spans, sealed, type } = fields as Fields;
  if (sealed && member === "create_room" && !features.includes("readers"))
    throw new ParleyError("unsupported", "the node lacks the feature readers");
  if (type && member === "create_room" && !features.includes("policy"))
    throw new ParleyError("unsupported", "the node lacks the feature policy");
  if (mention_spans && !features.includes("mention_spans")) // The mentions still count.
    fields = { ...fields, mentions: mentionedIn(fields), mention_spans: undefined };
  if (!features.includes("push") && (alert || notify || pushRequests.includes(member)))
    throw new ParleyError("unsupported", "the node lacks the feature push");
  if (features.includes("apps"))
    return fields;
  if (Object.entries(fields).some(([name, value]) => value && needApps[member]?.includes(name)))
    throw new ParleyError("unsupported", "the node lacks the feature apps");
  return { ...fields, shared: undefined, with: undefined };
}
