#include "actors/core/room/requests/import_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/additions/addition_import.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/requests/app_settings.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/search_index.hpp"
#include "actors/core/room/timeline/stored_content.hpp"
#include "actors/core/timeline/gone_messages.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rich.hpp"
#include "schema/limits/rooms.hpp"

#include <algorithm>

namespace parley::core {

namespace {

constexpr std::chrono::microseconds import_patience = limits::import_given_up_after;

seq_t first_of_last_stay(const wire::member_state& x) {
  return x.stays.empty() ? 1 : x.stays.back().first;
}

/// Returns the seq up to which the member has read, if the conversation ends at `head`.
seq_t read_by(const wire::member_state& x, seq_t head) {
  auto read = x.unread_from == 0 ? head : std::min(x.unread_from - 1, head);
  return std::max(read, first_of_last_stay(x) - 1);
}

std::set<seq_t> roots_in(const wire::import_batch& x) {
  std::set<seq_t> result;
  for (auto& message : x.messages)
    if (message.content.thread() != 0)
      result.insert(message.content.thread());
  return result;
}

const wire::imported_message* continuation_in(const wire::import_batch& x) {
  return !x.messages.empty() && x.messages.front().continues != 0 ? x.messages.data() : nullptr;
}

std::string stored_data(std::string_view x) {
  return wire::patch_data({}, x, SIZE_MAX).value_or("");
}

shown_in where_shown(const wire::imported_message& x) {
  if (x.apart)
    return shown_in::thread;
  return x.keeps_unread ? shown_in::late : shown_in::timeline;
}

} // namespace

import_requests::import_requests(room_state& room, room_log& log, lookups& reads,
                                 inbox_checks& checks, retention_line& kept, subjects& known,
                                 threads& replies)
    : room_(room), log_(log), reads_(reads), checks_(checks), kept_(kept), subjects_(known),
      threads_(replies), responses_(room, log, checks, known) {
  // nop
}

// -- what a batch needs ---------------------------------------------------------------------

/// Returns the `start` that the next batch must have. A room begins with an event.
seq_t import_requests::next_of(const wire::import_batch& body) const {
  if (!room_.conversation)
    return body.users.empty() ? 2 : 1;
  return room_.conversation->imported != 0 ? room_.conversation->imported : room_.head + 1;
}

bool import_requests::goes_on(const wire::import_batch& body) const {
  if (body.start != next_of(body))
    return false;
  if (!room_.conversation)
    return body.head != nullptr;
  return room_.is_importing() && room_.conversation->import_fingerprint == body.fingerprint;
}

/// Returns those whose inboxes have to be asked. The lists of members must have a place.
people import_requests::named_in(const wire::import_batch& body) const {
  std::set<std::string_view> others;
  for (auto& message : body.messages) {
    if (!message.sender.empty())
      others.insert(message.sender);
    for (auto& reaction : message.reactions)
      others.insert(reaction.user);
    for (auto& ballot : message.ballots)
      others.insert(ballot.user);
    if (auto& extra = message.content.extra)
      std::ranges::copy(wire::mentioned_in(*extra), std::inserter(others, others.end()));
  }
  for (auto& message : body.scheduled)
    if (auto& extra = message.content.extra)
      std::ranges::copy(wire::mentioned_in(*extra), std::inserter(others, others.end()));
  for (auto& ban : body.bans)
    others.insert(ban.user);
  std::map<user_id, std::string> all;
  for (auto name : others)
    if (auto one = person_of(name); !noted_.contains(one.first))
      all.insert(std::move(one));
  for (auto& message : body.messages)
    if (!wire::files_of(message.content)
           .empty()) // An account that was closed meanwhile uploads nothing.
      all.insert(person_of(message.sender));
  for (auto& member : body.members)
    all.insert(person_of(member.user));
  for (auto& message : body.scheduled)
    all.insert(person_of(message.sender));
  if (!room_.conversation)
    for (auto name : body.users)
      all.insert(person_of(name));
  return {all.begin(), all.end()};
}

bool import_requests::ready(const waiting_request& x, const wire::import_batch& body) {
  if (!goes_on(body))
    return true;
  std::vector<subjects::reactor_key> earlier;
  for (auto root : roots_in(body))
    earlier.emplace_back(root, user_id{});
  for (auto& member : body.members)
    for (auto seq : member.hidden)
      earlier.emplace_back(seq, user_id{});
  auto known = subjects_.know(earlier) && know_ordinals(body.members, body.start - 1);
  if (!room_.tenant.empty())
    known = checks_.know_outsiders(body.outsiders, x.from->user) && known;
  for (auto& [user, name] : named_in(body))
    known = checks_.know_user(user, user) && known;
  for (auto& message : body.messages)
    if (message.content.extra)
      known =
        checks_.know_file(person_of(message.sender).first, message.content, x.from->bound) && known;
  if (auto first = continuation_in(body))
    known = responses_.know_continued(*first) && known;
  return known && know_gone(body) && know_scheduled(body);
}

/// A batch may be written again, and must not be metered twice.
bool import_requests::know_scheduled(const wire::import_batch& body) {
  if (body.scheduled.empty() || scheduled_)
    return true;
  if (log_.is_settled() && !reads_.hold_up())
    reads_.load({{keys::scheduled(room_.id, person_of(body.scheduled.front().sender).first)}},
                [this](const rows& found) { scheduled_ = found.results[0]; });
  return false;
}

/// The batch's first tombstones may share their row of gone messages with those of earlier batches.
bool import_requests::know_gone(const wire::import_batch& body) {
  auto at = keys::gone(room_.id, body.start);
  if (gone_.contains(at)
      || std::ranges::none_of(body.messages, [this](auto& x) { return is_gone(x); }))
    return true;
  if (log_.is_settled() && !reads_.hold_up())
    reads_.load({query::of_row(at)}, [this, at](const rows& found) {
      gone_[at] = found.results[0].empty() ? 0 : gone_bits(found.results[0].front());
    });
  return false;
}

/// Unread counts need the ordinals at which members began and stopped reading.
bool import_requests::know_ordinals(const std::vector<wire::member_state>& members, seq_t last) {
  if (ordinals_ || reads_.hold_up())
    return !reads_.hold_up();
  std::map<seq_t, ordinal_t> known{{0, 0}, {last, room_.ordinal}};
  std::vector<query> queries;
  for (auto& member : members)
    for (auto seq : {first_of_last_stay(member) - 1, read_by(member, last)})
      if (known.emplace(seq, 0).second)
        queries.push_back({keys::messages(room_.id, seq, seq)});
  if (queries.empty()) {
    ordinals_ = std::move(known);
    return true;
  }
  if (log_.is_settled())
    reads_.load(std::move(queries), [this, known](const rows& found) mutable {
      for (auto& one : found.results)
        for (auto& row : one)
          if (auto stored = wire::decode_server(row.value))
            known[std::get<wire::message>(stored->body).seq] =
              std::get<wire::message>(stored->body).ordinal;
      ordinals_ = std::move(known);
    });
  return false;
}

bool import_requests::is_closed(user_id user) const {
  return checks_.of(user).closed;
}

bool import_requests::is_gone(const wire::imported_message& x) const {
  return x.deleted || is_closed(person_of(x.sender).first);
}

complaint import_requests::check(const wire::import_batch& body) const {
  auto is_live = room_.conversation ? room_.is_live() : body.head->live;
  if (!body.messages.empty()
      && (is_live || (room_.conversation && room_.conversation->imported != 0)))
    return {ec::conflict,
            "messages must be imported before members, and cannot be imported into a live room"};
  auto before =
    room_.conversation ? std::max(room_.last_time, room_.conversation->created) : body.head->time;
  for (auto& message : body.messages)
    if (message.time < std::exchange(before, message.time))
      return {ec::malformed, "a message is older than the one before it, or than its conversation"};
  if (before > room_.now.wall)
    return {ec::malformed, "an imported time must not be in the future"};
  auto seq = body.start;
  for (auto& message : body.messages) {
    if (message.content.extra && message.content.extra->reply_to >= seq)
      return {ec::unknown_message, "'reply_to' must be the seq of an earlier message"};
    seq += message.seqs();
  }
  if (is_live && !body.scheduled.empty())
    return {ec::conflict, "a live room has no scheduled messages"};
  auto first = continuation_in(body);
  return first_of({first != nullptr ? responses_.check_continued(*first) : ec::none,
                   check_imported_scheduled(room_, body.scheduled), check_threads_and_pins(body),
                   check_users(body)});
}

/// The root of a thread may be a tombstone.
complaint import_requests::check_threads_and_pins(const wire::import_batch& body) const {
  std::map<seq_t, size_t> replies; // Of the messages that may be roots.
  for (auto root : roots_in(body))
    if (auto of = subjects_.find(root); of != nullptr && of->thread == 0
                                        && of->is <= subject::message
                                        && (root > 1 || room_.is_direct()))
      replies[root] = of->now.replies;
  auto pins = room_.conversation ? room_.conversation->pins.size() : 0;
  for (auto seq = body.start; auto& message : body.messages) {
    if (message.continues != 0) {
      seq += message.seqs();
      continue;
    }
    auto thread = message.content.thread();
    if (thread == 0)
      replies[seq] = 0;
    else if (!replies.contains(thread))
      return {ec::unknown_message,
              "'thread' must be the seq of an earlier message that is not a reply"};
    else if (++replies[thread] > limits::replies_per_thread)
      return over(limits::replies_per_thread, "replies in a thread");
    if (message.pinned && ++pins > limits::pins_per_room)
      return over(limits::pins_per_room, "pinned messages in a room");
    seq += message.seqs();
  }
  return ec::none;
}

/// A mention may name anybody, as in a send.
complaint import_requests::check_users(const wire::import_batch& body) const {
  if (body.head && !body.head->type.empty() && room_.type_named(body.head->type) == nullptr)
    return no_such_type(body.head->type);
  std::vector<std::string_view> names;
  for (auto& message : body.messages) {
    if (message.sender.empty())
      continue;
    names.push_back(message.sender);
    for (auto& reaction : message.reactions)
      names.push_back(reaction.user);
    for (auto& ballot : message.ballots)
      names.push_back(ballot.user);
    auto sender = person_of(message.sender);
    if (auto code = checks_.may_name(sender.first, message.content);
        code != ec::none && !is_closed(sender.first))
      return {code, sender.second + " has not uploaded the file of a message"};
  }
  for (auto& ban : body.bans)
    names.push_back(ban.user);
  for (auto& message : body.scheduled)
    names.push_back(message.sender);
  for (auto& member : body.members) {
    auto [user, name] = person_of(member.user);
    auto is_party = [user = user](auto x) { return person_of(x).first == user; };
    if (!body.users.empty() && std::ranges::none_of(body.users, is_party))
      return {ec::not_member, name + " is not one of the two 'users'"};
    if (body.users.empty() && checks_.of(user).full
        && (member.stays.empty() || member.stays.back().last == 0))
      return {ec::too_many_conversations, "the list of " + name + " is full"};
    names.push_back(member.user);
  }
  for (auto name : room_.conversation ? std::vector<std::string_view>{} : body.users) {
    if (checks_.of(person_of(name).first).chats_full)
      return {ec::too_many_conversations, "the list of " + std::string{name} + " is full"};
    names.push_back(name);
  }
  for (auto name : names)
    if (auto user = person_of(name).first;
        !noted_.contains(user) && !checks_.of(user).exists && !is_closed(user))
      return {ec::unknown_user, "no account has the name " + std::string{name}};
  if (room_.members.size() + body.members.size() > limits::members_per_room
      || room_.members.outsiders().size() + body.bans.size() > limits::outsiders_per_room)
    return ec::too_many_members;
  return ec::none;
}

// -- decisions ------------------------------------------------------------------------------

void import_requests::decide(const waiting_request& x, const wire::import_batch& body) {
  complaint wrong{ec::none};
  auto& known = room_.conversation;
  if (goes_on(body))
    wrong = check(body);
  else if (!known && body.start == next_of(body))
    wrong = {ec::malformed, "the first batch needs a 'head'"};
  else if (room_.is_importing() && known->import_fingerprint != body.fingerprint)
    wrong = {ec::conflict, "an import of other lines into this conversation is under way"};
  else if (known && !room_.is_importing() && known->imported == 0)
    wrong = {ec::conflict, "cannot import into a conversation that is already in use"};
  if (wrong == ec::none && goes_on(body))
    take(*x.from, body);
  ordinals_.reset();
  gone_.clear();
  scheduled_.reset();
  subjects_.forget_some();
  if (wrong != ec::none)
    return log_.refuse(x, wrong);
  log_.answer(x, wire::imported{room_.id, next_of(body), known && !room_.is_importing()});
}

/// Erasing must find the conversation before it has a word or the name of a user.
void import_requests::take(const origin& from, const wire::import_batch& body) {
  auto named = named_in(body);
  if (!room_.conversation)
    begin(from, body);
  room_.conversation->import_until = room_.now.trusted() + import_patience.count();
  log_.expect(room_.conversation->import_until);
  log_.put_conversation();
  std::erase_if(named, [this](auto& y) {
    return !checks_.of(y.first).exists || !noted_.insert(y.first).second;
  });
  for (auto some : parts_of(named, limits::page_rows))
    note_strangers(room_, log_, {some.begin(), some.end()});
  for (auto roots = roots_in(body); auto& message : body.messages)
    put_message(message, roots.contains(room_.head + 1));
  if (body.last || !body.members.empty() || !body.bans.empty())
    end_messages();
  for (auto& member : body.members)
    put_member(member);
  for (auto& ban : body.bans)
    if (auto [user, name] = person_of(ban.user); !is_closed(user) && !room_.members.current(user)) {
      room_.members.put_outsider(
        user, {name, true, room_.last_time, ban.until, std::string{ban.reason}}, log_.rows());
      log_.expect(ban.until);
      log_.flush_if_complete();
    }
  put_scheduled(body.scheduled);
  if (body.last)
    end(body.dissolved);
}

void import_requests::begin(const origin& from, const wire::import_batch& body) {
  auto& head = *body.head;
  auto& made = room_.conversation.emplace();
  made.created = room_.last_time = head.time;
  made.import_fingerprint = body.fingerprint;
  for (auto name : body.users) {
    auto party = person_of(name);
    room_.members.put(party.first, {author_of(party, is_closed(party.first)).name, false, 1},
                      log_.rows());
  }
  if (!body.users.empty())
    return;
  made.kind = head.live ? wire::conversation_kind::live : wire::conversation_kind::room;
  made.title = head.title;
  made.announcement = head.announcement;
  made.access = head.access;
  made.open = head.access == wire::room_access::open;
  made.shared_from = head.shared_from;
  made.keep = head.keep;
  made.members_mention_all = head.members_mention_all;
  made.disappearing = head.live ? 0 : head.disappearing;
  made.tags.assign(head.tags.begin(), head.tags.end());
  made.data = stored_data(head.data);
  made.directory = head.directory;
  made.key = body.key;
  made.creator = from.name;
  made.managed = made.noted = true;
  made.quiet = head.quiet;
  made.slow = head.slow;
  made.newcomers = head.newcomers;
  made.sealable = head.sealable;
  made.type = head.type;
  room_.apply_defaults(true, true);
  made.orphaned = head.orphaned ? record::orphaned_before_import : 0;
  made.imports_inviters = head.inviters != wire::imported_inviters::usual;
  if (made.imports_inviters)
    made.inviters = wire::role_of(head.inviters);
  else if (!body.key.empty()) // A node of an older build may be the one that ends the import.
    made.inviters = wire::room_role::owner;
  give_title(made, from.user, head.time);
  if (!head.picture.empty()) // It gets the seq of the next event, which no message has.
    set_picture(room_, log_, from.user, head.picture);
  log_.store(from, 0, wire::event{wire::event_kind::created, {}}, head.time);
}

/// A message, its reactions and its ballots are in one append, so the head never stands between
/// them.
void import_requests::put_message(const wire::imported_message& x, bool is_root) {
  if (x.reactions.size() + x.ballots.size() > limits::reactions_per_member || !x.picture.empty())
    log_.flush();
  if (x.continues != 0)
    return responses_.put_continued(x);
  auto sender =
    x.sender.empty() ? person{user_of(deleted_name), deleted_name} : person_of(x.sender);
  auto from = author_of(sender, x.sender.empty() || is_closed(sender.first));
  auto seq = room_.head + 1;
  subject of{.is = is_gone(x) ? subject::nothing : subject::message,
             .by = from.user,
             .time = x.time,
             .apart = x.apart};
  if (is_gone(x)) {
    put_tombstone(from, x);
  } else {
    put_terms(room_, log_, seq, x.content);
    put_naming(room_, log_, from.user, x.content);
    if (x.content.thread() != 0)
      threads_.index_reply(x.content.thread());
    if (x.pinned) {
      room_.conversation->pins.push_back(seq);
      log_.put_conversation();
    }
    auto content = put_mentions(from.user, as_stored(from, x.content), x.apart);
    log_.store(from, 0, content, x.time, where_shown(x));
    if (where_shown(x) == shown_in::late && room_.rules.format >= record::format_with_list_index)
      log_.rows().put(keys::uncounted(room_.id, from.user, seq),
                      record::encode(record::counter{1}));
    if (x.edited)
      of.now.edits.push_back(put_edit(from, content, x.time, where_shown(x)));
    import_additions(room_, log_, seq, x, of);
  }
  responses_.put(seq, x, of);
  if (!of.now.empty())
    put_revised(room_, log_, seq, of.now);
  if (is_root)
    subjects_.add(seq, std::move(of));
  log_.flush_if_complete();
}

/// A tombstone counts as its message did, but is unread for nobody.
void import_requests::put_tombstone(const origin& from, const wire::imported_message& x) {
  room_.ordinal += x.apart ? 0 : 1;
  auto seq = log_.store(from, 0, wire::tombstone{}, x.time, where_shown(x)).seq;
  if (auto at = keys::gone(room_.id, seq);
      !x.apart && room_.rules.format >= record::format_with_gone_messages)
    log_.put_again(at, record::encode(record::counter{gone_[at] |= gone_bit(seq)}));
  if (x.edited)
    log_.store(from, 0, wire::tombstone{}, x.time, where_shown(x));
}

/// Stores an edit that changes nothing of the last message, and returns its seq.
seq_t import_requests::put_edit(const origin& from, const wire::content& x, time_us time,
                                shown_in where) {
  auto edit = x.extra ? x.with(keep_what_an_edit_has) : x;
  put_naming(room_, log_, from.user, edit);
  wire::revision what{room_.head, wire::revision_kind::edit, std::move(edit)};
  return log_.store(from, 0, std::move(what), time, where).seq;
}

/// Returns the content without the names of closed accounts. A reply apart is no mention in its
/// room.
wire::content import_requests::put_mentions(user_id sender, wire::content x, bool apart) {
  if (!x.extra)
    return x;
  auto& extra = *x.extra;
  auto row = record::encode(record::mention{sender, extra.alert == wire::alert::none});
  if (extra.mention_all)
    log_.rows().put(keys::mention(room_.id, {}, room_.head + 1), row);
  for (auto& name : extra.mentions)
    if (auto user = person_of(name).first;
        !is_closed(user) && user != sender && noted_.contains(user) && !extra.mention_all && !apart)
      log_.rows().put(keys::mention(room_.id, user, room_.head + 1), row);
  return without_closed_names(x);
}

wire::content import_requests::without_closed_names(const wire::content& x) const {
  if (!x.extra)
    return x;
  return x.with([this](wire::content_extra& extra) {
    for (auto& name : extra.mentions)
      if (is_closed(person_of(name).first))
        name = deleted_name;
    for (auto& span : extra.mention_spans)
      if (is_closed(person_of(span.user).first))
        span.user = deleted_name;
  });
}

void import_requests::put_scheduled(std::vector<wire::imported_message> xs) {
  if (xs.empty() || is_gone(xs.front()))
    return;
  auto from = author_of(person_of(xs.front().sender), false);
  from.role = checks_.of(from.user).service ? record::role::service : record::role::person;
  for (auto& x : xs)
    x.content = without_closed_names(x.content);
  import_scheduled(room_, log_, from, xs, *scheduled_);
}

/// The two of a direct chat have read everything, unless a batch says otherwise.
void import_requests::end_messages() {
  if (room_.conversation->imported != 0)
    return;
  room_.conversation->imported = room_.head + 1;
  log_.put_conversation();
  for (auto [user, member] : room_.members.members()) {
    member.headstart = {room_.head, room_.head, room_.ordinal};
    member.shown = member.truly = {room_.head, room_.head};
    room_.members.put(user, member, log_.rows());
  }
}

void import_requests::put_member(const wire::member_state& x) {
  auto [user, name] = person_of(x.user);
  if (is_closed(user))
    return;
  auto& conversation = *room_.conversation;
  auto last = conversation.imported - 1;
  auto read = read_by(x, last);
  record::member member{name, false, 1};
  member.since = room_.last_time;
  member.before = (*ordinals_)[first_of_last_stay(x) - 1];
  for (auto& stay : x.stays) {
    if (&stay != &x.stays.front())
      member.earlier.push_back({member.joined, member.left});
    member.joined = stay.first;
    member.left = stay.last;
  }
  member.headstart = {visible_end(member, last), read, (*ordinals_)[read]};
  member.shown = member.truly = {visible_end(member, last), visible_end(member, read)};
  if (x.unlisted && !room_.is_direct()) { // A watcher.
    member = {name, false, no_stay.first, no_stay.last};
  } else if (x.unlisted) { // As if the user's settings held back what is written next.
    member = {name, false, no_stay.first, no_stay.last};
    member.waits_from = last + 1;
    member.before = room_.ordinal;
  } else if (room_.is_direct() && member.left != 0) { // Only a block would open it again.
    begin_stay(member, last + 1);
    member.before = room_.ordinal;
  }
  if (!room_.is_direct() && member.left == 0) {
    auto known = room_.members.find(user);
    auto may_own =
      conversation.key.empty() && (conversation.managed || (known != nullptr && known->owner));
    member.owner = x.role == wire::room_role::owner && may_own;
    member.admin = x.role != wire::room_role::member && !member.owner;
    member.senior = x.senior;
    member.vouched = x.newcomer_since == 0;
    member.since = member.vouched ? member.since : std::min(x.newcomer_since, room_.now.wall);
    member.data = stored_data(x.data);
  }
  if (!room_.is_direct()) { // A mute outlasts a stay.
    member.muted_until = x.muted_until;
    if (member.left == 0 || is_restricted_role(room_, x.app_role))
      member.app_role = x.app_role;
    member.outsider = checks_.of(user).outsider;
    member.removed = x.removed && member.left != 0;
  }
  if (room_.is_direct() && x.disappearing != 0 && conversation.disappearing_for(user) == 0) {
    conversation.disappearing_by.push_back({user, x.disappearing});
    log_.put_conversation();
  }
  if (member.owner && std::exchange(conversation.managed, false)) {
    conversation.orphaned = 0;
    log_.put_conversation();
  }
  room_.members.put(user, member, log_.rows());
  for (auto seq : x.hidden) {
    subjects_.put_hidden(user, seq);
    log_.flush_if_complete();
  }
  log_.flush_if_complete();
}

// -- the end --------------------------------------------------------------------------------

void import_requests::end_if_given_up() {
  if (!room_.is_importing() || room_.now.earliest() < room_.conversation->import_until)
    return;
  end_messages();
  end(false);
}

/// A room is managed while it is imported, for one with neither members nor a backend is vacant.
void import_requests::settle_management() {
  auto& room = *room_.conversation;
  if (room.orphaned != 0 && !room_.members.empty())
    room.managed = false;
  if (!std::exchange(room.imports_inviters, false) && room.managed)
    room.inviters = wire::room_role::owner;
  room.sealable = room.sealable && room.managed;
}

/// The row that opens the conversation has an append without records, so webhooks get none.
void import_requests::end(bool dissolves) {
  auto& conversation = *room_.conversation;
  tell_lists();
  if (dissolves && !conversation.dissolved) {
    mark_dissolved(room_, log_);
    log_.put_conversation();
    log_.store(on_behalf_of(conversation.creator), 0, wire::event{wire::event_kind::dissolved, {}},
               room_.last_time);
  }
  log_.flush();
  settle_management();
  conversation.import_until = 0;
  conversation.import_fingerprint = 0; // It is a hash of words that may be erased.
  log_.put_conversation();
  log_.flush();
  noted_.clear();
  kept_.look();
}

/// Each outbox row of a room needs a seq as its version, so all but the first get an event.
void import_requests::tell_lists() {
  std::vector<user_id> users;
  for (auto& [user, member] : room_.members.members())
    if (!room_.is_forgotten(user) && has_stay(member))
      users.push_back(user);
  auto& conversation = *room_.conversation;
  for (auto some : parts_of(users, limits::page_rows)) {
    if (some.data() != users.data())
      log_.store(on_behalf_of(conversation.creator), 0, wire::event{wire::event_kind::added, {}},
                 room_.last_time);
    record::outbox row{room_.id, room_.is_direct() ? 1 : room_.head, conversation.kind, {}};
    for (auto user : some)
      row.members.push_back(listed_as(
        room_, user,
        room_.is_direct() ? room_.members.find(room_.other_than(user))->name : conversation.title));
    log_.put_outbox({std::move(row), {}, 0});
    log_.flush();
  }
}

} // namespace parley::core
