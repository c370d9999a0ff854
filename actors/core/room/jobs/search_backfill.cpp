#include "actors/core/room/jobs/search_backfill.hpp"

#include "actors/core/room/timeline/search_index.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <span>

namespace parley::core {

namespace {

/// One version of a message.
struct unindexed_text {
  seq_t seq = 0;
  bool is_edit = false;

  /// The last one is the probe: it is written last, so an index that has it has all of them.
  std::vector<uint64_t> terms;
};

/// With prefixes, the probe is a term that an index of whole words lacks, if there is one.
std::vector<uint64_t> terms_with_probe(std::string_view text, bool prefixes) {
  auto result = numbers_of_terms(text, prefixes);
  if (prefixes) {
    auto words = numbers_of_terms(text, false);
    std::ranges::sort(words);
    std::ranges::partition(result, [&](auto x) { return std::ranges::binary_search(words, x); });
  }
  return result;
}

/// Runs the job's one step. No request is decided between its two reads and its write.
class search_backfill : public std::enable_shared_from_this<search_backfill> {
public:
  search_backfill(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads), level_(room.rules.backfill_level()) {}

  std::vector<query> next_page(const record::job& cursor) {
    missing_.reset(); // The job may have waited, and given up its turn.
    auto from = std::max(cursor.seq, room_.first());
    if (from > room_.head)
      return {};
    return {{keys::messages(room_.id, from, room_.head), limits::page_rows, limits::page_bytes}};
  }

  progress run(step_input in) {
    if (room_.rules.backfill_level() != level_)
      return progress::finished();
    if (in.found.empty() || in.found[0].empty())
      return finish();
    auto& page = in.found[0];
    if (!missing_ && !find_missing(page))
      return progress::busy();
    auto texts = *std::exchange(missing_, std::nullopt);
    for (auto& text : texts)
      put_postings(text);
    in.cursor.seq = keys::seq_at_end(page.back().key.bytes()) + 1;
    in.cursor.done += page.size();
    return in.cursor.seq > room_.head ? finish() : progress::again();
  }

private:
  static constexpr size_t probes_per_text = 3;

  std::vector<unindexed_text> texts_of(const std::vector<row>& page) const {
    std::vector<unindexed_text> result;
    for (auto& row : page)
      if (auto stored = wire::decode_server(row.value)) {
        auto& message = std::get<wire::message>(stored->body);
        auto edit = std::get_if<wire::revision>(&message.body);
        auto seq = edit != nullptr ? edit->target : message.seq;
        auto terms =
          terms_with_probe(searched_text(message), level_ == record::search_level::prefixes);
        if (!terms.empty() && room_.keeps(seq))
          result.push_back({seq, edit != nullptr, std::move(terms)});
      }
    return result;
  }

  /// Returns false if it has begun a read.
  bool find_missing(const std::vector<row>& page) {
    auto texts = texts_of(page);
    if (texts.empty()) {
      missing_.emplace();
      return true;
    }
    std::vector<query> probes;
    for (auto& x : texts) {
      probes.push_back({keys::with_prefix(keys::posting(room_.id, x.terms.back(), x.seq))});
      probes.push_back({term_rows::bitmap_with(room_.id, x.terms.back(), x.seq), 1});
      probes.push_back({keys::with_prefix(term_rows::list_key(room_.id, x.seq))});
    }
    reads_.load(std::move(probes), [self = shared_from_this(), texts](const rows& found) {
      auto& missing = self->missing_.emplace();
      for (size_t i = 0; i < texts.size(); ++i)
        if (!is_indexed(texts[i], std::span{found.results}.subspan(i * probes_per_text)))
          missing.push_back(texts[i]);
    });
    return false;
  }

  /// An edit shares its rows with the other versions, so a probe says nothing about it.
  static bool is_indexed(const unindexed_text& x, std::span<const std::vector<row>> found) {
    auto has_bit = [&x](const row& bitmap) {
      return (term_rows::bits_in(bitmap) & term_rows::bit_of(x.seq)) != 0;
    };
    auto has_probe = [&x](const row& list) {
      return std::ranges::count(term_rows::terms_in(list), x.terms.back()) != 0;
    };
    return !x.is_edit
           && (!found[0].empty() || std::ranges::any_of(found[1], has_bit)
               || std::ranges::any_of(found[2], has_probe));
  }

  void put_postings(const unindexed_text& x) {
    for (auto term : x.terms) {
      log_.rows().put(keys::posting(room_.id, term, x.seq), record::encode(record::counter{1}));
      log_.flush_if_complete();
    }
  }

  progress finish() {
    room_.conversation->indexed = level_;
    log_.put_conversation();
    return progress::finished();
  }

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  record::search_level level_;
  std::optional<std::vector<unindexed_text>> missing_; ///< Of the current page, once it is probed.
};

} // namespace

/// Each level has a cursor of its own.
job index_search(room_state& room, room_log& log, lookups& reads) {
  auto state = std::make_shared<search_backfill>(room, log, reads);
  return {.kind = record::job_kind::index_search,
          .number = static_cast<uint64_t>(room.rules.backfill_level()),
          .steps = {{"index the messages", [state](step_input in) { return state->run(in); },
                     [state](const record::job& at) { return state->next_page(at); }}}};
}

} // namespace parley::core
