// The entry point `parley-chat/testing`: a private node for a test, under any runner. See docs/build/testing.md.

export type { Push, WebhookRequest } from "./testing/captures.js";
export {
  startNode, type DevNode, type EventFilter, type NodeOptions, type PushFilter, type Waiting,
} from "./testing/dev_node.js";
