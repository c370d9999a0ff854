#include "actors/core/jobs/job_runner.hpp"

#include "actors/core/jobs/steps.hpp"
#include "schema/assertion.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/jobs.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

struct job_runner::running {
  job what;
  record::job cursor;
  std::vector<outbox_confirmed> orders{};
  size_t step = 0;
  bool is_loaded = false;
  bool has_row = false; ///< The cursor is on disk.
  unsigned unsaved = 0; ///< Runs since it was saved.
  bool is_over = false; ///< Finished or cancelled.
  bool is_reading = false;
  std::optional<rows> found{};
  bool is_outbox_empty = false;
  std::string outbox_after{}; ///< No row up to this key is awaited.
  key awaited{};              ///< The first outbox row that the last look has found.
  std::string waits_for{};
  bool is_expected = false;
  std::chrono::microseconds pause{};
  std::chrono::microseconds due_at{};

  size_t index_of(std::string_view name) const {
    return static_cast<size_t>(std::ranges::find(what.steps, name, &job_step::name)
                               - what.steps.begin());
  }
};

namespace {

std::string addressees_of(const record::outbox& x) {
  if (x.wiped.size() == 1)
    return "conversation " + in_hex(x.wiped.front());
  return x.wiped.empty() ? "orders to other shards" : "conversations";
}

} // namespace

// -- beginning and ending -------------------------------------------------------------------

void job_runner::start(job what, const outbox_confirmed& order) {
  if (join(what.kind, what.number, order))
    return;
  auto now = host_.now().wall;
  record::job cursor{.step = std::string{what.steps.at(0).name}, .begun = now, .progressed = now};
  auto& x = *jobs_.emplace_back(std::make_shared<running>(running{std::move(what), cursor}));
  if (order.version != 0)
    x.orders.push_back(order);
}

bool job_runner::join(record::job_kind kind, uint64_t number, const outbox_confirmed& order) {
  auto at = std::ranges::find_if(
    jobs_, [=](const running_ptr& x) { return x->what.kind == kind && x->what.number == number; });
  if (at == jobs_.end())
    return false;
  auto is_same = [&order](const outbox_confirmed& x) {
    return x.conversation == order.conversation && x.version == order.version;
  };
  if (order.version != 0 && std::ranges::none_of((*at)->orders, is_same))
    (*at)->orders.push_back(order);
  if (auto jobs = board())
    jobs->refresh(id_of(**at), host_.now().wall);
  return true;
}

void job_runner::cancel(record::job_kind kind, effect& change) {
  if (auto x = find(kind))
    remove(*x, false);
  if (host_.format() >= record::format_with_jobs)
    change.erase(cursor_key(kind, 0));
}

void job_runner::cancel_all() {
  while (!jobs_.empty())
    remove(*jobs_.back(), false);
}

void job_runner::remove(running& x, bool has_finished) {
  x.is_over = true;
  if (auto jobs = board())
    jobs->remove(id_of(x), has_finished);
  if (current_.get() == &x)
    current_.reset();
  std::erase_if(jobs_, [gone = &x](const running_ptr& y) { return y.get() == gone; });
}

// -- turns ----------------------------------------------------------------------------------

void job_runner::wake() noexcept {
  for (auto& x : jobs_)
    x->due_at = x->pause = {};
}

void job_runner::note_progress(record::job_kind kind) {
  if (auto x = find(kind)) {
    ++x->cursor.done;
    x->cursor.progressed = host_.now().wall;
  }
}

bool job_runner::is_due() const noexcept {
  auto now = host_.now().steady;
  return current_ || std::ranges::any_of(jobs_, [now](auto& x) { return x->due_at <= now; });
}

std::chrono::microseconds job_runner::deadline() const noexcept {
  auto result = never;
  for (auto& x : jobs_)
    if (x->due_at > host_.now().steady) // The others go on with the next read or append.
      result = std::min(result, x->due_at);
  return result;
}

bool job_runner::step() {
  if (!current_) {
    auto now = host_.now().steady;
    auto due = std::ranges::find_if(jobs_, [now](auto& x) { return x->due_at <= now; });
    if (due == jobs_.end())
      return true;
    current_ = *due;
    std::rotate(due, due + 1, jobs_.end());
  }
  auto x = current_; // The step may cancel it.
  if (x->is_reading || !host_.is_ready() || !load_cursor(x))
    return false;
  host_.begin_step(x->what.uses_reserve);
  auto result = run_step(x);
  auto is_busy = result.what == progress::kind::busy;
  std::vector<outbox_confirmed> confirms;
  if (!is_busy && !x->is_over) {
    current_.reset();
    apply(*x, result);
    if (x->is_over)
      confirms = std::move(x->orders);
  }
  host_.end_step(std::move(confirms));
  return !is_busy;
}

/// Begins the read unless its result is there.
bool job_runner::has_rows(const running_ptr& x, const std::function<std::vector<query>()>& queries,
                          bool of_other_shards) {
  if (x->found)
    return true;
  auto wanted = queries();
  if (wanted.empty()) {
    x->found.emplace();
    return true;
  }
  x->is_reading = true;
  host_.read(std::move(wanted), of_other_shards, [x](const rows& found) {
    x->is_reading = false;
    x->found = found;
  });
  return false;
}

/// A cursor with an unknown step is of another release, so the job begins again.
bool job_runner::load_cursor(const running_ptr& x) {
  if (x->is_loaded)
    return true;
  auto queries = [this, &x] {
    return keeps_cursor(*x) ? std::vector{query::of_row(cursor_key(x->what.kind, x->what.number))}
                            : std::vector<query>{};
  };
  if (!has_rows(x, queries))
    return false;
  auto found = *std::exchange(x->found, std::nullopt);
  x->has_row = !found.results.empty() && !found.results[0].empty();
  auto stored =
    x->has_row ? record::decode<record::job>(found.results[0][0].value.bytes()) : std::nullopt;
  if (stored && x->index_of(stored->step) < x->what.steps.size()) {
    x->step = x->index_of(stored->step);
    x->cursor = *std::move(stored);
  }
  x->is_loaded = true;
  report(*x);
  return true;
}

progress job_runner::run_step(const running_ptr& x) {
  if (!x->what.uses_reserve && host_.is_disk_full())
    return progress::wait_for("disk space");
  if (auto blocker = x->what.blocked_by ? x->what.blocked_by() : ""; !blocker.empty())
    return progress::wait_for(std::string{blocker});
  auto& step = x->what.steps[x->step];
  if (step.follows_outbox)
    if (auto waits = check_outbox(x))
      return *std::move(waits);
  auto queries = [&] { return step.reads ? step.reads(x->cursor) : std::vector<query>{}; };
  if (!has_rows(x, queries, step.reads_other_shards))
    return progress::busy();
  if (x->found->code != ec::none)
    return progress::wait_for("a shard that does not answer");
  return step.run({host_, x->cursor, x->found->results});
}

/// Returns nothing once no awaited row is left.
std::optional<progress> job_runner::check_outbox(const running_ptr& x) {
  auto queries = [this, &x] {
    auto all = keys::outbox(same_bits<conversation_id>(host_.owner()));
    return std::vector<query>{{rest_of(all, x->outbox_after), limits::job_outbox_rows}};
  };
  while (!x->is_outbox_empty) {
    if (!has_rows(x, queries))
      return progress::busy();
    auto page = std::move(std::exchange(x->found, std::nullopt)->results.at(0));
    for (auto& row : page)
      if (auto order = record::decode<record::outbox>(row.value.bytes());
          order && x->what.awaits(*order)) {
        if (auto before = std::exchange(x->awaited, row.key); before != key{} && before != row.key)
          x->cursor.progressed = host_.now().wall;
        return progress::wait_for(addressees_of(*order));
      }
    x->is_outbox_empty = page.size() < limits::job_outbox_rows;
    if (!x->is_outbox_empty)
      x->outbox_after = page.back().key.bytes();
  }
  return std::nullopt;
}

// -- what follows from a step ---------------------------------------------------------------

void job_runner::apply(running& x, const progress& result) {
  x.found.reset();
  x.is_outbox_empty = false;
  x.outbox_after.clear();
  switch (result.what) {
    case progress::kind::waiting:
      return pause(x, result);
    case progress::kind::next_step:
      return advance(x, x.step + 1);
    case progress::kind::go_to:
      PARLEY_ASSERT(x.index_of(result.text) < x.what.steps.size());
      return advance(x, x.index_of(result.text));
    case progress::kind::finished:
      return advance(x, x.what.steps.size());
    case progress::kind::again:
    case progress::kind::busy:
      return advance(x, x.step);
  }
}

void job_runner::advance(running& x, size_t step) {
  if (step == x.what.steps.size()) {
    if (x.has_row)
      host_.changes().erase(cursor_key(x.what.kind, x.what.number));
    return remove(x, true);
  }
  if (std::exchange(x.step, step) != step)
    x.cursor = {std::string{x.what.steps[step].name}, {}, 0, x.cursor.done, x.cursor.begun};
  x.cursor.progressed = host_.now().wall;
  x.waits_for.clear();
  x.is_expected = false;
  x.pause = {};
  x.awaited = {};
  if (++x.unsaved >= limits::job_unsaved_pages || host_.has_changes())
    save_cursor(x);
  report(x);
}

/// The cursor of a job that waits for long is saved, so that its age survives a restart.
void job_runner::pause(running& x, const progress& why) {
  x.waits_for = why.text;
  x.is_expected = why.is_expected;
  x.pause = std::clamp<std::chrono::microseconds>(x.pause + x.pause / 2, limits::job_first_pause,
                                                  limits::job_longest_pause);
  x.due_at = host_.now().steady + x.pause;
  auto may_write = x.what.uses_reserve || !host_.is_disk_full();
  if (x.pause == limits::job_longest_pause && (x.unsaved != 0 || !x.has_row) && may_write)
    save_cursor(x);
  report(x);
  std::chrono::microseconds waited{host_.now().wall - x.cursor.progressed};
  if (x.what.may_park && x.has_row && x.unsaved == 0 && waited >= limits::job_parked_after)
    std::erase_if(jobs_, [&x](const running_ptr& y) { return y.get() == &x; });
}

void job_runner::save_cursor(running& x) {
  x.unsaved = 0;
  if (!keeps_cursor(x))
    return;
  x.has_row = true;
  host_.changes().put(cursor_key(x.what.kind, x.what.number), record::encode(x.cursor));
}

// -- being looked at ------------------------------------------------------------------------

job_runner::running* job_runner::find(record::job_kind kind) const noexcept {
  auto at = std::ranges::find_if(jobs_, [kind](auto& x) { return x->what.kind == kind; });
  return at != jobs_.end() ? at->get() : nullptr;
}

bool job_runner::is_running(record::job_kind kind) const noexcept {
  return find(kind) != nullptr;
}

std::string_view job_runner::waits_for(record::job_kind kind) const noexcept {
  auto x = find(kind);
  return x != nullptr ? std::string_view{x->waits_for} : std::string_view{};
}

job_id job_runner::id_of(const running& x) const {
  return {x.what.kind, host_.owner(), x.what.number};
}

key job_runner::cursor_key(record::job_kind kind, uint64_t number) const {
  return keys::job(host_.owner(), static_cast<uint8_t>(kind), number);
}

/// An older node could finish the job, and would leave the row behind.
bool job_runner::keeps_cursor(const running& x) const {
  return x.what.resumes && host_.format() >= record::format_with_jobs;
}

job_board* job_runner::board() const {
  auto meters = host_.out().meters;
  return meters != nullptr ? &meters->jobs : nullptr;
}

void job_runner::report(const running& x) const {
  if (auto jobs = board())
    jobs->report(id_of(x), {x.what.of, x.what.tenant, x.cursor, x.waits_for, x.is_expected},
                 host_.now().wall);
}

} // namespace parley::core
