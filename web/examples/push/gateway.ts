// Turns `user.away` events into notifications. What it does not confirm, Parley sends again, and holds back all
// later events meanwhile. So the gateway itself repeats a notification that may have failed for one device only.

import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";

import type { Device, Devices } from "./devices.js";
import { notificationOf, type Away } from "./notification.js";
import type { Clock, Notification, Outcome, Provider } from "./provider.js";
import { keyOf, readEvents } from "./webhook.js";

export interface GatewayOptions {
  secret: string;
  devices: Devices;
  providers: Partial<Record<Device["provider"], Provider>>;
  log: (line: string) => void;
  now?: Clock;
  /** How many notifications are remembered in order to drop repeats. */
  remember?: number;
  /** How many notifications may wait to be repeated. Further failures are left to Parley. */
  maxWaiting?: number;
  pause?: (seconds: number) => Promise<unknown>;
}

/** With pauses that double from 10 s, the last one is after 42 minutes. */
const maxRepeats = 8;

export function gateway(options: GatewayOptions): Server {
  const { devices, providers, log, now = Date.now, remember = 100_000, maxWaiting = 1000 } = options;
  const { pause = seconds => delay(seconds * 1000) } = options;
  const key = keyOf(options.secret);
  /** By event and device, oldest first. Requests under way are here too, for a repeat may overtake them. */
  const outcomes = new Map<string, Promise<Outcome>>();
  let waiting = 0;

  async function send(user: string, { provider, token }: Device, notification: Notification): Promise<Outcome> {
    let outcome: Outcome;
    try {
      outcome = await providers[provider]?.send(token, notification) ?? { is: "refused", why: "not in the settings" };
      if (outcome.is === "gone")
        await devices.forget(user, token);
    } catch (error) {
      outcome = { is: "retry", why: String((error as Error).cause ?? error) };
    }
    log(`${user} ${provider} ${outcome.is}${outcome.is === "sent" ? "" : `: ${outcome.why}`}`);
    return outcome;
  }

  async function sendOrRepeat(user: string, device: Device, notification: Notification): Promise<Outcome> {
    const outcome = await send(user, device, notification);
    if (outcome.is !== "failed")
      return outcome;
    if (waiting >= maxWaiting)
      return { ...outcome, is: "retry" };
    ++waiting;
    void repeat(user, device, notification, outcome).finally(() => --waiting);
    return outcome;
  }

  async function repeat(user: string, device: Device, notification: Notification, outcome: Outcome): Promise<void> {
    for (let repeats = 0; outcome.is === "failed" || outcome.is === "retry"; ++repeats) {
      if (repeats === maxRepeats)
        return log(`${user} ${device.provider} given up`);
      await pause(Math.max(10 * 2 ** repeats, outcome.after ?? 0));
      outcome = await send(user, device, notification);
    }
  }

  async function once(id: string, attempt: () => Promise<Outcome>): Promise<Outcome> {
    const earlier = outcomes.get(id);
    if (earlier)
      return earlier;
    const running = attempt();
    if (outcomes.set(id, running).size > remember)
      outcomes.delete(outcomes.keys().next().value!);
    const outcome = await running;
    if (outcome.is === "retry")
      outcomes.delete(id);
    return outcome;
  }

  async function notify(id: string, away: Away): Promise<Outcome[]> {
    const notification = notificationOf(away);
    if (notification.expires * 1000 <= now())
      return [];
    return Promise.all((await devices.of(away.user))
      .map(device => once(`${id} ${device.token}`, () => sendOrRepeat(away.user, device, notification))));
  }

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const events = await readEvents(request, key, now());
    if (!events)
      return void response.writeHead(401).end();
    const all = await Promise.all(events.filter(x => x.type === "user.away").map(x => notify(x.id, x.data as Away)));
    const waits = all.flat().flatMap(x => x.is === "retry" ? [x.after ?? 0] : []);
    const wait = Math.max(0, ...waits);
    // A provider's own status must not get through: 410 would switch the webhook off.
    response.writeHead(waits.length ? 503 : 204, wait ? { "Retry-After": wait } : {}).end();
  }

  return createServer((request, response) => void answer(request, response).catch(error => {
    log(String(error));
    response.writeHead(503).end();
  }));
}
