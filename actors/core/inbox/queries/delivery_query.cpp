#include "actors/core/inbox/queries/delivery_query.hpp"

#include "actors/core/inbox/push/alert_rules.hpp"
#include "actors/core/timeline/visibility.hpp"

#include <algorithm>
#include <array>

namespace parley::core {

namespace {

fact fact_of_step(std::string_view name, const wire::delivery_step& x) {
  constexpr std::array<std::string_view, 4> states{"no", "yes", "pending", "unknown"};
  return {
    "step",
    name,
    {{"state", states.at(static_cast<size_t>(x.state))}, {"rule", x.rule}, {"reason", x.reason}}};
}

wire::delivery_step stored_step(const wire::message& x) {
  using enum wire::delivery_state;
  auto gone = std::get_if<wire::tombstone>(&x.body);
  if (gone == nullptr)
    return {yes};
  if (gone->expired)
    return {yes, "expired", "the message has disappeared at its time"};
  return {yes, "recalled", "the message was recalled or erased"};
}

wire::delivery_report at_every_step(wire::delivery_step x) {
  return {x, x, x, x};
}

} // namespace

void delivery_query::decide(const waiting_request& x, const wire::ask_delivery& body) const {
  run({body.conversation, body.seq}, x.from->tenant,
      [&io = io_, x](ec code, const wire::delivery_report& found) {
        if (code == ec::none)
          io.answer_from_memory(x, found);
        else
          io.refuse(x, code);
      });
}

void delivery_query::execute(uint64_t ticket, const explain_delivery& x) const {
  state_.use();
  run(x, std::nullopt, [&state = state_, ticket](ec code, const wire::delivery_report& found) {
    if (code != ec::none)
      return state.out->outcomes.push_back({ticket, code});
    facts steps{fact_of_step("stored", found.stored), fact_of_step("delivered", found.delivered),
                fact_of_step("read", found.read), fact_of_step("pushed", found.pushed)};
    state.out->outcomes.push_back({ticket, code, {{"steps", fact::list{steps.size()}, steps}}});
  });
}

void delivery_query::run(explain_delivery which, std::optional<std::string> tenant,
                         taker then) const {
  if (state_.failed() || !state_.is_open())
    return then(state_.failed() ? state_.failure : ec::unknown_user, {});
  auto listed = state_.list.find(which.conversation);
  auto seq = std::min<seq_t>(which.seq, UINT64_MAX - 1);
  auto take = [self = *this, seq, tenant = std::move(tenant),
               then = std::move(then)](const rows& found) {
    if (found.code != ec::none)
      return then(found.code, {});
    conversation_excerpt seen{found};
    if (!seen.room || seen.room->created == 0 || (tenant && seen.room->tenant != *tenant))
      return then(ec::unknown_conversation, {});
    then(ec::none, self.report(seen, seq));
  };
  io_.load_elsewhere(conversation_excerpt::queries(which.conversation, state_.id,
                                                   listed != state_.list.end() ? listed->second.box
                                                                               : record::mailbox{},
                                                   {.uncounted = true}, {.seq = seq, .own = seq}),
                     std::move(take), true);
}

wire::delivery_report delivery_query::report(const conversation_excerpt& seen, seq_t seq) const {
  using enum wire::delivery_state;
  if (seen.room->kind == wire::conversation_kind::live)
    return at_every_step({unknown, "live_room", "a live room keeps no record of its messages"});
  if (seq != 0 && seq < seen.first)
    return at_every_step({unknown, "retention", "retention has deleted the message"});
  auto message = seen.find(seq);
  if (message == nullptr)
    return at_every_step(
      {no, "not_stored",
       "the conversation has no such message; a send that was refused gets no seq"});
  if (auto why = why_not_for_user(seen, *message))
    return {stored_step(*message), *why, *why, *why};
  return {stored_step(*message), delivered(seen, *message), read(seen, *message),
          pushes_.explain(seen, *message)};
}

std::optional<wire::delivery_step>
delivery_query::why_not_for_user(const conversation_excerpt& seen, const wire::message& x) const {
  using enum wire::delivery_state;
  auto& member = seen.member;
  auto is_for_user = member && is_in_stay(*member, x.seq);
  if (!is_for_user && (!member || seen.room->kind != wire::conversation_kind::direct))
    return {{no, "not_member", "the user was no member when the message was written"}};
  if (!is_for_user && member->waits_from != 0 && member->waits_from <= x.seq
      && !people_.has_blocked(x.sender))
    return {{pending, "privacy", "the user's privacy settings hold back this sender's messages"}};
  if (!is_for_user)
    return {{no, "blocked", "the user had blocked the sender when the message was written"}};
  auto listed = state_.list.find(x.conversation);
  if (listed == state_.list.end())
    return {{seen.is_member ? pending : unknown, "not_listed",
             "the conversation is not in the user's list"}};
  if (x.seq <= listed->second.box.imported)
    return {{unknown, "imported", "the message was imported, and devices find it in the history"}};
  if (x.seq < listed->second.box.joined) // A new stay moves the cursors to its start.
    return {{unknown, "earlier_stay", "the user has left and come back since"}};
  return std::nullopt;
}

wire::delivery_step delivery_query::delivered(const conversation_excerpt& seen,
                                              const wire::message& x) const {
  using enum wire::delivery_state;
  auto& listed = state_.list.at(x.conversation);
  if (x.sender == state_.id
      || x.seq <= std::max({listed.delivered, listed.box.read_seq, seen.member->truly.delivered}))
    return {yes};
  if (listed.box.left != 0) // The room takes no receipts of former members.
    return {unknown, "left", "the user has left the conversation since"};
  if (state_.is_deactivated())
    return {pending, "deactivated", "the account is deactivated"};
  if (state_.is_locked())
    return {pending, "locked", "the account is locked"};
  if (state_.tenant_policy.why_closed() != ec::none)
    return {pending, "suspended", "the user's tenant is suspended"};
  if (state_.devices.empty())
    return {pending, "offline", "no device of the user is connected"};
  return {pending, "unacknowledged", "a device is connected, but has not acknowledged the message"};
}

wire::delivery_step delivery_query::read(const conversation_excerpt& seen,
                                         const wire::message& x) const {
  using enum wire::delivery_state;
  auto& box = state_.list.at(x.conversation).box;
  auto cursor = std::max(box.read_seq, seen.read);
  if (auto content = std::get_if<wire::content>(&x.body); content != nullptr && x.apart) {
    auto thread = seen.followed.find(content->thread());
    if (thread == seen.followed.end())
      return {unknown, "thread", "it stands only in a thread, which the user does not follow"};
    cursor = thread->second;
  }
  auto state = x.seq <= cursor || x.sender == state_.id ? yes : no;
  if (people_.has_blocked(x.sender))
    return {state, "blocked", "the user has blocked the sender"};
  return {state};
}

} // namespace parley::core
