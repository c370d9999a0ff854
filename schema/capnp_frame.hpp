#pragma once

#include "schema/frame.hpp"
#include "schema/limits/requests.hpp"

#include <capnp/message.h>
#include <capnp/serialize.h>

#include <cstring>
#include <optional>
#include <string_view>

// Between frames and Cap'n Proto. Only the codecs include this.

namespace parley {

inline std::string_view view(capnp::Text::Reader x) {
  return {x.begin(), x.size()};
}

inline std::string_view view(capnp::Data::Reader x) {
  return {reinterpret_cast<const char*>(x.begin()), x.size()};
}

inline capnp::Data::Reader as_data(std::string_view x) {
  return {reinterpret_cast<const kj::byte*>(x.data()), x.size()};
}

capnp::uint count_of(const auto& x) {
  return static_cast<capnp::uint>(x.size());
}

/// Calls `use` with the root of the message in `bytes`. Nothing if the bytes
/// do not decode within limits; `use` returns an optional itself.
template <class Root, class Use>
auto with_root(std::string_view bytes, Use use)
  -> decltype(use(std::declval<typename Root::Reader>())) {
  if (bytes.size() % frame::word != 0)
    return std::nullopt;
  capnp::ReaderOptions options;
  // A list of nothing takes no bytes: what may be read follows what was sent.
  options.traversalLimitInWords = 4 * (bytes.size() / frame::word) + 64;
  options.nestingLimit = limits::frame_nesting;
  try {
    capnp::FlatArrayMessageReader reader{
      {reinterpret_cast<const capnp::word*>(bytes.data()), bytes.size() / frame::word}, options};
    return use(reader.getRoot<Root>());
  } catch (const kj::Exception&) {
    return std::nullopt;
  }
}

/// The frame of a message whose root `fill` fills.
template <class Root, class Fill>
frame build(Fill fill) {
  // Most messages fit; Cap'n Proto wants the scratch zeroed and leaves it so.
  static thread_local capnp::word scratch[512] = {};
  capnp::MallocMessageBuilder builder{kj::ArrayPtr<capnp::word>{scratch, std::size(scratch)},
                                      capnp::AllocationStrategy::GROW_HEURISTICALLY};
  fill(builder.initRoot<Root>());
  auto segments = builder.getSegmentsForOutput();
  auto size = capnp::computeSerializedSizeInWords(segments);
  auto words = std::make_shared_for_overwrite<uint64_t[]>(size);
  auto at = reinterpret_cast<uint32_t*>(words.get());
  std::memset(at, 0, (segments.size() / 2 + 1) * frame::word);
  at[0] = static_cast<uint32_t>(segments.size() - 1);
  auto body = words.get() + segments.size() / 2 + 1;
  for (size_t i = 0; i < segments.size(); ++i) {
    at[i + 1] = static_cast<uint32_t>(segments[i].size());
    std::memcpy(body, segments[i].begin(), segments[i].size() * frame::word);
    body += segments[i].size();
  }
  return frame{std::move(words), size};
}

} // namespace parley
