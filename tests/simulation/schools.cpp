#include "tests/simulation/schools.hpp"

#include "schema/rows/row_kinds.hpp"
#include "schema/tenants.hpp"

namespace parley::simulation {

std::vector<record::account> schools::accounts() {
  record::account service{"vendor", record::role::service, {}, {}, 1};
  service.keys.push_back({"key", hash_token("key"), scope::all - scope::webhooks, 1});
  return {service, {"helpdesk", record::role::person, {}, {}, 1}};
}

schools::schools(server& node)
    : node_(node), vendor_(node, vendor_in({})),
      gone_{"gone-school", {node, vendor_in("gone-school")}},
      kept_{"kept-school", {node, vendor_in("kept-school")}} {
  note(tenant_owner(gone_.name));
  fill(gone_);
  fill(kept_);
  plan_deletion();
}

void schools::note(user_id x) {
  key bytes;
  ids_.emplace(bytes.id(x).bytes());
}

void schools::look_after() {
  script_.advance();
  vendor_.look_after();
  for (auto x : {&gone_, &kept_}) {
    x->backend.look_after();
    for (auto& pupil : x->pupils)
      pupil.look_after();
  }
}

/// Both schools use the same ids and keys.
void schools::fill(school& x) {
  auto backend = [&x]() -> patient_client& { return x.backend; };
  auto pupil = [&x]() -> patient_client& { return x.pupils.front(); };
  auto is_noted = &x == &gone_;
  for (auto id : {"1", "2"}) {
    script_.add(
      backend, [id] { return wire::put_user{{}, id, {"A Pupil"}, false, {.display_name = true}}; });
    script_.add(
      backend, [id] { return wire::import_account{{}, false, id}; },
      [this, &x, is_noted](const wire::server_body& said) {
        auto& device = std::get<wire::session>(said);
        x.users.emplace_back(device.name);
        x.pupils.emplace_back(node_, wire::login{device.name, {}, device.token});
        if (is_noted)
          note(device.user);
      });
  }
  script_.add(backend, [] { return wire::put_words{{wire::word_action::flag}, "words"}; });
  script_.add(
    backend,
    [&x] {
      return wire::create_room{
        .title = x.name, .members{x.users[0], x.users[1]}, .open = true, .key = "class"};
    },
    [this, &x, is_noted](const wire::server_body& said) {
      x.room = std::get<wire::change>(said).room;
      if (is_noted)
        note(same_bits<user_id>(x.room));
    });
  script_.add(backend, [&x] { return wire::add_outsiders{x.room, {"helpdesk"}}; });
  script_.add(pupil, [&x] { return wire::send{{}, x.users[1], 1, 0, {{}, x.name}}; });
  script_.add(pupil, [&x] {
    return wire::change_contact{x.users[1], wire::contact_change::request, x.name};
  });
  script_.add(pupil, [&x] { return wire::report{.user = x.users[1], .text = x.name}; });
  script_.add(backend, [&x] { return wire::set_disappearing{x.room, {}, 86'400}; });
  script_.add(
    pupil, [&x] { return wire::send{x.room, {}, 1, 0, {{}, "words"}}; },
    [&x](const wire::server_body& said) { x.last = std::get<wire::sent>(said).seq; });
  script_.add(pupil, [&x] {
    return wire::revise{
      x.room, 2, 0, {.target = x.last, .kind = wire::revision_kind::react, .reaction = "+1"}};
  });
}

void schools::keep_writing(patient_client& pupil) {
  pupil.ask(wire::send{gone_.room, {}, ++counter_, 0, {{}, gone_.name}},
            [this, &pupil](const wire::server_body& said) {
              if (std::holds_alternative<wire::sent>(said))
                keep_writing(pupil);
            });
}

void schools::plan_deletion() {
  auto vendor = [this]() -> patient_client& { return vendor_; };
  script_.add(vendor, [this] {
    keep_writing(gone_.pupils.back());
    return wire::put_tenant{gone_.name};
  });
  // A repeat may come after the end.
  script_.repeat(
    vendor, [this] { return wire::delete_tenant{{gone_.name}}; }, [](auto&) { return true; });
  script_.repeat(
    vendor, [this] { return wire::get_tenant{gone_.name}; },
    [](auto& said) { return std::holds_alternative<wire::error>(said); });
}

std::string schools::traces_in(const store& disk) const {
  std::string why;
  auto owner = tenant_owner(gone_.name);
  (void)disk.scan({key{}.byte(0), key{}.byte(shard_count)}, [&](auto at, auto value) {
    if (key::from(at) == keys::tenant_tombstone(owner)
        || key::from(at) == keys::erasure_receipt(owner))
      return true; // They stay on purpose.
    auto is_in_key = [at](const std::string& id) { return at.find(id) != std::string_view::npos; };
    auto is_in_row = [value](const std::string& text) { return has_text(value, text); };
    auto names_tenant = std::ranges::any_of(ids_, is_in_key) || is_in_row(gone_.name);
    auto outlives_tenant = row_kinds::kind_of(at)->name == "audit_record";
    if ((names_tenant && !outlives_tenant) || std::ranges::any_of(gone_.users, is_in_row))
      why += std::string{"the deleted tenant has left a row "} + at[1] + "\n";
    return true;
  });
  return why;
}

void schools::look_back() {
  auto expect = [this](bool holds, const char* what) { script_.expect(holds, what); };
  auto backend = [](school& x) { return [&x]() -> patient_client& { return x.backend; }; };
  script_.add(
    backend(kept_), [this] { return wire::list_members{kept_.room, {}}; },
    [expect](auto& said) {
      expect(std::get<wire::members_page>(said).total == 3, "the other tenant has lost a member");
    });
  script_.add(
    backend(kept_), [] { return wire::find_cases{}; },
    [expect](auto& said) {
      expect(std::get<wire::cases_page>(said).cases.size() == 2,
             "the other tenant has not its two cases");
    });
  script_.add(
    backend(kept_), [] { return wire::list_accounts{}; },
    [expect](auto& said) {
      expect(std::get<wire::accounts_page>(said).accounts.size() == 2,
             "the other tenant has not its two users");
    });
  script_.add([this]() -> patient_client& { return vendor_; },
              [this] { return wire::put_tenant{gone_.name}; });
  script_.add(backend(gone_),
              [] { return wire::create_room{.title = "again", .members{}, .key = "class"}; });
  script_.add(
    backend(gone_), [this] { return wire::read_history{gone_.room}; },
    [expect](auto& said) {
      expect(std::get<wire::history_page>(said).head == 1,
             "the room that is made again is not new");
    });
}

} // namespace parley::simulation
