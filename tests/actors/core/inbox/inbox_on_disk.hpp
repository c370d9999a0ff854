#pragma once

#include "actors/core/inbox/inbox.hpp"
#include "actors/core/keeper/keeper.hpp"
#include "persistence/memory_store.hpp"
#include "persistence/query.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tests/support/callers.hpp"
#include "tests/support/codes.hpp"

#include <boost/test/unit_test.hpp>

#include <memory>

namespace parley::testing {

/// Ada's inbox over rows in memory: what it writes is there at once, and what it asks for is
/// found. A test takes the rest of what it wants (carry).
struct inbox_on_disk {
  const user_id ada = user_of("ada");
  memory_store disk;
  moment now{1'700'000'000'000'000, std::chrono::hours{1}};
  file_rules rules;
  login_rules logins;
  settings_ptr settings;
  std::unique_ptr<core::inbox> inbox;
  std::unique_ptr<core::keeper> keeper;
  uint64_t lives = 0;
  uint64_t epoch = 1;
  uint64_t numbers = 0; ///< Of requests.
  size_t rows_written = 0;
  size_t queries_made = 0;
  bool holds_commits = false;      ///< Says nothing of what is written, until told to.
  uint64_t held = 0;               ///< The last of that.
  bool holds_other_shards = false; ///< The latest rows of other shards wait in `held_rows`.
  std::vector<rows> held_rows;
  shard_mask down = 0; ///< Loads from these shards end as the fetcher ends them.

  virtual ~inbox_on_disk() = default;

  virtual void carry(actions&& out) = 0;

  void put(const key& at, frame value) {
    effect what;
    what.put(at, std::move(value));
    BOOST_REQUIRE(disk.write({&what, 1}).ok());
  }

  void begin() {
    keeper.reset();
    inbox = std::make_unique<core::inbox>(ada, writer_id{++lives}, epoch);
    inbox->allow_files(rules);
    inbox->rule_logins(logins);
    inbox->follow(settings);
    actions out;
    inbox->start(now, out);
    carry(std::move(out));
  }

  /// Until the next begin(), events go to the keeper of Ada's shard.
  void begin_keeper() {
    auto id = same_bits<keeper_id>(nobody_in(shard_of(ada)));
    keeper = std::make_unique<core::keeper>(id, writer_id{++lives}, epoch);
    actions out;
    keeper->start(now, out);
    carry(std::move(out));
  }

  template <class Event>
  void step(Event&& x) {
    actions out;
    auto give = [&](auto& to) {
      to.step(std::forward<Event>(x), now, out);
      to.check_invariants();
    };
    keeper ? give(*keeper) : give(*inbox);
    carry(std::move(out));
  }

  void write_and_read(const actions& out) {
    for (auto& x : out.appends) {
      rows_written += x.what.rows.size();
      if (!x.what.empty())
        BOOST_REQUIRE(disk.write({&x.what, 1}).ok());
      if (holds_commits)
        held = x.number;
      else
        step(committed{x.number, ec::none});
    }
    for (auto& x : out.loads) {
      rows found{x.token, ec::none, {}};
      queries_made += x.queries.size();
      for (auto& query : x.queries) {
        auto& result = found.results.emplace_back();
        auto shard = mask_of({keys::group_of(query.range.from).value});
        if ((down & shard) == 0)
          BOOST_REQUIRE(run_query(disk, query, result).ok());
        else if (x.partial)
          found.absent |= shard;
        else
          found.code = ec::retry;
      }
      if (holds_other_shards && x.latest)
        held_rows.push_back(std::move(found));
      else
        step(std::move(found));
    }
  }

  /// The number of the request.
  uint64_t say(session_id from, device_id at, const wire::client_body& body) {
    auto stranger = wire::login_in(body) != nullptr
                    || wire::is_any<wire::ticket_login, wire::register_account, wire::prove>(body);
    auto who = parley::testing::logged_in(stranger ? origin{from, {}, {}, {}, {}}
                                                   : origin{from, ada, at, {}, "ada"});
    auto bytes = wire::encode(wire::client_frame{++numbers, body});
    auto decoded = wire::decode_client(bytes);
    requests burst{who, {}};
    burst.items.push_back({numbers, std::move(decoded->body), std::move(bytes)});
    step(inbox_event{std::move(burst)});
    return numbers;
  }
};

} // namespace parley::testing
