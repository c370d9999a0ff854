import { h } from "preact";

import type { Conversation } from "../client.js";
import { t } from "../texts/index.js";
import { Form } from "../ui/form.js";

/** Stands below the messages of a room that the user only watches. */
export function JoinBar({ conversation }: { conversation: Conversation }) {
  return (
    <div class="join-bar">
      <Form inline button={t("joinRoom")} submit={() => conversation.join()}><p>{t("onlyWatching")}</p></Form>
    </div>
  );
}
