add_executable(store_writer store_writer.cpp)
set_target_properties(store_writer PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(store_writer PRIVATE parley_persistence)

parley_test_program(persistence_tests LIBS parley_objects parley_test_support RocksDB::rocksdb
  DEFINES STORE_WRITER="$<TARGET_FILE:store_writer>")
# The engine's headers would make names of parley::raft ambiguous.
set_target_properties(persistence_tests PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)

# Each of these sources is a test: files/file_store_test.cpp is persistence_file_store_test.
file(GLOB FILES CONFIGURE_DEPENDS *_test.cpp files/*_test.cpp rocks/*_test.cpp)
foreach(FILE ${FILES})
  cmake_path(GET FILE STEM NAME)
  parley_test(persistence_${NAME} ${FILE} UNIT store NEEDS store_writer forgetful_disk)
endforeach()

parley_test(persistence_backup_test backup/node/*.cpp)
parley_test(persistence_log_test log/*.cpp NEEDS store_writer bad_disk dies_at forgetful_disk)
parley_test(persistence_objects_test backup/cluster/*.cpp objects/*.cpp)
parley_test(persistence_raft_group_test raft/*.cpp)
