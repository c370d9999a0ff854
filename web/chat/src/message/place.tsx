import { h } from "preact";

import type { Place } from "../client.js";
import { t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { Icon } from "../ui/icon.js";
import { openMenu, pointOf, type MenuItem } from "../ui/menu.js";
import { coordinatesOf, mapSite } from "./coordinates.js";

const visit = (address: string) => () => void open(address, "_blank", "noreferrer");

/** A location. It has no map, whose server would learn the place and the reader. */
export function PlaceCard({ place, tabIndex }: { place: Place; tabIndex?: number }) {
  const { shown, copied, appUrl, siteUrl } = coordinatesOf(place);
  const items = (): MenuItem[] => [
    ["place", t("openInMapApp"), visit(appUrl)],
    ["link", t("openOnSite", mapSite), visit(siteUrl)],
    ["copy", t("copyCoordinates"), () => copy(copied)],
  ];
  return (
    <button class="place" aria-haspopup="menu" tabIndex={tabIndex} onClick={event => openMenu(pointOf(event), items)}>
      <span class="marker"><Icon name="place" /></span>
      <strong><bdi>{place.label || t("location")}</bdi></strong>
      <small><bdi dir="ltr">{shown}</bdi></small>
    </button>
  );
}
