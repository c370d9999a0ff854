#include "actors/core/cluster/link.hpp"

#include "schema/limits/cluster.hpp"
#include "schema/limits/safety.hpp"

#include <utility>

namespace parley::core {

namespace {

/// Links of one start of a node.
constexpr unsigned link_bits = 32;

/// What is heard without being confirmed at once.
constexpr uint64_t confirm_bytes = limits::peer_window_bytes / 64;

uint64_t payload_of(const peer_frame& x) {
  uint64_t bytes = x.mails.size_bytes();
  for (auto& message : x.messages)
    bytes += message.bytes.size_bytes();
  return bytes;
}

/// Bytes of the frames in a mail: nearly all of it, where it is large.
struct mail_weight {
  size_t operator()(const room_mail& x) const {
    return weight(x.what);
  }

  size_t operator()(const inbox_mail& x) const {
    return weight(x.what);
  }

  size_t operator()(const relay_mail&) const {
    return 64;
  }

  size_t operator()(const tell& x) const {
    size_t bytes = x.to.size() * sizeof(user_id);
    if (auto shown = std::get_if<show>(&x.what))
      return bytes + shown->bytes.size_bytes();
    if (auto news = std::get_if<new_messages>(&x.what))
      for (auto& message : news->what->messages)
        bytes += message.bytes.size_bytes();
    return bytes;
  }

  size_t operator()(const parcel& x) const {
    size_t bytes = 64;
    for (auto& item : x.frames)
      bytes += item.bytes.size_bytes();
    if (auto& news = x.watched)
      bytes += news->records.size_bytes() + news->members.size_bytes()
               + news->recheck.size() * sizeof(user_id);
    return bytes;
  }

  size_t operator()(const outcome&) const {
    return 4 * limits::evidence_bytes; // The largest one shows a case.
  }

  static size_t weight_of(const receipt& x) {
    return x.blocked ? x.blocked->size() * sizeof(user_id) : 0;
  }

  static size_t weight_of(const check_user& x) {
    return x.reaches.size() * sizeof(user_id);
  }

  static size_t weight_of(const wipe_order& x) {
    return (x.what->users.size() + x.what->seqs.size()) * sizeof(user_id);
  }

  static size_t weight_of(const requests& x) {
    size_t bytes = 0;
    for (auto& item : x.items)
      bytes += item.bytes.size_bytes();
    return bytes;
  }

  static size_t weight_of(const auto&) {
    return 0;
  }

  template <class Event>
  static size_t weight(const Event& x) {
    return 64 + std::visit([](const auto& y) { return weight_of(y); }, x);
  }
};

} // namespace

link::link(const node_self& self, node_id other)
    : self_(self), other_(other), link_(self.life << link_bits) {
  // nop
}

// -- the state of the link -------------------------------------------------------------

void link::abandon() {
  ++link_;
  abandoned_ += sent_ - confirmed_;
  sent_ = confirmed_ = 0;
}

void link::begin(time now) {
  abandon();
  number_ = 0;
  progress_at_ = now;
  lost_ = false;
  renewed_ = true;
}

void link::change_path(time now) {
  lost_ = true;
  if (!has_path())
    return;
  begin(now);
  abandoned_ = 0;
}

void link::connected(time now) {
  connected_ = true;
  if (via().empty())
    change_path(now);
}

void link::disconnected() {
  connected_ = false;
  route_.disconnected();
  lost_ = lost_ || via().empty();
}

/// A refusal shows that the direct path works, and the other side would refuse relayed frames too.
void link::choose_route(const relay_route& detour, time now) {
  if (route_.choose(now < refused_until_ ? relay_route{} : detour, now))
    change_path(now);
}

void link::refused(time now) {
  lost_ = true;
  sent_ = confirmed_ = 0; // The other side reads what it refuses.
  refused_until_ = now + limits::refused_again_after;
}

bool link::open(time now) const {
  if (!has_path() || now < refused_until_)
    return false;
  auto on_its_way = sent_ - confirmed_;
  auto silent = on_its_way > 0 && now >= progress_at_ + limits::peer_silence;
  return on_its_way < limits::peer_window_bytes
         && abandoned_ + on_its_way < limits::peer_unread_bytes && !silent;
}

bool link::renewed() noexcept {
  return std::exchange(renewed_, false);
}

facts link::describe(time now) const {
  return {{"connected", connected_},
          {"open", open(now)},
          {"relayed-by", via().empty() ? 0 : via().front().value},
          {"link", link_},
          {"round-trip", round_trip()},
          {"frames-sent", number_},
          {"on-its-way", fact::bytes{sent_ - confirmed_}},
          {"window", fact::bytes{limits::peer_window_bytes}},
          {"letters-waiting", messages_.size()},
          {"mails-waiting", mails_.size()},
          {"frames-heard", heard_number_}};
}

// -- out --------------------------------------------------------------------------------

void link::say(node_message x) {
  messages_.push_back(std::move(x));
}

void link::say(std::vector<node_mail>&& mails) {
  for (auto& mail : mails) {
    // A burst for members in many shards crosses once.
    if (auto told = std::get_if<tell>(&mail))
      if (auto what = std::get_if<new_messages>(&told->what)) {
        auto [at, added] = tells_.try_emplace(what->what.get(), mails_.size());
        if (!added) {
          auto& users = std::get<tell>(mails_[at->second]).to;
          users.insert(users.end(), told->to.begin(), told->to.end());
          continue;
        }
      }
    mails_.push_back(std::move(mail));
  }
}

std::vector<frame> link::take(time now, bool confirm) {
  std::vector<frame> result;
  auto overdue = now >= packed_at_ + limits::peer_given_up_after;
  if (!open(now)) {
    lost_ = lost_ || !messages_.empty() || !mails_.empty();
    messages_.clear();
    mails_.clear();
    // Or two that fell silent together would wait for each other for ever.
    if (has_path() && number_ != 0 && (taken_ != taken_told_ || overdue))
      pack(result, now);
  } else {
    if (lost_)
      begin(now);
    auto confirms = taken_ - taken_told_ >= confirm_bytes || (confirm && taken_ != taken_told_);
    if (!messages_.empty() || !mails_.empty() || confirms || overdue || number_ == 0)
      pack(result, now);
  }
  messages_.clear();
  mails_.clear();
  tells_.clear();
  if (!result.empty())
    packed_at_ = now;
  return result;
}

std::optional<frame> link::probe(time now) {
  if (via().empty() || !connected_ || now < probe_at_)
    return std::nullopt;
  probe_at_ = now + limits::probe_every;
  return encode(envelope(now));
}

peer_frame link::envelope(time now) const {
  peer_frame result{self_.cluster, self_.node, 0, 0, heard_link_, taken_, {}, {}, self_.disk};
  result.to = other_;
  result.other_keys = other_keys_;
  result.beat = beat_;
  result.founded_with = self_.founded_with;
  result.incarnation = self_.incarnation;
  result.parent_incarnation = self_.parent_incarnation;
  result.hears_receiver = route_.hears(now);
  return result;
}

void link::pack(std::vector<frame>& out, time now) {
  auto message = messages_.begin();
  auto mail = mails_.begin();
  do {
    auto next = envelope(now);
    next.link = link_;
    next.number = ++number_;
    next.via = via();
    meter_.stamp(next, now);
    size_t bytes = 0;
    while (message != messages_.end() && bytes < limits::peer_frame_bytes) {
      bytes += message->bytes.size_bytes();
      next.messages.push_back(std::move(*message++));
    }
    std::vector<node_mail> mails;
    while (mail != mails_.end() && bytes < limits::peer_frame_bytes) {
      bytes += std::visit(mail_weight{}, *mail);
      mails.push_back(std::move(*mail++));
    }
    if (!mails.empty())
      next.mails = encode_mails(mails);
    sent_ += payload_of(next);
    out.push_back(encode(next));
  } while (message != messages_.end() || mail != mails_.end());
  taken_told_ = taken_;
}

// -- in ---------------------------------------------------------------------------------

void link::take_confirmation(const peer_frame& x, time now) {
  if (x.taken_link == link_)
    abandoned_ = 0;
  if (x.taken_link == link_ && x.taken > confirmed_) {
    confirmed_ = std::min(x.taken, sent_);
    progress_at_ = now;
  }
  if (confirmed_ == sent_)
    progress_at_ = now;
  if (std::pair taken{x.taken_link, x.taken}; std::exchange(reported_, taken) != taken)
    reported_at_ = now; // It may be reading what an earlier link left.
  if (now >= progress_at_ + limits::peer_given_up_after
      && now >= reported_at_ + limits::peer_silence) {
    abandon();
    lost_ = true;
  }
}

link::arrival link::hear(peer_frame&& x, time now) {
  arrival result;
  if (x.via.empty())
    route_.take(x, now);
  if (x.link == 0 || x.link < heard_link_)
    return result; // It is a probe, or a newer link has overtaken it.
  auto is_incomplete = x.number != (x.link == heard_link_ ? heard_number_ + 1 : 1);
  if (x.link != heard_link_ || is_incomplete) {
    result.renewed = true;
    heard_link_ = x.link;
    taken_ = taken_told_ = 0;
  }
  heard_number_ = x.number;
  taken_ += payload_of(x);
  take_confirmation(x, now);
  meter_.take(x, now);
  result.messages = std::move(x.messages);
  if (!x.mails.empty()) {
    if (auto mails = decode_mails(x.mails.bytes()))
      result.mails = *std::move(mails);
    else
      result.renewed = is_incomplete = true;
  }
  // The sender does not know what was lost. A new link tells it, so that its sessions, which the
  // inboxes here now drop, announce themselves again.
  lost_ = lost_ || is_incomplete;
  return result;
}

} // namespace parley::core
