#pragma once

#include "schema/record.hpp"
#include "tests/simulation/patient_client.hpp"
#include "tests/simulation/scene.hpp"

#include <deque>
#include <random>

namespace parley::simulation {

/// An app's backend, its customer and its support. They are users of their own. Whatever breaks:
///
/// - Two API keys that create the room of an order get one room, without an owner.
/// - Support reads its stay, and while it is a member also all that the room shares.
/// - An imported conversation has the messages and reactions of its batches once, with their times.
/// - No device is pushed an imported message, the list has its unread count, and the next one
/// comes.
class shop {
public:
  /// Their accounts. The token of the one device of each is its name.
  static std::vector<record::account> accounts();

  /// Each of these cases must occur in a run of many lives.
  static constexpr std::array tallied{"shared",         "not shared",     "removed",
                                      "imported rooms", "imported chats", "imported unread"};

  shop(server& node, uint64_t seed);

  void look_after();

  bool is_done() const noexcept {
    return running_ == 0;
  }

  /// When nothing breaks any more, and all is done: reads what has become of it.
  void look_back();

  std::string broken_promises(tally& counted);

private:
  /// One request after the other. Each step makes one, and calls next() when it has the answer.
  using script = std::deque<std::function<void()>>;

  struct line {
    std::string sender;
    std::string text;
    time_us time = 0;
    bool has_reaction = false;
    seq_t seq = 0;
  };

  uint64_t below(uint64_t end);
  void begin(script& steps);
  void next(script& steps);

  /// Adds a step whose request must not be refused.
  void add(
    script& steps, patient_client& by, std::function<wire::client_body()> make,
    patient_client::heard then = [](const wire::server_body&) {});

  void plan_order();
  void plan_import();
  void import_from(seq_t start);
  void judge_order(const wire::history_page& all);
  void judge_import(const wire::history_page& all);

  std::mt19937_64 dice_;
  patient_client backend_;
  patient_client rival_;
  patient_client importer_;
  patient_client customer_;
  patient_client support_;
  script order_steps_;
  script rival_steps_;
  script import_steps_;
  size_t running_ = 0;

  conversation_id order_;
  conversation_id rivals_order_;
  uint64_t written_ = 0;
  std::vector<seq_t> owed_; ///< The seqs that support may read.

  bool imports_chat_ = false;
  std::vector<line> lines_;
  size_t unread_ = 0; ///< The last ones of these, for the customer.
  seq_t end_ = 0;     ///< Behind them.
  conversation_id imported_;

  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
