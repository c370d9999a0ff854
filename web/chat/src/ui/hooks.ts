import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

export function useWindowEvent<Name extends keyof WindowEventMap>(
  name: Name, listener: (event: WindowEventMap[Name]) => void,
): void {
  const latest = useRef(listener);
  latest.current = listener;
  useLayoutEffect(() => {
    const forward = (event: WindowEventMap[Name]) => latest.current(event);
    addEventListener(name, forward);
    return () => removeEventListener(name, forward);
  }, [name]);
}

/** Loads again when the inputs change, and drops the answers to earlier ones. */
export function useLoad<Value>(load: () => Promise<Value>, inputs: unknown[] = []) {
  const [result, setResult] = useState<{ value?: Value; error?: unknown }>({});
  const [round, setRound] = useState({});
  useEffect(() => {
    let current = true;
    load().then(value => current && setResult({ value }), (error: unknown) => current && setResult({ error }));
    return () => void (current = false);
  }, [round, ...inputs]);
  return { ...result, reload: () => setRound({}) };
}

/** Returns the value once it has stayed the same for a while, as when the user pauses in typing. */
export function useSettled<Value>(value: Value, ms = 250): Value {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), ms);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** Follows a view, or anything else that has `get` and `subscribe`. */
export function useStore<Value>(
  store: { get: () => Value; subscribe: (listener: (value: Value) => void) => () => void },
): Value {
  const [value, setValue] = useState(store.get);
  useLayoutEffect(() => store.subscribe(setValue), [store]);
  return value;
}
