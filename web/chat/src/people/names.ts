export { deletedName, handleOf, inPlainOrder, isDerived } from "../../../client/src/internal.js";

/** A user name as people type it: perhaps with capitals, spaces around it or an @. */
export function cleanName(text: string): string {
  return text.trim().replace(/^@/, "").toLowerCase();
}

export function splitNames(text: string): string[] {
  return text.split(/[\s,，、]+/).map(cleanName).filter(Boolean);
}

/** For a form whose field "name" takes user names. */
export const nameErrors = { bad_name: "name", unknown_user: "name", name_taken: "name" };
