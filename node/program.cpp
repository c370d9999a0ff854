#include "node/program.hpp"

#include "actors/assertions.hpp"
#include "actors/log.hpp"
#include "node/dev/dev_start.hpp"
#include "node/dev/scratch_directory.hpp"
#include "node/log/log.hpp"
#include "node/node.hpp"
#include "node/service_manager.hpp"

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string_view>
#include <sys/resource.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace parley {

namespace {

constexpr auto drain_for = std::chrono::seconds{5};
constexpr auto drain_poll = std::chrono::milliseconds{20};

/// Exit status: some client or group was still there when the time was up.
constexpr int not_drained = 3;

/// The node cannot start.
[[noreturn]] void give_up(const status& why) {
  std::fprintf(stderr, "parleyd: %s\n", why.text.c_str());
  std::quick_exit(1);
}

/// Every client is an open file: takes as many as the system lets us.
void allow_many_files() {
  rlimit files{};
  if (getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }
}

/// Waits up to `seconds` for one of `signals`; 0 if none came.
int wait_for_signal(const sigset_t& signals, int seconds) {
  timespec limit{seconds, 0};
  auto got = sigtimedwait(&signals, nullptr, &limit);
  return got > 0 ? got : 0;
}

/// From now on a signal ends the process, whatever it is busy with. What was
/// acknowledged is on the disk.
void end_at_next_signal(const sigset_t& signals, bool json) {
  static std::string_view words;
  words = json ? "{\"event\":\"stopped-at-once\"}\n" : "event=stopped-at-once\n";
  for (auto which : {SIGTERM, SIGINT})
    std::signal(which, [](int) {
      [[maybe_unused]] auto written = ::write(STDERR_FILENO, words.data(), words.size());
      _exit(1);
    });
  std::signal(SIGHUP, SIG_IGN);
  pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
}

/// SIGHUP: files that this node reads or writes may have been replaced.
void reopen_files(parley::node& node, const node_options& options) {
  if (auto done = reopen_log(); !done.ok())
    log::error("event=log-not-reopened text={}", done.text);
  else if (!options.log_file.empty())
    log::info("event=log-reopened");
  node.reload_issuer_keys();
  if (!options.tls.enabled() && !options.admin_tls.enabled())
    return;
  if (auto done = node.renew_certificates(); done.ok())
    log::info("event=certificate-renewed");
  else
    log::error("event=certificate-not-renewed text={}", done.text);
}

void print_addresses(const parley::node& node, const node_options& options) {
  std::printf("parleyd listens for clients on %s:%u%s, data in %s\n", options.host.c_str(),
              node.port(), options.tls.enabled() ? " with TLS" : "", options.data_dir.c_str());
  if (node.web_port() != 0)
    std::printf("parleyd listens for a proxy on http://%s:%u\n", options.web_host.c_str(),
                node.web_port());
  if (options.admin)
    std::printf("parleyd listens for parleyctl on %s:%u, key in %s\n", options.admin_host.c_str(),
                node.admin_port(), (options.data_dir / "admin.key").c_str());
  if (node.http_port() != 0)
    std::printf("parleyd answers monitoring on %s://%s:%u/metrics\n",
                options.admin_tls.enabled() ? "https" : "http", options.http_host.c_str(),
                node.http_port());
  std::fflush(stdout);
}

/// Until a signal asks the node to stop. A node for development also ends with its terminal.
void serve(parley::node& node, const node_options& options, const sigset_t& signals) {
  for (auto signal = 0; signal == 0 || (signal == SIGHUP && !options.dev.is_on);) {
    signal = wait_for_signal(signals, 1);
    if (signal == SIGHUP)
      reopen_files(node, options);
    node.look_after();
  }
}

/// Lets clients go, and hands over what the node leads. False if that took too
/// long.
bool drain_in_time(parley::node& node) {
  node.drain();
  auto until = std::chrono::steady_clock::now() + drain_for;
  while (!node.drained() && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(drain_poll);
  return node.drained();
}

} // namespace

int run_parleyd(int argc, char** argv) {
  node_options options;
  if (auto status = parse_options(argc, argv, options))
    return *status;
  allow_many_files();
  ::umask(077); // What this node keeps is nobody else's.
  // Before any thread starts, so that only this one sees them.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGHUP);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  if (options.dev.is_on) {
    if (auto made = make_scratch_directory(options.data_dir); !made.ok())
      give_up(made);
    options.data_dir /= "data";
  }
  if (auto opened = open_log(options); !opened.ok())
    give_up(opened);
  auto is_tested = std::getenv("PARLEY_FATAL_ASSERTIONS") != nullptr;
  set_assertion_handler(is_tested ? end_process_on_assertion : isolate_assertion);
  std::unique_ptr<parley::node> node;
  // Tools that start one founder after the other wait for the addresses, or for the notification.
  auto has_waited = false;
  auto before_waiting = [&options, &has_waited](const parley::node& waiting) {
    print_addresses(waiting, options);
    notify_service_manager("READY=1\nSTATUS=in a cluster");
    has_waited = true;
  };
  if (auto started = parley::node::start(options, node, before_waiting); !started.ok())
    give_up(started);
  if (auto prepared = options.dev.is_on ? prepare_for_developer(*node, options) : status{};
      !prepared.ok())
    give_up(prepared);
  if (!options.dev.is_on && !has_waited)
    print_addresses(*node, options);
  log::info("event=started port={} data-dir={} sockets={}", node->port(), options.data_dir.string(),
            node->uses_io_uring() ? "io_uring" : "plain");
  // DO NOT CHANGE: an upgrade of the package restarts only a node that is "on its own".
  notify_service_manager(options.clustered() ? "READY=1\nSTATUS=in a cluster"
                                             : "READY=1\nSTATUS=on its own");
  serve(*node, options, signals);
  log::info("event=stopping connections={}", node->connections());
  finish_log();           // The next signal lets nobody finish.
  if (!options.dev.is_on) // Launchers such as npm repeat a signal, and the data has yet to go.
    end_at_next_signal(signals, options.log_format == "json");
  auto drained = options.dev.is_on || drain_in_time(*node);
  node->stop();
  log::info("event=stopped drained={}", drained);
  // Not by way of ~actor_system: CAF 0.17.6 waits there for every detached
  // actor, for ever if an actor that the scheduler left behind knows one.
  std::quick_exit(drained ? 0 : not_drained);
}

} // namespace parley
