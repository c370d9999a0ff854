#include "actors/core/inbox/erasing/erasing.hpp"

#include "actors/core/inbox/list/list_store.hpp"
#include "actors/core/jobs/orders.hpp"
#include "actors/core/jobs/steps.hpp"
#include "schema/avatar.hpp"
#include "schema/identity.hpp"

#include <memory>
#include <set>

namespace parley::core {

void note_unlisted(inbox_state& state, conversation_id id, effect& change) {
  if (!state.is_open())
    return;
  change.put(keys::unlisted(state.id, id), record::encode(record::counter{1}));
  ++state.notes_added;
}

/// The notes are read after the list, so nothing that drops out of it is missed. After a restart a
/// conversation that is in both gets the order twice.
std::vector<job_step> order_wipes(user_id user, const record::wipe& what) {
  auto ordered = std::make_shared<std::set<conversation_id>>();
  auto order_page = [what, ordered](job_host& host, const std::vector<row>& page) {
    auto ids = conversations_in(page);
    std::erase_if(ids, [&ordered](conversation_id id) { return !ordered->insert(id).second; });
    for (auto& order : wipes_in(ids, what))
      host.order(std::move(order));
  };
  return {for_each_page("order wipes in the list", keys::mailboxes(user), order_page),
          for_each_page("order wipes elsewhere", keys::unlisted(user), order_page),
          {"count them", [ordered](step_input in) {
             in.cursor.done = ordered->size();
             return progress::next_step();
           }}};
}

job erasing::job_for(uint64_t number, const record::wipe& what) const {
  return {.kind = record::job_kind::order_wipes,
          .number = number,
          .of = in_hex(state_.id),
          .tenant = std::string{state_.tenant()},
          .uses_reserve = true,
          .steps = order_wipes(state_.id, what)};
}

/// The operator repeats the command after a restart.
void erasing::execute(const command& order, const erase_user& x) {
  auto ticket = order.ticket;
  auto begin = [this, ticket, what = all_words_of(state_.id, x.since)] {
    wipe_greetings(what);
    auto answer = [this, ticket](step_input in) {
      state_.mark_for_purge(in.host.changes());
      jobs_.when_durable([this, ticket, count = in.cursor.done] {
        state_.out->outcomes.push_back(
          {ticket, ec::none, state_.with_tenant({{"conversations", count}})});
      });
      return progress::next_step();
    };
    auto ordering = job_for(ticket, what);
    ordering.resumes = false;
    ordering.steps.push_back({"answer the operator", answer});
    jobs_.runner.start(std::move(ordering));
  };
  if (x.since == 0) {
    state_.account->profile = {};
    state_.account->data.clear();
  }
  io_.commit(io_.audited(order, state_.account_row()), [this, begin, is_all = x.since == 0] {
    is_all ? contacts_.forget_remarks(begin) : contacts_.when_known(begin);
  });
}

/// Format 9 has no notes of them, and their conversations do not know who has asked whom.
void erasing::wipe_greetings(record::wipe what) {
  std::vector<record::outbox> rows;
  contacts_.any([&](const record::contact& x) {
    if (x.state == wire::contact_state::asking && !x.greeting.empty()) {
      what.addressee = x.user;
      rows.push_back(wipes_in({direct_conversation(state_.id, x.user)}, what).front());
    }
    return false;
  });
  post(state_, io_, std::move(rows));
}

/// All conversations are searched: a message may name the file that this inbox has not heard of.
void erasing::on(const wipe_order& x) {
  if (state_.failed())
    return; // Orders are repeated.
  state_.use();
  if (x.what->file.empty())
    return erase_title(x);
  auto what = *x.what;
  what.users = {state_.id};
  auto picture = state_.account ? avatar_file(state_.account->profile.avatar) : std::nullopt;
  if (picture && picture->hash_bytes() == what.file) {
    state_.account->profile.set_avatar({}, false);
    auto change = state_.account_row();
    state_.mark_for_purge(change);
    io_.commit(std::move(change), [] {});
  }
  jobs_.runner.start(job_for(x.confirms.version, what), x.confirms);
}

void erasing::erase_title(const wipe_order& x) {
  effect change;
  auto id = x.confirms.conversation;
  auto at = state_.list.find(id);
  if (state_.is_open() && at != state_.list.end() && at->second.box.left != 0) {
    at->second.box.title = deleted_name;
    state_.put_mailbox(change, id);
    state_.mark_for_purge(change);
  }
  io_.commit(std::move(change),
             [this, id, done = x.confirms] { state_.out->tell_relay(shard_of(id), done); });
}

} // namespace parley::core
