# What is durable. RocksDB is seen only in rocks_*.cpp. It is linked statically:
# its counters are thread-local, and reaching them through a shared library costs
# a tenth of the CPU of a write. libraft is seen only in raft/library*,
# OpenSSL in files/file_completion.cpp, disk_cipher.cpp and objects/s3_request.cpp.

parley_library(parley_persistence)
parley_unit(parley_persistence store *.cpp backup/*.cpp backup/node/*.cpp files/*.cpp raft/*.cpp)
parley_unit(parley_persistence rocks log/*.cpp rocks/*.cpp)
target_link_libraries(parley_persistence
  PUBLIC parley_schema PRIVATE RocksDB::rocksdb Raft::raft PkgConfig::ISAL PkgConfig::LZ4 OpenSSL::Crypto)

# Objects in a directory or in S3, and the cluster backups that consist of them.
parley_library(parley_objects objects/*.cpp backup/cluster/*.cpp)
target_link_libraries(parley_objects
  PUBLIC parley_persistence
  PRIVATE parley_json Boost::headers CURL::libcurl OpenSSL::Crypto Threads::Threads)
target_compile_definitions(parley_objects PRIVATE BOOST_BIND_GLOBAL_PLACEHOLDERS)

# See rocks/rocks_checksum.cpp.
set(CRC32C _ZN7rocksdb6crc32c6ExtendEjPKcm)
set_source_files_properties(rocks/rocks_checksum.cpp PROPERTIES
  COMPILE_DEFINITIONS ROCKSDB_CRC32C="${CRC32C}")
target_link_options(parley_persistence INTERFACE LINKER:--wrap=${CRC32C},-u,__wrap_${CRC32C})
