#include "tools/parleyctl/transfer/session_pool.hpp"

#include <atomic>
#include <exception>
#include <vector>

namespace parley::ctl::transfer {

session_pool::session_pool(node_access how)
    : how_(std::move(how)), nodes_(how_.nodes), busy_(context_.get_executor()),
      network_([this] { context_.run(); }) {
  while (sessions_.size() < width)
    sessions_.emplace_back(context_, how_, nodes_);
}

session_pool::~session_pool() {
  sessions_.clear();
  context_.stop();
  network_.join();
}

void session_pool::for_each(size_t count, const std::function<void(node_session&, size_t)>& work) {
  std::atomic<size_t> next = 0;
  std::atomic<bool> has_failed = false;
  std::exception_ptr failure;
  auto run = [&](node_session& session) {
    try {
      for (size_t i = 0; !has_failed && (i = next++) < count;)
        work(session, i);
    } catch (...) {
      if (!has_failed.exchange(true))
        failure = std::current_exception();
    }
  };
  std::vector<std::jthread> threads;
  while (threads.size() < std::min(count, width))
    threads.emplace_back(run, std::ref(sessions_[threads.size()]));
  threads.clear();
  if (failure)
    std::rethrow_exception(failure);
}

} // namespace parley::ctl::transfer
