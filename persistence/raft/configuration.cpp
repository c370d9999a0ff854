#include "persistence/raft/configuration.hpp"

#include "schema/limits/raft.hpp"

#include <algorithm>
#include <cstring>

namespace parley::raft {

namespace {

constexpr char encoding_version = 1;

void put_word(std::string& out, uint64_t x) {
  out.append(reinterpret_cast<const char*>(&x), sizeof x);
}

uint64_t word_at(std::string_view data, size_t at) {
  uint64_t result = 0;
  std::memcpy(&result, data.data() + at, sizeof result);
  return result;
}

} // namespace

std::string encode_configuration(const configuration& x) {
  std::string result{encoding_version};
  put_word(result, x.size());
  for (auto& [id, role] : x) {
    put_word(result, id.value);
    result += std::to_string(id.value);
    result += '\0';
    result += static_cast<char>(role);
  }
  return result;
}

std::optional<configuration> decode_configuration(std::string_view data) {
  auto at = 1 + sizeof(uint64_t);
  if (data.size() < at || data[0] != encoding_version)
    return std::nullopt;
  auto count = word_at(data, 1);
  if (count == 0 || count > limits::raft_servers)
    return std::nullopt;
  configuration result;
  while (result.size() < count) {
    auto zero = data.find('\0', at + sizeof(uint64_t));
    if (zero >= data.size() - 1)
      return std::nullopt;
    server next{{word_at(data, at)}, server_role{static_cast<uint8_t>(data[zero + 1])}};
    if (!next.id || next.role > server_role::spare
        || std::ranges::count(result, next.id, &server::id) != 0)
      return std::nullopt;
    result.push_back(next);
    at = zero + 2;
  }
  return result;
}

bool is_well_formed(const log_entry& x) {
  return x.kind != entry_kind::configuration || decode_configuration(x.data);
}

bool is_voter(const configuration& servers, node_id x) {
  return std::ranges::count(servers, server{x, server_role::voter}) != 0;
}

size_t count_voters(const configuration& servers) {
  return static_cast<size_t>(std::ranges::count(servers, server_role::voter, &server::role));
}

} // namespace parley::raft
