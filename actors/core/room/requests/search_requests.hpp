#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/posting_list.hpp"
#include "actors/core/room/timeline/presenter.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "schema/words/search_terms.hpp"

#include <set>
#include <vector>

namespace parley::core {

/// Full-text search. Reads the rows of the terms (search_index.hpp), keeps what stands in all of
/// them, and looks whether that is what was meant: a message may have changed since, and different
/// terms may have the same number.
class search_requests {
public:
  search_requests(room_state& room, room_log& log, lookups& reads);

  void decide(const waiting_request& x, const wire::search& body);
  void decide(const waiting_request& x, const wire::list_files& body);

private:
  struct hits {
    std::vector<seq_t> seqs; ///< Newest first.
    seq_t next = 0;          ///< Before this one there may be more; 0: that was all.
  };

  /// One request. With a filter it takes several rounds to fill its page.
  struct page {
    waiting_request asked;
    search_query words;
    user_id sender;
    wire::file_filter files;
    size_t wanted; ///< The hits for which it still has room.
    unsigned rounds = 0;
    size_t bytes = 0;
    std::vector<frame> records{};
    std::set<seq_t, std::greater<>> recent{}; ///< This round's hits in the term lists.

    bool has_filter() const noexcept {
      return sender || files != wire::file_filter::none;
    }

    bool passes_filters(const wire::message& x) const;
  };

  using page_ptr = std::shared_ptr<page>;

  void begin(const waiting_request& x, const wire::search& body, search_query words);
  void find(const page_ptr& x, seq_t before);
  void find_words(const page_ptr& x, seq_t before);
  void find_files(const page_ptr& x, seq_t before);
  void scan(const page_ptr& x, seq_t before);
  void make_sure(const page_ptr& x, common_postings what);
  void look_at(const page_ptr& x, hits what);
  void take_found(const page_ptr& x, const hits& what, const std::vector<row>& shown);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  presenter presenter_;
};

} // namespace parley::core
