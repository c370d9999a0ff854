#include "node/http_endpoint.hpp"

#include "schema/limits.hpp"

#include <httplib.h>

#include <cerrno>
#include <condition_variable>
#include <cstring>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

namespace parley {

namespace {

constexpr auto plain = "text/plain; charset=utf-8";
constexpr auto prometheus_text = "text/plain; version=0.0.4; charset=utf-8";

/// 200 and "ok", or 503 and why not.
void answer(httplib::Response& to, const std::string& why_not) {
  to.status = why_not.empty() ? 200 : 503;
  to.set_content((why_not.empty() ? "ok" : why_not) + "\n", plain);
}

void answer(httplib::Response& to, const core::http_answer& x) {
  to.status = static_cast<int>(x.status);
  for (auto& [name, value] : x.fields)
    to.set_header(std::string{name}, value);
  to.body = x.body;
}

operator_calls::call read_call(const httplib::Request& x) {
  constexpr std::string_view scheme = "Bearer ";
  auto key = x.get_header_value("Authorization");
  key = key.starts_with(scheme) ? key.substr(scheme.size()) : "";
  return {x.method == "HEAD" ? "GET" : x.method,
          x.matches[1],
          x.params,
          std::move(key),
          x.body,
          x.remote_addr};
}

/// A thread for each connection, so that nobody waits for one who says nothing, but for a limit.
class connection_threads final : public httplib::TaskQueue {
public:
  /// Nothing in older versions of cpp-httplib, bool in later ones.
  using accepted = decltype(std::declval<httplib::TaskQueue&>().enqueue({}));

  accepted enqueue(std::function<void()> serve) override {
    std::unique_lock lock{mutex_};
    ended_.wait(lock, [this] { return count_ < limits::http_connections; });
    ++count_;
    std::thread{[this, serve = std::move(serve)] {
      serve();
      std::lock_guard lock{mutex_};
      --count_;
      ended_.notify_all();
    }}.detach();
    return static_cast<accepted>(true);
  }

  void shutdown() override {
    std::unique_lock lock{mutex_};
    ended_.wait(lock, [this] { return count_ == 0; });
  }

private:
  std::mutex mutex_;
  std::condition_variable ended_;
  size_t count_ = 0;
};

} // namespace

struct http_endpoint::server {
  httplib::Server http;
  int listening = -1;
  std::thread thread;
};

http_endpoint::http_endpoint() = default;

http_endpoint::~http_endpoint() {
  if (!server_)
    return;
  server_->http.stop();
  if (server_->thread.joinable())
    server_->thread.join();
}

status http_endpoint::open(const address& at, const sources& from) {
  auto made = std::make_unique<server>();
  auto& http = made->http;
  http.new_task_queue = [] { return new connection_threads; };
  http.set_keep_alive_max_count(1); // A scraper that holds its connection would hold a thread.
  http.set_payload_max_length(limits::http_request_bytes);
  http.set_read_timeout(limits::http_patience);
  http.set_write_timeout(limits::http_patience);
  // By default two programs may share the port, and neither would notice.
  http.set_socket_options([&listening = made->listening](int socket) {
    int yes = 1;
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    listening = socket;
  });
  http.Get("/metrics", [ask = from.metrics](const httplib::Request&, httplib::Response& to) {
    to.set_content(ask(), prometheus_text);
  });
  http.Get("/healthz", [from](const httplib::Request&, httplib::Response& to) {
    auto why_not = from.not_healthy();
    answer(to, why_not);
    if (auto full = from.not_writing(); why_not.empty() && !full.empty())
      to.set_content("ok, but writes are refused: " + full + "\n", plain);
  });
  http.Get("/readyz", [ask = from.not_ready](const httplib::Request& x, httplib::Response& to) {
    answer(to, ask(x.has_param("all")));
  });
  auto order = [give = from.order](const httplib::Request& x, httplib::Response& to) {
    answer(to, give(read_call(x)));
  };
  http.Get("/v1/((?:reports|erasures)(?:/[^/]+)?|reports/[^/]+/files/[^/]+)", order);
  http.Post("/v1/(erasures|(?:users/@|reports/|erasures/)[^/]+/[a-z-]+)", order);
  std::string webhooks = "/v1/(webhooks(?:/[^/]+){0,2})";
  http.Get(webhooks, order).Post(webhooks, order).Patch(webhooks, order).Delete(webhooks, order);
  auto port = at.port == 0                          ? http.bind_to_any_port(at.host)
              : http.bind_to_port(at.host, at.port) ? at.port
                                                    : -1;
  if (port < 0)
    return {ec::internal, "cannot listen on " + at.host + ":" + std::to_string(at.port) + ": "
                            + std::strerror(errno) + " (--http-listen)"};
  // The library lets 5 wait to be accepted; a burst of scrapers would shut out a probe for 1 s.
  ::listen(made->listening, SOMAXCONN);
  port_ = static_cast<uint16_t>(port);
  made->thread = std::thread{[&http] { http.listen_after_bind(); }};
  while (!http.is_running()) // Until then it cannot be stopped.
    std::this_thread::yield();
  server_ = std::move(made);
  return {};
}

} // namespace parley
