import { Fragment, h, type ComponentChildren } from "preact";

import { moment } from "../format.js";
import { useCurrent, type Loaded } from "../loading.js";
import { currentRoute, hrefOf, hrefWith } from "../route.js";

export function Heading({ title, children }: { title: string; children?: ComponentChildren }) {
  return <div class="heading"><h1>{title}</h1>{children}</div>;
}

export function Section({ title, tools, children }:
  { title: string; tools?: ComponentChildren; children?: ComponentChildren }) {
  return <section aria-label={title}><div class="heading"><h2>{title}</h2>{tools}</div>{children}</section>;
}

export function Trouble({ text }: { text?: string | false }) {
  return text ? <p class="notice bad" role="alert">{text}</p> : null;
}

/** Shows an answer once it has come, and the error of the last attempt. One that is not current gets its time. */
export function Show<Answer>({ of, children }: { of: Loaded<Answer>; children: (value: Answer) => ComponentChildren }) {
  const current = useCurrent(of);
  return <>
    <Trouble text={of.error?.message} />
    {of.value && !current && <p class="notice as-of">Not current: this is the state of {moment(of.asked!)}.</p>}
    {of.value ? children(of.value) : !of.error && <p class="dim" role="status">Loading…</p>}
  </>;
}

export function Tile({ label, value, note }: { label: string; value: string; note?: string }) {
  return <div class="tile"><small>{label}</small><b>{value}</b><small>{note}</small></div>;
}

export function State({ good, text }: { good: boolean; text: string }) {
  return <span class={good ? "good" : "bad"}>{text}</span>;
}

/** A choice that stands in the address. */
export function Choice({ name, label, options }: { name: string; label: string; options: [string, string][] }) {
  return (
    <select aria-label={label} value={currentRoute().query[name] ?? ""}
      onChange={event => location.assign(hrefWith({ [name]: event.currentTarget.value }))}>
      {options.map(([value, text]) => <option key={value} value={value}>{text}</option>)}
    </select>
  );
}

export function Field({ name, label, value, hint, required }:
  { name: string; label: string; value?: string; hint?: string; required?: boolean }) {
  return (
    <label class="field">
      {label}
      <span class="control">
        <input name={name} defaultValue={value} placeholder={hint} required={required} autocomplete="off"
          spellcheck={false} />
      </span>
    </label>
  );
}

export function valuesOf(form: HTMLFormElement): Record<string, string> {
  return Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, (value as string).trim()]));
}

/** A form whose fields stand in the address. Submitting it goes back to the first page. */
export function Query({ button, fields }: { button: string; fields: [name: string, label: string, hint?: string][] }) {
  const { query } = currentRoute();
  const submit = (event: Event) => {
    event.preventDefault();
    location.assign(hrefWith({ ...valuesOf(event.currentTarget as HTMLFormElement), after: "" }));
  };
  return (
    <form class="query" onSubmit={submit}>
      {fields.map(([name, label, hint]) =>
        <Field key={`${name} ${query[name]}`} name={name} label={label} hint={hint} value={query[name]} />)}
      <button class="button">{button}</button>
    </form>
  );
}

export function NextPage({ after }: { after?: string }) {
  return after ? <p><a href={hrefWith({ after })}>Next page</a></p> : null;
}

export function UserLink({ name }: { name: string }) {
  return name ? <a href={hrefOf("users", name)}>{name}</a> : null;
}

export function TenantLink({ name }: { name: string }) {
  return <a href={hrefOf("tenants", name)}><bdi>{name}</bdi></a>;
}

export function RoomLink({ id }: { id: string }) {
  return <a href={hrefOf("rooms", id)}><code>{id}</code></a>;
}
