#include "web/pages.hpp"

// The assembler puts the files into the program.
#define PARLEY_EMBED(name, file) \
  asm(".pushsection .rodata\n" \
      ".globl " #name "_plain, " #name "_packed, " #name "_end\n" \
      "" #name "_plain: .incbin \"" PAGES_FOLDER "/" file "\"\n" \
      "" #name "_packed: .incbin \"" PAGES_FOLDER "/" file ".gz\"\n" \
      "" #name "_end: .byte 0\n" \
      ".popsection\n"); \
  extern "C" const char name##_plain[], name##_packed[], name##_end[]

PARLEY_EMBED(parley_chat, "chat.html");
PARLEY_EMBED(parley_worker, "parley-worker.js");
PARLEY_EMBED(parley_manifest, "parley.webmanifest");
PARLEY_EMBED(parley_icon, "parley-icon.png");
PARLEY_EMBED(parley_library, "parley.js");
PARLEY_EMBED(parley_sealed, "parley-sealed.js");

namespace parley {

namespace {

page_bytes between(const char* plain, const char* packed, const char* end) noexcept {
  return {{plain, packed}, {packed, end}};
}

} // namespace

page_bytes chat_page() noexcept {
  return between(parley_chat_plain, parley_chat_packed, parley_chat_end);
}

std::array<chat_file, 3> chat_files() noexcept {
  auto worker = between(parley_worker_plain, parley_worker_packed, parley_worker_end);
  auto manifest = between(parley_manifest_plain, parley_manifest_packed, parley_manifest_end);
  auto icon = between(parley_icon_plain, parley_icon_packed, parley_icon_end);
  return {{{"/parley-worker.js", "text/javascript", worker},
           {"/parley.webmanifest", "application/manifest+json", manifest},
           {"/parley-icon.png", "image/png", icon}}};
}

page_bytes client_library() noexcept {
  return between(parley_library_plain, parley_library_packed, parley_library_end);
}

page_bytes sealed_library() noexcept {
  return between(parley_sealed_plain, parley_sealed_packed, parley_sealed_end);
}

} // namespace parley
