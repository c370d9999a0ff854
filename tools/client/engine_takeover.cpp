#include "tools/client/engine.hpp"

#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"

// A login by password makes another device. The node does not recognise its repeats of what the
// former one sent, so history has to show which of these messages were stored
// (docs/build/clients.md).

namespace parley::client {

namespace {

using namespace std::chrono_literals;

/// How far the clocks of two nodes may differ.
constexpr auto clock_margin = 1min;

/// After history could not be read.
constexpr auto search_pause = 1s;

} // namespace

/// At each login: a search that lost its connection begins again.
void engine::take_over(device_id former) {
  auto is_new = former && former != device_;
  if (is_new)
    former_devices_.insert(former);
  for (auto& [id, c] : conversations_) {
    if (is_new) {
      c->out.doubt(former);
      c->in_doubt_until = sent_at_ + limits::answer_within;
    }
    c->searching = false;
    if (c->out.doubts_since())
      wake_at(c->in_doubt_until);
  }
}

void engine::find_sent(conversation& c, seq_t from) {
  auto left_at = c.out.doubts_since()->time_since_epoch() + node_clock_;
  wire::read_history what{c.id, from, 0, static_cast<uint32_t>(limits::page_rows)};
  what.since =
    std::chrono::duration_cast<std::chrono::microseconds>(left_at - clock_margin).count();
  c.searching = true;
  ask(what, [this, in = &c](const wire::server_body& body) { sent_found(*in, body); }, true);
}

void engine::sent_found(conversation& c, const wire::server_body& body) {
  c.searching = false;
  if (auto error = std::get_if<wire::error>(&body); error && error->retryable) {
    c.in_doubt_until = std::chrono::steady_clock::now() + search_pause;
    return wake_at(c.in_doubt_until);
  }
  if (auto page = std::get_if<wire::history_page>(&body)) {
    seq_t last = 0;
    for (auto record : page->records) {
      auto x = wire::decode_server(record);
      auto message = x ? std::get_if<wire::message>(&x->body) : nullptr;
      if (message == nullptr)
        continue;
      last = message->seq;
      if (c.out.is_in_doubt(message->device, message->counter))
        send_answered(c, message->counter, wire::sent{c.id, message->seq, message->time});
    }
    if (page->more && last != 0 && c.out.doubts_since())
      return find_sent(c, last + 1);
  }
  c.out.end_doubt();
  make_ready(c);
}

} // namespace parley::client
