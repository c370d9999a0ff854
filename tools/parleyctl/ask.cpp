#include "tools/parleyctl/ask.hpp"

#include "schema/admin/admin_scope.hpp"
#include "schema/limits/requests.hpp"
#include "tools/client/connection.hpp"
#include "tools/client/secret_file.hpp"

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <optional>
#include <utility>

#include <unistd.h>

namespace parley::ctl {

namespace {

constexpr uint64_t greeting = 1;

std::string explain(const admin::error& x) {
  std::string text{x.text};
  if (x.code == ec::unsupported && x.text == text_of(ec::unsupported))
    text += ": it is older than this parleyctl";
  if (x.code == ec::version)
    text += "; this parleyctl speaks version " + std::to_string(admin::protocol_version)
            + " of the admin protocol: is that the admin port?";
  return text;
}

admin::request_body for_nodes(const std::vector<node_id>& nodes, const admin::request_body& what) {
  return admin::at_nodes{nodes, admin::encode(admin::request{1, what}), nodes.empty()};
}

} // namespace

class admin_connection::conversation final : private client::connection::owner {
public:
  conversation(const options& how, std::string_view key) : how_(how), key_(key) {
    owner& self = *this;
    connection_ = std::make_shared<client::connection>(context_, self, how_.trust);
    connection_->accept_frames_up_to(limits::session_queue_bytes);
    connection_->open(how_.node);
  }

  ~conversation() {
    connection_->close();
  }

  answer ask_where_told(const admin::request_body& what) {
    if (!how_.at)
      return ask(what);
    auto said = ask(for_nodes(*how_.at, what));
    auto answers = std::get_if<admin::node_answers>(&said.body);
    if (how_.at->empty() || answers == nullptr || answers->items.size() != 1)
      return said;
    auto bytes = answers->items.front().reply;
    auto body = admin::decode_reply(bytes).value_or(admin::reply{}).body;
    if (auto error = std::get_if<admin::error>(&body))
      return {failed, how_.node_text + ": " + explain(*error), {}, {}, error->code};
    return {done, {}, bytes, std::move(body)};
  }

  answer ask_all(const admin::request_body& what) {
    if (how_.at || is_older_)
      return ask_where_told(what);
    auto said = ask(for_nodes({}, what));
    is_older_ = said.code == ec::unsupported;
    if (!is_older_)
      return said;
    result_.reset(); // That refusal leaves the connection open.
    return ask(what);
  }

  void hang_up() {
    context_.stop();
  }

private:
  answer ask(const admin::request_body& what) {
    question_ = &what;
    ++number_;
    if (greeted_)
      say(number_, what);
    auto limit = std::chrono::duration<double>{how_.timeout} + admin::delay_of(what);
    auto until = std::chrono::steady_clock::now()
                 + std::chrono::ceil<std::chrono::steady_clock::duration>(limit);
    while (!result_ && context_.run_one_until(until) != 0)
      continue;
    char seconds[32];
    std::snprintf(seconds, sizeof seconds, "%g s", how_.timeout);
    if (!result_)
      give(no_answer, std::string{"no answer within "} + seconds);
    if (result_->status != done)
      return *result_; // It stays so.
    return *std::exchange(result_, std::nullopt);
  }

  void on_connected() override {
    connected_ = true;
    say(greeting, admin::hello{admin::protocol_version, "parleyctl", key_});
  }

  void on_frame(std::string_view bytes) override {
    frame kept{bytes};
    auto x = admin::decode_reply(kept);
    if (!x)
      return give(failed, "the node's response is invalid");
    if (auto error = std::get_if<admin::error>(&x->body))
      return give(failed, explain(*error), error->code);
    if (x->number == greeting && std::holds_alternative<admin::welcome>(x->body)) {
      greeted_ = true;
      return say(number_, *question_);
    }
    if (x->number != number_ || std::holds_alternative<admin::unknown>(x->body))
      return give(failed, "the answer is unknown to this parleyctl");
    if (!result_)
      result_ = answer{done, {}, std::move(kept), std::move(x->body)};
  }

  void on_disconnected(const std::string& why) override {
    auto may_want_tls = connected_ && !greeted_ && !how_.trust;
    give(connected_ ? failed : no_answer,
         why + (may_want_tls ? "; a node with --admin-cert needs --admin-tls or --admin-ca" : ""));
  }

  void say(uint64_t number, const admin::request_body& what) {
    connection_->write(admin::encode(admin::request{number, what}));
    connection_->flush();
  }

  void give(exit_status status, const std::string& why, ec code = ec::none) {
    if (!result_)
      result_ = answer{status, how_.node_text + ": " + why, {}, {}, code};
  }

  const options& how_;
  std::string_view key_;
  asio::io_context context_{1};
  std::shared_ptr<client::connection> connection_;
  bool connected_ = false;
  bool greeted_ = false;
  bool is_older_ = false; ///< The node cannot ask other nodes.
  const admin::request_body* question_ = nullptr;
  uint64_t number_ = greeting; ///< Of the last question.
  std::optional<answer> result_;
};

status read_admin_key(const options& how, std::string& out) {
  if (::access(how.key_file.c_str(), R_OK) != 0)
    return {ec::forbidden, "cannot read the key in " + how.key_file.string() + ": "
                             + std::strerror(errno) + " (--key-file)"};
  auto key = client::read_token(how.key_file);
  if (!key)
    return {ec::malformed, how.key_file.string() + " holds no key"};
  out = *std::move(key);
  return {};
}

admin_connection::admin_connection(const options& how, std::string_view key)
    : talk_(std::make_unique<conversation>(how, key)) {
  // nop
}

admin_connection::~admin_connection() = default;

answer admin_connection::ask(const admin::request_body& what) {
  return talk_->ask_where_told(what);
}

answer admin_connection::ask_all(const admin::request_body& what) {
  return talk_->ask_all(what);
}

void admin_connection::hang_up() {
  talk_->hang_up();
}

} // namespace parley::ctl
