#pragma once

#include "schema/admin.hpp"
#include "tools/parleyctl/options.hpp"

#include <memory>
#include <string>
#include <string_view>

namespace parley::ctl {

/// What came of a request.
struct answer {
  exit_status status = done;
  std::string text; ///< Why it is not done.
  frame bytes;      ///< What `body` points into.
  admin::reply_body body;
  ec code = ec::none; ///< If the node refused.
};

/// Reads the node's key. On an error, one line for the operator.
status read_admin_key(const options& how, std::string& out);

/// A connection to a node's admin endpoint: shows the key, then asks one thing after the
/// other. After the first answer that is none it gives no other.
class admin_connection {
public:
  /// Both must outlive it.
  admin_connection(const options& how, std::string_view key);
  ~admin_connection();

  /// Asks the node, or those of --at. Takes at most the time that the options allow, and what the
  /// node is told to wait.
  answer ask(const admin::request_body& what);

  /// Without --at asks all nodes; a node of an older build answers only for itself.
  answer ask_all(const admin::request_body& what);

  /// From any thread: who asks, now or later, gets no answer.
  void hang_up();

private:
  class conversation;

  std::unique_ptr<conversation> talk_;
};

} // namespace parley::ctl
