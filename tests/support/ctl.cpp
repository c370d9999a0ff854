#include "tests/support/ctl.hpp"

namespace parley::testing {

finished ctl(const std::string& endpoint, const std::filesystem::path& key,
             std::vector<std::string> words) {
  words.insert(words.begin(), {"--node", endpoint, "--key-file", key});
  return ctl_offline(std::move(words));
}

finished ctl(const node_process& node, std::vector<std::string> words) {
  return ctl(node.admin_endpoint(), node.data_dir() / "admin.key", std::move(words));
}

namespace {

nlohmann::json read(const finished& x) {
  if (x.status != 0)
    throw std::runtime_error(x.err);
  return nlohmann::json::parse(x.out);
}

} // namespace

nlohmann::json ctl_json(const node_process& node, std::vector<std::string> words) {
  words.emplace_back("--json");
  return read(ctl(node, std::move(words)));
}

finished ctl_offline(std::vector<std::string> words) {
  words.insert(words.begin(), PARLEYCTL);
  return run(std::move(words));
}

nlohmann::json ctl_offline_json(std::vector<std::string> words) {
  words.emplace_back("--json");
  return read(ctl_offline(std::move(words)));
}

nlohmann::json cluster_status(const node_process& node) {
  auto x = ctl(node, {"cluster", "status", "--json"});
  return x.status == 0 ? nlohmann::json::parse(x.out) : nlohmann::json{};
}

} // namespace parley::testing
