// Cuts a text into words, and compares them. The node's twin is schema/words/search_terms.cpp.

/** Code points of a word. A longer one is compared by its beginning. */
const longestWord = 64;

const scripts = (...names: string[]) => `[${names.map(name => `\\p{Script=${name}}`).join("")}]`;
const ofAnyScript = new RegExp(`(?!\\p{Nd})${scripts("Common", "Inherited")}`, "u");
const withoutSpaces = new RegExp(
  scripts("Han", "Hiragana", "Katakana", "Hangul", "Bopomofo", "Thai", "Lao", "Khmer", "Myanmar"), "u");
/** In other scripts the marks are vowels that are always written. */
const accented = new RegExp(`(${scripts("Latin", "Greek", "Cyrillic", "Arabic", "Hebrew")})\\p{Mn}+`, "gu");
/** Unicode does not take these letters apart. */
const withoutStroke: Record<string, string> = { ø: "o", ł: "l", đ: "d", ħ: "h" };

/** Letters and digits without a break. `unspaced` is undefined while all of them fit any script. */
interface Run {
  letters: string;
  unspaced?: boolean;
}

/** JavaScript lacks NFKC_Casefold. The way through the upper case turns ß into ss, and ı into i. */
const fold = (text: string): string => text.normalize("NFKC").replace(/\p{Default_Ignorable_Code_Point}/gu, "")
  .toLowerCase().toUpperCase().toLowerCase().replace(/ς/g, "σ").normalize("NFKC");

function runsOf(text: string): Run[] {
  const runs: Run[] = [];
  for (const letters of fold(text).match(/[\p{L}\p{Nd}\p{M}]+/gu) ?? []) {
    let run: Run = { letters: "" };
    runs.push(run);
    for (const letter of letters) {
      const unspaced = ofAnyScript.test(letter) ? run.unspaced : withoutSpaces.test(letter);
      if (run.unspaced !== undefined && run.unspaced !== unspaced)
        runs.push(run = { letters: "" });
      run.letters += letter;
      run.unspaced = unspaced;
    }
  }
  return runs;
}

function wordOf({ letters }: Run): string {
  const plain = letters.normalize("NFD").replace(accented, "$1").replace(/[øłđħ]/g, x => withoutStroke[x]!);
  return [...plain.normalize("NFC")].slice(0, longestWord).join("");
}

/** Undefined if the question has no word. With `prefix` its last word may be the beginning of one. */
export function matcherOf(question: string, prefix: boolean): ((text: string) => boolean) | undefined {
  const wanted = runsOf(question);
  return wanted[0] && (text => {
    const runs = runsOf(text);
    const words = runs.filter(x => !x.unspaced).map(wordOf);
    return wanted.every(run => {
      if (run.unspaced)
        return runs.some(x => x.unspaced && x.letters.includes(run.letters));
      const word = wordOf(run);
      return prefix && run === wanted.at(-1) ? words.some(x => x.startsWith(word)) : words.includes(word);
    });
  });
}
