#include "tools/parleyctl/render/render_erasure.hpp"

#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <algorithm>

namespace parley::ctl {

namespace {

std::string erasure_line(std::string word, const std::string& text) {
  constexpr size_t word_width = 10;
  word.resize(word_width, ' ');
  return word + text + "\n";
}

facts items_in(const facts& in, std::string_view name) {
  auto found = find_fact(in, name);
  return found != nullptr ? found->facts : facts{};
}

uint64_t left_out_of(const fact& list) {
  auto all = std::get_if<fact::list>(&list.value);
  return all != nullptr ? all->count - list.facts.size() : 0;
}

std::string backup_lines(const fact& node) {
  auto backups = find_fact(node.facts, "backups");
  auto last = find_fact(node.facts, "last-backup");
  if (backups == nullptr || last == nullptr)
    return {};
  auto of = " of node " + in_words(node.value);
  std::string result;
  for (auto& x : backups->facts)
    result += erasure_line("backup", in_words(x.value) + of + ", made "
                                       + in_words(x.facts.at(0).value) + ", may have it");
  if (auto more = left_out_of(*backups); more != 0)
    result += erasure_line("backup", std::to_string(more) + " more" + of + " may have it");
  auto made = std::get_if<fact::moment>(&last->value);
  if (result.empty() && made != nullptr && made->at != 0)
    result = erasure_line("backup", "one" + of + " was made " + in_words(*made)
                                      + "; where it is now is not known");
  return result;
}

} // namespace

std::string hidden_line() {
  return erasure_line("hidden", "no client can get it any more");
}

std::string purge_lines(const facts& erasure) {
  auto nodes = items_in(erasure, "nodes");
  std::string numbers;
  for (auto& x : nodes)
    numbers += (numbers.empty() ? "" : ", ") + in_words(x.value);
  auto result =
    text_in(erasure, "state") == "erased"
      ? erasure_line("erased", "from the disks and logs of "
                                 + std::string{nodes.size() == 1 ? "node " : "nodes "} + numbers)
      : erasure_line("kept", "a case names the file: its bytes stay until that is deleted");
  for (auto& x : items_in(erasure, "away"))
    result += erasure_line("away", "node " + in_words(x.value)
                                     + " may have it: run this again when it is back");
  auto has_warning = [](const fact& x) { return !text_in(x.facts, "text").empty(); };
  if (auto warned = std::ranges::find_if(nodes, has_warning); warned != nodes.end())
    result += erasure_line("warning", text_in(warned->facts, "text"));
  for (auto& x : nodes)
    result += backup_lines(x);
  return result;
}

std::string evidence_lines(const fact& cases) {
  std::string result;
  for (auto& x : cases.facts)
    result += erasure_line("evidence", "case " + in_words(x.value) + " may keep a copy");
  if (auto more = left_out_of(cases); more != 0)
    result +=
      erasure_line("evidence", std::to_string(more) + (more == 1 ? " other case" : " other cases")
                                 + " may keep a copy");
  return result;
}

} // namespace parley::ctl
