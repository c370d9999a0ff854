// Cuts long computations into slices, so that a page handles input and paints in between.

/** Half a frame at 60 Hz. */
const sliceMs = 8;

let sliceEnd = 0;
let nextSlice: Promise<void> | undefined;

/** Browsers slow the timers of hidden tabs, so they get a message. React Native has only timers. */
function inNextTask(action: () => void): void {
  if (typeof MessageChannel !== "function")
    return void setTimeout(action);
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    action();
  };
  port2.postMessage(0);
}

function awaitNextSlice(): Promise<void> {
  return nextSlice ??= new Promise(resolve => inNextTask(() => {
    nextSlice = undefined;
    sliceEnd = performance.now() + sliceMs;
    resolve();
  }));
}

/** The same function, but each call waits for a slice with time left. Calls that start together share the slices. */
export const paced = <Given extends unknown[], Result>(work: (...given: Given) => Result) =>
  async (...given: Given): Promise<Result> => {
    while (performance.now() > sliceEnd)
      await awaitNextSlice();
    return work(...given);
  };

/** For each turn of a long loop. */
export const pause: () => Promise<void> = paced(() => undefined);
