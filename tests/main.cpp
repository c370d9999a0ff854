#include <boost/test/tree/traverse.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <span>
#include <string_view>
#include <vector>

// Many tests share one program. Each names its sources behind `--`, and runs only their cases.

namespace {

namespace unit = boost::unit_test;

/// Collects the cases of other sources.
struct other_cases : unit::test_tree_visitor {
  std::span<char*> sources;
  std::vector<const unit::test_case*> found;

  using test_tree_visitor::visit;

  /// The cases of a data set exist only after this.
  bool test_suite_start(const unit::test_suite& x) override {
    unit::framework::get<unit::test_suite>(x.p_id).generate();
    return true;
  }

  void visit(const unit::test_case& x) override {
    std::string_view file{x.p_file_name.begin(), x.p_file_name.end()};
    if (std::ranges::none_of(sources, [file](auto source) { return file.ends_with(source); }))
      found.push_back(&x);
  }
};

/// Also removes each suite that becomes empty.
void remove(const unit::test_unit& x) {
  auto& suite = unit::framework::get<unit::test_suite>(x.p_parent_id);
  suite.remove(x.p_id);
  if (suite.size() == 0 && suite.p_parent_id != unit::INV_TEST_UNIT_ID)
    remove(suite);
}

bool keep_named_sources() {
  auto& all = unit::framework::master_test_suite();
  if (all.argc <= 1)
    return true;
  other_cases others;
  others.sources = std::span{all.argv, static_cast<size_t>(all.argc)}.subspan(1);
  unit::traverse_test_tree(all, others, true);
  for (auto x : others.found)
    remove(*x);
  return true;
}

} // namespace

int main(int argc, char** argv) {
  return unit::unit_test_main(keep_named_sources, argc, argv);
}
