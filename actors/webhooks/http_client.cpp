#include "actors/webhooks/http_client.hpp"

#include "actors/webhooks/http_client_transfer.hpp"
#include "schema/limits/webhooks.hpp"

#include <condition_variable>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>

#include <pthread.h>

namespace parley {

/// The thread that was idle last gets the next request, for its connections are likely to be open.
struct http_client::pool {
  struct job {
    http_post what;
    std::function<void(http_result)> then;
  };

  struct worker {
    std::condition_variable woken;
    std::optional<job> next;
  };

  options how;
  std::mutex mutex;
  std::vector<worker*> idle;
  bool closed = false;

  void work(job first) {
    ::pthread_setname_np(::pthread_self(), "webhook");
    http_transfer transfer{how};
    worker self{{}, std::move(first)};
    while (auto x = std::exchange(self.next, std::nullopt)) {
      auto send = [&transfer, &x] { return transfer.post(x->what); };
      auto result = how.intercept ? how.intercept(x->what, send) : send();
      std::unique_lock lock{mutex};
      if (closed)
        return;
      std::exchange(x, std::nullopt)->then(std::move(result));
      idle.push_back(&self);
      if (!self.woken.wait_for(lock, limits::webhook_thread_idle,
                               [this, &self] { return self.next || closed; })
          || !self.next)
        std::erase(idle, &self);
    }
  }
};

http_client::http_client(options how) : pool_(std::make_shared<pool>()) {
  pool_->how = std::move(how);
}

http_client::~http_client() {
  std::lock_guard guard{pool_->mutex};
  pool_->closed = true;
  for (auto x : pool_->idle)
    x->woken.notify_one();
}

const http_client::options& http_client::how() const noexcept {
  return pool_->how;
}

void http_client::post(http_post x, std::function<void(http_result)> then) {
  std::unique_lock lock{pool_->mutex};
  if (!pool_->idle.empty()) {
    auto worker = pool_->idle.back();
    pool_->idle.pop_back();
    worker->next = {std::move(x), std::move(then)};
    return worker->woken.notify_one();
  }
  lock.unlock();
  auto number = x.number;
  try {
    std::thread{&pool::work, pool_, pool::job{std::move(x), then}}.detach();
  } catch (const std::system_error& failed) {
    then({.number = number, .trouble = std::string{"no thread: "} + failed.what()});
  }
}

std::string http_client::why_not(const std::string& url, bool by_key) const {
  auto at = http_transfer::parse(url);
  if (!at)
    return "a URL must begin with http:// or https://, and have a host but no user or password";
  if (!core::network::parse(at->host))
    return {};
  return std::string{pool_->how.rules.why_not(at->host, by_key, at->https)};
}

} // namespace parley
