#include "tools/parley/history_reader.hpp"

#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::chat {

namespace {

std::optional<wire::message> message_in(const frame& record) {
  auto decoded = wire::decode_server(record);
  auto x = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
  return x == nullptr ? std::nullopt : std::optional{*x};
}

} // namespace

wire::read_history history_reader::next() const {
  auto result = next_;
  auto left = wanted_ == 0 ? limits::page_rows : wanted_ - records_.size();
  result.limit = static_cast<uint32_t>(std::min(left, limits::page_rows));
  return result;
}

bool history_reader::take(const wire::history_page& page, const judge& protection_of) {
  more_ = page.more && !page.records.empty();
  std::deque<frame> fresh;
  std::deque<client::protection> judged;
  for (auto record : page.records) {
    auto x = message_in(fresh.emplace_back(record));
    judged.push_back(x && protection_of ? protection_of(*x) : client::protection::none);
  }
  if (!fresh.empty()) {
    auto edge = message_in(next_.back ? fresh.front() : fresh.back());
    auto seq = edge ? edge->seq : 0;
    if (next_.back)
      next_.to = seq - 1;
    else
      next_.from = seq + 1;
    more_ = more_ && seq != 0 && (!next_.back || seq > 1);
  }
  records_.insert(next_.back ? records_.begin() : records_.end(), fresh.begin(), fresh.end());
  protections_.insert(next_.back ? protections_.begin() : protections_.end(), judged.begin(),
                      judged.end());
  return more_ && (wanted_ == 0 || records_.size() < wanted_);
}

void history_reader::for_each(
  const std::function<void(const wire::message&, client::protection)>& use) const {
  for (size_t i = 0; i < records_.size(); ++i)
    if (auto x = message_in(records_[i]))
      use(*x, protections_[i]);
}

} // namespace parley::chat
