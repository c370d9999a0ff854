#include "tests/actors/core/room/room_on_disk.hpp"

#include "schema/limits/raft.hpp"
#include "schema/limits/sealed.hpp"
#include "schema/sealed/body.hpp"

BOOST_AUTO_TEST_SUITE(room_sealed_test)

using namespace parley;
using namespace parley::testing;
using namespace std::chrono_literals;

namespace {

using commits = std::vector<std::string>;

/// An open room of ada, its owner, and of bob and cyd. Ada has sealed it with the commit "first".
struct fixture : room_on_disk {
  fixture() {
    rules.sealing = rules.backends = true;
    rules.format = record::format_with_readers;
    make("ada", {"bob", "cyd"});
    write("ada", "plain");
    BOOST_REQUIRE(commit("ada", "first") == ec::none);
  }

  void pass(std::chrono::microseconds time) {
    now.wall += time.count();
    now.steady += time;
  }

  wire::key_log_page log(const std::string& who, uint64_t after = 0, bool only_copies = false) {
    return std::get<wire::key_log_page>(ask(who, wire::read_key_log{id, after, only_copies}));
  }

  wire::commit_keys next(const std::string& who, std::string_view bytes) {
    auto known = log(who, UINT64_MAX);
    return {id, {}, known.epoch, known.head, bytes, {}, {}, known.disappearing, tag};
  }

  /// Writes the user's account as the user's inbox would.
  void put_keys(const std::string& who, uint32_t version, size_t devices) {
    record::account account{who, record::role::person, {}, {}};
    account.keys_version = version;
    account.devices.assign(devices, {.id = {1}, .token_hash = {}, .has_keys = true});
    effect change;
    change.put(keys::account(user_of(who)), record::encode(account));
    BOOST_REQUIRE(disk.write({&change, 1}).ok());
  }

  ec commit(const std::string& who, std::string_view bytes) {
    return refusal(who, next(who, bytes));
  }

  /// Reads all pages.
  commits commits_of(const std::string& who) {
    commits result;
    for (wire::key_log_page page{.more = true}; page.more;) {
      page = log(who, page.entries.empty() ? 0 : page.entries.back().epoch);
      BOOST_REQUIRE(!page.more || !page.entries.empty());
      for (auto& x : page.entries)
        result.emplace_back(x.commit.substr(0, 8));
    }
    return result;
  }

  wire::content sealed(std::string_view body = "a body",
                       std::vector<wire::sealed_file> named = {}) {
    wire::content_extra extra{wire::sealed{log("ada", UINT64_MAX).epoch, body, std::move(named)}};
    return {{}, {}, std::make_shared<const wire::content_extra>(std::move(extra))};
  }

  wire::send message(const std::string& who, wire::content what) {
    return {id, {}, ++counters[who], 0, std::move(what)};
  }

  /// Bob writes under real ciphers. Returns the message's secret.
  std::string write_for_real(std::string_view words, seq_t& seq) {
    sealing::author by{sealing::signer{sealing::random_bytes()},
                       sealing::bytes(sealing::credential_bytes, 'c')};
    auto key = sealing::random_bytes();
    auto body = sealing::seal_body(key, by, {id}, wire::encode_content({{}, words}).bytes());
    seq = seq_of(ask("bob", message("bob", sealed(body))));
    return std::string{sealing::secret_of(key, body)};
  }

  ec report(const std::string& who, seq_t seq, std::vector<wire::message_secret> secrets) {
    return refusal(who,
                   wire::report{.conversation = id, .seqs{seq}, .secrets = std::move(secrets)});
  }

  std::vector<seq_t> opened_in_case(seq_t seq) {
    std::vector<seq_t> result;
    for (auto& x : rows_in(keys::with_prefix(keys::report_case(id, seq)))) {
      auto found = record::decode<record::report_case>(x.value.bytes()).value();
      for (auto& secret : found.secrets)
        result.push_back(secret.seq);
    }
    return result;
  }

  std::string_view tag = "a tag that has thirty-two bytes.";
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, fixture)

BOOST_AUTO_TEST_CASE(sealing_is_an_event_and_reaches_all_lists) {
  BOOST_TEST((std::get<wire::event>(shown("bob", 3).body).kind == wire::event_kind::sealed));
  BOOST_TEST(outbox.back().sealed);
  BOOST_TEST(outbox.back().members.size() == 3u);
}

BOOST_AUTO_TEST_CASE(of_two_commits_on_one_epoch_only_the_first_is_taken) {
  auto one = next("bob", "of bob");
  auto other = next("cyd", "of cyd");
  BOOST_TEST(refusal("bob", one) == ec::none);
  BOOST_TEST(refusal("cyd", other) == ec::stale_keys);
  BOOST_TEST(refusal("bob", one) == ec::stale_keys);
  wake();
  BOOST_TEST(commits_of("cyd") == (commits{"first", "of bob"}));
}

BOOST_AUTO_TEST_CASE(an_epoch_is_the_time_and_rises_when_the_clock_goes_back) {
  BOOST_TEST(log("bob").epoch == static_cast<uint64_t>(now.wall));
  now.wall -= 1'000'000;
  commit("bob", "second");
  auto entries = log("bob").entries;
  BOOST_TEST(entries.at(1).epoch == entries[0].epoch + 1);
  BOOST_TEST(entries[1].base == entries[0].epoch);
}

BOOST_AUTO_TEST_CASE(a_commit_that_missed_a_change_of_members_is_refused) {
  auto early = next("bob", "with cyd");
  say("cyd", wire::leave{id});
  BOOST_TEST(refusal("bob", early) == ec::stale_keys);
  BOOST_TEST(refusal("cyd", early) == ec::not_member);
}

BOOST_AUTO_TEST_CASE(a_send_under_stale_keys_succeeds_with_the_same_counter_after_a_commit) {
  auto first_try = message("bob", sealed());
  say("sue", wire::join{id});
  wake();
  BOOST_TEST(log("bob").stale);
  BOOST_TEST(refusal("bob", first_try) == ec::stale_keys);
  commit("bob", "with sue");
  BOOST_TEST(refusal("bob", first_try) == ec::stale_keys);
  auto second_try = first_try;
  second_try.content = sealed("sealed anew");
  auto seq = seq_of(ask("bob", second_try));
  commit("cyd", "a later one");
  BOOST_TEST(seq_of(ask("bob", second_try)) == seq); // A repeat needs no current keys.
}

BOOST_AUTO_TEST_CASE(nobody_puts_plain_content_into_a_sealed_room) {
  rules.sealing = false; // What is sealed stays so.
  for (auto who : {"ada", "service"}) {
    BOOST_TEST(refusal(who, text(who, "plain")) == ec::sealed_only);
    BOOST_TEST(refusal(who, wire::grow{id, {}, 7, wire::grow_step::piece, 0, {{}, "pl"}})
               == ec::sealed_only);
    BOOST_TEST(refusal(who, wire::grow{id, {}, 8, wire::grow_step::end, 0, {{}, "plain"}})
               == ec::sealed_only);
  }
  auto edit = wire::revision_kind::edit;
  BOOST_TEST(refusal("ada", change("ada", {2, edit, {{}, "plain"}})) == ec::sealed_only);
  BOOST_TEST(refusal("ada", change("ada", {2, edit, sealed()})) == ec::none);
  BOOST_TEST(refusal("bob", change("bob", {2, wire::revision_kind::react, {}, "+1"})) == ec::none);
  BOOST_TEST(refusal("service", message("service", sealed())) == ec::forbidden);
  BOOST_TEST(commit("bob", "second") == ec::none);
}

BOOST_AUTO_TEST_CASE(a_member_gets_the_commits_of_their_stays) {
  const std::string large = "missed  " + std::string(limits::commit_bytes - 8, 'x');
  say("cyd", wire::leave{id});
  for (int i = 0; i < 3; ++i)
    commit("ada", large);
  BOOST_TEST(commits_of("cyd") == commits{"first"});
  BOOST_TEST(log("cyd").epoch == log("ada").entries.at(0).epoch);
  BOOST_TEST(log("cyd").members.empty());
  say("cyd", wire::join{id});
  say("sue", wire::join{id});
  BOOST_TEST(commits_of("sue").empty());
  commit("sue", "last");
  BOOST_TEST(commits_of("sue") == commits{"last"});
  BOOST_TEST(commits_of("cyd") == (commits{"first", "last"}));
  BOOST_TEST(commits_of("bob").size() == 5u);
}

BOOST_AUTO_TEST_CASE(each_user_gets_only_their_own_history_copy) {
  auto with_copies = next("ada", "second");
  with_copies.copies = {{user_of("ada"), "of ada"}, {user_of("bob"), "of bob"}};
  ask("ada", with_copies);
  auto entry = log("bob", 0, true).entries.at(1);
  BOOST_TEST(entry.copy == "of bob");
  BOOST_TEST(entry.commit.empty());
  BOOST_TEST(log("cyd").entries.at(1).copy.empty());
}

BOOST_AUTO_TEST_CASE(the_log_is_not_read_before_its_last_commit_is_durable) {
  auto second = next("bob", "second");
  holds_commits = true;
  auto numbers = say_at_once("bob", {second, wire::read_key_log{id}});
  BOOST_TEST(!answers.contains(numbers[0]));
  release_commits();
  BOOST_TEST(std::get<wire::key_log_page>(answer_to(numbers[1])).entries.size() == 2u);
}

BOOST_AUTO_TEST_CASE(the_largest_commits_behind_other_requests_fit_an_entry_of_raft) {
  const std::string body(limits::sealed_body_bytes - 200, 'b');
  const std::string bytes(limits::commit_bytes, 'c');
  const std::string copy(limits::history_copy_bytes, 'h');
  auto largest = next("bob", bytes);
  largest.copies.assign(limits::sealed_members, {user_of("bob"), copy});
  std::vector<wire::client_body> burst;
  for (int i = 0; i < 3; ++i)
    burst.emplace_back(message("bob", sealed(body)));
  burst.emplace_back(largest);
  say_at_once("bob", burst);
  BOOST_TEST(log("bob", 0, true).entries.size() == 2u);
  BOOST_TEST(largest_append <= limits::largest_entry_bytes);
}

BOOST_AUTO_TEST_CASE(a_member_commits_only_so_often_unless_the_keys_are_stale) {
  for (unsigned i = 0; i < limits::commits_per_hour; ++i)
    BOOST_TEST(commit("bob", "again") == ec::none);
  wake();
  BOOST_TEST(commit("bob", "again") == ec::too_fast);
  BOOST_TEST(commit("cyd", "of cyd") == ec::none);
  say("cyd", wire::leave{id});
  BOOST_TEST(commit("bob", "needed") == ec::none);
  pass(1h);
  BOOST_TEST(commit("bob", "again") == ec::none);
}

BOOST_AUTO_TEST_CASE(a_member_who_writes_after_each_commit_is_never_stopped) {
  for (unsigned i = 0; i < 3 * limits::commits_per_hour; ++i) {
    BOOST_TEST(commit("bob", "again") == ec::none);
    BOOST_TEST(refusal("bob", message("bob", sealed())) == ec::none);
  }
}

BOOST_AUTO_TEST_CASE(a_write_is_stale_once_a_members_keys_have_changed_also_in_a_room_that_slept) {
  for (auto [version, devices] : {std::pair{1U, 1U}, {2U, 2U}, {2U, 1U}, {2U, 0U}, {3U, 0U}}) {
    put_keys("cyd", version, devices);
    wake();
    auto write = message("bob", sealed());
    BOOST_TEST(refusal("bob", write) == ec::stale_keys);
    BOOST_TEST(refusal("ada", change("ada", {2, wire::revision_kind::edit, sealed()}))
               == ec::stale_keys);
    BOOST_TEST(log("bob").stale);
    commit("bob", "with the new keys");
    write.content = sealed();
    BOOST_TEST(refusal("bob", write) == ec::none);
  }
  put_keys("sue", 1, 1);
  BOOST_TEST(refusal("bob", message("bob", sealed())) == ec::none);
}

BOOST_AUTO_TEST_CASE(one_read_of_the_members_keys_serves_only_the_writes_that_waited_for_it) {
  auto first = message("bob", sealed());
  auto second = message("bob", sealed());
  auto late = message("cyd", sealed());
  holds_foreign_rows = true;
  auto early = say_at_once("bob", {first, second});
  put_keys("ada", 1, 1);
  auto number = say("cyd", late);
  BOOST_REQUIRE(foreign_rows.size() == 1u);
  holds_foreign_rows = false;
  step(foreign_rows[0]);
  for (auto x : early)
    BOOST_TEST(std::holds_alternative<wire::sent>(answer_to(x)));
  BOOST_TEST(std::get<wire::error>(answer_to(number)).code == ec::stale_keys);
}

BOOST_AUTO_TEST_CASE(writes_and_commits_are_repeated_if_the_members_keys_cannot_be_read) {
  for (const auto& what : {wire::client_body{message("bob", sealed())}, {next("bob", "second")}}) {
    holds_foreign_rows = true;
    auto number = say("bob", what);
    holds_foreign_rows = false;
    step(rows{foreign_rows.back().token, ec::retry, {}});
    BOOST_TEST(std::get<wire::error>(answer_to(number)).code == ec::retry);
    BOOST_TEST(!std::holds_alternative<wire::error>(ask("bob", what)));
  }
}

BOOST_AUTO_TEST_CASE(a_commit_without_readers_is_taken_only_in_a_room_of_up_to_fifty) {
  for (size_t i = 3; i < limits::early_sealed_members; ++i)
    say("user" + std::to_string(i), wire::join{id});
  BOOST_TEST(log("bob").readers == std::exchange(tag, {}));
  BOOST_TEST(commit("bob", "of a release") == ec::none);
  BOOST_TEST(log("bob").readers.empty());
  say("sue", wire::join{id});
  auto refused = std::get<wire::error>(ask("bob", next("bob", "of a release")));
  BOOST_TEST(refused.text.ends_with("upgrade it"));
}

BOOST_AUTO_TEST_CASE(an_epoch_of_disappearing_messages_is_stale_after_a_day) {
  pass(2 * limits::disappearing_epoch_for);
  BOOST_TEST(!log("bob").stale);
  say("ada", wire::set_disappearing{id, {}, 60});
  commit("bob", "second");
  pass(limits::disappearing_epoch_for);
  BOOST_TEST(!log("bob").stale);
  pass(1s);
  BOOST_TEST(refusal("bob", message("bob", sealed())) == ec::stale_keys);
}

BOOST_AUTO_TEST_CASE(a_room_that_is_created_sealed_takes_no_plain_first_message) {
  room_on_disk x;
  const wire::create_room creation{.nonce = 1, .title = "a", .members{"bob"}, .sealed = true};
  BOOST_TEST(x.refusal("ada", creation) == ec::unsupported);
  x.rules = rules;
  x.say("ada", creation);
  BOOST_TEST(x.outbox.back().sealed);
  BOOST_TEST(x.refusal("ada", x.text("ada", "plain")) == ec::sealed_only);
  auto empty = std::get<wire::key_log_page>(x.ask("bob", wire::read_key_log{id}));
  BOOST_TEST((empty.epoch != 0 && empty.stale && empty.entries.empty()));
  BOOST_TEST(x.refusal("bob", wire::commit_keys{id, {}, empty.epoch, empty.head}) == ec::none);
  BOOST_TEST(!std::get<wire::key_log_page>(x.ask("ada", wire::read_key_log{id})).stale);
}

BOOST_AUTO_TEST_CASE(a_report_copies_five_messages_with_their_edits_and_no_edit_of_an_older_one) {
  std::vector<seq_t> messages;
  for (int i = 0; i < 6; ++i)
    messages.push_back(seq_of(ask("bob", message("bob", sealed()))));
  auto edit = [this](seq_t target) {
    return seq_of(ask("bob", change("bob", {target, wire::revision_kind::edit, sealed()})));
  };
  edit(messages[0]);
  std::vector wanted(messages.begin() + 1, messages.end());
  wanted.push_back(edit(messages[1]));
  ask("cyd", change("cyd", {messages[2], wire::revision_kind::react, {}, "+1"}));
  auto reported = wanted.emplace_back(seq_of(ask("bob", message("bob", sealed()))));
  BOOST_TEST(report("cyd", reported, {}) == ec::none);
  auto row = rows_in(keys::with_prefix(keys::evidence(id, reported))).at(0);
  auto evidence = record::decode<record::evidence>(row.value.bytes()).value();
  std::vector<seq_t> copied;
  for (auto& x : evidence.records)
    copied.push_back(std::get<wire::message>(wire::decode_server(x).value().body).seq);
  BOOST_TEST(copied == wanted);
}

BOOST_AUTO_TEST_CASE(a_muted_member_commits) {
  say("ada", wire::change_members{id, {"bob"}, wire::member_change::mute, {}, wire::for_ever});
  BOOST_TEST(commit("bob", "second") == ec::none);
}

BOOST_AUTO_TEST_CASE(a_sealed_room_takes_no_member_beyond_its_limit) {
  for (size_t i = 3; i < limits::sealed_members; ++i)
    say("user" + std::to_string(i), wire::join{id});
  BOOST_TEST(log("ada").members.size() == limits::sealed_members);
  BOOST_TEST(refusal("sue", wire::join{id}) == ec::too_many_members);
  BOOST_TEST(refusal("ada", wire::invite{id, {"sue"}}) == ec::too_many_members);
}

BOOST_AUTO_TEST_CASE(a_room_is_not_sealed_without_the_option_or_if_it_is_live_or_too_large) {
  auto outcome = [](bool option, bool live, size_t members) {
    room_on_disk x;
    x.rules.sealing = option;
    x.rules.format = record::format_with_readers;
    x.say("ada",
          wire::create_room{.nonce = 1, .title = "a", .members{}, .open = true, .live = live});
    for (size_t i = 1; i < members; ++i)
      x.say("user" + std::to_string(i), wire::join{id});
    return x.refusal("ada", wire::commit_keys{id, {}, 0, members, {}, {}, {}, false, "a tag"});
  };
  BOOST_TEST(outcome(true, false, limits::sealed_members) == ec::none);
  BOOST_TEST(outcome(false, false, 1) == ec::unsupported);
  BOOST_TEST(outcome(true, true, 1) == ec::forbidden);
  BOOST_TEST(outcome(true, false, limits::sealed_members + 1) == ec::too_many_members);
}

BOOST_AUTO_TEST_CASE(the_file_of_a_sealed_message_is_checked_named_and_served) {
  auto file = *file_ref::of("a hash of thirty-two bytes .....", 77);
  auto content = sealed("a body", {{file.hash_bytes(), file.size}});
  BOOST_TEST(refusal("bob", message("bob", content)) == ec::unknown_file);
  kept.emplace(user_of("bob"), file);
  auto seq = seq_of(ask("bob", message("bob", content)));
  BOOST_TEST(outbox.back().namings.at(0).named);
  say("cyd", wire::get_file{id, seq});
  BOOST_TEST((std::get<get_piece>(files.at(0)).file == file));
  say("bob", change("bob", {seq, wire::revision_kind::recall}));
  BOOST_TEST(!outbox.back().namings.at(0).named);
}

BOOST_AUTO_TEST_CASE(an_entry_goes_when_it_is_old_and_not_the_newest_and_its_messages_are_gone) {
  rules.keep = {{0, 2}};
  auto write_and_commit = [this](std::string_view bytes) {
    ask("bob", message("bob", sealed()));
    commit("bob", bytes);
  };
  for (auto bytes : {"second", "third", "fourth"})
    write_and_commit(bytes);
  wake();
  BOOST_TEST(commits_of("bob").size() == 4u);
  pass(limits::key_log_for + 1s);
  wake();
  BOOST_TEST(commits_of("bob") == (commits{"second", "third", "fourth"}));
  rules.keep = {{60, 0}};
  wake();
  BOOST_TEST(commits_of("bob") == commits{"fourth"});
}

BOOST_AUTO_TEST_CASE(the_key_log_goes_with_a_dissolved_room) {
  rules.format = record::format_version;
  rules.keep.dissolved = 1;
  say("ada", wire::change_room{id, wire::room_change::dissolve});
  BOOST_TEST(commit("bob", "too late") == ec::dissolved);
  pass(1h);
  wake();
  finish_jobs();
  BOOST_TEST(rows_in(keys::key_log(id, 0, UINT64_MAX)).empty());
}

BOOST_AUTO_TEST_CASE(a_report_with_a_wrong_secret_opens_no_case) {
  seq_t one = 0;
  seq_t other = 0;
  write_for_real("one", one);
  auto secret = write_for_real("other", other);
  BOOST_TEST(report("cyd", one, {{one, secret}}) == ec::forbidden);
  BOOST_TEST(rows_in(keys::cases(id)).empty());
}

BOOST_AUTO_TEST_CASE(later_reports_add_the_secrets_of_the_evidence_and_no_others) {
  seq_t before = 0;
  seq_t seq = 0;
  seq_t behind = 0;
  auto of_before = write_for_real("before", before);
  auto secret = write_for_real("reported", seq);
  auto of_behind = write_for_real("behind", behind);
  BOOST_TEST(report("ada", seq, {}) == ec::none);
  BOOST_TEST(report("cyd", seq, {{seq, secret}, {behind, of_behind}}) == ec::none);
  BOOST_TEST(opened_in_case(seq) == std::vector{seq});
  BOOST_TEST(report("cyd", seq, {{seq, secret}, {before, of_before}}) == ec::none);
  BOOST_TEST(opened_in_case(seq) == (std::vector{seq, before}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
