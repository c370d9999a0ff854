#include "tools/client/growing_reader.hpp"

#include "schema/limits/growing.hpp"

#include <algorithm>
#include <utility>

namespace parley::client {

growing_reader::news growing_reader::take(const wire::piece& x, steady_time now) {
  std::tuple key{x.conversation, x.sender, x.counter};
  if (!all_.contains(key) && all_.size() < most)
    all_[key].what = {x.conversation, x.sender,   std::string{x.sender_name},
                      x.counter,      x.reply_to, {},
                      x.stoppable,    x.thread};
  auto at = all_.find(key);
  if (at == all_.end() || at->second.over)
    return {};
  auto& known = at->second;
  known.forget_at = now + limits::growing_forgotten_after;
  if (x.over)
    return {.over = close(known)};
  auto& text = known.what.text;
  if (x.offset == 0 && !text.starts_with(x.text)) {
    auto kept = x.text.starts_with(text) ? text.size() : 0;
    text = x.text;
    known.ask_at = {};
    return {&known.what, text.size() - kept};
  }
  if (x.offset + x.text.size() <= text.size())
    return {};
  if (x.offset == text.size()) {
    text += x.text;
    return {&known.what, x.text.size()};
  }
  if (now < known.ask_at)
    return {};
  known.ask_at = now + limits::growing_beat;
  return {.ask = wire::read_growing{x.conversation, x.sender, x.counter}};
}

std::optional<growing_text> growing_reader::close(entry& x) {
  x.over = true;
  if (x.what.text.empty())
    return std::nullopt;
  return std::exchange(x.what, {});
}

std::optional<growing_text> growing_reader::end(const wire::message& x) {
  auto at = all_.find({x.conversation, x.sender, x.counter});
  return at == all_.end() ? std::nullopt : close(at->second);
}

std::vector<growing_text> growing_reader::forget(steady_time now) {
  std::vector<growing_text> result;
  for (auto& [key, x] : all_)
    if (now >= x.forget_at && !x.what.text.empty())
      result.push_back(std::move(x.what));
  std::erase_if(all_, [now](const auto& x) { return now >= x.second.forget_at; });
  return result;
}

std::optional<steady_time> growing_reader::wakes_at() const {
  if (all_.empty())
    return std::nullopt;
  auto sooner = [](const auto& a, const auto& b) {
    return a.second.forget_at < b.second.forget_at;
  };
  return std::ranges::min_element(all_, sooner)->second.forget_at;
}

} // namespace parley::client
