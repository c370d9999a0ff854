parley_test(NAME persistence_store_test SOURCES store_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_backup_test SOURCES backup/node/backup_test.cpp backup/node/backup_damage_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_store_check_test
  SOURCES store_check_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_disk_cipher_test
  SOURCES disk_cipher_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_data_key_test SOURCES data_key_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_message_rows_test
  SOURCES message_rows_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_memory_store_test
  SOURCES memory_store_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_file_store_test SOURCES files/file_store_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_rocks_encryption_test
  SOURCES rocks/rocks_encryption_test.cpp LIBS parley_persistence RocksDB::rocksdb)
parley_test(NAME persistence_rocks_store_test
  SOURCES rocks/rocks_store_test.cpp LIBS parley_persistence RocksDB::rocksdb)
parley_test(NAME persistence_damage_test
  SOURCES damage_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_rocks_crash_test
  SOURCES rocks_crash_test.cpp LIBS parley_persistence parley_test_support)
add_executable(store_writer store_writer.cpp)
set_target_properties(store_writer PROPERTIES
  RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(store_writer PRIVATE parley_persistence)
target_compile_definitions(persistence_rocks_crash_test PRIVATE
  STORE_WRITER="$<TARGET_FILE:store_writer>")
add_dependencies(persistence_rocks_crash_test store_writer)
parley_test(NAME persistence_log_test
  SOURCES log/log_crash_test.cpp log/log_damage_test.cpp log/log_record_test.cpp
          log/logged_store_test.cpp
  LIBS parley_persistence parley_test_support TIMEOUT 600)
target_compile_definitions(persistence_log_test PRIVATE STORE_WRITER="$<TARGET_FILE:store_writer>"
  DIES_AT="$<TARGET_FILE:dies_at>" BAD_DISK="$<TARGET_FILE:bad_disk>")
add_dependencies(persistence_log_test store_writer dies_at bad_disk)
parley_test(NAME persistence_raft_group_test
  SOURCES raft/configuration_test.cpp raft/elections_test.cpp raft/entry_log_test.cpp
          raft/feed_test.cpp raft/group_test.cpp raft/guards_test.cpp
  LIBS parley_persistence)
parley_test(NAME persistence_reclaiming_test
  SOURCES reclaiming_test.cpp LIBS parley_persistence)
parley_test(NAME persistence_flush_pace_test SOURCES flush_pace_test.cpp)
parley_test(NAME persistence_rocks_wal_cache_test
  SOURCES rocks/rocks_wal_cache_test.cpp LIBS parley_persistence RocksDB::rocksdb)
parley_test(NAME persistence_objects_test
  SOURCES backup/cluster/backup_target_test.cpp objects/file_bucket_test.cpp LIBS parley_objects)
