#pragma once

#include <cstdint>
#include <random>
#include <sodium.h>

namespace parley::simulation {

/// What the engine draws at random comes from the seed, so that lives replay.
inline void seed_engine(uint64_t seed) {
  static std::mt19937_64 dice;
  static randombytes_implementation drawn{
    [] { return "seeded"; },
    [] { return static_cast<uint32_t>(dice()); },
    nullptr,
    nullptr,
    [](void* out, size_t size) {
      for (auto at = static_cast<unsigned char*>(out); size != 0; --size)
        *at++ = static_cast<unsigned char>(dice() >> 32);
    },
    nullptr,
  };
  randombytes_set_implementation(&drawn);
  dice.seed(seed);
}

} // namespace parley::simulation
