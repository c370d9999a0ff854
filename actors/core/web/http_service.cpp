#include "actors/core/web/http_service.hpp"

#include "schema/limits/files.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

namespace {

constexpr std::string_view stream_path = "/v1/stream";

} // namespace

http_service::http_service(const web_rules& rules, std::string peer, std::string session, time now,
                           std::vector<http_outcome>& answered)
    : rules_(rules), answered_(answered), peer_(std::move(peer)), client_(peer_),
      session_(std::move(session)), asked_at_(now) {
  // nop
}

bool http_service::may_read() const noexcept {
  return requests_.has_space();
}

bool http_service::is_late(time now, time heard_at) const {
  if (call_)
    return call_->wants_part() && now >= heard_at + limits::web_body_pause;
  if (requests_.waits())
    return now >= asked_at_ + limits::web_request_within;
  auto patience = rules_.trusts(peer_) ? limits::web_proxy_idle : limits::web_idle;
  return now >= heard_at + patience;
}

bool http_service::go_on(time now, std::vector<char>& out) {
  now_ = now;
  for (;;) {
    if (call_ && !work(out))
      return false;
    if (call_ || upgrade_)
      return true;
    if (!requests_.waits())
      asked_at_ = now;
    unread_ = requests_.waits() && out.size() > limits::anonymous_unread_bytes;
    if (unread_)
      return true; // Who asks on and on, and does not read, fills no memory.
    auto next = begin(out);
    if (next != progress::made)
      return next == progress::none;
    asked_at_ = now; // What has arrived of the next request.
  }
}

/// The next request, if it is there.
http_service::progress http_service::begin(std::vector<char>& out) {
  auto header = requests_.header();
  head_only_ = header != nullptr && header->method == "HEAD";
  origin_.clear();
  route_ = {};
  if (header == nullptr)
    return wait_or_refuse(out);
  goes_on_ = header->goes_on;
  if (!admits(*header, out))
    return progress::ended;
  if (header->path() == stream_path) {
    upgrade_ = requests_.next();
    return upgrade_ ? progress::made : wait_or_refuse(out);
  }
  auto to = find_route(header->method, header->path());
  if (header->method == "OPTIONS" || to.way == nullptr) {
    auto whole = requests_.next();
    if (!whole)
      return wait_or_refuse(out);
    return show_methods(*whole, to, out) ? progress::made : progress::ended;
  }
  route_ = to.way->name;
  auto in_parts = to.way->body == "*";
  if (header->lists("expect", "100-continue") && !std::exchange(continued_, true)) {
    constexpr std::string_view go = "HTTP/1.1 100 Continue\r\n\r\n";
    out.insert(out.end(), go.begin(), go.end());
  }
  auto length = requests_.length();
  auto request =
    in_parts ? std::optional{requests_.begin_parts()} : requests_.next(to.way->max_body_bytes);
  if (!request)
    return wait_or_refuse(out);
  continued_ = false;
  called_at_ = now_;
  call_ = std::make_unique<http_call>(*request, std::move(to), node_, rules_, session_);
  call_->set_advice(rules_.advise_on_proxy(*request, peer_));
  if (in_parts)
    call_->expect_body(length);
  call_->begin();
  return progress::made;
}

/// More has to arrive, or what has arrived is wrong.
http_service::progress http_service::wait_or_refuse(std::vector<char>& out) {
  auto& wrong = requests_.refusal();
  if (wrong.status == 0)
    return progress::none;
  refuse(wrong.status, ec::malformed, wrong.text, out);
  return progress::ended;
}

/// Who asks, for which host, and from what page. False if the connection ends with the refusal.
bool http_service::admits(const http_request& x, std::vector<char>& out) {
  auto advise = [&](unsigned status, const std::string& why) {
    advice_ = why;
    return refuse(status, ec::forbidden, why, out);
  };
  if (auto advice = rules_.advise_on_proxy(x, peer_);
      !advice.empty() && !std::exchange(advised_, true))
    advice_ = std::move(advice);
  if (auto client = rules_.client_of(x, peer_); client != client_) {
    client_ = std::move(client);
    changed_client_ = true;
    node_.begin_again();
  }
  if (auto why = rules_.refuse_host(x.field("host").value_or("")); !why.empty())
    return advise(421, why);
  if (x.path() == library_path || x.path() == sealed_library_path || is_chat_asset(x.path())) {
    origin_ = "*";
    return true;
  }
  if (auto why = rules_.refuse_origin(x, rules_.trusts(peer_)); !why.empty())
    return advise(403, why);
  origin_ = x.field("origin").value_or("");
  return true;
}

/// Ends the connection: what stands behind the request need not be read.
bool http_service::refuse(unsigned status, ec code, std::string_view text, std::vector<char>& out) {
  goes_on_ = false;
  return answer(http_answer::problem(status, name_of(code), text), out);
}

/// What may be done with a path: asked for by browsers before they let a page do it, or said to who
/// tried something else.
bool http_service::show_methods(const http_request& x, const destination& to,
                                std::vector<char>& out) {
  auto methods = to.way != nullptr ? std::string{to.way->method} : to.methods;
  if (x.method == "OPTIONS" && !methods.empty())
    return answer(
      {204,
       {{"Access-Control-Allow-Methods", methods},
        {"Access-Control-Allow-Headers",
         "Authorization, Content-Type, Idempotency-Key, If-None-Match, If-Range, Parley-As, Parley-Tenant, "
         "Range"},
        {"Access-Control-Max-Age", "86400"}}},
      out);
  auto result =
    methods.empty()
      ? http_answer::problem(404, "unsupported", to.mistake.empty() ? "no such path" : to.mistake)
      : http_answer::problem(405, "unsupported",
                             "this path takes " + methods + ", not " + x.method);
  if (!methods.empty())
    result.fields.emplace_back("Allow", methods);
  return answer(std::move(result), out);
}

bool http_service::answer(http_answer x, std::vector<char>& out) {
  if (!origin_.empty()) {
    x.fields.emplace_back("Access-Control-Allow-Origin", origin_);
    x.fields.emplace_back("Access-Control-Expose-Headers",
                          "Content-Range, ETag, Idempotency-Key, Idempotent-Replayed, "
                          "Parley-Request, Retry-After");
  }
  // Also without an Origin: a browser would give the answer for an <img> to fetch() as well.
  x.fields.emplace_back("Vary", "Origin");
  // Caches go by the URL, which names another thing for each user, and they outlast a logout.
  if (std::ranges::none_of(x.fields, [](auto& y) { return y.first == "Cache-Control"; }))
    x.fields.emplace_back("Cache-Control", "no-store");
  if (head_only_)
    x.drop_body();
  goes_on_ = goes_on_ && !ends_;
  x.append_to(out, goes_on_);
  answered_.push_back(outcome_of(x.status));
  return goes_on_;
}

http_outcome http_service::outcome_of(unsigned status) const {
  if (!call_)
    return {route_.empty() ? "none" : route_, status};
  auto& way = call_->way();
  return {route_,
          status,
          now_ - called_at_,
          node_.number(),
          call_->refusal(),
          call_->is_logged_in(),
          way.body == "*" || way.member == "pull"};
}

/// False if the connection ends.
bool http_service::work(std::vector<char>& out) {
  if (node_.ending() != ec::none)
    call_->give_up(node_.ending());
  while (call_->wants_part() && node_.ending() == ec::none) {
    auto part = call_->way().body_is_text ? requests_.next_arrived(limits::text_bytes)
                                          : requests_.next_part(limits::file_piece_bytes);
    if (!part)
      return wait_or_refuse(out) == progress::none;
    call_->take_part(*std::move(part));
  }
  if (auto made = call_->take_answer()) {
    if (requests_.has_parts_left())
      goes_on_ = false; // Of a body that nobody wants.
    answer(*std::move(made), out);
  }
  call_->write_body(out);
  if (call_->is_broken())
    return false;
  if (!call_->is_done())
    return true;
  node_.forget_all();
  call_.reset();
  return goes_on_;
}

} // namespace parley::core
