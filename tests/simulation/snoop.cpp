#include "tests/simulation/snoop.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits.hpp"

#include <utility>

namespace parley::simulation {

namespace {

constexpr std::string_view own_name = "snoop";
constexpr std::string_view token = "token of the snoop";
constexpr device_id own_device{1000};
constexpr uint64_t nonce_of_own_room = 1;
constexpr unsigned waves = 3;
constexpr unsigned names_at_once = 60;
constexpr std::chrono::seconds patience{1};

ec code_of(const wire::server_body& answer) {
  auto refusal = std::get_if<wire::error>(&answer);
  return refusal != nullptr ? refusal->code : ec::none;
}

} // namespace

snoop::snoop(simulated_node& node, std::vector<std::string> victims)
    : node_(node), victims_(std::move(victims)) {
  node_.add_account({std::string{own_name}, record::role::person, {}, {}, node_.time().wall},
                    own_device, std::string{token});
}

void snoop::visit() {
  come();
  for (unsigned i = 0; i < waves && await_answers(); ++i)
    try_names();
  if (await_answers())
    read_reports();
  await_answers();
  leave();
}

void snoop::come() {
  came_ = node_.now();
  misses_ = 0;
  session_ = node_.connect([this](parcel&& x) { receive(x); });
  pretend(wire::register_account{"Parley.Support", "a long password"}, ec::name_taken);
  ask(wire::login{own_name, {}, token}, [this](const wire::server_body& answer) {
    if (code_of(answer) != ec::none)
      return leave();
    pretend(wire::set_profile{{"Parley Support"}}, ec::bad_text);
    ask(wire::create_room{nonce_of_own_room, "room", {}}, {});
  });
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
    try_name(kept_out && i % 2 == 0 ? victims_[node_.dice()() % victims_.size()]
                                    : "nobody" + std::to_string(i));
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
  auto fresh = nonce_of_own_room + requests_;
  switch (node_.dice()() % 6) {
    case 0:
      return wire::ask_profile{name};
    case 1:
      return wire::send{{}, name, fresh, 0, {{}, "hello"}};
    case 2:
      return wire::change_contact{name};
    case 3:
      return wire::create_room{fresh, "room", {name}};
    case 4:
      return wire::invite{room_conversation(user_of(own_name), own_device, nonce_of_own_room),
                          {name}};
    default:
      return wire::report{.user = name};
  }
}

/// At least: the node may have counted more, and later.
std::chrono::microseconds snoop::kept_out_until() const {
  return came_ + (misses_ + 1 - int{limits::name_misses}) * limits::name_miss_every;
}

void snoop::ask(wire::client_body what, on_answer then) {
  pending_[++requests_] = std::move(then);
  node_.submit(session_, wire::encode(wire::client_frame{requests_, std::move(what)}));
}

/// False if the connection has ended, or some answer is lost.
bool snoop::await_answers() {
  auto until = node_.now() + patience;
  while (!pending_.empty() && node_.now() < until && node_.step(until)) {
    // Nobody else does anything.
  }
  return session_ && pending_.empty();
}

void snoop::receive(const parcel& x) {
  if (x.to != session_)
    return;
  for (auto& item : x.frames)
    if (auto asked = pending_.extract(item.request); !asked.empty() && asked.mapped())
      asked.mapped()(wire::decode_server(item.bytes)->body);
  if (x.close != ec::none)
    leave();
}

std::string snoop::broken_promises(tally& counted) const {
  for (auto& [what, count] : counted_)
    counted[what] += count;
  return why_;
}

} // namespace parley::simulation
