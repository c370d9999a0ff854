#include "tools/parleyctl/transfer/export/export_member.hpp"

#include "schema/json/words.hpp"

#include <algorithm>
#include <set>

namespace parley::ctl::transfer {

namespace {

/// A stay among the exported messages: it has those whose numbers lie in (after, last].
struct numbered_stay {
  size_t after = 0;
  size_t last = 0;
  bool is_open = false;
};

/// Ended stays without a message are dropped, and stays without a message between them are one.
std::vector<numbered_stay> numbered_stays(const std::vector<wire::stay>& stays,
                                          const exported_messages& messages) {
  std::vector<numbered_stay> result;
  for (auto& x : stays) {
    numbered_stay stay{messages.count_before(x.first),
                       x.last == 0 ? messages.seqs.size() : messages.count_before(x.last + 1),
                       x.last == 0};
    if (!stay.is_open && stay.last <= stay.after)
      continue;
    if (!result.empty() && result.back().last == stay.after) {
      stay.after = result.back().after;
      result.pop_back();
    }
    result.push_back(stay);
  }
  return result;
}

void put_stays(export_line& out, const std::vector<numbered_stay>& stays) {
  if (stays.size() == 1 && stays[0].after == 0 && stays[0].is_open)
    return;
  for (auto& x : stays) {
    auto stay = export_line::object();
    if (x.after != 0 && x.after == x.last)
      stay["after"] = id_of_message(x.after);
    else if (x.after != 0)
      stay["first"] = id_of_message(x.after + 1);
    if (!x.is_open)
      stay["last"] = id_of_message(x.last);
    out["stays"].push_back(std::move(stay));
  }
}

/// Only the last stay has unread messages.
void put_read(export_line& out, seq_t unread_from, numbered_stay last,
              const exported_messages& messages) {
  auto read = std::max(messages.count_before(unread_from), last.after);
  if (unread_from != 0 && read < last.last)
    out["read"] = read == 0 ? export_line(false) : export_line(id_of_message(read));
}

/// An export has only current texts. So a message is hidden from a member who saw it, but not its
/// last edit.
void put_hidden(export_line& out, const wire::member_state& x, seq_t shared_from,
                const exported_messages& messages) {
  auto sees = [&x, shared_from](seq_t seq) {
    auto has = [seq](wire::stay y) { return y.first <= seq && (y.last == 0 || seq <= y.last); };
    return (x.stays.back().last == 0 && shared_from != 0 && shared_from <= seq)
           || std::ranges::any_of(x.stays, has);
  };
  std::set<size_t> numbers;
  for (auto seq : x.hidden)
    numbers.insert(messages.number_of(seq));
  for (auto& edit : messages.edits)
    if (!sees(edit.seq) && sees(messages.seqs[edit.number - 1]))
      numbers.insert(edit.number);
  numbers.erase(0);
  for (auto number : numbers)
    out["hidden"].push_back(id_of_message(number));
}

} // namespace

std::optional<export_line> member_line(std::string_view user, const wire::member_state& x,
                                       const wire::exported& of,
                                       const exported_messages& messages) {
  auto all = messages.seqs.size();
  auto stays = numbered_stays(x.stays, messages);
  if (stays.empty() && !of.direct)
    return std::nullopt;
  if (stays.empty()) // Without a line the user would see everything.
    stays.push_back({all, all, true});
  export_line result{{"type", "member"}, {"user", user}};
  auto plain = result.size();
  auto has_settings = stays.back().is_open && !of.direct;
  if (has_settings && x.role != wire::room_role::member)
    result["role"] = wire::name_of(x.role);
  put_stays(result, stays);
  put_read(result, x.unread_from, stays.back(), messages);
  put_hidden(result, x, of.head.shared_from, messages);
  put_number(result, "disappearing", x.disappearing);
  if (has_settings) {
    put_time(result, "muted_until", x.muted_until);
    put_data(result, x.data);
  }
  return of.direct && result.size() == plain ? std::nullopt : std::optional{std::move(result)};
}

} // namespace parley::ctl::transfer
