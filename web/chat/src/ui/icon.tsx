import { h, type JSX } from "preact";

import { numeral } from "../texts/format.js";

const ring = "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18";
const eye = "M2 12s3.5-7 10-7 10 7 10 7-3.5 7-10 7S2 12 2 12M12 9a3 3 0 1 0 0 6 3 3 0 0 0 0-6";
const bell = "M4 17h16l-2-3V9A6 6 0 0 0 6 9v5zM10 21h4";

/** Outlines on a grid of 24 by 24. */
export const icons = {
  alert: `${ring}M12 8v5M12 16v.1`,
  announce: "M4 9v6h5l10 4V5L9 9zM8 15l1 5",
  at: "M12 8a4 4 0 1 0 .01 0M16 8v5a2.5 2.5 0 0 0 5 0v-1a9 9 0 1 0-4 7.5",
  attach: "m20 12-7 7a5.3 5.3 0 0 1-7.5-7.5L13 4a3.5 3.5 0 0 1 5 5l-7.5 7.5A1.8 1.8 0 0 1 8 14l7-7",
  back: "m15 5-7 7 7 7",
  ban: `${ring}M6 6l12 12`,
  bell,
  chat: "M7 4h10a4 4 0 0 1 4 4v5a4 4 0 0 1-4 4h-5l-5 4v-4a4 4 0 0 1-4-4V8a4 4 0 0 1 4-4",
  check: "m5 13 4 4L19 7",
  checks: "m2 13 4 4L16 7M12 17 22 7",
  clock: `${ring}M12 7v5l3 2`,
  close: "M6 6l12 12M18 6 6 18",
  copy: "M9 9h11v11H9zM5 15H4V4h11v1",
  down: "m5 9 7 7 7-7",
  download: "M12 4v11M7 11l5 5 5-5M5 20h14",
  edit: "m4 20 1-5L16 4l4 4L9 19zM14 6l4 4",
  eye,
  file: "M14 3H6v18h13V8zv5h5",
  forward: "m15 5 5 5-5 5M20 10h-9a7 7 0 0 0-7 7v2",
  hide: `${eye}M4 3l16 18`,
  info: `${ring}M12 11v5M12 8v.1`,
  keys: "M3 6h18v12H3zM7 10h.1M12 10h.1M17 10h.1M8 14h8",
  leave: "M10 4H5v16h5M16 8l4 4-4 4M20 12H10",
  link: "m9 15 6-6M11 6l1-1a5 5 0 0 1 7 7l-1 1M13 18l-1 1a5 5 0 0 1-7-7l1-1",
  list: "M9 6h11M9 12h11M9 18h11M4 6h.1M4 12h.1M4 18h.1",
  lock: "M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4",
  mic: "M9 6a3 3 0 0 1 6 0v5a3 3 0 0 1-6 0zM5 11a7 7 0 0 0 14 0M12 18v3",
  minus: "M5 12h14",
  more: "M5 11a1 1 0 1 0 .01 0M12 11a1 1 0 1 0 .01 0M19 11a1 1 0 1 0 .01 0",
  mute: `${bell}M3 3l18 18`,
  next: "m9 5 7 7-7 7",
  pause: "M9 5v14M15 5v14",
  people: "M9 4a4 4 0 1 0 .01 0M2 20c1-6 13-6 14 0M17 5a4 4 0 0 1 0 6M19 16q2.5 1 3 4",
  picture: "M4 4h16v16H4zM4 17l5-5 4 4 2-2 5 5M15 9v.1",
  pin: "M8 3h8M9 3v7l-3 5h12l-3-5V3M12 15v6",
  place: "M12 21c-4-4-7-7-7-11a7 7 0 0 1 14 0c0 4-3 7-7 11M12 7.5a2.5 2.5 0 1 0 .01 0",
  play: "M8 5v14l11-7z",
  plus: "M12 5v14M5 12h14",
  previous: "m15 5-7 7 7 7",
  reply: "m9 5-5 5 5 5M4 10h9a7 7 0 0 1 7 7v2",
  search: "M11 4a7 7 0 1 0 .01 0M16 16l5 5",
  send: "M12 19V5M6 11l6-6 6 6",
  settings: "M3 7h9M18 7h3M15 4a3 3 0 1 0 .01 0M3 17h3M12 17h9M9 14a3 3 0 1 0 .01 0",
  shield: "m12 3 8 3c0 8-2 12-8 15-6-3-8-7-8-15z",
  smile: `${ring}M9 10v.1M15 10v.1M8.5 14.5q3.5 3 7 0`,
  thread: "M3 4h13v9H9l-3 3v-3H3zM19 9h2v9h-2v3l-4-3h-4v-2",
  timer: "M12 5a8 8 0 1 0 .01 0M12 9v4M9 2h6",
  trash: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13",
  unlocked: "M5 11h14v10H5zM8 11V7a4 4 0 0 1 7.7-1.5",
  unread: "M12 4H7a4 4 0 0 0-4 4v5a4 4 0 0 0 4 4v4l5-4h5a4 4 0 0 0 4-4v-1M19 3a2.5 2.5 0 1 0 .01 0",
  up: "m5 15 7-7 7 7",
};

export type IconName = keyof typeof icons;

/** Without a label it is decoration. */
export function Icon({ name, label }: { name: IconName; label?: string }) {
  return (
    <svg class={`icon icon-${name}`} viewBox="0 0 24 24" role="img" aria-hidden={!label}>
      {label && <title>{label}</title>}
      <path d={icons[name]} />
    </svg>
  );
}

type ButtonProps = { icon: IconName; label: string; badge?: number } & JSX.IntrinsicElements["button"];

export function IconButton({ icon, label, badge = 0, ...rest }: ButtonProps) {
  return (
    <button type="button" class={`icon-button button-${icon}`} title={label}
      aria-label={badge ? `${label}, ${numeral(badge)}` : label} {...rest}>
      <Icon name={icon} />
      {badge > 0 && <b class="badge">{numeral(badge)}</b>}
    </button>
  );
}
