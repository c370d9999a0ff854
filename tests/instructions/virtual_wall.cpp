#include "tests/instructions/virtual_wall.hpp"

namespace parley::instructions {

/// The linker puts it in the place of std::chrono::system_clock::now.
std::chrono::system_clock::time_point
virtual_system_clock() asm("__wrap__ZNSt6chrono3_V212system_clock3nowEv");

std::chrono::system_clock::time_point virtual_system_clock() {
  return std::chrono::system_clock::time_point{virtual_wall};
}

} // namespace parley::instructions
