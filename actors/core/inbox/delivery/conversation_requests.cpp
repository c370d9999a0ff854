#include "actors/core/inbox/delivery/conversation_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/delivery/mentions.hpp"
#include "actors/core/timeline/gone_messages.hpp"
#include "actors/core/timeline/tombstone.hpp"
#include "schema/codec.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/requests.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <deque>
#include <span>

namespace parley::core {

namespace {

/// Where a conversation stands: those that are pinned first, then the one that
/// something happened in last.
struct sort_key {
  bool pinned = false;
  time_us active = 0;
  conversation_id id;

  friend bool operator<(const sort_key& x, const sort_key& y) {
    if (x.pinned != y.pinned)
      return x.pinned;
    return x.active != y.active ? x.active > y.active : x.id < y.id;
  }
};

bool has_tag(const list_entry& x, std::string_view tag) {
  return std::ranges::count(x.box.tags, tag) != 0;
}

class list_filter {
public:
  explicit list_filter(const wire::list_conversations& asked) : asked_(asked) {
    if (!asked.title.empty())
      words_ = plain_words(asked.title);
  }

  bool passes(const list_entry& x) const {
    return (!asked_.unread || x.unread() != 0 || x.box.settings.unread_from != 0)
           && (asked_.tag.empty() || has_tag(x, asked_.tag))
           && std::ranges::all_of(asked_.tags, [&x](auto tag) { return has_tag(x, tag); })
           && (asked_.title.empty() || has_words(x.box.title));
  }

private:
  /// A filter without a word, such as an emoji, must stand in the title as it is.
  bool has_words(std::string_view title) const {
    if (words_.empty())
      return title.find(asked_.title) != std::string_view::npos;
    std::string plain;
    for (auto& word : plain_words(title))
      plain += word + " ";
    return std::ranges::all_of(
      words_, [&plain](auto& word) { return plain.find(word) != std::string::npos; });
  }

  const wire::list_conversations& asked_;
  std::vector<std::string> words_;
};

/// The data of a room and of the user's membership.
struct listed_data {
  std::string of_room{};
  std::string of_member{};
};

/// The member's row decides, for an inbox hears late of a removal. It is read after the room's.
listed_data data_in(const std::vector<row>& conversation, const std::vector<row>& member) {
  if (conversation.empty() || member.empty())
    return {};
  auto room = record::decode<record::conversation>(conversation[0].value.bytes());
  auto own = record::decode<record::member>(member[0].value.bytes());
  if (!room || !own || own->left != 0)
    return {};
  return {std::move(room->data), std::move(own->data)};
}

} // namespace

conversation_requests::conversation_requests(inbox_state& state, inbox_io& io,
                                             conversation_heads& heads, conversation_rests& rests,
                                             receipt_queue& receipts, presence& people,
                                             pushes& push)
    : state_(state), io_(io), heads_(heads), rests_(rests), receipts_(receipts), people_(people),
      pushes_(push), tenants_(state, io) {
  // nop
}

void conversation_requests::go_on() {
  going_on_ = true;
  ask_again();
  going_on_ = false;
}

/// Who has no device waits still.
void conversation_requests::forget() {
  std::erase_if(waiting_, [](const waiting_request& x) { return !x.from->quiet; });
}

void conversation_requests::ask_again() {
  for (auto& x : std::exchange(waiting_, {}))
    x.what.body.visit([this, &x](auto& body) {
      if constexpr (requires { this->decide(x, body); })
        decide(x, body);
    });
}

/// Without a device nobody is told how far conversations go: so that is asked for each request.
bool conversation_requests::must_ask() const noexcept {
  return state_.devices.empty() && !going_on_;
}

// -- reading and changing -----------------------------------------------------------------

/// A client can know of a message before its inbox does: from history, or from the sender. So the
/// room is asked once for its head if the request names a later message than the inbox knows.
list_entry* conversation_requests::entry_or_wait(const waiting_request& x, conversation_id id,
                                                 seq_t named) {
  auto at = state_.list.find(id);
  if (at == state_.list.end())
    io_.refuse(x, ec::unknown_conversation);
  else if (must_ask())
    heads_.ask_once({id});
  else if (auto& known = at->second; !going_on_ && known.head_known && named > known.head)
    heads_.subscribe(id, known);
  if (at == state_.list.end())
    return nullptr;
  at->second.doubt_counts(state_.now.trusted());
  if (at->second.head_known)
    return &at->second;
  waiting_.push_back(x);
  return nullptr;
}

void conversation_requests::decide(const waiting_request& x, const wire::read& body) {
  auto id = body.to.conversation;
  auto at = entry_or_wait(x, id, body.to.seq);
  if (at == nullptr)
    return;
  if (body.to.seq <= at->head || at->box.left != 0 || state_.devices.empty())
    return mark_read(x, body.to);
  // The head may answer a question that is older than this request.
  auto take = [this, x, to = body.to](const rows& found) {
    auto& known = state_.list.at(to.conversation);
    if (found.code != ec::none)
      return io_.refuse(x, ec::retry);
    if (found.results[0].empty() || to.seq <= known.head || state_.devices.empty())
      return mark_read(x, to);
    heads_.doubt(known);
    waiting_.push_back(x);
  };
  io_.load_elsewhere({{keys::messages(id, body.to.seq, body.to.seq)}}, take, true);
}

void conversation_requests::mark_read(const waiting_request& x, const wire::cursor& to) {
  auto id = to.conversation;
  auto& known = state_.list.at(id);
  auto seq = std::min(to.seq, known.visible_head());
  auto was_marked = std::exchange(known.box.settings.unread_from, 0) != 0;
  if (seq <= known.box.read_seq)
    return was_marked ? write_box(x, id) : show_state(x, id);
  if (seq == known.head && known.box.left == 0) // Of a stay that has ended no room has told.
    return move_read_cursor(x, id, seq, known.head_ordinal);
  io_.load({{keys::messages(id, seq, seq)}, query::of_row(keys::conversation(id))},
           [this, x, id, seq](const rows& found) {
             auto& known = state_.list.at(id);
             learn_first(known, found.results[1]);
             if (seq < known.first)
               return read_all_that_expired(x, id);
             if (found.results[0].empty()) {
               heads_.doubt(known);
               waiting_.push_back(x);
               return;
             }
             auto stored = wire::decode_server(found.results[0][0].value);
             if (!stored)
               return io_.refuse(x, ec::internal);
             move_read_cursor(x, id, seq, std::get<wire::message>(stored->body).ordinal);
           });
}

/// To somewhere in it; nothing of it can be unread.
void conversation_requests::read_all_that_expired(const waiting_request& x, conversation_id id) {
  auto& known = state_.list.at(id);
  auto first = known.first;
  if (first > known.visible_head())
    return move_read_cursor(x, id, known.visible_head(), known.head_ordinal);
  io_.load({{keys::messages(id, first, first)}}, [this, x, id, first](const rows& found) {
    auto stored =
      found.results[0].empty() ? std::nullopt : wire::decode_server(found.results[0][0].value);
    if (!stored)
      return io_.refuse(x, ec::retry);
    auto& message = std::get<wire::message>(stored->body);
    auto counts = std::holds_alternative<wire::content>(message.body) && !message.apart;
    move_read_cursor(x, id, first - 1, message.ordinal - counts);
  });
}

void conversation_requests::move_read_cursor(const waiting_request& x, conversation_id id,
                                             seq_t seq, ordinal_t ordinal) {
  auto& known = state_.list.at(id);
  if (seq > known.box.read_seq) {
    if (state_.out->traces())
      state_.out->tracer->note(
        {state_.now.wall, id, seq, passed::read, x.from->name, x.from->device},
        known.box.read_seq + 1);
    known.box.read_seq = seq;
    known.box.read_ordinal = ordinal;
    receipts_.add(id, known);
  }
  write_box(x, id);
}

void conversation_requests::decide(const waiting_request& x,
                                   const wire::change_conversation& body) {
  auto at = entry_or_wait(x, body.id, body.seq);
  if (at == nullptr)
    return;
  auto before = at->box.settings;
  if (auto code = apply(*at, body); code != ec::none)
    return io_.refuse(x, code);
  if (at->box.settings == before)
    return show_state(x, body.id);
  write_box(x, body.id);
}

ec conversation_requests::apply(list_entry& of, const wire::change_conversation& what) const {
  auto& settings = of.box.settings;
  switch (what.what) {
    case wire::conversation_change::pin: {
      auto pinned = [](const auto& x) { return x.second.box.settings.pinned; };
      auto count =
        static_cast<size_t>(std::count_if(state_.list.begin(), state_.list.end(), pinned));
      if (what.yes && !settings.pinned && count >= limits::pins_per_user)
        return ec::too_many_pins;
      settings.pinned = what.yes;
      return ec::none;
    }
    case wire::conversation_change::mute:
      settings.muted_until = what.until;
      return ec::none;
    case wire::conversation_change::hide:
      if (what.yes != of.hidden())
        settings.hidden_below = what.yes ? of.head_ordinal + 1 : 0;
      return ec::none;
    case wire::conversation_change::mark_unread:
      if (what.seq > of.visible_head())
        return ec::unknown_message;
      settings.unread_from = what.seq;
      return ec::none;
    case wire::conversation_change::notify:
      if (what.notify > wire::notify_level::none)
        return ec::unsupported;
      settings.notify = what.notify;
      return ec::none;
  }
  return ec::unsupported;
}

void conversation_requests::put_box(effect& change, conversation_id id) {
  pushes_.before_change(id);
  auto& known = state_.list.at(id);
  known.box.stamp.digest = 0; // Devices may see this state, also if the next change undoes it.
  change.put(keys::mailbox(state_.id, id), record::encode(known.box));
  known.box_dirty = false;
}

void conversation_requests::tell_devices(conversation_id id, session_id except) {
  std::vector<std::pair<session_id, frame>> told;
  for (auto& to : state_.devices)
    if (to.who->session != except && to.cursors_loaded)
      told.emplace_back(to.who->session,
                        wire::encode_answer(0, describe_to(to, id, state_.list.at(id))));
  if (told.empty())
    return;
  // As an answer from memory: more may have changed, and not be durable yet.
  io_.commit({}, [this, told = std::move(told)] {
    for (auto& [session, bytes] : told)
      state_.out->answer(session, 0, bytes);
  });
}

/// Answers when it is durable, and shows all devices what has become of it.
void conversation_requests::write_box(const waiting_request& x, conversation_id id) {
  effect change;
  put_box(change, id);
  io_.commit_for(x, std::move(change), [this, x, id] {
    count_unread({id}, [this, x, id] {
      tell_devices(id, x.from->session);
      if (auto& known = state_.list.at(id); io_.appends() == 0 && known.is_counted())
        io_.answer(x, describe(id, known));
      else
        show_state(x, id);
    });
  });
  state_.out->appends.back().may_wait = wire::is_any<wire::read>(x.what.body);
}

void conversation_requests::show_state(const waiting_request& x, conversation_id id) {
  count_unread({id}, [this, x, id] {
    auto& known = state_.list.at(id);
    if (known.is_counted())
      return io_.answer_from_memory(x, describe(id, known));
    heads_.doubt(known);
    waiting_.push_back(x);
  });
}

// -- counts ---------------------------------------------------------------------------------

/// Counts again where something has changed, as far as the copy goes that is read.
void conversation_requests::count_unread(std::vector<conversation_id> in,
                                         const std::function<void()>& then) {
  std::erase_if(in, [this](auto id) { return state_.list.at(id).is_counted(); });
  if (in.empty())
    return then();
  std::vector<std::pair<conversation_id, unread_counts>> asked;
  std::vector<query> queries;
  while (!in.empty() && asked.size() < limits::mentions_counted_at_once) {
    auto id = in.back();
    in.pop_back();
    auto& known = state_.list.at(id);
    asked.push_back({id, {known.box.read_seq, known.head}});
    queries.push_back({.range = keys::messages(id, known.head, known.head), .last = true});
    queries.push_back(
      query::of_row(keys::conversation(id))); // Before the rows that its timer changes.
    add_mention_queries(id, state_.id, known.box.read_seq + 1, known.visible_head(),
                        limits::mentions_counted, queries);
    queries.push_back(gone_behind(id, known.box.read_seq));
  }
  io_.load(std::move(queries), [this, asked, in, then](const rows& found) {
    for (size_t i = 0; i < asked.size(); ++i) {
      auto [id, counted] = asked[i];
      auto results = std::span{found.results}.subspan(5 * i, 5);
      for (auto& row : results[1])
        if (auto room = record::decode<record::conversation>(row.value.bytes()))
          counted.until = room->timer;
      counted.mentions =
        count_welcome(results.subspan(2, 2), limits::mentions_counted, state_, people_);
      counted.any_mention = !results[2].empty() || !results[3].empty();
      counted.gone = static_cast<uint32_t>(count_gone(results[4], counted.read, counted.head));
      if (results[0].empty())
        counted.head = 0; // There may be more.
      state_.list.at(id).counted = counted;
    }
    count_unread(in, then);
  });
}

// -- the list -------------------------------------------------------------------------------

void conversation_requests::decide(const waiting_request& x, const wire::list_conversations& body) {
  if (!body.changed_since.empty() && !is_list_cursor(body.changed_since))
    return io_.refuse(x, {ec::malformed, "'changed_since' must be the 'cursor' of an answer"});
  if (must_ask())
    ask_for_page(x);
  else if (body.wants_cursor() && !going_on_)
    heads_.ask_all_again();
  if (!knows_heads(body.first_tag())) {
    waiting_.push_back(x);
    return;
  }
  if (body.wants_cursor())
    return count_unread(not_counted({}, true),
                        [this, x] { tenants_.when_known(x, [this, x] { show_changes(x); }); });
  tenants_.when_known(x, [this, x] { show_list(x); });
}

void conversation_requests::show_list(const waiting_request& x) {
  auto& body = std::get<wire::list_conversations>(x.what.body);
  if (body.unread) // The filter needs the counts.
    return count_unread(not_counted(body.first_tag(), body.which != wire::conversation_list::shown),
                        [this, x] { show_page(x, select(x)); });
  auto what = select(x);
  for (auto id : what.ids)
    state_.list.at(id).doubt_counts(state_.now.trusted());
  auto counted = what.sums ? not_counted(body.first_tag(), false) : what.ids;
  count_unread(std::move(counted), [this, x, what = std::move(what)] { show_page(x, what); });
}

void conversation_requests::for_each_concerned(
  std::string_view tag, const std::function<void(conversation_id, list_entry&)>& use) const {
  if (tag.empty()) {
    for (auto& [id, x] : state_.list)
      use(id, x);
    return;
  }
  for (auto id : state_.list.tagged(tag))
    use(id, state_.list.at(id));
  for (auto id : pushes_.in_badge())
    if (auto& x = state_.list.at(id); !has_tag(x, tag))
      use(id, x);
}

bool conversation_requests::knows_heads(std::string_view tag) const {
  auto& all = state_.list;
  if (all.heads_known() || tag.empty())
    return all.heads_known();
  auto is_known = [&all](auto id) { return all.at(id).head_known; };
  return std::ranges::all_of(all.tagged(tag), is_known)
         && std::ranges::all_of(pushes_.in_badge(), is_known);
}

/// The first page needs all heads of its list, for the order and the sums. Further pages ask only
/// for their own.
void conversation_requests::ask_for_page(const waiting_request& x) {
  auto& what = std::get<wire::list_conversations>(x.what.body);
  auto keeps_order = state_.now.steady < order_kept_until_
                     && (tag_of_order_.empty() || tag_of_order_ == what.first_tag());
  if (what.after && keeps_order && knows_heads(what.first_tag()))
    return heads_.ask_once(select(x).ids);
  order_kept_until_ = state_.now.steady + limits::list_order_kept;
  tag_of_order_ = what.first_tag();
  std::vector<conversation_id> all;
  for_each_concerned(what.first_tag(), [&all](auto id, auto&) { all.push_back(id); });
  heads_.ask_once(all);
}

std::vector<conversation_id> conversation_requests::not_counted(std::string_view tag,
                                                                bool hidden_too) const {
  std::vector<conversation_id> result;
  for_each_concerned(tag, [&](conversation_id id, list_entry& x) {
    x.doubt_counts(state_.now.trusted());
    if ((hidden_too || !x.hidden()) && !x.is_counted())
      result.push_back(id);
  });
  return result;
}

conversation_requests::selection
conversation_requests::select(const waiting_request& request) const {
  auto& what = std::get<wire::list_conversations>(request.what.body);
  using list = wire::conversation_list;
  auto after = what.which == list::all ? sort_key{{}, {}, what.after}
                                       : sort_key{what.pinned, what.active, what.after};
  std::vector<sort_key> found;
  selection result;
  list_filter filter{what};
  result.sums = what.which == list::shown;
  for_each_concerned(what.first_tag(), [&](conversation_id id, const list_entry& x) {
    if ((what.which != list::all && x.hidden() != (what.which == list::hidden)) || !filter.passes(x)
        || !tenants_.is_visible(id, *request.from))
      return;
    ++result.total;
    auto at = what.which == list::all ? sort_key{{}, {}, id}
                                      : sort_key{x.box.settings.pinned, x.active(), id};
    if (!what.after || after < at)
      found.push_back(at);
  });
  auto limit = rows_of_page(what.limit);
  result.more = found.size() > limit;
  auto end = found.begin() + static_cast<ptrdiff_t>(std::min(found.size(), limit));
  std::partial_sort(found.begin(), end, found.end());
  std::for_each(found.begin(), end, [&result](auto& x) { result.ids.push_back(x.id); });
  return result;
}

/// The answer waits for the stamps, as every answer from memory waits for earlier appends.
void conversation_requests::show_changes(const waiting_request& x) {
  auto& asked = std::get<wire::list_conversations>(x.what.body);
  auto what = select(x);
  effect stamps;
  auto& changes = what.changes.emplace(state_, asked.changed_since, stamps);
  if (!stamps.empty())
    io_.commit_for(x, std::move(stamps), [] {});
  if (changes.are_known())
    what.ids = changes.first(rows_of_page(asked.limit));
  show_page(x, what);
}

void conversation_requests::show_page(const waiting_request& x, const selection& what) {
  auto with_data =
    wire::has_extra(std::get<wire::list_conversations>(x.what.body).with, wire::with_data);
  std::vector<query> queries;
  for (auto id : what.ids) {
    auto head = state_.list.at(id).last_visible();
    queries.push_back({.range = keys::messages(id, 0, head), .last = true});
    queries.push_back(query::of_row(keys::hidden(id, state_.id, head)));
    queries.push_back(query::of_row(keys::conversation(id)));
    if (with_data)
      queries.push_back(query::of_row(keys::member(id, state_.id)));
  }
  io_.load(queries, [this, x, what, queries](const rows& found) {
    complete_lasts(what, queries, found, [this, x, what](const rows& complete) {
      skip_asides(what, complete,
                  [this, x, what](const rows& shown) { answer_page(x, what, shown); });
    });
  });
}

/// A replica on this node may lag behind the head that its room has told, most of all after a
/// start. Its leader is asked then. If that fails, the page shows the older message.
void conversation_requests::complete_lasts(const selection& what, const std::vector<query>& asked,
                                           const rows& found,
                                           const std::function<void(const rows&)>& then) {
  std::vector<size_t> places;
  std::vector<query> again;
  for (size_t i = 0; i < what.ids.size(); ++i) {
    auto at = i * (asked.size() / what.ids.size());
    auto& known = state_.list.at(what.ids[i]);
    learn_first(known, found.results[at + 2]);
    auto head = known.last_visible();
    auto& last = found.results[at];
    auto have = last.empty() ? 0 : keys::seq_at_end(last[0].key.bytes());
    if (have < head && head >= known.first) {
      places.push_back(at);
      again.push_back(asked[at]);
    }
  }
  replace_results(found, places, std::move(again), then);
}

/// Replaces each last record that is not shown by the last one that is.
void conversation_requests::skip_asides(const selection& what, const rows& found,
                                        const std::function<void(const rows&)>& then) {
  std::vector<size_t> places;
  std::vector<query> queries;
  for (size_t i = 0; i < what.ids.size(); ++i) {
    auto at = i * (found.results.size() / what.ids.size());
    auto& last = found.results[at];
    auto aside = last.empty() ? 0 : wire::peek_aside(last[0].value);
    if (aside == 0)
      continue;
    auto id = what.ids[i];
    auto seq = last_in_stays(state_.list.at(id).box, keys::seq_at_end(last[0].key.bytes()) - aside);
    places.insert(places.end(), {at, at + 1});
    queries.push_back({.range = keys::messages(id, 0, seq), .last = true});
    queries.push_back(query::of_row(keys::hidden(id, state_.id, seq)));
  }
  replace_results(found, places, std::move(queries), then);
}

/// Reads the results at `places` anew from their leaders. If that fails, they stay as they are.
void conversation_requests::replace_results(const rows& found, const std::vector<size_t>& places,
                                            std::vector<query> again,
                                            const std::function<void(const rows&)>& then) {
  if (again.empty())
    return then(found);
  auto replace = [complete = found, places, then](const rows& latest) mutable {
    for (size_t i = 0; i < places.size() && latest.code == ec::none; ++i)
      complete.results[places[i]] = latest.results[i];
    then(complete);
  };
  io_.load_elsewhere(std::move(again), replace, true);
}

void conversation_requests::answer_page(const waiting_request& x, const selection& what,
                                        const rows& found) {
  auto with_data =
    wire::has_extra(std::get<wire::list_conversations>(x.what.body).with, wire::with_data);
  wire::conversations_page page{{}, what.more, what.total};
  if (what.sums)
    sum_up(x, page);
  size_t each = with_data ? 4 : 3;
  std::deque<listed_data> data;
  std::vector<frame> lasts;
  size_t bytes = 0;
  for (size_t i = 0; i < what.ids.size(); ++i) {
    auto& last = lasts.emplace_back();
    auto results = std::span{found.results}.subspan(each * i, each);
    auto& known = state_.list.at(what.ids[i]);
    if (!results[0].empty() && keys::seq_at_end(results[0][0].key.bytes()) >= known.first)
      last = results[0][0].value;
    if (!last.empty() && !results[1].empty())
      last = tombstone_of(last, {wire::tombstone_kind::hidden, 0});
    auto& own = data.emplace_back(with_data ? data_in(results[2], results[3]) : listed_data{});
    bytes += last.size_bytes() + own.of_room.size() + own.of_member.size();
    if (bytes > limits::page_bytes) {
      page.more = true;
      break;
    }
    auto state = describe(what.ids[i], state_.list.at(what.ids[i]));
    state.last = last.bytes();
    state.data = own.of_room;
    state.member_data = own.of_member;
    page.conversations.push_back(state);
  }
  auto cursor = what.changes ? what.changes->complete(page) : std::string{};
  page.cursor = cursor;
  if (what.changes) // They ignore filters.
    std::erase_if(page.conversations,
                  [&](auto& row) { return !tenants_.is_visible(row.id, *x.from); });
  io_.answer_from_memory(x, std::move(page));
  if (state_.devices.empty())
    rests_.update_now_and_then();
}

void conversation_requests::sum_up(const waiting_request& request,
                                   wire::conversations_page& page) const {
  auto& asked = std::get<wire::list_conversations>(request.what.body);
  page.badge = pushes_.badge();
  list_filter filter{asked};
  for_each_concerned(asked.first_tag(), [&](conversation_id id, const list_entry& x) {
    if (x.hidden() || x.unread() == 0 || !filter.passes(x)
        || !tenants_.is_visible(id, *request.from))
      return;
    (x.box.is_muted(state_.now.trusted()) ? page.muted_unread : page.unread) += x.unread();
    page.mentions += x.counted.mentions;
  });
}

} // namespace parley::core
