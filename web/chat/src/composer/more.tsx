import { h } from "preact";

import { useParts, type WritingProps } from "../parts/contract.js";
import { openPart } from "../parts/on_demand.js";
import { t } from "../texts/index.js";
import { IconButton } from "../ui/icon.js";
import { openMenu, pointOf, type MenuItem } from "../ui/menu.js";

/** The button that turns the draft into a poll or a scheduled message. */
export function MoreButton(props: WritingProps) {
  const parts = useParts();
  const items = (): MenuItem[] => [
    ["list", t("newPoll"), () => openPart(parts.additions(), ({ NewPoll }) => <NewPoll {...props} />)],
    ["clock", t("sendLater"), () => openPart(parts.additions(), ({ NewScheduled }) => <NewScheduled {...props} />)],
  ];
  return <IconButton icon="plus" label={t("pollOrLater")} onClick={event => openMenu(pointOf(event), items)} />;
}
