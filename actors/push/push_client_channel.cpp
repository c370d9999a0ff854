#include "actors/push/push_client_channel.hpp"

#include "actors/webhooks/http_client_transfer.hpp"
#include "schema/authorities.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <array>

#include <netdb.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace parley {

namespace {

using ending = push_answer::ending;
using curl_lines = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

bool append_line(curl_lines& to, const std::string& line) {
  auto longer = curl_slist_append(to.get(), line.c_str());
  if (!to)
    to.reset(longer);
  return longer != nullptr;
}

template <class Unit, class Duration>
long count_of(Duration x) {
  return static_cast<long>(std::chrono::ceil<Unit>(x).count());
}

/// Returns why there is no connection, or an empty text if the code has another cause.
std::string why_unreachable(CURLcode code) {
  switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_CONNECT:
      return "the provider takes no connection";
    case CURLE_OPERATION_TIMEDOUT:
      return "no connection to the provider in time; check the firewall";
    case CURLE_SSL_CONNECT_ERROR:
      return "the TLS handshake with the provider failed";
    case CURLE_PEER_FAILED_VERIFICATION:
      return "the provider's certificate is not trusted, or is for another host; see --push-ca";
    case CURLE_SSL_CACERT_BADFILE:
      return "the trusted certificates cannot be read; see --push-ca";
    default:
      return {};
  }
}

} // namespace

struct push_channel::transfer {
  push_channel* in = nullptr;
  uint64_t arrival = 0;
  push_request request{};
  clock::time_point since{};

  curl_lines headers{nullptr, curl_slist_free_all};
  curl_lines addresses{nullptr, curl_slist_free_all};
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> easy{nullptr, curl_easy_cleanup};

  std::string body{};
  size_t answer_bytes = 0;
  std::string forbidden{};
  bool has_connected = false; ///< It has tried to open a connection.

  /// libcurl 7.88 fails a request with prior knowledge of HTTP/2 on a connection that is open. So
  /// without TLS a request first tries to join one, and starts again as an opener if it cannot.
  bool only_joins = false;
  uint64_t openers_seen = 0;
};

struct push_channel::callbacks {
  static size_t take_header(char*, size_t, size_t count, void* self) {
    auto& x = *static_cast<transfer*>(self);
    x.answer_bytes += count;
    return x.answer_bytes > limits::push_answer_bytes ? 0 : count;
  }

  static size_t take_body(char* bytes, size_t one, size_t count, void* self) {
    auto taken = take_header(bytes, one, count, self);
    static_cast<transfer*>(self)->body.append(bytes, taken);
    return taken;
  }

  /// Checks the address once more, whatever libcurl has made of the URL.
  static curl_socket_t open_socket(void* self, curlsocktype, curl_sockaddr* to) {
    auto& x = *static_cast<transfer*>(self);
    std::array<char, NI_MAXHOST> text{};
    ::getnameinfo(&to->addr, to->addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
    x.has_connected = true;
    x.forbidden = x.in->why_not(text.data());
    if (!x.forbidden.empty() || x.only_joins)
      return CURL_SOCKET_BAD;
    auto made = ::socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
    x.in->sockets_ += made >= 0 ? 1 : 0;
    return made;
  }

  static int close_socket(void* self, curl_socket_t socket) {
    --static_cast<push_channel*>(self)->sockets_;
    return ::close(socket);
  }

  static int watch(CURL*, curl_socket_t socket, int what, void* self, void*) {
    auto& x = *static_cast<push_channel*>(self);
    epoll_event event{};
    event.events = ((what & CURL_POLL_IN) != 0 ? uint32_t{EPOLLIN} : 0)
                   | ((what & CURL_POLL_OUT) != 0 ? uint32_t{EPOLLOUT} : 0);
    event.data.u64 = uint64_t{x.id_} << 32 | static_cast<uint32_t>(socket);
    if (what == CURL_POLL_REMOVE)
      ::epoll_ctl(x.shared_.poller, EPOLL_CTL_DEL, socket, nullptr);
    else if (::epoll_ctl(x.shared_.poller, EPOLL_CTL_MOD, socket, &event) != 0)
      ::epoll_ctl(x.shared_.poller, EPOLL_CTL_ADD, socket, &event);
    return 0;
  }

  static int set_timer(CURLM*, long ms, void* self) {
    static_cast<push_channel*>(self)->curl_due_ =
      ms < 0 ? clock::time_point::max() : clock::now() + std::chrono::milliseconds{ms};
    return 0;
  }
};

push_channel::push_channel(commons& shared, uint32_t id, core::origin at, const push_request& first)
    : shared_(shared), id_(id), at_(std::move(at)), by_user_(first.by_user),
      to_apns_(first.to_apns), multi_((begin_curl(), curl_multi_init())) {
  curl_multi_setopt(multi_, CURLMOPT_SOCKETFUNCTION, &callbacks::watch);
  curl_multi_setopt(multi_, CURLMOPT_SOCKETDATA, this);
  curl_multi_setopt(multi_, CURLMOPT_TIMERFUNCTION, &callbacks::set_timer);
  curl_multi_setopt(multi_, CURLMOPT_TIMERDATA, this);
  curl_multi_setopt(multi_, CURLMOPT_MAX_HOST_CONNECTIONS, long{limits::push_lane_connections});
  curl_multi_setopt(multi_, CURLMOPT_MAXCONNECTS, long{limits::push_lane_connections});
  curl_multi_setopt(multi_, CURLMOPT_MAX_CONCURRENT_STREAMS, long{limits::push_lane_requests});
}

push_channel::~push_channel() {
  for (auto& [arrival, x] : running_)
    curl_multi_remove_handle(multi_, x->easy.get());
  running_.clear();
  curl_multi_cleanup(multi_);
}

// -- addresses -------------------------------------------------------------------

std::string push_channel::why_not(std::string_view address) const {
  if (!shared_.how.rules.why_not(address, false, true).empty())
    return "the host has a link-local, metadata or multicast address";
  if (by_user_ && !shared_.how.rules.why_not(address, true, true).empty())
    return "the host has an address that is not public, and --push-allow does not name it";
  if (!at_.https && (by_user_ || !core::is_loopback_host(address)))
    return "http:// is only for providers on loopback";
  return {};
}

bool push_channel::begin_lookup(clock::time_point now) {
  if (looks_up_ || waiting_.empty() || now < look_up_at_)
    return false;
  if (core::network::parse(at_.host)) {
    take_addresses({at_.host}, now);
    return false;
  }
  return looks_up_ = true;
}

void push_channel::take_addresses(const std::vector<std::string>& found, clock::time_point now) {
  looks_up_ = false;
  if (found.empty()) { // Earlier ones stay: their connections may well work.
    look_up_at_ = addresses_.empty() ? now : now + limits::push_lane_probe_every;
    return;
  }
  look_up_at_ = now + limits::push_address_for;
  addresses_.clear();
  forbidden_.clear();
  for (auto& x : found) {
    if (forbidden_.empty())
      forbidden_ = why_not(x);
    addresses_ += addresses_.empty() ? "" : ",";
    addresses_ += x.find(':') == std::string::npos ? x : "[" + x + "]";
  }
}

// -- requests --------------------------------------------------------------------

void push_channel::take(push_request x, clock::time_point now) {
  used_at_ = now;
  waiting_.push_back(std::make_unique<transfer>(transfer{this, ++arrivals_, std::move(x), now}));
  waiting_.back()->only_joins = to_apns_ && !at_.https;
}

void push_channel::on_socket(int socket, uint32_t events) {
  auto what = ((events & (EPOLLIN | EPOLLHUP)) != 0 ? CURL_CSELECT_IN : 0)
              | ((events & EPOLLOUT) != 0 ? CURL_CSELECT_OUT : 0)
              | ((events & EPOLLERR) != 0 ? CURL_CSELECT_ERR : 0);
  int running = 0;
  curl_multi_socket_action(multi_, socket, what, &running);
  collect(clock::now());
}

void push_channel::work(clock::time_point now) {
  while (!running_.empty() && running_.begin()->second->since + shared_.how.answer_within <= now) {
    auto overdue = std::move(running_.extract(running_.begin()).mapped());
    curl_multi_remove_handle(multi_, overdue->easy.get());
    is_deaf_ = is_deaf_ || answered_at_ < overdue->since;
    fail(*overdue, ending::broken,
         "no answer in " + std::to_string(shared_.how.answer_within.count()) + " s");
  }
  start_waiting(now);
  if (curl_due_ > clock::now())
    return;
  curl_due_ = clock::time_point::max();
  int running = 0;
  curl_multi_socket_action(multi_, CURL_SOCKET_TIMEOUT, 0, &running);
  long ms = -1; // libcurl sets the timer only when its time changes.
  curl_multi_timeout(multi_, &ms);
  callbacks::set_timer(multi_, ms, this);
  collect(now);
}

push_channel::clock::time_point push_channel::next_deadline() const {
  auto result = curl_due_;
  if (!running_.empty())
    result = std::min(result, running_.begin()->second->since + shared_.how.answer_within);
  if (!waiting_.empty())
    result =
      std::min(result, addresses_.empty() ? waiting_.front()->since + shared_.how.connect_within
                                          : held_until_);
  return result;
}

void push_channel::start_waiting(clock::time_point now) {
  while (!waiting_.empty()) {
    auto is_resolving =
      addresses_.empty() && looks_up_ && now < waiting_.front()->since + shared_.how.connect_within;
    if (is_resolving || now < held_until_)
      return;
    auto x = std::move(waiting_.front());
    waiting_.pop_front();
    if (addresses_.empty())
      fail(*x, ending::unreachable, "no address was found for the provider's host");
    else if (!forbidden_.empty())
      fail(*x, ending::forbidden, forbidden_);
    else
      start(std::move(x), now);
  }
}

void push_channel::start(std::unique_ptr<transfer> x, clock::time_point now) {
  if (!configure(*x) || curl_multi_add_handle(multi_, x->easy.get()) != CURLM_OK)
    return fail(*x, ending::broken, "libcurl could not begin the request");
  if (may_multiplex() && sockets_ == 0 && running_.empty())
    held_until_ = now + limits::push_first_request_for;
  x->openers_seen = openers_;
  auto arrival = x->arrival;
  running_.emplace(arrival, std::move(x));
}

bool push_channel::configure(transfer& x) const {
  using std::chrono::milliseconds;
  using std::chrono::seconds;
  x.easy.reset(curl_easy_init());
  x.headers.reset();
  x.addresses.reset();
  auto ok = x.easy && append_line(x.headers, "Expect:");
  for (auto& line : x.request.headers)
    ok = ok && append_line(x.headers, line);
  if (!core::network::parse(at_.host))
    ok =
      ok && append_line(x.addresses, at_.host + ":" + std::to_string(at_.port) + ":" + addresses_);
  auto set = [&x, &ok](CURLoption option, auto value) {
    ok = ok && curl_easy_setopt(x.easy.get(), option, value) == CURLE_OK;
  };
  set(CURLOPT_PRIVATE, &x);
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_PROXY, "");
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  set(CURLOPT_USERAGENT, "parleyd");
  set(CURLOPT_URL, x.request.url.c_str());
  set(CURLOPT_RESOLVE, x.addresses.get());
  set(CURLOPT_HTTPHEADER, x.headers.get());
  set(CURLOPT_POSTFIELDSIZE, static_cast<long>(x.request.body.size()));
  set(CURLOPT_POSTFIELDS, x.request.body.data());
  set(CURLOPT_HEADERFUNCTION, &callbacks::take_header);
  set(CURLOPT_HEADERDATA, &x);
  set(CURLOPT_WRITEFUNCTION, &callbacks::take_body);
  set(CURLOPT_WRITEDATA, &x);
  set(CURLOPT_OPENSOCKETFUNCTION, &callbacks::open_socket);
  set(CURLOPT_OPENSOCKETDATA, &x);
  set(CURLOPT_CLOSESOCKETFUNCTION, &callbacks::close_socket);
  set(CURLOPT_CLOSESOCKETDATA, x.in);
  set(CURLOPT_CONNECTTIMEOUT_MS, count_of<milliseconds>(shared_.how.connect_within));
  set(CURLOPT_MAXAGE_CONN, count_of<seconds>(limits::push_lane_idle));
  set(CURLOPT_TCP_KEEPALIVE, 1L);
  set(CURLOPT_PIPEWAIT, may_multiplex() ? 1L : 0L);
  if (to_apns_ && !at_.https && !x.only_joins) {
    set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_2_PRIOR_KNOWLEDGE});
    set(CURLOPT_FRESH_CONNECT, 1L);
  }
  // With a file and no folder, libcurl reads the certificates once and not for each connection.
  static const auto of_system = system_authorities();
  auto& own = shared_.how.authorities;
  if (auto file = own.empty() ? of_system : own.c_str()) {
    set(CURLOPT_CAINFO, file);
    set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  }
  return ok;
}

// -- answers ---------------------------------------------------------------------

void push_channel::collect(clock::time_point now) {
  int left = 0;
  while (auto message = curl_multi_info_read(multi_, &left)) {
    char* done = nullptr;
    curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &done);
    end(reinterpret_cast<transfer*>(done)->arrival, message->data.result, now);
  }
}

void push_channel::end(uint64_t arrival, int result, clock::time_point now) {
  auto code = static_cast<CURLcode>(result);
  auto x = std::move(running_.extract(arrival).mapped());
  long status = 0;
  long version = 0;
  curl_off_t pause = 0;
  curl_easy_getinfo(x->easy.get(), CURLINFO_HTTP_VERSION, &version);
  curl_easy_getinfo(x->easy.get(), CURLINFO_RESPONSE_CODE, &status);
  curl_easy_getinfo(x->easy.get(), CURLINFO_RETRY_AFTER, &pause);
  curl_multi_remove_handle(multi_, x->easy.get());
  if (!x->forbidden.empty())
    return fail(*x, ending::forbidden, x->forbidden);
  if (x->only_joins && std::exchange(x->has_connected, false)) {
    x->only_joins = x->openers_seen != openers_;
    openers_ += x->only_joins ? 0 : 1;
    return start(std::move(x), now);
  }
  held_until_ = {};
  if (status >= 200 && (code == CURLE_OK || x->answer_bytes > limits::push_answer_bytes)) {
    answered_at_ = now;
    // Or libcurl opens one for each request that finds the present ones full.
    curl_multi_setopt(multi_, CURLMOPT_MAX_HOST_CONNECTIONS,
                      version == CURL_HTTP_VERSION_2_0 ? long{limits::push_lane_shared_connections}
                                                       : long{limits::push_lane_connections});
    return shared_.answers.push_back({.number = x->request.number,
                                      .status = static_cast<uint16_t>(status),
                                      .body = std::move(x->body),
                                      .retry_after = std::chrono::seconds{pause}});
  }
  // A request that has only waited for a free connection says nothing about the host.
  if (auto why = why_unreachable(code); !why.empty() && x->has_connected) {
    look_up_at_ = std::min(look_up_at_, now);
    return fail(*x, ending::unreachable, std::move(why));
  }
  fail(*x, ending::broken, std::string{"the request failed: "} + curl_easy_strerror(code));
}

void push_channel::fail(const transfer& x, ending how, std::string trouble) {
  shared_.answers.push_back(
    {.number = x.request.number, .how = how, .trouble = std::move(trouble)});
}

} // namespace parley
