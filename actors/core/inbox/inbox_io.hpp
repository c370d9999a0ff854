#pragma once

#include "actors/core/base/on_demand.hpp"
#include "actors/core/inbox/inbox_state.hpp"
#include "actors/core/writer/writer_io.hpp"

namespace parley::core {

/// Adds what only a user's inbox asks for: rows of its conversations, and the hasher.
class inbox_io : public writer_io {
public:
  inbox_io(inbox_state& state, writer_id writer) : writer_io(state, writer), state_(state) {}

  /// A partial load of rows of the user's conversations. Shards that do not answer become absent.
  void load_partial(std::vector<query> queries, bool latest, std::function<void(const rows&)> then);

  /// Returns true if a later partial load has read the latest rows of the inbox's own shard. A
  /// majority has then confirmed this node's term, or else the node knows that it does not lead.
  bool has_confirmed_leader_since(uint64_t token) const noexcept {
    return confirming_token_ > token;
  }

  /// Something has happened to the user, perhaps `in` a conversation. For each webhook that wants
  /// to know, the event becomes a row of what is written next.
  void tell_webhooks(event_type type, facts what, conversation_id in = {});

  /// As in writer_io, but the record has the account's tenant, and the name of a service.
  [[nodiscard]] effect audited(const waiting_request& x, effect change); // NOLINT(*-shadowing-*)
  [[nodiscard]] effect audited(const command& x, effect change);         // NOLINT(*-shadowing-*)

  /// Hashes a password, or compares it with `hash`.
  void hash(std::string password, std::string hash, std::function<void(const hashed&)> then);

  /// Checks whether a JSON Web Token belongs to the user of that name.
  void check_jwt(std::string token, std::string name, std::function<void(const hashed&)> then);

  using writer_io::take;
  void take(const hashed& x);

  void fail(ec code) {
    refuse_all(code);
    hashes_->clear();
  }

  size_t hashes() const noexcept {
    return hashes_->size();
  }

  bool idle() const noexcept {
    return is_quiet() && hashes_->empty();
  }

private:
  record::audit about_account(record::audit x) const;

  inbox_state& state_;
  uint64_t confirming_token_ = 0;
  on_demand<std::map<uint64_t, std::function<void(const hashed&)>>> hashes_;
};

} // namespace parley::core
