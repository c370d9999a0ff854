const maxBytes = 64e6;
/** Also bounds the number of pictures. */
const minBytes = 100_000;

/**
 * Nodes forbid caching files, so the browser fetches a picture again whenever it returns to the page. It does not
 * while an image element of the page still has the picture, so this keeps one for each of the most recent ones.
 */
export class KeptPictures {
  readonly #images = new Map<string, [image: HTMLImageElement, bytes: number]>();
  #bytes = 0;

  /** Call it when the picture has loaded. */
  keep(url: string, size = 0): void {
    const bytes = Math.max(size, minBytes);
    if (bytes > maxBytes)
      return;
    const image = this.#images.get(url)?.[0] ?? Object.assign(new Image(), { src: url });
    this.#drop(url);
    this.#images.set(url, [image, bytes]);
    this.#bytes += bytes;
    while (this.#bytes > maxBytes)
      this.#drop(this.#images.keys().next().value!);
  }

  #drop(url: string): void {
    this.#bytes -= this.#images.get(url)?.[1] ?? 0;
    this.#images.delete(url);
  }
}
