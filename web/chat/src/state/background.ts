export { ifRetryable, inBackground, throttle } from "../../../client/src/internal.js";
