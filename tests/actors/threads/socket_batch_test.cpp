#include "actors/io/socket_batch.hpp"

#include <boost/test/unit_test.hpp>
#include <spdlog/sinks/ostream_sink.h>
#include <spdlog/spdlog.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <functional>
#include <sstream>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <dlfcn.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

struct io_uring;

namespace {

/// If it is not 0, this thread's next submission fails with it.
thread_local int next_submit_error = 0;

} // namespace

/// Replaces liburing's function in this program.
extern "C" int io_uring_submit(io_uring* ring) {
  static auto real = reinterpret_cast<int (*)(io_uring*)>(::dlsym(RTLD_NEXT, "io_uring_submit"));
  return next_submit_error != 0 ? -std::exchange(next_submit_error, 0) : real(ring);
}

BOOST_AUTO_TEST_SUITE(socket_batch_suite)

using parley::socket_batch;

struct socket_pair {
  socket_pair() {
    BOOST_REQUIRE(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0);
  }

  ~socket_pair() {
    for (auto x : ends)
      ::close(x);
  }

  std::array<int, 2> ends{};
};

/// A seccomp filter holds for the thread that installs it, and for its child processes.
void with_forbidden_call(uint32_t call, uint32_t action, const std::function<void()>& test) {
  std::thread{[&] {
    std::array<sock_filter, 4> rules{{{BPF_LD | BPF_W | BPF_ABS, 0, 0, 0},
                                      {BPF_JMP | BPF_JEQ, 0, 1, call},
                                      {BPF_RET, 0, 0, action},
                                      {BPF_RET, 0, 0, SECCOMP_RET_ALLOW}}};
    sock_fprog filter{rules.size(), rules.data()};
    BOOST_TEST(::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0);
    BOOST_TEST(::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0);
    test();
  }}.join();
}

/// Each result is that of a non-blocking send(2) or recv(2).
void check_results_of(socket_batch& sockets) {
  socket_pair fast;
  socket_pair slow;
  socket_pair closed;
  ::shutdown(closed.ends[1], SHUT_RDWR);
  std::string small = "hello";
  std::string large(16 << 20, 'x');
  std::vector<socket_batch::transfer> out{
    {closed.ends[0], small}, {slow.ends[0], large}, {fast.ends[0], small}};
  sockets.send(out);
  auto taken = out[1].result;
  BOOST_TEST(out[0].result == -EPIPE);
  BOOST_TEST((taken > 0 && taken < std::ssize(large)));
  BOOST_TEST(out[2].result == 5);
  sockets.send(out);
  BOOST_TEST(out[1].result == -EAGAIN);

  std::string received(12, '.');
  std::vector<socket_batch::transfer> in{{closed.ends[0], small},
                                         {fast.ends[0], small},
                                         {slow.ends[1], large},
                                         {fast.ends[1], received}};
  sockets.receive(in);
  BOOST_TEST(in[0].result == 0);
  BOOST_TEST(in[1].result == -EAGAIN);
  BOOST_TEST(in[2].result == taken);
  BOOST_TEST(in[3].result == 10);
  BOOST_TEST(received == "hellohello..");
}

bool has_io_uring(boost::unit_test::test_unit_id) {
  return socket_batch::can_use_io_uring();
}

BOOST_AUTO_TEST_CASE(plain_calls_report_short_writes_full_sockets_and_ends) {
  socket_batch sockets;
  check_results_of(sockets);
}

BOOST_AUTO_TEST_CASE(io_uring_reports_the_same_without_plain_calls,
                     *boost::unit_test::precondition(has_io_uring)) {
  with_forbidden_call(SYS_sendto, SECCOMP_RET_ERRNO | EPERM, [] {
    BOOST_TEST(socket_batch::can_use_io_uring());
    socket_batch sockets;
    sockets.use_io_uring();
    check_results_of(sockets);
  });
}

BOOST_AUTO_TEST_CASE(a_ring_outlasts_one_interrupted_or_postponed_submission,
                     *boost::unit_test::precondition(has_io_uring)) {
  socket_batch sockets;
  sockets.use_io_uring();
  for (auto error : {EINTR, EAGAIN}) {
    next_submit_error = error;
    check_results_of(sockets);
    BOOST_TEST(next_submit_error == 0);
    BOOST_TEST(sockets.capacity() > 1u);
  }
}

BOOST_AUTO_TEST_CASE(plain_calls_replace_a_ring_that_fails_and_that_is_logged,
                     *boost::unit_test::precondition(has_io_uring)) {
  auto& sinks = spdlog::default_logger_raw()->sinks();
  for (uint32_t call : {SYS_io_uring_setup, SYS_io_uring_enter})
    for (uint32_t error : {ENOMEM, EAGAIN}) {
      std::ostringstream log;
      sinks.push_back(std::make_shared<spdlog::sinks::ostream_sink_mt>(log));
      with_forbidden_call(call, SECCOMP_RET_ERRNO | error, [] {
        socket_batch sockets;
        sockets.use_io_uring();
        check_results_of(sockets);
        BOOST_TEST(sockets.capacity() == 1u);
      });
      sinks.pop_back();
      BOOST_TEST(log.str().find("event=io-uring-failed") != std::string::npos);
    }
}

BOOST_AUTO_TEST_CASE(a_filter_that_forbids_io_uring_is_detected_even_if_it_kills) {
  for (uint32_t call : {SYS_io_uring_setup, SYS_io_uring_enter})
    for (uint32_t action : {SECCOMP_RET_ERRNO | EPERM, SECCOMP_RET_KILL_PROCESS})
      with_forbidden_call(call, action, [] { BOOST_TEST(!socket_batch::can_use_io_uring()); });
}

BOOST_AUTO_TEST_SUITE_END()
