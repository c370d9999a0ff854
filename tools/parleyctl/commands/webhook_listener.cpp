#include "tools/parleyctl/commands/webhook_listener.hpp"

#include "schema/limits/webhooks.hpp"
#include "schema/text/base64.hpp"
#include "schema/webhook_signature.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/patient_connection.hpp"
#include "tools/parleyctl/render/render_facts.hpp"

#include <chrono>
#include <csignal>
#include <cstdio>
#include <deque>
#include <thread>

namespace parley::ctl {

namespace {

volatile std::sig_atomic_t is_ended = 0;

class listener {
public:
  listener(const options& how, const listener_manners& manners) : node_(how), manners_(manners) {
    // nop
  }

  void begin(change_webhook wish) {
    wish.values.url = listener_url;
    wish.sets = (wish.sets | change_webhook::url) & ~change_webhook::fails_open;
    auto made = ask(std::move(wish));
    id_ = {static_cast<uint64_t>(number_in(made, "id"))};
    secret_ = from_base64(text_in(made, "secret").substr(std::string_view{"whsec_"}.size()));
    say("listening as webhook " + std::to_string(id_.value));
  }

  /// False if nobody reads what it prints.
  bool fetch() {
    ask_dispatcher question{ask_dispatcher::verb::listen, id_};
    for (; !due_.empty() && due_.front().first <= clock::now(); due_.pop_front())
      question.answers.push_back(due_.front().second);
    auto requests = ask(std::move(question));
    if (requests.empty())
      std::this_thread::sleep_for(limits::webhook_gather);
    return std::ranges::all_of(requests, [this](const fact& x) { return take(x); });
  }

  void end() {
    ask(change_webhook{change_webhook::verb::remove, {.id = id_}});
  }

private:
  using clock = std::chrono::steady_clock;

  static void say(const std::string& what) {
    (void)std::fprintf(stderr, "%s\n", what.c_str());
  }

  facts ask(command_body what) {
    return node_.ask(admin::give_command{admin::every_shard{}, std::move(what)});
  }

  bool take(const fact& request) {
    constexpr uint16_t not_signed = 401;
    auto id = text_in(request.facts, "id");
    auto body = text_in(request.facts, "body");
    auto seconds = static_cast<int64_t>(number_in(request.facts, "timestamp"));
    auto is_signed =
      text_in(request.facts, "signature").find(webhook_signature(secret_, id, seconds, body))
      != std::string::npos;
    auto status = is_signed ? manners_.status : not_signed;
    auto number = static_cast<uint64_t>(std::get<int64_t>(request.value));
    due_.push_back({clock::now() + std::chrono::seconds{manners_.slow}, {number, status}});
    if (status / 100 != 2)
      say("request " + id + (is_signed ? "" : " has a wrong signature, and") + " is answered with "
          + std::to_string(status));
    if (!is_signed)
      return true;
    auto batch = nlohmann::json::parse(body);
    return std::ranges::all_of(batch["data"], [](auto& x) { return print(to_line(x)) == done; });
  }

  patient_connection node_;
  listener_manners manners_;
  webhook_id id_;
  std::string secret_;
  std::deque<std::pair<clock::time_point, ask_dispatcher::answer>> due_;
};

} // namespace

int run_listener(const options& how, change_webhook wish, const listener_manners& manners) {
  for (auto number : {SIGINT, SIGTERM, SIGHUP})
    (void)std::signal(number, [](int) { is_ended = 1; });
  listener self{how, manners};
  self.begin(std::move(wish));
  while (is_ended == 0 && self.fetch())
    continue;
  self.end();
  return done;
}

} // namespace parley::ctl
