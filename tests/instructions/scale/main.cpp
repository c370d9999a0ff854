#include "actors/core/files/file_replicator.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "tests/instructions/scale/group_copies.hpp"

#include <spdlog/spdlog.h>

#include <cstdio>
#include <ctime>
#include <fstream>

// The steps of tools/bench/large_store.py and connections.py that need no sockets:
//
//   bench-scale STEP DATA-DIR USERS
//
// A step prints its figures as lines of a name, a tab and a number.

namespace parley::scale {

namespace {

using path = std::filesystem::path;

constexpr size_t chats_per_user = 50;
constexpr size_t clique = chats_per_user + 1;

void report(const std::string& name, double value) {
  std::printf("%s\t%f\n", name.c_str(), value);
}

double cpu_ms() {
  return static_cast<double>(std::clock()) * 1000 / CLOCKS_PER_SEC;
}

double from_proc(const char* file, std::string_view name) {
  std::ifstream in{path{"/proc/self"} / file};
  double result = 0;
  for (std::string word; in >> word;)
    if (word == name)
      in >> result;
  return result;
}

template <class Job>
void measure(const std::string& name, Job job) {
  auto read = from_proc("io", "read_bytes:");
  auto cpu = cpu_ms();
  job();
  report(name + ", CPU ms", cpu_ms() - cpu);
  report(name + ", MiB read", (from_proc("io", "read_bytes:") - read) / (1 << 20));
}

std::shared_ptr<store> open_rows(const path& dir) {
  std::unique_ptr<store> result;
  must(open_rocks_store(dir, {}, result));
  return result;
}

std::unique_ptr<file_store> open_files(const path& dir) {
  std::unique_ptr<file_store> result;
  must(file_store::open(dir, 0, {}, result));
  return result;
}

void add_file(user_id owner, const std::string& content, file_store& files, effect& rows) {
  sha256 hash;
  hash.feed(content);
  upload_key upload{{}, *file_ref::of(hash.finish(), content.size())};
  must(files.append(upload, 0, content));
  status result;
  for (auto check = files.complete_soon(upload); !check->step(result);)
    continue;
  must(result);
  files.drop(upload);
  rows.put(keys::kept_file(owner, upload.file.id()),
           record::encode(record::kept_file{upload.file, 1}));
}

void fill_rooms(const path& dir, size_t users) {
  group_shape shape{200, 300, {{0, 1}}};
  auto rows = open_rows(dir);
  auto files = open_files(dir);
  effect kept;
  for (size_t i = 0; i < users; i += 10) {
    auto name = user_name(i / shape.users, i % shape.users);
    add_file(user_of(name), name, *files, kept);
  }
  must(rows->write({&kept, 1}));
  group_copies{shape}.write(users / shape.users, *rows);
}

/// Each shard begins its retention sweep in this time.
void idle_hour(const path& dir, size_t) {
  constexpr auto span = 1h + 60s;
  bench_node node{open_rows(dir)};
  measure("the shards' jobs", [&] {
    for (auto passed = 0s; passed < span; ++passed)
      for (auto step : {20ms, 20ms, 960ms}) // Background appends wait for a few milliseconds.
        node.pass(step);
  });
  auto files = open_files(dir);
  core::file_places places{node_id{1}, [](shard_id) { return true; },
                           [](shard_id) { return node_id{1}; }, [](shard_id) { return size_t{1}; },
                           [] { return std::vector<node_id>{}; }};
  places.alone = true;
  core::file_replicator replicator{*files, *node.database, places, {}};
  measure("the file sweep", [&] {
    for (moment now{std::time(nullptr) * 1'000'000, {}}; now.steady < span;
         now.steady += replicator.pace()) {
      core::file_replicator_actions out;
      replicator.tick(now, out);
    }
  });
  node.database->flush({0});
}

void fill_chats(const path& dir, size_t users) {
  group_shape shape{clique};
  for (size_t a = 0; a < clique; ++a)
    for (size_t distance = 1; distance <= chats_per_user / 2; ++distance)
      shape.chats.emplace_back(a, (a + distance) % clique);
  group_copies{shape}.write((users + clique - 1) / clique, *open_rows(dir));
}

std::string name_of_client(size_t i) {
  return user_name(i / clique, i % clique);
}

/// One user in a hundred also reads the list.
void log_all_in(bench_node& node, size_t users) {
  for (size_t first = 0; first < users; first += 100) {
    for (size_t i = 0; i < 100; ++i)
      node.connect();
    for (auto i = first; i < first + 100; ++i)
      node.post_login(i, name_of_client(i));
    node.run();
    node.post(first, wire::list_conversations{{}, 100, wire::conversation_list::shown});
    node.pass(20ms);
    for (auto i = first; i < first + 100; ++i)
      node.receive(i);
  }
  node.pass_online(1s);
  expect(node.listed == users / 100 * chats_per_user, "each list has 50 chats");
}

/// Every tenth user writes to a neighbour every ten seconds.
void connections(const path& dir, size_t users) {
  constexpr size_t seconds = 60;
  constexpr size_t steps_per_second = 10;
  bench_node node{open_rows(dir)};
  node.dir->connections_max = users;
  node.counter = 1'000'000; // Above those of the sample.
  measure("the logins", [&] { log_all_in(node, users); });
  report("resident after the logins, MiB", from_proc("status", "VmRSS:") / 1024);
  expect(node.delivered == 0, "the logins find no new message");
  size_t sent = 0;
  measure("a minute of messages", [&] {
    for (size_t step = 1; step <= seconds * steps_per_second; ++step) {
      for (; sent < step * users / 100 / steps_per_second; ++sent) {
        auto from = sent * 10 % users;
        node.post_text(from, {},
                       name_of_client(from % clique == chats_per_user ? from - 1 : from + 1));
      }
      step % steps_per_second == 0 ? node.pass_online(100ms) : node.pass(100ms);
    }
  });
  node.pass_online(1s);
  node.pass_online(1s);
  expect(node.answered == node.asked, "all requests are answered");
  expect(node.delivered == sent,
         std::to_string(sent) + " deliveries, not " + std::to_string(node.delivered));
  report("connections", static_cast<double>(node.dir->connections));
  report("messages delivered", static_cast<double>(sent));
  report("peak resident, MiB", from_proc("status", "VmHWM:") / 1024);
}

} // namespace

} // namespace parley::scale

int main(int argc, char** argv) try {
  using namespace parley::scale;
  spdlog::set_level(spdlog::level::warn);
  expect(argc == 4, "bench-scale STEP DATA-DIR USERS");
  const std::map<std::string, void (*)(const path&, size_t)> steps{{"fill-rooms", fill_rooms},
                                                                   {"idle-hour", idle_hour},
                                                                   {"fill-chats", fill_chats},
                                                                   {"connections", connections}};
  steps.at(argv[1])(argv[2], std::stoul(argv[3]));
} catch (const std::exception& x) {
  std::fprintf(stderr, "bench-scale: %s\n", x.what());
  return 1;
}
