export { default } from "../../../vendor/emoji/en.js";
