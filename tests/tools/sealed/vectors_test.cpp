// The test vectors of the IETF's MLS working group. They have no licence, so they are not here:
// set PARLEY_MLS_VECTORS to the folder test-vectors of github.com/mlswg/mls-implementations.

#include "tools/client/sealed/mls/commit.hpp"
#include "tools/client/sealed/mls/update_path.hpp"
#include "tools/client/sealed/mls/welcome.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <cstdlib>
#include <fstream>

BOOST_AUTO_TEST_SUITE(vectors_test)

using namespace parley::sealing;
using nlohmann::json;

namespace {

const char* vectors_folder() {
  return std::getenv("PARLEY_MLS_VECTORS");
}

boost::test_tools::assertion_result has_vectors(boost::unit_test::test_unit_id) {
  boost::test_tools::assertion_result found{vectors_folder() != nullptr};
  found.message() << "PARLEY_MLS_VECTORS names no folder";
  return found;
}

} // namespace

BOOST_AUTO_TEST_SUITE(mls_vectors, *boost::unit_test::precondition(has_vectors))

std::vector<json> vectors(const std::string& name) {
  std::vector<json> result;
  for (auto& x : json::parse(std::ifstream{vectors_folder() + ("/" + name + ".json")}))
    if (x.value("cipher_suite", 3) == 3)
      result.push_back(x);
  BOOST_REQUIRE(!result.empty());
  return result;
}

std::string text(const json& x) {
  return x.is_null() ? "" : x.get<std::string>();
}

bytes hex(const json& x) {
  auto digits = text(x);
  bytes result;
  for (size_t i = 0; i < digits.size(); i += 2)
    result += static_cast<char>(std::stoi(digits.substr(i, 2), nullptr, 16));
  return result;
}

/// The vectors' leaves have other credentials and capabilities than Parley's.
void accept_any(const leaf&) {}

/// The vectors have the epoch authenticator, which Parley does not derive. The confirmation tag
/// proves the same secret.
group join(const json& x) {
  own_package mine{hex(x["key_package"]).substr(4), hex(x["init_priv"]), hex(x["encryption_priv"])};
  auto secrets = welcome_secrets::open(hex(x["welcome"]), mine);
  bytes psk(key_bytes, '\0');
  if (!secrets.pre_shared_keys.empty()) {
    auto label = secrets.pre_shared_keys + u16(0) + u16(1);
    auto extracted = mac(psk, hex(x["external_psks"][0]["psk"]));
    psk = mac(expand_with_label(extracted, "derived psk", label), psk);
  }
  auto member = member_secret(secrets.joiner, psk);
  auto info = group_info::decode(welcome_cipher(member).decrypt(secrets.encrypted_info));
  if (info.tree.empty())
    info.tree = hex(x["ratchet_tree"]);
  auto authenticator = derive(expand_with_label(member, "epoch", info.context), "authentication");
  BOOST_TEST((authenticator == hex(x["initial_epoch_authenticator"])));
  return info.enter(mine, member, secrets.path_secret, accept_any);
}

BOOST_AUTO_TEST_CASE(lengths_decode) {
  for (auto& x : vectors("deserialization")) {
    auto header = hex(x["vlbytes_header"]);
    BOOST_TEST(reader{header}.length() == x["length"].get<size_t>());
  }
}

BOOST_AUTO_TEST_CASE(nodes_have_the_same_relatives) {
  for (auto& x : vectors("tree-math"))
    for (node_index i = 0; i < x["n_nodes"]; ++i) {
      BOOST_TEST((is_leaf(i) || (left(i) == x["left"][i] && right(i) == x["right"][i])));
      BOOST_TEST(
        (i == x["root"] || (parent(i) == x["parent"][i] && sibling(i) == x["sibling"][i])));
    }
}

BOOST_AUTO_TEST_CASE(labelled_primitives_agree) {
  for (auto& all : vectors("crypto-basics")) {
    auto x = all["ref_hash"];
    BOOST_TEST((hash(sized(text(x["label"])) + sized(hex(x["value"]))) == hex(x["out"])));
    x = all["expand_with_label"];
    BOOST_TEST(
      (expand_with_label(hex(x["secret"]), text(x["label"]), hex(x["context"]), x["length"])
       == hex(x["out"])));
    x = all["derive_secret"];
    BOOST_TEST((derive(hex(x["secret"]), text(x["label"])) == hex(x["out"])));
    x = all["sign_with_label"];
    verify(hex(x["pub"]), text(x["label"]), hex(x["content"]), hex(x["signature"]));
    BOOST_TEST(
      (signer{hex(x["priv"])}.sign(text(x["label"]), hex(x["content"])) == hex(x["signature"])));
    x = all["encrypt_with_label"];
    hpke_context context{text(x["label"]), hex(x["context"])};
    for (auto& encrypted : {hpke_ciphertext{hex(x["kem_output"]), hex(x["ciphertext"])},
                            context.encrypt(hex(x["pub"]), hex(x["plaintext"]))})
      BOOST_TEST((context.decrypt(hex(x["priv"]), encrypted) == hex(x["plaintext"])));
  }
}

BOOST_AUTO_TEST_CASE(the_key_schedule_agrees) {
  for (auto& all : vectors("key-schedule")) {
    auto init = hex(all["initial_init_secret"]);
    for (auto& x : all["epochs"]) {
      auto context = hex(x["group_context"]);
      auto joiner = joiner_secret(init, hex(x["commit_secret"]), context);
      auto secrets = epoch_secrets::of(member_secret(joiner, hex(x["psk_secret"])), context);
      BOOST_TEST((secrets.init == hex(x["init_secret"])));
      BOOST_TEST((secrets.membership == hex(x["membership_key"])));
      BOOST_TEST((secrets.confirmation == hex(x["confirmation_key"])));
      auto& exporter = x["exporter"];
      BOOST_TEST(
        (secrets.exported(text(exporter["label"]), hex(exporter["context"]), exporter["length"])
         == hex(exporter["secret"])));
      init = secrets.init;
    }
  }
}

BOOST_AUTO_TEST_CASE(trees_resolve_hash_and_verify) {
  for (auto& x : vectors("tree-validation")) {
    auto tree = ratchet_tree::decode(hex(x["tree"]));
    BOOST_TEST((tree.encoded() == hex(x["tree"])));
    for (node_index i = 0; i <= 2 * tree.root(); ++i) {
      BOOST_TEST(tree.resolution(i) == x["resolutions"][i].get<std::vector<node_index>>());
      BOOST_TEST((tree.hash_of(i) == hex(x["tree_hashes"][i])));
    }
    tree.verify(hex(x["group_id"]), accept_any);
  }
}

BOOST_AUTO_TEST_CASE(every_member_gets_the_commit_secret_of_a_path) {
  for (auto& x : vectors("treekem"))
    for (auto& update : x["update_paths"])
      for (auto& own : x["leaves_private"]) {
        if (own["index"] == update["sender"])
          continue;
        group next{hex(x["group_id"]), x["epoch"], ratchet_tree::decode(hex(x["ratchet_tree"])),
                   hex(x["confirmed_transcript_hash"])};
        next.own = own["index"];
        next.private_keys[node_of_leaf(next.own)] = hex(own["encryption_priv"]);
        for (auto& above : own["path_secrets"])
          next.private_keys[above["node"]] =
            derive_private_key(derive(hex(above["path_secret"]), "node"));
        auto encoded = hex(update["update_path"]);
        reader in{encoded};
        auto secret = merge_path(next, update["sender"], update_path::read(in), {});
        BOOST_TEST((secret == hex(update["commit_secret"])));
        BOOST_TEST((next.tree.hash_of(next.tree.root()) == hex(update["tree_hash_after"])));
      }
}

BOOST_AUTO_TEST_CASE(welcomes_open) {
  for (auto& x : vectors("passive-client-welcome"))
    join(x);
}

BOOST_AUTO_TEST_CASE(commits_apply_unless_they_are_outside_the_profile) {
  size_t within = 0;
  for (auto& x : vectors("passive-client-handling-commit")) {
    auto state = join(x);
    try {
      for (auto& epoch : x["epochs"])
        state = apply_commit(group::restore(state.saved()), hex(epoch["commit"]), accept_any);
      ++within;
    } catch (const refusal& why) {
      BOOST_TEST(view{why.what()}.starts_with("outside the profile"), why.what());
    }
  }
  BOOST_TEST(within >= 2u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
