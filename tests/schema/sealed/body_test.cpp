#include "schema/sealed/body.hpp"

#include "schema/sealed/encoding.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(sealed_body)

using namespace parley;
using namespace parley::sealing;

constexpr user_id ada{1, 2};
constexpr conversation_id chat{3, 4};

/// One segment of so many words.
bytes framed(uint8_t words) {
  return u32(0) + u8(words) + bytes(3, '\0') + bytes(8 * size_t{words}, 'x');
}

struct device {
  user_secrets user{ada, random_bytes(recovery_key_bytes)};
  signer key{random_bytes()};
  author self{key, user.credential_for(key.public_key())};
  bytes epoch_key = random_bytes();

  opened_body open(view body, conversation_id in = chat) const {
    return open_body(secret_of(epoch_key, body), in, body);
  }
};

BOOST_FIXTURE_TEST_CASE(opens_as_it_was_sealed_at_every_size, device) {
  for (uint8_t words = 0; words < 70; ++words) {
    auto body = seal_body(epoch_key, self, {chat, 7}, framed(words));
    BOOST_TEST(body.size() == body_size(framed(words).size()));
    BOOST_TEST(body.size() % 256 == 80u);
    auto opened = open(body);
    BOOST_TEST((opened.content == framed(words)));
    BOOST_TEST((opened.sender.user == ada));
    BOOST_TEST(opened.target == 7u);
  }
}

BOOST_FIXTURE_TEST_CASE(any_changed_byte_is_refused, device) {
  auto body = seal_body(epoch_key, self, {chat}, framed(1));
  for (size_t i = 0; i < body.size(); ++i) {
    auto changed = body;
    changed[i] ^= 1;
    BOOST_CHECK_THROW(open(changed), refusal);
    BOOST_CHECK_THROW(open(view{body}.substr(0, i)), refusal);
  }
}

BOOST_FIXTURE_TEST_CASE(does_not_open_in_another_conversation, device) {
  BOOST_CHECK_THROW(open(seal_body(epoch_key, self, {chat}, framed(1)), {3, 5}), refusal);
}

BOOST_FIXTURE_TEST_CASE(a_borrowed_credential_is_refused, device) {
  author thief{signer{random_bytes()}, self.credential};
  BOOST_CHECK_THROW(open(seal_body(epoch_key, thief, {chat}, framed(1))), refusal);
}

BOOST_FIXTURE_TEST_CASE(nothing_hides_in_the_padding, device) {
  auto body = seal_body(epoch_key, self, {chat}, framed(1) + u64(1));
  BOOST_CHECK_THROW(open(body), refusal);
  BOOST_TEST(!disclose(secret_of(epoch_key, body), body));
}

BOOST_FIXTURE_TEST_CASE(a_framing_longer_than_the_body_is_refused, device) {
  for (auto& framing : {u32(~0u), u32(0) + u32(~0u)})
    BOOST_CHECK_THROW(open(seal_body(epoch_key, self, {chat}, framing)), refusal);
}

BOOST_FIXTURE_TEST_CASE(a_secret_discloses_its_own_message_only, device) {
  auto reported = seal_body(epoch_key, self, {chat}, framed(2));
  auto other = seal_body(epoch_key, self, {chat}, framed(2));
  auto secret = secret_of(epoch_key, reported);
  BOOST_TEST(view{disclose(secret, reported).value()} == view{framed(2)});
  BOOST_TEST(!is_secret_of(secret, other));
  BOOST_TEST(!disclose(secret, other));
  BOOST_TEST(!disclose({}, {}));
}

BOOST_AUTO_TEST_CASE(a_recovery_key_is_read_as_people_type_it) {
  bytes key{"12345678901234567890"};
  BOOST_TEST(view{recovery_key_text(key)} == "GEZD-GNBV-GY3T-QOJQ-GEZD-GNBV-GY3T-QOJQ");
  BOOST_TEST((parse_recovery_key(" gezd gnbv-GY3TQOJQ gezd-gnbv-gy3t-qojq\n") == key));
  BOOST_TEST(!parse_recovery_key("GEZD-GNBV-GY3T-QOJQ-GEZD-GNBV-GY3T-QOJ"));
  BOOST_TEST(!parse_recovery_key("GEZD-GNBV-GY3T-QOJQ-GEZD-GNBV-GY3T-QOJQA"));
  BOOST_TEST(!parse_recovery_key("GEZD-GNBV-GY3T-QOJQ-GEZD-GNBV-GY3T-QOJ1"));
}

BOOST_FIXTURE_TEST_CASE(a_history_copy_opens_for_its_user_and_conversation_only, device) {
  auto copy = make_history_copy(owner::of(self.credential).history_key, chat, epoch_key);
  BOOST_TEST((open_history_copy(user.history_key, chat, copy) == epoch_key));
  BOOST_CHECK_THROW(open_history_copy(user.history_key, {3, 5}, copy), refusal);
  BOOST_CHECK_THROW(open_history_copy(random_bytes(), chat, copy), refusal);
}

BOOST_AUTO_TEST_SUITE_END()
