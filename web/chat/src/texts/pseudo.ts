// A right-to-left pseudo-language without ASCII letters. Any English that is left on the page was not translated.

export const pseudoLocale = "ar-XB";

export function pseudo(text: string): string {
  return text.replace(/[a-z]/gi, letter => "áƀçðéƒĝĥíĵķļɱñóþǫŕšţúṽŵẋýž"[parseInt(letter, 36) - 10]!);
}
