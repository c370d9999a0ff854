// Checks how an app names users and conversations. The forms `id:` and `key:` need a request first.

const namePattern = /^@?[\w.-]{1,64}$/;

export function userError(user: string): TypeError | undefined {
  return namePattern.test(user) ? undefined : new TypeError(`user must be a name of 1 to 64 characters of `
    + `a-z 0-9 . _ -, not "${user}". A backend gets it as "name" from PUT /v1/users/id:…`);
}

export function conversationError(address: string): TypeError | undefined {
  return (address.startsWith("@") ? namePattern : /^[\da-f]{32}$/).test(address) ? undefined
    : new TypeError(`conversation must be @name or an id of 32 hexadecimal digits, not "${address}". `
      + `A backend gets "name" from PUT /v1/users/id:…, and the id as "room" from PUT /v1/rooms/key:…`);
}
