#include "persistence/key_file.hpp"

#include "persistence/data_key.hpp"
#include "schema/identity.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/secrets.hpp"
#include "schema/text/text_file.hpp"

#include <algorithm>
#include <sstream>

namespace parley {

status read_keys(const std::filesystem::path& file, key_list& out) {
  text_file found;
  if (auto read = read_text_file(file, found); !read.ok())
    return read;
  out.clear();
  std::istringstream in{found.text};
  for (std::string word, rest; in >> word; std::getline(in, rest)) {
    auto key = from_hex(word);
    auto is_key = key && key->size() == limits::token_bytes;
    if (is_key && std::ranges::count(out, *key) == 0)
      out.push_back(*std::move(key));
    if (out.empty())
      break;
  }
  if (out.empty())
    return {ec::malformed, file.string() + " does not begin with a key of 64 hex digits"};
  if (out.size() > limits::keys_per_file)
    return {ec::too_many,
            file.string() + " has more than " + std::to_string(limits::keys_per_file) + " keys"};
  return {};
}

status read_private_keys(const std::filesystem::path& file, shared_keys& out) {
  if (file.empty())
    return {};
  key_list keys;
  auto done = check_private(file);
  if (done.ok())
    done = read_keys(file, keys);
  if (done.ok())
    out = shared_keys{std::move(keys)};
  return done;
}

std::string service_token_of(const std::string& key) {
  return derive_secret(key, "service");
}

uint64_t key_name(const std::string& key) {
  return token_name(hash_token(service_token_of(key)));
}

std::vector<uint64_t> key_names(const key_list& keys) {
  std::vector<uint64_t> result(keys.size());
  std::ranges::transform(keys, result.begin(), key_name);
  return result;
}

} // namespace parley
