#include "schema/text/base64.hpp"

#include <sodium.h>

namespace parley {

std::string to_base64(std::string_view bytes) {
  constexpr auto variant = sodium_base64_VARIANT_ORIGINAL;
  std::string result(sodium_base64_encoded_len(bytes.size(), variant), '\0');
  sodium_bin2base64(result.data(), result.size(),
                    reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), variant);
  result.pop_back(); // It ends with a zero.
  return result;
}

namespace {

std::optional<std::string> decode_base64(std::string_view text, int variant) {
  std::string result(text.size(), '\0');
  size_t size = 0;
  auto wrong = sodium_base642bin(reinterpret_cast<unsigned char*>(result.data()), result.size(),
                                 text.data(), text.size(), nullptr, &size, nullptr, variant);
  result.resize(size);
  return wrong == 0 ? std::optional{result} : std::nullopt;
}

} // namespace

std::string from_base64(std::string_view text) {
  return decode_base64(text, sodium_base64_VARIANT_ORIGINAL).value_or("");
}

std::optional<std::string> from_base64_url(std::string_view text) {
  return decode_base64(text, text.ends_with('=') ? sodium_base64_VARIANT_URLSAFE
                                                 : sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

} // namespace parley
