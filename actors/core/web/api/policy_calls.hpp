#pragma once

// The routes of rosters, room types, word lists and cases that are more than a plain request.

namespace parley::core {

class http_call;

/// Creates the room if the path has its key, and then sets its roster.
void put_roster(http_call& x);

/// The body and the answer are the list as a text.
void put_word_list(http_call& x);
void get_word_list(http_call& x);

/// Reads on while pages are empty, because all of their cases are decided.
void list_some_cases(http_call& x);

/// Changes only the given settings, whereas the request replaces all of them.
void put_settings(http_call& x);

/// Lets false and an empty text override a preset.
void put_room_type(http_call& x);

} // namespace parley::core
