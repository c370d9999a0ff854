import css from "parley-styles";

let sheet: CSSStyleSheet | undefined;

/** A constructed sheet passes the page's Content-Security-Policy. Sizes must not depend on the page's root font. */
export function styles(): CSSStyleSheet {
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(withPrivateTheme(css).replace(/(-?[\d.]+)rem\b/g, "calc($1 * var(--parley-font-size, 16px))"));
  }
  return sheet;
}

/** An app's boxes inherit the theme's variables, which must not hide the app's own `--accent` or `--radius`. */
function withPrivateTheme(text: string): string {
  const theme = text.match(/:root,:host\{.*?\}/gs)!.join();
  return text.replace(/--[\w-]+/g, name => theme.includes(`${name}:`) ? `--parley${name}` : name);
}
