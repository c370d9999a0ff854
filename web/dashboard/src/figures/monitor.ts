// Polls the figures of all nodes for as long as the page is open, and keeps their last hour.

import type { Facts, OfNodes } from "../answers.js";
import { call } from "../api.js";
import { secondUs } from "../format.js";
import { poll } from "../loading.js";
import { Store } from "../store.js";
import { alertsOf, type Alert } from "./alerts.js";
import { sampleBetween, type Reading, type Sample } from "./samples.js";

export interface Watched {
  now: number;
  nodes: number[];
  samples: Sample[];
  /** Missing until the first answer. */
  alerts?: Alert[];
  error?: Error;
}

export const watched = new Store<Watched>({ now: 0, nodes: [], samples: [] });

export function lastSeconds({ samples, now }: Watched, seconds: number): Sample[] {
  return samples.filter(x => x.time > now - seconds * secondUs);
}

const readings = new Map<number, Reading>();

function take({ nodes }: OfNodes<object>): Watched {
  const now = Date.now() * 1000;
  const next = { now, nodes: nodes.map(x => x.node), samples: lastSeconds({ ...watched.get(), now }, 3600) };
  const figures = new Map(nodes.filter(x => !x.error).map(x => [x.node, x as unknown as Facts]));
  for (const [node, own] of figures) {
    const before = readings.get(node);
    const after = { time: now, figures: own };
    const sample = before && sampleBetween(node, before, after);
    readings.set(node, after);
    if (sample)
      next.samples.push(sample);
  }
  const seenOf = (node: number) =>
    ({ figures: figures.get(node), hour: next.samples.filter(x => x.node === node), now });
  return { ...next, alerts: alertsOf(new Map(next.nodes.map(node => [node, seenOf(node)]))) };
}

export function watchFigures(): void {
  poll(() => call<OfNodes<object>>("GET figures?at=all").then(
    answer => watched.set(take(answer)), (error: Error) => watched.set({ ...watched.get(), error })));
}
