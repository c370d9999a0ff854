// The bytes of tests/schema/recorded/sealed.json, which the TypeScript library must also make.

#include "schema/sealed/file_cipher.hpp"
#include "tools/client/sealed/mls/commit.hpp"
#include "tools/client/sealed/mls/welcome.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>

BOOST_AUTO_TEST_SUITE(sealed_golden)

using namespace parley;
using namespace parley::sealing;
using nlohmann::json;

bytes unhex(const json& x) {
  auto digits = x.get<std::string>();
  bytes result;
  for (size_t i = 0; i < digits.size(); i += 2)
    result += static_cast<char>(std::stoi(digits.substr(i, 2), nullptr, 16));
  return result;
}

template <class Id>
Id id_in(const json& x) {
  auto all = unhex(x);
  return reader{all}.id<Id>();
}

struct recorded {
  json golden = json::parse(std::ifstream{GOLDEN_BYTES});
  conversation_id chat = id_in<conversation_id>(golden["conversation"]);
  user_secrets user{id_in<user_id>(golden["user"]), unhex(golden["recovery_key"])};
  author device{signer{unhex(golden["device_seed"])}, unhex(golden["credential"])};
  bytes epoch_key = unhex(golden["epoch_key"]);
};

BOOST_FIXTURE_TEST_CASE(a_recovery_key_gives_the_same_keys, recorded) {
  BOOST_TEST(view{recovery_key_text(unhex(golden["recovery_key"]))}
             == golden["recovery_key_shown"].get<std::string>());
  BOOST_TEST((user.identity.public_key() == unhex(golden["identity"])));
  BOOST_TEST((user.history_key == unhex(golden["history_secret"])));
  BOOST_TEST((user.credential_for(device.key.public_key()) == device.credential));
  BOOST_TEST(fingerprint(user.user, user.identity.public_key())
             == golden["fingerprint"].get<std::string>());
  BOOST_TEST((open_history_copy(user.history_key, chat, unhex(golden["copy"])) == epoch_key));
}

BOOST_FIXTURE_TEST_CASE(bodies_have_the_same_bytes, recorded) {
  BOOST_TEST(!golden["bodies"].empty());
  for (auto& x : golden["bodies"]) {
    auto body =
      seal_body(epoch_key, device, {chat, x["target"]}, unhex(x["content"]), unhex(x["salt"]));
    BOOST_TEST((body == unhex(x["body"])));
    BOOST_TEST((secret_of(epoch_key, body) == unhex(x["secret"])));
  }
}

BOOST_FIXTURE_TEST_CASE(files_have_the_same_bytes, recorded) {
  BOOST_TEST(!golden["files"].empty());
  for (auto& x : golden["files"]) {
    bytes plain(x["size"].get<size_t>(), '\0');
    for (size_t i = 0; i < plain.size(); ++i)
      plain[i] = static_cast<char>(i % 251);
    auto cipher = file_cipher::encrypting(unhex(golden["file_key"]));
    auto encrypted = cipher.feed(plain).value();
    encrypted += cipher.finish().value();
    BOOST_TEST((hash(encrypted) == unhex(x["cipher_sha256"])));
  }
}

BOOST_FIXTURE_TEST_CASE(a_welcome_and_a_commit_of_ts_mls_give_its_keys, recorded) {
  auto& x = golden["group"];
  own_package mine{unhex(x["package"]), unhex(x["init_secret"]), unhex(x["leaf_secret"])};
  auto joined = join_group(unhex(x["welcome"]), mine, chat);
  BOOST_TEST((joined.epoch_key() == unhex(x["epoch_key_after_welcome"])));
  BOOST_TEST(
    (apply_commit(joined, unhex(x["commit"])).epoch_key() == unhex(x["epoch_key_after_commit"])));
}

BOOST_AUTO_TEST_SUITE_END()
