#include "schema/codec.hpp"
#include "schema/sealed/file_cipher.hpp"
#include "tests/tools/sealed/devices.hpp"
#include "tools/client/sealed/content.hpp"
#include "tools/client/sealed/roster.hpp"

#include <sodium.h>

#include <array>
#include <cstdlib>

// Packages, commits, Welcomes, bodies and files are accepted or refused, and nothing else happens.
// Random bytes pass no signature, so the input is a list of edits to something valid. The first
// byte says to what, and whether a dishonest member signs the result.

using namespace parley;
using namespace parley::sealing;

namespace {

constexpr conversation_id chat{3, 4};

/// An input means the same in every run, so libsodium draws from a counter.
uint64_t draws = 0;

void draw(void* out, size_t size) {
  randombytes_buf_deterministic(out, size,
                                reinterpret_cast<const unsigned char*>(hash(u64(++draws)).data()));
}

randombytes_implementation counted_randomness{
  [] { return "counted"; }, [] { return uint32_t{4}; }, nullptr, nullptr, draw, nullptr};

void insist(bool holds) {
  if (!holds)
    std::abort();
}

/// Each edit has four bytes: where, how, and with what.
bytes edited(view original, view edits) {
  bytes x{original};
  for (reader in{edits.substr(0, edits.size() / 4 * 4)}; in.more();) {
    size_t at = in.u16() % (x.size() + 1);
    auto how = in.u8() % 5;
    auto with = in.u8();
    if (how == 0)
      x.replace(at, 1, 1, static_cast<char>(with));
    else if (how == 1)
      x.insert(at, 1, static_cast<char>(with));
    else if (how == 2)
      x.erase(at, with);
    else if (how == 3)
      x.insert(at, x.substr(at, with));
    else if (at < x.size())
      x[at] = static_cast<char>(x[at] + with);
  }
  return x;
}

/// Ada's group has Bob, two others and two blank leaves. Her next commit removes one and adds Eve.
struct scene {
  scene() {
    std::vector<key_package> others{bob.offer()};
    for (uint64_t i = 10; i < 14; ++i)
      others.push_back(test::mls_device{i}.offer());
    auto first = make_commit(group::found(ada.self, chat), ada.self, {{}, others});
    auto second = make_commit(join_group(first.welcome, bob.package, chat), bob.self, {{2, 4}});
    of_bob = second.next;
    of_ada = apply_commit(first.next, second.commit);
    next = make_commit(of_ada, ada.self, {{3}, {eve.offer()}});
  }

  test::mls_device ada{1};
  test::mls_device bob{2};
  test::mls_device eve{3};
  group of_ada;
  group of_bob;
  made_commit next;
};

/// A device goes on with whatever group it has accepted.
void use(const group& accepted, const author& self) {
  auto restored = attempt([&accepted] { return group::restore(accepted.saved()); });
  insist(restored && restored->epoch_key() == accepted.epoch_key());
  insist(attempt([&accepted] { return devices_in(accepted); }).has_value());
  make_commit(accepted, self, changes_towards({}, accepted, 0));
}

void take_package(const scene& s, view encoded) {
  auto x = key_package::decode(encoded);
  x.check_usable(150);
  auto made = attempt([&] { return make_commit(s.of_ada, s.ada.self, {{}, {x}}); });
  if (made)
    insist(attempt([&] { return apply_commit(s.of_bob, made->commit); }).has_value());
}

void package(const scene& s, view edits) {
  take_package(s, edited(s.eve.package.encoded, edits));
}

void signed_package(const scene& s, view edits) {
  auto offer = s.eve.offer();
  auto changed = edited(sized(offer.init_key) + offer.device.encoded(), edits);
  reader in{changed};
  auto init_key = in.sized();
  auto device = leaf::read(in);
  device.signature = s.eve.key.sign("LeafNodeTBS", device.to_be_signed({}, 0));
  auto fields = bytes{version_and_suite} + sized(init_key) + device.encoded() + sized(in.rest());
  take_package(s, fields + sized(s.eve.key.sign("KeyPackageTBS", fields)));
}

void commit(const scene& s, view edits) {
  auto changed = edited(s.next.commit, edits);
  use(apply_commit(s.of_bob, changed), s.bob.self);
  insist(changed == s.next.commit);
}

void signed_commit(const scene& s, view edits) {
  constexpr size_t proof_bytes = 2 + signature_bytes + 2 * (1 + key_bytes);
  auto framed = edited(view{s.next.commit}.substr(0, s.next.commit.size() - proof_bytes), edits);
  auto signed_part = framed + s.of_ada.context();
  auto proof =
    sized(s.ada.key.sign("FramedContentTBS", signed_part)) + sized(s.next.next.confirmation_tag());
  auto tag = mac(s.of_ada.secrets.membership, signed_part + proof);
  use(apply_commit(s.of_bob, framed + proof + sized(tag)), s.bob.self);
}

void welcome(const scene& s, view edits) {
  use(join_group(edited(s.next.welcome, edits), s.eve.package, chat), s.eve.self);
}

/// The hash of the tree, the tag and the signature are all right.
void signed_welcome(const scene& s, view edits) {
  auto forged = s.next.next;
  auto tree = forged.tree.encoded();
  forged.tree = ratchet_tree::decode(sized(edited(reader{tree}.sized(), edits)));
  auto joiner = random_bytes();
  forged.secrets = epoch_secrets::of(member_secret(joiner), forged.context());
  auto offer = s.eve.offer();
  auto sent = make_welcome(forged, s.ada.self, joiner, {{&offer, {}}});
  use(join_group(sent, s.eve.package, chat), s.eve.self);
}

void signed_group_info(const scene& s, view edits) {
  auto secrets = welcome_secrets::open(s.next.welcome, s.eve.package);
  auto member = member_secret(secrets.joiner);
  auto original = group_info::decode(welcome_cipher(member).decrypt(secrets.encrypted_info));
  auto fields = edited(original.signed_part, edits);
  auto info = group_info::decode(fields + sized(s.ada.key.sign("GroupInfoTBS", fields)));
  use(info.enter(s.eve.package, member, secrets.path_secret, check_profile), s.eve.self);
}

frame sample_content() {
  const std::string key(key_bytes, 'k');
  wire::content_extra extra{
    wire::file{"a.png", "image/png", 9, key, 1, 1, "tiny", key}, 7, {"bob"}};
  extra.data = R"({"a":[1]})";
  return wire::encode_content({{}, {}, std::make_shared<const wire::content_extra>(extra)});
}

/// A moderator sees what the recipient saw.
void take_body(view epoch_key, view body) {
  auto secret = secret_of(epoch_key, body);
  auto disclosed = disclose(secret, body);
  frame framed{open_body(secret, chat, body).content};
  insist(disclosed == framed.bytes());
  if (auto content = wire::decode_content(framed);
      content && check_inner(*content).code == ec::none)
    wire::encode_content(*content);
}

void body(const scene& s, view edits) {
  auto key = s.of_ada.epoch_key();
  auto original = seal_body(key, s.ada.self, {chat}, sample_content().bytes());
  auto changed = edited(original, edits);
  take_body(key, changed);
  insist(changed == original);
}

void signed_body(const scene& s, view edits) {
  auto key = s.of_ada.epoch_key();
  take_body(key, seal_body(key, s.ada.self, {chat}, edited(sample_content().bytes(), edits)));
}

std::optional<bytes> convert(file_cipher cipher, view input, size_t cut) {
  auto first = cipher.feed(input.substr(0, cut));
  auto second = cipher.feed(input.substr(std::min(cut, input.size())));
  auto last = cipher.finish();
  return first && second && last ? std::optional{*first + *second + *last} : std::nullopt;
}

void file(const scene&, view edits) {
  reader in{edits};
  const bytes plain(size_t{in.u16()} * 3, 'x');
  auto cut = size_t{in.u16()} * 3;
  auto key = random_bytes();
  auto original = convert(file_cipher::encrypting(key), plain, cut).value();
  auto changed = edited(original, in.rest());
  auto decrypted = convert(file_cipher::decrypting(key), changed, cut);
  insist(changed == original ? decrypted == plain : !decrypted);
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  constexpr std::array targets{package,        signed_package,    commit, signed_commit, welcome,
                               signed_welcome, signed_group_info, body,   signed_body,   file};
  randombytes_set_implementation(&counted_randomness);
  static const scene prepared;
  if (size == 0)
    return 0;
  draws = uint64_t{1} << 32;
  try {
    targets[data[0] % targets.size()](prepared,
                                      {reinterpret_cast<const char*>(data) + 1, size - 1});
  } catch (const refusal&) {
    return 0;
  }
  return 0;
}
