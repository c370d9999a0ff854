#include "actors/push/push_client.hpp"

#include "actors/push/push_client_channel.hpp"
#include "actors/webhooks/http_client_transfer.hpp"
#include "schema/limits/push_providers.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <mutex>
#include <system_error>
#include <tuple>
#include <utility>

#include <pthread.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>

namespace parley {

/// The queues between the threads. A resolver's thread may be its last owner.
struct push_client::exchange {
  struct lookup {
    uint32_t channel = 0;
    std::vector<std::string> addresses;
  };

  exchange() = default;
  exchange(const exchange&) = delete;
  exchange& operator=(const exchange&) = delete;

  ~exchange() {
    ::close(bell);
    ::close(poller);
  }

  void ring() const {
    ::eventfd_write(bell, 1);
  }

  const int poller = ::epoll_create1(EPOLL_CLOEXEC);
  const int bell = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK); ///< Its events have the data 0.

  std::mutex mutex;
  std::vector<push_request> requests;
  std::vector<lookup> lookups;
  std::vector<push_answer> answers;
  bool closed = false;
};

/// The client's thread.
class push_client::loop {
public:
  using clock = push_channel::clock;

  loop(options how, std::shared_ptr<exchange> with, std::function<void()> on_answers)
      : with_(std::move(with)), on_answers_(std::move(on_answers)),
        shared_{std::move(how), with_->poller} {
    // nop
  }

  void run() {
    ::pthread_setname_np(::pthread_self(), "push");
    sigset_t broken_pipe; // OpenSSL writes without MSG_NOSIGNAL.
    sigemptyset(&broken_pipe);
    sigaddset(&broken_pipe, SIGPIPE);
    ::pthread_sigmask(SIG_BLOCK, &broken_pipe, nullptr);
    for (;;) {
      try {
        if (!take_mail())
          return;
        auto next = work();
        hand_over();
        wait_until(next);
      } catch (const std::exception&) {
        channels_.clear(); // Memory has run out. The notifier returns the jobs when they are due.
        current_.clear();
      }
    }
  }

private:
  /// The pool, whether a user has named the host, and the origin.
  using place = std::tuple<uint64_t, bool, std::string>;

  bool take_mail() {
    std::unique_lock lock{with_->mutex};
    if (with_->closed)
      return false;
    auto requests = std::exchange(with_->requests, {});
    auto lookups = std::exchange(with_->lookups, {});
    lock.unlock();
    auto now = clock::now();
    for (auto& x : lookups)
      if (auto at = channels_.find(x.channel); at != channels_.end())
        at->second.take_addresses(x.addresses, now);
    for (auto& x : requests)
      take(std::move(x), now);
    return true;
  }

  void take(push_request x, clock::time_point now) {
    auto at = core::origin::of(x.url);
    if (!at)
      return fail(x, push_answer::ending::forbidden, "the URL is malformed");
    place key{x.pool, x.by_user, at->text};
    auto known = current_.find(key);
    if (known == current_.end() || channels_.at(known->second).is_deaf()) {
      if (!make_room())
        return fail(x, push_answer::ending::broken, "too many push services are in use");
      last_id_ = std::max(last_id_ + 1, 1U);
      channels_.try_emplace(last_id_, shared_, last_id_, *std::move(at), x);
      known = current_.insert_or_assign(std::move(key), last_id_).first;
    }
    auto& channel = channels_.at(known->second);
    channel.take(std::move(x), now);
    if (channel.begin_lookup(now))
      look_up(known->second, channel, now);
  }

  void fail(const push_request& x, push_answer::ending how, const char* trouble) {
    shared_.answers.push_back({.number = x.number, .how = how, .trouble = trouble});
  }

  bool make_room() {
    if (channels_.size() < limits::push_channels)
      return true;
    auto least = std::ranges::min_element(
      channels_, {}, [](auto& x) { return std::pair{!x.second.is_idle(), x.second.used_at()}; });
    if (!least->second.is_idle())
      return false;
    close(least->first);
    return true;
  }

  void close(uint32_t id) {
    std::erase_if(current_, [id](auto& x) { return x.second == id; });
    channels_.erase(id);
  }

  void look_up(uint32_t id, push_channel& channel, clock::time_point now) {
    auto ask = [with = with_, resolve = shared_.how.resolve, id, host = channel.host()] {
      auto found = resolve ? resolve(host) : ask_the_system(host);
      std::lock_guard guard{with->mutex};
      with->lookups.push_back({id, std::move(found)});
      with->ring();
    };
    try {
      std::thread{std::move(ask)}.detach();
    } catch (const std::system_error&) {
      channel.take_addresses({}, now);
    }
  }

  /// Returns when there is work again.
  clock::time_point work() {
    auto now = clock::now();
    auto next = clock::time_point::max();
    for (auto at = channels_.begin(); at != channels_.end();) {
      auto& [id, x] = *at++;
      x.work(now);
      auto unused_at = x.used_at() + limits::push_lane_idle;
      if (x.is_idle() && (x.is_deaf() || now >= unused_at))
        close(id);
      else
        next = std::min({next, x.next_deadline(), x.is_idle() ? unused_at : next});
    }
    return next;
  }

  void hand_over() {
    if (shared_.answers.empty())
      return;
    std::unique_lock lock{with_->mutex};
    auto was_empty = with_->answers.empty();
    std::ranges::move(shared_.answers, std::back_inserter(with_->answers));
    lock.unlock();
    shared_.answers.clear();
    if (was_empty)
      on_answers_();
  }

  void wait_until(clock::time_point next) {
    using std::chrono::milliseconds;
    auto ms =
      next == clock::time_point::max()
        ? -1
        : std::max<int64_t>(std::chrono::ceil<milliseconds>(next - clock::now()).count(), 0);
    std::array<epoll_event, 64> events{};
    auto count = ::epoll_wait(with_->poller, events.data(), events.size(), static_cast<int>(ms));
    for (int i = 0; i < count; ++i) {
      uint64_t data = events.at(i).data.u64;
      eventfd_t rings = 0;
      if (data == 0)
        ::eventfd_read(with_->bell, &rings);
      else if (auto at = channels_.find(static_cast<uint32_t>(data >> 32)); at != channels_.end())
        at->second.on_socket(static_cast<int>(data & UINT32_MAX), events.at(i).events);
    }
  }

  std::shared_ptr<exchange> with_;
  std::function<void()> on_answers_;
  push_channel::commons shared_;
  std::map<uint32_t, push_channel> channels_;
  std::map<place, uint32_t> current_; ///< The channel that takes new requests.
  uint32_t last_id_ = 0;
};

push_client::push_client(options how, std::function<void()> on_answers)
    : exchange_(std::make_shared<exchange>()) {
  epoll_event event{};
  event.events = EPOLLIN;
  if (::epoll_ctl(exchange_->poller, EPOLL_CTL_ADD, exchange_->bell, &event) != 0)
    throw std::system_error{errno, std::generic_category(), "epoll"};
  thread_ = std::thread{&loop::run,
                        std::make_unique<loop>(std::move(how), exchange_, std::move(on_answers))};
}

push_client::~push_client() {
  {
    std::lock_guard guard{exchange_->mutex};
    exchange_->closed = true;
  }
  exchange_->ring();
  thread_.join();
}

void push_client::post(std::vector<push_request> all) {
  std::unique_lock lock{exchange_->mutex};
  auto was_empty = exchange_->requests.empty();
  std::ranges::move(all, std::back_inserter(exchange_->requests));
  lock.unlock();
  if (was_empty)
    exchange_->ring();
}

std::vector<push_answer> push_client::take_answers() {
  std::lock_guard guard{exchange_->mutex};
  return std::exchange(exchange_->answers, {});
}

} // namespace parley
