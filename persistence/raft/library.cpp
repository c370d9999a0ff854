#include "persistence/raft/library.hpp"

#include "persistence/raft/library_types.hpp"

#include <algorithm>
#include <new>

namespace parley::raft {

struct library::instance : ::raft {};

struct library::event : raft_event {
  explicit event(raft_event_type what) : raft_event{} {
    type = what;
  }
};

namespace {

void post_for_library(const raft_message& x, term_t term, const guards& on, outlet& out) {
  node_id to{x.server_id};
  if (x.type == RAFT_APPEND_ENTRIES_RESULT) {
    auto& y = x.append_entries_result;
    out.post(to, y.term, append_entries_result{y.rejected, y.last_log_index});
  } else if (x.type == RAFT_REQUEST_VOTE) {
    auto& y = x.request_vote;
    out.post(to, y.term,
             request_vote{y.last_log_index, y.last_log_term, y.pre_vote, y.disrupt_leader});
  } else if (x.type == RAFT_REQUEST_VOTE_RESULT) {
    auto& y = x.request_vote_result;
    out.post(to, on.refuse_with_real_term ? std::max<term_t>(y.term, term) : y.term, // G7
             request_vote_result{y.vote_granted, y.pre_vote});
  }
}

} // namespace

library::library(const group_options& options, const moment& now, outlet& out)
    : options_(options), now_(now), out_(out), raft_(std::make_unique<instance>()) {
  auto self = options.self;
  if (raft_init(raft_.get(), nullptr, nullptr, self.value, address_of(self).c_str()) != 0)
    throw std::bad_alloc{};
  raft_->tracer = nullptr; // The default one formats every step, in a buffer that threads share.
  raft_seed(raft_.get(), static_cast<unsigned>(options.seed));
  renew_timeout();
  raft_set_pre_vote(raft_.get(), true);
}

library::~library() {
  raft_close(raft_.get(), nullptr);
}

library::accepted library::step(event& x) {
  x.time = static_cast<raft_time>(now_.count());
  raft_update update{};
  if (auto error = raft_step(raft_.get(), &x, &update)) {
    out_.fail(std::string{"the replica stopped: "} + raft_strerror(error));
    return {};
  }
  if (hard_state now{raft_current_term(raft_.get()), {raft_voted_for(raft_.get())}};
      now != state_) {
    state_ = now;
    out_.write(save_state{now});
    out_.hold_letters();
  }
  for (unsigned i = 0; i < update.messages.n; ++i)
    post_for_library(update.messages.batch[i], term(), options_.guards, out_);
  accepted result;
  if ((update.flags & RAFT_UPDATE_ENTRIES) != 0) {
    result.entries_from = update.entries.index;
    raft_free(update.entries.batch[0].batch);
  }
  if ((update.flags & RAFT_UPDATE_SNAPSHOT) != 0) {
    result.snapshot = true;
    raft_configuration_close(&update.snapshot.metadata.configuration);
  }
  return result;
}

// -- events -------------------------------------------------------------------------------

void library::start(const persisted& found) {
  state_ = found.state;
  started_with_entries_ = !found.entries.empty();
  library_types types{options_};
  auto mark = types.of(found.snapshot.value_or(snapshot_mark{}));
  auto count = static_cast<unsigned>(found.entries.size());
  auto entries = static_cast<raft_entry*>(raft_calloc(count + 1, sizeof(raft_entry)));
  if (entries == nullptr)
    throw std::bad_alloc{};
  for (unsigned i = 0; i < count; ++i)
    entries[i] = types.of(found.entries[i], nullptr);
  event what{RAFT_START};
  what.start = {
    term(), state_.voted_for.value, found.snapshot ? &mark : nullptr, mark.index + 1, entries,
    count};
  step(what);
  if (out_.is_open()) // A start that fails frees them.
    raft_free(entries);
}

library::accepted library::receive(const message& x) {
  library_types types{options_};
  auto letter = types.of(x);
  event what{RAFT_RECEIVE};
  what.receive = {&letter};
  return step(what);
}

void library::tick() {
  event what{RAFT_TIMEOUT};
  step(what);
}

void library::time_out() {
  raft_set_election_timeout(raft_.get(), 1);
  tick();
  renew_timeout();
}

void library::renew_timeout() {
  raft_set_election_timeout(raft_.get(), static_cast<unsigned>(options_.election.count()));
}

void library::submit(const log_entry& x) {
  library_types types{options_};
  auto entry = types.of(x, new_batch());
  event what{RAFT_SUBMIT};
  what.submit = {&entry, 1};
  step(what);
}

void library::catch_up(node_id x) {
  event what{RAFT_CATCH_UP};
  what.catch_up = {x.value};
  step(what);
}

void library::stored(index_t index) {
  if (index == 1 && started_with_entries_)
    return;
  event what{RAFT_PERSISTED_ENTRIES};
  what.persisted_entries = {index};
  step(what);
}

void library::committed(index_t index, const configuration& x) {
  event what{RAFT_CONFIGURATION};
  what.configuration = {index, library_types{options_}.of(x)};
  step(what);
}

void library::marked(const snapshot_mark& x) {
  event what{RAFT_SNAPSHOT};
  what.snapshot = {library_types{options_}.of(x), 0};
  step(what);
}

void library::installed(const snapshot_mark& x) {
  event what{RAFT_PERSISTED_SNAPSHOT};
  what.persisted_snapshot = {library_types{options_}.of(x), 0, true};
  step(what);
}

// -- state --------------------------------------------------------------------------------

bool library::is_leader() const {
  return raft_state(raft_.get()) == RAFT_LEADER;
}

bool library::is_candidate() const {
  return raft_state(raft_.get()) == RAFT_CANDIDATE;
}

node_id library::leader() const {
  raft_id result = 0;
  const char* address = nullptr;
  raft_leader(raft_.get(), &result, &address);
  return {result};
}

index_t library::commit_index() const {
  return raft_commit_index(raft_.get());
}

index_t library::last_index() const {
  return raft_last_index(raft_.get());
}

index_t library::matched(node_id x) const {
  raft_index result = 0;
  return raft_match_index(raft_.get(), x.value, &result) == 0 ? result : 0;
}

library::catch_up_state library::catch_up_of(node_id x) const {
  int result = RAFT_CATCH_UP_NONE;
  (void)raft_catch_up(raft_.get(), x.value, &result);
  if (result == RAFT_CATCH_UP_RUNNING)
    return catch_up_state::running;
  return result == RAFT_CATCH_UP_FINISHED ? catch_up_state::done : catch_up_state::failed;
}

} // namespace parley::raft
