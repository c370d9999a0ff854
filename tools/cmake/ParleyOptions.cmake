# Compiler options that every target of this project has.

option(PARLEY_WERROR "Treat warnings as errors" ON)
option(PARLEY_TESTS "Build tests, benchmarks and what injects faults" ON)
option(PARLEY_QUICK_BUILD "Omit debug information, and optimise cold code less" OFF)
option(PARLEY_SANITIZE "Build with the address and undefined behaviour sanitizers" OFF)
option(PARLEY_SANITIZE_THREADS "Build the programs with ThreadSanitizer" OFF)
option(PARLEY_FUZZ "Build the fuzz targets in tests/fuzz, with clang" OFF)

add_compile_options(-Wall -Wextra -Wpedantic -Wnon-virtual-dtor
                    -Woverloaded-virtual -Wunused-result)
if(PARLEY_WERROR)
  add_compile_options(-Werror)
endif()
# To a compilation of several sources their unnamed namespaces look like a header's.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
# GCC warns of the alternatives that a moved std::variant does not hold, depending on inlining.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)

# GCC collects its garbage only beyond 1 GiB.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)

# gold links in half the time. On arm64 it crashes in its workaround for Cortex-A53 erratum 843419.
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  add_link_options(-fuse-ld=gold)
endif()

# Most of the debug information is names of templates.
add_link_options(LINKER:--compress-debug-sections=zlib)

if(PARLEY_QUICK_BUILD)
  add_compile_options(-g0)
endif()

# For precompiled headers. Angle brackets keep the checkout's path out of them, so that ccache can
# give them to another checkout.
set(COMMON_HEADERS <actors/core/mail/actions.hpp> <schema/codec.hpp> <algorithm> <deque>
  <filesystem> <functional> <map> <mutex> <nlohmann/json.hpp> <random> <ranges> <set> <sstream>
  <thread> <unordered_map> <unordered_set>)

# Bounds checks in the standard library's containers, spans and optionals.
add_compile_definitions(_GLIBCXX_ASSERTIONS)

# With ccache, a second worktree takes the objects of the first. Their paths must not differ. Unless
# ccache is told that `c++` is GCC, it rejects a precompiled header whose files have other mtimes.
find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1
    $<$<CXX_COMPILER_ID:GNU>:CCACHE_COMPILERTYPE=gcc>
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
  add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=
                      $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess>)
endif()
list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_CURRENT_LIST_DIR}/record-warnings.sh)

# CAF 0.17.6 binds null references in init_fun_factory.hpp.
set(SANITIZERS -fsanitize=address,undefined -fno-sanitize=null -fno-sanitize-recover=undefined
               -fno-omit-frame-pointer)
if(PARLEY_SANITIZE)
  add_compile_options(${SANITIZERS})
  add_link_options(${SANITIZERS})
else() # For what every build tests with them; these two are half of the compiler's work.
  list(APPEND SANITIZERS -fno-sanitize=alignment,pointer-overflow)
endif()
if(PARLEY_SANITIZE_THREADS)
  add_compile_options(-fsanitize=thread)
  add_link_options(-fsanitize=thread)
endif()
