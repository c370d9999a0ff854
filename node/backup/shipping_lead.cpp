#include "node/backup/shipping_lead.hpp"

#include "actors/log.hpp"
#include "node/backup/backup_schedule.hpp"
#include "node/backup/end_if_fenced.hpp"
#include "persistence/objects/pause.hpp"
#include "persistence/secrets.hpp"

#include <utility>

namespace parley {

shipping_lead::shipping_lead(const backup_context& context, directory& dir, step_asker ask,
                             std::string target, uint64_t term, const shipping_state& known)
    : context_(context), dir_(dir), ask_(std::move(ask)), target_(std::move(target)), term_(term),
      shipper_(term, known.shipped, context.restored && context.is_first_start, {}),
      beat_(first_beat_of(term)),
      complete_at_(std::chrono::steady_clock::now() - std::chrono::milliseconds{known.lag_ms}),
      thread_([this](const std::stop_token& stop) { run(stop); }) {
  // nop
}

void shipping_lead::run(const std::stop_token& stop) {
  stop_ = stop;
  std::stop_callback ends_requests{stop, [this] { kept_.stop(); }};
  dir_.backlog->raise_beat(beat_);
  for (status begun; !(begun = begin()).ok();) {
    report(begun);
    is_starting_ = false;
    if (!pause_for(limits::shipment_every, stop))
      return;
  }
  report({}); // The answers set the clock.
  metronome beats{*dir_.backlog, clock_, term_};
  for (uint64_t seen = 0;;) {
    auto moments = beats.wait(seen, stop);
    if (moments.empty())
      return;
    if (seen = moments.back().beat; !is_due(seen))
      continue;
    beat_ = seen;
    auto has_tried_enough = moments.size() >= limits::backup_attempts;
    auto done = ship(std::move(moments));
    beats.forget_up_to(shipper_.state().beat);
    report(done);
    if (done.code != ec::retry || has_tried_enough)
      is_starting_ = false;
  }
}

status shipping_lead::prepare(std::shared_ptr<backup_target>& target, shipping_inputs& inputs) {
  using namespace std::chrono;
  auto by = dir_.standing();
  if (!by)
    return {ec::retry, "this node has not joined its cluster yet"};
  auto known = dir_.operations();
  inputs = {claim_in(target_, *by, context_.note_of(*by)),
            dir_.format,
            read_hex(context_.local.data_dir / "service.token").value_or(""),
            newest_backup_in(known),
            known.verify_failure.time,
            duration_cast<microseconds>(steady_clock::now().time_since_epoch()),
            context_.local.options};
  return kept_.open(context_.place_of(target_), target);
}

status shipping_lead::begin() {
  std::shared_ptr<backup_target> target;
  shipping_inputs inputs;
  uint64_t last_beat = 0;
  auto done = context_.check(target_);
  if (done.ok())
    done = prepare(target, inputs);
  if (done.ok())
    done = shipper_.begin(*target, inputs, last_beat);
  if (done.ok())
    dir_.backlog->raise_beat(last_beat);
  return done;
}

bool shipping_lead::is_due(uint64_t beat) const {
  auto is_in_a_hurry = !is_failing_ && dir_.backlog->bytes() > limits::backlog_hurries_from;
  return is_starting_ || dir_.draining || dir_.peers.any_drains() || is_in_a_hurry
         || std::chrono::seconds{beat - beat_} >= limits::shipment_every;
}

status shipping_lead::ship(std::vector<beat_moment> moments) {
  auto began = std::chrono::steady_clock::now();
  auto is_first = shipper_.state().beat == beat_of_restored_state;
  std::shared_ptr<backup_target> target;
  shipping_inputs inputs;
  auto done = prepare(target, inputs);
  if (done.ok())
    done = shipper_.ship(*target, *this, inputs, std::move(moments));
  if (shipper_.state().beat == beat_ && (has_gap_ || is_first))
    log::info("event=shipping-begins target={}", target_);
  if (done.ok() && shipper_.is_anchored())
    complete_at_ = began;
  return done;
}

status shipping_lead::cut(uint64_t beat, shipping_cut& out) {
  while (dir_.backlog->is_writing_before(beat))
    if (!pause_for(limits::shipment_looks_every, stop_))
      return {ec::stopping, {}};
  node_parts parts;
  auto asked = ask(verb::cut, {}, parts);
  auto& shipped = shipper_.state().positions;
  busy_.clear();
  for (auto& [node, part] : parts) {
    if (part.share.positions.size() != shard_count)
      continue;
    out.has_gap = out.has_gap || part.has_gap;
    out.until = std::max(out.until, part.time);
    auto is_busy = false;
    for (size_t i = 0; i < shard_count; ++i)
      if (part.shards[i]) {
        out.positions[i] = part.share.positions[i];
        is_busy = is_busy || out.has_gap || out.positions[i] != shipped[i];
      }
    if (is_busy)
      busy_.push_back(node);
  }
  has_gap_ = out.has_gap;
  if (dir_.backlog->beat() >= first_beat_of(term_ + 1))
    return {ec::stopping, {}};
  auto covered = check_cover(parts, "has no leader that answers");
  return covered.ok() || asked.ok() ? covered : asked; // A node that refuses may lead nothing.
}

status shipping_lead::upload(shipment& out) {
  while (!busy_.empty()) {
    node_parts parts;
    if (auto asked = ask(verb::ship, busy_, parts); !asked.ok())
      return asked;
    for (auto& [node, part] : parts)
      if (part.ended) {
        std::ranges::move(part.share.pieces, std::back_inserter(out.pieces));
        std::ranges::move(part.share.files, std::back_inserter(out.files));
        std::erase(busy_, node);
      }
    if (!busy_.empty() && !pause_for(limits::shipment_looks_every, stop_))
      return {ec::stopping, {}};
  }
  return {};
}

/// The nodes must know the first shipment of a chain before a backup is asked for.
void shipping_lead::report(const status& done) {
  end_if_fenced(done, context_.local.data_dir, target_);
  if (done.code == ec::stopping)
    return;
  if (!done.ok() && !is_failing_)
    log::warn("event=shipping-failed text={}", done.text);
  if (done.ok() && is_failing_)
    log::info("event=shipping-resumed");
  is_failing_ = !done.ok();
  auto [looked_at, wants_backup_since] = shipper_.backup_request();
  failure_ = done.ok() && wants_backup_since != 0
               ? "the shipped changes can be restored once the next backup is made"
               : done.text;
  node_parts unused;
  (void)ask(verb::report, {}, unused); // A node that misses it gets the next one.
  wants_backup_since_ = wants_backup_since;
  looked_at_ = looked_at;
}

status shipping_lead::ask(verb what, const std::vector<node_id>& nodes, node_parts& out) {
  auto plan = dir_.operations().schedule;
  plan.target = target_;
  auto state = shipper_.state();
  state.failure = failure_;
  state.lag_ms = static_cast<uint64_t>((std::chrono::steady_clock::now() - complete_at_)
                                       / std::chrono::milliseconds{1});
  return ask_round(ask_, nodes, {what, beat_, plan, context_.name_of_key(), state}, clock_, out);
}

} // namespace parley
