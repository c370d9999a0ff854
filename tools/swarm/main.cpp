#include "tools/swarm/page.hpp"
#include "tools/swarm/population.hpp"
#include "tools/swarm/progress.hpp"
#include "tools/swarm/report.hpp"
#include "tools/swarm/scenario.hpp"

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <iostream>

// parley-swarm: log in, load, drain, judge.

namespace parley::swarm {

namespace {

using clock = std::chrono::steady_clock;

enum exit_status : uint8_t { kept = 0, broken = 1, setup_error = 2 };

volatile std::sig_atomic_t load_is_called_off = 0;

double seconds_since(clock::time_point x) {
  return std::chrono::duration<double>(clock::now() - x).count();
}

int fail(const status& why) {
  std::fprintf(stderr, "parley-swarm: %s\n", why.text.c_str());
  return setup_error;
}

void load(world& where, scenario& play, progress& line, phases& took) {
  auto began = clock::now();
  took.began = std::time(nullptr);
  where.tick = [&line, &play, &where, began] {
    play.tick(seconds_since(began) / where.how.seconds);
    line.tick("load");
  };
  play.begin();
  where.pace.start(began);
  where.run_until([] { return load_is_called_off != 0; }, where.how.seconds);
  where.pace.stop();
  took.load_seconds = seconds_since(began);
  took.acked_in_load = where.counted.acked;
  took.delivered_in_load = where.counted.delivered;
}

/// Waits until everybody has everything; a node that was killed may still start. Returns false if
/// that takes too long.
bool await_deliveries(world& where) {
  auto settled = [&where] {
    for (auto& b : where.bots)
      if (!b->client().online() || b->client().unacknowledged() > 0)
        return false;
    return where.judge.drained();
  };
  return where.run_until(settled, where.how.drain_seconds);
}

void drain(world& where, scenario& play, progress& line, phases& took) {
  auto began = clock::now();
  where.tick = [&line] { line.tick("drain"); };
  play.end();
  took.drained = await_deliveries(where);
  // What comes too much comes late: give it a moment.
  where.run_for(0.2);
  took.drain_seconds = seconds_since(began);
  where.tick = {};
  line.done();
}

status cannot_write(const std::filesystem::path& file) {
  return {ec::internal, "cannot write " + file.string() + ": " + std::strerror(errno)};
}

/// Whether a report can be written there: to know that after hours is too late.
status check_writable(const std::filesystem::path& file) {
  if (file.empty() || file == "-" || std::ofstream{file, std::ios::app})
    return {};
  return cannot_write(file);
}

/// If it was asked for.
status write(const std::filesystem::path& file, const std::string& text) {
  if (file.empty())
    return {};
  if (file == "-") {
    std::cout << text;
    return {};
  }
  std::ofstream out{file};
  out << text << std::flush;
  return out ? status{} : cannot_write(file);
}

/// Imports accounts and does nothing with them.
int run_import(const options& how) {
  world where{how};
  std::vector<std::string> tokens;
  auto began = clock::now();
  if (auto done = import_accounts(where, names_of_users(how), tokens); !done.ok())
    return fail(done);
  auto took = seconds_since(began);
  nlohmann::json result{{"scenario", how.scenario},
                        {"users", how.users},
                        {"seconds", took},
                        {"accounts_per_s", static_cast<double>(how.users) / took}};
  if (how.json != "-")
    std::printf("import: %zu accounts in %.1f s\n", how.users, took);
  if (auto done = write(how.json, result.dump(2) + "\n"); !done.ok())
    return fail(done);
  return kept;
}

int run(const options& how) {
  (void)std::signal(SIGUSR1, [](int) { load_is_called_off = 1; });
  for (auto& file : {how.json, how.html})
    if (auto done = check_writable(file); !done.ok())
      return fail(done);
  if (how.scenario == "import")
    return run_import(how);
  if (!allow_connections(how.users))
    return fail({ec::internal, "too few open files allowed; raise ulimit -n"});
  world where{how};
  phases took;
  if (auto made = make_bots(where, twins_of(how)); !made.ok())
    return fail(made);
  auto began = clock::now();
  if (auto in = bring_online(where); !in.ok())
    return fail(in);
  took.login_seconds = seconds_since(began);
  took.initial_logins = where.counted.logins;
  where.say(std::to_string(where.bots.size()) + " connections are logged in");
  auto play = make_scenario(where);
  if (auto ready = play->prepare(); !ready.ok())
    return fail(ready);
  progress line{where};
  load(where, *play, line, took);
  drain(where, *play, line, took);
  if (took.drained) {
    play->verify();
    took.drained = await_deliveries(where); // The checks write messages, too.
  }
  auto judged = where.judge.finish();
  play->add_faults(judged);
  auto result = to_json(how, took, where.counted, line.so_far(), judged);
  play->report(result);
  if (how.json != "-" && how.html != "-")
    std::fputs(to_text(result, judged).c_str(), stdout);
  if (auto done = write(how.json, result.dump(2) + "\n"); !done.ok())
    return fail(done);
  if (auto done = write(how.html, how.html.empty() ? "" : to_page(result)); !done.ok())
    return fail(done);
  return passed(took, where.counted, judged) ? kept : broken;
}

} // namespace

} // namespace parley::swarm

int main(int argc, char** argv) {
  return parley::swarm::run(parley::swarm::parse_options(argc, argv));
}
