#include "tools/parley/console/chat.hpp"
#include "tools/parley/console/terminal.hpp"
#include "tools/parley/script/script.hpp"

#include <csignal>

// parley: the chat on the console, and its pieces for scripts.

int main(int argc, char** argv) {
  using namespace parley::chat;
  std::signal(SIGPIPE, SIG_IGN);
  use_utf8();
  auto how = parse_options(argc, argv);
  return how.what == action::chat ? run_chat(how) : run_script(how);
}
