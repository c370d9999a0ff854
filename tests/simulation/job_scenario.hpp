#pragma once

#include "tests/simulation/node/simulated_node.hpp"
#include "tests/simulation/request_script.hpp"

#include <list>

namespace parley::simulation {

/// A deployment that is upgraded from disk format 9, and then runs each kind of job. Its deletions
/// and erasures all happen on a full disk. Whatever interrupts them:
///
/// - Each receipt reaches `erased`, and from then on no row has a text of its subject.
/// - The other users keep their messages, and a search finds those from before it was turned on.
/// - No cursor and no order is left.
class job_scenario {
public:
  /// `after_event` is called whenever the node has done something.
  job_scenario(uint64_t seed, std::function<void(simulated_node&)> after_event);

  /// Returns the broken promises.
  std::string run();

private:
  struct tenant {
    std::string name;
    patient_client backend;
    std::vector<std::string> names{};
    std::list<patient_client> users{};
    conversation_id kept_room{};
    conversation_id deleted_room{};

    request_script::sender by_backend();
    request_script::sender by_user(size_t index);

    /// A text that only this tenant has.
    std::string text(std::string_view what) const;
  };

  void upgrade_to(uint16_t format);
  void fill_first_format();
  void fill(tenant& x);
  void add_messages(tenant& x, const conversation_id& room, size_t user, std::string_view what);
  void run_jobs_that_need_space();
  void erase_by_operator();
  void erase_by_backend();
  void await_erasure(request_script::sender by, request_script::request receipt, std::string text);
  void check_what_is_left();
  void run_script();
  void await(const std::string& what, const std::function<bool()>& done);
  bool has_row_with(const std::string& text) const;
  bool has_row_of_kind(char kind) const;

  simulated_node node_;
  std::function<void(simulated_node&)> after_event_;
  patient_client vendor_;
  patient_client veteran_; ///< A user of no tenant, who has a room of format 9.
  tenant kept_;
  tenant erased_;
  request_script script_;
  request_script::sender by_vendor_ = [this]() -> patient_client& { return vendor_; };
  uint64_t counter_ = 0;
};

} // namespace parley::simulation
