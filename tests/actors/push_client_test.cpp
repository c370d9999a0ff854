#include "actors/push/push_client.hpp"

#include "actors/core/net/trial_certificate.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"

#include <boost/test/unit_test.hpp>
#include <openssl/pem.h>
#include <openssl/ssl.h>

#include <array>
#include <atomic>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <future>
#include <map>
#include <semaphore>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

// With a resolver that knows loopback alone, and a receiver there. It speaks HTTP/1.1 over TLS;
// tests/node has receivers with HTTP/2.

BOOST_AUTO_TEST_SUITE(push_client_test)

using namespace parley;
using namespace std::chrono_literals;

using ending = push_answer::ending;

/// Answers as the path of a request says.
class receiver {
public:
  /// One that does not listen holds its port, and refuses connections.
  explicit receiver(bool listens = true) {
    (void)std::signal(SIGPIPE, SIG_IGN);
    sockaddr_in at{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    socklen_t size = sizeof at;
    BOOST_REQUIRE(::bind(door_, reinterpret_cast<sockaddr*>(&at), size) == 0);
    BOOST_REQUIRE(!listens || ::listen(door_, 128) == 0);
    ::getsockname(door_, reinterpret_cast<sockaddr*>(&at), &size);
    port = std::to_string(ntohs(at.sin_port));
    file = std::filesystem::temp_directory_path() / ("parley-push-" + port + ".pem");
    auto made = core::make_trial_certificate({"push.invalid", "slow.invalid", "127.0.0.1"});
    std::ofstream{file} << made.certificate << made.key;
    BOOST_REQUIRE(SSL_CTX_use_certificate_chain_file(tls_, file.c_str()) == 1);
    BOOST_REQUIRE(SSL_CTX_use_PrivateKey_file(tls_, file.c_str(), SSL_FILETYPE_PEM) == 1);
    thread_ = std::thread{[this] {
      std::vector<std::jthread> guests;
      for (int guest = 0; (guest = ::accept(door_, nullptr, nullptr)) >= 0;)
        guests.emplace_back(&receiver::serve, this, guest);
    }};
  }

  ~receiver() {
    ::shutdown(door_, SHUT_RDWR);
    thread_.join();
    ::close(door_);
    SSL_CTX_free(tls_);
    std::filesystem::remove(file);
  }

  std::string port;
  std::filesystem::path file;
  std::atomic<size_t> connections{0};
  std::atomic<size_t> requests{0};

private:
  std::string answer_to(std::string_view request) const {
    if (request.starts_with("POST /hang "))
      return {};
    if (request.starts_with("POST /busy "))
      return "HTTP/1.1 429 Busy\r\nRetry-After: 7\r\nContent-Length: 2\r\n\r\nno";
    if (request.starts_with("POST /long "))
      return "HTTP/1.1 400 Bad\r\nContent-Length: 99999\r\n\r\n" + std::string(99'999, 'x');
    if (request.starts_with("POST /moved "))
      return "HTTP/1.1 307 There\r\nLocation: /x\r\nContent-Length: 0\r\n\r\n";
    return "HTTP/1.1 201 Fine\r\nContent-Length: 0\r\n\r\n";
  }

  void serve(int guest) {
    ++connections;
    auto link = SSL_new(tls_);
    SSL_set_fd(link, guest);
    SSL_set_accept_state(link);
    std::array<char, 4096> bytes{};
    std::string heard;
    for (int count = 0; (count = SSL_read(link, bytes.data(), bytes.size())) > 0;) {
      heard.append(bytes.data(), static_cast<size_t>(count));
      if (!heard.ends_with("{}"))
        continue;
      ++requests;
      if (heard.starts_with("POST /drop "))
        break;
      if (auto answer = answer_to(std::exchange(heard, {})); !answer.empty())
        SSL_write(link, answer.data(), static_cast<int>(answer.size()));
    }
    SSL_free(link);
    ::close(guest);
  }

  int door_ = ::socket(AF_INET, SOCK_STREAM, 0);
  SSL_CTX* tls_ = SSL_CTX_new(TLS_server_method());
  std::thread thread_;
};

struct loopback {
  /// The name slow.invalid has no address before the fixture ends.
  push_client& client() {
    how.resolve = [found = addresses, end = ended](const std::string& host) {
      if (host == "slow.invalid")
        end.wait();
      return found;
    };
    how.connect_within = how.answer_within = 10min; // A slow machine must not fail a request.
    return made ? *made : made.emplace(how, [this] { bell.release(); });
  }

  uint64_t post(const std::string& path, const std::string& host = "push.invalid") {
    auto url = "https://" + host + ":" + there.port + path;
    client().post({{.number = ++posted, .url = url, .body = "{}", .by_user = by_user}});
    return posted;
  }

  push_answer answer_to(uint64_t number) {
    while (!answers.contains(number)) {
      bell.acquire();
      for (auto& x : made->take_answers())
        BOOST_REQUIRE(answers.emplace(x.number, x).second);
    }
    return answers.at(number);
  }

  push_answer ask(const std::string& path = "/x", const std::string& host = "push.invalid") {
    return answer_to(post(path, host));
  }

  receiver there;
  push_client::options how{{{*core::network::parse("127.0.0.1")}}, there.file.string()};
  std::vector<std::string> addresses{"127.0.0.1"};
  bool by_user = true;
  std::promise<void> ends;
  std::shared_future<void> ended = ends.get_future();
  std::counting_semaphore<> bell{0};
  std::optional<push_client> made;
  std::map<uint64_t, push_answer> answers;
  uint64_t posted = 0;
};

BOOST_FIXTURE_TEST_CASE(a_connection_lasts_also_through_refusals, loopback) {
  BOOST_TEST(ask().status == 201);
  auto busy = ask("/busy");
  BOOST_TEST((busy.status == 429 && busy.retry_after == 7s && busy.body == "no"));
  BOOST_TEST(ask().status == 201);
  BOOST_TEST(there.connections == 1);
}

BOOST_FIXTURE_TEST_CASE(a_user_reaches_no_private_address_that_is_not_allowed, loopback) {
  how.rules.allowed.clear();
  for (auto host : {"push.invalid", "127.0.0.1"}) {
    auto said = ask("/x", host);
    BOOST_TEST((said.how == ending::forbidden));
    BOOST_TEST(said.trouble.find("--push-allow") != std::string::npos);
  }
  BOOST_TEST(there.connections == 0);
}

BOOST_FIXTURE_TEST_CASE(one_forbidden_address_of_a_name_forbids_it, loopback) {
  addresses = {"127.0.0.1", "127.0.0.2"};
  BOOST_TEST((ask().how == ending::forbidden));
  BOOST_TEST(there.connections == 0);
}

BOOST_FIXTURE_TEST_CASE(a_user_does_not_get_the_connection_of_an_operator, loopback) {
  how.rules.allowed.clear();
  by_user = false;
  BOOST_TEST(ask().status == 201);
  by_user = true;
  BOOST_TEST((ask().how == ending::forbidden));
  BOOST_TEST(there.requests == 1);
}

BOOST_FIXTURE_TEST_CASE(it_follows_no_redirect_and_takes_no_proxy, loopback) {
  receiver proxy;
  ::setenv("https_proxy", ("http://127.0.0.1:" + proxy.port).c_str(), 1);
  BOOST_TEST(ask("/moved").status == 307);
  BOOST_TEST(there.requests == 1);
  BOOST_TEST(proxy.connections == 0);
  ::unsetenv("https_proxy");
}

BOOST_FIXTURE_TEST_CASE(it_reads_only_so_much_of_an_answer, loopback) {
  auto long_one = ask("/long");
  BOOST_TEST(long_one.status == 400);
  BOOST_TEST(long_one.body.size() <= limits::push_answer_bytes);
}

BOOST_FIXTURE_TEST_CASE(a_certificate_must_be_for_the_host, loopback) {
  auto said = ask("/x", "other.invalid");
  BOOST_TEST((said.how == ending::unreachable));
  BOOST_TEST(said.trouble.find("certificate") != std::string::npos);
  BOOST_TEST(there.requests == 0);
}

BOOST_FIXTURE_TEST_CASE(a_certificate_must_be_trusted, loopback) {
  receiver other;
  how.authorities = other.file.string();
  BOOST_TEST((ask().how == ending::unreachable));
  BOOST_TEST(there.requests == 0);
}

BOOST_FIXTURE_TEST_CASE(a_host_without_an_address_is_unreachable, loopback) {
  addresses.clear();
  BOOST_TEST((ask().how == ending::unreachable));
}

BOOST_FIXTURE_TEST_CASE(a_dropped_request_does_not_make_its_host_unreachable, loopback) {
  BOOST_TEST((ask("/drop").how == ending::broken));
  receiver closed{false};
  there.port = closed.port;
  BOOST_TEST((ask().how == ending::unreachable));
}

BOOST_FIXTURE_TEST_CASE(a_hanging_request_or_resolver_delays_no_other, loopback) {
  post("/x", "slow.invalid");
  post("/hang");
  BOOST_TEST(ask().status == 201);
  BOOST_TEST(answers.size() == 1);
}

BOOST_FIXTURE_TEST_CASE(a_host_without_http_2_gets_only_so_many_connections, loopback) {
  for (size_t i = 0; i < limits::push_lane_requests; ++i)
    post("/x");
  for (size_t i = 1; i <= posted; ++i)
    BOOST_TEST(answer_to(i).status == 201);
  BOOST_TEST(there.connections <= limits::push_lane_connections);
}

BOOST_FIXTURE_TEST_CASE(only_so_many_names_are_resolved_at_once, loopback) {
  std::vector<push_request> all;
  for (uint64_t i = 0; i <= limits::push_channels; ++i)
    all.push_back({.number = i, .url = "https://slow.invalid:" + there.port + "/x", .pool = i});
  client().post(all);
  BOOST_TEST(answer_to(limits::push_channels).trouble == "too many push services are in use");
}

BOOST_AUTO_TEST_SUITE_END()
