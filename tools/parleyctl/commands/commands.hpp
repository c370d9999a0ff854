#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

#include <cstdint>
#include <string>

namespace parley::ctl {

/// The commands of parleyctl: what each is called, what it wants to know, and the
/// question that becomes of it. Must live until the line is parsed.
class commands {
public:
  commands(CLI::App& app, options& out);

private:
  /// What a command line says, by word.
  struct words {
    std::string name;
    std::string other;
    std::string id;
    std::string device;
    std::string kind;
    std::string actor;
    std::string tenant;
    std::string predecessor;
    std::string sort = "rate";
    std::vector<std::string> scopes;
    std::filesystem::path password_file;
    uint64_t number = 0;
    uint64_t from = 0;
    uint64_t to = 0;
    uint64_t followed = 600; ///< Seconds.
    uint64_t locked = 0;     ///< Seconds; 0: for good.
    time_us expires = 0;
    uint32_t limit = 20;
    uint32_t every = 1;
    double list_over = 1; ///< Seconds in which messages are counted.
    double top_over = 3;  ///< The same, again and again.
  };

  void add_cluster(CLI::App& app);
  void add_actors(CLI::App& app);
  void add_inspect(CLI::App& app);
  void add_trace(CLI::App& app);
  void add_usage(CLI::App& app);
  void add_orders(CLI::App& app);
  void add_keys(CLI::App& app);
  void add_renew(CLI::App& app);

  template <class Then>
  CLI::App* add(CLI::App& to, const char* name, const char* help, Then then);
  template <class Then>
  CLI::App* add_to_user(CLI::App& to, const char* name, const char* help, Then what);
  CLI::App* group(CLI::App& to, const char* name, const char* help);
  void ask_all_nodes(admin::request_body what);
  void add_node(CLI::App& to);
  void add_conversation(CLI::App& to);
  conversation_id conversation() const;
  reset_password new_password();

  options& out_;
  words said_;
  join_node node_;
};

} // namespace parley::ctl
