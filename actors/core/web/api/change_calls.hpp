#pragma once

namespace parley::core {

class http_call;

// PATCH makes one request for each field. All fields are checked before the first request, so a
// wrong value changes nothing. If a request is refused all the same, for example for lack of a
// role, the refusal lists the fields that were changed in `done`.

/// Changes the fields in the order of the route's table.
void change_each(http_call& x);

void change_profile(http_call& x);

/// Creates the room of a key, adds the members, and changes the given settings that differ.
void upsert_room(http_call& x);

} // namespace parley::core
