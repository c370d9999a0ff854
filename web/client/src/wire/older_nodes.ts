// An older node refuses fields that it lacks, or in Cap'n Proto ignores them.

import { ParleyError } from "./errors.js";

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

/** The fields for a node with these features. Without `apps`, no room shares history, and pages have no extras. */
export function forNode(features: string[], member: string, fields: object): object {
  if (features.includes("apps"))
    return fields;
  if (Object.entries(fields).some(([name, value]) => value && needApps[member]?.includes(name)))
    throw new ParleyError("unsupported", "the node lacks the feature apps");
  return { ...fields, shared: undefined, with: undefined };
}
