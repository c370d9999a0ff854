#include "tests/simulation/device.hpp"

#include "schema/client/body_digest.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tools/client/sends.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace parley::simulation {

namespace {

checker::change change_of(wire::revision_kind kind) {
  return kind == wire::revision_kind::edit     ? checker::change::edit
         : kind == wire::revision_kind::recall ? checker::change::recall
                                               : checker::change::reaction;
}

/// What a message is by now; empty if it is none, or hidden.
std::optional<checker::version> version_of(const wire::message& x) {
  if (auto content = std::get_if<wire::content>(&x.body))
    return checker::version{0, false, digest_of(*content)};
  if (auto now = std::get_if<wire::revised>(&x.body))
    return checker::version{now->edited, false, digest_of_version(*now)};
  auto grave = std::get_if<wire::tombstone>(&x.body);
  if (grave != nullptr && grave->why == wire::tombstone_kind::recalled)
    return checker::version{grave->by, true};
  return std::nullopt;
}

} // namespace

device::device(server& node, checker::checker& judge, std::string user, device_id id,
               std::string token)
    : node_(node), judge_(judge), user_(std::move(user)), id_(id), token_(std::move(token)) {
  judge_.belongs(id_, user_of(user_));
}

client::steady_time device::clock() const {
  return client::steady_time{node_.now()};
}

device::conversation& device::of(conversation_id id) {
  auto& x = conversations_[id];
  if (!std::exchange(x.joined, true)) {
    judge_.joined(id_, id);
  }
  return x;
}

seq_t device::held(conversation_id id) const {
  auto at = conversations_.find(id);
  return at == conversations_.end() ? 0 : at->second.order.held();
}

// -- connection -----------------------------------------------------------------------

void device::connect() {
  if (session_)
    return;
  session_ = node_.connect([this](parcel&& x) { receive(std::move(x)); });
  wire::login login{user_, {}, token_, {}};
  for (auto& [id, x] : conversations_)
    if (x.order.held() != 0)
      login.resume.push_back({id, x.order.held()});
  say(login);
  login_ = requests_;
}

void device::disconnect() {
  auto was = std::exchange(session_, {});
  logged_in_ = false;
  for (auto& [number, x] : std::exchange(pending_, {}))
    if (x.answered)
      x.answered(wire::make_error(ec::retry));
  for (auto& [id, x] : conversations_) {
    x.sends.disconnected();
    x.order.disconnected();
  }
  if (was)
    node_.close(was);
}

void device::retire() {
  retired_ = true;
  judge_.closes(id_);
}

void device::say(wire::client_body body, pending what) {
  auto number = ++requests_;
  if (growth_ && !what.answered)
    what.answered = growth_->asks(body);
  pending_[number] = std::move(what);
  node_.submit(session_, wire::encode(wire::client_frame{number, std::move(body)}));
}

void device::receive(parcel&& x) {
  if (x.to != session_)
    return;
  if (x.login) {
    logged_in_ = true;
    shut_out_ = false;
    judge_.connected(id_);
    for (auto& [id, y] : conversations_)
      flush_sends(id, y);
  }
  for (auto& item : x.frames)
    if (session_)
      take(item.bytes);
  if (x.close != ec::none)
    return disconnect();
  acknowledge();
}

void device::look_after() {
  if (!logged_in_)
    return;
  for (auto& [id, x] : conversations_) {
    flush_sends(id, x);
    if (auto hole = x.order.missing(clock())) {
      x.order.asked(clock());
      say(wire::read_history{id, hole->from, hole->to, 0},
          {.conversation = id, .hole_end = hole->to});
    }
  }
}

// -- what the application does ------------------------------------------------------------

conversation_id device::chat_with(const std::string& peer) {
  auto id = direct_conversation(user_of(user_), user_of(peer));
  of(id).user = peer;
  return id;
}

void device::send_to_user(const std::string& peer, const std::string& text) {
  send_to(chat_with(peer), text);
}

/// Some answer a message and mention somebody.
void device::send_to(conversation_id id, const std::string& text) {
  wire::content what{{}, text};
  if (auto answered = of(id).shown.some(text.size()); text.back() == '7' && answered != 0)
    what.extra = std::make_shared<const wire::content_extra>(
      wire::content_extra{{}, answered, {mentioned}, {}});
  enqueue(id, what);
}

void device::send_file(conversation_id id, const wire::file& what) {
  enqueue(id, wire::content{
                {}, {}, std::make_shared<const wire::content_extra>(wire::content_extra{what})});
}

void device::enqueue(conversation_id id, const wire::content& what) {
  auto& x = of(id);
  auto now = node_.now().count();
  auto counter = what.extra ? x.sends.push(client::special_send(id, what), now)
                            : x.sends.push({}, std::string{what.body}, now);
  judge_.invoked(id_, id, counter, digest_of(what));
  x.own[counter] =
    wire::encode_answer(0, wire::message{id, 0, 0, 0, user_of(user_), user_, id_, counter, what});
  flush_sends(id, x);
}

void device::ask(wire::client_body what, std::function<void()> done) {
  if (logged_in_)
    say(std::move(what), {.conversation = {}, .done = std::move(done)});
}

bool device::has(conversation_id id, seq_t seq) const {
  auto at = conversations_.find(id);
  return at != conversations_.end() && at->second.shown.has(seq);
}

/// Without greetings: nobody would know who sent them. Blocks are lifted more often than made.
void device::meet(const std::string& other, uint64_t n) {
  using how = wire::contact_change;
  constexpr how all[] = {how::request, how::request, how::accept,  how::accept,  how::withdraw,
                         how::reject,  how::remove,  how::unblock, how::unblock, how::block};
  if (logged_in_)
    say(wire::change_contact{other, all[n % std::size(all)]});
}

void device::forgive(const std::string& other, std::function<void()> done) {
  if (other != user_)
    ask(wire::change_contact{other, wire::contact_change::unblock}, std::move(done));
}

void device::revise_some(uint64_t n) {
  if (conversations_.empty())
    return;
  auto at = std::next(conversations_.begin(), static_cast<ptrdiff_t>(n % conversations_.size()));
  auto& [id, x] = *at;
  n /= conversations_.size();
  auto kind = n % 10;
  n /= 10;
  auto target = kind < 5 ? x.shown.some_of(user_of(user_), n) : x.shown.some(n);
  if (target == 0)
    return;
  if (kind == 9) {
    judge_.hides(id, target);
    if (logged_in_)
      say(wire::hide{id, {target}}, {id, 0, false, {target}});
    return;
  }
  auto text = "edit " + std::to_string(n);
  wire::revision what{target, wire::revision_kind::edit, {{}, text}};
  if (kind == 4)
    what = {target, wire::revision_kind::recall};
  else if (kind > 4)
    what = {target,
            kind < 8 ? wire::revision_kind::react : wire::revision_kind::unreact,
            {},
            n % 2 == 0 ? "+1" : "-1"};
  enqueue(id, what);
}

void device::react(conversation_id id, uint64_t n) {
  if (auto target = of(id).shown.some(n); target != 0)
    enqueue(id, wire::revision{target, wire::revision_kind::react, {}, "-1"});
}

void device::recall_reaction(conversation_id id, uint64_t n) {
  if (auto records = of(id).shown.reactions(); !records.empty())
    enqueue(id, wire::revision{records[n % records.size()], wire::revision_kind::recall});
}

size_t device::reactions_of_others_recalled() const {
  size_t count = 0;
  for (auto& [id, x] : conversations_)
    count += x.shown.reactions_of_others_recalled();
  return count;
}

void device::enqueue(conversation_id id, const wire::revision& what) {
  auto& x = of(id);
  auto counter = x.sends.push(client::special_send(id, what), node_.now().count());
  judge_.revises(id_, id, counter, digest_of(what),
                 {what.target, change_of(what.kind), digest_of(what.content)});
  x.own[counter] =
    wire::encode_answer(0, wire::message{id, 0, 0, 0, user_of(user_), user_, id_, counter, what});
  flush_sends(id, x);
}

void device::flush_sends(conversation_id id, conversation& x) {
  if (!logged_in_)
    return;
  while (auto next = x.sends.take(clock())) {
    auto number = ++requests_;
    pending_[number] = {id, next->counter};
    auto to = x.user.empty() ? id : conversation_id{};
    node_.submit(session_, client::request_of(number, to, x.user, *next));
  }
}

void device::create_room(uint64_t nonce, const std::vector<std::string>& members) {
  if (!logged_in_)
    return;
  wire::create_room body{nonce, "room", {members.begin(), members.end()}, false};
  say(body);
}

void device::change(conversation_id room, const std::string& member, bool in) {
  if (!logged_in_)
    return;
  if (in)
    say(wire::invite{room, {member}});
  else
    say(wire::kick{room, {member}});
}

void device::leave(conversation_id room) {
  if (logged_in_)
    say(wire::leave{room});
}

void device::read(conversation_id id) {
  if (logged_in_ && held(id) > 0)
    read_to(id, held(id));
}

void device::read_some(uint64_t n) {
  if (!logged_in_ || conversations_.empty())
    return;
  auto at = std::next(conversations_.begin(), static_cast<ptrdiff_t>(n % conversations_.size()));
  if (auto last = held(at->first); last > 0)
    read_to(at->first, 1 + n / conversations_.size() % last);
}

void device::read_to(conversation_id id, seq_t seq) {
  judge_.reads(id_, id, seq);
  say(wire::read{{id, seq}}, {.conversation = id, .reads = seq});
}

void device::ask_list() {
  say(wire::list_conversations{});
}

void device::ask_members() {
  for (auto& [id, state] : listed)
    if (logged_in_ && state.last_seq == 0)
      say(wire::list_members{id, {}, 0}, {id});
}

void device::audit() {
  for (auto& [id, x] : conversations_)
    if (!x.was_away && held(id) != 0) {
      audits_.insert(id);
      ask_audit(id, 1);
    }
}

void device::ask_audit(conversation_id id, seq_t from) {
  if (logged_in_)
    say(wire::read_history{id, from, 0, 0}, {id, 0, true});
}

std::string device::disagreements() const {
  auto words = disagreements_;
  for (auto id : audits_)
    words += user_ + " does not get the history of " + std::to_string(id.high >> 58) + "\n";
  return words;
}

bool device::settled() const {
  for (auto& [id, x] : conversations_)
    if (x.sends.size() > 0)
      return false;
  return true;
}

std::string device::open_questions() const {
  std::string words;
  for (auto& [id, x] : conversations_)
    if (x.sends.size() > 0)
      words += " " + std::to_string(x.sends.size()) + " sends to " + std::to_string(id.high >> 58);
  return words;
}

// -- what comes -------------------------------------------------------------------------

void device::take(const frame& bytes) {
  auto decoded = wire::decode_server(bytes);
  if (!decoded)
    std::abort();
  auto number = decoded->request;
  if (watcher_)
    watcher_->received(bytes.bytes());
  tell_watchers(*decoded);
  if (auto x = std::get_if<wire::message>(&decoded->body))
    take(number, *x, bytes);
  else if (auto sent = std::get_if<wire::sent>(&decoded->body))
    take(number, *sent);
  else if (auto error = std::get_if<wire::error>(&decoded->body))
    take(number, *error);
  else if (auto page = std::get_if<wire::history_page>(&decoded->body))
    take(number, *page);
  else if (auto hidden = std::get_if<wire::hidden>(&decoded->body))
    for (auto seq : hidden->seqs)
      of(hidden->conversation).shown.hide(seq);
  else if (auto done = std::get_if<wire::done>(&decoded->body))
    take(number, *done);
  else if (auto receipt = std::get_if<wire::receipt>(&decoded->body))
    take(*receipt);
  else if (auto contact = std::get_if<wire::contact>(&decoded->body))
    heard_of_.insert(contact->user);
  else if (auto members = std::get_if<wire::members_page>(&decoded->body))
    take(number, *members);
  else if (auto state = std::get_if<wire::conversation>(&decoded->body))
    take(number, *state);
  else if (auto list = std::get_if<wire::conversations_page>(&decoded->body))
    for (auto& state2 : list->conversations)
      take(number, state2);
  if (number != 0)
    pending_.erase(number);
}

void device::tell_watchers(const wire::server_frame& x) {
  if (auto piece = std::get_if<wire::piece>(&x.body); piece != nullptr && growth_)
    growth_->piece(*piece);
  auto asked = pending_.find(x.request);
  if (asked == pending_.end())
    return;
  if (auto answered = std::exchange(asked->second.answered, {}))
    answered(x.body);
  if (asked->second.done && !std::holds_alternative<wire::error>(x.body))
    asked->second.done();
}

void device::take(uint64_t, const wire::message& x, const frame& bytes) {
  auto& to = of(x.conversation);
  if (to.order.push(x.seq, bytes.bytes(), clock()) == client::receive_order::verdict::deliver) {
    hand_over(bytes.bytes());
    hand_over_waiting(to);
  }
}

void device::hand_over(std::string_view bytes) {
  auto decoded = wire::decode_server(bytes);
  auto& x = std::get<wire::message>(decoded->body);
  auto& to = of(x.conversation);
  to.shown.add(x);
  auto change = std::get_if<wire::event>(&x.body);
  auto mine = change && std::count(change->members.begin(), change->members.end(), user_) > 0;
  auto out =
    mine && (change->kind == wire::event_kind::left || change->kind == wire::event_kind::removed);
  auto in = change && change->kind <= wire::event_kind::joined;
  if (mine && in)
    judge_.joined(id_, x.conversation, x.seq);
  uint64_t digest = checker::no_body;
  if (auto body = std::get_if<wire::content>(&x.body))
    digest = digest_of(*body);
  else if (auto what = std::get_if<wire::revision>(&x.body))
    digest = digest_of(as_sent(*what));
  else if (change)
    digest = 0;
  auto by = x.device;
  if (!by) { // A wipe, in the name of who ordered it.
    by = device_id{x.sender.low};
    judge_.belongs(by, x.sender);
  }
  if (growth_
      && by.value >> 63 != 0) { // It grew. To the checker each such has a device of its own.
    by = device_id{x.counter};
    growth_->delivered(x);
  }
  judge_.delivered(id_, x.conversation, x.seq, by, x.counter, digest);
  if (auto now = version_of(x); now && now->by != 0)
    tell_version(x, *now);
  if (out) {
    to.was_away = true;
    judge_.left(id_, x.conversation, x.seq);
  }
}

void device::tell_version(const wire::message& x, const checker::version& now) {
  if (!now.recalled || !watcher_)
    judge_.shown(id_, x.conversation, x.seq, now);
}

void device::hand_over_waiting(conversation& x) {
  while (auto next = x.order.next(clock()))
    if (!next->empty())
      hand_over(next->bytes());
}

void device::take(uint64_t request, const wire::sent& x) {
  auto what = pending_[request];
  auto& from = of(x.conversation);
  from.user.clear();
  if (!from.sends.acknowledged(what.counter))
    return;
  if (x.seq == 0) // A recall by somebody who is out: others see where it stands.
    return flush_sends(x.conversation, from);
  from.last_own = std::max(from.last_own, x.seq);
  judge_.acknowledged(id_, x.conversation, what.counter, x.seq);
  if (x.seq + 1 < from.view_from && from.view_from <= from.order.held() + 1) {
    judge_.left(id_, x.conversation, x.seq); // Of a stay that the device has passed.
    judge_.joined(id_, x.conversation, from.view_from);
  }
  if (auto own = from.own.extract(what.counter); !own.empty()) {
    auto stored = wire::decode_server(own.mapped());
    auto& message = std::get<wire::message>(stored->body);
    message.seq = x.seq;
    from.shown.add(message, true);
    if (auto content = std::get_if<wire::content>(&message.body);
        content && content->is_text() && watcher_)
      watcher_->stored(content->body, x);
  }
  from.order.sent(x.seq, clock());
  hand_over_waiting(from);
  flush_sends(x.conversation, from);
}

void device::take(uint64_t request, const wire::error& x) {
  if (request == login_) {
    shut_out_ = !x.retryable;
    return disconnect(); // And comes back, perhaps to another node.
  }
  refused_without_reason += x.code == ec::internal;
  auto what = pending_[request];
  if (what.audit && x.retryable)
    ask_audit(what.conversation, 1);
  if (what.counter == 0)
    return;
  auto id = what.conversation;
  auto& from = of(id);
  if (x.retryable) {
    from.sends.postponed(what.counter, clock() + std::chrono::milliseconds{x.retry_after_ms});
  } else if (from.sends.refused(what.counter) && (from.user.empty() || listed.contains(id))
             && !retired_) {
    judge_.refused(id_, id, what.counter); // A chat that is not there yet keeps no results.
  }
}

void device::take(uint64_t request, const wire::done&) {
  for (auto seq : pending_[request].hides)
    of(pending_[request].conversation).shown.hide(seq);
}

void device::compare(const wire::history_page& x) {
  auto& known = of(x.conversation).shown;
  seq_t last = 0;
  for (auto bytes : x.records) {
    auto decoded = wire::decode_server(bytes);
    auto& message = std::get<wire::message>(decoded->body);
    last = message.seq;
    if (auto now = version_of(message))
      tell_version(message, *now);
    if (auto why = known.compare(message); !why.empty())
      disagreements_ += user_ + ": " + why;
  }
  if (x.more)
    ask_audit(x.conversation, last + 1);
  else
    audits_.erase(x.conversation);
}

/// History has nothing before `first`. The libraries go on there, for the push that told of a new
/// stay may be lost. This device believes it only of a direct chat whose row in the list agrees.
void device::skip_to(conversation_id id, seq_t first) {
  auto& to = of(id);
  if (first <= to.order.held() + 1)
    return;
  auto row = listed.find(id);
  if (row == listed.end() || row->second.first_seq < first)
    return ask_list();
  if (row->second.kind != wire::conversation_kind::direct)
    return;
  to.was_away = true;
  judge_.left(id_, id, to.order.held());
  judge_.joined(id_, id, first);
  to.order.begins_at(first, clock());
}

void device::take(uint64_t request, const wire::history_page& x) {
  if (pending_[request].audit)
    return compare(x);
  auto& to = of(x.conversation);
  if (auto end = pending_[request].hole_end; x.records.empty() && x.head >= end)
    skip_to(x.conversation, end + 1);
  for (auto bytes : x.records) {
    auto decoded = wire::decode_server(bytes);
    auto& message = std::get<wire::message>(decoded->body);
    skip_to(x.conversation, message.seq);
    if (to.order.read(message.seq, bytes, clock()) == client::receive_order::verdict::deliver)
      hand_over(bytes);
  }
  hand_over_waiting(to);
}

void device::take(uint64_t request, const wire::conversation& x) {
  listed[x.id] = x;
  if (auto asked = pending_.find(request); asked != pending_.end() && asked->second.reads != 0)
    judge_.has_read(id_, x.id, asked->second.reads);
  if (x.last_seq == 0)
    judge_.counted(id_, x.id, x.head, x.read, x.unread);
  if (x.kind == wire::conversation_kind::room) {
    if (x.last_seq == 0)
      rooms_.insert(x.id);
    else
      rooms_.erase(x.id);
  }
  auto& to = of(x.id);
  to.was_away |= x.last_seq != 0;
  auto direct = x.kind == wire::conversation_kind::direct;
  // An answer says nothing of where the pushes are. Who has only written knows no more.
  auto next = request != 0 && direct && to.order.held() == 0 ? x.first_seq : x.next;
  if (next == 0)
    return;
  if (direct)
    note_view(x, to);
  to.order.stay_begins(next, clock());
  hand_over_waiting(to);
}

/// No event marks where a view of a direct chat was shut: it goes on somewhere else.
void device::note_view(const wire::conversation& x, conversation& to) {
  auto before = [&x](seq_t seq) { return seq < x.first_seq ? seq : 0; };
  auto last = std::max({to.order.held(), before(to.order.pushed()), before(to.last_own)});
  to.was_away |= x.first_seq > 1;
  to.view_from = std::max(to.view_from, x.first_seq);
  if (last != 0 && last + 1 < x.first_seq)
    judge_.left(id_, x.id, last);
  if (x.head != 0 || x.first_seq > 1) // Else it may be shut before anything is written.
    judge_.joined(id_, x.id, x.first_seq);
}

/// What the other members have got and read; of oneself only one's reads are there.
void device::take(uint64_t request, const wire::members_page& x) {
  for (auto& member : x.members)
    if (member.name != user_)
      take(
        wire::receipt{pending_[request].conversation, member.user, member.delivered, member.read});
}

/// As clients are told to: after the crash of a room it may say less than before.
void device::take(const wire::receipt& x) {
  auto& most = receipts_[{x.conversation, x.user}];
  most.delivered = std::max(most.delivered, x.delivered);
  most.read = std::max(most.read, x.read);
  judge_.receipt(id_, x.conversation, x.user, most.delivered, most.read);
}

void device::acknowledge() {
  if (!logged_in_)
    return;
  wire::ack ack;
  for (auto& [id, x] : conversations_)
    if (auto seq = x.order.take_ack())
      ack.cursors.push_back({id, *seq});
  if (!ack.cursors.empty())
    node_.submit(session_, wire::encode(wire::client_frame{0, ack}));
}

} // namespace parley::simulation
