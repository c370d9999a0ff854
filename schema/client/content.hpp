#pragma once

#include "schema/file_ref.hpp"
#include "schema/wire.hpp"

#include <optional>
#include <span>
#include <string>
#include <vector>

// The rules of a content that nodes and clients share.

namespace parley::wire {

/// Returns the content of a message, of an edit, or of what a message has become; else null.
const content* content_of(const message& x);

/// Returns the `file` of a content, or its attachments.
std::span<const file> shown_files(const content& x);

/// Returns all files that a content names: shown_files(), and then their thumbnails. Those of a
/// sealed content have only their hashes and sizes.
std::vector<file> files_of(const content& x);

/// Returns the same files by hash and size, each once.
std::vector<file_ref> refs_of(const content& x);

/// Returns the file that a `getFile` with these fields asks for.
std::optional<file> file_at(const content& x, size_t index, bool thumbnail);

/// Returns the end of a text that stands for its attachments in clients that cannot show them.
std::string fallback_line(size_t attachments, bool behind_text);

/// Returns the content with a lone attachment that has no text as its `file`.
content simplified(content x);

/// Returns what a message says after an edit. It keeps its thread, `mention_all`, `expires` and
/// `alert`. It keeps its attachments, its quote and `forwarded` unless the edit has its own. With
/// `keeps_file` its `file` becomes its attachment.
content after_edit(const content& before, content edit, bool keeps_file);

/// Returns true if the content passes the filter.
bool has_files(const content& x, file_filter which);

/// Returns the media type of a PNG, JPEG, GIF or WebP by its first bytes, or an empty text.
std::string_view picture_type(std::string_view bytes);

/// Returns the first http or https address in a text, without the punctuation behind it.
std::string_view first_link(std::string_view text);

} // namespace parley::wire
