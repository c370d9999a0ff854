#include "tools/parleyctl/transfer/node_access.hpp"

#include "schema/command.hpp"
#include "schema/identity.hpp"
#include "tools/client/secret_file.hpp"
#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/console.hpp"

#include <cstdlib>

namespace parley::ctl::transfer {

namespace {

/// `source` stands in the error, which never repeats the text.
void take_api_key(const std::string& text, const std::string& source, node_access& out) {
  auto key = CLI::detail::trim_copy(text);
  if (key.starts_with(api_key_mark))
    key.erase(0, api_key_mark.size());
  auto tilde = key.find('~');
  auto name = normalize_name(key.substr(0, tilde));
  auto token = tilde == std::string::npos ? std::nullopt : from_hex(key.substr(tilde + 1));
  if (!name || !token || token->empty())
    throw command_failed{failed, source + " has no API key; one looks like "
                                   + std::string{api_key_mark} + "SERVICE~DIGITS"};
  out.service = *name;
  out.token = *token;
  out.is_api_key = true;
}

void take_service_token(const std::filesystem::path& file, const std::string& advice,
                        node_access& out) {
  auto token = client::read_token(file);
  if (!token)
    throw command_failed{failed, "cannot read a service token in " + file.string() + advice};
  out.service = service_name;
  out.token = *token;
}

bool is_local_host(std::string_view host) {
  return host == "localhost" || host == "::1" || host.starts_with("127.");
}

/// Asks the node of --node where it listens for clients.
address client_address_of(const options& how) {
  auto unknown = [&how](exit_status status, const std::string& why) {
    return command_failed{status, "cannot find the client address of " + how.node_text + ": " + why
                                    + "; give it with --connect"};
  };
  std::string key;
  if (auto read = read_admin_key(how, key); !read.ok())
    throw unknown(failed, read.text);
  auto here = how;
  here.at.reset();
  auto said = admin_connection{here, key}.ask(admin::ask_status{});
  if (said.status != done)
    throw unknown(said.status, said.text);
  auto status = std::get_if<admin::node_status>(&said.body);
  auto result = status != nullptr ? parse_address(status->client_address) : std::nullopt;
  if (!result)
    throw unknown(failed, "nodes before 0.6.0 do not report it");
  auto is_wildcard = result->host == "0.0.0.0" || result->host == "::";
  if (is_wildcard || (is_local_host(result->host) && !is_local_host(how.node.host)))
    result->host = how.node.host;
  return *result;
}

} // namespace

node_access read_access(const access_options& given, const options& how, bool takes_token) {
  using namespace std::chrono;
  node_access result;
  if (auto read = given.connect.read(result.nodes, result.tls, result.websocket); !read.ok())
    throw command_failed{bad_usage, read.text};
  result.timeout = ceil<milliseconds>(duration<double>{how.timeout});
  result.tenant = given.tenant;
  result.retry_for = seconds{given.retry_for};
  auto sources = std::string{"--api-key-file or "} + api_key_variable;
  auto variable = std::getenv(api_key_variable);
  if (!given.api_key_file.empty()) {
    take_api_key(client::first_line_of(given.api_key_file).value_or(""),
                 given.api_key_file.string(), result);
  } else if (!given.service_token_file.empty()) {
    take_service_token(given.service_token_file, "", result);
  } else if (variable != nullptr && *variable != 0) {
    take_api_key(variable, api_key_variable, result);
  } else if (takes_token) {
    take_service_token(how.key_file.parent_path() / "service.token",
                       "; name it with --service-token, or give an API key in " + sources, result);
    result.needs_proof = true;
  } else {
    throw command_failed{
      bad_usage, "this needs an API key with the scopes users, rooms and read in " + sources};
  }
  auto is_default_node =
    how.node.port == admin_port && (how.node.host == "127.0.0.1" || how.node.host == "localhost");
  if (!given.has_connect && !is_default_node)
    result.nodes = {client_address_of(how)};
  return result;
}

} // namespace parley::ctl::transfer
