#include "actors/core/web/json_stream.hpp"

#include "actors/core/web/compression.hpp"
#include "actors/core/web/json_input.hpp"
#include "schema/avatar.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

using json = nlohmann::json;
using wire::json_token;

/// In one message. Each may be refused in more words than it has, and the client need not read
/// them.
constexpr size_t most_requests = 1024;

/// Of the hello that the node says for a client that did not.
constexpr uint64_t own_hello = UINT64_MAX;

/// The number under which the session gets a login: clients may use one id for several requests.
constexpr uint64_t own_login = UINT64_MAX - 1;

std::string text_of(const json& x) {
  return x.dump(-1, ' ', false, json::error_handler_t::replace);
}

void append(std::vector<char>& to, const frame& x) {
  auto bytes = x.bytes();
  to.insert(to.end(), bytes.begin(), bytes.end());
}

json refusal(uint64_t id, const std::string& why) {
  return {{"id", id}, {"error", wire::to_json(wire::make_error(ec::malformed, why))}};
}

std::string text_of(const wire::server_frame& x, const wire::json_style& style) {
  wire::json_writer out{style};
  out.object([&] {
    if (x.request != 0)
      out.key("id").number(x.request);
    out.key(wire::member_of(x.body)).object([&] { wire::write_members(out, x.body); });
  });
  return std::move(out).take();
}

/// Throws wire::bad_json.
uint64_t id_of(const json_token& request) {
  if (!request.is<json_token::object>())
    throw wire::bad_json{R"(a request must be a JSON object, as in {"id": 1, "login": {..}})"};
  wire::json_asker nobody;
  wire::json_context context{nobody};
  return wire::fields{request, context}.get<uint64_t>("id");
}

/// Returns the one member besides `id` that is not null. Throws wire::bad_json.
const json_token& member_of(const json_token& request) {
  const json_token* found = nullptr;
  size_t count = 0;
  for (auto& x : request)
    if (x.name != "id" && !x.is<std::nullptr_t>() && ++count == 1)
      found = &x;
  if (count != 1)
    throw wire::bad_json{
      R"(an object must have an id and one request, as in {"id": 1, "ping": {}})"};
  return *found;
}

/// Finds out whether a text has addresses, which differ from reader to reader.
struct address_probe final : wire::file_addresses {
  explicit address_probe(const file_links& links) : links(links) {}

  std::string of_message(const wire::cursor& at) const override {
    is_needed = true;
    return links.of_message(at);
  }

  std::string of_avatar(std::string_view user, std::string_view avatar) const override {
    is_needed = is_needed || avatar_file(avatar).has_value();
    return links.of_avatar(user, avatar);
  }

  const file_links& links;
  mutable bool is_needed = false;
};

/// The node writes the tickets for a client that speaks JSON.
frame taking_ticket_key(const frame& login) {
  auto request = wire::decode_client(login);
  auto body = request ? std::get_if<wire::login>(&request->body) : nullptr;
  if (body == nullptr)
    return login;
  body->takes_ticket_key = true;
  return wire::encode(*request);
}

} // namespace

void json_stream::add(std::string text) {
  if (said_.empty() || said_.back().is_compressed)
    return said_.push_back({std::move(text)});
  auto& last = said_.back();
  if (std::exchange(last.is_array, true))
    last.payload.pop_back();
  else
    last.payload.insert(0, "[");
  last.payload.append(",").append(text) += ']';
}

bool json_stream::hear(std::string_view text, std::vector<char>& frames) {
  try {
    if (auto ordinary = parse_ordinary_json(text))
      hear_all(*ordinary, frames);
    else
      hear_all(wire::tape_of(wire::parse_requests(text)).front(), frames);
  } catch (const wire::bad_json& wrong) {
    add(text_of(refusal(0, wrong.what())));
  }
  return held_bytes_ <= limits::json_behind_login_bytes;
}

void json_stream::hear_all(const json_token& said, std::vector<char>& frames) {
  if (!said.is<json_token::list>())
    return hear_or_hold(said, frames);
  size_t count = 0;
  for (auto at = said.begin(); at != said.end(); ++at)
    if (++count > most_requests)
      throw wire::bad_json{"a message can have at most 1,024 requests"};
  for (auto& x : said)
    hear_or_hold(x, frames);
}

void json_stream::hear_or_hold(const json_token& x, std::vector<char>& frames) {
  if (!login_ && held_.empty())
    return hear_one(x, frames);
  held_bytes_ += sizeof(std::string) + held_.emplace_back(text_of(x.tree())).size();
}

void json_stream::go_on(std::vector<char>& frames) {
  for (; can_go_on(); held_.pop_front()) {
    held_bytes_ -= sizeof(std::string) + held_.front().size();
    hear_one(wire::tape_of(json::parse(held_.front())).front(), frames);
  }
}

void json_stream::hear_one(const json_token& x, std::vector<char>& frames) {
  uint64_t id = 0;
  try {
    id = id_of(x);
    wire::check_nesting(x);
    auto& fields = member_of(x);
    auto member = fields.name;
    if (!std::exchange(greeted_, true) && member != "hello")
      append(frames, wire::encode(wire::client_frame{own_hello, wire::hello{}}));
    if (auto features = member == "hello" ? fields.member("features") : nullptr)
      is_rich_ = std::ranges::count(features->tree(), json(wire::feature_rich)) != 0;
    auto logs_in = id != 0 && (member == "login" || member == "quiet_login" || member == "act_for");
    ++by_.counter;
    auto number = logs_in ? own_login : id;
    append(frames, member == "login" && fields.is<json_token::object>()
                     ? read_login(number, fields.tree())
                     : wire::read_request(number, member, fields, by_));
    if (logs_in)
      login_ = open_login{id, member != "login"};
  } catch (const std::exception& wrong) {
    add(text_of(refusal(id, wrong.what())));
  }
}

/// Takes `auto_ack` out of the fields. A name or token of another type is refused later.
frame json_stream::read_login(uint64_t number, json fields) {
  auto text = [&fields](const char* name) {
    auto at = fields.find(name);
    return at != fields.end() && at->is_string() ? at->get<std::string>() : std::string{};
  };
  auto_ack_ = fields.contains("auto_ack") && fields["auto_ack"] == true;
  fields.erase("auto_ack");
  user_ = normalize_name(text("name")).value_or("");
  token_ = from_hex(text("token")).value_or("");
  return taking_ticket_key(wire::read_request(number, "login", fields, by_));
}

/// The counters of a device must rise from one connection to the next, so they start at the time.
/// Quiet connections of a user run side by side and must not share a number, so they start
/// anywhere.
void json_stream::end_login(wire::server_frame& answer) {
  auto [id, quiet] = *std::exchange(login_, std::nullopt);
  answer.request = id;
  if (auto let_in = std::get_if<wire::session>(&answer.body)) {
    by_ = {let_in->user, quiet ? random_number() / 2 : static_cast<uint64_t>(let_in->time)};
    if (user_.empty()) // A login with a JSON Web Token may leave it out.
      user_ = let_in->name;
    links_ = {user_, *let_in};
  }
}

void json_stream::write(std::string_view bytes) {
  auto known = pushes_.find(bytes);
  if (known != nullptr && !auto_ack_)
    return add(*known);
  frame copy{bytes};
  auto said = wire::decode_server(copy);
  if (!said || said->request == own_hello)
    return;
  if (auto let_in = std::get_if<wire::session>(&said->body))
    add_ticket_key(*let_in);
  if (login_ && said->request == own_login)
    end_login(*said);
  note(*said);
  if (known != nullptr)
    return add(*known);
  if (std::holds_alternative<wire::watched>(said->body)) {
    address_probe links{links_};
    auto text = text_of(*said, {&links});
    if (!links.is_needed)
      pushes_.add(bytes, text);
    return add(std::move(text));
  }
  auto text = text_of(*said, {&links_, !is_rich_});
  auto message = std::get_if<wire::message>(&said->body);
  auto content = message != nullptr ? std::get_if<wire::content>(&message->body) : nullptr;
  if ((content != nullptr && !content->extra) || std::holds_alternative<wire::viewers>(said->body))
    pushes_.add(bytes, text); // It is the same for all readers.
  if (compresses_ && may_be_compressed(said->body))
    if (auto payload = deflate_message(text))
      return said_.push_back({*std::move(payload), true});
  add(std::move(text));
}

/// An inbox on a node before format 12 sends no key for tickets. Its key follows from the token.
void json_stream::add_ticket_key(wire::session& x) {
  if (!x.token.empty())
    token_ = x.token;
  if (!x.ticket_key.empty() || token_.empty())
    return;
  ticket_key_ = ticket_key_of(hash_token(std::exchange(token_, {})));
  x.ticket_key = ticket_key_;
}

void json_stream::note(const wire::server_frame& x) {
  if (auto message = std::get_if<wire::message>(&x.body); message != nullptr && auto_ack_) {
    auto& upto = pushed_[message->conversation];
    upto = std::max(upto, message->seq);
  }
}

std::vector<json_stream::outgoing> json_stream::take_messages() {
  if (!pushed_.empty() && on_its_way_.empty()) {
    on_its_way_ = std::exchange(pushed_, {});
    pings_ = true;
  }
  return std::exchange(said_, {});
}

void json_stream::acknowledge(std::vector<char>& frames) {
  if (on_its_way_.empty())
    return;
  wire::ack held;
  for (auto& [conversation, seq] : std::exchange(on_its_way_, {}))
    held.cursors.push_back({conversation, seq});
  append(frames, wire::encode(wire::client_frame{0, held}));
  if (!pushed_.empty()) {
    on_its_way_ = std::exchange(pushed_, {});
    pings_ = true;
  }
}

} // namespace parley::core
