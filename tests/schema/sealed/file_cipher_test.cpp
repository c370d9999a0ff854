#include "schema/sealed/file_cipher.hpp"

#include "schema/sealed/suite.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(sealed_file_cipher)

using namespace parley::sealing;

constexpr auto piece = file_cipher::piece_bytes;
constexpr auto encrypted_piece = piece + tag_bytes;

std::optional<bytes> run(file_cipher cipher, view input, size_t step = 50'000) {
  bytes all;
  for (size_t i = 0; i < input.size(); i += step) {
    auto output = cipher.feed(input.substr(i, step));
    if (!output)
      return std::nullopt;
    all += *output;
  }
  auto last = cipher.finish();
  return last ? std::optional{all + *last} : std::nullopt;
}

BOOST_AUTO_TEST_CASE(a_file_comes_back_whatever_its_size_and_steps) {
  auto key = random_bytes();
  for (auto size : {size_t{0}, size_t{1}, piece - 1, piece, piece + 1, 3 * piece}) {
    auto plain = random_bytes(size);
    auto encrypted = run(file_cipher::encrypting(key), plain).value();
    BOOST_TEST(file_cipher::plain_size(encrypted.size()) == size);
    for (auto step : {size_t{999}, encrypted_piece, 9 * piece})
      BOOST_TEST((run(file_cipher::decrypting(key), encrypted, step) == plain));
  }
}

BOOST_AUTO_TEST_CASE(a_file_cannot_be_cut_or_reordered) {
  auto key = random_bytes();
  auto whole = run(file_cipher::encrypting(key), random_bytes(3 * piece)).value();
  auto part = [&whole](size_t i) { return whole.substr(i * encrypted_piece, encrypted_piece); };
  for (auto& changed : {bytes{}, part(0) + part(1), part(1) + part(0) + part(2), whole + part(2)})
    BOOST_TEST(!run(file_cipher::decrypting(key), changed));
  BOOST_TEST(!run(file_cipher::decrypting(random_bytes()), whole));
  BOOST_TEST(!run(file_cipher::decrypting("short"), whole));
}

BOOST_AUTO_TEST_SUITE_END()
