// The entry point `parley-chat/backend`: a typed client of the HTTP routes.

import type * as api from "./backend/types.js";

export { Backend } from "./backend/calls.js";
export {
  BackendError, pages, type BackendOptions, type CallOptions, type CreateOptions, type KeyedOptions, type RangeOptions,
  type Upload,
} from "./backend/transport.js";
export type { api };
