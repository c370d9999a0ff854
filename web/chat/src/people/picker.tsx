// Suggests people as the user types: contacts, the partners of direct chats, and those of the directory.

import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { matches } from "../ui/controls.js";
import { Field, type FormValue } from "../ui/form.js";
import { useLoad, useSettled } from "../ui/hooks.js";
import { Icon } from "../ui/icon.js";
import { moveFocus } from "../ui/keyboard.js";
import { Avatar } from "./avatar.js";
import { deletedName, handleOf, splitNames } from "./names.js";

const maxSuggestions = 5;

export function usePeopleSuggestions(filter: string): string[] {
  const session = useSession();
  const { chat, list, people, searcher } = session;
  const text = filter.trim().replace(/^@/, "");
  const settled = useSettled(text);
  const { value: found } = useLoad(async () =>
    ({ settled, all: session.may("search_people") ? await searcher.people(chat, settled) : [] }), [settled]);
  const known = [...people.group("contact").map(({ name }) => name), ...list.rows().flatMap(row => row.peer ?? [])]
    .filter(name => matches(text, name, people.cachedName(name)));
  const listed = found?.settled === text ? found.all.map(({ name }) => name) : [];
  return [...new Set([...known, ...listed])]
    .filter(name => name !== chat.user && name !== deletedName && !people.isBlocked(name));
}

export function PersonButton({ user, pick }: { user: string; pick: (user: string) => void }) {
  const { people } = useSession();
  return (
    <li>
      <button type="button" class="row suggested" onClick={() => pick(user)}>
        <Avatar user={user} withPresence />
        <span class="lines">
          <strong dir="auto">{people.nameOf(user)}</strong><small><bdi>{handleOf(user)}</bdi></small>
        </span>
      </button>
    </li>
  );
}

/** Returns the people of a form's `PeopleField`: those who were picked, and the names that were typed. */
export function pickedNames(value: FormValue): string[] {
  return [...new Set(splitNames(`${value("picked")} ${value("name")}`))];
}

/** With `eager` it suggests people before the user has typed. */
export function PeopleField({ label, except = [], eager = false }:
  { label: string; except?: { name: string }[]; eager?: boolean }) {
  const { people } = useSession();
  const box = useRef<HTMLDivElement>(null);
  const [filter, setFilter] = useState("");
  const [picked, setPicked] = useState<string[]>([]);
  const suggestions = usePeopleSuggestions(filter)
    .filter(name => !picked.includes(name) && !except.some(other => other.name === name)).slice(0, maxSuggestions);
  const input = () => box.current!.querySelector<HTMLInputElement>("[name=name]")!;
  useLayoutEffect(() => {
    input().form!.onreset = () => {
      setPicked([]);
      setFilter("");
    };
  }, []);
  useLayoutEffect(() => void input().dispatchEvent(new Event("input", { bubbles: true })), [picked]); // For the form.
  const change = (names: string[]) => {
    setPicked(names);
    input().focus();
  };
  const pick = (name: string) => {
    input().value = "";
    change([...picked, name]);
  };
  return (
    <div class="people-field" ref={box} onKeyDown={event => moveFocus(event, "[name=name], .row")}>
      <Field name="name" label={label} onInput={event => setFilter((event.target as HTMLInputElement).value)} />
      <input type="hidden" name="picked" value={picked.join(" ")} />
      {picked.length > 0 && <div class="chips">
        {picked.map(name =>
          <button key={name} type="button" aria-label={t("remove", people.nameOf(name))}
            onClick={() => change(picked.filter(other => other !== name))}>
            {people.nameOf(name)}<Icon name="close" />
          </button>)}
      </div>}
      {(eager || filter) && <ul class="rows">
        {suggestions.map(name => <PersonButton key={name} user={name} pick={pick} />)}
      </ul>}
    </div>
  );
}
