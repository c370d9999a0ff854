#pragma once

#include "schema/fact.hpp"
#include "schema/json/facts.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

// What actors say of themselves, whatever it is.

namespace parley::ctl {

/// Name and value, with what is below it further in; lists of names on one line, and of what is
/// alike as a table, if that is not wider than `width`.
std::string facts_lines(const facts& x, size_t width = SIZE_MAX);

/// Of items that are alike, a line for each. If they are wider than `width`, the last columns are
/// left out, but not `kept`; a line below says which. A fact without a value is a dash.
std::string facts_table(const facts& items, size_t width = SIZE_MAX, std::string_view kept = {});

/// As "1.5 s", "12.3 KiB", "yes".
std::string in_words(const fact::value_type& x);

/// The one of that name, or null.
const fact* find_fact(const facts& in, std::string_view name);

/// The facts below it; none if there is none.
const facts& facts_below(const facts& in, std::string_view name);

/// Its number; 0 if there is none.
double number_in(const facts& in, std::string_view name);

} // namespace parley::ctl
