#pragma once

#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace parley {

/// The dashboard's one-time codes and sessions on this node. Each stands for the key that made it,
/// and so opens nothing once that key is renewed or removed. Any thread.
class dashboard_sessions {
public:
  using time = std::chrono::microseconds; ///< By the steady clock.

  static constexpr std::string_view token_mark = "parley_ds_";

  std::string make_code(std::string key, time now) {
    std::lock_guard lock{mutex_};
    return add(codes_, to_hex(make_token()), {std::move(key), now + limits::dashboard_code_for});
  }

  /// Returns the token of a new session, or nothing if the code is wrong, used or too old.
  std::optional<std::string> trade(std::string_view code, time now) {
    std::lock_guard lock{mutex_};
    auto found = codes_.extract(hash_token(code));
    if (!found || now >= found.mapped().until)
      return std::nullopt;
    return add(sessions_, std::string{token_mark} + to_hex(make_token()),
               {std::move(found.mapped().key), now + limits::dashboard_session_for});
  }

  /// Returns an empty text if there is no such session.
  std::string key_of(std::string_view token, time now) const {
    std::lock_guard lock{mutex_};
    auto at = sessions_.find(hash_token(token));
    return at != sessions_.end() && now < at->second.until ? at->second.key : "";
  }

  void end(std::string_view token) {
    std::lock_guard lock{mutex_};
    sessions_.erase(hash_token(token));
  }

private:
  struct grant {
    std::string key;
    time until{};
  };

  using grants = std::map<std::string, grant>; ///< By the hash of the code or token.

  static std::string add(grants& to, std::string secret, grant x) {
    if (to.size() >= limits::dashboard_sessions)
      to.erase(std::ranges::min_element(to, {}, [](auto& y) { return y.second.until; }));
    to.emplace(hash_token(secret), std::move(x));
    return secret;
  }

  mutable std::mutex mutex_;
  grants codes_;
  grants sessions_;
};

} // namespace parley
