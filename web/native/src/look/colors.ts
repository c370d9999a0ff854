export interface Colors {
  background: string;
  /** The messages of others, and fields. */
  surface: string;
  /** The user's messages. */
  own: string;
  text: string;
  /** Small print. */
  faint: string;
  accent: string;
  danger: string;
  /** Text on `accent`. By default `background`. */
  onAccent?: string;
  line?: string;
  /** Menus. */
  raised?: string;
  /** Messages that mention the user. */
  mention?: string;
}

/** The web chat's colours. Text has a contrast of 4.5:1 on each background that it is used on. */
const palettes = {
  light: {
    background: "#ffffff", surface: "#f0f2f5", own: "#e4ebff", text: "#1b2130", faint: "#565f70", accent: "#3153cc",
    danger: "#b92525", line: "#e3e6eb", raised: "#ffffff", mention: "#fff3d1",
  },
  dark: {
    background: "#16181d", surface: "#2a2e38", own: "#29365c", text: "#e8eaef", faint: "#adb5c4", accent: "#9db4ff",
    danger: "#ff9d96", line: "#323743", raised: "#1c1f26", mention: "#3d3319",
  },
};

export function colorsOf(theme: "light" | "dark", given: Partial<Colors> = {}): Required<Colors> {
  const { background, surface } = { ...palettes[theme], ...given };
  // The theme's other backgrounds may not suit the app's text, as when a dark app runs on a light system.
  const matching = (given.background ?? given.text) && { raised: background, line: surface, mention: surface };
  return { ...palettes[theme], onAccent: background, ...matching, ...given };
}

/** Undefined unless the colour is written as `#rgb` or `#rrggbb`. */
export function isDarkColor(color: string): boolean | undefined {
  const digits = /^#(\w)\w(\w)\w(\w)\w$|^#(\w)(\w)(\w)$/.exec(color)?.slice(1).filter(Boolean);
  return digits && digits.reduce((sum, digit) => sum + parseInt(digit, 16), 0) < 24;
}

/** The colours of a name, and of the avatar with its initial. */
export function tintsOf(hue: number, isDark: boolean): { color: string; backgroundColor: string } {
  return isDark ? { color: `hsl(${hue}, 70%, 82%)`, backgroundColor: `hsl(${hue}, 30%, 26%)` }
    : { color: `hsl(${hue}, 60%, 26%)`, backgroundColor: `hsl(${hue}, 60%, 89%)` };
}
