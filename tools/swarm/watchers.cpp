#include "schema/client/body_digest.hpp"
#include "schema/codec.hpp"
#include "tools/swarm/report.hpp"
#include "tools/swarm/scenario.hpp"
#include "tools/swarm/watch_checker.hpp"
#include "tools/swarm/watchable_room.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <deque>

namespace parley::swarm {

namespace {

/// Seconds in which all watchers must have begun.
constexpr double watches_within = 120;

/// Watchers that need a `watch` send it this often.
constexpr auto watch_every = std::chrono::milliseconds{100};

/// What all clients of the watchable room share.
struct stage {
  world& where;
  watch_checker judge;
  conversation_id room{};
  histogram latency{};
  std::string refusal{}; ///< Why the first watch was refused or ended.
  uint64_t ended = 0;
};

uint64_t digest_of_record(const wire::message& x) {
  auto content = std::get_if<wire::content>(&x.body);
  return content != nullptr ? digest_of(*content) : checker::no_body;
}

/// Tells the watchers' checker what the members see.
class members_view final : public client::events {
public:
  explicit members_view(stage& on) : stage_(on) {
    // nop
  }

  void on_sent(const client::sent_message& x) override {
    stage_.judge.acknowledged(x.seq);
  }

  void on_message(const wire::message& x) override {
    stage_.judge.member_got(x.seq, digest_of_record(x));
  }

private:
  stage& stage_;
};

/// Keeps a bot watching, through reconnects, and tells the checker what it gets.
class watcher final : public client::events {
public:
  watcher(stage& on, bot& who, size_t number) : stage_(on), bot_(who), number_(number) {
    who.listener = this;
  }

  /// Whether it watches, or may not.
  bool is_settled() const {
    return has_ended_ || (is_watching_ && bot_.client().online());
  }

  void watch_if_needed() {
    if (is_settled() || is_asking_ || !bot_.client().online())
      return;
    is_asking_ = true;
    bot_.client().request<wire::watching>(
      wire::watch{stage_.room},
      [this](const wire::error& error, const wire::watching& x) { answered(error, x); });
  }

  void on_session(const wire::session&) override {
    is_watching_ = false;
  }

  void on_watched(const wire::watched& batch) override {
    for (auto record : batch.records) {
      auto stored = wire::decode_server(record);
      auto x = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
      if (x == nullptr) // The checker finds it lost.
        continue;
      stage_.judge.got(number_, x->seq, digest_of_record(*x));
      if (auto latency = bot_.count_delivery(*x))
        stage_.latency.record(*latency);
    }
  }

  void on_watch_gap(const wire::watch_gap& x) override {
    stage_.judge.gap(number_, x.from, x.to);
  }

  void on_watch_ended(const wire::watch_ended& x) override {
    end(x.error);
  }

private:
  void answered(const wire::error& error, const wire::watching& x) {
    is_asking_ = false;
    is_watching_ = error.code == ec::none;
    if (is_watching_)
      stage_.judge.began(number_, x.head);
    else if (error.retryable)
      ++stage_.where.counted.errors[error.code];
    else
      end(error);
  }

  /// Nothing in this scenario takes the right to watch away, so this is a fault.
  void end(const wire::error& why) {
    has_ended_ = true;
    ++stage_.where.counted.errors[why.code];
    if (stage_.ended++ == 0)
      stage_.refusal = bot_.name() + " cannot watch: " + std::string{why.text};
  }

  stage& stage_;
  bot& bot_;
  size_t number_;
  bool is_asking_ = false;
  bool is_watching_ = false;
  bool has_ended_ = false;
};

/// One room in which some members write. All other users watch it without joining.
class watchers final : public scenario {
public:
  watchers(world& where, cast who)
      : world_(where), members_(who.first(where.how.room_size)),
        audience_(who.subspan(members_.size())), stage_{where, watch_checker{audience_.size()}} {
    // nop
  }

  status prepare() override {
    // The room's first event may arrive before its id is known, so the members wait for the id.
    for (auto& x : members_)
      x->go_offline();
    if (auto made = make_watchable_room(world_, members_, stage_.room); !made.ok())
      return made;
    for (auto& x : members_) {
      world_.judge.joined(x->device(), stage_.room, 1);
      x->listener = &members_view_;
      x->go_online();
    }
    for (auto& x : audience_)
      watchers_.emplace_back(stage_, *x, watchers_.size());
    auto has_room = [](auto& x) { return x->delivered() > 0; };
    if (!world_.run_until(
          [this, has_room] { return keep_watching() && std::ranges::all_of(members_, has_room); },
          watches_within))
      return {ec::retry, "beginning to watch takes too long"};
    for (auto& x : members_.first(std::min(world_.how.publishers, members_.size())))
      world_.pace.add(*x, stage_.room, {});
    return stage_.ended == 0 ? status{} : status{ec::forbidden, stage_.refusal};
  }

  void tick(double) override {
    keep_watching();
  }

  void verify() override {
    world_.run_until(
      [this] { return keep_watching() && (stage_.ended != 0 || stage_.judge.drained()); },
      world_.how.drain_seconds);
    world_.run_for(0.5); // A duplicate would come with the next batch.
    world_.counted.unanswered +=
      stage_.ended + watchers_.size()
      - static_cast<size_t>(std::ranges::count_if(watchers_, &watcher::is_settled));
  }

  void add_faults(checker::verdict& to) override {
    found_ = stage_.judge.finish();
    auto& faults = found_.faults;
    to.lost += faults.lost;
    to.duplicated += faults.duplicated;
    to.reordered += faults.reordered;
    to.forged += faults.forged;
    if (stage_.ended != 0)
      to.examples.push_back(stage_.refusal);
    to.examples.insert(to.examples.end(), faults.examples.begin(), faults.examples.end());
  }

  void report(nlohmann::json& out) const override {
    out["watchers"] = {{"count", watchers_.size()},
                       {"delivered", found_.delivered},
                       {"gaps", found_.gaps},
                       {"in_gaps", found_.in_gaps},
                       {"lost", found_.faults.lost},
                       {"duplicated", found_.faults.duplicated},
                       {"reordered", found_.faults.reordered},
                       {"forged", found_.faults.forged},
                       {"ended", stage_.ended},
                       {"latency_us", percentiles(stage_.latency)}};
  }

private:
  /// Returns true if it has looked at the watchers, and all are settled.
  bool keep_watching() {
    auto now = std::chrono::steady_clock::now();
    if (now < next_look_)
      return false;
    next_look_ = now + watch_every;
    for (auto& x : watchers_)
      x.watch_if_needed();
    return std::ranges::all_of(watchers_, &watcher::is_settled);
  }

  world& world_;
  cast members_;
  cast audience_;
  stage stage_;
  members_view members_view_{stage_};
  std::deque<watcher> watchers_;
  std::chrono::steady_clock::time_point next_look_;
  watch_checker::result found_;
};

} // namespace

std::unique_ptr<scenario> make_watchers(world& where, cast who) {
  return std::make_unique<watchers>(where, who);
}

} // namespace parley::swarm
