#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "tools/checker/checker.hpp"

#include <nlohmann/json.hpp>

#include <iostream>
#include <string>

// Judges what clients of other languages saw, as the swarm judges its own: one event on each line,
// in the order in which the clients learned of them.

using namespace parley;

namespace {

template <class Id>
Id id_in(const nlohmann::json& x, const char* name) {
  return parse_hex<Id>(x.at(name).get<std::string>()).value();
}

void hear(checker::checker& judge, const nlohmann::json& x) {
  auto what = x.at("what").get<std::string>();
  auto device = id_in<device_id>(x, "device");
  if (what == "belongs")
    return judge.belongs(device, id_in<user_id>(x, "user_id"));
  if (what == "connected")
    return judge.connected(device);
  if (what == "excused")
    return judge.excuse(device);
  auto conversation = id_in<conversation_id>(x, "conversation");
  auto counter = std::stoull(x.value("counter", std::string{"0"}));
  auto seq = x.value("seq", seq_t{0});
  auto digest = digest_of({}, x.value("text", std::string{}));
  if (what == "joined")
    judge.joined(device, conversation, seq);
  else if (what == "invoked")
    judge.invoked(device, conversation, counter, digest);
  else if (what == "acknowledged")
    judge.acknowledged(device, conversation, counter, seq);
  else if (what == "refused")
    judge.refused(device, conversation, counter);
  else if (what == "delivered")
    judge.delivered(device, conversation, seq, id_in<device_id>(x, "sender"), counter, digest);
  else if (what == "reads")
    judge.reads(device, conversation, seq);
  else if (what == "counted")
    judge.counted(device, conversation, x.at("head").get<seq_t>(), seq,
                  x.at("unread").get<uint64_t>());
  else
    throw std::invalid_argument{"nobody knows what '" + what + "' is"};
}

} // namespace

int main() {
  checker::checker judge;
  std::string line;
  while (std::getline(std::cin, line))
    hear(judge, nlohmann::json::parse(line));
  auto found = judge.finish();
  std::cout << in_words(found) << std::endl;
  return found.ok() ? 0 : 1;
}
