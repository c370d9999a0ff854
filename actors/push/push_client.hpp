#pragma once

#include "actors/core/push/request.hpp"
#include "actors/core/webhooks/address_rules.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"

#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

namespace parley {

/// Sends the requests of push notifications with libcurl's multi interface, all in one thread and
/// over lasting connections. The caller must bound how many are under way.
///
/// A name is resolved in a thread of its own, and every address of it is checked. libcurl connects
/// to one of those and resolves nothing. It follows no redirect, and takes no proxy from the
/// environment. A request without an answer ends after `answer_within`.
///
/// libcurl repeats a request whose connection has ended under it, so a provider may get one twice.
/// Version 7.88 also resets each finished stream, for which some servers end a busy connection.
class push_client {
public:
  struct options {
    core::address_rules rules{}; ///< `allowed` is where users' URLs may lead though it is private.
    std::string authorities{};   ///< A file of certificates to trust instead of the system's.

    /// The IP addresses of a host; by default the system is asked. It may outlive the client.
    std::function<std::vector<std::string>(const std::string&)> resolve{};

    std::chrono::seconds connect_within = limits::push_connect_within;
    std::chrono::seconds answer_within = limits::push_answer_within;
  };

  /// Starts the thread, which calls `on_answers` when there are answers again after `take_answers`.
  /// Throws std::system_error if the process has no thread or file left.
  push_client(options how, std::function<void()> on_answers);

  /// Drops the requests under way. It waits for no provider and no resolver.
  ~push_client();

  push_client(const push_client&) = delete;
  push_client& operator=(const push_client&) = delete;

  void post(std::vector<push_request> all);

  std::vector<push_answer> take_answers();

private:
  struct exchange;
  class loop;

  std::shared_ptr<exchange> exchange_;
  std::thread thread_;
};

} // namespace parley
