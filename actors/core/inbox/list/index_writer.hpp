#pragma once

#include "actors/core/inbox/list/list_store.hpp"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace parley::core {

/// Makes all changes of the index of a list. It reads the totals for a batch of conversations, and
/// writes each conversation atomically with its entries, the totals and the account.
class index_writer {
public:
  /// Is called just before the change, and returns false to cancel it. It may add rows.
  using check = std::function<bool(list_entry&, effect&)>;

  index_writer(inbox_state& state, inbox_io& io, list_store& store)
      : state_(state), io_(io), store_(store) {
    // nop
  }

  /// Erases an old index, and begins one in which all conversations are active.
  void create();

  /// Enters an active conversation in the index, and drops it from memory.
  void add(conversation_id id, check may);

  /// Takes an active conversation out of the list, with its cursors.
  void remove(conversation_id id, check may, std::function<void()> then = [] {});

  /// To be called after each step.
  void go_on() {
    if (work_)
      resume();
  }

  bool idle() const noexcept {
    return !work_ && !is_creating_;
  }

private:
  struct change {
    conversation_id id;
    check may;
    std::function<void()> removed{}; ///< Only a removal has it.
  };

  struct work {
    fifo<change> queue;
    std::vector<change> batch;
    std::map<uint64_t, record::list_totals> totals; ///< By scope.
    std::set<uint64_t> unwritten;
  };

  void enqueue(change x);
  void resume();
  void read_totals();
  void write_batch();
  void put_rest(conversation_id id, list_entry& x, effect& to);
  void put_removal(conversation_id id, list_entry& x, effect& to);
  void replace(conversation_id id, const record::rest* before, const record::rest* now, effect& to);
  void drop(conversation_id id);
  void commit(effect what);

  inbox_state& state_;
  inbox_io& io_;
  list_store& store_;
  std::unique_ptr<work> work_;
  bool is_creating_ = false;
};

} // namespace parley::core
