import { h } from "preact";

import type { ReportProps } from "../parts/contract.js";
import { dialogOnDemand } from "../parts/on_demand.js";
import { t } from "../texts/index.js";
import type { MenuItem } from "../ui/menu.js";
import { openOverlay } from "../ui/overlays.js";

const Report = dialogOnDemand(all => all.Report);

export function reportItem(subject: ReportProps["subject"], send: ReportProps["send"], sealed = false): MenuItem {
  return ["alert", t(subject), () => openOverlay(() => <Report subject={subject} send={send} sealed={sealed} />)];
}
