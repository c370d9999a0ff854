// Measures sealed conversations in a C++ client, without a node or a disk. It prints the median
// time of the processor for each step, so a busy machine changes little.
//
//   build/bin/bench-sealed

#include "schema/limits/sealed.hpp"
#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"
#include "tools/client/sealed/mls/welcome.hpp"
#include "tools/client/sealed/roster.hpp"

#include <algorithm>
#include <cstdio>
#include <ctime>

namespace {

using namespace parley;
using namespace parley::sealing;

constexpr conversation_id chat{1, 1};
constexpr time_us now = 1'000'000;

template <class Work>
void measure(const std::string& what, size_t runs, Work work) {
  std::vector<double> times;
  for (size_t i = 0; i < runs; ++i) {
    auto before = std::clock();
    work();
    times.push_back(1000.0 * static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC);
  }
  std::sort(times.begin(), times.end());
  std::printf("%-44s %9.3f ms\n", what.c_str(), times[runs / 2]);
}

struct device {
  explicit device(const user_secrets& user) : self{signer{random_bytes()}, {}} {
    self.credential = user.credential_for(self.key.public_key());
    package = own_package::make(self, {0, UINT64_MAX});
  }

  author self;
  own_package package;
};

void measure_messages(const device& writer, size_t size) {
  auto key = random_bytes();
  const std::string text(size, 'x');
  bytes body;
  measure("seal a text of " + std::to_string(size) + " bytes", 1001, [&] {
    body = seal_body(key, writer.self, {chat}, wire::encode_content({{}, text}).bytes());
  });
  measure("open it", 1001, [&] {
    frame content{open_body(secret_of(key, body), chat, body).content};
    need(wire::decode_content(content)->body == text, "the text has changed");
  });
}

void measure_group(const std::vector<device>& devices, const roster& members) {
  auto& founder = devices.front().self;
  made_commit first;
  measure("begin a group of " + std::to_string(devices.size()) + " devices", 9, [&] {
    auto alone = group::found(founder, chat);
    first = make_commit(alone, founder, changes_towards(members, alone, now));
  });
  group joined;
  measure("join it by a Welcome of " + std::to_string(first.welcome.size()) + " bytes", 9,
          [&] { joined = join_group(first.welcome, devices.back().package, chat); });
  made_commit removal;
  measure("remove a device", 9,
          [&] { removal = make_commit(first.next, founder, {{joined.own == 1 ? 2U : 1U}}); });
  measure("apply that commit of " + std::to_string(removal.commit.size()) + " bytes", 9,
          [&] { apply_commit(joined, removal.commit); });
}

} // namespace

int main() {
  std::vector<device> devices;
  roster members;
  for (uint64_t i = 1; i <= limits::sealed_members; ++i) {
    user_secrets user{{1, i}, random_bytes(recovery_key_bytes)};
    auto& member = members[user.user];
    member.identity = user.identity.public_key();
    for (size_t k = 0; k < limits::keyed_devices; ++k) {
      auto& x = devices.emplace_back(user);
      member.packages.emplace(x.self.key.public_key(), x.package.encoded);
    }
  }
  measure_messages(devices.front(), 100);
  measure_messages(devices.front(), limits::text_bytes);
  measure_group(devices, members);
}
