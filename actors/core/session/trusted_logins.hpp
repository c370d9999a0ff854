#pragma once

#include "actors/core/mail/mail.hpp"
#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"

#include <chrono>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace parley::core {

/// Who logged in for requests only a moment ago, with a token. They often come with each request,
/// and the user's inbox need not be asked each time. Safe to share.
class trusted_logins {
public:
  using time = std::chrono::microseconds;

  struct login {
    origin who;
    std::string ticket_key;
    time_us told = 0; ///< The time that the answer named ...
    time at{};        ///< ... and when it came.
  };

  /// Under which a login is remembered.
  static std::string key_of(std::string_view name, std::string_view token) {
    return hash_token(std::string{token}.append(name));
  }

  std::optional<login> find(const std::string& key, time now) const {
    std::lock_guard guard{mutex_};
    auto at = logins_.find(key);
    if (at == logins_.end())
      return std::nullopt;
    auto age = now - at->second.at;
    auto lasts = at->second.who.lasts;
    if (age >= limits::quiet_login_for || (lasts.count() != 0 && age >= lasts))
      return std::nullopt;
    return at->second;
  }

  void add(const std::string& key, login x) {
    std::lock_guard guard{mutex_};
    if (logins_.size() >= limits::quiet_logins_known)
      std::erase_if(logins_, [now = x.at](const auto& y) {
        return now >= y.second.at + limits::quiet_login_for;
      });
    if (logins_.size() < limits::quiet_logins_known)
      logins_.insert_or_assign(key, std::move(x));
  }

private:
  mutable std::mutex mutex_;
  std::unordered_map<std::string, login> logins_;
};

} // namespace parley::core
