// A bot that greets whom it is told to, and answers whoever writes to it. As somebody wrote it for
// release 0.1.0: DO NOT CHANGE, for such programs have to compile and run with every later one.
//   PARLEY_PORT=7710 released_bot NAME
#include "tools/client/client.hpp"

#include <cstdlib>
#include <fstream>
#include <iostream>

namespace pc = parley::client;
namespace wire = parley::wire;

struct bot final : pc::events {
  pc::client* client = nullptr;
  std::string me = "hellobot";

  void on_session(const wire::session& x) override {
    if (!x.token.empty())
      std::ofstream{"hello.token"} << x.token; // 32 raw bytes: comes back as the same device.
  }
  void on_message(const wire::message& x) override {
    auto content = std::get_if<wire::content>(&x.body);
    if (!content || x.sender_name == me)
      return;
    std::cout << x.sender_name << ": " << content->body << std::endl;
    client->send(x.conversation, {{}, "you said: " + std::string{content->body}});
  }
  void on_refused(const wire::error& x) override {
    std::cerr << "refused: " << x.text << "\n";
  }
  void on_offline(std::string_view why, std::chrono::milliseconds) override {
    std::cerr << "offline: " << why << "\n";
  }
  void on_send_refused(parley::conversation_id, uint64_t, const wire::error& x) override {
    std::cerr << "not sent: " << x.text << "\n";
  }
};

int main(int argc, char** argv) {
  std::ifstream kept{"hello.token"};
  std::string token{std::istreambuf_iterator<char>{kept}, {}};
  asio::io_context context;
  bot app;
  pc::client client{
    context,
    {.nodes = {{"127.0.0.1", static_cast<uint16_t>(std::atoi(std::getenv("PARLEY_PORT")))}},
     .name = app.me,
     .password = "correct horse",
     .token = token,
     .kind = wire::device_kind::bot,
     .create = token.empty()},
    app};
  app.client = &client;
  client.start();
  if (argc > 1)
    client.send_to(argv[1], {{}, "hello"});
  context.run();
}
