#pragma once

#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/top/top.hpp"

#include <chrono>
#include <mutex>
#include <string_view>

namespace parley::ctl {

/// Asks a node, or all of them, what `top` shows; each time takes as long as messages are counted.
class top_source {
public:
  /// Both must outlive it.
  top_source(const options& how, std::string_view key);

  answer next(top_view& into);

  /// From any thread: nobody waits for the node any more.
  void end() {
    connection_.hang_up();
  }

  /// Who is shown, and in which order, from the next answer on. From any thread.
  void choose(admin::list_workers whom);
  admin::list_workers chosen() const;

private:
  answer ask(const admin::request_body& what);
  answer count(top_view& into, facts workers);

  admin_connection connection_;
  bool of_all_nodes_;
  std::chrono::steady_clock::time_point last_{};
  mutable std::mutex mutex_;
  admin::list_workers wanted_; ///< Of both threads.
};

/// On the whole terminal, until q is pressed or the node gives no answer.
int show_top(top_source& source, const options& how, std::string_view key);

} // namespace parley::ctl
