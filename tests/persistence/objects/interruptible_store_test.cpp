#include "persistence/objects/interruptible_store.hpp"

#include <boost/test/unit_test.hpp>

#include <atomic>
#include <future>
#include <semaphore>

BOOST_AUTO_TEST_SUITE(interruptible_store_test)

using namespace parley;
using namespace std::chrono_literals;

namespace {

/// Each write hangs until `may_end` is released.
struct hanging_writes final : object_store {
  std::counting_semaphore<> has_begun{0};
  std::counting_semaphore<> may_end{0};
  std::atomic<int> writes{0};

  status put(const std::string&, std::string_view) override {
    ++writes;
    has_begun.release();
    may_end.acquire();
    return {};
  }

  status get(const std::string& name, std::string& out) override {
    out = name;
    return {};
  }

  status list(const std::string&, std::vector<std::string>&) override {
    return {ec::storage_failed, "not mounted"};
  }

  status remove(const std::string& name) override {
    return put(name, {});
  }

  std::string warning_of_versions() override {
    return {};
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(a_stop_ends_a_hung_write_and_no_other_overtakes_it) {
  auto disk = std::make_shared<hanging_writes>();
  std::stop_source stop;
  auto hung = std::async(std::launch::async, [&] {
    return interruptible_store{disk, "/mnt/a", stop.get_token(), 1h}.remove("x");
  });
  disk->has_begun.acquire();
  stop.request_stop();
  BOOST_TEST((hung.get().code == ec::stopping));

  auto refused = interruptible_store{disk, "/mnt/a", {}, 0s}.put("x", "new");
  BOOST_TEST((refused.code == ec::retry));
  BOOST_TEST(refused.text == "/mnt/a has not answered for 0 s");
  BOOST_TEST(disk->writes == 1);

  interruptible_store patient{disk, "/mnt/a", {}, 1h};
  std::string read;
  std::vector<std::string> listed;
  BOOST_TEST((patient.get("x", read).ok() && read == "x"));
  BOOST_TEST(patient.list("", listed).text == "not mounted");
  disk->may_end.release(2);
  BOOST_TEST(patient.put("x", "new").ok());
}

BOOST_AUTO_TEST_SUITE_END()
