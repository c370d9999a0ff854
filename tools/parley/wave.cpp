#include "tools/parley/wave.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "tools/parley/time_text.hpp"

#include <algorithm>

namespace parley::chat {

namespace {

/// The wipe reaches so much further back, as the node counts from when the request arrives.
constexpr time_us wipe_margin = 30 * one_second;

constexpr auto wave_page_rows = static_cast<uint32_t>(limits::page_rows);

} // namespace

std::optional<wave_words> read_wave_words(const std::vector<std::string>& words,
                                          bool bans_by_default) {
  auto seconds = words.empty() ? 0 : parse_duration(words[0]).value_or(0);
  if (seconds == 0)
    return std::nullopt;
  wave_words result{seconds, bans_by_default};
  auto at = words.begin() + 1;
  if (at != words.end() && (*at == "list" || *at == "ban"))
    result.bans = *at++ == "ban";
  if (at == words.end())
    return result;
  if (*at++ != "except" || at == words.end())
    return std::nullopt;
  for (; at != words.end(); ++at) {
    auto name = normalize_name(std::string_view{*at}.substr(at->starts_with('@') ? 1 : 0));
    if (!name)
      return std::nullopt;
    result.except.push_back(*name);
  }
  return result;
}

wave::wave(conversation_id room, wave_words words, time_us now)
    : room_(room), words_(std::move(words)),
      began_(now - std::min<time_us>(now, words_.seconds * one_second)) {
  // nop
}

wire::change_room wave::closing() const {
  return {room_, wire::room_change::access, {}, wire::room_access::closed};
}

wire::list_members wave::listing() const {
  return {room_, {}, wave_page_rows, wire::member_list::newest};
}

wire::read_history wave::history() const {
  return {.conversation = room_, .from = 1, .limit = wave_page_rows, .since = began_};
}

wire::read_room_log wave::log() const {
  return {room_, 0, wave_page_rows};
}

bool wave::take(const wire::members_page& page, wire::list_members& next) {
  for (auto& x : page.members) {
    if (x.role != wire::room_role::member)
      admins_.emplace(x.name);
    else if (x.since != 0 && x.since >= began_)
      newcomers_.emplace_back(x.name);
    next.after = x.user;
  }
  return page.more && !page.members.empty();
}

bool wave::take(const wire::history_page& page, wire::read_history& next) {
  auto from = next.from;
  for (auto record : page.records)
    if (auto decoded = wire::decode_server(record))
      if (auto x = std::get_if<wire::message>(&decoded->body)) {
        note_hosts(*x);
        next.from = x->seq + 1;
      }
  return page.more && next.from > from;
}

bool wave::take(const wire::room_log_page& page, wire::read_room_log& next) {
  for (auto record : page.records)
    if (auto decoded = wire::decode_server(record))
      if (auto x = std::get_if<wire::message>(&decoded->body))
        note_hosts(*x);
  next.before = page.next;
  return page.next != 0;
}

void wave::note_hosts(const wire::message& x) {
  using enum wire::event_kind;
  auto event = std::get_if<wire::event>(&x.body);
  if (event == nullptr)
    return;
  auto brings = event->kind == added || event->kind == invited;
  if (event->kind == created || (brings && admins_.contains(x.sender_name)))
    for (auto name : event->members)
      hosts_.emplace(name, x.sender_name);
}

bool wave::is_spared(const std::string& name) const {
  return hosts_.contains(name) || std::ranges::count(words_.except, name) != 0;
}

std::optional<std::string> wave::complaint() const {
  for (auto& name : words_.except)
    if (std::ranges::count(newcomers_, name) == 0)
      return name + " is not among those who came in that time; nobody was banned";
  return std::nullopt;
}

std::vector<std::string> wave::lines() const {
  std::vector<std::string> result;
  for (auto& name : newcomers_) {
    result.push_back((is_spared(name) ? "[ ] " : "[x] ") + name);
    if (auto host = hosts_.find(name); host != hosts_.end())
      result.back() += "  added by " + host->second;
  }
  return result;
}

std::optional<wire::expel> wave::next_ban(time_us now) {
  auto back = std::clamp<time_us>((now - began_ + wipe_margin) / one_second, 1, UINT32_MAX);
  wire::expel result{room_, {}, 0, "came with a wave", static_cast<uint32_t>(back)};
  for (; passed_ < newcomers_.size() && result.members.size() < limits::names_per_request;
       ++passed_)
    if (!is_spared(newcomers_[passed_]))
      result.members.emplace_back(newcomers_[passed_]);
  if (result.members.empty())
    return std::nullopt;
  banned_ += result.members.size();
  return result;
}

std::string wave::outcome() const {
  if (newcomers_.empty())
    return "closed the entrance; nobody came in that time";
  if (banned_ == 0)
    return "closed the entrance; banned nobody";
  return "closed the entrance; banned " + std::to_string(banned_)
         + ", and recalled what they wrote";
}

} // namespace parley::chat
