#include <cerrno>
#include <cstdlib>
#include <cstring>

/// Options of jemalloc, which reads this variable when the process begins; see
/// jemalloc(3). What a burst needed is given back within ten seconds by a thread in the background,
/// also when nothing follows it. Mail for rooms and inboxes has 200 to 300 bytes, and by default a
/// slab holds as few as 16 of that size. A thread's cache is trimmed a quarter as often as by
/// default, or each burst of mail would refill it one block at a time, under a lock. With huge
/// pages, an actor that is not in a cache costs no walk through page tables as well. Each arena
/// fills huge pages of its own, so their number must not follow the cores.
extern "C" const char* malloc_conf;
const char* malloc_conf =
  "background_thread:true,slab_sizes:224-320:20,tcache_gc_incr_bytes:262144,thp:always,"
  "narenas:4";

/// jemalloc's own clears a large block by giving its pages back, and each of them faults again.
/// Cap'n Proto asks for such a block for every large frame, and fills it at once.
extern "C" void* calloc(size_t count, size_t size) noexcept {
  if (__builtin_mul_overflow(count, size, &size)) {
    errno = ENOMEM;
    return nullptr;
  }
  auto result = std::malloc(size);
  if (result != nullptr)
    ::explicit_bzero(result, size); // Of malloc and memset a compiler makes calloc.
  return result;
}
