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
      stay["last"] = x.last == 0 ? export_line(false) : export_line(id_of_message(x.last));
    out["stays"].push_back(std::move(stay));
  }
}

/// Only the last stay has unread messages. Users have read up to what they wrote, which their
/// conversation may not have noted.
void put_read(export_line& out, const wire::member_state& x, numbered_stay last,
              const exported_messages& messages) {
  auto own = messages.last_written.find(x.user);
  auto unread_from =
    std::max(x.unread_from, own != messages.last_written.end() ? own->second + 1 : 0);
  auto read = std::max(messages.count_before(unread_from), last.after);
  if (x.unread_from != 0 && read < last.last)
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
  auto is_empty_and_blocked = of.direct && stays.empty(); // The import's block leaves it no stay.
  if (stays.empty()) // Without a stay the user would see everything.
    stays.push_back(of.direct ? numbered_stay{all, all, true} : numbered_stay{});
  export_line result{{"type", "member"}, {"user", user}};
  auto plain = result.size();
  auto has_settings = stays.back().is_open && !of.direct;
  if (has_settings && x.role != wire::room_role::member)
    result["role"] = wire::name_of(x.role);
  put_text(result, "app_role", x.app_role);
  put_stays(result, stays);
  put_read(result, x, stays.back(), messages);
  put_hidden(result, x, of.head.shared_from, messages);
  put_number(result, "disappearing", x.disappearing);
  put_flag(result, "unlisted", x.unlisted || is_empty_and_blocked);
  put_flag(result, "removed", x.removed);
  put_flag(result, "senior", x.senior);
  put_time(result, "newcomer_since", x.newcomer_since);
  put_time(result, "muted_until", x.muted_until);
  if (has_settings)
    put_data(result, x.data);
  return of.direct && result.size() == plain ? std::nullopt : std::optional{std::move(result)};
}

} // namespace parley::ctl::transfer
