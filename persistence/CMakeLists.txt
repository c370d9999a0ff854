# What is durable. RocksDB is seen only in rocks_*.cpp. It is linked statically:
# its counters are thread-local, and reaching them through a shared library costs
# a tenth of the CPU of a write. libraft is seen only in raft/library*,
# OpenSSL in files/file_completion.cpp and disk_cipher.cpp.

add_library(parley_persistence STATIC
  backup/node/backup_places.cpp backup/node/backup_reader.cpp backup/node/backup_record.cpp backup/node/backup_writer.cpp
  data_directory.cpp data_key.cpp disk_cipher.cpp disk_space.cpp files/file_completion.cpp backup/node/file_copy.cpp files/file_store.cpp
  log/log_record.cpp log/log_recovery.cpp log/log_writer.cpp log/logged_store.cpp log/tail.cpp
  log/tail_queue.cpp log/tail_view.cpp rocks/rocks_ingest.cpp
  memory_store.cpp message_rows.cpp backup/node/note_restore.cpp open_file.cpp query.cpp reclaiming.cpp
  raft/configuration.cpp raft/entry_log.cpp raft/feed.cpp raft/group.cpp raft/group_leading.cpp
  raft/group_letters.cpp raft/library.cpp raft/library_types.cpp raft/outlet.cpp raft/read_rounds.cpp
  raft/rows.cpp
  rocks/rocks_checksum.cpp rocks/rocks_encryption.cpp rocks/rocks_live_files.cpp rocks/rocks_log.cpp
  rocks/rocks_metrics.cpp rocks/rocks_opening.cpp rocks/rocks_purge.cpp rocks/rocks_reclaiming.cpp rocks/rocks_records.cpp rocks/rocks_store.cpp rocks/rocks_tuning.cpp rocks/rocks_wal_cache.cpp secrets.cpp stand_alone.cpp store.cpp
  store_check.cpp backup/node/needed_files.cpp backup/node/backup_check.cpp)
target_link_libraries(parley_persistence
  PUBLIC parley_schema PRIVATE RocksDB::rocksdb Raft::raft PkgConfig::ISAL OpenSSL::Crypto)

# Objects in a directory or in S3, and the cluster backups that consist of them.
add_library(parley_objects STATIC
  objects/checked_objects.cpp objects/directory_store.cpp objects/file_bucket.cpp
  objects/file_parts.cpp objects/object_store.cpp objects/s3_request.cpp objects/s3_store.cpp
  backup/cluster/backup_target.cpp backup/cluster/cluster_restore.cpp
  backup/cluster/shard_upload.cpp)
target_link_libraries(parley_objects
  PUBLIC parley_persistence PRIVATE Boost::headers CURL::libcurl Threads::Threads)
target_compile_definitions(parley_objects PRIVATE BOOST_BIND_GLOBAL_PLACEHOLDERS)

# See rocks/rocks_checksum.cpp.
set(CRC32C _ZN7rocksdb6crc32c6ExtendEjPKcm)
set_source_files_properties(rocks/rocks_checksum.cpp PROPERTIES
  COMPILE_DEFINITIONS ROCKSDB_CRC32C="${CRC32C}")
target_link_options(parley_persistence INTERFACE LINKER:--wrap=${CRC32C},-u,__wrap_${CRC32C})
