#include "tools/bench/floor/floor_chat.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <sys/socket.h>
#include <unistd.h>

namespace parley::bench {

namespace {

/// There is one room. A direct chat has the number of its receiver.
constexpr conversation_id the_room{1, 0};

} // namespace

floor_chat::connection& floor_chat::at(int socket) {
  return connections_[static_cast<size_t>(socket)];
}

void floor_chat::open(int socket) {
  connections_.resize(std::max(connections_.size(), static_cast<size_t>(socket) + 1));
}

void floor_chat::close(int socket) {
  users_[at(socket).user].socket = -1;
  at(socket) = {};
  ::close(socket);
}

void floor_chat::receive(int socket, std::string_view bytes) {
  auto& input = at(socket).input;
  input.feed(bytes);
  while (auto next = input.next())
    if (auto x = wire::decode_client(*next))
      x->body.visit([&](const auto& body) { take(socket, x->request, body); });
}

status floor_chat::end_round() {
  log_writer::appended record;
  auto synced = round_.empty() ? status{} : log_.append({&round_, 1}, record);
  if (synced.ok())
    synced = log_.release(record.number); // Nothing reads the log, so all of it may be reused.
  if (!synced.ok())
    return synced;
  round_.rows.clear();
  std::erase_if(unsent_, [this](int socket) {
    auto& bytes = at(socket).output;
    if (!bytes.empty())
      bytes.erase(0, static_cast<size_t>(std::max<ssize_t>(
                       0, ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL))));
    return bytes.empty();
  });
  return {};
}

void floor_chat::write(int socket, std::string_view bytes) {
  if (at(socket).output.empty())
    unsent_.push_back(socket);
  at(socket).output += bytes;
}

void floor_chat::answer(int socket, uint64_t request, wire::server_body body) {
  write(socket, wire::encode(wire::server_frame{request, std::move(body)}).bytes());
}

uint64_t floor_chat::number_of(std::string_view name) {
  auto [known, added] = numbers_.try_emplace(std::string{name}, users_.size());
  if (added)
    users_.emplace_back();
  return known->second;
}

// -- requests -------------------------------------------------------------------------------

void floor_chat::take(int socket, uint64_t request, const wire::hello&) {
  wire::welcome said;
  said.credit_sends = limits::credit_sends;
  said.credit_bytes = limits::credit_bytes;
  answer(socket, request, said);
}

void floor_chat::take(int socket, uint64_t request, const wire::import_account&) {
  wire::session made;
  made.token = "any";
  answer(socket, request, made);
}

void floor_chat::take(int socket, uint64_t request, const wire::login& x) {
  at(socket).user = number_of(x.name);
  auto& who = users_[at(socket).user];
  who.socket = socket;
  answer(socket, request, wire::session{});
  write(socket, std::exchange(who.waiting, {}));
}

void floor_chat::take(int socket, uint64_t request, const wire::create_room& x) {
  members_ = {at(socket).user};
  take(socket, request, wire::invite{the_room, x.members});
}

void floor_chat::take(int socket, uint64_t request, const wire::invite& x) {
  for (auto name : x.members)
    members_.push_back(number_of(name));
  wire::change changed;
  changed.room = the_room;
  answer(socket, request, changed);
}

void floor_chat::take(int socket, uint64_t request, const wire::send& x) {
  auto from = at(socket).user;
  auto chat = x.user.empty() ? x.conversation : conversation_id{0, number_of(x.user)};
  auto seq = ++users_.at(chat.low).head;
  auto message = wire::encode_answer(
    0, wire::message{chat, seq, seq, 1, {1, from}, "u123.01234567", {1}, x.counter, x.content});
  round_.put(keys::message(chat, seq), message);
  answer(socket, request, wire::sent{chat, seq, 1});
  for (auto number : chat == the_room ? std::span{members_} : std::span{&chat.low, 1})
    if (auto& to = users_[number]; to.socket < 0)
      to.waiting += message.bytes();
    else if (number != from)
      write(to.socket, message.bytes());
}

} // namespace parley::bench
