#include "actors/core/cluster/key_choice.hpp"

#include "actors/core/cluster/admission.hpp"
#include "actors/core/cluster/shared_settings.hpp"
#include "schema/limits/secrets.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(key_choice_test)

using namespace parley;

namespace {

using names = std::vector<uint64_t>;

shared_setting having(const names& x) {
  return {"--files-key", x.front(), x};
}

/// The node is one of three.
names chosen(const names& listed, const names& used, const std::vector<names>& heard,
             const std::string& need = "") {
  core::keys_of_others others{.nodes = 3};
  for (node_id node{1}; auto& x : heard)
    others.heard[{++node.value}] = having(x);
  auto result = core::choose_keys(listed, used, others, need);
  BOOST_TEST(result.obstacle.empty() == (result.keys == listed));
  return result.keys;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_key_writes_once_a_majority_answers_and_all_of_those_have_it) {
  BOOST_TEST((chosen({2, 1}, {1}, {}) == names{1, 2}));
  BOOST_TEST((chosen({2, 1}, {1}, {{1, 2}, {1}}) == names{1, 2}));
  BOOST_TEST((chosen({2, 1}, {1}, {{1, 2}}) == names{2, 1}));
}

BOOST_AUTO_TEST_CASE(a_node_that_returns_with_the_old_key_does_not_bring_it_back) {
  BOOST_TEST((chosen({2, 1}, {2, 1}, {{2, 1}, {1}}) == names{2, 1}));
}

BOOST_AUTO_TEST_CASE(a_key_stays_while_a_node_or_a_file_needs_it) {
  BOOST_TEST((chosen({2}, {1, 2}, {{2, 1}}) == names{2, 1}));
  BOOST_TEST((chosen({2}, {2, 1}, {{1, 2}}) == names{2, 1}));
  BOOST_TEST((chosen({2}, {2, 1}, {{2, 1}}, "files have it") == names{2, 1}));
  BOOST_TEST((chosen({2}, {2, 1}, {{2, 1}}) == names{2}));
}

BOOST_AUTO_TEST_CASE(a_file_without_a_key_in_use_changes_nothing) {
  BOOST_TEST((chosen({2}, {1}, {{2, 1}, {2, 1}}) == names{1}));
}

BOOST_AUTO_TEST_CASE(nodes_differ_only_if_one_cannot_open_what_the_other_writes) {
  std::vector<std::vector<shared_setting>> others{{having({2, 1})}};
  BOOST_TEST(core::compare_settings({having({1, 2})}, others).vital.empty());
  BOOST_TEST(!core::compare_settings({having({1})}, others).vital.empty());
}

BOOST_AUTO_TEST_CASE(a_frame_needs_one_key_in_common_and_cannot_try_many) {
  peer_frame x;
  x.cluster = 1;
  BOOST_TEST(!core::shares_a_key(x, names{2, 3}));
  x.other_keys = {3};
  BOOST_TEST(core::shares_a_key(x, names{2, 3}));
  x.other_keys.resize(2 * limits::keys_per_file + 1);
  BOOST_TEST(!core::shares_a_key(x, names{2, 3}));
}

BOOST_AUTO_TEST_SUITE_END()
