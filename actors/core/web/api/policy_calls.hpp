#pragma once

// The routes of room types, word lists and cases that are more than a plain request.

namespace parley::core {

class http_call;

/// The body and the answer are the list as a text.
void put_word_list(http_call& x);
void get_word_list(http_call& x);

/// Reads on while pages are empty, because all of their cases are decided.
void list_some_cases(http_call& x);

/// Lets false and an empty text override a preset.
void put_room_type(http_call& x);

} // namespace parley::core
