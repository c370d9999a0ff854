#include "tools/parley/script/script.hpp"

#include "schema/backoff.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "tools/parley/trouble.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <thread>

// From the login to the end; waiting and asking.

namespace parley::chat {

namespace {

constexpr auto no_output = "the output cannot be written";

/// Before a command that another one put out comes back; doubles up to the maximum, for
/// the other one wants to get something done as well.
constexpr auto first_return = std::chrono::milliseconds{100};
constexpr auto last_return = std::chrono::seconds{5};
constexpr double return_jitter = 0.5;

bool takes_long(action what) {
  constexpr std::array all{action::send_file, action::save, action::export_all, action::notices};
  return std::find(all.begin(), all.end(), what) != all.end();
}

/// A given token is a device, wherever it is kept.
std::filesystem::path turn_file(const options& how) {
  return how.token_file.empty() ? how.state_dir / (how.user + "." + how.device + ".lock")
                                : how.token_file;
}

} // namespace

struct script::row {
  action what;
  status (script::*run)();
};

const script::row script::table[] = {
  {action::register_account, &script::register_account},
  {action::send, &script::send},
  {action::send_file, &script::send_file},
  {action::save, &script::save},
  {action::listen, &script::listen},
  {action::history, &script::history},
  {action::list, &script::list},
  {action::change_conversation, &script::change_conversation},
  {action::export_all, &script::export_all},
  {action::readers, &script::readers},
  {action::contacts, &script::contacts},
  {action::contact, &script::change_contact},
  {action::presence, &script::presence},
  {action::visibility, &script::visibility},
  {action::devices, &script::devices},
  {action::revoke, &script::revoke},
  {action::change_password, &script::change_password},
  {action::profile, &script::profile},
  {action::online, &script::online},
  {action::search, &script::search},
  {action::change_message, &script::change_message},
  {action::hide_message, &script::hide_message},
  {action::change_room, &script::change_room},
  {action::members, &script::members},
  {action::broadcast, &script::broadcast},
  {action::notices, &script::notices},
  {action::import_account, &script::import_account},
  {action::invitations, &script::invitations},
  {action::privacy, &script::privacy},
  {action::report, &script::report},
  {action::keys, &script::keys},
  {action::seal, &script::seal},
  {action::repair, &script::repair},
  {action::verify, &script::verify},
};

std::string to_line(nlohmann::json x) {
  if (auto end = x.find("muted_until"); end != x.end() && end->is_string())
    *end = wire::for_ever; // Released programs read a number.
  return x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

nlohmann::json to_json(const wire::message& x, client::protection how) {
  auto result = to_json(x);
  if (how != client::protection::none)
    result["protection"] = word_of(how);
  return result;
}

script::script(const options& how)
    : how_(how), turn_(turn_file(how)), login_(context_, how, *this) {
  // nop
}

int script::run() {
  auto done = carry_out();
  std::cout.flush();
  if (done.ok() && !std::cout)
    done = {ec::internal, no_output};
  if (done.ok())
    return 0;
  std::fflush(stdout);
  std::fprintf(stderr, "parley: %s\n", done.text.c_str());
  return 1;
}

status script::carry_out() {
  if (auto done = read_text(); !done.ok())
    return done;
  if (auto done = log_in(); !done.ok())
    return done;
  auto found = std::find_if(std::begin(table), std::end(table),
                            [this](const row& x) { return x.what == how_.what; });
  auto done = (this->*found->run)();
  wait([this] { return !login_->online() || !login_->renews_keys(); }, how_.timeout);
  return done;
}

// -- coming and going -----------------------------------------------------------------

status script::log_in() {
  if (how_.what != action::listen && !turn_.take(std::chrono::duration<double>{how_.timeout}))
    return {ec::retry,
            "another command is running as this device; use --device WORD for a separate device"};
  auto create = how_.what == action::register_account;
  if (auto done = login_.start(create, true); !done.ok())
    return done;
  if (!wait([this] { return in_ || refused(); }, how_.timeout))
    return {ec::retry, offline_.empty() ? "no answer in time" : offline_};
  return failure_;
}

status script::register_account() {
  std::cout << "registered\n";
  return {};
}

/// Whether it is over; a token or password that is no good is tried once more.
bool script::refused() {
  if (!failure_.ok())
    failure_ = login_.retry(failure_);
  return !failure_.ok();
}

void script::come_back() {
  put_out_ = false;
  std::this_thread::sleep_for(std::chrono::duration_cast<std::chrono::milliseconds>(
    backoff(first_return, returns_++, last_return, return_jitter, random_number())));
  if (turn_.take(std::chrono::duration<double>{how_.timeout}))
    login_->start();
  else
    put_out_ = true;
}

void script::on_session(const wire::session&) {
  login_.logged_in();
  in_ = true;
  if (takes_long(how_.what) || (how_.what == action::send && how_.growing))
    turn_.give_up();
}

/// Whoever waits at a terminal need not wait to learn why.
void script::on_offline(std::string_view why, std::chrono::milliseconds) {
  auto before = std::exchange(offline_, "not connected: " + explain(why, how_.tls != nullptr, in_));
  lasting_ = is_lasting(why) ? lasting_ + 1 : 0;
  if (!in_ && lasting_ >= how_.nodes.size()) // All of them.
    failure_ = {ec::malformed, offline_};
  else if (before != offline_ && ::isatty(STDERR_FILENO) != 0)
    std::fprintf(stderr, "parley: %s; it goes on trying\n", offline_.c_str());
}

void script::on_error(const wire::error& why) {
  postponed_ = to_text(why);
}

void script::on_refused(const wire::error& why) {
  put_out_ = why.code == ec::replaced && how_.what != action::listen;
  if (!put_out_)
    failure_ = {why.code, printable(why.text)};
}

// -- what commands have in common -------------------------------------------------------

status script::load_directory() {
  wire::list_conversations first{{}, static_cast<uint32_t>(limits::page_rows)};
  return ask_pages<wire::conversations_page>(first, [this](const auto& page, auto& next) {
    for (auto& x : page.conversations) {
      directory_.learn(x);
      next.after = x.id;
    }
    return page.more && !page.conversations.empty();
  });
}

status script::find_target(conversation_id& out) {
  if (!how_.to.empty()) {
    auto name = normalize_name(how_.to);
    if (!name)
      return {ec::bad_name, how_.to + ": " + std::string{text_of(ec::bad_name)}};
    out = direct_conversation(user_of(how_.user), user_of(*name));
    return {};
  }
  if (auto id = parse_id(how_.room)) {
    out = *id;
    return {};
  }
  auto done = load_directory();
  return done.ok() ? directory_.find(how_.room, out) : done;
}

void script::print(const wire::message& x, client::protection how) {
  if (!how_.json && !is_shown(x))
    return;
  ++printed_;
  if (how_.json)
    std::cout << to_line(to_json(x, how)) << '\n';
  else
    std::cout << text::fold(to_time(x.time) + " " + to_text(x.conversation).substr(0, 8) + " #"
                              + std::to_string(x.seq) + " " + std::string{x.sender_name} + ": "
                              + to_text(x, how),
                            columns_)
              << '\n';
  if (!std::cout.flush())
    login_->stop(); // What was not printed is not acknowledged, and comes again.
}

void script::print(std::string_view record) {
  if (auto decoded = wire::decode_server(record))
    if (auto x = std::get_if<wire::message>(&decoded->body))
      print(*x, login_->protection_of(*x));
}

void script::print(const wire::conversation& x) {
  auto last = login_.protection_of_last(x);
  auto line = to_json(x);
  if (last != client::protection::none)
    line["last"]["protection"] = word_of(last);
  std::cout << (how_.json ? to_line(line) : text::fold(to_text(x, last), columns_)) << "\n";
}

int run_script(const options& how) {
  return script{how}.run();
}

} // namespace parley::chat
