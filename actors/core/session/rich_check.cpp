#include "actors/core/session/rich_check.hpp"

#include "schema/client/content.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/rich.hpp"

#include <algorithm>

namespace parley::core {

complaint check_media(const wire::file& x) {
  if (x.waveform.size() > limits::waveform_bytes)
    return over(limits::waveform_bytes, "bytes in a waveform");
  auto& small = x.thumbnail;
  if (small.empty())
    return ec::none;
  if (small.size > limits::thumbnail_bytes)
    return over(limits::thumbnail_bytes, "bytes in a thumbnail");
  if (small.type.size() > limits::file_type_bytes)
    return over(limits::file_type_bytes, "bytes in the type of a thumbnail");
  if (!small.key.empty())
    return {ec::malformed, "the 'key' of a thumbnail must be inside a sealed body"};
  if (small.hash.size() != limits::file_hash_bytes)
    return {ec::malformed, "the 'sha256' of a thumbnail must have 64 hexadecimal digits"};
  return is_utf8(small.type) ? ec::none : ec::bad_text;
}

complaint check_attachments(const wire::content& x) {
  if (!x.has_attachments())
    return ec::none;
  if (x.extra->attachments.size() > limits::attachments_per_message)
    return over(limits::attachments_per_message, "attachments in a message");
  if (!x.is_text())
    return {ec::malformed,
            "'attachments' must be sent with a text or alone; in a sealed message they must be "
            "inside the body"};
  return ec::none;
}

complaint check_disappearing(uint32_t seconds) {
  constexpr std::chrono::seconds least = limits::disappearing_min;
  constexpr std::chrono::seconds most = limits::disappearing_max;
  if (seconds == 0 || (seconds >= least.count() && seconds <= most.count()))
    return ec::none;
  return {ec::malformed, "disappearing messages must expire after " + std::to_string(least.count())
                           + " to " + std::to_string(most.count()) + " seconds, not after "
                           + std::to_string(seconds)};
}

bool is_rich(const wire::content& x) {
  auto has_media = [](const wire::file& y) {
    return !y.thumbnail.empty() || y.duration_ms != 0 || !y.waveform.empty();
  };
  return x.extra && (x.extra->is_rich() || std::ranges::any_of(wire::shown_files(x), has_media));
}

} // namespace parley::core
