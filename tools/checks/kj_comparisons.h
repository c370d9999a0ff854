// For clang-tidy only. capnp/blob.h 0.9 needs these operators, which C++20 no longer derives from
// the members of StringPtr (P2468R2). GCC 12 still does.
namespace kj {
class StringPtr;
bool operator==(const char*, const StringPtr&);
bool operator!=(const char*, const StringPtr&);
} // namespace kj
