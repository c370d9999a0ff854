#include "actors/core/timeline/audit_page.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/rows/audit_rows.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

using namespace parley;

BOOST_AUTO_TEST_SUITE(audit_page_test)

namespace {

struct trail {
  void apply(const effect& change) {
    for (auto& x : change.rows)
      if (x.value.empty())
        disk.erase(x.key);
      else
        disk.insert_or_assign(x.key, x.value);
  }

  void add(const record::audit& x) {
    effect change;
    audit_rows::put(x.user, x, change);
    apply(change);
  }

  core::audit_page read(const audit_filter& filter) const {
    core::audit_page page{filter};
    while (!page.queries.empty()) {
      std::vector<std::vector<row>> found;
      for (auto& x : page.queries) {
        auto& some = found.emplace_back();
        for (auto at = disk.lower_bound(x.range.from);
             at != disk.end() && at->first < x.range.to && some.size() < x.max_rows; ++at)
          some.push_back({at->first, at->second});
      }
      page.add(found);
    }
    return page;
  }

  /// Returns the details of the records on all pages.
  std::vector<std::string> read_all(audit_filter filter) const {
    std::vector<std::string> result;
    do {
      auto page = read(filter);
      auto shown = page.shown();
      BOOST_TEST(shown.records.size() <= (filter.limit == 0 ? 100 : filter.limit));
      for (auto& x : shown.records)
        result.emplace_back(x.detail);
      filter.page = shown.next;
    } while (!filter.page.empty());
    return result;
  }

  std::map<key, frame> disk;
};

bool selects(const audit_filter& filter, const record::audit& x) {
  return (filter.tenant.empty() || filter.tenant == x.tenant) && x.time >= filter.since
         && (filter.until == 0 || x.time < filter.until) && (!filter.user || filter.user == x.user);
}

} // namespace

BOOST_FIXTURE_TEST_CASE(the_pages_have_each_selected_record_once_and_in_the_order_of_time, trail) {
  std::mt19937_64 random{129}; // NOLINT(cert-msc32-c, cert-msc51-cpp)
  std::vector<std::string> tenants{"", "north", "south"};
  auto some_user = [&random] { return user_of("user" + std::to_string(random() % 20)); };
  std::vector<record::audit> all;
  for (time_us time = 1; time <= 500; ++time) {
    all.push_back({.time = time,
                   .tenant = tenants[random() % tenants.size()],
                   .detail = std::to_string(time),
                   .user = some_user()});
    add(all.back());
  }
  for (int round = 0; round < 100; ++round) {
    audit_filter filter{.tenant = tenants[random() % tenants.size()],
                        .since = static_cast<time_us>(random() % 250),
                        .until = random() % 2 == 0 ? 0 : static_cast<time_us>(250 + random() % 300),
                        .limit = static_cast<uint32_t>(random() % 40),
                        .user = random() % 3 == 0 ? some_user() : user_id{}};
    std::vector<std::string> expected;
    for (auto& x : all)
      if (selects(filter, x))
        expected.push_back(x.detail);
    BOOST_TEST(read_all(filter) == expected, boost::test_tools::per_element());
  }
}

BOOST_FIXTURE_TEST_CASE(records_of_the_same_moment_are_not_lost_between_pages, trail) {
  for (auto name : {"ada", "bob", "cyd"})
    add({.time = 7, .detail = name, .user = user_of(name)});
  auto found = read_all({.limit = 1});
  std::ranges::sort(found);
  BOOST_TEST((found == std::vector<std::string>{"ada", "bob", "cyd"}));
}

BOOST_FIXTURE_TEST_CASE(a_search_for_a_user_continues_behind_many_records_of_others, trail) {
  auto ada = user_of("ada");
  for (time_us time = 1; time <= 5000; ++time)
    add({.time = time, .user = {ada.high, ada.low + 1}});
  add({.time = 5001, .detail = "hers", .user = ada});
  BOOST_TEST((read_all({.user = ada}) == std::vector<std::string>{"hers"}));
}

BOOST_FIXTURE_TEST_CASE(a_name_is_shown_only_while_its_account_is_open_in_that_tenant, trail) {
  auto ada = user_of("ada");
  add({.time = 1, .actor_kind = "user", .tenant = "north", .user = ada});
  auto actor_with = [&](time_us closed, const char* tenant) {
    record::account account{"ada", record::role::person, {}, {}};
    account.closed = closed;
    account.tenant = tenant;
    disk.insert_or_assign(keys::account(ada), record::encode(account));
    return std::string{read({}).shown().records.at(0).actor};
  };
  BOOST_TEST(actor_with(0, "north") == "ada");
  BOOST_TEST(actor_with(5, "north") == in_hex(ada));
  BOOST_TEST(actor_with(0, "south") == in_hex(ada));
}

BOOST_FIXTURE_TEST_CASE(an_expired_record_leaves_no_row, trail) {
  add({.time = 1, .tenant = "north", .user = user_of("ada")});
  effect change;
  audit_rows::erase(disk.begin()->first, "north", change);
  apply(change);
  BOOST_TEST(disk.empty());
}

BOOST_AUTO_TEST_SUITE_END()
