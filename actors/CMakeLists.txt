include(core/net/libraries.cmake)

# Decisions without actors: std and schema only, and what Unicode says of words. Each subject is a
# library of its own, so that its tests need no other one.
parley_library(parley_mail core/access/*.cpp core/base/*.cpp core/mail/*.cpp core/policy/*.cpp
  core/telemetry/*.cpp core/timeline/*.cpp)
target_include_directories(parley_mail PRIVATE ${CMAKE_BINARY_DIR})
target_link_libraries(parley_mail PUBLIC parley_schema parley_words
  PRIVATE parley_sealing CapnProto::capnp PkgConfig::ICU)

parley_library(parley_jobs core/jobs/*.cpp core/writer/*.cpp)
target_link_libraries(parley_jobs PUBLIC parley_mail)

parley_library(parley_room)
parley_unit(parley_room room core/room/*.cpp core/room/members/*.cpp core/room/timeline/*.cpp
  EXCEPT contact_relation)
parley_unit(parley_room relation core/room/members/contact_relation.cpp) # A rescue needs only this.
parley_unit(parley_room requests core/room/requests/*.cpp core/room/moderation/*.cpp)
parley_unit(parley_room additions core/room/additions/*.cpp core/room/jobs/*.cpp)

parley_library(parley_settings core/settings/*.cpp)
target_link_libraries(parley_settings PUBLIC parley_schema)

parley_library(parley_inbox)
parley_unit(parley_inbox inbox core/inbox/*.cpp core/inbox/delivery/*.cpp core/inbox/logins/*.cpp
  core/inbox/tenants/*.cpp)
parley_unit(parley_inbox list core/inbox/list/*.cpp)
parley_unit(parley_inbox people core/inbox/queries/*.cpp core/inbox/erasing/*.cpp
  core/inbox/people/*.cpp core/inbox/push/*.cpp)

parley_library(parley_keeper core/keeper/*.cpp core/keeper/settings/*.cpp core/keeper/shard/*.cpp
  core/keeper/tenants/*.cpp core/keeper/tokens/*.cpp)
target_link_libraries(parley_keeper PUBLIC parley_settings)
foreach(OWNER parley_room parley_inbox parley_keeper)
  target_link_libraries(${OWNER} PUBLIC parley_jobs)
endforeach()

parley_library(parley_session core/session/*.cpp EXCEPT "jwt|key_ring")
parley_library(parley_shard core/shard/*.cpp core/cluster/*.cpp EXCEPT "cluster/(replica|cached_read)")

add_library(parley_core INTERFACE)
foreach(SUBJECT parley_room parley_inbox parley_keeper parley_session parley_shard)
  target_link_libraries(${SUBJECT} PUBLIC parley_mail PRIVATE parley_json parley_sealing PkgConfig::ICU)
  target_link_libraries(parley_core INTERFACE ${SUBJECT})
endforeach()
target_link_libraries(parley_session PRIVATE parley_framing)
target_link_libraries(parley_shard PRIVATE parley_persistence) # The fetcher counts voters.
target_link_libraries(parley_shard PUBLIC tsl::robin_map)

# The code between a browser and a session.
parley_library(parley_web core/web/*.cpp core/web/api/*.cpp)
target_link_libraries(parley_web
  PUBLIC parley_websocket parley_json
  PRIVATE parley_api_schemas parley_session Boost::headers OpenSSL::Crypto simdjson::simdjson
          PkgConfig::ISAL ZLIB::ZLIB)

# Webhooks and feeds.
parley_library(parley_webhooks core/webhooks/*.cpp webhooks/http_client*.cpp)
target_link_libraries(parley_webhooks
  PUBLIC parley_mail parley_web
  PRIVATE parley_signature CURL::libcurl Threads::Threads)

# The requests to the providers of push notifications.
parley_library(parley_push core/push/*.cpp push/push_client*.cpp)
target_link_libraries(parley_push
  PUBLIC parley_webhooks
  PRIVATE nlohmann_json::nlohmann_json OpenSSL::Crypto CURL::libcurl Threads::Threads)

# Link previews.
parley_library(parley_previews core/previews/*.cpp previews/*.cpp)
target_link_libraries(parley_previews
  PUBLIC parley_webhooks
  PRIVATE nlohmann_json::nlohmann_json PkgConfig::ICU CURL::libcurl Threads::Threads)

# Checks JSON Web Tokens.
parley_library(parley_jwt core/session/jwt*.cpp core/session/key_ring.cpp)
target_link_libraries(parley_jwt
  PUBLIC parley_schema
  PRIVATE nlohmann_json::nlohmann_json OpenSSL::Crypto)

# The decisions that see the store: of files beside it, and around a Raft group.
parley_library(parley_replica core/files/*.cpp core/cluster/replica*.cpp
  core/cluster/cached_read.cpp)
target_link_libraries(parley_replica PUBLIC parley_shard parley_objects)

# The actors that carry them.
parley_library(parley_actors)
parley_unit(parley_actors engine chat/*.cpp cluster/*.cpp io/*.cpp threads/*.cpp
  EXCEPT socket_batch)
parley_unit(parley_actors sockets io/socket_batch.cpp) # liburing defines many macros.
parley_unit(parley_actors services admin/*.cpp push/*.cpp storage/*.cpp webhooks/*.cpp
  EXCEPT "(http|push)_client")
target_link_libraries(parley_actors
  PUBLIC parley_core parley_tls parley_previews parley_push parley_replica CAF::io spdlog::spdlog
  PRIVATE parley_jwt PkgConfig::SODIUM PkgConfig::URING)
