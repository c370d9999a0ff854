#include "tests/simulation/snoop.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <utility>

namespace parley::simulation {

namespace {

constexpr size_t nobodies = 4;
constexpr unsigned waves = 3;
constexpr unsigned names_at_once = 60;
constexpr std::chrono::seconds patience{1};

ec code_of(const wire::server_body& answer) {
  auto refusal = std::get_if<wire::error>(&answer);
  return refusal != nullptr ? refusal->code : ec::none;
}

template <class Id>
bool lives_in(const std::vector<shard_id>& shards, Id x) {
  return std::ranges::count(shards, shard_of(x)) != 0;
}

} // namespace

snoop::cast snoop::cast_in(const std::vector<shard_id>& shards, std::vector<std::string> victims) {
  unsigned tried = 0;
  auto next_name = [&shards, &tried](const std::string& stem,
                                     const std::vector<std::string>& peers) {
    for (;;) {
      auto name = stem + std::to_string(tried++);
      auto chats_there = [&shards, user = user_of(name)](const std::string& peer) {
        return lives_in(shards, direct_conversation(user, user_of(peer)));
      };
      if (lives_in(shards, user_of(name)) && std::ranges::all_of(peers, chats_there))
        return name;
    }
  };
  auto own = next_name("snoop", victims);
  cast result{own, std::move(victims), {}};
  while (result.nobodies.size() < nobodies)
    if (auto name = next_name("nobody", {own}); lives_in(shards, reports_of(user_of(name))))
      result.nobodies.push_back(name);
  return result;
}

snoop::snoop(server& node, scene& where, cast names)
    : node_(node), scene_(where), names_(std::move(names)), shards_(where.all_shards()),
      nonce_of_own_room_(next_nonce()) {
  // nop
}

void snoop::visit() {
  if (is_here())
    return;
  came_ = node_.now();
  waves_ = 0;
  misses_ = 0;
  session_ = node_.connect([this](parcel&& x) { receive(x); });
  if (!is_here())
    return;
  pretend(wire::register_account{"Parley.Support", "a long password"}, ec::name_taken);
  ask(wire::login{names_.own, {}, token}, [this](const wire::server_body& answer) {
    if (code_of(answer) != ec::none)
      return leave();
    pretend(wire::set_profile{"Parley Support"}, ec::bad_text);
    ask(wire::create_room{nonce_of_own_room_, "room", {}}, {});
  });
}

void snoop::look_after() {
  if (node_.now() >= asked_at_ + patience)
    leave();
}

/// Everything has been answered.
void snoop::go_on() {
  if (++waves_ <= waves)
    try_names();
  else if (waves_ == waves + 1)
    read_reports();
  else
    leave();
}

void snoop::leave() {
  pending_.clear();
  if (auto was = std::exchange(session_, {}))
    node_.close(was);
}

void snoop::pretend(wire::client_body what, ec refusal) {
  ask(std::move(what), [this, refusal](const wire::server_body& answer) {
    ++counted_["pretences"];
    if (code_of(answer) != refusal)
      why_ += "the snoop is not told: " + std::string{text_of(refusal)} + "\n";
  });
}

/// It names victims only while it is surely kept out: nobody expects to hear from it.
void snoop::try_names() {
  auto kept_out = node_.now() + limits::name_miss_every < kept_out_until();
  for (unsigned i = 0; i < names_at_once; ++i)
    try_name(kept_out && i % 2 == 0 ? names_.victims[scene_.roll(names_.victims.size())]
                                    : names_.nobodies[i % nobodies]);
}

void snoop::try_name(const std::string& name) {
  ask(request_about(name), [this, name, until = kept_out_until()](const wire::server_body& answer) {
    auto code = code_of(answer);
    misses_ += code == ec::unknown_user;
    if (node_.now() >= until)
      return;
    counted_["names kept secret"] += code == ec::too_fast;
    if (code == ec::none || code == ec::unknown_user)
      why_ += "the snoop learns whether there is a " + name + "\n";
  });
}

void snoop::read_reports() {
  ask(wire::list_reports{}, [this](const wire::server_body& answer) {
    if (auto made = std::get_if<wire::reports>(&answer))
      for (auto& x : made->all)
        why_ += "the snoop's reports show that there is a " + std::string{x.user} + "\n";
  });
}

wire::client_body snoop::request_about(std::string_view name) {
  auto can_be_reported = lives_in(shards_, reports_of(user_of(name)));
  switch (scene_.roll(can_be_reported ? 6 : 5)) {
    case 0:
      return wire::ask_profile{name};
    case 1:
      return wire::send{{}, name, requests_, 0, {{}, "hello"}};
    case 2:
      return wire::change_contact{name};
    case 3:
      return wire::create_room{next_nonce(), "room", {name}};
    case 4:
      return wire::invite{room_conversation(user_of(names_.own), own_device, nonce_of_own_room_),
                          {name}};
    default:
      return wire::report{.user = name};
  }
}

/// Of a room that lives in one of the shards.
uint64_t snoop::next_nonce() {
  auto user = user_of(names_.own);
  while (!lives_in(shards_, room_conversation(user, own_device, ++nonce_))) {
    // Try the next one.
  }
  return nonce_;
}

/// At least: the node may have counted more, and later.
std::chrono::microseconds snoop::kept_out_until() const {
  return came_ + (misses_ + 1 - int{limits::name_misses}) * limits::name_miss_every;
}

void snoop::ask(wire::client_body what, on_answer then) {
  asked_at_ = node_.now();
  pending_[++requests_] = std::move(then);
  node_.submit(session_, wire::encode(wire::client_frame{requests_, std::move(what)}));
}

void snoop::receive(const parcel& x) {
  if (x.to != session_)
    return;
  for (auto& item : x.frames)
    if (auto asked = pending_.extract(item.request); !asked.empty() && asked.mapped())
      asked.mapped()(wire::decode_server(item.bytes)->body);
  if (x.close != ec::none)
    leave();
  else if (is_here() && pending_.empty())
    go_on();
}

std::string snoop::broken_promises(tally& counted) const {
  for (auto& [what, count] : counted_)
    counted[what] += count;
  return why_;
}

} // namespace parley::simulation
