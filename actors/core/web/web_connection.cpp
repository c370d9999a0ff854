#include "actors/core/web/web_connection.hpp"

#include "actors/core/web/compression.hpp"
#include "schema/identity.hpp"
#include "schema/limits/http.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace parley::core {

namespace {

/// In the order in which they are preferred.
constexpr std::array<std::pair<std::string_view, websocket_kind>, 2> subprotocols{
  {{"parley.capnp.1", websocket_kind::binary}, {"parley.json.1", websocket_kind::text}}};

constexpr std::string_view stream_route = "stream";

/// Of a goodbye: docs/reference/errors.md has the numbers of errors.
constexpr uint16_t first_own_code = 4000;

// RFC 6455, 7.4.1.
constexpr uint16_t code_no_text = 1007;
constexpr uint16_t code_too_big = 1009;

/// 16 bytes in base64.
bool is_key(std::string_view x) {
  auto is_digit = [](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '+'
           || c == '/';
  };
  return x.size() == 24 && x.ends_with("==") && std::all_of(x.begin(), x.end() - 2, is_digit);
}

/// What keeps a request from beginning a stream; nothing if all is there.
std::optional<http_answer> refuse_stream(const http_request& x) {
  constexpr auto refuse = &http_answer::problem;
  if (x.method != "GET" || !x.lists("connection", "upgrade") || !x.lists("upgrade", "websocket")) {
    auto result = refuse(426, "malformed", "this path requires a WebSocket upgrade");
    result.fields.emplace_back("Upgrade", "websocket");
    result.fields.emplace_back("Connection", "Upgrade");
    return result;
  }
  if (x.field("sec-websocket-version") != "13") {
    auto result = refuse(426, "version", "Sec-WebSocket-Version is 13");
    result.fields.emplace_back("Sec-WebSocket-Version", "13");
    return result;
  }
  if (!is_key(x.field("sec-websocket-key").value_or("")))
    return refuse(400, "malformed", "Sec-WebSocket-Key must be 16 bytes in base64");
  auto known = std::any_of(subprotocols.begin(), subprotocols.end(), [&x](const auto& y) {
    return x.lists("sec-websocket-protocol", y.first);
  });
  if (x.field("sec-websocket-protocol") && !known)
    return refuse(400, "unsupported", "the subprotocol must be parley.capnp.1 or parley.json.1");
  return std::nullopt;
}

} // namespace

web_connection::web_connection(const web_rules& rules, web_commons& shared, std::string peer,
                               std::string session, time now)
    : rules_(rules), shared_(shared), client_(peer),
      requests_(
        std::make_unique<http_service>(rules, std::move(peer), std::move(session), now, answered_)),
      heard_at_(now), told_at_(now), pinged_at_(now) {
  // nop
}

bool web_connection::receive(std::string_view arrived, time now, std::vector<char>& frames,
                             std::vector<char>& out) {
  heard_at_ = now;
  inflated_ = 0;
  if (ended_)
    return true; // What is said after a goodbye is thrown away.
  if (stream_)
    ended_ = !hear(arrived, frames, out);
  else
    requests_->feed(arrived, now);
  return !ended_ && go_on(now, frames, out);
}

bool web_connection::go_on(time now, std::vector<char>& frames, std::vector<char>& out) {
  if (json_ && !ended_) {
    json_->go_on(frames);
    ended_ = !hear_messages(frames, out);
  }
  if (!requests_ || ended_)
    return !ended_;
  ended_ = !serve(now, frames, out);
  return !ended_;
}

bool web_connection::serve(time now, std::vector<char>& frames, std::vector<char>& out) {
  auto goes_on = requests_->go_on(now, out);
  client_ = requests_->client();
  changed_client_ |= requests_->changed_client();
  if (auto advice = requests_->take_advice(); !advice.empty())
    advice_ = std::move(advice);
  auto asked = requests_->take_frames();
  frames.insert(frames.end(), asked.begin(), asked.end());
  auto upgrade = requests_->take_upgrade();
  if (!upgrade)
    return goes_on;
  if (!begin_stream(*upgrade, out))
    return upgrade->goes_on && serve(now, frames, out);
  auto behind = requests_->take_rest();
  requests_.reset();
  return hear(behind, frames, out);
}

/// False if it was refused.
bool web_connection::begin_stream(const http_request& x, std::vector<char>& out) {
  if (auto refusal = refuse_stream(x)) {
    if (x.method == "HEAD")
      refusal->drop_body();
    refusal->append_to(out, x.goes_on);
    answered_.push_back({stream_route, refusal->status});
    return false;
  }
  http_answer begins{101,
                     {{"Upgrade", "websocket"},
                      {"Connection", "Upgrade"},
                      {"Sec-WebSocket-Accept", websocket_accept(*x.field("sec-websocket-key"))}}};
  auto kind = websocket_kind::undecided;
  for (auto& [name, spoken] : subprotocols)
    if (kind == websocket_kind::undecided && x.lists("sec-websocket-protocol", name)) {
      begins.fields.emplace_back("Sec-WebSocket-Protocol", name);
      kind = spoken;
    }
  auto compresses = kind == websocket_kind::text && rules_.compresses && offers_deflate(x);
  if (compresses)
    begins.fields.emplace_back("Sec-WebSocket-Extensions", deflate_terms);
  begins.append_to(out, true);
  answered_.push_back({stream_route, begins.status});
  stream_.emplace(shared_.parsers, kind);
  if (kind == websocket_kind::text) // The node may say goodbye before the client has spoken.
    json_ = std::make_unique<json_stream>(shared_.pushes, compresses);
  return true;
}

// -- streams ------------------------------------------------------------------------------------

bool web_connection::hear(std::string_view arrived, std::vector<char>& frames,
                          std::vector<char>& out) {
  if (stream_->kind() == websocket_kind::binary)
    return stream_->open(arrived, frames, out);
  std::vector<char> said;
  auto goes_on =
    stream_->open(arrived, said, out, json_ && json_->compresses() ? &messages_ : nullptr);
  if (stream_->kind() == websocket_kind::binary) { // The first message has decided.
    frames.insert(frames.end(), said.begin(), said.end());
    return goes_on;
  }
  std::vector<char> unsent; // Messages before a goodbye count, but nothing is sent behind it.
  auto& answers = goes_on ? out : unsent;
  return hear_text({said.data(), said.size()}, frames, answers) && hear_messages(frames, answers)
         && goes_on;
}

/// A few bytes may inflate to many, so the rest waits once a turn has had enough of them.
bool web_connection::hear_messages(std::vector<char>& frames, std::vector<char>& out) {
  for (; !messages_.empty() && inflated_ < limits::inflated_bytes_at_once; messages_.pop_front()) {
    auto& [payload, is_compressed, is_whole] = messages_.front();
    if (payload.size() > json_->longest_text())
      return refuse_length(out);
    if (!is_whole)
      break;
    auto text = is_compressed ? inflate_message(std::move(payload), json_->longest_text())
                              : std::optional{std::move(payload)};
    if (!text) {
      stream_->close(code_no_text, "the compressed message is broken", out);
      return false;
    }
    if (text->size() > json_->longest_text())
      return refuse_length(out);
    inflated_ += is_compressed ? text->size() : 0;
    *text += '\0';
    if (!hear_text(*text, frames, out))
      return false;
  }
  return true;
}

/// Returns false, for the connection ends.
bool web_connection::refuse_length(std::vector<char>& out) {
  auto most = std::to_string(json_->longest_text());
  stream_->close(code_too_big, "a message must be at most " + most + " bytes", out);
  return false;
}

bool web_connection::hear_text(std::string_view said, std::vector<char>& frames,
                               std::vector<char>& out) {
  if (!json_ && !said.empty())
    json_ = std::make_unique<json_stream>(shared_.pushes);
  if (json_ && stream_->take_pong())
    json_->acknowledge(frames);
  while (!said.empty()) {
    auto end = said.find('\0');
    text_ += said.substr(0, end);
    if (text_.size() > json_->longest_text())
      return refuse_length(out);
    if (end == std::string_view::npos)
      break;
    said.remove_prefix(end + 1);
    auto text = std::exchange(text_, {});
    if (!is_utf8(text)) {
      stream_->close(code_no_text, "a text message must be valid UTF-8", out);
      return false;
    }
    if (!json_->hear(text, frames)) {
      auto most = std::to_string(limits::json_behind_login_bytes);
      stream_->close(code_too_big, "up to " + most + " bytes may wait for a login", out);
      return false;
    }
  }
  return true;
}

void web_connection::write(std::string_view frame) {
  if (requests_)
    requests_->hear(frame);
  else if (json_)
    json_->write(frame);
  else
    plain_ += frame;
}

void web_connection::flush(time now, std::vector<char>& out) {
  if (!stream_ || ended_)
    return std::string{}.swap(plain_);
  auto before = out.size();
  if (!json_)
    stream_->seal(std::exchange(plain_, {}), out);
  else
    for (auto& x : json_->take_messages())
      x.is_compressed ? stream_->seal_compressed(x.payload, out) : stream_->seal(x.payload, out);
  if (out.size() == before)
    return;
  told_at_ = now;
  if (json_ && json_->wants_ping())
    stream_->ping(out, true);
}

bool web_connection::step(time now, std::vector<char>& out) {
  if (ended_)
    return true;
  if (requests_) {
    requests_->step();
    return !requests_->is_late(now, heard_at_);
  }
  if (json_)
    json_->step(now);
  if (out.size() < limits::web_unread_bytes) // A client that does not read gets no further turn.
    inflated_ = 0;
  if (now >= std::max(std::min(heard_at_, told_at_), pinged_at_) + limits::web_ping_after) {
    stream_->ping(out);
    pinged_at_ = now;
  }
  return true;
}

void web_connection::close(ec why, std::vector<char>& out) {
  if (stream_ && !std::exchange(ended_, true))
    stream_->close(static_cast<uint16_t>(first_own_code + static_cast<int>(why)), name_of(why),
                   out);
}

} // namespace parley::core
