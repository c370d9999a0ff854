// Forms keep their values in the DOM, where password managers and input methods expect them.

import { createContext, h, type ComponentChildren } from "preact";
import { useContext, useId, useRef, useState } from "preact/hooks";

import { errorCode, errorText, t } from "../texts/index.js";
import { IconButton } from "./icon.js";
import { Replaceable } from "./replaceable.js";

export type FormValue = (name: string) => string;

interface FormProps {
  button: string;
  submit: (value: FormValue, form: HTMLFormElement) => Promise<unknown>;
  ready?: (value: FormValue) => boolean;
  /** By error code, the field beside which the error is shown. Other errors stand above the button. */
  errorFields?: Record<string, string>;
  danger?: boolean;
  inline?: boolean;
  children?: ComponentChildren;
}

const Failure = createContext<{ field?: string; error?: unknown }>({});

export function Form({ button, submit, ready, errorFields, danger, inline, children }: FormProps) {
  const form = useRef<HTMLFormElement>(null);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<{ field?: string; error?: unknown }>({});
  const value: FormValue = name => new FormData(form.current ?? undefined).get(name) as string | null ?? "";
  const onSubmit = (event: Event) => {
    event.preventDefault();
    if (busy)
      return;
    setBusy(true);
    setFailure({});
    submit(value, form.current!).catch((error: unknown) => {
      const field = errorFields?.[errorCode(error)];
      setFailure({ field, error });
      form.current?.querySelector<HTMLElement>(`[name=${field}]`)?.focus();
    }).finally(() => setBusy(false));
  };
  return (
    <form ref={form} class={inline ? "inline" : "stack"} onSubmit={onSubmit} onInput={() => setFailure({})}>
      <Failure.Provider value={failure}>{children}</Failure.Provider>
      {!failure.field && <ErrorLine error={failure.error} />}
      <button class={`button ${danger ? "danger" : "primary"}`} aria-disabled={busy} disabled={ready && !ready(value)}>
        {button}
      </button>
    </form>
  );
}

export function ErrorLine({ error, id }: { error: unknown; id?: string }) {
  if (!error)
    return null;
  const text = errorText(error);
  return (
    <p id={id} class="error" role="alert">
      <Replaceable part="error" data={() => ({ reason: "request" as const, text })}>{text}</Replaceable>
    </p>
  );
}

interface FieldProps {
  name: string;
  label: string;
  hint?: string;
  defaultValue?: string;
  /** The values that end in "password" make it a password field. */
  autocomplete?: string;
  type?: "text" | "datetime-local";
  min?: string;
  max?: string;
  required?: boolean;
  autofocus?: boolean;
  multiline?: boolean;
  onInput?: (event: Event) => void;
}

export function Field({ label, hint, multiline, type = "text", autocomplete = "off", ...rest }: FieldProps) {
  const id = useId();
  const [revealed, setRevealed] = useState(false);
  const { field, error } = useContext(Failure);
  const invalid = field === rest.name;
  const secret = autocomplete.endsWith("password");
  const props = { ...rest, id, autocomplete, "aria-invalid": invalid, "aria-describedby": `${id}-note` };
  // Preact's types take one kind of input at a time, because each kind has other roles.
  const shownType = (secret && !revealed ? "password" : type) as "text";
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <div class="control">
        {multiline ? <textarea {...props} rows={2} />
          : <input {...props} type={shownType} autocapitalize="off" spellcheck={false} />}
        {secret && <IconButton icon={revealed ? "hide" : "eye"} label={t("showPassword")} aria-pressed={revealed}
          onClick={() => setRevealed(!revealed)} />}
      </div>
      {invalid ? <ErrorLine id={`${id}-note`} error={error} /> : <small id={`${id}-note`}>{hint}</small>}
    </div>
  );
}
