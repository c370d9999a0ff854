#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render/show_answer.hpp"

#include <clocale>
#include <csignal>

#include <unistd.h>

// parleyctl: asks a node one thing at its admin endpoint and prints the answer.

int main(int argc, char** argv) {
  using namespace parley::ctl;
  std::signal(SIGPIPE, SIG_IGN);
  std::setlocale(LC_CTYPE, "C.UTF-8"); // For the widths of names in tables.
  try {
    auto how = parse_options(argc, argv);
    // Scripts have never been asked, so only a terminal is.
    if (how.warning && !how.yes && ::isatty(STDIN_FILENO) != 0)
      if (auto text = how.warning(how); !text.empty())
        confirm(text + "\n", false);
    return how.job ? how.job(how) : ask_and_show(how);
  } catch (const command_failed& why) {
    return fail(why.status, why.what());
  }
}
