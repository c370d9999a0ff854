#pragma once

namespace parley::core {

class http_call;

// Files over HTTP: their bytes travel in parts, and nowhere is a whole file in memory.

void upload_file(http_call& x);
void upload_part(http_call& x);

/// Who has no token to send may have a ticket (file_links.hpp).
void download_file(http_call& x);
void download_avatar(http_call& x);
void export_file(http_call& x);

} // namespace parley::core
