// Shows a part once it has loaded, or says that it could not be loaded.

import { h, type ComponentChild, type FunctionComponent } from "preact";

import { pageError } from "../texts/index.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { attempt, openOverlay } from "../ui/overlays.js";
import { useParts, type Parts } from "./contract.js";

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
