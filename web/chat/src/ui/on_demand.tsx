// Loads the modules of parts/, which the first view does not need.

import { h, type ComponentChild, type FunctionComponent } from "preact";

import { pageError } from "../texts/index.js";
import { ErrorLine } from "./form.js";
import { useLoad } from "./hooks.js";
import { attempt, openOverlay } from "./overlays.js";

const notLoaded = (): never => {
  throw pageError("part_missing");
};

export function openPart<Part>(loading: Promise<Part>, render: (part: Part) => ComponentChild): void {
  attempt(loading.then(part => openOverlay(() => render(part)), notLoaded));
}

/** Returns a component that shows nothing until the real one is loaded. */
export function onDemand<Props extends object>(load: () => Promise<FunctionComponent<Props>>) {
  let Loaded: FunctionComponent<Props> | undefined;
  return (props: Props) => {
    const { error } = useLoad(async () => void (Loaded ??= await load().catch(notLoaded)));
    return Loaded ? <Loaded {...props} /> : <ErrorLine error={error} />;
  };
}
