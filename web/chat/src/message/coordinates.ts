import type { Place } from "../client.js";
import { locale } from "../texts/index.js";

export const mapSite = "openstreetmap.org";

const inDegrees = (value: number) => `${value.toLocaleString(locale(), { maximumFractionDigits: 5 })}°`;

/** A location as text for the screen and for the clipboard, and as links. */
export function coordinatesOf({ latitude, longitude }: Place) {
  const [north, east] = [latitude.toFixed(6), longitude.toFixed(6)];
  return {
    shown: `${inDegrees(latitude)} · ${inDegrees(longitude)}`,
    copied: `${north}, ${east}`,
    appUrl: `geo:${north},${east}`,
    siteUrl: `https://www.${mapSite}/?mlat=${north}&mlon=${east}&zoom=16`,
  };
}
