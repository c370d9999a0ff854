#include "tools/swarm/watchable_room.hpp"

#include "schema/command.hpp"
#include "schema/identity.hpp"
#include "tools/client/secret_file.hpp"

#include <optional>

namespace parley::swarm {

namespace {

constexpr std::string_view watchable_type = "swarm-stream";

/// Seconds in which the backend must be done, and between two of its attempts.
constexpr double backend_within = 120;
constexpr double backend_pause = 0.1;

/// A connection that logs in with an API key.
class backend final : private client::events {
public:
  explicit backend(world& where)
      : world_(where), client_(where.context,
                               {.nodes = where.how.nodes,
                                .tls = where.how.tls,
                                .log_in = false,
                                .websocket = where.how.websocket,
                                .json = where.how.in_json},
                               *this) {
    client_.start();
  }

  /// Does nothing after a failure.
  template <class Answer>
  Answer ask(const wire::client_body& what) {
    if (!failure.ok())
      return {};
    auto result = std::make_shared<std::optional<Answer>>();
    client_.request<Answer>(what, [this, result](const wire::error& error, const Answer& x) {
      *result = x;
      if (error.code != ec::none)
        failure = {error.code, "the watchable room cannot be made: " + std::string{error.text}};
      // A reconnect ends the login, and a new type takes a moment to reach the room's shard.
      may_repeat = error.retryable || error.code == ec::login_first
                   || error.text.find("no room type") != std::string_view::npos;
    });
    if (!world_.run_until([&result] { return result->has_value(); }, backend_within))
      failure = {ec::retry, "making the watchable room takes too long; is the node up?"};
    return result->value_or(Answer{});
  }

  status failure;
  bool may_repeat = false;

private:
  world& world_;
  client::client client_;
};

} // namespace

status make_watchable_room(world& where, cast members, conversation_id& made) {
  auto key = client::first_line_of(where.how.api_key).value_or("");
  auto split = key.find('~');
  auto token = split == std::string::npos ? std::nullopt : from_hex(key.substr(split + 1));
  if (!key.starts_with(api_key_mark) || !token)
    return {ec::wrong_credentials, "--api-key: the file does not hold an API key"};
  auto name = key.substr(api_key_mark.size(), split - api_key_mark.size());
  auto room_key = "swarm-" + where.how.tag;
  wire::create_room room{.title = "stream",
                         .members{},
                         .access = wire::room_access::open,
                         .key = room_key,
                         .type = watchable_type};
  for (auto& x : members)
    room.members.push_back(x->name());
  backend service{where};
  for (int pauses = 0; pauses * backend_pause < backend_within; ++pauses) {
    service.failure = {};
    service.ask<wire::session>(wire::quiet_login{{.name = name, .password{}, .token = *token}});
    service.ask<wire::done>(
      wire::room_type{.type = watchable_type, .roles = {{"audience"}}, .watcher_role = "audience"});
    made = service.ask<wire::change>(room).room;
    if (service.failure.ok() || !service.may_repeat)
      break;
    where.run_for(backend_pause);
  }
  return service.failure;
}

} // namespace parley::swarm
