#include "actors/core/previews/link_answer.hpp"
#include "actors/core/previews/page_head.hpp"
#include "schema/identity.hpp"
#include "schema/limits/previews.hpp"
#include "tests/fuzz/round_trip.hpp"

#include <algorithm>

// A site's answer for a link preview. The first line is one of its header, and the rest is its
// page.

using namespace parley;
using namespace parley::fuzz;

namespace {

void check_text(std::string_view x, size_t most) {
  if (x.size() > most || !is_utf8(x) || std::ranges::any_of(x, [](uint8_t y) { return y < ' '; }))
    std::abort();
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  auto page = view(data, size);
  auto line = page.substr(0, page.find('\n') + 1);
  page.remove_prefix(line.size());
  core::link_answer answer{link_target::page};
  answer.take_header(line);
  auto head = core::read_page_head(page, answer.type());
  check_text(head.title, limits::link_title_bytes);
  check_text(head.site, limits::link_title_bytes);
  check_text(head.description, limits::link_description_bytes);
  check_text(head.picture, limits::link_bytes);
  constexpr size_t piece = 5;
  while (!page.empty() && answer.take_body(page.substr(0, piece)))
    page.remove_prefix(std::min(piece, page.size()));
  if (size < limits::link_page_bytes
      && core::read_page_head(answer.body(), answer.type()).title != head.title)
    std::abort(); // Reading has ended too early.
  return 0;
}
