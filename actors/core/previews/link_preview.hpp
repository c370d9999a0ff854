#pragma once

#include "actors/core/mail/mail.hpp"
#include "actors/core/previews/page_head.hpp"
#include "actors/core/telemetry/preview_meters.hpp"

namespace parley::core {

struct link_preview {
  preview_outcome outcome = preview_outcome::failed;
  std::string data{}; ///< The JSON object of the annotation.
  std::string picture{};
};

/// Returns true if a room may store these bytes as a preview's picture.
bool is_preview_picture(std::string_view bytes);

/// Leaves out a picture that the room may not store.
link_preview preview_of(std::string_view link, const page_head& head, std::string picture);

/// Returns the node's own `annotate` for the conversation of the job.
requests request_to_store(const preview_job& job, const link_preview& x);

} // namespace parley::core
