#include "actors/core/session/session.hpp"

#include "actors/core/access/authorize.hpp"
#include "actors/core/access/forbidden.hpp"
#include "actors/core/access/name_probing.hpp"
#include "actors/core/session/app_fields.hpp"
#include "actors/core/session/keyed_rooms.hpp"
#include "actors/core/session/request_check.hpp"
#include "actors/core/session/requests.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/growing.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/policy.hpp"
#include "schema/limits/watchers.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>

namespace parley::core {

namespace {

/// Of an answer.
ec outcome_of(const frame& answer) {
  auto decoded = wire::decode_server(answer);
  auto error = decoded ? std::get_if<wire::error>(&decoded->body) : nullptr;
  return error != nullptr ? error->code : ec::none;
}

/// Whether who asks is somebody else from its answer on.
bool logs_in(const wire::client_body& x) {
  return wire::is_any<wire::login, wire::quiet_login, wire::ticket_login, wire::act_for>(x);
}

/// One HTTP request makes several of these, and an `ack` is nobody's wish.
bool is_counted_for_tenant(const wire::client_body& x) {
  return !logs_in(x) && !wire::is_any<wire::ack, wire::resolve>(x);
}

consteval const feature_row* feature_named(std::string_view name) {
  return &*std::ranges::find(features, name, &feature_row::name);
}

std::vector<std::string_view> features_of(const session_commons& node) {
  std::vector<std::string_view> result;
  result.reserve(features.size());
  auto format = node.agreed_format.load();
  for (auto& x : features) {
    auto is_off = (&x == feature_named(wire::feature_search) && !node.has_search())
                  || (&x == feature_named(wire::feature_sealing) && !node.sealing)
                  || (&x == feature_named(wire::feature_notices) && !node.notices);
    if (!is_off && x.format <= format)
      result.push_back(x.name);
  }
  return result;
}

const origin anonymous_caller{};

bool is_pending_change(const frame& answer) {
  auto decoded = wire::decode_server(answer);
  auto change = decoded ? std::get_if<wire::change>(&decoded->body) : nullptr;
  return change != nullptr && change->pending;
}

} // namespace

session::session(session_commons& node, session_host& host, session_id id,
                 address_limits::entry* from)
    : node_(node), host_(host), welcome_here_(from != nullptr),
      who_(std::make_shared<const origin>(origin{id, {}, {}, {}, {}})), credit_(node),
      attempts_(node, from), rights_version_(node.rights_version), opened_at_(host.now()),
      heard_at_(opened_at_) {
  // nop
}

// -- input ------------------------------------------------------------------------

void session::receive(std::string_view bytes) {
  if (phase_ == phase::closing || !welcome_here_)
    return;
  heard_at_ = host_.now();
  pinged_ = false;
  input_.feed(bytes);
  work_through();
  node_.meters.add(counted::read_bytes, bytes.size());
  node_.meters.took(stage::decode, host_.now() - heard_at_);
}

/// Clients that ask and do not read would have the answers fill the node's memory.
bool session::leaves_unread() const {
  auto most = phase_ == phase::logged_in ? limits::unread_bytes : limits::anonymous_unread_bytes;
  return host_.unread() > most;
}

void session::go_on_reading() {
  if (reads_ || leaves_unread())
    return;
  reads_ = true;
  host_.read(true);
  work_through();
}

void session::work_through() {
  size_t count = 0;
  while (phase_ != phase::closing && reads_) {
    if (leaves_unread()) {
      reads_ = false;
      host_.read(false);
      break;
    }
    auto bytes = phase_ == phase::logging_in ? std::nullopt : input_.next();
    if (!bytes)
      break;
    ++count;
    // Sends without regard to credit are refused before they cost anything, for else the refusals
    // of an overloaded node keep it from its work.
    auto beyond =
      phase_ == phase::logged_in && credit_.used_up() ? wire::peek_send(*bytes) : std::nullopt;
    if (beyond) {
      refuse(*beyond, ec::no_credit);
      continue;
    }
    auto decoded = wire::decode_client(*bytes);
    if (!decoded) {
      break_off(ec::malformed);
      break;
    }
    take({decoded->request, std::move(decoded->body), *std::move(bytes)});
  }
  node_.meters.add(counted::requests, count);
  if (phase_ != phase::closing && input_.error() != ec::none)
    break_off(input_.error());
  if (phase_ == phase::logging_in && input_.buffered() > limits::anonymous_frame_bytes)
    break_off(ec::too_large);
  send_out();
}

void session::take(request&& x) {
  if (auto greeting = std::get_if<wire::hello>(&x.body)) {
    if (auto wrong = check_request(x.body); wrong != ec::none) {
      refuse(x.number, wrong.code, wrong.text);
      return say_goodbye(wrong.code, false);
    }
    if (!node_.incarnation.load()) {
      refuse(x.number, ec::retry, "this node has not joined its cluster yet");
      return say_goodbye(ec::retry, true);
    }
    if (phase_ == phase::fresh)
      phase_ = phase::greeted;
    auto name = normalize_name(greeting->user);
    user_ = name ? user_of(*name) : user_id{};
    return welcome(x.number);
  }
  if (phase_ == phase::fresh) {
    refuse(x.number, ec::hello_first);
    return say_goodbye(ec::hello_first, false);
  }
  if (std::holds_alternative<wire::ping>(x.body))
    return answer(x.number, wire::pong{});
  if (std::holds_alternative<wire::pong>(x.body))
    return;
  host_.trace_request(x);
  if (!who_->tenant.empty() && is_counted_for_tenant(x.body)
      && ++unreported_ == limits::requests_per_report)
    report_traffic();
  if (auto wrong = check(x); wrong != ec::none)
    return refuse(x.number, wrong.code, wrong.text);
  if (node_.agreed_format < record::format_version)
    if (auto code = node_.refusal_for(format_of(x.body)); code != ec::none)
      return refuse(x.number, code);
  if (enter_again(x) || (uses_app_ids(x.body) && !take_app_ids(x)))
    return;
  attempts_.watch(*who_, x);
  if (auto code = attempts_.admit(*who_, x.body, heard_at_); code != ec::none)
    return refuse(x.number, code);
  if (who_->is_trusted() && !log_read(x.body))
    return refuse(x.number, ec::overloaded);
  if (auto watch = std::get_if<wire::unwatch>(&x.body)) {
    if (watches_)
      watches_->end(watch->conversation);
    return answer(x.number, wire::done{});
  }
  route(std::move(x));
}

void session::end_watches() {
  if (watches_)
    watches_->end_all();
}

void session::report_traffic() {
  if (auto count = std::exchange(unreported_, 0); count != 0)
    node_.meters.tenants.add(who_->tenant, count, 0, heard_at_);
}

/// Returns false if the request needs a line in the log of reads, and that takes none now.
bool session::log_read(const wire::client_body& x) {
  auto line = read_in(*who_, x);
  return !line || node_.logged_reads.log(*line, heard_at_);
}

void session::welcome(uint64_t number) {
  addresses_told_ = host_.client_addresses_changed();
  auto addresses = host_.other_client_addresses(user_);
  auto home = host_.home_of(user_);
  auto deployment = node_.deployment.load();
  auto incarnation = node_.incarnation.load()->id_bytes();
  answer(number, wire::welcome{wire::protocol_version,
                               "parleyd",
                               limits::frame_bytes,
                               limits::text_bytes,
                               limits::credit_sends,
                               limits::credit_bytes,
                               limits::ping_after.count(),
                               {addresses.begin(), addresses.end()},
                               home,
                               features_of(node_),
                               deployment ? *deployment : std::string_view{},
                               incarnation});
}

complaint session::check(const request& x) const {
  if (std::holds_alternative<wire::unknown>(x.body))
    return ec::unsupported;
  if (auto wrong = authorize(phase_ == phase::logged_in ? *who_ : anonymous_caller, x.body);
      wrong != ec::none)
    return wrong;
  if (std::holds_alternative<wire::register_account>(x.body) && !node_.registrations)
    return forbidden("registration is turned off, because this node has --confine or takes JWTs",
                     "the app must create the account");
  if (x.number == 0 && !std::holds_alternative<wire::ack>(x.body))
    return {ec::malformed, "a request needs an id other than 0"};
  if (!wire::is_any<wire::register_account, wire::set_profile>(x.body))
    return check_request(x.body);
  auto wrong = check_request(x.body);
  return wrong != ec::none ? wrong : check_reserved(x.body);
}

complaint session::check_wide(const wire::client_body& x) const {
  if (auto search = std::get_if<wire::search_all>(&x); search && !search->text.empty()) {
    if (!node_.has_search())
      return {ec::unsupported, std::string{search_is_off}};
    if (search->prefix && !node_.search_prefixes)
      return {ec::unsupported, std::string{prefixes_are_off}};
  }
  return wide_.size() < limits::wide_requests_open ? ec::none : ec::no_credit;
}

complaint session::check_reserved(const wire::client_body& x) const {
  auto& reserved = node_.reserved_names;
  if (auto account = std::get_if<wire::register_account>(&x)) {
    auto name = *normalize_name(account->name);
    return reserved.has(name) || is_derived_name(name) ? ec::name_taken : ec::none;
  }
  auto profile = std::get_if<wire::set_profile>(&x);
  if (profile != nullptr && reserved.sounds_official(profile->display_name.value_or(""))
      && !who_->is_service() && !reserved.has(who_->name))
    return {ec::bad_text, "this display name resembles a reserved name; choose another"};
  return ec::none;
}

/// Whether the client was let in a moment ago, with the same token.
bool session::enter_again(const request& x) {
  auto login = std::get_if<wire::quiet_login>(&x.body);
  if (login == nullptr || login->token.empty())
    return false;
  auto name = *normalize_name(login->name);
  trusted_as_ = trusted_logins::key_of(name, login->token) + std::string{login->tenant};
  trusted_request_ = x.number;
  trusted_asked_at_ = heard_at_;
  if (auto known = node_.trusted_logins.find(trusted_as_, heard_at_)) {
    enter_as(x.number, *std::move(known), heard_at_);
    return true;
  }
  return !host_.has_leader(shard_of(user_of(name))) && enter_unconfirmed(x.number);
}

/// Lets a service in whose shard cannot confirm its key. A socket would keep that login beyond the
/// key's time, so only HTTP requests get it.
bool session::enter_unconfirmed(uint64_t number) {
  if (number != trusted_request_ || !host_.speaks_http())
    return false;
  auto now = host_.now();
  auto known = node_.trusted_logins.find_unexpired(trusted_as_, now);
  if (!known)
    return false;
  note(number, ec::retry); // The audit log gets no line for it.
  enter_as(number, *std::move(known), now);
  return true;
}

void session::enter_as(uint64_t number, trusted_logins::login known, time now) {
  trusted_request_ = 0;
  known.who.session = who_->session;
  if (known.who.lasts.count() != 0)
    known.who.lasts -= now - known.at;
  become(std::make_shared<const origin>(std::move(known.who)));
  answer(number,
         wire::session{
           who_->user, who_->device, {}, known.told + (now - known.at).count(), known.ticket_key});
}

/// What is proved holds for the server that the client sees, and for no other that passes the
/// question on.
void session::bind_to_certificate(request& x) const {
  auto asked = std::get<wire::prove>(x.body);
  auto certificate = node_.certificate.load();
  auto bound = bound_challenge(asked.challenge, certificate ? *certificate : "");
  asked.challenge = bound;
  replace_body(x, asked);
}

/// Other nodes get the bytes of a request, and its body points into them.
void session::replace_body(request& x, const wire::client_body& body) {
  x.bytes = wire::encode(wire::client_frame{x.number, body});
  x.body = std::move(wire::decode_client(x.bytes)->body);
}

void session::route(request&& x) {
  if (!awaiting_.empty() && logs_in(x.body)) // What waits must not become another user's request.
    return refuse(x.number, ec::retry);
  if (std::holds_alternative<wire::prove>(x.body))
    bind_to_certificate(x);
  if (logs_in(x.body) && !std::holds_alternative<wire::act_for>(x.body)) {
    report_traffic();
    end_watches();
    who_ = std::make_shared<const origin>(origin{.session = who_->session,
                                                 .address = std::string{attempts_.address()},
                                                 .tenant = tenant_named_in(x.body)});
  }
  x.probing =
    who_->confined ? may_probe(x.body) : node_.name_misses.is_probing(who_->user, heard_at_);
  auto to = route_.of(*who_, x.body);
  if (wire::is_any<wire::create_room, wire::import_batch>(x.body)) {
    auto room = std::get_if<wire::create_room>(&x.body);
    if (auto key = room_key_in(x.body); !key.empty())
      to = room_of_key(*node_.id_secret.load(), key, who_->tenant);
    else if (room != nullptr && host_.speaks_http() && is_keyed_room_nonce(room->nonce))
      to = keyed_room(who_->user, room->nonce);
  }
  auto shard = std::visit([](auto id) { return shard_of(id); }, to);
  std::optional<admission_control::ticket> ticket;
  if (may_be_shed(x.body) && !call_admitted_) {
    ticket = admission_control::ticket_for(shard, who_->tenant);
    if (sheds(x.number, *ticket))
      return;
  }
  call_admitted_ = !logs_in(x.body) && host_.speaks_http();
  if (auto step = std::get_if<wire::grow>(&x.body))
    if (!unfinished_.note(who_, std::get<conversation_id>(to), *step, heard_at_))
      return refuse(x.number, ec::too_fast,
                    "too many streaming (growing) messages on this connection");
  auto spans_rooms = is_wide(x.body);
  if (spans_rooms)
    if (auto wrong = check_wide(x.body); wrong != ec::none)
      return refuse(x.number, wrong.code, wrong.text);
  auto watch = std::get_if<wire::watch>(&x.body);
  if (watch != nullptr && watches_ && !watches_->has_place_for(watch->conversation))
    return refuse(x.number, ec::too_many,
                  "a connection can watch at most " + std::to_string(limits::watched_rooms)
                    + " rooms");
  if (!std::holds_alternative<wire::ack>(x.body) && !credit_.take(x, shard, heard_at_, ticket))
    return refuse(x.number, ec::no_credit);
  if (watch != nullptr) {
    if (!watches_)
      watches_ = std::make_unique<session_watches>(host_, who_, to_rooms_);
    watches_->begin(watch->conversation, x.number);
  }
  if (row_of(x.body).paged)
    pages_.expect(who_, x);
  if (spans_rooms)
    return post(to, wide_.begin(who_, std::move(x)));
  if (logs_in(x.body))
    phase_ = phase::logging_in; // What follows waits for the answer.
  if (auto login = std::get_if<wire::login>(&x.body)) {
    user_ = std::get<user_id>(to);
    auto by_token = !login->token.empty();
    login_shard_ = shard;
    if (by_token && !host_.enter_logins(shard)) {
      held_login_ = std::make_unique<inbox_mail>(inbox_mail{user_, requests{who_, {}, heard_at_}});
      std::get<requests>(held_login_->what).items.push_back(std::move(x));
      return;
    }
    among_logins_ = by_token;
  }
  post(to, std::move(x));
}

/// Refuses the request if the node is too far behind.
bool session::sheds(uint64_t number, admission_control::ticket x) {
  auto pause = shedding_.refusal(node_.admission, x, credit_.size(), heard_at_);
  if (!pause)
    return false;
  note_refusal(number, ec::overloaded);
  auto error = wire::make_error(ec::overloaded);
  error.retry_after_ms = static_cast<uint32_t>(pause->count());
  answer(number, error);
  return true;
}

/// Consecutive requests for one room or inbox travel together.
void session::post(const request_route::decider& to, request&& x) {
  auto add = [this, &x](auto& mails, auto id, const origin_ptr& from) {
    if (mails.empty() || mails.back().to != id
        || !std::holds_alternative<requests>(mails.back().what)
        || std::get<requests>(mails.back().what).from != from)
      mails.push_back({id, requests{from, {}, heard_at_}});
    auto& items = std::get<requests>(mails.back().what).items;
    if (items.size() == 1)
      items.reserve(limits::usual_burst);
    items.push_back(std::move(x));
  };
  if (auto room = std::get_if<conversation_id>(&to))
    add(to_rooms_, *room, watches_ ? watches_->origin_for(*room) : who_);
  else if (std::holds_alternative<wire::register_account>(x.body))
    add(to_inboxes_, std::get<user_id>(to), registrant());
  else
    add(to_inboxes_, std::get<user_id>(to), who_);
}

/// The inbox decides on a registration, because it has the current settings.
origin_ptr session::registrant() const {
  auto result = std::make_shared<origin>(*who_);
  result->remote = attempts_.is_remote();
  return result;
}

void session::send_out() {
  if (to_rooms_.empty() && to_inboxes_.empty())
    return;
  actions out;
  out.rooms = std::exchange(to_rooms_, {});
  out.inboxes = std::exchange(to_inboxes_, {});
  host_.carry(std::move(out));
}

bool session::log_in_now() {
  if (!held_login_)
    return false;
  among_logins_ = true;
  to_inboxes_.push_back(std::move(*std::exchange(held_login_, nullptr)));
  send_out();
  return true;
}

// -- output -----------------------------------------------------------------------

bool session::take(parcel& x) {
  auto only_writes = phase_ == phase::logged_in && !host_.speaks_http() && on_their_way_ == 0
                     && !x.login && !x.ended && x.close == ec::none && x.id_secret.empty()
                     && pages_.empty() && wide_.size() == 0
                     && host_.unread() <= limits::session_queue_bytes;
  if (only_writes)
    write(x);
  else
    ++on_their_way_;
  return only_writes;
}

void session::deliver(parcel& x) {
  --on_their_way_;
  if (phase_ == phase::closing)
    return;
  if (trusted_request_ != 0)
    settle_quiet_login(x);
  write(x);
  if (!x.id_secret.empty())
    learn_id_secret(x.id_secret);
  if (phase_ == phase::logging_in && credit_.empty()) {
    phase_ = phase::greeted; // Refused: may try again.
    leave_logins();
  }
  if (x.ended && phase_ != phase::logged_in)
    return say_goodbye(ec::retry, true); // Nobody answers the login.
  if (x.ended) {
    inbox_ended_ = true;
    refuse(credit_.of(shard_of(who_->user)));
  }
  if (x.close != ec::none)
    return say_goodbye(x.close, true);
  if (host_.unread() > limits::session_queue_bytes)
    return say_goodbye(ec::unresponsive, false);
  if (input_.buffered() > 0)
    work_through();
}

void session::write(parcel& x) {
  if (x.watched && watches_)
    watches_->take(x.watched);
  if (x.misses != 0 && !who_->is_trusted() && who_->kind != caller_kind::viewer)
    node_.name_misses.add(who_->user, x.misses, host_.now());
  if (x.rights_changed)
    change_rights(x.denied);
  time now{};
  for (auto& item : x.frames) {
    auto is_answer = item.request != 0;
    if (watches_ && session_watches::is_own(item.request)) {
      watches_->take(item);
      continue;
    }
    if (is_answer && (!pages_.empty() || wide_.size() != 0) && holds_back(item))
      continue;
    if (is_answer && !attempts_.empty() && waits_for_audit(item))
      continue;
    auto asked_at = is_answer ? credit_.give_back(item.request) : std::nullopt;
    auto needs_no_credit = !is_answer || (!asked_at && outcome_of(item.bytes) == ec::bad_ack);
    auto wanted = needs_no_credit ? phase_ == phase::logged_in : asked_at.has_value();
    if (!wanted || (x.live && is_dropped(item.bytes)))
      continue;
    if (asked_at) {
      if (now.count() == 0)
        now = host_.now();
      node_.meters.took(stage::answer, now - *asked_at);
    }
    if (is_answer && !awaiting_.empty())
      stop_awaiting(item.request);
    if (is_answer && x.login)
      enter(std::move(x.login));
    if (is_answer && !attempts_.empty())
      note(item.request, outcome_of(item.bytes));
    if (is_answer && host_.traces())
      host_.trace_answer(item.request, outcome_of(item.bytes));
    host_.write(item.bytes.bytes());
    if (is_answer && watches_)
      watches_->take(item);
  }
  host_.flush();
  if (watches_)
    send_out();
  if (x.login && !x.login->quiet
      && phase_ == phase::greeted) // It had been given up; the next login must come behind.
    detach(x.login->user);
}

/// The answer to a user who closes their own account cannot wait, because the connection ends.
bool session::waits_for_audit(const outgoing& answer) {
  if (!who_->is_service() || !attempts_.is_data_request(answer.request)
      || outcome_of(answer.bytes) != ec::none)
    return false;
  note(answer.request, ec::none, is_pending_change(answer.bytes));
  return host_.holds_for_audit(answer);
}

bool session::holds_back(outgoing& answer) {
  if (!wide_.takes(answer, to_rooms_)) {
    auto question = pages_.complete(answer);
    if (!question)
      return false;
    to_inboxes_.push_back(*std::move(question));
  }
  send_out();
  return true;
}

void session::enter(origin_ptr who) {
  become(std::move(who));
  node_.meters.add(counted::logins);
  leave_logins();
}

/// Requests that are on their way keep the origin that they came with.
void session::change_rights(right_set denied) {
  auto changed = *who_;
  changed.denied = denied;
  earlier_who_ = std::exchange(who_, std::make_shared<const origin>(std::move(changed)));
  if (watches_)
    watches_->renew(unsure{UINT64_MAX, {}});
}

/// Over HTTP one connection serves many users: nothing of the last one may stay.
void session::become(origin_ptr who) {
  report_traffic();
  end_watches();
  who_ = std::move(who);
  expires_at_ = who_->lasts.count() == 0 ? never : host_.now() + who_->lasts;
  phase_ = phase::logged_in;
  attempts_.change_user();
  route_.change_user();
  shedding_ = {};
  call_admitted_ = false;
  input_.limit(limits::frame_bytes);
}

/// Caches a login for requests only, or drops a refused one. If the cache answers in the place of a
/// `retry`, that is removed from the parcel.
void session::settle_quiet_login(parcel& x) {
  auto at = std::ranges::find(x.frames, trusted_request_, &outgoing::request);
  if (at == x.frames.end())
    return;
  auto decoded = wire::decode_server(at->bytes);
  auto let_in = decoded ? std::get_if<wire::session>(&decoded->body) : nullptr;
  if (let_in != nullptr && x.login && x.login->quiet) {
    node_.trusted_logins.add(trusted_as_, {*x.login, std::string{let_in->ticket_key}, let_in->time,
                                           host_.now(), trusted_asked_at_});
  } else if (outcome_of(at->bytes) != ec::retry) {
    node_.trusted_logins.remove(trusted_as_);
  } else if (enter_unconfirmed(at->request)) {
    (void)credit_.give_back(at->request);
    x.frames.erase(at);
  }
  trusted_request_ = 0;
}

void session::answer(uint64_t number, wire::server_body body) {
  host_.write(wire::encode(wire::server_frame{number, std::move(body)}).bytes());
  host_.flush();
}

void session::note_refusal(uint64_t number, ec code) {
  if (number == trusted_request_)
    trusted_request_ = 0;
  note(number, code);
  host_.trace_answer(number, code);
  node_.meters.refused(code, who_->tenant, heard_at_);
}

void session::refuse(uint64_t number, ec code, std::string_view text) {
  note_refusal(number, code);
  if (!text.empty())
    return answer(number, wire::make_error(code, text));
  auto bytes = wire::refusal(number, code);
  host_.write({bytes.data(), bytes.size()});
  host_.flush();
}

/// Of these no answer will come; should one still come, it is dropped.
void session::refuse(const std::vector<uint64_t>& lost) {
  for (auto number : lost) {
    (void)credit_.give_back(number);
    stop_awaiting(number);
    pages_.forget(number);
    wide_.forget(number);
    if (watches_)
      watches_->forget(number);
    if (!enter_unconfirmed(number))
      refuse(number, ec::retry);
  }
  if (phase_ == phase::logging_in && credit_.empty()) {
    phase_ = phase::greeted;
    leave_logins();
  }
}

void session::note(uint64_t number, ec outcome, bool is_pending) {
  if (outcome == ec::overloaded)
    had_to_wait_at_ = heard_at_; // It is not the client who is late with a login.
  if (auto line = attempts_.take_outcome(number, outcome, heard_at_)) {
    line->is_pending = is_pending;
    host_.audit(*line);
  }
}

/// Whether the client is too slow to be shown this; then it is counted.
bool session::is_dropped(const frame& live) {
  if (host_.unread() <= limits::live_queue_bytes) {
    tell_dropped();
    return false;
  }
  auto shown = wire::decode_server(live);
  wire::dropped lost;
  if (auto message = shown ? std::get_if<wire::live_message>(&shown->body) : nullptr)
    lost = {message->what.conversation, 1};
  else if (auto by_room = shown ? std::get_if<wire::dropped>(&shown->body) : nullptr)
    lost = *by_room;
  else
    return true; // A piece of a growing message: the next one shows the gap.
  auto known = std::find_if(dropped_.begin(), dropped_.end(), [&lost](const wire::dropped& x) {
    return x.conversation == lost.conversation;
  });
  if (known == dropped_.end())
    dropped_.push_back(lost);
  else
    known->count += lost.count;
  return true;
}

void session::tell_dropped() {
  for (auto& x : std::exchange(dropped_, {}))
    answer(0, x);
}

} // namespace parley::core
