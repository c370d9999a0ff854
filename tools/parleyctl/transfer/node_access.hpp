#pragma once

#include "actors/core/net/tls.hpp"
#include "schema/address.hpp"
#include "tools/client/connect_options.hpp"
#include "tools/parleyctl/options.hpp"

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

namespace parley::ctl::transfer {

/// The variable of the environment that may hold an API key.
inline constexpr auto api_key_variable = "PARLEY_API_KEY";

/// The options for the client port. The command line never has a secret itself.
struct access_options {
  client::connect_options connect;
  bool has_connect = false; ///< Without --connect, the node of --node names its client address.
  std::filesystem::path api_key_file;
  std::filesystem::path service_token_file;
  std::string tenant;
  uint64_t retry_for = 60; ///< Seconds.
};

/// Where the nodes listen for clients, and which service logs in there.
struct node_access {
  std::vector<address> nodes;
  std::shared_ptr<core::tls_context> tls;
  bool websocket = false;

  std::string service;
  std::string token;
  std::string tenant; ///< It may be empty also for a key that is bound to one.
  bool is_api_key = false;
  bool needs_proof = false; ///< Nobody named the token, so only a node that knows it gets it.

  std::chrono::milliseconds timeout{};
  std::chrono::seconds retry_for{};
};

/// Takes the secret from a file that is named, else from the environment, else, if `takes_token`,
/// from the service token beside the admin key. Throws command_failed.
node_access read_access(const access_options& given, const options& how, bool takes_token);

} // namespace parley::ctl::transfer
