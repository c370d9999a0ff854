#pragma once

#include "actors/core/settings/rights_changes.hpp"
#include "actors/core/settings/settings_row.hpp"
#include "actors/core/writer/writer_io.hpp"

#include <functional>

namespace parley::core {

/// Reads and writes the shard's row of the cluster's settings.
class settings_commands {
public:
  settings_commands(writer_state& state, writer_io& io)
      : state_(state), io_(io), settings_(shard_of(state.id)) {
    // nop
  }

  void load(const std::vector<row>& found);

  template <class Change>
    requires requires(settings_row y, Change x, effect z) { y.decide(x, time_us{}, z); }
  void execute(const command& order, const Change& x) {
    effect change;
    auto result = settings_.decide(x, state_.now.wall, change);
    commit_change(order, std::move(change), std::move(result));
  }

  void execute(const command& order, const change_operations& x);

  /// A backend changes a room type or a profile of rights.
  template <class Change>
    requires requires(Change x, rights_settings y) { core::apply(x, y); }
  void decide(const waiting_request& x, const Change& body) {
    change_rights(x, [&body](rights_settings& y) { return core::apply(body, y); });
  }

  void decide(const waiting_request& x, const wire::ask_rights& body);
  void decide(const waiting_request& x, const wire::delete_room_type& body);
  void decide(const waiting_request& x, const wire::put_settings& body);
  void decide(const waiting_request& x, const wire::ask_settings& body);
  void decide(const waiting_request& x, const wire::put_app_words& body);
  void decide(const waiting_request& x, const wire::ask_app_words& body);

  /// Takes the order `end_issuer`.
  void take(const job_news& x);

  void execute(uint64_t ticket, const show_webhooks& x);
  void execute(uint64_t ticket, const show_push& x);
  void execute(uint64_t ticket, const show_setup& x);
  void execute(uint64_t ticket, const copy_webhooks& x);

  /// Calls `then` once the keeper's settings say whether this webhook exists. A copy that is older
  /// than the webhook cannot say that, so shard 0 is asked; if that fails, `then` gets `retry`.
  void when_known(webhook_id id, std::function<void(ec)> then);

private:
  void change_rights(const waiting_request& x, const std::function<ec(rights_settings&)>& apply);
  void announce(const settings_ptr& kept);
  void commit_change(const command& order, effect change, outcome result);
  void commit(uint64_t ticket, effect change, outcome result);

  writer_state& state_;
  writer_io& io_;
  settings_row settings_;
};

} // namespace parley::core
