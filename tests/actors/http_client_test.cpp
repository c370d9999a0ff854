#include "actors/webhooks/http_client.hpp"

#include "schema/limits/webhooks.hpp"
#include "schema/text/base64.hpp"
#include "schema/webhook_signature.hpp"

#include <boost/test/unit_test.hpp>

#include <array>
#include <atomic>
#include <future>
#include <thread>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

// With a resolver that knows loopback alone, and a receiver there.

BOOST_AUTO_TEST_SUITE(http_client_test)

using namespace parley;
using namespace std::chrono_literals;

struct loopback {
  int door = ::socket(AF_INET, SOCK_STREAM, 0);
  uint16_t port = 0;
  std::string says = "HTTP/1.1 204 Fine\r\n\r\n";
  std::string heard;
  std::atomic<int> visits{0};
  std::vector<std::string> addresses{"127.0.0.1"};
  std::thread receiver;
  http_client client{{.rules = {{*core::network::parse("127.0.0.1")}},
                      .resolve = [this](const std::string&) { return addresses; }}};

  loopback() {
    sockaddr_in at{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    socklen_t size = sizeof at;
    BOOST_REQUIRE(::bind(door, reinterpret_cast<sockaddr*>(&at), size) == 0);
    BOOST_REQUIRE(::listen(door, 8) == 0);
    ::getsockname(door, reinterpret_cast<sockaddr*>(&at), &size);
    port = ntohs(at.sin_port);
    receiver = std::thread{[this] {
      for (int guest = 0; (guest = ::accept(door, nullptr, nullptr)) >= 0; ::close(guest))
        serve(guest);
    }};
  }

  ~loopback() {
    ::shutdown(door, SHUT_RDWR);
    receiver.join();
    ::close(door);
  }

  /// Without anything to say it waits until the client gives up.
  void serve(int guest) {
    ++visits;
    heard.clear();
    std::array<char, 4096> bytes{};
    while (!heard.ends_with("{}") || says.empty()) {
      auto count = ::read(guest, bytes.data(), bytes.size());
      if (count <= 0)
        return;
      heard.append(bytes.data(), static_cast<size_t>(count));
    }
    ::send(guest, says.data(), says.size(), MSG_NOSIGNAL);
  }

  http_result post(bool by_key = true, std::chrono::milliseconds within = 30s) {
    std::promise<http_result> result;
    auto coming = result.get_future();
    client.post({1,
                 {1},
                 "http://backend.invalid:" + std::to_string(port) + "/parley",
                 by_key,
                 "id",
                 "{}",
                 {"secret"},
                 within},
                [&result](http_result x) { result.set_value(std::move(x)); });
    return coming.get();
  }
};

BOOST_FIXTURE_TEST_CASE(it_connects_to_an_address_that_it_has_checked, loopback) {
  addresses = {"127.0.0.2", "127.0.0.1"};
  BOOST_TEST(post(false).status == 204);
  BOOST_TEST(heard.find("\r\nHost: backend.invalid:") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(one_forbidden_address_of_a_name_forbids_it, loopback) {
  addresses = {"127.0.0.1", "127.0.0.2"};
  BOOST_TEST(post().trouble.find("--webhook-allow") != std::string::npos);
  BOOST_TEST(visits == 0);
}

BOOST_FIXTURE_TEST_CASE(a_name_is_checked_again_at_the_next_try, loopback) {
  says = "HTTP/1.1 503 Later\r\nRetry-After: 7\r\nContent-Length: 0\r\n\r\n";
  BOOST_TEST((post().retry_after == 7s));
  addresses = {"127.0.0.2"};
  BOOST_TEST(post().trouble.find("--webhook-allow") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(it_follows_no_redirect_and_takes_no_proxy, loopback) {
  auto here = "http://127.0.0.1:" + std::to_string(port);
  ::setenv("http_proxy", here.c_str(), 1);
  says = "HTTP/1.1 307 There\r\nLocation: " + here + "\r\nContent-Length: 0\r\n\r\n";
  BOOST_TEST(post().status == 307);
  BOOST_TEST(visits == 1);
  BOOST_TEST(heard.starts_with("POST /parley "));
  ::unsetenv("http_proxy");
}

BOOST_FIXTURE_TEST_CASE(it_reads_only_so_much_of_an_answer, loopback) {
  says = "HTTP/1.1 200 Fine\r\nContent-Length: 1000000\r\n\r\n" + std::string(1'000'000, 'x');
  auto long_one = post();
  BOOST_TEST(long_one.status == 200);
  BOOST_TEST(long_one.body.size() <= limits::webhook_answer_bytes);
}

BOOST_FIXTURE_TEST_CASE(a_receiver_that_says_nothing_is_given_up, loopback) {
  says.clear();
  BOOST_TEST(post(true, 50ms).trouble == "no answer in time");
}

BOOST_FIXTURE_TEST_CASE(a_url_has_a_host_and_no_password, loopback) {
  for (auto url : {"", "localhost", "file:///x", "http://", "http://ada:pw@localhost/",
                   "http://localhost/a b", "http://127.2/", "http://0x7f000002/", "http://[::1]/"})
    BOOST_TEST(!client.why_not(url, true).empty(), url);
  BOOST_TEST(client.why_not("https://backend.invalid/x?y", true).empty());
}

BOOST_AUTO_TEST_CASE(the_signature_is_that_of_standard_webhooks) {
  BOOST_TEST(webhook_signature(from_base64("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"),
                               "msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330,
                               R"({"test": 2432232314})")
             == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
}

BOOST_AUTO_TEST_SUITE_END()
