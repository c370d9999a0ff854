import type { ReactElement } from "react";
import { Platform, Text, type TextProps, type TextStyle } from "react-native";

import type { Colors } from "../look/colors.js";
import { useLook } from "../look/look.js";

const sizes = {
  tiny: { fontSize: 11, lineHeight: 15 }, small: { fontSize: 13, lineHeight: 18 },
  medium: { fontSize: 15, lineHeight: 20 }, body: { fontSize: 16, lineHeight: 22 },
  large: { fontSize: 17, lineHeight: 22 },
};

/** A text with `numberOfLines` is clipped, which would cut off the dots below Arabic letters. */
const deep = { paddingBottom: 3, marginBottom: -3 };

interface WordsProps extends TextProps {
  tone?: keyof Colors;
  size?: keyof typeof sizes;
  bold?: boolean;
  /** It is aligned by its own language, and not by the layout. */
  natural?: boolean;
}

/** On a phone `left` is mirrored with the layout, and in a browser it is not. */
const alignedToStart = (isRtl: boolean): TextStyle =>
  ({ textAlign: isRtl && Platform.OS === "web" ? "right" : "left" });
export const alignedToEnd = (isRtl: boolean): TextStyle =>
  ({ textAlign: isRtl && Platform.OS === "web" ? "left" : "right" });

export function Words({ tone = "text", size = "body", bold, natural, style, ...rest }: WordsProps): ReactElement {
  const { colors, isRtl } = useLook();
  const own: TextStyle = { ...sizes[size], color: colors[tone], fontWeight: bold ? "600" : "400" };
  return <Text {...rest} style={[own, !natural && alignedToStart(isRtl), !!rest.numberOfLines && deep, style]} />;
}

/** Keeps a name or a text from changing the direction of the line around it. */
export const isolated = (text: string): string => `\u2068${text}\u2069`;
