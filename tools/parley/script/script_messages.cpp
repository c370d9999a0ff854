#include "tools/parley/script/script.hpp"

#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"
#include "schema/text/text_file.hpp"
#include "tools/parley/sealed_words.hpp"

#include <poll.h>
#include <unistd.h>

#include <array>
#include <deque>
#include <iterator>

// Sending and changing messages; files.

namespace parley::chat {

namespace {

/// What has come on standard input, without waiting; nothing at its end.
std::optional<std::string> read_input_so_far() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  if (::poll(&input, 1, 0) <= 0)
    return std::string{};
  std::array<char, 4096> bytes{};
  auto count = ::read(STDIN_FILENO, bytes.data(), bytes.size());
  if (count <= 0)
    return std::nullopt;
  return std::string{bytes.data(), static_cast<size_t>(count)};
}

} // namespace

// -- sending --------------------------------------------------------------------------

/// Before the login: whoever writes to the pipe may take as long as they like.
status script::read_text() {
  text_ = how_.text;
  auto sends = how_.what == action::send || how_.what == action::broadcast;
  if (!sends || text_ != "-" || how_.growing)
    return {};
  const std::string bytes{std::istreambuf_iterator<char>{std::cin}, {}};
  auto done = decode_text(bytes, "standard input", text_);
  text_.erase(text_.find_last_not_of('\n')
              + 1); // As $(...) does: it is the pipe's, not the text's.
  return done;
}

status script::send() {
  conversation_id to;
  if (auto done = find_target(to); !done.ok())
    return done;
  if (how_.growing && (how_.thread != 0 || how_.mention_all || !how_.attachments.empty()))
    return {ec::malformed, "--grow goes with neither --thread, --mention-all nor --attach"};
  if (how_.growing)
    return grow(to);
  wire::content_extra extra{.reply_to = how_.reply_to,
                            .mentions = {how_.mentions.begin(), how_.mentions.end()},
                            .thread = how_.thread,
                            .mention_all = how_.mention_all};
  std::deque<std::pair<std::string, client::attachment>> files;
  for (auto& path : how_.attachments) {
    auto& [name, put] = files.emplace_back();
    if (auto done = upload(to, path, name, put); !done.ok())
      return done;
    extra.attachments.push_back(file_named(name, put));
  }
  if (!extra.is_composed())
    return send(to, {{}, text_});
  return send(to, {{}, text_, std::make_shared<const wire::content_extra>(std::move(extra))});
}

status script::send(conversation_id to, wire::content what) {
  return settle(how_.to.empty() ? login_->send(to, std::move(what))
                                : login_->send_to(how_.to, std::move(what)));
}

/// Line ends wait for what follows them: the last ones are the pipe's, not the text's.
status script::grow(conversation_id to) {
  auto message =
    how_.to.empty() ? login_->grow(to, how_.reply_to) : login_->grow_to(how_.to, how_.reply_to);
  std::string waiting;
  auto code = ec::none;
  auto pass_on = [&] {
    auto input = read_input_so_far();
    waiting += input.value_or("");
    auto size = waiting.find_last_not_of('\n') + 1;
    code = waiting.size() > limits::text_bytes
             ? ec::too_large
             : message.append(std::string_view{waiting}.substr(0, size));
    if (code == ec::none)
      text_.append(waiting, 0, size);
    waiting.erase(0, size);
    return !input || code != ec::none || !failure_.ok();
  };
  text_.clear();
  wait(pass_on, 0);
  if (code == ec::none || settled_) {
    message.finish(how_.mentions);
    return settle({});
  }
  message.interrupt();
  auto why =
    code == ec::too_large ? "the text is too long for one message" : "the text is not UTF-8";
  auto stored = !text_.empty() && settle({}).ok();
  return {code, std::string{why} + (stored ? "; its beginning is stored as interrupted" : "")};
}

status script::settle(const client::sending& begun) {
  if (begun.code != ec::none)
    return {begun.code, std::string{text_of(begun.code)}};
  if (!wait([this] { return settled_ || !failure_.ok(); }, how_.timeout))
    return {ec::retry, "not acknowledged in time" + (postponed_.empty() ? "" : ": " + postponed_)
                         + "; it may arrive or not"};
  if (failure_.ok() && how_.json)
    std::cout << nlohmann::json{{"conversation", to_text(sent_.conversation)},
                                {"seq", sent_.seq},
                                {"time", sent_.time}}
              << std::endl;
  return failure_;
}

void script::on_sent(const client::sent_message& x) {
  sent_ = x;
  settled_ = true;
}

void script::on_send_refused(conversation_id, uint64_t, const wire::error& why) {
  failure_ = {why.code, to_text(why)};
  settled_ = true;
}

status script::broadcast() {
  auto counter = how_.counter != 0 ? how_.counter : static_cast<uint64_t>(now());
  std::cout << "broadcast " << counter << std::endl;
  return ask<wire::sent>(wire::broadcast{counter, 0, {{}, text_}});
}

// -- files ----------------------------------------------------------------------------

status script::upload(conversation_id to, const std::filesystem::path& path, std::string& name,
                      client::attachment& put) {
  name = path.filename().string();
  if (!is_utf8(name)) // A node says so too, but only when it has all of the file.
    return {ec::bad_text, printable(name) + ": the name of the file is not UTF-8; rename it"};
  return call(put, [&](auto then) { login_->upload_for(to, path, then); }, 0);
}

status script::send_file() {
  conversation_id to;
  if (auto done = find_target(to); !done.ok())
    return done;
  std::string name;
  client::attachment put;
  if (auto done = upload(to, how_.path, name, put); !done.ok())
    return done;
  wire::content_extra extra{file_named(name, put)};
  return send(to, {{}, {}, std::make_shared<const wire::content_extra>(std::move(extra))});
}

status script::save() {
  conversation_id in;
  if (auto done = find_target(in); !done.ok())
    return done;
  client::saved_file saved;
  auto done = call(
    saved, [&](auto then) { login_->save_file(in, how_.from, {how_.index}, how_.path, then); }, 0);
  if (auto warning = warning_about(saved); done.ok() && !warning.empty())
    std::cerr << "parley: " << warning << '\n';
  return done;
}

// -- changing -------------------------------------------------------------------------

status script::change_message() {
  conversation_id in;
  if (auto done = find_target(in); !done.ok())
    return done;
  if (how_.revision == wire::revision_kind::edit)
    return settle(login_->edit(in, how_.from, {{}, how_.text}));
  return settle(login_->revise(in, {how_.from, how_.revision, {}, how_.text}));
}

status script::hide_message() {
  wire::hide what{{}, {how_.from}};
  auto done = find_target(what.conversation);
  return done.ok() ? ask<wire::done>(what) : done;
}

} // namespace parley::chat
