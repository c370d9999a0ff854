#include "actors/carry.hpp"
#include "schema/limits/logins.hpp"
#include "schema/tenants.hpp"
#include "tests/actors/client_fixture.hpp"
#include "tests/instructions/virtual_wall.hpp"
#include "tests/support/spawn_lambda.hpp"

#include <spdlog/spdlog.h>

#include <valgrind/callgrind.h>

#include <iostream>
#include <map>
#include <string>

// A node with all features on, for the growth test (tools/checks/growth_node.py). It runs on one
// thread, in virtual time, with its store in memory. It takes commands on standard input:
//
//   user NAME TENANT DEVICES   makes an account; the token of device N is NAME/N, padded with dots
//   open                       makes the next connection; the first is 1
//   write CONNECTION SIZE      a client's bytes follow after the end of the line
//   close CONNECTION
//   pass MILLISECONDS
//   count 1                    callgrind counts what the node does from now on; 0: it does not
//   dump                       callgrind writes a profile, and starts a new one
//   read                       prints "CONNECTION SIZE" and bytes for each that has any, and then
//                              "0 NOTIFICATIONS" with the number that were sent so far

namespace parley::instructions {

namespace {

using namespace std::chrono_literals;

/// The timers of the node fire at such steps.
constexpr auto time_step = 50ms;

class scripted_node {
public:
  scripted_node() {
    auto& dir = *node_.dir;
    dir.agreed_format = record::format_version;
    dir.search = dir.search_prefixes = dir.notices = dir.sealing = true;
    dir.address_limits.rule({.connections = limits::connections});
    cluster_settings settings{.version = 1, .push = {{{.name = "ios", .text = true}}}};
    auto& hook = settings.webhooks.emplace_back(webhook{.id = {1}, .pull = true});
    hook.settle();
    settings.last_id = hook.id;
    dir.learn_settings(std::make_shared<const cluster_settings>(std::move(settings)));
    dir.notifier = testing::spawn_lambda<notifier_actor::pointer>(
      node_.system, [this](auto self) -> notifier_actor::behavior_type {
        return {[this, self](push_jobs& x) { accept(self, x); }, [](caf::unit_t) {},
                [](const tick&) {}};
      });
    node_.guests.push_back(caf::actor_cast<caf::actor>(dir.notifier));
    node_.lead();
  }

  void execute(const std::string& command) {
    if (command == "user")
      add_user();
    else if (command == "open")
      open();
    else if (command == "write")
      write();
    else if (command == "close")
      close();
    else if (command == "pass")
      pass(std::chrono::milliseconds{next<int64_t>()});
    else if (command == "count")
      count(next<bool>());
    else if (command == "dump")
      CALLGRIND_DUMP_STATS;
    else if (command == "read")
      read();
    else
      throw std::runtime_error("unknown command: " + command);
  }

private:
  template <class T>
  static T next() {
    T result{};
    std::cin >> result;
    return result;
  }

  static caf::io::connection_handle handle_of(uint64_t connection) {
    return caf::io::connection_handle::from_int(static_cast<int64_t>(connection));
  }

  /// Plays a provider that accepts every notification.
  void accept(notifier_actor::pointer self, const push_jobs& jobs) {
    actions out;
    for (auto& x : jobs.items)
      out.inboxes.push_back({x.user, push_result{x.number, push_outcome::sent}});
    notifications_ += jobs.items.size();
    carry(self, *node_.dir, {}, std::move(out));
  }

  void add_user() {
    record::account account{next<std::string>(), record::role::person, {}, {}, 1};
    account.tenant = next<std::string>();
    for (uint64_t i = 1, devices = next<uint64_t>(); i <= devices; ++i) {
      auto token = account.name + "/" + std::to_string(i);
      token.resize(limits::token_bytes, '.');
      account.devices.push_back({device_id{i}, hash_token(token), wall_clock(), true});
    }
    auto owner = tenant_owner(account.tenant);
    record::words list;
    list.lines = "forbidden\n";
    effect rows;
    rows.put(keys::account(user_of(account.name)), record::encode(account));
    rows.put(keys::tenant(owner), record::encode(record::tenant{account.tenant}));
    rows.put(keys::words(owner, 0), record::encode(list));
    rows.put(keys::words_version(owner), record::encode(record::counter{1}));
    if (auto written = node_.database->write({&rows, 1}, store::space::free); !written.ok())
      throw std::runtime_error(written.text);
  }

  void open() {
    node_.connect();
    sessions_[node_.connections] = node_.guests.back();
  }

  void write() {
    auto to = handle_of(next<uint64_t>());
    std::vector<char> bytes(next<size_t>());
    std::cin.ignore().read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    toggle();
    node_.network.virtual_send(to, bytes);
    node_.run();
    toggle();
  }

  void close() {
    auto gone = sessions_.extract(next<uint64_t>());
    toggle();
    caf::anon_send(gone.mapped(), caf::io::connection_closed_msg{handle_of(gone.key())});
    node_.run();
    toggle();
  }

  void pass(std::chrono::milliseconds time) {
    toggle();
    for (; time > 0ms; time -= time_step) {
      virtual_wall += time_step;
      node_.pass(time_step);
    }
    toggle();
  }

  void count(bool yes) {
    is_counting_ = yes;
    if (yes)
      CALLGRIND_START_INSTRUMENTATION;
  }

  void toggle() const {
    if (is_counting_)
      CALLGRIND_TOGGLE_COLLECT;
  }

  void read() {
    for (auto& [connection, session] : sessions_)
      if (auto& bytes = node_.network.output_buffer(handle_of(connection)); !bytes.empty()) {
        std::cout << connection << ' ' << bytes.size() << '\n'
                  << std::string_view{bytes.data(), bytes.size()};
        bytes.clear();
      }
    std::cout << "0 " << notifications_ << '\n' << std::flush;
  }

  client_fixture node_{std::make_shared<memory_store>(), node_id{1}, 1};
  std::map<uint64_t, caf::actor> sessions_; ///< By connection.
  size_t notifications_ = 0;
  bool is_counting_ = false;
};

} // namespace

} // namespace parley::instructions

int main() {
  spdlog::set_level(spdlog::level::off);
  std::ios::sync_with_stdio(false);
  parley::instructions::scripted_node node;
  for (std::string command; std::cin >> command;)
    node.execute(command);
}
