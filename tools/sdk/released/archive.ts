// An archive has ada's store in store/, and the node's data of the same moment in data/.

import { resolve } from "node:path";

export const library = process.env.PARLEY_LIBRARIES!;

/** The current folder is web/. */
export const archiveOf = (release: string): string =>
  resolve(`../tests/released/devices/${library}-${release}.tar.xz`);

/** The path that the library opens. Python's store is a file, and the others are folders. */
export const storePath = library === "python" ? "store/ada.db" : "store";
