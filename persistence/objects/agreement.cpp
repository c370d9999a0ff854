#include "persistence/objects/agreement.hpp"

#include "schema/id_text.hpp"
#include "schema/limits/backups.hpp"

#include <algorithm>
#include <charconv>

namespace parley {

namespace {

constexpr size_t vote_digits = 16;

struct round_votes {
  std::vector<uint64_t> proposed;
  std::optional<uint64_t> unopposed;
  bool has_conflict = false;
};

/// Writes a vote, and then reads all votes of its round.
status cast_vote(object_store& in, const std::string& round, char kind, uint64_t value,
                 round_votes& out) {
  std::vector<std::string> names;
  auto own = round + kind + in_hex(value);
  auto done = in.put_marker(own, {});
  if (done.ok())
    done = in.list(round, names);
  if (done.ok() && !std::ranges::binary_search(names, own))
    return {ec::retry, "the store does not list " + own + ", which was just written"};
  out = {};
  for (auto& name : names)
    if (auto voted = value_of_vote(name); voted && name[round.size()] == 'p')
      out.proposed.push_back(*voted);
    else if (voted && name[round.size()] == 'c')
      out.unopposed = voted;
    else if (voted)
      out.has_conflict = true;
  return done;
}

} // namespace

std::optional<uint64_t> parse_hex_number(std::string_view digits) {
  uint64_t result = 0;
  auto read = std::from_chars(digits.begin(), digits.end(), result, 16);
  if (digits.size() != vote_digits || read.ec != std::errc{} || read.ptr != digits.end())
    return std::nullopt;
  return result;
}

std::optional<uint64_t> value_of_vote(std::string_view name) {
  auto dot = name.rfind('.');
  if (dot == name.npos || dot + 2 > name.size())
    return std::nullopt;
  return parse_hex_number(name.substr(dot + 2));
}

status agree(object_store& in, const std::string& prefix, uint64_t& value) {
  for (uint64_t number = 0; number < limits::agreement_rounds; ++number) {
    auto round = prefix + in_hex(number) + ".";
    round_votes votes;
    auto done = cast_vote(in, round, 'p', value, votes);
    if (done.ok())
      done = cast_vote(in, round, votes.proposed.size() == 1 ? 'c' : 'x', value, votes);
    if (!done.ok() || !votes.has_conflict)
      return done;
    for (auto other : votes.proposed)
      value = std::max(value, other);
    value = votes.unopposed.value_or(value);
  }
  return {ec::retry, "too many writers compete for " + prefix};
}

} // namespace parley
