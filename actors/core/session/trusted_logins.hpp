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

/// Caches the logins for requests only, by their token. Such a login often comes with each request,
/// and the user's inbox need not be asked each time. Safe to share.
class trusted_logins {
public:
  using time = std::chrono::microseconds;

  struct login {
    origin who;
    std::string ticket_key;
    time_us told = 0; ///< The time that the answer named ...
    time at{};        ///< ... and when it came.
    time asked_at{};  ///< The inbox has confirmed the token after this.
  };

  /// Under which a login is remembered.
  static std::string key_of(std::string_view name, std::string_view token) {
    return hash_token(std::string{token}.append(name));
  }

  /// Returns a login that needs no new confirmation.
  std::optional<login> find(const std::string& key, time now) const {
    auto found = find_unexpired(key, now);
    if (found && now - found->at >= limits::quiet_login_for)
      found.reset();
    return found;
  }

  /// Also returns an older login of a service, for use while its shard cannot confirm it.
  std::optional<login> find_unexpired(const std::string& key, time now) const {
    std::lock_guard guard{mutex_};
    auto at = logins_.find(key);
    if (at == logins_.end() || has_expired(at->second, now))
      return std::nullopt;
    return at->second;
  }

  void add(const std::string& key, login x) {
    std::lock_guard guard{mutex_};
    if (logins_.size() >= limits::quiet_logins_known)
      std::erase_if(logins_, [now = x.at](const auto& y) { return has_expired(y.second, now); });
    if (logins_.size() < limits::quiet_logins_known)
      logins_.insert_or_assign(key, std::move(x));
  }

  void remove(const std::string& key) {
    std::lock_guard guard{mutex_};
    logins_.erase(key);
  }

private:
  static bool has_expired(const login& x, time now) noexcept {
    auto age = now - x.at;
    return now - x.asked_at >= limits::unconfirmed_key_for
           || (age >= limits::quiet_login_for && !x.who.is_service())
           || (x.who.lasts.count() != 0 && age >= x.who.lasts);
  }

  mutable std::mutex mutex_;
  std::unordered_map<std::string, login> logins_;
};

} // namespace parley::core
