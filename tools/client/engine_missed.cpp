#include "tools/client/engine.hpp"

#include "tools/client/sends.hpp"

#include <algorithm>
#include <utility>

// A login by password or JSON Web Token starts at the end of each conversation that it does not
// name, so the client reads from history what came while it was logged out. Its places hold for one
// incarnation of one deployment only (docs/build/clients.md, R12 to R14).

namespace parley::client {

namespace {

/// After the conversations could not be listed.
constexpr auto listing_pause = std::chrono::seconds{1};

} // namespace

/// An older node that names no deployment counts as the same one. One that names no incarnation
/// counts as the original, whose bytes are zero. Returns whether the places have become void.
bool engine::meet_deployment(std::string_view deployment, std::string_view incarnation) {
  if (incarnation.find_first_not_of('\0') == std::string_view::npos)
    incarnation = {};
  if (deployment.empty() || (deployment == deployment_ && incarnation == incarnation_))
    return false;
  auto is_restored = deployment == deployment_;
  incarnation_ = incarnation;
  if (std::exchange(deployment_, deployment).empty())
    return false;
  if (is_restored && first_login_ != 0)
    behind_ = doubts_token_ = true;
  account_created_ = 0;
  forget_seqs();
  return true;
}

/// Returns whether the account was deleted and created again. An older node names no time.
bool engine::meet_account(time_us created) {
  if (created == 0)
    return false;
  auto before = std::exchange(account_created_, created);
  if (before == 0 || before == created)
    return false;
  behind_ = true;
  forget_seqs();
  return true;
}

void engine::forget_seqs() {
  std::erase_if(requests_, [](const waiting_request& x) { return x.how.internal; });
  for (auto& [id, c] : conversations_) {
    c->in = {};
    c->begins_late = false;
    c->peer = c->with; // The chat may not exist there.
    c->out.unseal();   // A reader that got these bytes before would take them for a replay.
  }
}

/// The refusals are collected first, because the application may send from its handlers.
void engine::report_reset() {
  std::vector<std::pair<conversation*, uint64_t>> stale;
  for (auto& [id, c] : conversations_)
    for (auto& x : c->out.messages())
      if (names_seq(x))
        stale.emplace_back(c.get(), x.counter);
  auto why = wire::make_error(ec::unknown_message,
                              "the node was restored, so the seq may name another message");
  for (auto [c, counter] : stale)
    refuse_send(*c, counter, why);
  app_.on_reset();
}

/// At each login, before its token is kept: a catch-up that lost its connection goes on.
void engine::catch_up(time_us now) {
  if (first_login_ == 0)
    first_login_ = now;
  else if (token_.empty())
    behind_ = true;
  if (behind_)
    list_missed({});
  for (auto& [id, c] : conversations_)
    if (c->in.is_behind())
      read_missing(*c, received_at_);
}

void engine::list_missed(conversation_id after) {
  ask(
    wire::list_conversations{after, static_cast<uint32_t>(limits::page_rows)},
    [this, after](const wire::server_body& body) { missed_listed(after, body); }, true);
}

void engine::missed_listed(conversation_id after, const wire::server_body& body) {
  if (auto error = std::get_if<wire::error>(&body)) {
    if (error->retryable)
      return later(listing_pause, [this, after, link = std::weak_ptr{link_}] {
        if (link_ && link.lock() == link_)
          list_missed(after);
      });
    behind_ = false;
    return app_.on_error(*error);
  }
  auto page = std::get_if<wire::conversations_page>(&body);
  if (page == nullptr)
    return lose("no list of conversations");
  std::vector<conversation_id> sealed;
  for (auto& row : page->conversations)
    note(row, sealed);
  keys_.saw_sealed(sealed);
  for (auto& row : page->conversations)
    if (row.active >= first_login_ || held(row.id) != 0)
      missed_up_to(conversation_of(row.id),
                   row.last_seq == 0 ? row.head : std::min(row.head, row.last_seq));
  if (page->more && !page->conversations.empty())
    return list_missed(page->conversations.back().id);
  behind_ = false;
}

void engine::missed_up_to(conversation& c, seq_t head) {
  if (!c.in.has_begun()) {
    c.begins_late = true;
    c.in.begins_at(1, received_at_);
  }
  c.in.reaches(head, received_at_);
  deliver_waiting(c);
  read_missing(c, received_at_);
}

} // namespace parley::client
