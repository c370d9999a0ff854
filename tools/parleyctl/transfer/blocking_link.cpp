#include "tools/parleyctl/transfer/blocking_link.hpp"

#include "schema/codec.hpp"

#include <asio/post.hpp>

#include <future>
#include <utility>

namespace parley::ctl::transfer {

blocking_link::blocking_link(asio::io_context& context, const node_access& how, const address& to)
    : context_(context) {
  using speech = client::connection::speech;
  connection_ =
    std::make_shared<client::connection>(context, static_cast<owner&>(*this), how.tls,
                                         how.websocket ? speech::websocket : speech::frames);
  asio::post(context_, [this, to] { connection_->open(to); });
}

blocking_link::~blocking_link() {
  auto closed = std::make_shared<std::promise<void>>();
  auto seen = closed->get_future();
  asio::post(context_, [this, closed] {
    std::exchange(connection_, nullptr)->close();
    closed->set_value();
  });
  seen.wait();
}

template <class Fact>
void blocking_link::wait_for(std::unique_lock<std::mutex>& lock, std::chrono::milliseconds timeout,
                             Fact fact) {
  changed_.wait_for(lock, timeout, [&] { return fact() || !failure_.empty(); });
  if (!fact())
    throw link_lost{failure_.empty() ? "no answer in time" : failure_};
}

frame blocking_link::exchange(const wire::client_body& request, std::chrono::milliseconds timeout) {
  std::unique_lock lock{mutex_};
  wait_for(lock, timeout, [this] { return connected_; });
  auto bytes = wire::encode(wire::client_frame{++awaited_, request});
  asio::post(context_, [this, bytes] { send(bytes); });
  wait_for(lock, timeout, [this] { return !answer_.empty(); });
  return std::exchange(answer_, {});
}

void blocking_link::send(const frame& bytes) {
  connection_->write(bytes);
  connection_->flush();
}

void blocking_link::on_connected() {
  std::scoped_lock lock{mutex_};
  connected_ = true;
  certificate_ = connection_->peer_digest();
  changed_.notify_one();
}

void blocking_link::on_frame(std::string_view bytes) {
  auto decoded = wire::decode_server(bytes);
  if (!decoded)
    return on_disconnected("this is not the client port of a node");
  if (auto closing = std::get_if<wire::closing>(&decoded->body))
    return on_disconnected(std::string{closing->why.text});
  if (std::holds_alternative<wire::ping>(decoded->body))
    return send(wire::encode(wire::client_frame{0, wire::pong{}}));
  std::scoped_lock lock{mutex_};
  if (decoded->request == 0 || decoded->request != awaited_)
    return;
  answer_ = frame{bytes};
  changed_.notify_one();
}

void blocking_link::on_disconnected(const std::string& why) {
  std::scoped_lock lock{mutex_};
  if (failure_.empty())
    failure_ = why.empty() ? "the connection was closed" : why;
  changed_.notify_one();
}

} // namespace parley::ctl::transfer
