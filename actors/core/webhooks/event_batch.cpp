#include "actors/core/webhooks/event_batch.hpp"

#include "schema/id_text.hpp"
#include "schema/json/text.hpp"

namespace parley::core {

namespace {

constexpr std::string_view batch_end = "]}";

} // namespace

event_batch::event_batch(time_us now, size_t most_events, size_t most_bytes, time_us restored)
    : body_(R"({"type":"batch","timestamp":")" + wire::to_timestamp(now) + R"(","data":[)"),
      most_events_(most_events), most_bytes_(most_bytes), restored_(restored) {
  // nop
}

size_t event_batch::begin(const heading& x) {
  auto before = body_.size();
  body_ += size_ == 0 ? R"({"id":")" : R"(,{"id":")";
  if (size_ == 0 || x.source != last_.source)
    source_in_hex_ = in_hex(x.source);
  if (x.number < event_of_loss && restored_ == 0 && x.timer == 0)
    wire::append_number(body_.append(source_in_hex_) += '/', x.number);
  else
    body_ += event_id(x.source, x.number, x.time, restored_, x.timer);
  body_.append(R"(","type":")").append(name_of(x.type));
  wire::append_number(body_ += R"(","time":)", static_cast<uint64_t>(x.time));
  body_ += R"(,"data":{)";
  return before;
}

bool event_batch::end(const heading& x, size_t before) {
  body_ += "}}";
  if (size_ != 0 && body_.size() + batch_end.size() > most_bytes_) {
    body_.resize(before);
    full_ = true;
    return false;
  }
  last_ = x;
  full_ = ++size_ == most_events_;
  return true;
}

std::string event_batch::finish() {
  return std::move(body_ += batch_end);
}

std::string event_batch::finish_list() {
  return body_.substr(body_.find('[')) + ']';
}

} // namespace parley::core
