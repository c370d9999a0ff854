#include "actors/previews/preview_client.hpp"

#include "actors/core/previews/link_preview.hpp"
#include "actors/core/previews/preview_queue.hpp"
#include "actors/previews/preview_client_transfer.hpp"
#include "schema/limits/previews.hpp"

#include <mutex>
#include <system_error>
#include <thread>

#include <pthread.h>

namespace parley {

/// A thread lives while there is work. It is detached, because nothing can end its wait for the
/// system's resolver.
struct preview_client::pool {
  pool(core::address_rules rules, std::string authorities, preview_meters& meters, receiver then)
      : transfers(std::move(rules), std::move(authorities)), meters(meters), then(std::move(then)) {
    // nop
  }

  preview_transfers transfers;
  preview_meters& meters;
  receiver then; ///< Empty once the client has stopped.
  std::mutex mutex;
  core::preview_queue queue;

  core::link_preview fetch(const std::string& link) {
    auto page = transfers.get(link, {}, link_target::page);
    if (page.outcome != preview_outcome::fetched)
      return {page.outcome};
    auto head = core::read_page_head(page.body, page.type);
    auto base = head.base.empty() ? page.url : absolute_url(head.base, page.url);
    auto load = [this, &base](const std::string& url) {
      return url.empty() ? "" : transfers.get(url, base, link_target::picture).body;
    };
    auto picture = load(head.picture);
    if (!core::is_preview_picture(picture) && head.fallback_picture != head.picture)
      picture = load(head.fallback_picture);
    return core::preview_of(link, head, std::move(picture));
  }

  void count(preview_outcome x) const {
    ++meters[static_cast<size_t>(x)];
  }

  void work(std::optional<preview_job> job) {
    ::pthread_setname_np(::pthread_self(), "preview");
    while (job) {
      auto preview = fetch(job->link);
      std::lock_guard guard{mutex};
      if (!then)
        return;
      if (preview.outcome == preview_outcome::fetched)
        then(job->conversation, core::request_to_store(*job, preview));
      count(preview.outcome);
      queue.finish(*job);
      job = queue.start_next();
    }
  }
};

preview_client::preview_client(core::address_rules rules, std::string authorities,
                               preview_meters& meters, receiver then)
    : pool_(
        std::make_shared<pool>(std::move(rules), std::move(authorities), meters, std::move(then))) {
  // nop
}

preview_client::~preview_client() {
  stop();
}

void preview_client::take(preview_job x) {
  using namespace std::chrono;
  auto now = duration_cast<microseconds>(steady_clock::now().time_since_epoch());
  std::lock_guard guard{pool_->mutex};
  if (!pool_->then)
    return;
  if (x.link.size() > limits::link_bytes)
    return pool_->count(preview_outcome::forbidden);
  if (!pool_->queue.add(std::move(x), now))
    return pool_->count(preview_outcome::dropped);
  auto job = pool_->queue.start_next();
  if (!job)
    return;
  try {
    std::thread{&pool::work, pool_, job}.detach();
  } catch (const std::system_error&) {
    pool_->queue.finish(*job);
    pool_->count(preview_outcome::dropped);
  }
}

void preview_client::stop() {
  pool_->transfers.stop();
  std::lock_guard guard{pool_->mutex};
  pool_->then = nullptr;
}

} // namespace parley
