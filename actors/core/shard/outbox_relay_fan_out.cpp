#include "actors/core/shard/outbox_relay.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/push.hpp"

#include <algorithm>
#include <iterator>

// The push note of a large room is a sliding window over the room's members. Its row has the users
// who have not confirmed it, and the last member that was read. After the last page it is an
// ordinary note. The rooms of a shard take turns, a page each.

namespace parley::core {

namespace {

/// A room's next page waits while more users than this have not confirmed.
constexpr size_t fan_out_low_watermark = limits::fan_out_page / 2;

} // namespace

/// A note covers all earlier messages, so it replaces the room's notes that have not begun.
void outbox_relay::add_fan_out(const row_key& of) {
  deliver(rows_.at(of));
  fan_outs_.insert(of);
  auto newest = std::prev(fan_outs_.upper_bound({of.first, UINT64_MAX}));
  for (auto at = fan_outs_.lower_bound({of.first, 0}); at != newest;)
    if (rows_.at(*at).row.note.after) {
      ++at;
    } else {
      finish(*at);
      at = fan_outs_.erase(at);
    }
  if (read_members_at_ == never)
    read_members_at_ = std::max(now_.steady, paced_until_);
}

/// Returns the oldest note of the next room that has space in its window.
std::optional<outbox_relay::row_key> outbox_relay::next_fan_out() const {
  auto room = last_fanned_out_;
  for (size_t i = 0; i < fan_outs_.size(); ++i) {
    auto at = fan_outs_.upper_bound({room, UINT64_MAX});
    auto next = at != fan_outs_.end() ? *at : *fan_outs_.begin();
    if (rows_.at(next).missing.size() <= fan_out_low_watermark)
      return next;
    room = next.first;
  }
  return std::nullopt;
}

void outbox_relay::read_members() {
  read_members_at_ = never;
  auto next = reading_members_ ? std::nullopt : next_fan_out();
  if (!next)
    return;
  if (has_push_backlog_) {
    read_members_at_ = now_.steady + limits::fan_out_page_every;
    return;
  }
  reading_members_ = true;
  last_fanned_out_ = next->first;
  paced_until_ = now_.steady + limits::fan_out_page_every;
  key_range rest{keys::member(next->first, rows_.at(*next).row.note.after).byte(0),
                 keys::members(next->first).to};
  load_rows({rest, limits::fan_out_page}, [this, of = *next](const rows& found) {
    reading_members_ = false;
    // A page that is not confirmed delays the other rooms only until then.
    read_members_at_ = now_.steady + limits::outbox_repeat_after;
    if (found.code == ec::none && fan_outs_.contains(of))
      take_members(rows_.at(of), found.results[0]);
  });
}

void outbox_relay::take_members(delivery& x, const std::vector<row>& page) {
  auto& note = x.row.note;
  for (auto& stored : page) {
    note.after = keys::user_at_end(stored.key.bytes());
    auto member = record::decode<record::member>(stored.value.bytes());
    if (member && member->left == 0) {
      x.missing.insert(note.after);
      send_note(x.row, note.after);
    }
  }
  note.users.assign(x.missing.begin(), x.missing.end());
  note.fan_out = page.size() == limits::fan_out_page;
  if (x.missing.size() <= fan_out_low_watermark)
    read_members_at_ = std::max(now_.steady, paced_until_);
  row_key of{x.row.conversation, x.row.version};
  if (!note.fan_out)
    fan_outs_.erase(of);
  if (note.empty())
    return finish(of);
  save_progress(x.row);
  x.tries = 1; // The new users must not inherit a long backoff.
  x.repeat_at = std::min(x.repeat_at, now_.steady + limits::outbox_repeat_after);
}

void outbox_relay::note_fan_out_progress(const delivery& x) {
  if (x.missing.size() == fan_out_low_watermark)
    read_members_at_ = std::max(now_.steady, paced_until_);
}

} // namespace parley::core
