#pragma once

#include "actors/core/mail/batches.hpp"
#include "actors/core/shard/contact_sweep.hpp"
#include "actors/core/shard/expiry_sweep.hpp"
#include "actors/core/shard/keeper_mail.hpp"
#include "actors/core/shard/profile_changes.hpp"
#include "actors/core/shard/residents.hpp"
#include "actors/core/shard/retention_sweep.hpp"
#include "actors/core/shard/search_sweep.hpp"
#include "actors/core/shard/shard_route.hpp"
#include "actors/core/shard/subscriptions.hpp"
#include "actors/core/shard/timer_watch.hpp"
#include "actors/core/shard/usage_sweep.hpp"
#include "actors/core/shard/watchers.hpp"
#include "schema/codec.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace parley::core {

/// What one slice of the id space decides: finds its rooms and inboxes by id, wakes them and lets
/// them go, and remembers who subscribed to rooms that sleep and who watches users that do.
///
///   nobody leads --> mail waits, up to limits::backlog and limits::leader_within
///   another node --> mail is sent on to it
///   this node    --> rooms, inboxes and the outbox relay live here, in its epoch
///
/// `Host` carries it out: an actor, or a simulation. It has the types `room`, `inbox`, `keeper`
/// and `relay`, which are handles, and
///
///   wake(id, life)         begins a room, inbox or keeper, and gives its handle
///   begin_relay(life)      likewise
///   send(handle, event)    hands over, in order
///   retire(handle)         it has nothing to do and ends
///   kill(handle)           it ends at once, whatever it does
///   fence(writer)          asks the journal to refuse a failed writer; then comes fenced()
///   send_on(node, mails)   to the node that leads
///   resync(unsure)         tells all sessions and shards of this node
///   next_writer()          one that nobody else has
///   now()                  the time of this step
///   carry(actions)         all else
template <class Host>
class shard {
public:
  using rooms = residents<conversation_id, typename Host::room, room_event>;
  using inboxes = residents<user_id, typename Host::inbox, inbox_event>;
  using keepers = residents<keeper_id, typename Host::keeper, inbox_event>;

  shard(shard_id id, node_id self, Host& host)
      : id_(id), host_(host), route_(self), sweep_(id), contacts_(id), usage_(id), expiries_(id),
        search_(id), timers_(id) {
    // nop
  }

  // -- who leads ------------------------------------------------------------------------

  /// The node `leader` decides from now on, in `epoch`; nobody if it is 0.
  void follow(node_id leader, uint64_t epoch) {
    auto change = route_.follow(leader, epoch);
    if (change.ended)
      end_residents();
    if (change.lost)
      expect_leader();
    if (change.begins) {
      relay_ = host_.begin_relay(life{host_.next_writer(), epoch});
      sweep_.lead(host_.now());
      contacts_.lead(host_.now());
      usage_.lead(host_.now());
      expiries_.lead(host_.now());
      timers_.lead(host_.now());
    }
    if (change.unsure)
      resync_all();
    if (change.known)
      forward_what_waited();
  }

  /// The rooms are to index their earlier messages up to this level.
  void follow_search(record::search_level level) {
    search_.follow(route_.leading() ? level : record::search_level::none, host_.now());
  }

  /// The link to another node is new.
  void relinked(node_id peer) {
    using resync = shard_route::resync;
    auto who = route_.relinked(peer);
    if (who == resync::everybody)
      resync_all();
    else if (who == resync::own_inboxes)
      tell_inboxes(unsure{0, peer});
  }

  void tell_inboxes(const inbox_event& x) {
    std::vector<user_id> awake;
    inboxes_.for_each([&awake](user_id user, const auto&) { awake.push_back(user); });
    std::sort(awake.begin(), awake.end()); // So that a simulation can be repeated.
    for (auto user : awake)
      give(user, inbox_event{x});
  }

  // -- mail -----------------------------------------------------------------------------

  void forward(room_mails& x) {
    if (goes_elsewhere(x))
      return;
    std::vector<subscriptions::question> questions;
    for (auto& mail : x.items) {
      if (auto wish = std::get_if<subscribe>(&mail.what)) {
        if (!wish->once && !subscriptions_.add(mail.to, *wish))
          continue;
        questions.push_back({mail.to, *wish});
        if (wish->once || !rooms_.find(mail.to))
          continue; // A login wakes no room.
      } else if (auto gone = std::get_if<unsubscribe>(&mail.what)) {
        if (!subscriptions_.remove(mail.to, *gone) || !rooms_.find(mail.to))
          continue;
      } else if (auto resting = std::get_if<resting_rooms>(&mail.what)) {
        take(std::move(*resting));
        continue;
      } else if (is_from_watcher(mail.what)) {
        give(mail.to, std::move(mail.what));
        rooms_.find(mail.to)->watched = true;
        continue;
      }
      give(mail.to, std::move(mail.what));
    }
    if (questions.empty())
      return;
    actions out;
    subscriptions_.ask(std::move(questions), out);
    host_.carry(std::move(out));
  }

  void forward(inbox_mails& x) {
    if (goes_elsewhere(x))
      return;
    for (auto& mail : x.items) {
      if (is_for_keeper(mail.to, mail.what)) [[unlikely]] {
        if (auto change = std::get_if<profile_change>(&mail.what))
          profiles_.add(change->user, host_.now().steady, inboxes_.size());
        else
          give(same_bits<keeper_id>(mail.to), std::move(mail.what));
        continue;
      }
      auto gone = std::holds_alternative<detach>(mail.what)
                  || std::holds_alternative<head>(mail.what)
                  || std::holds_alternative<notes_found>(mail.what)
                  || std::holds_alternative<rest_decided>(mail.what);
      if (gone && !inboxes_.find(mail.to))
        continue; // Nobody there who would care.
      auto note = std::get_if<presence_note>(&mail.what);
      if (note == nullptr || passes(mail.to, *note))
        give(mail.to, std::move(mail.what));
    }
  }

  void forward(relay_mail& x) {
    if (!goes_elsewhere(x))
      host_.send(relay_, std::move(x.what));
  }

  /// Of a room; users who are not online are not told.
  void forward(tell& x) {
    if (goes_elsewhere(x))
      return;
    std::vector<room_mail> strangers;
    std::visit([&x](auto& y) { y.slow = y.slow || x.is_for_crowd(); }, x.what);
    for (auto user : x.to)
      if (auto inbox = inboxes_.find(user))
        give(inboxes_, *inbox, std::visit([](auto& y) { return inbox_event{y}; }, x.what));
      else
        strangers.push_back({x.conversation, unsubscribe{user, route_.epoch()}});
    if (strangers.empty())
      return;
    actions out;
    out.rooms = std::move(strangers);
    host_.carry(std::move(out));
  }

  void forward(arrived_mails& x) {
    if (goes_elsewhere(x))
      return;
    // Runs of one kind stay together: a login's questions become one load.
    room_mails to_rooms;
    inbox_mails to_inboxes;
    auto hand_over = [&] {
      if (!to_rooms.items.empty())
        forward(to_rooms);
      if (!to_inboxes.items.empty())
        forward(to_inboxes);
      to_rooms.items.clear();
      to_inboxes.items.clear();
    };
    for (auto& item : x.items) {
      if (auto to_room = std::get_if<room_mail>(&item)) {
        if (!to_inboxes.items.empty())
          hand_over();
        to_rooms.items.push_back(std::move(*to_room));
      } else if (auto to_inbox = std::get_if<inbox_mail>(&item)) {
        if (!to_rooms.items.empty())
          hand_over();
        to_inboxes.items.push_back(std::move(*to_inbox));
      } else {
        hand_over();
        if (auto to_relay = std::get_if<relay_mail>(&item))
          forward(*to_relay);
        else if (auto told = std::get_if<tell>(&item))
          forward(*told);
      }
    }
    hand_over();
  }

  void take(const rows& x, const retention_rules& general, uint16_t format) {
    if (timer_watch::asked(x.token)) {
      for (auto& owner : timers_.answered(x, host_.now()))
        std::visit([this](auto id) { this->wake_if_asleep(id); }, owner);
      return;
    }
    if (x.token == usage_sweep::token) {
      if (usage_sweep::has_found(x) && route_.leading())
        give(own_keeper(), job_news{{}, {record::job_order::verb::fold_usage}});
      return;
    }
    if (x.token == expiry_sweep::token) {
      auto before = host_.now().earliest() - std::chrono::microseconds{general.audit}.count();
      if (expiries_.take(x, before))
        give(
          own_keeper(),
          job_news{{}, {record::job_order::verb::expire_audit, {}, static_cast<uint64_t>(before)}});
      return;
    }
    if (x.token == search_sweep::token) {
      for (auto id : search_.answered(x, host_.now()))
        give(id, tick{});
      return;
    }
    if (contact_sweep::asked(x.token)) {
      for (auto user : contacts_.answered(x, host_.now()))
        wake_if_asleep(user);
      return;
    }
    actions out;
    std::vector<conversation_id> found;
    if (retention_sweep::asked(x.token))
      found = sweep_.answered(x, general, format, host_.now(), out);
    else
      subscriptions_.answered(x, out);
    if (sweep_.take_catalog_request())
      give(own_keeper(), job_news{{}, {record::job_order::verb::build_catalog}});
    for (auto id : found)
      wake_if_asleep(id);
    host_.carry(std::move(out));
  }

  // -- letting go -------------------------------------------------------------------------

  /// The room or inbox of this writer refuses everything, so it gets no more.
  void failed(writer_id writer) {
    auto same = [writer](const auto& x) { return x.writer == writer; };
    if (auto id = rooms_.find_if(same))
      rooms_.find(*id)->failed = true;
    else if (auto user = inboxes_.find_if(same))
      inboxes_.find(*user)->failed = true;
    else if (auto keeper = keepers_.find_if(same))
      keepers_.find(*keeper)->failed = true;
  }

  /// A room or inbox has nothing to do, and has handled so many events. It is let go if that is all
  /// that was forwarded, and is woken again at its `timer` unless that is 0. After a failure it
  /// says so after every event.
  void done(conversation_id id, uint64_t handled, bool failed, time_us timer = 0) {
    done(rooms_, id, handled, failed, timer);
  }

  void done(user_id id, uint64_t handled, bool failed, time_us timer = 0) {
    done(inboxes_, id, handled, failed, timer);
  }

  void done(keeper_id id, uint64_t handled, bool failed, time_us timer = 0) {
    done(keepers_, id, handled, failed, timer);
  }

  enum class kind : uint8_t { none, room, inbox, keeper };

  /// The one whose handle this is has crashed. What it was.
  template <class Is>
  kind crashed(Is is) {
    auto same = [&is](const auto& x) { return !x.fencing && is(x.who); };
    if (auto id = rooms_.find_if(same)) {
      fence_off(*rooms_.find(*id));
      return kind::room;
    }
    if (auto user = inboxes_.find_if(same)) {
      fence_off(*inboxes_.find(*user));
      return kind::inbox;
    }
    if (auto keeper = keepers_.find_if(same)) {
      fence_off(*keepers_.find(*keeper));
      return kind::keeper;
    }
    return kind::none;
  }

  /// The journal has nothing any more from a writer that failed: its next life begins.
  void fenced(writer_id writer) {
    auto same = [writer](const auto& x) { return x.fencing && x.writer == writer; };
    if (auto id = rooms_.find_if(same))
      restart(rooms_, *id);
    else if (auto user = inboxes_.find_if(same))
      restart(inboxes_, *user);
    else if (auto keeper = keepers_.find_if(same))
      restart(keepers_, *keeper);
  }

  // -- time -------------------------------------------------------------------------------

  void arm(conversation_id id, std::chrono::microseconds at) {
    rooms_.arm(id, at);
  }

  void arm(user_id id, std::chrono::microseconds at) {
    inboxes_.arm(id, at);
  }

  void arm(keeper_id id, std::chrono::microseconds at) {
    keepers_.arm(id, at);
  }

  void step(tick x) {
    auto now = host_.now();
    if (x.skipped && route_.leading()) {
      timers_.expect(0, now);
      expiries_.look_now(now);
      rooms_.for_each([this, &x](conversation_id id, const auto&) { give(id, x); });
      tell_inboxes(x);
      keepers_.for_each([this, &x](keeper_id id, const auto&) { give(id, x); });
      host_.send(relay_, relay_event{x});
    }
    if (now.steady >= drop_at_)
      drop_what_waited();
    if (now.steady >= profiles_.next_deadline())
      announce(profiles_.take());
    if (now.steady >= next_sweep()) {
      actions out;
      sweep_.tick(now, out);
      contacts_.tick(now, out);
      usage_.tick(now, out);
      expiries_.tick(now, out);
      search_.tick(now, out);
      timers_.tick(now, out);
      host_.carry(std::move(out));
    }
    fire_timers(rooms_, now.steady);
    fire_timers(inboxes_, now.steady);
    fire_timers(keepers_, now.steady);
  }

  std::chrono::microseconds next_deadline() const {
    return std::min({rooms_.next_timer(), inboxes_.next_timer(), keepers_.next_timer(), drop_at_,
                     next_sweep(), profiles_.next_deadline()});
  }

  /// Returns false if forward() cannot have changed next_deadline(), which is costly to compute.
  bool may_have_new_deadline() const noexcept {
    return !route_.leading() || profiles_.next_deadline() != never;
  }

  // -- being looked at ----------------------------------------------------------------------

  const shard_route& route() const noexcept {
    return route_;
  }

  time_us first_key_expiry() const noexcept {
    return expiries_.first_key_expiry();
  }

  const rooms& awake_rooms() const noexcept {
    return rooms_;
  }

  const inboxes& awake_inboxes() const noexcept {
    return inboxes_;
  }

  const keepers& awake_keepers() const noexcept {
    return keepers_;
  }

  /// Nothing where this node does not lead.
  const typename Host::relay& relay() const noexcept {
    return relay_;
  }

  facts describe() const {
    return {{"leader", route_.leader().value},
            {"epoch", route_.epoch()},
            {"rooms-awake", rooms_.size()},
            {"inboxes-awake", inboxes_.size()},
            {"mail-without-leader", waiting_.size()},
            {"conversations-subscribed-to", subscriptions_.size()},
            {"users-watched", watchers_.size()}};
  }

private:
  using mail_batch = std::variant<room_mails, inbox_mails, relay_mail, tell, arrived_mails>;

  std::chrono::microseconds next_sweep() const noexcept {
    return std::min({sweep_.next_deadline(), contacts_.next_deadline(), usage_.next_deadline(),
                     expiries_.next_deadline(), search_.next_deadline(), timers_.next_deadline()});
  }

  void end_residents() {
    auto end = [this](const auto&, const auto& x) {
      if (!x.fencing) // Else it is gone.
        host_.kill(x.who);
    };
    rooms_.for_each(end);
    inboxes_.for_each(end);
    keepers_.for_each(end);
    host_.kill(relay_);
    rooms_ = {};
    inboxes_ = {};
    keepers_ = {};
    relay_ = nullptr;
    subscriptions_.clear();
    watchers_.clear();
    profiles_ = {};
    sweep_.rest();
    contacts_.rest();
    usage_.rest();
    expiries_.rest();
    search_.follow(record::search_level::none, host_.now());
    timers_.rest();
  }

  void resync_all() {
    host_.resync(unsure{uint64_t{1} << id_.value, {}});
  }

  // -- mail of a shard that another node leads, or nobody -------------------------------------

  /// Sends on, keeps or refuses what comes while this node does not lead.
  template <class Mails>
  bool goes_elsewhere(Mails& x) {
    using way = shard_route::way;
    constexpr auto from_node = std::is_same_v<Mails, arrived_mails>;
    auto to = route_.of_mail(from_node);
    if (to == way::here)
      return false;
    if constexpr (!from_node)
      if (to == way::to_leader) {
        send_on(x);
        return true;
      }
    if (to == way::nowhere || waiting_.size() == limits::backlog) {
      drop(x);
    } else {
      waiting_.push_back(std::move(x));
      expect_leader();
    }
    return true;
  }

  template <class Mails>
  void send_on(Mails& x) {
    node_mails mail;
    if constexpr (requires { x.items; })
      for (auto& item : x.items) {
        if (!is_for_this_node(item.what))
          mail.items.emplace_back(std::move(item));
      }
    else if (!is_for_this_node(x.what))
      mail.items.emplace_back(std::move(x));
    if (!mail.items.empty())
      host_.send_on(route_.leader(), std::move(mail));
  }

  /// Most commands reach the leader with their whole question; a hash was asked for by a life that
  /// is over; and the relay and the dispatcher that lead find their rows on disk.
  template <class What>
  static bool is_for_this_node(const What& x) {
    auto stays = [](const command* y) { return y != nullptr && !travels(*y->what); };
    if constexpr (std::is_same_v<What, room_event>)
      return stays(std::get_if<command>(&x)) || std::holds_alternative<place_order>(x)
             || std::holds_alternative<outbox_delivered>(x);
    else if constexpr (std::is_same_v<What, inbox_event>)
      return stays(std::get_if<command>(&x)) || std::holds_alternative<hashed>(x)
             || std::holds_alternative<dispatcher_rows>(x)
             || std::holds_alternative<push_result>(x);
    else if constexpr (std::is_same_v<What, relay_event>)
      return !std::holds_alternative<outbox_confirmed>(x);
    else
      return false;
  }

  void expect_leader() {
    if (drop_at_ == never)
      drop_at_ = host_.now().steady + limits::leader_within;
  }

  void forward_what_waited() {
    drop_at_ = never;
    for (auto& batch : std::exchange(waiting_, {})) {
      if (auto mails = std::get_if<room_mails>(&batch))
        std::erase_if(mails->items, [](const room_mail& x) { return is_abandoned(x.what); });
      std::visit([this](auto& x) { this->forward(x); }, batch);
    }
  }

  void drop_what_waited() {
    drop_at_ = never;
    for (auto& batch : std::exchange(waiting_, {}))
      std::visit([this](auto& x) { this->drop(x); }, batch);
    resync_all(); // Also of what the last leader has not answered.
  }

  /// Clients hear `retry`; everybody else repeats, or asks for heads.
  template <class Mail>
  void drop(const Mail& x) {
    if constexpr (requires { x.items; })
      for (auto& item : x.items)
        drop(item);
    else if constexpr (std::is_same_v<Mail, node_mail>)
      std::visit([this](auto& y) { this->drop(y); }, x);
    else if constexpr (std::is_same_v<Mail, room_mail> || std::is_same_v<Mail, inbox_mail>)
      if (auto asked = std::get_if<requests>(&x.what))
        refuse(*asked, ec::retry,
               route_.leader() ? "" : why_no_leader(std::is_same_v<Mail, room_mail>));
  }

  std::string why_no_leader(bool for_room) const {
    return "shard " + std::to_string(id_.value) + ", which holds "
           + (for_room ? "the conversation" : "an account that the request needs")
           + ", has no leader: a majority of its replicas may be down; repeat the request later";
  }

  void refuse(const requests& what, ec code, std::string_view text = {}) {
    actions out;
    for (auto& x : what.items)
      out.answer(what.from->session, x.number,
                 wire::encode_answer(x.number, wire::make_error(code, text)));
    host_.carry(std::move(out));
  }

  // -- rooms and inboxes --------------------------------------------------------------------

  void take(resting_rooms&& x) {
    using enum resting_rooms::verb;
    for (auto [id, joined] : x.rooms) {
      subscribe wish{x.user, x.epoch, joined};
      unsubscribe gone{x.user, x.epoch};
      if (x.what == listen && subscriptions_.add(id, wish) && rooms_.find(id))
        give(id, wish);
      else if (x.what == leave && subscriptions_.remove(id, gone) && rooms_.find(id))
        give(id, gone);
    }
    if (x.what == leave || x.rooms.empty())
      return;
    actions out;
    subscriptions_.ask(std::move(x), out);
    host_.carry(std::move(out));
  }

  static bool is_from_watcher(const room_event& x) {
    auto is_watch = [](auto& item) { return std::holds_alternative<wire::watch>(item.body); };
    auto asked = std::get_if<requests>(&x);
    return asked != nullptr ? std::ranges::any_of(asked->items, is_watch)
                            : std::holds_alternative<watch_lease>(x);
  }

  void announce(const changed_profiles& x) {
    tell_inboxes(x);
    std::vector<conversation_id> watched;
    rooms_.for_each([&watched](conversation_id id, const auto& room) {
      if (room.watched)
        watched.push_back(id);
    });
    std::sort(watched.begin(), watched.end()); // So that a simulation can be repeated.
    for (auto id : watched)
      give(id, x);
  }

  void wake_if_asleep(conversation_id id) {
    if (!rooms_.find(id))
      give(id, tick{});
  }

  void wake_if_asleep(user_id id) {
    if (!inboxes_.find(id))
      give(id, tick{});
  }

  void give(conversation_id to, room_event&& what) {
    auto& room = rooms_.find_or_wake(to, [&](auto& x) { wake(to, x, subscriptions_.of(to)); });
    auto asked = room.failed ? std::get_if<requests>(&what) : nullptr;
    if (asked != nullptr && room.waiting.size() >= limits::backlog)
      refuse(*asked, ec::overloaded);
    else
      give(rooms_, room, std::move(what));
  }

  void give(user_id to, inbox_event&& what) {
    give(inboxes_, inboxes_.find_or_wake(to, [&](auto& x) { wake(to, x, watchers_.of(to)); }),
         std::move(what));
  }

  void give(keeper_id to, inbox_event&& what) {
    auto wake_it = [&](auto& x) { wake(to, x, std::array<tick, 0>{}); };
    give(keepers_, keepers_.find_or_wake(to, wake_it), std::move(what));
  }

  keeper_id own_keeper() const noexcept {
    return same_bits<keeper_id>(nobody_in(id_));
  }

  template <class Residents, class Event>
  void give(Residents& all, typename Residents::resident& to, Event&& what) {
    if (to.failed) {
      all.keep(to, std::move(what)); // What is too much times out.
      return;
    }
    ++to.forwarded;
    host_.send(to.who, std::move(what));
  }

  /// `first`: what it is told before everything else.
  template <class Id, class Resident, class Events>
  void wake(Id id, Resident& x, Events&& first) {
    x.writer = host_.next_writer();
    x.who = host_.wake(id, life{x.writer, route_.epoch()});
    for (auto& event : first) {
      ++x.forwarded;
      host_.send(x.who, typename Resident::event{event});
    }
  }

  bool passes(user_id to, presence_note& x) {
    actions out;
    auto result = watchers_.pass(to, x, inboxes_.find(to) != nullptr, route_.epoch(), out);
    if (!out.inboxes.empty())
      host_.carry(std::move(out));
    return result;
  }

  template <class Residents, class Id>
  void done(Residents& all, Id id, uint64_t handled, bool failed, time_us timer) {
    auto x = all.find(id);
    if (x == nullptr || x->fencing || x->forwarded != handled)
      return;
    host_.retire(x->who);
    if (timer != 0)
      timers_.expect(timer, host_.now());
    if (failed || x->failed)
      fence_off(*x);
    else
      all.remove(id);
  }

  template <class Resident>
  void fence_off(Resident& x) {
    x.failed = x.fencing = true;
    x.who = nullptr;
    host_.fence(x.writer);
  }

  template <class Residents>
  void fire_timers(Residents& all, std::chrono::microseconds now) {
    while (auto due = all.take_due(now))
      if (auto id = *due; all.find(id)->fenced)
        restart(all, id);
      else
        give(id, tick{});
  }

  /// Without the backoff, a resident that writes at its start would spin while the disk is full.
  template <class Residents, class Id>
  void restart(Residents& all, Id id) {
    auto now = host_.now().steady;
    auto& failed = *all.find(id);
    failed.fenced = true;
    if (now < failed.restart_not_before)
      return all.arm(id, failed.restart_not_before);
    auto waiting = all.remove(id);
    recover(id);
    for (auto& event : waiting)
      give(id, std::move(event));
    if (auto next = all.find(id))
      next->restart_not_before = now + limits::restart_backoff;
  }

  void recover(conversation_id room) {
    give(room, tick{}); // It tells what the last one had no time to.
  }

  void recover(user_id inbox) {
    host_.send(relay_, relay_event{outbox_unsure{inbox}});
    timers_.expect(0, host_.now()); // It has handed over no timer, and may not be woken.
  }

  void recover(keeper_id keeper) {
    host_.send(relay_, relay_event{outbox_unsure{same_bits<user_id>(keeper)}});
  }

  shard_id id_;
  Host& host_;
  shard_route route_;
  std::vector<mail_batch> waiting_; ///< While nobody leads.
  std::chrono::microseconds drop_at_ = never;
  rooms rooms_;
  inboxes inboxes_;
  keepers keepers_;
  typename Host::relay relay_;
  subscriptions subscriptions_;
  watchers watchers_;
  profile_changes profiles_;
  retention_sweep sweep_;
  contact_sweep contacts_;
  usage_sweep usage_;
  expiry_sweep expiries_;
  search_sweep search_;
  timer_watch timers_;
};

} // namespace parley::core
