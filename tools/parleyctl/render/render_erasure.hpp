#pragma once

#include "schema/fact.hpp"

#include <string>

// What parleyctl says of an erasure. Each line begins with one word that scripts may look for.

namespace parley::ctl {

std::string hidden_line();

/// `erased` or `kept`, then `away` and `backup` for where it may still be.
std::string purge_lines(const facts& erasure);

/// Of a list of cases whose evidence may have a copy.
std::string evidence_lines(const fact& cases);

} // namespace parley::ctl
