// The parts that an app can replace. They have the names and the data of the web chat's parts, as far as those apply.

import type { ComponentType, ReactElement } from "react";

import type { PartData as WebParts } from "../../../chat/src/embed/contract.js";

type WithMenu<Data> = Omit<Data, "openMenu"> & { openMenu: () => void };

export interface PartData
  extends Pick<WebParts, "avatar" | "empty" | "error" | "growingMessage" | "menu" | "messageBody"> {
  row: Omit<WebParts["row"], "selected" | "data">;
  header: WithMenu<Pick<WebParts["header"], "conversation" | "title" | "subtitle">>;
  message: WithMenu<WebParts["message"]>;
  composerButtons: Omit<WebParts["composerButtons"], "attach">;
}

/** `children` is the default part. Return it to change nothing, or put it inside your own. */
export type PartProps<Part extends keyof PartData> = PartData[Part] & { children: ReactElement };

export type PartComponents = { [Part in keyof PartData]?: ComponentType<PartProps<Part>> };
