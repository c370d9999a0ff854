// Each change is confirmed in a dialog, which shows the command of parleyctl that does the same.

import { createContext, Fragment, h, type ComponentChildren } from "preact";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";

import { useStore } from "../../../chat/src/ui/hooks.js";
import type { Caller } from "../answers.js";
import { command, type Word } from "../format.js";
import { reloadAll } from "../loading.js";
import { Store } from "../store.js";
import { FactsView } from "./facts.js";
import { Field, Trouble, valuesOf } from "./parts.js";

export const CallerContext = createContext<Caller>({ key: "viewer", name: "", node: 0 });

export function useMayAct(): boolean {
  return useContext(CallerContext).key === "full";
}

export interface Deed<Name extends string> {
  label: string;
  text: string;
  /** A field is required unless it has a `value`, which may be empty. */
  fields?: Record<Name, { label: string; value?: string; hint?: string }>;
  /** The name that must be typed first, for what cannot be undone. */
  phrase?: string;
  words: (values: Record<Name, string>) => Word[];
  /** Runs before the operator confirms. */
  preview?: (values: Record<Name, string>) => Promise<ComponentChildren>;
  run: (values: Record<Name, string>) => Promise<object>;
  /** The answer stays on the screen, under this text. */
  afterwards?: string;
}

const open = new Store<Deed<string> | undefined>(undefined);

/** A button that only keys which may use it see. */
export function Action<Name extends string = never>({ forModerators, ...deed }:
  Deed<Name> & { forModerators?: boolean }) {
  const { key } = useContext(CallerContext);
  if (key !== "full" && !(key === "moderator" && forModerators))
    return null;
  return <button class={`button ${deed.phrase ? "warning" : ""}`} onClick={() => open.set(deed)}>{deed.label}</button>;
}

/** Shows the dialog. It stands outside the screens, so that it outlives the row of its button. */
export function OpenAction() {
  const deed = useStore(open);
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), [deed]);
  return deed ? (
    <dialog ref={dialog} aria-label={deed.label} onClose={() => open.set(undefined)}>
      <Confirmation deed={deed} close={() => dialog.current?.close()} />
    </dialog>
  ) : null;
}

function Confirmation({ deed, close }: { deed: Deed<string>; close: () => void }) {
  const fields = Object.entries(deed.fields ?? {});
  const [values, setValues] = useState(Object.fromEntries(fields.map(([name, field]) => [name, field.value ?? ""])));
  const [step, setStep] = useState<{ busy?: boolean; preview?: ComponentChildren; result?: object; error?: Error }>({});
  const mustPreview = deed.preview && !step.preview;
  const advance = async () => {
    if (mustPreview)
      return setStep({ preview: await deed.preview!(values) });
    const result = await deed.run(values).finally(reloadAll);
    return deed.afterwards ? setStep({ result }) : close();
  };
  const submit = (event: Event) => {
    event.preventDefault();
    setStep({ ...step, busy: true });
    advance().catch((error: Error) => setStep({ error }));
  };
  const change = (event: Event) => {
    setValues(valuesOf(event.currentTarget as HTMLFormElement));
    if ((event.target as HTMLInputElement).name !== "phrase")
      setStep({ busy: step.busy });
  };
  const lacksPhrase = !mustPreview && deed.phrase !== undefined && values.phrase !== deed.phrase;
  return (
    <form class="stack" onSubmit={submit} onInput={change}>
      <h2>{deed.label}</h2>
      {step.result ? <><p role="status">{deed.afterwards}</p><FactsView facts={step.result} /></> : <>
        <p>{deed.text}</p>
        {fields.map(([name, field]) =>
          <Field key={name} name={name} {...field} required={field.value === undefined} />)}
        {step.preview}
        {deed.phrase && !mustPreview && <Field name="phrase" label={`Type ${deed.phrase} to confirm`} />}
        <pre>{command(deed.words(values))}</pre>
        <Trouble text={step.error?.message} />
      </>}
      <div class="heading">
        <button type="button" class="button" onClick={close}>{step.result ? "Close" : "Cancel"}</button>
        {!step.result && <button class={`button ${deed.phrase ? "danger" : "primary"}`}
          disabled={step.busy || lacksPhrase}>{mustPreview ? "Preview" : deed.label}</button>}
      </div>
    </form>
  );
}
