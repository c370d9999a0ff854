#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of link previews.

namespace parley::limits {

using namespace std::chrono_literals;

/// A link, and each address to which it leads.
inline constexpr size_t link_bytes = 2048;

/// The only ports of public addresses, for HTTP and for HTTPS. Other ones may speak any protocol.
inline constexpr uint16_t link_http_port = 80;
inline constexpr uint16_t link_https_port = 443;

/// The redirects on the way to a page, and the time for it with them. Its picture has the same.
inline constexpr unsigned link_redirects = 5;
inline constexpr auto link_fetched_within = 5s;

/// The addresses of a host that are tried until one takes the connection. They share the time.
inline constexpr size_t link_addresses_tried = 3;

/// The header lines of one answer.
inline constexpr size_t link_header_bytes = 64 << 10;

/// The part of a page that is read, after decompression. Some heads begin with long scripts.
inline constexpr size_t link_page_bytes = 1 << 20;

/// A page that arrives is parsed at most so often to find out whether its head has ended.
inline constexpr unsigned link_head_probes = 8;

/// The title or the site's name in a preview, and its description. Longer ones are cut.
inline constexpr size_t link_title_bytes = 256;
inline constexpr size_t link_description_bytes = 1024;

/// The links of one tenant that a node takes. A burst may have those of ten seconds.
inline constexpr unsigned tenant_links_per_second = 10;

/// The links that a node fetches at once, each in a thread, and the share of one tenant.
inline constexpr size_t links_fetched = 32;
inline constexpr size_t tenant_links_fetched = 16;

/// The links that wait at a node, and the share of one tenant. Further ones get no preview.
inline constexpr size_t links_waiting = 1024;
inline constexpr size_t tenant_links_waiting = 128;

} // namespace parley::limits
