#pragma once

#include "schema/admin.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

// An answer to list_workers as text. It may come from nodes of an earlier release, which have no
// references, names, times and summary.

namespace parley::ctl {

/// A table of the kinds that are in use, or only of `asked.kind`, with the busiest first. One more
/// line counts the idle kinds, and those beyond `most_rows`.
std::string summary_lines(const facts& answer, const admin::list_workers& asked, size_t width,
                          size_t most_rows = SIZE_MAX);

/// A table of actors; as facts_table.
std::string actors_table(const facts& rows, const admin::list_workers& asked, size_t width);

/// The summary, the table, and a line that says so if actors are missing.
std::string actors_lines(const facts& answer, const admin::list_workers& asked, size_t width);

/// Returns a row with the columns that people see. Its value is the actor's reference.
fact shown_actor(const fact& row);

/// The column by which the actors are sorted.
std::string_view sorted_by(const admin::list_workers& x);

} // namespace parley::ctl
