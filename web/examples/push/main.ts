// A push gateway for Parley. docs/build/push.md has the settings.
//
//   esbuild main.ts --bundle --platform=node --format=esm --outfile=push.mjs
//   WEBHOOK_SECRET=whsec_... node push.mjs settings.json

import { readFileSync } from "node:fs";

import { Apns, type ApnsSettings } from "./apns.js";
import { devicesInFile } from "./devices.js";
import { Fcm, type FcmSettings } from "./fcm.js";
import { gateway } from "./gateway.js";

interface Settings {
  host?: string;
  port: number;
  devicesFile: string;
  apns?: Omit<ApnsSettings, "key"> & { keyFile: string };
  fcm?: { url: string; accountFile: string };
}

const read = (path: string) => readFileSync(path, "utf8");
const { host = "127.0.0.1", port, devicesFile, apns, fcm } =
  JSON.parse(read(process.argv[2] ?? "settings.json")) as Settings;

gateway({
  secret: process.env.WEBHOOK_SECRET ?? "",
  devices: devicesInFile(devicesFile),
  providers: {
    apns: apns && new Apns({ ...apns, key: read(apns.keyFile) }),
    fcm: fcm && new Fcm({ url: fcm.url, account: JSON.parse(read(fcm.accountFile)) as FcmSettings["account"] }),
  },
  log: console.log,
}).listen(port, host);
