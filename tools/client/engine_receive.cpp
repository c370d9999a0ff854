#include "tools/client/engine.hpp"

#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "tools/client/sealed/content.hpp"

#include <algorithm>

// What comes from the server.

namespace parley::client {

void engine::on_frame(std::string_view bytes) {
  received_at_ = std::chrono::steady_clock::now();
  auto x = wire::decode_server(bytes);
  if (!x)
    return lose("the server sent a frame that does not decode");
  if (x->request == 0)
    pushed(*x, bytes);
  else
    answered(x->request, x->body);
  turn_soon();
}

void engine::answered(uint64_t number, const wire::server_body& body) {
  auto found = pending_.extract(number);
  if (found.empty())
    return;
  auto& x = found.mapped();
  pending_bytes_ -= x.bytes;
  if (x.to != nullptr)
    return send_answered(*x.to, x.counter, body);
  if (auto change = std::get_if<wire::change>(&body); change && change->seq != 0) {
    auto& c = conversation_of(change->room);
    c.in.changed(change->seq);
    read_missing(c, received_at_);
  }
  x.done(body);
}

void engine::pushed(const wire::server_frame& x, std::string_view bytes) {
  if (auto message = std::get_if<wire::message>(&x.body)) {
    received(*message, bytes);
  } else if (auto info = std::get_if<wire::conversation>(&x.body)) {
    std::vector<conversation_id> sealed;
    note(*info, sealed);
    keys_.saw_sealed(sealed);
    auto& c = conversation_of(info->id);
    if (info->next != 0) {
      if (behind_)
        missed_up_to(c, info->next - 1);
      c.in.stay_begins(info->next, received_at_);
      deliver_waiting(c);
    }
    app_.on_conversation(*info);
  } else if (auto hidden = std::get_if<wire::hidden>(&x.body)) {
    app_.on_hidden(*hidden);
  } else if (auto thread = std::get_if<wire::thread>(&x.body)) {
    app_.on_thread(*thread);
  } else if (auto can = std::get_if<wire::can_change>(&x.body)) {
    app_.on_can(*can);
  } else if (auto typing = std::get_if<wire::typing>(&x.body)) {
    app_.on_typing(*typing);
  } else if (auto signal = std::get_if<wire::signal>(&x.body)) {
    app_.on_signal(*signal);
  } else if (auto scheduled = std::get_if<wire::scheduled>(&x.body)) {
    app_.on_scheduled(*scheduled);
  } else if (auto live = std::get_if<wire::live_message>(&x.body)) {
    end_growing(live->what);
    app_.on_live(live->what);
  } else if (auto piece = std::get_if<wire::piece>(&x.body)) {
    piece_came(*piece);
  } else if (auto lost = std::get_if<wire::dropped>(&x.body)) {
    app_.on_dropped(*lost);
  } else if (auto watched = std::get_if<wire::watched>(&x.body)) {
    app_.on_watched(*watched);
  } else if (auto gap = std::get_if<wire::watch_gap>(&x.body)) {
    app_.on_watch_gap(*gap);
  } else if (auto ended = std::get_if<wire::watch_ended>(&x.body)) {
    app_.on_watch_ended(*ended);
  } else if (auto contact = std::get_if<wire::contact>(&x.body)) {
    app_.on_contact(*contact);
  } else if (auto presence = std::get_if<wire::presence>(&x.body)) {
    app_.on_presence(*presence);
  } else if (std::holds_alternative<wire::presence_forgotten>(x.body)) {
    presence_forgotten();
  } else if (auto receipt = std::get_if<wire::receipt>(&x.body)) {
    app_.on_receipt(*receipt);
  } else if (auto invitation = std::get_if<wire::invitation>(&x.body)) {
    app_.on_invitation(*invitation);
  } else if (auto entry = std::get_if<wire::logged>(&x.body)) {
    app_.on_logged(entry->what);
  } else if (auto added = std::get_if<wire::device_added>(&x.body)) {
    app_.on_device_added(added->what);
  } else if (auto closing = std::get_if<wire::closing>(&x.body)) {
    server_closes(*closing);
  } else if (auto error = std::get_if<wire::error>(&x.body)) {
    app_.on_error(*error);
  } else if (auto welcome = std::get_if<wire::welcome>(&x.body)) {
    learn(welcome->nodes);
  } else if (std::holds_alternative<wire::ping>(x.body) && link_) {
    link_->write(wire::encode(wire::client_frame{x.request, wire::pong{}}));
  }
}

void engine::received(const wire::message& x, std::string_view bytes) {
  auto& c = conversation_of(x.conversation);
  c.touched = ++touches_;
  if (behind_ && !c.in.has_begun() && x.seq != 0)
    missed_up_to(c, x.seq - 1);
  auto verdict = c.in.push(x.seq, bytes, received_at_);
  owe_ack(c);
  if (verdict == receive_order::verdict::deliver) {
    hand_over(c, x);
    deliver_waiting(c);
  } else if (verdict == receive_order::verdict::wait) {
    read_missing(c, received_at_);
  } else {
    app_.on_repeated(x);
  }
}

bool engine::has_expired(const wire::message& x) const {
  auto content = sealing::content_of(x);
  if (content == nullptr || content->expires() == 0
      || std::holds_alternative<wire::revision>(x.body))
    return false;
  return std::chrono::microseconds{content->expires()} - node_clock_
         <= std::chrono::duration_cast<std::chrono::microseconds>(received_at_.time_since_epoch());
}

/// To the node, what this client wrote as a former device is another device's.
void engine::hand_over(conversation& c, const wire::message& x) {
  end_growing(x);
  c.latest = x.time;
  if (sealing::is_sealing_event(x))
    keys_.saw_sealed({x.conversation});
  if (x.counter != 0 && former_devices_.contains(x.device))
    return;
  if (has_expired(x)) { // The node would have sent this a moment later.
    auto gone = x;
    gone.body = wire::tombstone{.expired = true};
    return hand_over(c, gone);
  }
  if (c.unopened.empty() && sealing::sealed_in(x) == nullptr)
    return app_.on_message(x);
  c.unopened.push_back(wire::encode_answer(0, x));
  if (c.unopened.size() == 1)
    open_next(c);
}

void engine::deliver_waiting(conversation& c) {
  while (auto next = c.in.next(received_at_)) {
    if (auto x = wire::decode_server(*next))
      hand_over(c, std::get<wire::message>(x->body));
    owe_ack(c);
  }
}

void engine::owe_ack(conversation& c) {
  ++gathered_messages_;
  if (!c.ack_due && online()) {
    c.ack_due = true;
    ack_due_.push_back(&c);
  }
}

void engine::read_missing(conversation& c, steady_time now) {
  if (c.reading || !online() || !c.unopened.empty())
    return;
  auto hole = c.in.missing(now);
  if (!hole) {
    if (auto at = c.in.wakes_at())
      wake_at(*at);
    return;
  }
  c.reading = true;
  c.in.asked(now);
  auto to = std::max(hole->to, c.in.last());
  wire::read_history what{c.id, hole->from, to, static_cast<uint32_t>(limits::page_rows)};
  if (c.begins_late && c.in.held() == 0)
    what.since = std::max(first_login_, c.latest + 1);
  ask(
    what,
    [this, conversation = &c, range = *hole](const wire::server_body& body) {
      history_came(*conversation, range, body);
    },
    true);
}

void engine::history_came(conversation& c, receive_order::range hole,
                          const wire::server_body& body) {
  c.reading = false;
  auto now = received_at_;
  auto skip_to = [this, &c, now](seq_t first) {
    auto from = c.in.held() + 1;
    if (first <= from)
      return;
    c.in.begins_at(first, now);
    if (from != 1 || !c.begins_late) // What is older than the device was never due to it.
      app_.on_gap(c.id, from, first - 1);
  };
  if (auto page = std::get_if<wire::history_page>(&body)) {
    for (auto record : page->records) {
      auto x = wire::decode_server(record);
      auto message = x ? std::get_if<wire::message>(&x->body) : nullptr;
      if (message == nullptr)
        continue;
      skip_to(message->seq);
      auto own = message->device == device_ && message->counter != 0;
      if (c.in.read(message->seq, record, now) == receive_order::verdict::deliver && !own)
        hand_over(c, *message);
    }
    if (page->records.empty() && page->head >= hole.to)
      skip_to(hole.to + 1);
  } else if (auto error = std::get_if<wire::error>(&body); error && !error->retryable) {
    skip_to(hole.to + 1);
  }
  deliver_waiting(c);
  owe_ack(c);
  read_missing(c, now);
}

} // namespace parley::client
