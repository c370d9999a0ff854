#include "web/pages.hpp"

// The assembler puts the files into the program.
#define PARLEY_EMBED(name, path) \
  asm(".pushsection .rodata\n" \
      ".globl " #name "_plain, " #name "_packed, " #name "_end\n" \
      "" #name "_plain: .incbin \"" path "\"\n" \
      "" #name "_packed: .incbin \"" path ".gz\"\n" \
      "" #name "_end: .byte 0\n" \
      ".popsection\n"); \
  extern "C" const char name##_plain[], name##_packed[], name##_end[]

PARLEY_EMBED(parley_chat, CHAT_PAGE);
PARLEY_EMBED(parley_library, LIBRARY);
PARLEY_EMBED(parley_sealed, SEALED_LIBRARY);

namespace parley {

page_bytes chat_page() noexcept {
  return {{parley_chat_plain, parley_chat_packed}, {parley_chat_packed, parley_chat_end}};
}

page_bytes client_library() noexcept {
  return {{parley_library_plain, parley_library_packed}, {parley_library_packed, parley_library_end}};
}

page_bytes sealed_library() noexcept {
  return {{parley_sealed_plain, parley_sealed_packed}, {parley_sealed_packed, parley_sealed_end}};
}

} // namespace parley
