import type { ReactElement } from "react";
import { Image, StyleSheet, Text, View } from "react-native";

import type { Conversation } from "../../../client/src/index.js";
import { tintsOf } from "../look/colors.js";
import { Replaceable, useLook } from "../look/look.js";
import { hueFor, initial, linkedAvatar } from "../shared.js";
import { useChatState } from "../state.js";
import { layout } from "../ui/controls.js";
import { usePicture } from "../ui/media.js";

/** The picture covers the initial, unless it fails to load. A room has no `user`, and is square. */
function Face({ user, title, url, size }: { user?: string; title: string; url?: string; size: number }): ReactElement {
  const { color, backgroundColor } = tintsOf(hueFor(user ?? title), useLook().isDark);
  const { uri, onError } = usePicture({ url });
  const box = { width: size, height: size, borderRadius: size * (user ? 0.5 : 0.3), backgroundColor };
  return (
    <View aria-hidden style={[layout.centre, styles.face, box]}>
      <Replaceable part="avatar" data={() => ({ user, title, url: uri })}>
        <Text allowFontScaling={false} style={{ color, fontSize: size * 0.42, fontWeight: "600" }}>
          {initial(title)}
        </Text>
        {!!uri && <Image source={{ uri }} onError={onError} style={layout.cover} />}
      </Replaceable>
    </View>
  );
}

export function Avatar({ user, size }: { user: string; size: number }): ReactElement {
  const [{ people }, { avatarOrigins }] = [useChatState(), useLook()];
  const profile = people.profile(user);
  const url = profile?.avatar_url ?? linkedAvatar(profile, avatarOrigins);
  return <Face user={user} title={people.nameOf(user)} url={url} size={size} />;
}

export function ChatAvatar({ conversation, size }: { conversation: Conversation; size: number }): ReactElement {
  const { peer, title, info } = conversation;
  return peer ? <Avatar user={peer} size={size} />
    : <Face title={title} url={info?.picture_url} size={size} />;
}

const styles = StyleSheet.create({ face: { overflow: "hidden" } });
