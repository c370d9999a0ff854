#include "schema/rows/effect_codec.hpp"

#include "schema/capnp_frame.hpp"
#include "schema/limits/raft.hpp"
#include "schema/peer.capnp.h"

#include <lz4.h>

#include <array>

namespace parley {

namespace {

void write(raft::schema::Entry::Row::Builder out, const row& x) {
  out.setKey(as_data(x.key.bytes()));
  if (!x.value.empty())
    out.setValue(as_data(x.value.bytes()));
}

/// A value in place: Cap'n Proto aligns what it points to.
frame value_in(const frame& entry, capnp::Data::Reader x) {
  if (x.size() == 0)
    return {};
  auto offset = reinterpret_cast<const char*>(x.begin()) - entry.bytes().data();
  auto words = entry.words().data() + offset / static_cast<ptrdiff_t>(frame::word);
  return {std::shared_ptr<const uint64_t[]>{entry.owner(), words}, x.size() / frame::word};
}

int as_int(size_t x) {
  return static_cast<int>(x);
}

std::optional<frame> unpack(const frame& entry) {
  return with_root<raft::schema::PackedEntry>(
    entry.bytes(), [&entry](raft::schema::PackedEntry::Reader in) -> std::optional<frame> {
      size_t size = in.getSize();
      if (size == 0)
        return entry;
      if (size % frame::word != 0 || size > limits::largest_entry_bytes)
        return std::nullopt;
      auto packed = view(in.getBytes());
      auto words = std::make_shared_for_overwrite<uint64_t[]>(size / frame::word);
      auto bytes = reinterpret_cast<char*>(words.get());
      if (LZ4_decompress_safe(packed.data(), bytes, as_int(packed.size()), as_int(size))
          != as_int(size))
        return std::nullopt;
      return frame{std::move(words), size / frame::word};
    });
}

void write(capnp::List<raft::schema::Entry::Row>::Builder out, std::span<const effect> effects) {
  capnp::uint i = 0;
  for (auto& x : effects)
    for (auto& y : x.rows)
      write(out[i++], y);
}

constexpr size_t words_for(size_t bytes) noexcept {
  return (bytes + frame::word - 1) / frame::word;
}

/// Builds an entry in its frame, without a copy. `content` is the words that `fill` adds. Without
/// a beat the entry has no room for a stamp.
template <class Root, class Fill>
frame build_entry(uint64_t beat, size_t content, Fill fill) {
  using stamped = raft::schema::StampedEntry;
  auto room = 1 + capnp::sizeInWords<stamped>() + content;
  auto words = std::make_shared<uint64_t[]>(1 + room);
  capnp::FlatMessageBuilder builder{{reinterpret_cast<capnp::word*>(words.get() + 1), room}};
  if (beat != 0)
    builder.initRoot<stamped>().setBeat(beat);
  fill(builder.getRoot<Root>());
  auto used = builder.getSegmentsForOutput()[0].size();
  std::array<uint32_t, 2> segment_table{0, static_cast<uint32_t>(used)};
  std::memcpy(words.get(), segment_table.data(), frame::word);
  return {std::move(words), 1 + used};
}

frame encode_stamped(std::span<const effect> effects, uint64_t beat) {
  capnp::uint count = 0;
  size_t content = 1; // The list begins with a tag.
  for (auto& x : effects)
    for (auto& y : x.rows) {
      ++count;
      content += capnp::sizeInWords<raft::schema::Entry::Row>() + words_for(y.key.bytes().size())
                 + y.value.words().size();
    }
  return build_entry<raft::schema::Entry>(
    beat, content, [effects, count](auto out) { write(out.initRows(count), effects); });
}

} // namespace

frame encode_effects(std::span<const effect> effects) {
  return encode_stamped(effects, 0);
}

frame make_entry(std::span<const effect> effects, uint64_t beat) {
  auto entry = encode_stamped(effects, beat);
  return entry.size_bytes() >= limits::raft_packed_from ? pack(entry) : entry;
}

uint64_t beat_of(const frame& entry) {
  auto read = [](raft::schema::StampedEntry::Reader in) { return std::optional{in.getBeat()}; };
  return with_root<raft::schema::StampedEntry>(entry.bytes(), read).value_or(0);
}

frame pack(const frame& entry) {
  auto size = entry.size_bytes();
  if (size == 0 || size > limits::largest_entry_bytes)
    return entry;
  static thread_local std::vector<char> packed;
  packed.resize(size);
  auto length =
    LZ4_compress_default(entry.bytes().data(), packed.data(), as_int(size), as_int(packed.size()));
  if (length <= 0)
    return entry; // It would not be smaller.
  std::string_view bytes{packed.data(), static_cast<size_t>(length)};
  return build_entry<raft::schema::PackedEntry>(beat_of(entry), words_for(bytes.size()),
                                                [&](auto out) {
                                                  out.setBytes(as_data(bytes));
                                                  out.setSize(static_cast<uint32_t>(size));
                                                });
}

std::optional<effect> decode_effects(const frame& bytes) {
  auto found = unpack(bytes);
  if (!found)
    return std::nullopt;
  auto& entry = *found;
  return with_root<raft::schema::Entry>(
    entry.bytes(), [&entry](raft::schema::Entry::Reader in) -> std::optional<effect> {
      effect result;
      auto rows = in.getRows();
      // One more: a replica adds the row that says how far it has applied the log.
      result.rows.reserve(std::min<size_t>(rows.size(), entry.words().size()) + 1);
      for (auto x : rows) {
        auto name = x.getKey();
        auto value = x.getValue();
        if (name.size() == 0 || name.size() > key::capacity || value.size() % frame::word != 0)
          return std::nullopt;
        auto at = key::from(view(name));
        result.put(at, value_in(entry, value));
      }
      return result;
    });
}

} // namespace parley
