#include "node/client_io.hpp"

#include "actors/io/listener.hpp"
#include "actors/io/multiplexer.hpp"
#include "actors/io/outgoing_router.hpp"
#include "node/listening_socket.hpp"
#include "node/runtime.hpp"

#include <caf/io/middleman.hpp>
#include <caf/io/network/native_socket.hpp>
#include <caf/scoped_actor.hpp>

namespace parley {

struct client_io::thread {
  runtime brokers{1};                    ///< Its worker is idle.
  std::vector<listener_actor> listeners; ///< None before accept().
};

client_io::client_io() = default;

client_io::~client_io() {
  stop();
}

status client_io::listen(const address& at, size_t threads) {
  return listen_on(at, threads, sockets_);
}

status client_io::listen_for_proxy(const address& at) {
  return listen_on(at, sockets_.size(), proxy_sockets_);
}

namespace {

uint16_t port_of(const std::vector<int>& sockets) {
  auto bound = caf::io::network::local_port_of_fd(sockets.front());
  return bound ? *bound : 0;
}

} // namespace

uint16_t client_io::port() const {
  return port_of(sockets_);
}

uint16_t client_io::proxy_port() const {
  return proxy_sockets_.empty() ? 0 : port_of(proxy_sockets_);
}

void client_io::start(directory_ptr dir, scheduler& engine) {
  dir_ = std::move(dir);
  for (size_t i = 0; i < sockets_.size(); ++i)
    dir_->io_threads.emplace_back(); // All of them before the first actor looks.
  for (size_t i = 0; i < sockets_.size(); ++i) {
    auto& x = *threads_.emplace_back(std::make_unique<thread>());
    x.brokers.loop().run_actors_of(engine);
    dir_->io_threads[i].outgoing_router =
      x.brokers.system().middleman().spawn_broker(outgoing_router, dir_, i);
  }
}

bool client_io::use_io_uring() {
  if (!socket_batch::can_use_io_uring())
    return false;
  for (auto& x : threads_)
    x->brokers.loop().use_io_uring();
  return true;
}

void client_io::serve_tls(const std::shared_ptr<core::tls_context>& certificate) {
  dir_->certificate = std::make_shared<const std::string>(certificate->digest());
  for (size_t i = 0; i < threads_.size(); ++i)
    threads_[i]->brokers.loop().serve_tls(sockets_[i], certificate);
}

void client_io::accept() {
  for (size_t i = 0; i < threads_.size(); ++i) {
    auto& x = *threads_[i];
    auto listen = [&](int socket, bool behind_proxy) {
      x.listeners.push_back(x.brokers.system().middleman().spawn_broker(
        listener, directory_ptr{dir_}, i, socket, behind_proxy));
    };
    listen(sockets_[i], false);
    if (!proxy_sockets_.empty())
      listen(proxy_sockets_[i], true);
  }
}

std::vector<listener_actor> client_io::listeners() const {
  std::vector<listener_actor> result;
  for (auto& x : threads_)
    result.insert(result.end(), x->listeners.begin(), x->listeners.end());
  return result;
}

void client_io::stop() {
  for (size_t i = 0; i < threads_.size(); ++i) {
    caf::scoped_actor self{threads_[i]->brokers.system()};
    auto end = [&self](const auto& who) {
      self->send_exit(who, caf::exit_reason::user_shutdown);
      self->wait_for(who);
    };
    for (auto& who : std::exchange(threads_[i]->listeners, {}))
      end(who);
    end(dir_->io_threads[i].outgoing_router);
  }
}

} // namespace parley
