#include "persistence/log/log_record.hpp"

#include "persistence/rocks/rocks_checksum.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstring>
#include <new>
#include <string>
#include <utility>

namespace parley {

namespace {

static_assert(std::endian::native == std::endian::little, "numbers are copied as they are");

struct record_head {
  uint32_t checksum = 0;
  uint32_t size = 0;
  uint64_t mark = 0;
  uint64_t number = 0;
  disk_cipher::nonce nonce{};
};

static_assert(sizeof(record_head) == 40, "it has no padding");

size_t in_whole_blocks(size_t bytes) {
  return (bytes + log_block_bytes - 1) / log_block_bytes * log_block_bytes;
}

uint32_t checksum_of(const char* record, const record_head& head) {
  return crc32c({record + sizeof head.checksum, sizeof head - sizeof head.checksum + head.size});
}

/// Calls `put` with each piece of the changes.
void spell(std::span<const effect> batch, auto put) {
  auto put_number = [&put](auto x) { put({reinterpret_cast<const char*>(&x), sizeof x}); };
  auto put_key = [&](const key& x) {
    put_number(static_cast<uint8_t>(x.bytes().size()));
    put(x.bytes());
  };
  for (auto& change : batch) {
    for (auto& range : change.cleared) {
      put_number(uint8_t{0});
      put_key(range.from);
      put_key(range.to);
    }
    for (auto& [name, value] : change.rows) {
      put_key(name);
      put_number(static_cast<uint32_t>(value.size_bytes()));
      put(value.bytes());
    }
  }
}

/// Takes the pieces of changes, and remembers if one was wrong or missing.
class change_reader {
public:
  explicit change_reader(std::string_view bytes) : rest_(bytes) {
    // nop
  }

  bool is_well() const noexcept {
    return well_;
  }

  bool has_more() const noexcept {
    return well_ && !rest_.empty();
  }

  key take_key() {
    auto size = take_number<uint8_t>();
    well_ = well_ && size <= key::capacity;
    return key::from(take(size));
  }

  frame take_value() {
    auto size = take_number<uint32_t>();
    well_ = well_ && size % frame::word == 0;
    return size == 0 ? frame{} : frame{take(size)};
  }

private:
  std::string_view take(size_t size) {
    well_ = well_ && size <= rest_.size();
    auto result = rest_.substr(0, well_ ? size : 0);
    rest_.remove_prefix(result.size());
    return result;
  }

  template <class Number>
  Number take_number() {
    Number result = 0;
    take(sizeof result).copy(reinterpret_cast<char*>(&result), sizeof result);
    return result;
  }

  std::string_view rest_;
  bool well_ = true;
};

} // namespace

char* record_encoder::reserve(size_t bytes) {
  if (bytes <= capacity_)
    return memory_.get();
  capacity_ = std::bit_ceil(bytes);
  memory_.reset(static_cast<char*>(std::aligned_alloc(log_block_bytes, capacity_)));
  if (!memory_)
    throw std::bad_alloc{};
  used_ = capacity_;
  return memory_.get();
}

std::string_view record_encoder::zeros(size_t bytes) {
  auto memory = reserve(bytes);
  std::fill_n(memory, std::exchange(used_, 0), '\0');
  return {memory, bytes};
}

std::string_view record_encoder::encode(const log_identity& of, uint64_t number,
                                        std::span<const effect> batch) {
  record_head head{.mark = of.mark, .number = number};
  spell(batch, [&head](std::string_view x) { head.size += static_cast<uint32_t>(x.size()); });
  auto size = in_whole_blocks(sizeof head + head.size);
  auto record = reserve(size);
  auto end = record + sizeof head;
  spell(batch, [&end](std::string_view x) { end += x.copy(end, x.size()); });
  auto used = static_cast<size_t>(end - record);
  std::fill(end, record + std::max(used, std::exchange(used_, used)), '\0');
  if (of.cipher) {
    std::memcpy(head.nonce.data(), make_token().data(), head.nonce.size());
    if (!of.cipher->apply(head.nonce, 0, {record + sizeof head, end}))
      return {};
  }
  std::memcpy(record, &head, sizeof head);
  head.checksum = checksum_of(record, head);
  std::memcpy(record, &head, sizeof head);
  return {record, size};
}

std::optional<log_record> record_at(const log_identity& of, std::string_view bytes) {
  record_head head;
  if (bytes.size() < sizeof head)
    return std::nullopt;
  std::memcpy(static_cast<void*>(&head), bytes.data(), sizeof head);
  auto size = in_whole_blocks(sizeof head + head.size);
  if (head.mark != of.mark || size > bytes.size()
      || head.checksum != checksum_of(bytes.data(), head))
    return std::nullopt;
  return log_record{head.number, bytes.substr(0, size)};
}

std::optional<std::vector<effect>> changes_of(const log_identity& of, const log_record& x) {
  record_head head;
  std::memcpy(static_cast<void*>(&head), x.blocks.data(), sizeof head);
  std::string plain{x.blocks.substr(sizeof head, head.size)};
  if (of.cipher && !of.cipher->apply(head.nonce, 0, plain))
    return std::nullopt;
  change_reader in{plain};
  std::vector<effect> result(1);
  while (in.has_more()) {
    if (auto name = in.take_key(); !name.bytes().empty()) {
      result.back().put(name, in.take_value());
      continue;
    }
    auto from = in.take_key();
    result.emplace_back().cleared.push_back({from, in.take_key()}); // Behind the rows so far.
  }
  return in.is_well() ? std::optional{std::move(result)} : std::nullopt;
}

} // namespace parley
