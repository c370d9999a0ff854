#include "tests/simulation/growth.hpp"

#include "schema/identity.hpp"
#include "schema/limits/growing.hpp"
#include "tests/simulation/simulated_shard.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

/// Counters of growing messages begin here: to the checker they are ids of devices, too.
constexpr uint64_t first_growing = uint64_t{1} << 40;

bool is_outcome(const wire::server_body& x) {
  auto error = std::get_if<wire::error>(&x);
  return error == nullptr || !error->retryable;
}

} // namespace

growth::growth(const server& clock, checker::checker& judge, std::vector<device*> devices,
               uint64_t seed)
    : clock_(clock), judge_(judge), devices_(std::move(devices)), dice_(seed) {
  for (auto one : devices_)
    one->watch_growth({[this, one](const wire::client_body& x) { return asks(*one, x); },
                       [this, one](const wire::piece& x) { take(*one, x); },
                       [this, one](const wire::message& x) { take(*one, x); }});
}

client::steady_time growth::now() const {
  return client::steady_time{clock_.now()};
}

// -- writers --------------------------------------------------------------------------------

void growth::act(device& one, const std::string& other) {
  auto open = std::ranges::find_if(messages_, [&one](const auto& x) {
    return x.second.by == &one && x.second.writer && x.second.writer->is_open();
  });
  if (open == messages_.end() || dice_() % 3 == 0)
    begin(one, other);
  else
    end(open->second, dice_());
  look_after();
}

void growth::begin(device& one, const std::string& other) {
  auto counter = first_growing + messages_.size();
  message x{&one, direct_conversation(user_of(one.user()), user_of(other)), other, {}};
  if (auto& rooms = one.rooms(); !rooms.empty() && dice_() % 3 != 0) {
    x.in = *std::next(rooms.begin(), static_cast<ptrdiff_t>(dice_() % rooms.size()));
    x.peer.clear();
  }
  for (auto i = 0; i < 40; ++i)
    x.planned += std::to_string(dice_() % 100) + "\u00e9\u597d\U0001f339 ";
  x.writer.emplace(x.in, x.peer, counter);
  judge_.belongs(device_id{counter}, user_of(one.user()));
  judge_.invoked(device_id{counter}, x.in, counter, checker::no_body);
  append(messages_.emplace(counter, std::move(x)).first->second);
}

void growth::end(message& x, uint64_t how) {
  switch (how % 7) {
    case 0:
      return x.writer->interrupt();
    case 1: // The program hangs.
      return x.writer.reset();
    case 2: // It dies.
      x.writer.reset();
      return x.by->disconnect();
    case 3: // Its machine sleeps, perhaps for too long.
      x.asleep_until = now() + limits::growing_grace * (dice_() % 4);
      x.by->disconnect();
      [[fallthrough]];
    default:
      x.finished = true;
      return x.writer->finish();
  }
}

/// Some bytes, which may end within a character.
void growth::append(message& x) {
  auto before = x.writer->text().size();
  auto bytes = std::string_view{x.planned}.substr(x.written, 1 + dice_() % 9);
  if (x.writer->append(bytes) != ec::none)
    why_ += "the library refuses a piece\n";
  x.written += bytes.size();
  for (auto one : devices_) {
    auto user = user_of(one->user());
    auto& may = gates_[{x.in, user}];
    auto of_chat = !x.peer.empty() && (one->user() == x.peer || one->user() == x.by->user());
    if (may.out.value_or(!of_chat))
      x.withheld.try_emplace({user, may.openings}, before);
  }
}

void growth::look_after() {
  for (auto one : devices_) {
    auto& own = readers_[one->id()];
    for (auto& x : own.reader.forget(now()))
      own.shown.erase(x.counter);
    if (std::exchange(own.was_online, one->online()) || !one->online())
      continue;
    for (auto& [counter, x] : messages_)
      if (x.by == one && x.writer)
        x.writer->reconnected();
  }
  for (auto& [counter, x] : messages_) {
    if (x.writer && x.writer->is_open() && !calm_ && dice_() % 2 == 0)
      append(x);
    if (x.writer && x.by->online() && now() >= x.asleep_until)
      send(counter, x);
  }
}

void growth::send(uint64_t counter, message& x) {
  if (auto next = x.writer->take(now()))
    x.by->request(*next, [this, counter, lost = rooms_lost[x.in]](const wire::server_body& body) {
      answered(counter, body, lost);
    });
}

void growth::answered(uint64_t counter, const wire::server_body& body, uint64_t lost_before) {
  auto& x = messages_.at(counter);
  if (auto grown = std::get_if<wire::grown>(&body)) {
    counted_["begun again"] += grown->held < x.acknowledged;
    x.acknowledged = grown->held;
    x.rooms_lost = lost_before;
  } else if (auto sent = std::get_if<wire::sent>(&body)) {
    x.told = sent->seq;
    judge_.acknowledged(device_id{counter}, x.in, counter, sent->seq);
  } else if (auto error = std::get_if<wire::error>(&body)) {
    x.conflict |= error->code == ec::conflict;
  }
  if (x.writer && x.writer->answered(body, now()))
    x.writer.reset();
}

// -- who may read ---------------------------------------------------------------------------

on_answer growth::asks(const device& one, const wire::client_body& what) {
  auto user = user_of(one.user());
  if (auto made = std::get_if<wire::create_room>(&what)) {
    auto names = made->members;
    names.push_back(one.user());
    return opens(room_conversation(user, one.id(), made->nonce), names);
  }
  if (auto invited = std::get_if<wire::invite>(&what))
    return opens(invited->room, invited->members);
  if (auto kicked = std::get_if<wire::kick>(&what))
    return shuts(kicked->room, kicked->members.front());
  if (auto left = std::get_if<wire::leave>(&what))
    return shuts(left->room, one.user());
  auto met = std::get_if<wire::change_contact>(&what);
  if (met == nullptr)
    return {};
  auto chat = direct_conversation(user, user_of(std::string{met->name}));
  if (met->what == wire::contact_change::block)
    return shuts(chat, one.user());
  return met->what == wire::contact_change::unblock ? opens(chat, {one.user()}) : on_answer{};
}

on_answer growth::opens(conversation_id in, const std::vector<std::string_view>& names) {
  std::vector<gate*> all;
  for (auto name : names) {
    auto& x = *all.emplace_back(&gates_[{in, user_of(std::string{name})}]);
    x.out = false;
    ++x.opening;
    ++x.openings;
  }
  return [all](const wire::server_body& body) {
    for (auto x : all)
      x->opening -= is_outcome(body);
  };
}

on_answer growth::shuts(conversation_id in, std::string_view name) {
  auto& x = gates_[{in, user_of(std::string{name})}];
  x.was_tried = true;
  return [&x, alone = x.opening == 0, openings = x.openings](const wire::server_body& body) {
    if (alone && x.openings == openings && std::holds_alternative<wire::change>(body))
      x.out = true;
  };
}

bool growth::was_tried(conversation_id in, const std::string& user) const {
  auto at = gates_.find({in, user_of(user)});
  return at != gates_.end() && at->second.was_tried;
}

// -- readers --------------------------------------------------------------------------------

void growth::take(device& one, const wire::piece& x) {
  auto& what = messages_.at(x.counter);
  auto user = user_of(one.user());
  last_piece_ = now();
  auto kept = what.withheld.find({user, gates_[{what.in, user}].openings});
  if (kept != what.withheld.end() && x.offset + x.text.size() > kept->second)
    why_ += one.user() + " gets a piece, and may not read\n";
  auto& own = readers_[one.id()];
  auto news = own.reader.take(x, now());
  if (news.over)
    own.shown.erase(x.counter);
  if (news.ask) {
    ++counted_["caught up"];
    one.request(*news.ask, [](const wire::server_body&) {});
  }
  if (news.grown == nullptr)
    return;
  auto& text = own.shown[x.counter] = news.grown->text;
  if (!what.planned.substr(0, what.written).starts_with(text) || !is_utf8(text))
    why_ += one.user() + " sees '" + text + "', which was not written\n";
}

void growth::take(device& one, const wire::message& x) {
  auto& what = messages_.at(x.counter);
  auto& own = readers_[one.id()];
  if (own.reader.end(x))
    own.shown.erase(x.counter);
  if (auto before = std::exchange(what.seq, x.seq); before != 0 && before != x.seq)
    why_ += "a growing message is stored twice\n";
  if (auto content = std::get_if<wire::content>(&x.body)) {
    what.stored = content->body;
    what.interrupted = content->is_interrupted();
  }
}

// -- judgement ------------------------------------------------------------------------------

std::string growth::who_lacks_something() const {
  std::string why;
  for (auto& [counter, x] : messages_) {
    if (!x.writer || !x.writer->is_open() || x.acknowledged == 0 || x.seq != 0
        || was_tried(x.in, x.by->user()))
      continue;
    for (auto one : devices_) {
      auto is_in = x.peer.empty() ? one->rooms().contains(x.in) : one->user() == x.peer;
      auto& shown = readers_.at(one->id()).shown;
      auto has_all = shown.contains(counter) && shown.at(counter) == x.writer->text();
      if (is_in && !was_tried(x.in, one->user()) && !has_all)
        why += one->user() + " lacks a part of a message that grows\n";
    }
  }
  return why;
}

void growth::end_all() {
  why_ += who_lacks_something();
  for (auto& [counter, x] : messages_)
    if (x.writer && x.writer->is_open()) {
      counted_["read along"] += x.acknowledged != 0;
      end(x, dice_() % 2 == 0 ? 1 : 4);
      last_piece_ = now();
    }
}

bool growth::is_over() const {
  return now() > last_piece_ + limits::growing_forgotten_after + limits::growing_beat
         && std::ranges::none_of(messages_, [](auto& x) { return x.second.writer.has_value(); });
}

void growth::judge(const message& x, tally& counted) {
  auto complain = [&](const std::string& what) {
    why_ += "a growing message of " + x.by->user() + " " + what + "\n";
  };
  auto excused = rooms_lost[x.in] != x.rooms_lost;
  auto silenced = was_tried(x.in, x.by->user());
  counted["withheld pieces"] += x.withheld.size();
  if (x.writer)
    complain("has no outcome");
  if (x.seq == 0 && !silenced && (x.told != 0 || x.conflict || (x.acknowledged != 0 && !excused)))
    complain("is lost");
  if (x.seq != 0 && x.told != 0 && x.seq != x.told)
    complain("stands elsewhere than its writer was told");
  if (!x.stored)
    return;
  ++counted[x.interrupted ? "interrupted" : "finished"];
  counted["late"] += x.conflict;
  auto written = x.planned.substr(0, x.written);
  if (!written.starts_with(*x.stored))
    complain("has a text that was not written");
  if (x.stored->size() < x.acknowledged && !excused)
    complain("lacks a piece that was acknowledged");
  constexpr size_t unfinished_character = 3;
  auto whole = x.finished && x.stored->size() + unfinished_character >= written.size();
  if (x.interrupted ? x.finished && x.told != 0 : !whole || x.conflict)
    complain("has the wrong mark");
}

std::string growth::broken_promises(tally& counted) {
  look_after();
  for (auto& [counter, x] : messages_)
    judge(x, counted);
  for (auto one : devices_)
    if (!readers_[one->id()].shown.empty())
      why_ += one->user() + " still shows half a message\n";
  for (auto& [name, count] : counted_)
    counted[name] += count;
  return why_;
}

} // namespace parley::simulation
