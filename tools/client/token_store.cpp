#include "tools/client/token_store.hpp"

#include "schema/identity.hpp"
#include "schema/text/text_file.hpp"
#include "tools/client/secret_file.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

namespace parley::client {

namespace {

constexpr std::string_view extension = ".token";

/// Addresses of one deployment; those that are named later have to prove themselves.
constexpr size_t most_nodes = 256;

bool contains(const std::vector<address>& all, const address& x) {
  return std::find(all.begin(), all.end(), x) != all.end();
}

/// Whether one of them was not there yet.
bool add(std::vector<address>& to, const std::vector<address>& more) {
  auto before = to.size();
  for (auto& x : more)
    if (!contains(to, x) && to.size() < most_nodes)
      to.push_back(x);
  return to.size() != before;
}

/// Neither says that it is another one.
bool may_be_same(std::string_view a, std::string_view b) {
  return a.empty() || b.empty() || a == b;
}

} // namespace

token_store::token_store(owner who) : who_(std::move(who)) {
  auto begin = who_.user + "@";
  auto end = "." + who_.device + std::string{extension};
  std::error_code none;
  for (auto& x : std::filesystem::directory_iterator{who_.folder, none}) {
    auto name = x.path().filename().string();
    if (name.size() > begin.size() + end.size() && name.starts_with(begin) && name.ends_with(end))
      read(x.path(),
           std::string_view{name}.substr(begin.size(), name.size() - begin.size() - end.size()));
  }
}

void token_store::read(const std::filesystem::path& file, std::string_view place) {
  text_file found;
  if (!read_text_file(file, found).ok())
    return;
  std::istringstream in{found.text};
  std::string word;
  in >> word;
  auto token = from_hex(word);
  if (!token || token->empty())
    return;
  entry x{file, *token, {}, {}, false};
  for (std::string what; in >> what >> word;) {
    if (what == "deployment")
      x.deployment = from_hex(word).value_or("");
    else if (auto node = parse_address(word); what == "node" && node)
      x.nodes.push_back(*node);
  }
  if (x.nodes.empty())
    x.nodes = parse_addresses(place, client_port);
  if (!x.nodes.empty())
    kept_.push_back(std::move(x));
}

void token_store::write(entry& x) {
  auto place = x.deployment.empty() ? to_text(x.nodes.front()) : to_hex(x.deployment);
  auto file = who_.folder / (who_.user + "@" + place + "." + who_.device + std::string{extension});
  std::string more;
  if (!x.deployment.empty())
    more = "deployment " + to_hex(x.deployment) + "\n";
  for (auto& node : x.nodes)
    more += "node " + to_text(node) + "\n";
  if (!write_token(file, x.token, more)) {
    unwritten_ = file;
    return;
  }
  std::error_code ignored;
  if (!x.file.empty() && x.file != file)
    std::filesystem::remove(x.file, ignored);
  x.file = file;
  x.changed = false;
}

bool token_store::is_trusted(const entry& x, const address& at) const {
  auto knows = [&x](const address& node) { return contains(x.nodes, node); };
  return knows(at)
         || (contains(who_.nodes, at) && std::any_of(who_.nodes.begin(), who_.nodes.end(), knows));
}

std::vector<token_source::offer> token_store::tokens_for(const node_identity& node) {
  std::vector<std::pair<int, offer>> found;
  for (auto& x : kept_) {
    if (!may_be_same(x.deployment, node.deployment))
      continue;
    auto trusted = is_trusted(x, node.at);
    if (!trusted && node.deployment.empty())
      continue; // It cannot prove anything.
    auto same = !x.deployment.empty() && x.deployment == node.deployment;
    found.emplace_back((same ? 0 : 2) + (trusted ? 0 : 1), offer{x.token, trusted});
  }
  std::stable_sort(found.begin(), found.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  std::vector<offer> result;
  result.reserve(found.size());
  for (auto& [rank, x] : found)
    result.push_back(std::move(x));
  return result;
}

void token_store::named(const node_identity& node) {
  for (auto& x : kept_)
    if (may_be_same(x.deployment, node.deployment) && is_trusted(x, node.at))
      x.changed |= add(x.nodes, node.others);
}

void token_store::accepted(const node_identity& node, std::string_view token) {
  auto known =
    std::find_if(kept_.begin(), kept_.end(), [token](const entry& x) { return x.token == token; });
  if (known == kept_.end()) {
    // The deployment's token before was refused, or the user wanted another device.
    std::erase_if(kept_, [&node](const entry& x) {
      return !node.deployment.empty() && x.deployment == node.deployment;
    });
    known = kept_.insert(kept_.end(), {{}, std::string{token}, {}, {}, true});
  }
  if (!node.deployment.empty() && std::exchange(known->deployment, node.deployment).empty())
    known->changed = true;
  known->changed |= add(known->nodes, {node.at});
  known->changed |= add(known->nodes, node.others);
  if (contains(who_.nodes, node.at))
    known->changed |= add(known->nodes, who_.nodes);
  if (known->changed)
    write(*known);
}

std::filesystem::path token_store::key_file(const node_identity& node) const {
  auto place = node.deployment.empty() ? to_text(node.at) : to_hex(node.deployment);
  auto file_of = [&](const std::string& device) {
    return who_.folder / (who_.user + "@" + place + "." + device + ".keys");
  };
  std::error_code ignored;
  auto own = file_of(who_.device);
  return who_.reads_as.empty() || exists(own, ignored) ? own : file_of(who_.reads_as);
}

/// Of another deployment, it may still be good there.
void token_store::refused(const node_identity& node, std::string_view token) {
  std::erase_if(kept_, [&](const entry& x) {
    if (x.token != token)
      return false;
    std::error_code ignored;
    if (x.deployment == node.deployment)
      std::filesystem::remove(x.file, ignored);
    return true;
  });
}

} // namespace parley::client
