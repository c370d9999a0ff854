#include "web/pages.hpp"

// The assembler puts the files into the program.
#define PARLEY_FILE(number, site, path, type) \
  asm(".pushsection .rodata\n" \
      ".globl parley_plain_" #number ", parley_packed_" #number ", parley_end_" #number "\n" \
      "parley_plain_" #number ": .incbin \"" PAGES_FOLDER "/" site path "\"\n" \
      "parley_packed_" #number ": .incbin \"" PAGES_FOLDER "/" site path ".gz\"\n" \
      "parley_end_" #number ": .byte 0\n" \
      ".popsection\n"); \
  extern "C" const char parley_plain_##number[], parley_packed_##number[], parley_end_##number[];
#include PAGES_TABLE
#undef PARLEY_FILE

namespace parley {

std::span<const embedded_file> embedded_files() noexcept {
#define PARLEY_FILE(number, site, path, type) \
  {site, \
   path, \
   type, \
   {+parley_plain_##number, +parley_packed_##number}, \
   {+parley_packed_##number, +parley_end_##number}},
  static const embedded_file all[]{
#include PAGES_TABLE
  };
#undef PARLEY_FILE
  return all;
}

embedded_file find_embedded(std::string_view site, std::string_view path) noexcept {
  for (auto& x : embedded_files())
    if (x.site == site && x.path == path)
      return x;
  return {};
}

} // namespace parley
