import type { ReactElement } from "react";
import { Image, Pressable, StyleSheet, View } from "react-native";

import type { Colors } from "../look/colors.js";
import { useLook } from "../look/look.js";
import { iconImages } from "./icon_images.js";

export type IconName = keyof typeof iconImages;

interface IconProps {
  name: IconName;
  size?: number;
  tone?: keyof Colors;
  /** It overrides `tone`. */
  color?: string;
  /** Without a label it is decoration. */
  label?: string;
}

const mirrored: IconName[] = ["back", "next", "reply", "forward"];

export function Icon({ name, size = 22, tone = "faint", color, label }: IconProps): ReactElement {
  const { colors, isRtl } = useLook();
  return (
    <View {...label ? { accessible: true, role: "img", "aria-label": label } : { "aria-hidden": true }}
      style={isRtl && mirrored.includes(name) && styles.mirrored}>
      <Image source={{ uri: `data:image/png;base64,${iconImages[name]}` }} tintColor={color ?? colors[tone]}
        fadeDuration={0} style={{ width: size, height: size }} />
    </View>
  );
}

interface IconButtonProps extends IconProps {
  label: string;
  onPress: () => unknown;
  disabled?: boolean;
  /** The icon stands on a disc in the accent colour. */
  filled?: boolean;
}

export function IconButton({ label, onPress, disabled, filled, ...icon }: IconButtonProps): ReactElement {
  const { colors } = useLook();
  return (
    <Pressable role="button" aria-label={label} disabled={disabled} onPress={() => void onPress()}
      style={({ pressed }) => [styles.button, { opacity: disabled ? 0.35 : pressed ? 0.6 : 1 }]}>
      <View style={[styles.disc, filled && { backgroundColor: colors.accent }]}>
        <Icon size={filled ? 20 : 24} tone={filled ? "onAccent" : "faint"} {...icon} />
      </View>
    </Pressable>
  );
}

const styles = StyleSheet.create({
  mirrored: { transform: [{ scaleX: -1 }] },
  button: { width: 44, height: 44, alignItems: "center", justifyContent: "center" },
  disc: { width: 38, height: 38, borderRadius: 19, alignItems: "center", justifyContent: "center" },
});
