#pragma once

// The routes of rosters, word lists and cases that are more than one request.

namespace parley::core {

class http_call;

/// Creates the room if the path has its key, and then sets its roster.
void put_roster(http_call& x);

/// The body and the answer are the list as a text.
void put_word_list(http_call& x);
void get_word_list(http_call& x);

/// Reads on while pages are empty, because all of their cases are decided.
void list_some_cases(http_call& x);

} // namespace parley::core
