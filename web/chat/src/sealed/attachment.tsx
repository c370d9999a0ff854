// A file of a sealed message. Pictures are decrypted when they come near the screen, other files on a click.

import { Fragment, h } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";

import type { FileRef } from "../client.js";
import { Attachment, FileLabel, Picture } from "../message/attachment.js";
import { ErrorLine } from "../ui/form.js";
import { isPicture } from "../ui/pictures.js";
import { useDecrypted } from "./decrypted.js";

/** A larger picture waits for a click, too. */
const maxUnaskedBytes = 20e6;

const plays = ({ type }: FileRef) => /^(video|audio)\//.test(type);

export function SealedAttachment({ file, tabIndex }: { file: FileRef; tabIndex?: number }) {
  const box = useRef<HTMLDivElement>(null);
  const [attempts, setAttempts] = useState(0);
  const { url, error } = useDecrypted(file, attempts);
  const unasked = isPicture(file) && file.size <= maxUnaskedBytes;
  useEffect(() => {
    const observer = new IntersectionObserver(seen => seen.some(x => x.isIntersecting) && setAttempts(x => x || 1));
    if (unasked)
      observer.observe(box.current!);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (url && !isPicture(file) && !plays(file))
      box.current!.querySelector("a")!.click();
  }, [url]);
  const busy = attempts > 0 && !error;
  return (
    <div ref={box} class="sealed-file">
      {url ? <Attachment file={file} url={url} tabIndex={tabIndex} />
        : unasked && !error ? <Picture file={{ ...file, url: undefined }} tabIndex={tabIndex} />
          : <>
            <button class="file" tabIndex={tabIndex} aria-busy={busy} onClick={() => busy || setAttempts(attempts + 1)}>
              <FileLabel file={file} icon={busy ? "clock" : "file"} />
            </button>
            <ErrorLine error={error} />
          </>}
    </div>
  );
}
