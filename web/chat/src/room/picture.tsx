import { h } from "preact";

import type { Conversation } from "../client.js";
import { ChatAvatar } from "../people/avatar.js";
import { t } from "../texts/index.js";
import { Button } from "../ui/controls.js";
import { chooseFiles } from "../ui/file_chooser.js";
import { IconButton } from "../ui/icon.js";
import { attempt } from "../ui/overlays.js";
import { cropAvatar } from "../ui/pictures.js";

/** A JPEG of this side stays below the node's 40 KiB, even if it shows noise. */
const pixels = 192;

/** The picture is never sealed, so a sealed room can only remove the one that it has. */
export function RoomPicture({ conversation }: { conversation: Conversation }) {
  const { info, sealed } = conversation;
  const set = async (file: File) => conversation.setPicture(await cropAvatar(file, pixels));
  return sealed && !info?.picture ? null : (
    <div class="portrait">
      <ChatAvatar conversation={conversation} />
      {!sealed && <Button label={t("choosePicture")}
        action={() => chooseFiles({ accept: "image/*" }, ([file]) => file && attempt(set(file)))} />}
      {info?.picture
        && <IconButton icon="trash" label={t("removePicture")} onClick={() => attempt(conversation.setPicture())} />}
    </div>
  );
}
