// Checks the references to the manual in a file of expectations.

import { existsSync, readFileSync } from "node:fs";

/** A citation is a page under docs/, optionally with sections: `build/http.md, "Conventions" and "Pagination"`. */
export function deadCitations(file: string): string[] {
  const citations = readFileSync(file, "utf8").matchAll(/\b([a-z]+\/[a-z-]+\.md)((?:(?:,| and) "[^"]+")*)/g);
  return [...citations].flatMap(([, page, sections]) => {
    if (!existsSync(`../docs/${page}`))
      return page!;
    const headings = readFileSync(`../docs/${page}`, "utf8").match(/(?<=^#+ ).*/gm) ?? [""];
    const cited = [...sections!.matchAll(/"([^"]+)"/g)].map(([, x]) => x!);
    return cited.filter(x => !headings.includes(x)).map(x => `${page}, "${x}"`);
  });
}
