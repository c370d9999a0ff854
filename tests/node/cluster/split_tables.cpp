#include <rocksdb/db.h>
#include <rocksdb/sst_partitioner.h>

#include <cstdlib>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

// split-tables ROCKSDB-DIR
//
// Gives each user and each room of a stopped node table files of its own, so that a small store has
// as many files as a large one. The store must be compacted. No row changes.

namespace {

constexpr size_t owner_prefix_bytes = 18; // The shard, the kind of row, and the owner's id.

void require(const rocksdb::Status& x) {
  if (x.ok())
    return;
  std::cerr << x.ToString() << '\n';
  std::quick_exit(EXIT_FAILURE);
}

} // namespace

int main(int argc, char** argv) {
  if (argc != 2)
    return EXIT_FAILURE;
  rocksdb::Options options;
  options.level_compaction_dynamic_level_bytes = true;
  options.sst_partitioner_factory =
    rocksdb::NewSstPartitionerFixedPrefixFactory(owner_prefix_bytes);
  std::vector<std::string> names;
  require(rocksdb::DB::ListColumnFamilies(options, argv[1], &names));
  std::vector<rocksdb::ColumnFamilyDescriptor> families;
  families.reserve(names.size());
  for (auto& name : names)
    families.emplace_back(name, options);
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  rocksdb::DB* opened = nullptr;
  require(rocksdb::DB::Open(options, argv[1], families, &handles, &opened));
  std::unique_ptr<rocksdb::DB> db{opened};
  rocksdb::CompactRangeOptions everything;
  everything.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
  for (auto* family : handles) {
    if (family->GetName() != rocksdb::kDefaultColumnFamilyName) // That has Raft's log.
      require(db->CompactRange(everything, family, nullptr, nullptr));
    require(db->DestroyColumnFamilyHandle(family));
  }
  require(db->Close());
}
