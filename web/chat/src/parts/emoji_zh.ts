export { default } from "../../../vendor/emoji/zh.js";
