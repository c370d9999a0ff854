#include "actors/core/inbox/push/token_check.hpp"

#include "schema/identity.hpp"
#include "schema/keys.hpp"
#include "schema/limits/push.hpp"
#include "schema/rows/derived_keys.hpp"
#include "schema/text/base64.hpp"

#include <algorithm>

namespace parley::core {

namespace {

// RFC 8291: an uncompressed point of P-256, and the secret.
constexpr size_t p256dh_bytes = 65;
constexpr char uncompressed_point = 4;
constexpr size_t auth_bytes = 16;

record::token_kind kind_of_token(const wire::set_push& x) {
  if (!x.subscription.empty())
    return record::token_kind::subscription;
  return x.fid.empty() ? record::token_kind::token : record::token_kind::fid;
}

std::string_view address_of_token(const wire::set_push& x) {
  if (!x.subscription.empty())
    return x.subscription.endpoint;
  return x.fid.empty() ? x.token : x.fid;
}

complaint check_subscription(const wire::push_subscription& x, const push_app& app) {
  if (auto why = why_not_endpoint(app, x.endpoint); !why.empty())
    return {ec::malformed, why};
  auto point = from_base64_url(x.keys.p256dh).value_or("");
  if (point.size() != p256dh_bytes || point[0] != uncompressed_point)
    return {ec::malformed, "'p256dh' must be a public key of 65 bytes, in base64 for URLs"};
  if (from_base64_url(x.keys.auth).value_or("").size() != auth_bytes)
    return {ec::malformed, "'auth' must be 16 bytes, in base64 for URLs"};
  return ec::none;
}

complaint check_push_words(const wire::push_words& x) {
  for (auto words : {x.message, x.deleted, x.call}) {
    if (words.size() > limits::push_words_bytes)
      return over(limits::push_words_bytes, "bytes in each of the 'words'");
    if (!is_utf8(words))
      return ec::bad_text;
  }
  return ec::none;
}

} // namespace

bool fits(record::token_kind kind, const push_app& app) {
  if (kind == record::token_kind::token)
    return app.provider != wire::push_provider::web;
  return app.provider
         == (kind == record::token_kind::fid ? wire::push_provider::fcm : wire::push_provider::web);
}

complaint check_token(const wire::set_push& x, const push_app& app) {
  using wire::push_provider;
  auto given =
    std::ranges::count(std::array{x.token.empty(), x.fid.empty(), x.subscription.empty()}, false);
  if (given != 1 || !fits(kind_of_token(x), app))
    return {
      ec::malformed,
      "an app of APNs takes a 'token', one of FCM a 'token' or a 'fid', and one of Web Push a 'subscription'"};
  if ((x.voip && app.provider != push_provider::apns)
      || (x.data_only == true && app.provider != push_provider::fcm))
    return {ec::malformed, "'voip' is only for APNs, and 'data_only' only for FCM"};
  auto address = address_of_token(x);
  if (address.size() > limits::push_token_bytes)
    return over(limits::push_token_bytes, "bytes in a push token");
  if (auto wrong = check_push_words(x.words.value_or(wire::push_words{})); wrong != ec::none)
    return wrong;
  if (app.provider == push_provider::web)
    return check_subscription(x.subscription, app);
  if (address.starts_with("ExponentPushToken[") || address.starts_with("ExpoPushToken["))
    return {ec::malformed, "this token is for Expo's push service; the node needs the token of "
                           "getDevicePushTokenAsync()"};
  if (app.provider == push_provider::apns && !from_hex(address))
    return {
      ec::malformed,
      "a 'token' of APNs must be its bytes in hexadecimal digits, without blanks or brackets"};
  if (!std::ranges::all_of(address, [](char c) { return c > ' ' && c <= '~'; }))
    return {ec::malformed, "a push token must be printable ASCII without blanks"};
  return ec::none;
}

/// A token of APNs has one spelling, or two users could own it.
record::push_token token_of(const wire::set_push& x, const push_app& app,
                            const record::push_token& before) {
  auto words = x.words.value_or(
    wire::push_words{before.message_words, before.deleted_words, before.call_words});
  auto address = address_of_token(x);
  return {app.name,
          kind_of_token(x),
          app.provider == wire::push_provider::apns ? to_hex(from_hex(address).value_or(""))
                                                    : std::string{address},
          from_base64_url(x.subscription.keys.p256dh).value_or(""),
          from_base64_url(x.subscription.keys.auth).value_or(""),
          x.voip,
          x.hide_text.value_or(before.hide_text),
          x.data_only.value_or(before.data_only && app.provider == wire::push_provider::fcm),
          std::string{words.message},
          std::string{words.deleted},
          std::string{words.call},
          0,
          x.thread_mentions.value_or(before.thread_mentions)};
}

token_id id_of(const record::push_token& x) {
  return id_of_token(x.address);
}

} // namespace parley::core
