#include "persistence/rocks/rocks_store.hpp"
#include "schema/record.hpp"

#include <cstdio>
#include <string>

// forget-shards DATA-DIR SHARD...
//
// Leaves these shards of a stopped node as if it had died while it copied them from their leaders.

int main(int argc, char** argv) {
  using namespace parley;
  effect change;
  for (int i = 2; i < argc; ++i)
    change.put(keys::replacing({static_cast<uint8_t>(std::stoi(argv[i]))}),
               record::encode(record::counter{1}));
  std::unique_ptr<store> rows;
  auto done = open_rocks_store(argv[1], {}, rows);
  if (done.ok())
    done = rows->write({&change, 1});
  std::fputs(done.text.c_str(), stderr);
  return done.ok() ? 0 : 1;
}
