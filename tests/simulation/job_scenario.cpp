#include "tests/simulation/job_scenario.hpp"

#include "schema/identity.hpp"
#include "schema/limits/rooms.hpp"
#include "tests/simulation/schools.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

constexpr auto veteran_name = "helpdesk";
constexpr auto veteran_text = "of the veteran";
constexpr size_t leaver = 0;
constexpr size_t stayer = 1;
constexpr size_t messages_per_user = 3;

} // namespace

request_script::sender job_scenario::tenant::by_backend() {
  return [this]() -> patient_client& { return backend; };
}

request_script::sender job_scenario::tenant::by_user(size_t index) {
  return [this, index]() -> patient_client& { return index == 0 ? users.front() : users.back(); };
}

std::string job_scenario::tenant::text(std::string_view what) const {
  return std::string{what} + " in " + name;
}

job_scenario::job_scenario(uint64_t seed, std::function<void(simulated_node&)> after_event)
    : node_(seed, {}), after_event_(std::move(after_event)), vendor_(node_, vendor_in({})),
      veteran_(node_, wire::login{veteran_name, {}, veteran_name}),
      kept_{"kept", {node_, vendor_in("kept")}}, erased_{"erased", {node_, vendor_in("erased")}} {
  for (auto& account : schools::accounts())
    node_.add_account(account, device_of(user_of(account.name), "only"), account.name);
  node_.list_jobs();
}

std::string job_scenario::run() {
  upgrade_to(record::format_released);
  fill_first_format();
  upgrade_to(record::format_with_lifecycle - 1);
  fill(kept_);
  upgrade_to(record::format_version);
  fill(erased_);
  run_jobs_that_need_space();
  node_.keep_disk_full(true);
  erase_by_operator();
  erase_by_backend();
  await("the last order", [this] { return !has_row_of_kind('o'); });
  node_.keep_disk_full(false);
  check_what_is_left();
  return script_.failures();
}

// -- the data ---------------------------------------------------------------------------------

void job_scenario::upgrade_to(uint16_t format) {
  room_rules rules{
    .upgrading = format < record::format_with_safety, .backends = true, .format = format};
  rules.keep.audit = {}; // Audit records expire at the next sweep.

  // Search is turned on last, so the earlier rooms must index their messages.
  rules.search = format == record::format_version;
  node_.restart(rules, {});
}

void job_scenario::fill_first_format() {
  auto by = [this]() -> patient_client& { return veteran_; };
  auto room = std::make_shared<conversation_id>();
  script_.add(
    by, [] { return wire::create_room{.nonce = 1, .title = veteran_text, .members{}}; },
    [room](const wire::server_body& said) { *room = std::get<wire::change>(said).room; });
  script_.add(by, [room] { return wire::send{*room, {}, 1, 0, {{}, veteran_text}}; });
  run_script();
}

void job_scenario::fill(tenant& x) {
  for (auto id : {"leaver", "stayer"}) {
    script_.add(x.by_backend(), [id] { return wire::put_user{{}, id}; });
    script_.add(
      x.by_backend(), [id] { return wire::import_account{{}, false, id}; },
      [this, &x](const wire::server_body& said) {
        auto& device = std::get<wire::session>(said);
        x.names.emplace_back(device.name);
        x.users.emplace_back(node_, wire::login{device.name, {}, device.token});
      });
  }
  for (auto [key, room] : {std::pair{"kept", &x.kept_room}, {"deleted", &x.deleted_room}})
    script_.add(
      x.by_backend(),
      [&x, key = key] {
        return wire::create_room{.title = key, .members{x.names[0], x.names[1]}, .key = key};
      },
      [room = room](const wire::server_body& said) { *room = std::get<wire::change>(said).room; });
  add_messages(x, x.kept_room, leaver, "of the leaver");
  add_messages(x, x.kept_room, stayer, "of the stayer");
  add_messages(x, x.deleted_room, stayer, "of the room");
  script_.add(x.by_user(leaver), [this, &x, text = x.text("of the leaver")] {
    return wire::send{{}, x.names[stayer], ++counter_, 0, {{}, text}};
  });
  run_script();
}

void job_scenario::add_messages(tenant& x, const conversation_id& room, size_t user,
                                std::string_view what) {
  for (size_t i = 0; i < messages_per_user; ++i)
    script_.add(x.by_user(user), [this, &room, text = x.text(what)] {
      return wire::send{room, {}, ++counter_, 0, {{}, text}};
    });
}

// -- the jobs ---------------------------------------------------------------------------------

void job_scenario::run_jobs_that_need_space() {
  script_.add(by_vendor_, [this] { return wire::get_usage{kept_.name}; });
  script_.add(by_vendor_, [this] { return wire::put_tenant{erased_.name, true}; });
  run_script();
  await("the suspension and the count", [this] { return !has_row_of_kind('o'); });
  for (unsigned hour = 0; hour < 2; ++hour) {
    node_.wait(limits::retention_sweep_every);
    await("a sweep",
          [this, end = node_.now() + std::chrono::seconds{5}] { return node_.now() >= end; });
  }
}

void job_scenario::erase_by_operator() {
  auto is_answered = std::make_shared<bool>(false);
  pace again;
  await("the operator's erasure", [&] {
    if (!*is_answered && again.is_due(node_.now()))
      node_.order(user_of(veteran_name), erase_user{},
                  [is_answered](const outcome& x) { *is_answered |= x.code == ec::none; });
    return *is_answered && !has_row_with(veteran_text);
  });
}

void job_scenario::erase_by_backend() {
  auto backend = kept_.by_backend();
  script_.add(backend, [this] { return wire::erase_conversation{{kept_.deleted_room}}; });
  await_erasure(
    backend, [this] { return wire::get_conversation_deletion{kept_.deleted_room}; },
    kept_.text("of the room"));
  script_.add(backend, [this] { return wire::erase_account{kept_.names[leaver]}; });
  await_erasure(
    backend, [this] { return wire::get_user_deletion{{kept_.names[leaver]}}; },
    kept_.text("of the leaver"));
  script_.add(by_vendor_, [this] { return wire::erase_tenant{{erased_.name}}; });
  await_erasure(
    by_vendor_, [this] { return wire::get_tenant_deletion{{erased_.name}}; }, erased_.text(""));
  run_script();
}

void job_scenario::await_erasure(request_script::sender by, request_script::request receipt,
                                 std::string text) {
  auto is_over = [this, text = std::move(text)](const wire::server_body& said) {
    auto shown = std::get_if<wire::deletion>(&said);
    script_.expect(shown != nullptr, "there is no receipt for '" + text + "'");
    if (shown != nullptr && shown->state != wire::deletion_state::erased)
      return false;
    script_.expect(!has_row_with(text), "'" + text + "' is stored after `erased`");
    return true;
  };
  script_.repeat(std::move(by), std::move(receipt), is_over);
}

void job_scenario::check_what_is_left() {
  script_.expect(!has_row_of_kind('!'), "the cursor of a job is left");
  script_.add(
    kept_.by_user(stayer), [this] { return wire::read_history{kept_.kept_room}; },
    [this](const wire::server_body& said) {
      auto is_kept = [text = kept_.text("of the stayer")](auto x) { return has_text(x, text); };
      auto kept = std::ranges::count_if(std::get<wire::history_page>(said).records, is_kept);
      script_.expect(kept == messages_per_user, "another user's messages are lost");
    });
  script_.add(
    kept_.by_user(stayer), [this] { return wire::search{kept_.kept_room, "stayer"}; },
    [this](const wire::server_body& said) {
      auto found = std::get<wire::found>(said).records.size();
      script_.expect(found == messages_per_user, "the search misses earlier messages");
    });
  script_.add(
    by_vendor_, [this] { return wire::get_usage{kept_.name}; },
    [this](const wire::server_body& said) {
      auto users = std::get<wire::usage>(said).figures.users;
      script_.expect(users == 1, "the usage has " + std::to_string(users) + " users");
    });
  run_script();
}

// -- time -------------------------------------------------------------------------------------

void job_scenario::run_script() {
  await("the script", [this] { return script_.is_done(); });
}

void job_scenario::await(const std::string& what, const std::function<bool()>& done) {
  for (auto until = node_.now() + std::chrono::minutes{5}; !script_.has_failed() && !done();) {
    script_.expect(node_.now() < until, what + " does not end");
    script_.advance();
    script_.look_after_sender();
    auto next = node_.now() + std::chrono::milliseconds{200};
    while (node_.step(next))
      after_event_(node_);
    node_.wait(std::max(next - node_.now(), std::chrono::microseconds{}));
  }
}

bool job_scenario::has_row_with(const std::string& text) const {
  auto found = false;
  (void)node_.disk().scan({key{}.byte(0), key{}.byte(shard_count)}, [&](auto, auto value) {
    found = has_text(value, text);
    return !found;
  });
  return found;
}

bool job_scenario::has_row_of_kind(char kind) const {
  auto found = false;
  for (uint8_t shard = 0; shard < shard_count; ++shard)
    (void)node_.disk().scan(rows_of_kind({shard}, kind), [&found](auto, auto) {
      found = true;
      return false;
    });
  return found;
}

} // namespace parley::simulation
