// The colours, texts, parts and adapters of the screens.

import { createContext, useContext, useMemo, type ComponentType, type ReactElement, type ReactNode } from "react";
import { I18nManager, useColorScheme } from "react-native";

import type { Texts } from "../../../chat/src/texts/contract.js";
import type { Adapters } from "../adapters.js";
import { direction } from "../shared.js";
import { colorsOf, isDarkColor, type Colors } from "./colors.js";
import { defaultLabels, type Labels } from "./labels.js";
import { useLanguage } from "./language.js";
import type { PartComponents, PartData } from "./parts.js";

export interface Insets {
  top: number;
  bottom: number;
  left: number;
  right: number;
}

export interface ChatLookProps {
  /** By default it follows the system. */
  theme?: "light" | "dark";
  /** Missing ones are those of the theme. */
  colors?: Partial<Colors>;
  /** A language tag. By default English. The layout mirrors for a right-to-left language. */
  lang?: string;
  /** The app's own texts in that language, by the keys of docs/reference/texts.md. */
  texts?: Partial<Texts>;
  /** They override `texts`. */
  labels?: Partial<Labels>;
  parts?: PartComponents;
  adapters?: Adapters;
  /** The edges that the screens keep clear, such as those of `useSafeAreaInsets`. */
  insets?: Partial<Insets>;
  /** The origins from which avatars are loaded that users have set by URL. A string has commas between them. */
  avatarOrigins?: string[] | string;
  children?: ReactNode;
}

function lookOf(props: ChatLookProps, theme: "light" | "dark") {
  const colors = colorsOf(theme, props.colors);
  return {
    isDark: isDarkColor(colors.background) ?? theme === "dark",
    isRtl: props.lang ? direction() === "rtl" : !!I18nManager.isRTL,
    colors,
    labels: { ...defaultLabels(), ...props.labels },
    /** For places that have a more exact text by default. */
    appLabels: props.labels ?? {},
    parts: props.parts ?? {},
    adapters: props.adapters ?? {},
    insets: { top: 0, bottom: 0, left: 0, right: 0, ...props.insets },
    avatarOrigins: typeof props.avatarOrigins === "string" ? props.avatarOrigins.split(",") : props.avatarOrigins,
  };
}

export type Look = ReturnType<typeof lookOf>;

const LookContext = createContext<Look | undefined>(undefined);

export function ChatLook(props: ChatLookProps): ReactElement {
  const { colors, lang, texts, labels, parts, adapters, insets, avatarOrigins, children } = props;
  const [version, system] = [useLanguage(lang, texts), useColorScheme()];
  const theme = props.theme ?? (system === "dark" ? "dark" : "light");
  const look = useMemo(() => lookOf(props, theme),
    [theme, version, lang, labels, parts, adapters, JSON.stringify([colors, insets, avatarOrigins])]);
  return <LookContext.Provider value={look}>{children}</LookContext.Provider>;
}

/** Gives the default look to a screen that has no <ChatLook> above it. */
export function WithLook({ children }: { children: ReactElement }): ReactElement {
  return useContext(LookContext) ? children : <ChatLook>{children}</ChatLook>;
}

/** It also renders the component again when the language changes. */
export function useLook(): Look {
  return useContext(LookContext)!;
}

/** Shows its children unless the app replaces the part. Only then is `data` called. */
export function Replaceable<Part extends keyof PartData>({ part, data, children }:
  { part: Part; data: () => PartData[Part]; children: ReactNode }): ReactNode {
  const Replacement = useLook().parts[part] as ComponentType<{ children: ReactElement }> | undefined;
  return Replacement ? <Replacement {...data() as object}><>{children}</></Replacement> : children;
}
