#include "actors/core/inbox/people/finder.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/people/found_rows.hpp"
#include "actors/core/inbox/queries/room_browser.hpp"
#include "actors/core/inbox/tenants/seen_accounts.hpp"
#include "actors/core/mail/people_of_page.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"
#include "schema/rows/public_account.hpp"
#include "schema/tenants.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <span>
#include <tuple>

namespace parley::core {

namespace {

constexpr rate search_rate{limits::directory_search_every, limits::directory_searches};

query row_of_entry(user_id x) {
  return query::of_row(keys::account(x));
}

query row_of_entry(conversation_id x) {
  return query::of_row(keys::conversation(x));
}

/// The users or rooms that a search compares with their rows.
struct candidates {
  std::vector<query> queries{};
  bool incomplete = false; ///< Others may match as well.
};

/// How the entries of the words of a search speak for one user or room.
struct ranking {
  unsigned words = 0;       ///< A bit for each word that has an entry.
  size_t rarest = SIZE_MAX; ///< The number of entries of the rarest of these.
  int whole = 0;            ///< How many of them are whole words of the name.

  /// The best one is the least.
  auto rank() const {
    return std::tuple{-std::popcount(words), rarest, -whole};
  }
};

/// Ranks the entries of each word in all shards, which were read up to `most` a shard. A missing
/// entry excludes nobody, because only the first words of a name have one.
template <class Id>
candidates best_of(const rows& entries, std::string_view directory,
                   const std::vector<std::string>& words, size_t most) {
  std::map<Id, ranking> all;
  unsigned uncut = 0; // A bit for each word whose entries were all read.
  for (size_t i = 0; i < words.size(); ++i) {
    auto shards = std::span{entries.results}.subspan(i * shard_count, shard_count);
    if (std::ranges::all_of(shards, [most](auto& shard) { return shard.size() < most; }))
      uncut |= 1U << i;
    size_t count = 0;
    for (auto& shard : shards)
      count += shard.size();
    for (auto& shard : shards)
      for (auto& row : shard) {
        auto id = same_bits<Id>(keys::user_at_end(row.key.bytes()));
        auto& x = all[id];
        x.words |= 1U << i;
        x.rarest = std::min(x.rarest, count);
        x.whole += row.key == keys::directory_entry(directory, words[i], id) ? 1 : 0;
      }
  }
  std::vector<std::pair<Id, ranking>> ranked{all.begin(), all.end()};
  std::ranges::stable_sort(ranked, {}, [](const auto& x) { return x.second.rank(); });
  candidates result{.incomplete = uncut == 0};
  for (auto& [id, x] : ranked)
    if (result.queries.size() < limits::directory_candidates)
      result.queries.push_back(row_of_entry(id));
    else if ((x.words & uncut) == uncut)
      result.incomplete = true;
  return result;
}

bool has_beginnings(std::string_view text, const std::vector<std::string>& beginnings) {
  auto words = plain_words(text);
  std::ranges::move(unspaced_endings(text), std::back_inserter(words));
  return std::ranges::all_of(beginnings, [&words](const std::string& beginning) {
    return std::ranges::any_of(words, [&beginning](auto& x) { return x.starts_with(beginning); });
  });
}

size_t letters_in(std::string_view utf8) {
  return static_cast<size_t>(
    std::ranges::count_if(utf8, [](char x) { return (x & 0xc0) != 0x80; }));
}

/// In a script without spaces one letter may be a whole name.
bool is_long_enough(const std::string& word) {
  return letters_in(word) >= limits::directory_prefix_letters || !unspaced_endings(word).empty();
}

} // namespace

void refuse_probing(const waiting_request& x, inbox_io& io) {
  constexpr std::chrono::milliseconds wait = limits::name_miss_every;
  io.answer(x, x.from->confined ? wire::make_error(ec::forbidden, reaches_no_strangers)
                                : wire::error{ec::too_fast, too_many_misses, true, wait.count()});
}

void finder::read(const waiting_request& x, std::vector<query> queries,
                  std::function<void(const rows&)> then) {
  if (queries.empty())
    return then({});
  io_.load_elsewhere(std::move(queries), [this, x, then = std::move(then)](const rows& found) {
    if (found.code == ec::none)
      then(found);
    else
      io_.answer(x, wire::make_error(ec::retry));
  });
}

void finder::decide(const waiting_request& x, const wire::ask_people& body) {
  if (x.what.probing)
    return refuse_probing(x, io_);
  std::vector<query> queries;
  queries.reserve(body.names.size());
  auto* device = x.from->profiles ? state_.device_of(x.from->session) : nullptr;
  for (auto name : body.names) {
    auto user = user_of(*normalize_name(name));
    queries.push_back(row_of_entry(user));
    if (device != nullptr) // Also if the read misses a new account, as a replica's may.
      device->profiles.add(user);
  }
  auto with_data = wire::has_extra(body.with, wire::with_data);
  auto show = [this, x, with_data](const rows& found) {
    if (found.code != ec::none)
      return io_.answer(x, wire::make_error(ec::retry));
    auto accounts = decode_found<user_id>(found, record::decode_public_account);
    auto page = page_of(accounts, *x.from, with_data);
    io_.answer(x, std::move(page));
    auto is_absent = [&found](auto name) {
      return found.absent != 0 && is_in(found.absent, user_of(*normalize_name(name)));
    };
    auto absent = std::ranges::count_if(std::get<wire::ask_people>(x.what.body).names, is_absent);
    state_.out->parcel_for(x.from->session).misses +=
      static_cast<uint16_t>(std::ssize(found.results) - std::ssize(accounts) - absent);
  };
  read_seen(io_, *x.from, std::move(queries), false, show,
            wire::has_extra(body.with, people_of_page));
}

void finder::decide(const waiting_request& x, const wire::find_people& body) {
  search<user_id, record::account>(x, body);
}

void finder::decide(const waiting_request& x, const wire::find_rooms& body) {
  search<conversation_id, record::conversation>(x, body);
}

void finder::decide(const waiting_request& x, const wire::browse_rooms& body) {
  std::string directory{body.directory};
  if (auto wrong = choose_directory(*x.from, directory); wrong != ec::none)
    return io_.refuse(x, wrong);
  if (admits_search(x))
    browse_rooms(state_, io_, x, directory);
}

/// Every key costs the same read, and all that the user may not learn get the same refusal.
void finder::decide(const waiting_request& x, const wire::resolve& body) {
  auto id = parse_hex<conversation_id>(body.text).value_or(conversation_id{});
  auto answer = [this, x, id](const rows& found) {
    if (found.code != ec::none)
      return io_.answer(x, wire::make_error(ec::retry));
    auto is_known = false;
    for (auto& row : found.results[0])
      if (auto room = record::decode<record::conversation>(row.value.bytes()))
        is_known = lists_for(*x.from, *room);
    for (auto& row : found.results[1])
      if (auto member = record::decode<record::member>(row.value.bytes()))
        is_known = is_known || member->left == 0;
    if (is_known)
      io_.answer(x, wire::resolved{.room = id});
    else
      io_.answer(x, wire::make_error(ec::unknown_conversation));
  };
  io_.load_elsewhere(
    {query::of_row(keys::conversation(id)), query::of_row(keys::member(id, state_.id))}, answer,
    true);
}

bool finder::lists_for(const origin& who, const record::conversation& room) const {
  std::string directory;
  return !who.lacks(user_right::join_rooms) && choose_directory(who, directory) == ec::none
         && room.directory == directory && !listed_text(room).empty();
}

bool finder::admits_search(const waiting_request& x) {
  if (x.from->is_service() || searches_.take(search_rate, state_.now.steady))
    return true;
  constexpr std::chrono::milliseconds wait = limits::directory_search_every;
  io_.answer(x, wire::error{ec::too_fast, "too many searches", true, wait.count()});
  return false;
}

/// `directory` is the one that the request names, and becomes the one to search.
complaint finder::choose_directory(const origin& from, std::string& directory) const {
  if (from.is_service())
    return directory.empty() && from.tenant.empty()
             ? complaint{ec::malformed, "a service must specify 'directory'"}
             : ec::none;
  std::string own = state_.account ? state_.account->directory : "";
  if (own.empty() && from.tenant.empty())
    own = public_directory;
  if (own == public_directory && (!state_.strangers.directory || state_.is_confined()))
    return forbidden("this user has no directory",
                     "the app's backend can assign one, or the node can run with --directory");
  if (!directory.empty() && directory != own)
    return forbidden("a user can search only their own directory", "leave 'directory' out");
  directory = own;
  return ec::none;
}

/// Reads the entries of the first words, and compares the best hits with their current rows.
template <class Id, class Row>
void finder::search(const waiting_request& x, const wire::directory_search& body) {
  std::string directory{body.directory};
  if (auto wrong = choose_directory(*x.from, directory); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto words = plain_words(body.prefix);
  if (std::ranges::none_of(words, is_long_enough))
    return io_.refuse(x, {ec::bad_text, "'prefix' needs a word of at least "
                                          + std::to_string(limits::directory_prefix_letters)
                                          + " characters"});
  if (!admits_search(x))
    return;
  auto first = words;
  first.resize(std::min(first.size(), limits::directory_words));
  auto most = first.size() == 1 ? limits::directory_found : limits::directory_rows_compared;
  auto stored_as = directory_in(x.from->tenant, directory);
  std::vector<query> shards;
  for (auto& word : first)
    for (uint8_t i = 0; i < shard_count; ++i)
      shards.push_back({keys::directory_entries<Id>({i}, stored_as, word), most});
  auto show = [this, x, directory, words](const rows& found, bool incomplete) {
    auto hits = decode_found<Id, Row>(found);
    std::erase_if(hits, [&](const auto& y) {
      return y.second.directory != directory || y.second.tenant != x.from->tenant
             || !has_beginnings(listed_text(y.second), words);
    });
    incomplete = incomplete || hits.size() > limits::directory_found;
    hits.resize(std::min(hits.size(), limits::directory_found));
    std::ranges::sort(hits, {}, [](const auto& y) { return plain_words(listed_text(y.second)); });
    auto page = page_of(hits, *x.from);
    page.incomplete = incomplete;
    io_.answer(x, std::move(page));
  };
  read(x, std::move(shards), [this, x, show, stored_as, first, most](const rows& entries) {
    auto best = best_of<Id>(entries, stored_as, first, most);
    read(x, std::move(best.queries),
         [show, incomplete = best.incomplete](const rows& found) { show(found, incomplete); });
  });
}

} // namespace parley::core
