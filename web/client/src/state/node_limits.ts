import { getOrAdd, ignore } from "../util/basics.js";
import { every } from "./background.js";
import { Observable, type Stop } from "./observable.js";

const retryMs = 2000;
const byUrl = new Map<string, NodeLimits>();

/** The features and limits of a node. They need no login. */
export class NodeLimits extends Observable {
  loaded = false;
  features: string[] = [];
  max_text_bytes = 16 << 10;
  sign_in_url: string | undefined;
  #loading: Promise<void> | undefined;

  constructor(private readonly url: string) {
    super();
  }

  /** Asks the node unless it has answered. It never rejects. */
  async load(): Promise<void> {
    if (!this.loaded)
      await (this.#loading ??= this.#fetch().catch(ignore).then(() => this.#loading = undefined));
  }

  protected override start(): Stop[] {
    void this.load();
    const stop: Stop = every(retryMs, () => this.loaded ? stop() : void this.load());
    return [stop];
  }

  async #fetch(): Promise<void> {
    const answer = await fetch(`${this.url}/v1/limits`);
    if (!answer.ok)
      return;
    const { features = [], max_text_bytes, sign_in_url } = await answer.json() as NodeLimits;
    Object.assign(this, { features, max_text_bytes, sign_in_url, loaded: true });
    this.changed();
  }
}

export const limitsAt = (url: string): NodeLimits => getOrAdd(byUrl, url, () => new NodeLimits(url));
