#include "schema/limits/disk.hpp"
#include "schema/limits/requests.hpp"
#include "tools/bench/floor/floor_chat.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <exception>
#include <stdexcept>
#include <system_error>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>

// The floor of side_by_side.py: one thread that serves peerload on loopback, and does only what
// floor_chat.hpp names.
//
//   bench-floor PORT EMPTY-DIRECTORY

namespace parley::bench {

namespace {

int must(int result, const char* what) {
  if (result < 0)
    throw std::system_error{errno, std::generic_category(), what};
  return result;
}

void must(const status& done) {
  if (!done.ok())
    throw std::runtime_error{done.text};
}

void switch_on(int socket, int level, int option) {
  int yes = 1;
  ::setsockopt(socket, level, option, &yes, sizeof yes);
}

int listen_at(uint16_t port) {
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
  auto listening = must(::socket(AF_INET, SOCK_STREAM, 0), "socket");
  switch_on(listening, SOL_SOCKET, SO_REUSEADDR);
  switch_on(listening, IPPROTO_TCP, TCP_NODELAY); // Accepted sockets inherit it.
  sockaddr_in at{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
  must(::bind(listening, reinterpret_cast<sockaddr*>(&at), sizeof at), "bind");
  must(::listen(listening, SOMAXCONN), "listen");
  return listening;
}

[[noreturn]] void serve(floor_chat& chat, int listening) {
  constexpr int events_at_once = 1024;
  constexpr int write_again_ms = 1;
  auto poller = must(::epoll_create1(0), "epoll_create1");
  auto watch = [poller](int socket) {
    epoll_event what{EPOLLIN, {.fd = socket}};
    must(::epoll_ctl(poller, EPOLL_CTL_ADD, socket, &what), "epoll_ctl");
  };
  watch(listening);
  std::vector<epoll_event> events(events_at_once);
  std::vector<char> bytes(limits::session_read_bytes);
  for (;;) {
    auto count =
      ::epoll_wait(poller, events.data(), events_at_once, chat.has_output() ? write_again_ms : -1);
    for (auto& event : std::span{events}.first(static_cast<size_t>(std::max(count, 0)))) {
      if (int socket = event.data.fd; socket == listening) {
        socket = must(::accept4(listening, nullptr, nullptr, SOCK_NONBLOCK), "accept4");
        chat.open(socket);
        watch(socket);
      } else if (auto size = ::recv(socket, bytes.data(), bytes.size(), 0); size > 0) {
        chat.receive(socket, {bytes.data(), static_cast<size_t>(size)});
      } else {
        chat.close(socket);
      }
    }
    must(chat.end_round());
  }
}

[[noreturn]] void run(uint16_t port, const std::filesystem::path& dir) {
  must(log_writer::create(dir));
  log_writer log{dir, {1, nullptr}, {}, limits::log_segment_bytes};
  floor_chat chat{log};
  serve(chat, listen_at(port));
}

} // namespace

} // namespace parley::bench

int main(int argc, char** argv) try {
  if (argc != 3)
    throw std::runtime_error{"give a port and an empty directory"};
  parley::bench::run(static_cast<uint16_t>(std::stoul(argv[1])), argv[2]);
} catch (const std::exception& why) {
  std::fprintf(stderr, "bench-floor: %s\n", why.what());
  return 1;
}
