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

/// Returns false if nothing can follow. Backwards it skips a whole run of records aside.
bool step_past(const wire::message& x, wire::read_history& next) {
  if (!next.back) {
    next.from = x.seq + 1;
    return x.seq != 0;
  }
  next.to = x.seq - std::min(x.seq, std::max<seq_t>(x.aside, 1));
  return next.to != 0 && next.to >= next.from;
}

} // namespace

wire::read_history history_reader::next() const {
  auto result = next_;
  auto left = wanted_ == 0 ? limits::page_rows : wanted_ - records_.size();
  result.limit = static_cast<uint32_t>(std::min(left + skipped_, limits::page_rows));
  return result;
}

bool history_reader::take(const wire::history_page& page, const judge& protection_of) {
  more_ = page.more && !page.records.empty();
  auto count = page.records.size();
  for (size_t i = 0; i < count; ++i) {
    if (wanted_ != 0 && records_.size() == wanted_) {
      more_ = true;
      break;
    }
    frame record{page.records[next_.back ? count - 1 - i : i]};
    auto x = message_in(record);
    if (i + 1 == count)
      more_ = more_ && x && step_past(*x, next_);
    if (x && x->aside != 0) {
      ++skipped_;
      continue;
    }
    protections_.insert(next_.back ? protections_.begin() : protections_.end(),
                        x && protection_of ? protection_of(*x) : client::protection::none);
    records_.insert(next_.back ? records_.begin() : records_.end(), std::move(record));
  }
  return more_ && (wanted_ == 0 || records_.size() < wanted_);
}

void history_reader::for_each(
  const std::function<void(const wire::message&, client::protection)>& use) const {
  for (size_t i = 0; i < records_.size(); ++i)
    if (auto x = message_in(records_[i]))
      use(*x, protections_[i]);
}

} // namespace parley::chat
