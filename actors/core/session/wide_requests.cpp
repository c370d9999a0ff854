#include "actors/core/session/wide_requests.hpp"

#include "actors/core/session/wide_pages.hpp"
#include "schema/codec.hpp"

#include <algorithm>

namespace parley::core {

namespace {

constexpr uint64_t first_wide_number = uint64_t{0xfe} << 56;
constexpr uint64_t numbers_per_wide_request = 1 << 20;

request numbered(uint64_t number, const wire::client_body& body) {
  auto bytes = wire::encode(wire::client_frame{number, body});
  return {number, std::move(wire::decode_client(bytes)->body), bytes};
}

} // namespace

request wide_requests::begin(const origin_ptr& who, request x) {
  auto number = first_wide_number + numbers_per_wide_request * ++begun_;
  open_.push_back({who, std::move(x), number});
  return numbered(number, open_.back().asked.body);
}

void wide_requests::ask_rooms(open_request& x, std::vector<room_mail>& out) {
  x.missing = x.cursor.open.size();
  x.parts.resize(x.missing);
  for (auto number = x.number; auto& at : x.cursor.open)
    out.push_back(
      {at.conversation, requests{x.who, {numbered(++number, request_to_room(x.asked.body, at))}}});
}

bool wide_requests::takes(outgoing& answer, std::vector<room_mail>& out) {
  auto x = std::ranges::find_if(
    open_, [&answer](auto& y) { return answer.request - y.number <= y.parts.size(); });
  auto said = x == open_.end() ? std::nullopt : wire::decode_server(answer.bytes);
  if (!said)
    return false;
  auto index = answer.request - x->number;
  auto refused = std::get_if<wire::error>(&said->body);
  auto fails = refused != nullptr && (index == 0 || refused->code != ec::unknown_conversation);
  if (index != 0) {
    x->missing -= std::exchange(x->parts[index - 1], answer.bytes).empty();
  } else if (auto named = std::get_if<wire::found_all>(&said->body); named && x->parts.empty()) {
    x->cursor = wide_cursor::from(named->next).value_or(wide_cursor{});
    ask_rooms(*x, out);
  }
  if (!fails && x->missing != 0)
    return true;
  auto number = x->asked.number;
  answer = {number, fails ? wire::encode_answer(number, *refused)
                          : merge_pages(x->asked, x->cursor, x->parts)};
  open_.erase(x);
  return false;
}

void wide_requests::forget(uint64_t number) {
  std::erase_if(open_, [number](const open_request& x) { return x.asked.number == number; });
}

} // namespace parley::core
