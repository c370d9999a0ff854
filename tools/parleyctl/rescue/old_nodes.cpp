#include "tools/parleyctl/rescue/old_nodes.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

namespace parley::ctl::rescue {

namespace {

bool accepts(const address& x, std::chrono::microseconds patience) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(x.host.c_str(), std::to_string(x.port).c_str(), &wanted, &found) != 0)
    return false;
  timeval limit{patience.count() / std::micro::den, patience.count() % std::micro::den};
  auto connected = false;
  for (auto at = found; at != nullptr && !connected; at = at->ai_next) {
    auto socket = ::socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (socket == -1)
      continue;
    ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit); // connect(2) heeds it.
    connected = ::connect(socket, at->ai_addr, at->ai_addrlen) == 0;
    ::close(socket);
  }
  ::freeaddrinfo(found);
  return connected;
}

} // namespace

std::set<node_id> answering_nodes(const cluster_map& map, std::chrono::microseconds patience) {
  std::map<node_id, std::future<bool>> attempts;
  for (auto& x : map.nodes)
    attempts[x.id] = std::async(std::launch::async, accepts, x.at, patience);
  std::set<node_id> result;
  for (auto& [node, attempt] : attempts)
    if (attempt.get())
      result.insert(node);
  return result;
}

size_t majorities_of(const std::set<node_id>& nodes, const cluster_map& map) {
  size_t result = 0;
  for (auto& group : map.groups)
    result += 2 * std::ranges::count_if(group, [&nodes](node_id x) { return nodes.contains(x); })
              > std::ssize(group);
  return result;
}

} // namespace parley::ctl::rescue
