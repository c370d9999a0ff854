// Small pictures that stand for a photo or a film.

import { h } from "preact";
import { useRef } from "preact/hooks";

import type { FileRef } from "../client.js";
import { useFailedLoads } from "../state/failed_loads.js";
import { Icon } from "../ui/icon.js";
import { isPicture, previewUrl } from "../ui/pictures.js";
import { maxUnaskedBytes } from "./files.js";
import { useSource, useWantedOnScreen } from "./source.js";

/** Shows the tiny preview that the message itself has, or an icon. Only a `sharp` one loads a file. */
export function Thumbnail({ file, sharp }: { file: FileRef; sharp?: boolean }) {
  const [failed, addFailed] = useFailedLoads();
  const small = file.thumbnail ?? file;
  const box = useRef<HTMLSpanElement>(null);
  const wanted = useWantedOnScreen(small, box);
  const { url } = useSource(sharp && isPicture(small) && small.size <= maxUnaskedBytes ? small : undefined, wanted);
  const source = [url, file.preview && previewUrl(file.preview)].find(x => x && !failed.includes(x));
  return (
    <span ref={box} class="thumbnail">
      {source ? <img loading="lazy" src={source} alt="" onError={() => addFailed(source)} />
        : <Icon name={file.type.startsWith("video/") ? "play" : "picture"} />}
    </span>
  );
}
