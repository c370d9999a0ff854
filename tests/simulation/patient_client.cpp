#include "tests/simulation/patient_client.hpp"

#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"

namespace parley::simulation {

patient_client::patient_client(server& node, const wire::client_body& login)
    : node_(node), login_(wire::encode(wire::client_frame{1, login})) {
  // nop
}

void patient_client::ask(const wire::client_body& what, heard then) {
  request_ = wire::encode(wire::client_frame{++number_, what});
  then_ = std::move(then);
  is_sent_ = false;
}

void patient_client::reconnect() {
  if (session_)
    node_.close(std::exchange(session_, {}));
  ++connections_;
  is_in_ = is_sent_ = false;
}

void patient_client::look_after() {
  if (session_ && (!is_in_ || is_sent_) && node_.now() > heard_at_ + 2 * limits::answer_within)
    reconnect();
  if (!session_) {
    session_ = node_.connect([this, own = connections_](parcel&& x) {
      if (own == connections_)
        receive(x);
    });
    heard_at_ = node_.now();
    node_.submit(session_, login_);
  } else if (is_in_ && then_ && !std::exchange(is_sent_, true)) {
    heard_at_ = node_.now();
    node_.submit(session_, request_);
  }
}

void patient_client::receive(const parcel& x) {
  for (auto& item : x.frames)
    take(item.request, item.bytes);
  if (x.close != ec::none)
    reconnect();
}

void patient_client::take(uint64_t request, const frame& bytes) {
  auto said = wire::decode_server(bytes)->body;
  auto refused = std::get_if<wire::error>(&said);
  if (auto message = std::get_if<wire::message>(&said)) {
    pushed_ += bytes.bytes();
    node_.submit(session_, wire::encode(wire::client_frame{
                             0, wire::ack{{{message->conversation, message->seq}}}}));
  } else if (request == 1) {
    is_in_ = refused == nullptr;
    if (!is_in_)
      reconnect();
  } else if (request == number_ && then_) {
    is_sent_ = false;
    if (refused == nullptr || !refused->retryable)
      std::exchange(then_, nullptr)(said);
  }
}

} // namespace parley::simulation
