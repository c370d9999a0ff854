/** Stands for the name of an account that was deleted, and for the title of such a room. No request takes it. */
export const deletedName = "(deleted)";

/** A user name as people type it: perhaps with capitals, spaces around it or an @. */
export function cleanName(text: string): string {
  return text.trim().replace(/^@/, "").toLowerCase();
}

export function splitNames(text: string): string[] {
  return text.split(/[\s,，、]+/).map(cleanName).filter(Boolean);
}

/** For a form whose field "name" takes user names. */
export const nameErrors = { bad_name: "name", unknown_user: "name", name_taken: "name" };
