import { h, type JSX } from "preact";

import { numeral } from "../texts/format.js";
import { icons, type IconName } from "./icon_paths.js";

export type { IconName };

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
