import { Fragment, h } from "preact";
import { useState } from "preact/hooks";

import type { RoomLink } from "../client.js";
import { PersonRow } from "../people/avatar.js";
import type { Room } from "../state/room.js";
import { linkTo } from "../state/route.js";
import { dateAndTime, duration, numeral } from "../texts/format.js";
import { copy } from "../ui/clipboard.js";
import { Button, LongList, Select } from "../ui/controls.js";
import { ErrorLine, Form, type FormValue } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { IconButton } from "../ui/icon.js";
import { attempt } from "../ui/overlays.js";
import { t } from "./texts.js";

/** The node keeps only a hash of each code, so a link can be copied only until this panel closes. */
export function Links({ room }: { room: Room }) {
  const { conversation } = room;
  const { value: links = [], error, reload } = useLoad(() => conversation.links(), [room.version]);
  const [made, setMade] = useState<RoomLink>();
  const make = async (value: FormValue) => {
    setMade(await conversation.makeLink({ seconds: Number(value("seconds")), uses: Number(value("uses")) }));
    reload();
  };
  return <>
    <small>{t("linksHint")}</small>
    {room.may("invite") && <Form button={t("makeLink")} submit={make}>
      <Select name="seconds" label={t("validFor")}
        options={[7 * 24, 1, 24, 30 * 24].map(hours => [hours * 3600, duration(hours * 3600)])} />
      <Select name="uses" label={t("linkUses")} options={[100, 1, 10, 1000].map(count => [count, numeral(count)])} />
    </Form>}
    <div class="stack" role="status">
      {links.some(({ link }) => link === made?.link) && <>
        <p class="notice">{t("linkMade")}</p>
        <Button icon="link" label={t("copyLink")}
          action={() => copy(linkTo(room.chat, { type: "invitation", conversation, code: made!.code! })!)} />
      </>}
    </div>
    <ErrorLine error={error} />
    <LongList items={links} row={({ link, by, until, uses }) =>
      <PersonRow key={link} user={by} note={`${t("usesLeft", uses)} · ${t("until", dateAndTime(until))}`}>
        <IconButton icon="trash" label={t("revokeLink")}
          onClick={() => attempt(conversation.revokeLink(link).then(reload))} />
      </PersonRow>} />
  </>;
}
