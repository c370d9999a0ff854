#pragma once

#include "actors/core/web/api/file_links.hpp"
#include "actors/core/web/api/routes.hpp"
#include "actors/core/web/app_names.hpp"
#include "actors/core/web/http_answer.hpp"
#include "actors/core/web/http_reader.hpp"
#include "actors/core/web/inner_client.hpp"
#include "actors/core/web/web_rules.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// One request over HTTP until it is answered: logs in with its token, asks the session what its
/// route says, and makes the answer of that.
class http_call {
public:
  using heard = inner_client::heard;

  /// `session`: how the log calls it.
  http_call(const http_request& x, destination to, inner_client& node, const web_rules& rules,
            std::string session);
  http_call(const http_call&) = delete; // What follows an answer knows it.
  http_call& operator=(const http_call&) = delete;

  void begin();

  /// The body comes in parts. A stream has no length.
  void expect_body(std::optional<uint64_t> length) noexcept {
    body_length_ = length;
  }

  /// What an operator may have to change about the way by which the request came.
  void set_advice(std::string text) {
    advice_ = std::move(text);
  }

  const std::string& advice() const noexcept {
    return advice_;
  }

  bool wants_part() const noexcept {
    return static_cast<bool>(next_part_);
  }

  void take_part(body_part part) {
    std::exchange(next_part_, nullptr)(std::move(part));
  }

  /// Nothing while it is on its way, and once it was taken.
  std::optional<http_answer> take_answer();

  /// As much of the body as there is, and as the client is likely to read.
  void write_body(std::vector<char>& out);

  /// What was put off for a moment.
  void go_on_later();

  /// Whether it goes on without being told anything.
  bool is_waiting() const noexcept {
    return later_ || (body_left_ != 0 && !asks_more_);
  }

  bool is_done() const noexcept {
    return answered_ && body_left_ == 0;
  }

  /// Whether the rest of the answer cannot be had.
  bool is_broken() const noexcept {
    return broken_;
  }

  bool is_logged_in() const noexcept {
    return by_.self != user_id{};
  }

  /// Returns the code of the answer, if that is a refusal.
  ec refusal() const noexcept {
    return refusal_;
  }

  /// The session ended before it had answered.
  void give_up(ec why);

  // For the handlers of routes.

  const route& way() const noexcept {
    return *to_.way;
  }

  const http_request& asked() const noexcept {
    return asked_;
  }

  const web_rules& rules() const noexcept {
    return rules_;
  }

  /// What the path says, by name. An app's ids and keys are replaced, as in arguments().
  nlohmann::json path_parameters() const;

  /// Returns what a parameter of the path has behind `mark`; empty if it does not begin with it.
  std::string marked_parameter(const std::string& name, std::string_view mark) const;

  /// Returns a text with the app's ids and keys as the client wrote them.
  std::string as_written(std::string_view text) const {
    return names_.as_written(text);
  }

  /// What path, query and body say, by name.
  nlohmann::json& arguments() noexcept {
    return arguments_;
  }

  /// Takes a number out of the arguments; 0 if there is none. Throws wire::bad_json.
  uint64_t take_number(const std::string& name);

  /// Takes a text out of the arguments; empty if there is none. Throws wire::bad_json.
  std::string take_text(const std::string& name);

  /// The user who asks, and the number that stands for the Idempotency-Key.
  const wire::json_asker& by() const noexcept {
    return by_;
  }

  device_id device() const noexcept {
    return device_;
  }

  /// The conversation in the path.
  conversation_id conversation() const;

  /// `then` follows once the token is that of somebody.
  void log_in(std::function<void()> then);

  /// `then` follows if it is not refused, or is so already; a refusal is the answer.
  void ask(std::string_view member, const nlohmann::json& fields, heard then);

  /// The same, but `then` follows in any case.
  void try_to(std::string_view member, const nlohmann::json& fields, heard then);
  void try_to(wire::client_body body, heard then);

  /// Returns a writer that gives files the asker's addresses.
  wire::json_writer writer(std::string_view omitted_flag = {}) const {
    return wire::json_writer{{.addresses = &links_, .omitted_flag = omitted_flag}};
  }

  /// Lets the reply be compressed, if it shows this answer and that is a list or a page.
  void compress_if_page(const wire::server_body& shown);

  /// The answer is what the session said.
  void reply(const wire::server_body& x);
  void reply_as(unsigned status, const wire::server_body& x);
  void reply(unsigned status, const nlohmann::json& value = nullptr);
  void reply_json(unsigned status, wire::json_writer&& body);
  void reply(http_answer x);

  /// The body comes behind: `more` follows whenever there is room for some.
  void reply(http_answer head, std::function<void()> more);
  void add_body(std::string_view part);
  void break_off() noexcept {
    broken_ = true;
  }

  std::optional<uint64_t> body_length() const noexcept {
    return body_length_;
  }

  /// `then` follows with the next part of the body.
  void next_part(std::function<void(body_part)> then) {
    next_part_ = std::move(then);
  }

  /// `then` follows in a moment.
  void later(std::function<void()> then) {
    later_ = std::move(then);
  }
  void refuse(ec code, std::string_view text = {});
  void refuse(const wire::error& why, const nlohmann::json& more = nullptr);
  void refuse(unsigned status, const wire::error& why, const nlohmann::json& more);

  void add_field(std::string_view name, std::string value) {
    fields_.emplace_back(name, std::move(value));
  }

private:
  std::string unsupported_body() const;
  void read_arguments();
  void name_request(std::string_view secret);
  void resolve_names(const std::function<void()>& then);
  void resolve_outsider(const std::function<void()>& then);
  void act_as_asked(const std::function<void()>& then);
  void handle();

  http_request asked_;
  destination to_;
  inner_client& node_;
  const web_rules& rules_;
  std::string session_;
  nlohmann::json arguments_ = nlohmann::json::object();
  wire::json_asker by_;
  device_id device_;
  std::string advice_;
  std::string user_; ///< Who logs in.
  app_names names_;
  file_links links_;
  std::vector<std::pair<std::string_view, std::string>> fields_;
  std::optional<http_answer> answer_;
  ec refusal_ = ec::none;
  bool answered_ = false;
  bool compresses_ = false;

  // Bodies that come in parts.
  std::optional<uint64_t> body_length_;
  std::function<void(body_part)> next_part_;
  std::function<void()> later_;
  std::function<void()> more_;
  std::string body_;       ///< What is to be written of the answer's.
  uint64_t body_left_ = 0; ///< Of all of it.
  bool asks_more_ = false;
  bool broken_ = false;
};

} // namespace parley::core
