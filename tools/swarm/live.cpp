#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "tools/swarm/scenario.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace parley::swarm {

namespace {

/// Seconds in which all users must be in the live room.
constexpr double live_room_within = 300;

/// One live room of all users. It guarantees no delivery, so this only counts.
class live final : public scenario {
public:
  live(world& where, cast who) : world_(where), who_(who), owner_(*who.front()) {
    // nop
  }

  status prepare() override {
    auto nonce = random_number();
    world_.live_room = room_conversation(owner_.user(), owner_.device(), nonce);
    ask(wire::create_room{.nonce = nonce, .title = "live", .members = next_names(), .live = true});
    auto is_ready = [this] {
      return std::ranges::all_of(who_.subspan(1), [](auto& x) { return x->delivered() > 0; });
    };
    if (!world_.run_until([this, &is_ready] { return !failure_.ok() || is_ready(); },
                          live_room_within))
      return {ec::retry, "making the live room takes too long"};
    for (auto& x : who_.first(std::min(world_.how.publishers, who_.size())))
      world_.pace.add(*x, world_.live_room, {});
    return failure_;
  }

  void verify() override {
    world_.run_until([this] { return outstanding() == 0; }, world_.how.drain_seconds);
  }

  void report(nlohmann::json& out) const override {
    out["dropped"] = world_.counted.dropped + outstanding();
  }

private:
  std::vector<std::string_view> next_names() {
    std::vector<std::string_view> names;
    for (; invited_ < who_.size() && names.size() < limits::names_per_request; ++invited_)
      names.push_back(who_[invited_]->name());
    return names;
  }

  void ask(const wire::client_body& what) {
    owner_.client().request<wire::change>(
      what, [this](const wire::error& error, const wire::change&) {
        if (error.code != ec::none)
          failure_ = {error.code, "the live room cannot be made: " + std::string{error.text}};
        else if (invited_ < who_.size())
          ask(wire::invite{world_.live_room, next_names()});
      });
  }

  /// Deliveries that have neither come nor been reported as dropped.
  uint64_t outstanding() const {
    auto due = world_.counted.acked * who_.size();
    return due - std::min(due, world_.counted.live + world_.counted.dropped);
  }

  world& world_;
  cast who_;
  bot& owner_;
  size_t invited_ = 1;
  status failure_;
};

} // namespace

std::unique_ptr<scenario> make_live(world& where, cast who) {
  return std::make_unique<live>(where, who);
}

} // namespace parley::swarm
