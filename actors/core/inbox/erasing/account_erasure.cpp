#include "actors/core/inbox/erasing/account_erasure.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/file_pages.hpp"
#include "actors/core/inbox/list/list_store.hpp"
#include "actors/core/jobs/orders.hpp"
#include "actors/core/jobs/steps.hpp"
#include "schema/limits/jobs.hpp"
#include "schema/limits/operators.hpp"
#include "schema/tenants.hpp"

#include <utility>

namespace parley::core {

account_erasure::account_erasure(inbox_state& state, inbox_io& io, writer_jobs& jobs,
                                 account_closing& closing, owned_files& files,
                                 known_devices::disconnect disconnect)
    : state_(state), io_(io), jobs_(jobs), closing_(closing), files_(files),
      disconnect_(std::move(disconnect)),
      purge_(jobs.runner, record::job_order::verb::account_purged,
             {[this] { return receipt(); },
              [this](const record::erasure& x, effect& to) { put_receipt(x, to); }}) {}

// -- the receipt ------------------------------------------------------------------------------

void account_erasure::when_known(std::function<void()> then) {
  if (state_.account || has_read_receipt_)
    return then();
  io_.load({query::of_row(keys::erasure_receipt(state_.id))},
           [this, then = std::move(then)](const rows& found) {
             if (!std::exchange(has_read_receipt_, true))
               for (auto& x : found.results[0])
                 own_receipt_ =
                   record::decode<record::erasure>(x.value.bytes()).value_or(own_receipt_);
             then();
           });
}

record::erasure& account_erasure::receipt() {
  return state_.account ? state_.account->erasure : own_receipt_;
}

void account_erasure::put_receipt(const record::erasure& x, effect& to) {
  receipt() = x;
  if (state_.account)
    to.put(keys::account(state_.id), record::encode(*state_.account));
  else
    to.put(keys::erasure_receipt(state_.id), record::encode(x));
}

/// The inbox has already compared the tenant of an account.
bool account_erasure::exists_for(const origin& asker) const {
  return state_.account
         || (own_receipt_.requested != 0 && own_receipt_.tenant == tenant_tag(asker.tenant));
}

void account_erasure::decide(const waiting_request& x, const wire::get_erasure&) {
  when_known([this, x] {
    if (!exists_for(*x.from))
      return io_.refuse(x, ec::unknown_user);
    if (receipt().requested == 0)
      return io_.refuse(x, {ec::not_found, "nobody has asked to erase this user"});
    io_.answer_from_memory(x, shown_erasure(receipt()));
  });
}

void account_erasure::decide(const waiting_request& x, const wire::get_user_deletion&) {
  when_known([this, x] {
    if (!exists_for(*x.from))
      return io_.refuse(x, ec::unknown_user);
    if (state_.is_open())
      return io_.refuse(x, {ec::not_found, "nobody has asked to delete this user"});
    io_.commit_for(
      x, {}, [this, x] { show_deletion(x, keys::outbox(same_bits<conversation_id>(state_.id))); });
  });
}

/// The outbox tells whether the closing has ended, also of one that release 0.5.0 has begun.
void account_erasure::show_deletion(const waiting_request& x, const key_range& outbox) {
  io_.load({{outbox, limits::job_outbox_rows}}, [this, x, outbox](const rows& found) {
    auto& page = found.results[0];
    auto is_deleting = std::ranges::any_of(page, [](const row& y) {
      auto order = record::decode<record::outbox>(y.value.bytes()).value_or(record::outbox{});
      return order.closing || (order.wipe.forget && !order.wiped.empty());
    });
    if (!is_deleting && page.size() == limits::job_outbox_rows)
      return show_deletion(x, behind(page, outbox));
    auto shown = receipt();
    shown.deletion = state_.account ? state_.account->closed : shown.requested;
    auto job = is_deleting ? record::job_kind::close_account : record::job_kind::erase;
    io_.answer_from_memory(x, shown_deletion(shown, is_deleting, jobs_.runner.waits_for(job)));
  });
}

// -- the request ------------------------------------------------------------------------------

void account_erasure::decide(const waiting_request& x, const wire::erase_account&) {
  when_known([this, x] {
    if (!exists_for(*x.from))
      return io_.refuse(x, ec::unknown_user);
    if (state_.account && state_.account->role == record::role::service)
      return io_.refuse(x, forbidden("this is the account of a service",
                                     "an operator can close it with parleyctl"));
    request([this, &x](effect change, const std::function<void()>& then) {
      io_.commit_for(x, io_.audited(x, std::move(change)), [this, x, then] {
        io_.answer(x, shown_erasure(receipt()));
        then();
      });
    });
  });
}

void account_erasure::execute(uint64_t ticket, const repeat_erasure&) {
  request([this, ticket](effect change, const std::function<void()>& then) {
    io_.commit(std::move(change), [this, ticket, then] {
      state_.out->outcomes.push_back({ticket, ec::none});
      then();
    });
  });
}

/// Any shard may once have had a copy of the user's name, so all are marked for the purge.
void account_erasure::request(const std::function<void(effect, std::function<void()>)>& write) {
  if (is_pending(receipt()) || is_releasing())
    return write({}, [] {});
  auto begin = [this, &write](effect change) {
    purge_.request(state_.now.wall, change);
    state_.mark_for_purge(change);
    auto tell = put_outbox(state_,
                           {{.wipe = all_traces_of(state_.id), .holders = all_shard_keepers()},
                            order_for(state_.id, record::job_order::verb::erase_account)},
                           change);
    write(std::move(change), [this, tell] {
      tell();
      disconnect_(state_.devices_online(), ec::revoked);
    });
  };
  state_.is_open() ? closing_.close(begin) : begin({});
}

// -- the job ----------------------------------------------------------------------------------

void account_erasure::take(const job_news& x) {
  when_known([this, x] {
    auto is_result = x.what.what == record::job_order::verb::account_purged;
    if (is_result)
      purge_.take(x.what);
    jobs_.runner.start(make_job(), is_result ? outbox_confirmed{} : x.confirms);
  });
}

job account_erasure::make_job() {
  auto result = purge_.make_job(
    {await_outbox("wait for the closing"), delete_chats(), wait_for_events()}, {release_files()});
  result.of = in_hex(state_.id);
  result.tenant = state_.tenant();
  return result;
}

/// The closing has noted the conversations that may be direct chats.
job_step account_erasure::delete_chats() const {
  auto order_page = [id = state_.id](job_host& host, const std::vector<row>& page) {
    record::wipe what{.by = std::string{service_name}, .users = {id}, .ends_chat = true};
    for (auto& order : wipes_in(conversations_in(page), what))
      host.order(std::move(order));
    for (auto& x : page)
      host.changes().erase(x.key);
  };
  return for_each_page("delete chats without a person", keys::closed_chats(state_.id), order_page);
}

/// Otherwise its own `user.deleted` would end each erasure as `retained` at first.
job_step account_erasure::wait_for_events() {
  auto run = [this](step_input in) {
    std::chrono::microseconds waited{state_.now.wall - receipt().requested};
    return in.found[0].empty() || waited >= limits::erasure_waits_for_events
             ? progress::next_step()
             : progress::wait_for("the delivery of an event");
  };
  return {"let webhooks catch up", run, [id = state_.id](const record::job&) {
            return std::vector<query>{{keys::person_events(id), 1}};
          }};
}

/// Stops at the first page that has files which nothing names: the next purge deletes those.
job_step account_erasure::release_files() {
  auto run = [this](step_input in) {
    if (is_releasing())
      return progress::busy();
    file_page page{state_.id, in.cursor.after, in.found};
    if (std::exchange(release_, release::none) == release::none && !page.files.empty()) {
      release_ = release::running;
      auto add_to_receipt = [this](const std::vector<std::string>& hashes, effect& change) {
        auto next = receipt();
        next.files.insert(next.files.end(), hashes.begin(), hashes.end());
        put_receipt(next, change);
      };
      files_.release_at_once(page.files, add_to_receipt, [this] { release_ = release::done; });
      return progress::busy();
    }
    in.cursor.done += page.files.size();
    if (!page.next || !receipt().files.empty())
      return progress::next_step();
    in.cursor.after = page.next->bytes();
    return progress::again();
  };
  return {"release files", run,
          [id = state_.id](const record::job& at) { return file_page::queries(id, at.after); }};
}

} // namespace parley::core
