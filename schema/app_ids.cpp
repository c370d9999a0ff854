#include "schema/app_ids.hpp"

#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"

namespace parley {

namespace {

constexpr std::string_view derived_mark = "u-";
constexpr std::string_view derived_letters = "abcdefghijklmnopqrstuvwxyz234567";
constexpr size_t derived_length = 26;

std::string keyed_hash(std::string_view secret, std::string_view mark, std::string_view text) {
  return derive_secret(secret, std::string{mark}.append(text));
}

} // namespace

bool is_app_id(std::string_view x) noexcept {
  return !x.empty() && x.size() <= limits::app_id_bytes && is_utf8(x);
}

/// Each letter has five bits of one byte of the hash.
std::string derived_name(std::string_view secret, std::string_view app_id) {
  std::string result{derived_mark};
  for (auto byte : keyed_hash(secret, app_id_mark, app_id).substr(0, derived_length))
    result += derived_letters[static_cast<unsigned char>(byte) % derived_letters.size()];
  return result;
}

bool is_derived_name(std::string_view name) noexcept {
  return name.size() == derived_mark.size() + derived_length && name.starts_with(derived_mark)
         && name.find_first_not_of(derived_letters, derived_mark.size()) == std::string_view::npos;
}

conversation_id room_of_key(std::string_view secret, std::string_view key) {
  auto hash = keyed_hash(secret, room_key_mark, key);
  conversation_id result{};
  for (size_t i = 0; i < sizeof result.high; ++i) {
    result.high = result.high << 8 | static_cast<unsigned char>(hash[i]);
    result.low = result.low << 8 | static_cast<unsigned char>(hash[sizeof result.high + i]);
  }
  return result;
}

} // namespace parley
