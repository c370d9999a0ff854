#include "persistence/log/log_record.hpp"
#include "schema/identity.hpp"
#include "tests/persistence/rows.hpp"

#include <boost/test/unit_test.hpp>

#include <array>

BOOST_AUTO_TEST_SUITE(log_record_test)

using namespace parley;
using namespace parley::testing;

const log_identity plain{0x0102030405060708, nullptr};

std::array<effect, 2> some_batch() {
  std::array<effect, 2> result;
  result[0].put(keys::starts(), frame{"12345678"});
  result[1].cleared.push_back(keys::everything({3}));
  result[1].erase(keys::format());
  return result;
}

BOOST_AUTO_TEST_CASE(has_its_golden_bytes) {
  record_encoder encoder;
  auto bytes = encoder.encode(plain, 9, some_batch());
  BOOST_REQUIRE_EQUAL(bytes.size(), log_block_bytes);
  BOOST_TEST(to_hex(bytes.substr(0, 67))
             == "d5f2768d"
                "1b000000"
                "0807060504030201"
                "0900000000000000"
                "00000000000000000000000000000000"
                "02ff6e080000003132333435363738"
                "0001030104"
                "02ff6600000000");
  BOOST_TEST(bytes.find_first_not_of('\0', 67) == std::string_view::npos);
}

BOOST_AUTO_TEST_CASE(its_padding_has_nothing_of_an_earlier_one) {
  record_encoder encoder;
  effect large;
  large.put(keys::starts(), frame{std::string(6000, 'x')});
  (void)encoder.encode(plain, 8, {&large, 1});
  BOOST_TEST(encoder.encode(plain, 9, some_batch()).find('x', 67) == std::string_view::npos);
}

BOOST_AUTO_TEST_CASE(gives_back_its_changes_in_their_order) {
  for (auto& of : {plain, log_identity{7, some_cipher()}}) {
    record_encoder encoder;
    auto found = record_at(of, encoder.encode(of, 9, some_batch()));
    BOOST_REQUIRE(found);
    BOOST_TEST(found->number == 9u);
    auto batch = changes_of(of, *found).value();
    BOOST_REQUIRE_EQUAL(batch.size(), 2u);
    BOOST_TEST(batch[0].rows.at(0).value.bytes() == "12345678");
    BOOST_TEST((batch[1].cleared.at(0).to == keys::everything({3}).to));
    BOOST_TEST((batch[1].rows.at(0).key == keys::format()));
    BOOST_TEST(batch[1].rows.at(0).value.empty());
  }
}

BOOST_AUTO_TEST_CASE(no_changed_bit_goes_unnoticed) {
  record_encoder encoder;
  std::string bytes{encoder.encode(plain, 9, some_batch())};
  for (size_t bit = 0; bit < size_t{8} * 67; ++bit) {
    auto changed = bytes;
    changed[bit / 8] = static_cast<char>(changed[bit / 8] ^ 1 << bit % 8);
    BOOST_TEST(!record_at(plain, changed), "bit " << bit);
  }
}

BOOST_AUTO_TEST_CASE(one_with_another_mark_is_none) {
  record_encoder encoder;
  BOOST_TEST(!record_at({plain.mark + 1, nullptr}, encoder.encode(plain, 9, some_batch())));
}

/// A torn record's number is given again, and so is its place.
BOOST_AUTO_TEST_CASE(no_two_are_encrypted_with_the_same_stream) {
  log_identity secret{7, some_cipher()};
  record_encoder encoder;
  std::string first{encoder.encode(secret, 9, some_batch()).substr(40, 27)};
  BOOST_TEST(first.find("12345678") == std::string::npos);
  BOOST_TEST(first != encoder.encode(secret, 9, some_batch()).substr(40, 27));
}

BOOST_AUTO_TEST_SUITE_END()
