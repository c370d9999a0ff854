// Shows a part once it has loaded, or says that it could not be loaded.

import { h, type ComponentChild, type FunctionComponent } from "preact";
import { useLayoutEffect } from "preact/hooks";

import { pageError } from "../texts/index.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { attempt, openOverlay, useClose } from "../ui/overlays.js";
import { useParts, type Dialogs, type Parts } from "./contract.js";

const notLoaded = (): never => {
  throw pageError("part_missing");
};

export function openPart<Part>(loading: Promise<Part>, render: (part: Part) => ComponentChild): void {
  attempt(loading.then(part => openOverlay(() => render(part)), notLoaded));
}

/** Returns a component that shows nothing until the real one is loaded. */
export function onDemand<Props extends object>(load: (parts: Parts) => Promise<FunctionComponent<Props>>) {
  let Loaded: FunctionComponent<Props> | undefined;
  return (props: Props) => {
    const parts = useParts();
    const { error } = useLoad(async () => void (Loaded ??= await load(parts).catch(notLoaded)));
    return Loaded ? <Loaded {...props} /> : <ErrorLine error={error} />;
  };
}

/** Returns a component for an overlay, which replaces itself with the dialog once that is loaded. */
export function dialogOnDemand<Props extends object>(choose: (all: Dialogs) => FunctionComponent<Props>) {
  return (props: Props) => {
    const [parts, close] = [useParts(), useClose()];
    useLayoutEffect(() => {
      close();
      openPart(parts.dialogs(), all => h(choose(all), props));
    }, []);
    return null;
  };
}
