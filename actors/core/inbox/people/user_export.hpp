#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <memory>

namespace parley::core {

/// Shows a backend all that is stored about the user, a page at a time. It reads rows, also those
/// of conversations in other shards, so it works for a locked user and changes nothing. A page says
/// where the next one begins, so any node can go on after any failure.
///
///   account --> reports --> contacts --> files --> each listed conversation --> each unlisted one
///
/// A conversation is the user's rows in it, its records, and in a room its log and its bans.
class user_export {
public:
  user_export(inbox_state& state, inbox_io& io) : state_(state), io_(io) {}

  void decide(const waiting_request& x, const wire::export_user& body);

private:
  struct page;
  using page_ptr = std::shared_ptr<page>;

  void read(const page_ptr& x, std::vector<query> queries,
            void (user_export::*then)(const page_ptr&, const rows&));
  void when_audited(const waiting_request& x, std::function<void()> then);
  void send_file(const waiting_request& x, const wire::export_user& body);
  void go_on(const page_ptr& x);
  void take_account(const page_ptr& x, const rows& found);
  void take_reports(const page_ptr& x, const rows& found);
  void take_cases(const page_ptr& x, const rows& found);
  void take_contacts(const page_ptr& x, const rows& found);
  void take_files(const page_ptr& x, const rows& found);
  void take_entry(const page_ptr& x, const rows& found);
  void take_conversation(const page_ptr& x, const rows& found);
  void read_on(const page_ptr& x);
  void go_on_within(const page_ptr& x);
  void take_entries(const page_ptr& x, const rows& found);
  void read_records(const page_ptr& x, seq_t last);
  void take_records(const page_ptr& x, const rows& found);
  void take_log(const page_ptr& x, const rows& found);
  void take_bans(const page_ptr& x, const rows& found);
  void answer(const page& x);

  inbox_state& state_;
  inbox_io& io_;
};

} // namespace parley::core
