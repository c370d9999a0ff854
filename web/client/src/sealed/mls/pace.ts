// Cuts long computations into slices, so that a page handles input and paints in between.

/** Half a frame at 60 Hz. */
const sliceMs = 8;

let sliceEnd = 0;
let nextSlice: Promise<void> | undefined;

/** Waits for a message and not for a timer, because browsers slow the timers of hidden tabs. */
function awaitNextSlice(): Promise<void> {
  return nextSlice ??= new Promise(resolve => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      nextSlice = undefined;
      sliceEnd = performance.now() + sliceMs;
      resolve();
    };
    port2.postMessage(0);
  });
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
