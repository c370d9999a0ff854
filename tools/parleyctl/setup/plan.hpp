#pragma once

#include "schema/cluster_settings.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/setup/apply_job.hpp"
#include "tools/parleyctl/setup/setup_table.hpp"

#include <functional>
#include <string>
#include <vector>

namespace parley::ctl::setup {

// `parleyctl apply` plans all changes before it makes the first one:
//
//   setup file --+
//                +--> plan_*(): check, compare, try on a copy --> steps --> node
//   settings ----+
//
// The planners use the node's own checks and changes (docs/decisions/0083-setup-as-a-file.md).

/// One difference between the file and the node.
struct step {
  std::string verb; ///< add, change, delete or keep.
  std::string kind;
  std::string name;
  std::vector<std::string> fields{}; ///< Those that a change sets.
  std::function<void()> run{};       ///< Empty for keep.
};

/// The state that the planners share. It must outlive its steps.
struct plan {
  const options& how;
  const apply_options& given;
  patient_connection node{how};

  /// The node's settings after the steps so far. Stored secrets are hashes (show_setup).
  cluster_settings settings{};

  std::vector<step> steps{};

  /// The ids and secrets that the app needs, by section and name. Steps complete it.
  nlohmann::json results{};

  /// Adds the step for something that only the node has. Returns true if it is to be deleted.
  bool add_extra(std::string kind, std::string name, std::function<void()> remove) {
    steps.push_back({given.prune ? "delete" : "keep",
                     std::move(kind),
                     std::move(name),
                     {},
                     given.prune ? std::move(remove) : nullptr});
    return given.prune;
  }

  facts ask_every_shard(command_body what) {
    return node.ask(admin::give_command{admin::every_shard{}, std::move(what)});
  }
};

inline bool has_name(const std::vector<table>& all, std::string_view name) {
  return std::ranges::count(all, name, &table::name) != 0;
}

inline std::vector<std::string> copies_of(const std::vector<std::string_view>& xs) {
  return {xs.begin(), xs.end()};
}

// Each reads its sections of the file, and adds its steps. They throw command_failed.
void plan_policy(table& file, plan& out);
void plan_webhooks(table& file, plan& out);
void plan_push_apps(table& file, plan& out);
void plan_keys(table& file, plan& out);

} // namespace parley::ctl::setup
