// Shows the annotations of a message: its link preview, and texts such as a translation.

import { Fragment, h } from "preact";

import type { Annotation } from "../client.js";
import { useFailedLoads } from "../state/failed_loads.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { targetOf } from "./links.js";
import type { MessageProps } from "./props.js";

const textOf = (value: unknown) => typeof value === "string" ? value : "";

export function Annotations({ message: { annotations = [], edited = 0 }, tabIndex }: MessageProps) {
  return <>
    {annotations.map(item => item.name === "preview" ? <Preview key={item.seq} preview={item} tabIndex={tabIndex} />
      : textOf(item.data.text) && <p key={item.name} class="annotation" dir="auto">
        {textOf(item.data.text)}{item.seq < edited && <em> {t("beforeEdit")}</em>}
      </p>)}
  </>;
}

/** The picture comes from the node. A site chooses its own name, so its host stands first. */
function Preview({ preview: { data, picture_url }, tabIndex }: { preview: Annotation; tabIndex?: number }) {
  const { chat } = useSession();
  const [failed, addFailed] = useFailedLoads();
  const target = targetOf(textOf(data.url));
  const site = textOf(data.site);
  const picture = picture_url && chat.link(picture_url);
  return target?.protocol.startsWith("http") ? (
    <a class="quote preview" href={target.href} target="_blank" rel="noopener noreferrer" tabIndex={tabIndex}>
      <span class="lines">
        <small>{target.host}{site && site !== target.host && <> · <bdi>{site}</bdi></>}</small>
        <strong dir="auto">{textOf(data.title)}</strong>
        <span class="excerpt" dir="auto">{textOf(data.description)}</span>
      </span>
      {picture && !failed.includes(picture) && <img loading="lazy" src={picture} alt=""
        onError={() => addFailed(picture)} />}
    </a>
  ) : null;
}
