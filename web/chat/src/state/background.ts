export { inBackground, throttle } from "../../../client/src/internal.js";
