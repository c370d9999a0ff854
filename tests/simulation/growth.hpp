#pragma once

#include "tests/simulation/device.hpp"
#include "tests/simulation/scene.hpp"
#include "tools/client/growing_reader.hpp"
#include "tools/client/growing_writer.hpp"

#include <map>
#include <optional>
#include <random>

namespace parley::simulation {

/// Devices write messages in pieces, with the rules of the client library. They finish them, give
/// up, fall silent, or die. Beside all other promises of the life in which they do so:
///
/// - A message is stored at most once. A finished one has the whole text, where its writer was
///   told.
/// - An interrupted one has a beginning of what was written. It is stored, with all pieces that
///   were acknowledged, unless a life of its room was lost or its writer may have lost the right.
/// - Readers only ever see beginnings of what was written.
/// - What was written while a user was surely out, or surely had the writer blocked, reaches none
///   of that user's devices until that may have changed.
/// - When all has healed, each device of a member has all that is still growing, whenever it came.
///   In the end no device shows anything.
class growth {
public:
  growth(const server& clock, checker::checker& judge, std::vector<device*> devices, uint64_t seed);

  /// Begins a message, to `other` or in a room, or ends one somehow.
  void act(device& one, const std::string& other);

  /// Writers go on, and readers forget.
  void look_after();

  /// From now on nothing is appended.
  void calm_down() noexcept {
    calm_ = true;
  }

  /// Empty if all members have all that grows.
  std::string who_lacks_something() const;

  /// Judges who lacks something; then all writers end, in some way.
  void end_all();

  /// After that: whether no room has anything that grows.
  bool is_over() const;

  /// When everything has healed.
  std::string broken_promises(tally& counted);

private:
  /// What the clients know of whether a user may read a conversation.
  struct gate {
    std::optional<bool> out{};
    unsigned opening = 0; ///< Requests that may let the user in, without an outcome.
    uint64_t openings = 0;
    bool was_tried = false; ///< Somebody has asked to shut it.
  };

  struct message {
    device* by = nullptr;
    conversation_id in;
    std::string peer;
    std::string planned;
    size_t written = 0;
    std::optional<client::growing_writer> writer{};
    bool finished = false;
    client::steady_time asleep_until{};
    size_t acknowledged = 0;
    uint64_t rooms_lost = 0; ///< When the piece left that was acknowledged last.
    seq_t told = 0;          ///< Where its writer was told that it stands.
    bool conflict = false;
    seq_t seq = 0;
    std::optional<std::string> stored{};
    bool interrupted = false;

    /// From which byte on it is kept from a user, while the gate has so many openings.
    std::map<std::pair<user_id, uint64_t>, size_t> withheld{};
  };

  struct reading {
    client::growing_reader reader;
    std::map<uint64_t, std::string> shown; ///< By counter.
    bool was_online = false;
  };

  void begin(device& one, const std::string& other);
  void end(message& x, uint64_t how);
  void append(message& x);
  void send(uint64_t counter, message& x);
  void answered(uint64_t counter, const wire::server_body& body, uint64_t lost_before);

  on_answer asks(const device& one, const wire::client_body& what);
  on_answer opens(conversation_id in, const std::vector<std::string_view>& names);
  on_answer shuts(conversation_id in, std::string_view name);
  bool was_tried(conversation_id in, const std::string& user) const;

  void take(device& one, const wire::piece& x);
  void take(device& one, const wire::message& x);
  void judge(const message& x, tally& counted);
  client::steady_time now() const;

  const server& clock_;
  checker::checker& judge_;
  std::vector<device*> devices_;
  std::mt19937_64 dice_;
  std::map<uint64_t, message> messages_; ///< By counter.
  std::map<device_id, reading> readers_;
  std::map<std::pair<conversation_id, user_id>, gate> gates_;
  client::steady_time last_piece_{};
  bool calm_ = false;
  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
