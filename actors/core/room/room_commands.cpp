#include "actors/core/base/handlers.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/moderation/recall_targets.hpp"
#include "actors/core/room/room.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/rooms.hpp"

#include <algorithm>
#include <array>

// What operators ask of a room.

namespace parley::core {

namespace {

std::string_view name_of(wire::conversation_kind x) {
  constexpr std::array<std::string_view, 3> names{"direct", "room", "live room"};
  auto at = static_cast<size_t>(x);
  return at < names.size() ? names[at] : "unknown";
}

std::string_view kind_of(const wire::message& x) {
  return std::holds_alternative<wire::content>(x.body)    ? "content"
         : std::holds_alternative<wire::revision>(x.body) ? "change of another"
                                                          : "event";
}

/// Names, up to limits::named_to_operators of them, and how many there are.
class name_list {
public:
  void add(const std::string& name) {
    if (++count_ <= limits::named_to_operators)
      names_.push_back({"user", name});
  }

  fact called(std::string_view what) const {
    return {what, fact::list{count_}, names_};
  }

private:
  size_t count_ = 0;
  facts names_;
};

} // namespace

size_t room::footprint() const noexcept {
  constexpr size_t node = 48; // Of a tree or table, besides what is in it.
  return sizeof(*this) + (rare_ ? sizeof(rare_parts) : 0)
         + state_.members.members().size() * (sizeof(record::member) + node)
         + online_.size() * sizeof(user_id)
         + results_.senders().size()
             * (sizeof(exactly_once::sender) + node + 64 * sizeof(record::client_id))
         + subjects_.size() * (sizeof(record::revised) + node)
         + growing_messages() * limits::text_bytes + backlog_.size() * sizeof(waiting_request)
         + log_.in_flight() * sizeof(pending_append);
}

void room::on(const command& x) {
  if (!loaded_ && !failed()) {
    if (early_->commands.size() < limits::backlog)
      early_->commands.push_back(x);
    return;
  }
  auto& out = *state_.out;
  if (is_ending())
    return out.outcomes.push_back({x.ticket, rare().end.refusal()});
  auto verdicts = [this]() -> auto& { return rare().verdicts; };
  auto is_of_case = [&](const auto& what) { return executed_by(verdicts, x, what); };
  if (!failed() && x.what->visit(is_of_case))
    return;
  if (!state_.conversation)
    return out.outcomes.push_back({x.ticket, failed() ? state_.failure : ec::unknown_conversation});
  if (auto message = std::get_if<inspect_message>(&*x.what); message != nullptr && !failed())
    return show_message(x.ticket, *message);
  if (auto named = std::get_if<erase_messages>(&*x.what); named != nullptr && !failed()) {
    auto is_none = [this](seq_t seq) { return seq == 0 || seq > state_.committed_head; };
    if (named->seqs.empty() || std::ranges::any_of(named->seqs, is_none))
      return out.outcomes.push_back({x.ticket, ec::unknown_message});
    return reads_.look_up(named_records(state_.id, named->seqs), [this, x](const rows& found) {
      auto targets = targets_of(std::get<erase_messages>(*x.what).seqs, found);
      log_.use_reserve(true);
      auto code = targets.has_event ? ec::forbidden : execute(erase_messages{targets.seqs});
      facts shown;
      if (code == ec::none)
        log_.audit(x);
      if (code == ec::none && !state_.tenant.empty())
        shown.emplace_back("tenant", state_.tenant);
      log_.building().outcomes.push_back({x.ticket, code, std::move(shown)});
      log_.use_reserve(false);
    });
  }
  auto code = x.what->visit([this](const auto& what) {
    if constexpr (requires { this->execute(what); })
      return execute(what);
    return ec::unsupported;
  });
  if (code == ec::none)
    log_.audit(x);
  auto is_refused = code == ec::retry || (code != ec::none && failed());
  outcome result{x.ticket, code, is_refused ? facts{} : describe()}; // Facts hide a code.
  if (!log_.is_building())
    return out.outcomes.push_back(std::move(result));
  log_.building().outcomes.push_back(std::move(result));
  log_.flush();
}

ec room::execute(const inspect_state&) {
  return ec::none;
}

ec room::execute(const passivate&) {
  last_used_ = state_.now.steady - limits::room_idle;
  return ec::none;
}

/// In the timeline it is the service account that did it.
ec room::execute(const dissolve&) {
  if (failed())
    return state_.failure;
  if (state_.is_direct())
    return ec::forbidden;
  if (state_.conversation->dissolved)
    return ec::dissolved;
  if (state_.is_importing())
    return ec::retry;
  mark_dissolved(state_, log_);
  log_.put_conversation();
  log_.store(on_behalf_of(service_name), 0, wire::event{wire::event_kind::dissolved, {}});
  return ec::none;
}

ec room::execute(const erase_messages& x) {
  if (failed())
    return state_.failure;
  order_wipe(state_, log_, {.by = std::string{service_name}, .seqs = x.seqs});
  return ec::none;
}

/// The deletion goes on when this append is durable.
ec room::execute(const repeat_erasure&) {
  if (failed())
    return state_.failure;
  if (turn_ != turn::requests || reads_.hold_up())
    return ec::retry;
  log_.flush();
  rare().end.erase_for();
  return ec::none;
}

facts room::describe() const {
  auto idle_for = [this](auto since) { return state_.now.steady - since; };
  name_list online;
  for (auto user : online_)
    if (auto member = state_.members.find(user))
      online.add(member->name);
  facts senders;
  for (auto& [who, x] : results_.senders()) {
    auto member = state_.members.find(who.first);
    senders.push_back({"sender",
                       member == nullptr ? "-" : member->name,
                       {{"device", in_hex(who.second)},
                        {"last-id", x.ids.highest()},
                        {"idle", idle_for(x.last_used)}}});
  }
  fact::list remembered{senders.size()};
  auto& now = *state_.conversation;
  facts result{{"kind", name_of(now.kind)},
               {"title", now.title},
               {"dissolved", now.dissolved},
               {"created", fact::moment{now.created}},
               {"first", state_.first()},
               {"head", state_.head},
               {"durable-head", state_.committed_head},
               {"members", state_.members.size()},
               online.called("online"),
               {"waiting-requests", backlog_.size()},
               {"appends-on-their-way", log_.in_flight()},
               {"reads-on-their-way", reads_.size()},
               {"receipts-not-written", cursors_.size()},
               {"idle", idle_for(last_used_)},
               {"failure", parley::name_of(state_.failure)},
               {"senders-remembered", remembered, std::move(senders)}};
  if (!now.type.empty())
    result.insert(result.begin() + 2, {"type", now.type});
  if (!state_.tenant.empty())
    result.insert(result.begin() + 2, {"tenant", state_.tenant});
  return result;
}

void room::show_message(uint64_t ticket, const inspect_message& which) {
  auto seq = which.seq != 0 ? which.seq : results_.find(which.device, which.counter);
  reads_.look_up({{keys::messages(state_.id, seq, seq)}}, [this, ticket, seq](const rows& found) {
    outcome result{ticket, ec::unknown_message};
    for (auto& row : found.results[0]) {
      auto stored = wire::decode_server(row.value);
      auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
      if (message == nullptr || message->seq != seq)
        continue;
      name_list has;
      name_list lacks;
      name_list read;
      for (auto& [user, member] : state_.members.members()) {
        if (!state_.is_for(user, seq))
          continue;
        (member.truly.delivered >= seq ? has : lacks).add(member.name);
        if (member.truly.read >= seq)
          read.add(member.name);
      }
      result.code = ec::none;
      result.facts = {{"seq", seq},
                      {"stored", fact::moment{message->time}},
                      {"sender", message->sender_name},
                      {"device", in_hex(message->device)},
                      {"client-id", message->counter},
                      {"kind", kind_of(*message)},
                      {"size", fact::bytes{row.value.size_bytes()}},
                      has.called("received-by"),
                      lacks.called("not-received-by"),
                      read.called("read-by")};
      facts hashes;
      for (auto& file : files_in(*message))
        hashes.push_back({"sha256", to_hex(file.hash_bytes())});
      if (hashes.size() == 1)
        result.facts.push_back(hashes.front());
      else if (!hashes.empty())
        result.facts.push_back({"files", fact::list{hashes.size()}, hashes});
    }
    state_.out->outcomes.push_back(std::move(result));
  });
}

} // namespace parley::core
