import { h } from "preact";

import type { Place } from "../client.js";
import { locale, t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { Icon } from "../ui/icon.js";
import { openMenu, pointOf, type MenuItem } from "../ui/menu.js";

const mapSite = "openstreetmap.org";

const visit = (address: string) => () => void open(address, "_blank", "noreferrer");
const inDegrees = (value: number) => `${value.toLocaleString(locale(), { maximumFractionDigits: 5 })}°`;

/** A location. It has no map, whose server would learn the place and the reader. */
export function PlaceCard({ place: { latitude, longitude, label }, tabIndex }: { place: Place; tabIndex?: number }) {
  const [north, east] = [latitude.toFixed(6), longitude.toFixed(6)];
  const items = (): MenuItem[] => [
    ["place", t("openInMapApp"), visit(`geo:${north},${east}`)],
    ["link", t("openOnSite", mapSite), visit(`https://www.${mapSite}/?mlat=${north}&mlon=${east}&zoom=16`)],
    ["copy", t("copyCoordinates"), () => copy(`${north}, ${east}`)],
  ];
  return (
    <button class="place" aria-haspopup="menu" tabIndex={tabIndex} onClick={event => openMenu(pointOf(event), items)}>
      <span class="marker"><Icon name="place" /></span>
      <strong><bdi>{label || t("location")}</bdi></strong>
      <small><bdi dir="ltr">{inDegrees(latitude)} · {inDegrees(longitude)}</bdi></small>
    </button>
  );
}
