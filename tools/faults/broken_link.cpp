// A network in which some ports cannot be reached, preloaded into a program:
//
//   BROKEN_LINKS=/tmp/broken LD_PRELOAD=build/lib/broken_link.so build/bin/parleyd
//
// A connection to an IPv4 port fails while the directory BROKEN_LINKS has a file with the port's
// number as its name. Open connections stay.

#include <dlfcn.h>
#include <netinet/in.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <string>

extern "C" int connect(int fd, const sockaddr* to, socklen_t size) {
  static const auto directory = std::getenv("BROKEN_LINKS");
  if (directory != nullptr && to->sa_family == AF_INET) {
    auto port = ntohs(reinterpret_cast<const sockaddr_in*>(to)->sin_port);
    if (access((std::string{directory} + "/" + std::to_string(port)).c_str(), F_OK) == 0) {
      errno = EHOSTUNREACH;
      return -1;
    }
  }
  return reinterpret_cast<decltype(&connect)>(dlsym(RTLD_NEXT, "connect"))(fd, to, size);
}
