#include "persistence/log/tail.hpp"

#include "schema/assertion.hpp"

#include <algorithm>
#include <bit>
#include <cstring>
#include <new>
#include <utility>

namespace parley {

namespace {

constexpr size_t tail_block_bytes = 256 << 10;

static_assert(sizeof(tail::entry) % frame::word == 0, "values are aligned");

size_t first_byte_of(const key& x) {
  return x.bytes().empty() ? 0 : static_cast<uint8_t>(x.bytes().front());
}

uint64_t prefix_of(const key& x) {
  uint64_t result = 0;
  auto bytes = x.bytes();
  if (bytes.size() > sizeof result)
    std::memcpy(&result, bytes.data() + 1, sizeof result);
  else if (!bytes.empty())
    std::memcpy(&result, bytes.data() + 1, bytes.size() - 1);
  return std::endian::native == std::endian::little ? __builtin_bswap64(result) : result;
}

/// Returns the first of the sorted slots whose key is not before `name`, or is behind it if
/// `behind` is set. All of them have the first byte of `name`.
auto seek(const auto& slots, const key& name, bool behind) {
  return std::ranges::partition_point(slots, [&, prefix = prefix_of(name)](auto& x) {
    if (x.prefix != prefix)
      return x.prefix < prefix;
    return behind ? x.at->name <= name : x.at->name < name;
  });
}

} // namespace

// -- writing --------------------------------------------------------------------------------

void tail::add(std::span<const effect> batch) {
  std::lock_guard lock{mutex_};
  for (auto& change : batch) {
    for (auto& range : change.cleared) {
      cleared_.push_back({range, ++current_});
      bytes_ += sizeof(cleared_range);
    }
    for (auto& x : change.rows)
      add(x);
  }
}

void tail::add(const row& x) {
  auto value = x.value.bytes();
  auto made = new (allocate(sizeof(entry) + value.size()))
    entry{x.key, ++current_, static_cast<uint32_t>(value.size())};
  value.copy(reinterpret_cast<char*>(made + 1), value.size());
  buckets_[first_byte_of(x.key)].slots.push_back({prefix_of(x.key), made});
  bytes_ += sizeof(slot) + sizeof(entry) + value.size();
}

/// A large row gets a block of its own, so that little of a block is left unused.
void* tail::allocate(size_t bytes) {
  PARLEY_ASSERT(bytes % frame::word == 0);
  auto new_block = [this](size_t size) {
    return blocks_.emplace_back(std::make_unique_for_overwrite<std::byte[]>(size)).get();
  };
  if (bytes > unused_.size() && bytes > tail_block_bytes / 8)
    return new_block(bytes);
  if (bytes > unused_.size())
    unused_ = {new_block(tail_block_bytes), tail_block_bytes};
  return std::exchange(unused_, unused_.subspan(bytes)).data();
}

// -- reading --------------------------------------------------------------------------------

tail::version tail::current() const {
  std::lock_guard lock{mutex_};
  return current_;
}

size_t tail::bytes() const {
  std::lock_guard lock{mutex_};
  return bytes_;
}

/// Each new slot finds its place by a binary search, so the old ones are only moved, once.
std::span<const tail::slot> tail::sorted(size_t first_byte) const {
  auto& [slots, count] = buckets_[first_byte];
  auto before = [](const slot& a, const slot& b) {
    if (a.prefix != b.prefix)
      return a.prefix < b.prefix;
    auto order = a.at->name.bytes().compare(b.at->name.bytes());
    return order != 0 ? order < 0 : a.at->number > b.at->number;
  };
  auto old_end = slots.begin() + static_cast<ptrdiff_t>(std::exchange(count, slots.size()));
  std::vector<slot> fresh{old_end, slots.end()};
  std::ranges::sort(fresh, before);
  for (auto end = slots.end(); !fresh.empty(); fresh.pop_back()) {
    auto place = std::upper_bound(slots.begin(), old_end, fresh.back(), before);
    end = std::move_backward(place, std::exchange(old_end, place), end);
    *--end = fresh.back();
  }
  return slots;
}

const tail::entry* tail::first_from(const key& from, bound kind, const key& to,
                                    version as_of) const {
  std::lock_guard lock{mutex_};
  for (auto byte = first_byte_of(from); byte <= first_byte_of(to); ++byte) {
    if (byte == first_byte_of(to) && to.bytes().size() <= 1)
      break;
    auto slots = sorted(byte);
    auto at =
      byte == first_byte_of(from) ? seek(slots, from, kind == bound::exclusive) : slots.begin();
    for (; at != slots.end() && at->at->name < to; ++at)
      if (at->at->number <= as_of)
        return at->at;
  }
  return nullptr;
}

const tail::entry* tail::first_in(const key_range& range, version as_of) const {
  return first_from(range.from, bound::inclusive, range.to, as_of);
}

const tail::entry* tail::next_in(const key_range& range, const entry& before, version as_of) const {
  return first_from(before.name, bound::exclusive, range.to, as_of);
}

const tail::entry* tail::last_in(const key_range& range, version as_of) const {
  std::lock_guard lock{mutex_};
  for (auto byte = first_byte_of(range.to) + 1; byte-- > first_byte_of(range.from);) {
    auto slots = sorted(byte);
    auto end = byte == first_byte_of(range.to) ? seek(slots, range.to, false) : slots.end();
    while (end != slots.begin() && end[-1].at->name >= range.from) {
      auto first = seek(slots, end[-1].at->name, false);
      for (auto& x : std::span{first, end})
        if (x.at->number <= as_of)
          return x.at;
      end = first;
    }
  }
  return nullptr;
}

const tail::entry* tail::find(const key& at, version as_of) const {
  std::lock_guard lock{mutex_};
  auto slots = sorted(first_byte_of(at));
  for (auto x = seek(slots, at, false); x != slots.end() && x->at->name == at; ++x)
    if (x->at->number <= as_of)
      return x->at;
  return nullptr;
}

std::vector<tail::cleared_range> tail::cleared(version as_of) const {
  std::lock_guard lock{mutex_};
  return {cleared_.begin(), std::ranges::upper_bound(cleared_, as_of, {}, &cleared_range::number)};
}

void tail::for_each(const std::function<bool(const entry&)>& visit) const {
  constexpr size_t loaded_ahead = 8;
  for (size_t byte = 0; byte < buckets_.size(); ++byte) {
    std::unique_lock lock{mutex_};
    auto slots = sorted(byte);
    lock.unlock();
    for (size_t i = 0; i < slots.size(); ++i) {
      if (i + loaded_ahead < slots.size())
        __builtin_prefetch(slots[i + loaded_ahead].at);
      auto& x = *slots[i].at;
      auto hides = [&x](const cleared_range& y) { return y.hides(x.name.bytes(), x.number); };
      auto is_older = i != 0 && slots[i - 1].at->name == x.name;
      if (!is_older && std::ranges::none_of(cleared_, hides) && !visit(x))
        return;
    }
  }
}

} // namespace parley
