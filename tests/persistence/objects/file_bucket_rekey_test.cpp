#include "persistence/memory_store.hpp"
#include "persistence/objects/directory_store.hpp"
#include "persistence/objects/file_bucket.hpp"
#include "schema/limits/secrets.hpp"
#include "tests/persistence/rows.hpp"

#include <boost/test/unit_test.hpp>

#include <atomic>
#include <future>

BOOST_AUTO_TEST_SUITE(file_bucket_rekey_test)

using namespace parley;
using namespace parley::testing;

namespace {

struct file_under_an_old_key {
  const std::string older = std::string(32, 'o');
  const std::string newer = std::string(32, 'n');
  const std::string content = std::string(limits::file_part_bytes + 1, 'x');
  temporary_directory dir;
  memory_store rows;
  shared_keys used{key_list{older}};
  file_bucket bucket{
    std::make_unique<checked_objects>(std::make_unique<directory_store>(dir.path()), "", used)};
  file_ref file = *file_ref::of(sha256_of(content), content.size());
  file_bucket::may_remove any = [](uint64_t, time_us) { return true; };

  void put(const std::function<status(uint64_t)>& before_part = [](uint64_t) { return status{}; }) {
    (void)bucket.put({0}, file, 0, 1, [this, &before_part](uint64_t part, std::string& out) {
      out.assign(size_of_part(file, part), 'x');
      return before_part(part);
    });
  }

  void name_it() {
    effect change;
    change.put(keys::kept_file(user_id{1, 1}, file.id()),
               record::encode(record::kept_file{file, 1}));
    BOOST_REQUIRE(write(rows, change).ok());
  }

  status rekey(time_us now = 2) {
    used.set({newer, older});
    return bucket.rekey({0}, rows, {}, now, [] { return true; });
  }

  bool opens_with(const std::string& key) {
    used.set({key});
    std::string copy;
    std::string bytes;
    return bucket.find({0}, file, copy).ok() && bucket.get(copy, file, 0, bytes).ok()
           && bucket.get(copy, file, 1, bytes).ok();
  }

  size_t missing_at_sweep(key_list with) {
    used.set(std::move(with));
    std::vector<file_ref> missing;
    BOOST_REQUIRE(bucket.sweep({0}, rows, 100, any, missing).ok());
    return missing.size();
  }

  std::vector<std::filesystem::path> objects() const {
    return {std::filesystem::directory_iterator{dir.path() / "00"}, {}};
  }
};

/// Its first write ends only when the test lets it.
struct slow_store : object_store {
  explicit slow_store(const std::filesystem::path& dir) : objects(dir) {
    // nop
  }

  status put(const std::string& name, std::string_view bytes) override {
    if (is_first.exchange(false)) {
      has_begun.set_value();
      may_end.get_future().wait();
    }
    return objects.put(name, bytes);
  }

  status get(const std::string& name, std::string& out) override {
    return objects.get(name, out);
  }

  status list(const std::string& prefix, std::vector<std::string>& out) override {
    return objects.list(prefix, out);
  }

  status remove(const std::string& name) override {
    return objects.remove(name);
  }

  std::string warning_of_versions() override {
    return {};
  }

  directory_store objects;
  std::atomic<bool> is_first = true;
  std::promise<void> has_begun;
  std::promise<void> may_end;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(claims, file_under_an_old_key)

BOOST_AUTO_TEST_CASE(a_sweep_keeps_a_named_file_with_and_without_its_key) {
  put();
  name_it();
  BOOST_TEST(missing_at_sweep({newer, older}) == 0u);
  BOOST_TEST(missing_at_sweep({newer}) == 1u);
  BOOST_TEST(opens_with(older));
}

BOOST_AUTO_TEST_CASE(a_slow_claim_does_not_restore_the_older_key) {
  auto store = std::make_shared<slow_store>(dir.path());
  checked_objects slow{store, "", used};
  bucket_owner owner{slow, {}};
  auto admit = [&owner] {
    auto rights = bucket_rights::guest;
    standing self;
    self.deployment = "chat";
    return owner.admit(self, rights).ok();
  };
  auto claim = std::async(std::launch::async, admit);
  store->has_begun.get_future().wait();
  auto rotation = std::async(std::launch::async, [&] {
    auto is_admitted = admit();
    used.set({newer, older});
    return is_admitted && owner.rekey().ok();
  });
  rotation.wait_for(std::chrono::milliseconds{200}); // Time enough to overtake the claim.
  store->may_end.set_value();
  BOOST_TEST(claim.get());
  BOOST_TEST(rotation.get());
  used.set({newer});
  BOOST_TEST(admit());
}

BOOST_AUTO_TEST_CASE(sweeps_and_erasures_reach_an_older_key) {
  put();
  missing_at_sweep({newer, older});
  BOOST_TEST(objects().empty());
  used.set({older});
  put();
  used.set({newer, older});
  auto some_stay = false;
  BOOST_TEST(bucket.erase({0}, file.hash_bytes(), any, some_stay).ok());
  BOOST_TEST(objects().empty());
}

BOOST_AUTO_TEST_CASE(a_file_moves_before_its_row_comes) {
  put();
  BOOST_TEST(rekey().ok());
  BOOST_TEST(opens_with(newer));
  BOOST_TEST(objects().size() == 2u);
}

BOOST_AUTO_TEST_CASE(a_download_follows_a_file_that_moves) {
  put();
  name_it();
  std::string copy;
  std::string bytes;
  BOOST_TEST(bucket.find({0}, file, copy).ok());
  BOOST_TEST(rekey().ok());
  BOOST_TEST(bucket.get(copy, file, 1, bytes).ok());
  BOOST_TEST(!opens_with(older));
}

BOOST_AUTO_TEST_CASE(an_upload_that_a_new_key_overtakes_ends_under_that_key) {
  put([this](uint64_t part) {
    if (part == 1)
      used.set({newer, older});
    return status{};
  });
  BOOST_TEST(opens_with(newer));
}

BOOST_AUTO_TEST_CASE(a_partial_copy_holds_the_old_key_until_it_is_given_up) {
  put([](uint64_t part) { return part == 0 ? status{} : status{ec::retry, "cut off"}; });
  BOOST_TEST(!rekey().ok());
  BOOST_TEST(rekey(2 + std::chrono::microseconds{limits::partial_copy_for}.count()).ok());
  BOOST_TEST(objects().empty());
}

BOOST_AUTO_TEST_CASE(a_damaged_file_holds_the_old_key_until_it_is_uploaded_again) {
  put();
  name_it();
  std::filesystem::resize_file(objects().front(), 20);
  BOOST_TEST(rekey().text.ends_with("again, or erase it"));
  put();
  BOOST_TEST(rekey().ok());
  BOOST_TEST(objects().size() == 2u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
