#include "actors/core/inbox/people/finder.hpp"

#include "actors/core/timeline/search_terms.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace parley::core {

namespace {

constexpr rate search_rate{limits::directory_search_every, limits::directory_searches};

template <class Id, class Row>
using found_rows = std::vector<std::pair<Id, Row>>;

/// Decodes the rows of queries for one row each. Their keys end with an id.
template <class Id, class Row>
found_rows<Id, Row> decode_found(const rows& found) {
  found_rows<Id, Row> result;
  for (auto& one : found.results)
    for (auto& row : one)
      if (auto x = record::decode<Row>(row.value.bytes()))
        result.emplace_back(same_bits<Id>(keys::user_at_end(row.key.bytes())), *std::move(x));
  return result;
}

query row_of_entry(user_id x) {
  return query::of_row(keys::account(x));
}

query row_of_entry(conversation_id x) {
  return query::of_row(keys::conversation(x));
}

/// Returns the queries for the first users or rooms among the entries of all shards. Those
/// with the whole word come first.
template <class Id>
std::vector<query> rows_of_entries(const rows& entries) {
  std::set<std::string_view> ends;
  for (auto& shard : entries.results)
    for (auto& row : shard)
      ends.insert(row.key.bytes().substr(owner_bytes));
  std::set<Id> known;
  std::vector<query> result;
  for (auto at = ends.begin(); at != ends.end() && result.size() < limits::directory_candidates;
       ++at)
    if (auto id = same_bits<Id>(keys::user_at_end(*at)); known.insert(id).second)
      result.push_back(row_of_entry(id));
  return result;
}

bool has_beginnings(std::string_view text, const std::vector<std::string>& beginnings) {
  auto words = plain_words(text);
  return std::ranges::all_of(beginnings, [&words](const std::string& beginning) {
    return std::ranges::any_of(words, [&beginning](auto& x) { return x.starts_with(beginning); });
  });
}

size_t letters_in(std::string_view utf8) {
  return static_cast<size_t>(
    std::ranges::count_if(utf8, [](char x) { return (x & 0xc0) != 0x80; }));
}

/// The profiles of closed accounts are left out, and those beyond limits::page_bytes.
wire::profiles page_of(const found_rows<user_id, record::account>& found, const origin& to,
                       bool with_data = false) {
  wire::profiles result;
  size_t bytes = 0;
  for (auto& [id, account] : found) {
    if (account.closed != 0)
      continue;
    auto one = profile_of(id, account, to.is_service());
    if (with_data)
      one.data = account.data;
    bytes += one.name.size() + one.shown.display_name.size() + one.shown.avatar.size()
             + one.id.size() + one.data.size();
    if (bytes > limits::page_bytes)
      break;
    result.people.push_back(one);
  }
  return result;
}

wire::rooms_page page_of(const found_rows<conversation_id, record::conversation>& found,
                         const origin& to) {
  wire::rooms_page result;
  for (auto& [id, room] : found)
    result.rooms.push_back(room_of(id, room, to.is_service()));
  return result;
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
  for (auto name : body.names)
    queries.push_back(row_of_entry(user_of(*normalize_name(name))));
  auto with_data = wire::has_extra(body.with, wire::with_data);
  read(x, std::move(queries), [this, x, with_data](const rows& found) {
    auto accounts = decode_found<user_id, record::account>(found);
    io_.answer(x, page_of(accounts, *x.from, with_data));
    state_.out->parcel_for(x.from->session).misses +=
      static_cast<uint16_t>(found.results.size() - accounts.size());
  });
}

void finder::decide(const waiting_request& x, const wire::find_people& body) {
  search<user_id, record::account>(x, body);
}

void finder::decide(const waiting_request& x, const wire::find_rooms& body) {
  search<conversation_id, record::conversation>(x, body);
}

/// `directory` is the one that the request names, and becomes the one to search.
complaint finder::choose_directory(const origin& from, std::string& directory) const {
  if (from.is_service())
    return directory.empty() ? complaint{ec::malformed, "a service names the 'directory'"}
                             : ec::none;
  std::string own = state_.account ? state_.account->directory : "";
  if (own.empty())
    own = public_directory;
  if (own == public_directory && (!state_.strangers.directory || state_.is_confined()))
    return {ec::forbidden, "this user has no directory"};
  if (!directory.empty() && directory != own)
    return {ec::forbidden, "a user searches only their own directory"};
  directory = own;
  return ec::none;
}

/// Reads the entries of the longest word, and compares each hit with its current row.
template <class Id, class Row>
void finder::search(const waiting_request& x, const wire::directory_search& body) {
  std::string directory{body.directory};
  if (auto wrong = choose_directory(*x.from, directory); wrong != ec::none)
    return io_.refuse(x, wrong);
  auto words = plain_words(body.prefix);
  auto longest = std::ranges::max_element(words, {}, letters_in);
  if (longest == words.end() || letters_in(*longest) < limits::directory_prefix_letters)
    return io_.refuse(x, {ec::bad_text, "'prefix' needs a word of at least "
                                          + std::to_string(limits::directory_prefix_letters)
                                          + " characters"});
  constexpr std::chrono::milliseconds wait = limits::directory_search_every;
  if (!x.from->is_service() && !searches_.take(search_rate, state_.now.steady))
    return io_.answer(x, wire::error{ec::too_fast, "too many searches", true, wait.count()});
  std::vector<query> shards;
  for (uint8_t i = 0; i < shard_count; ++i)
    shards.push_back(
      {keys::directory_entries<Id>({i}, directory, *longest), limits::directory_found});
  auto show = [this, x, directory, words](const rows& found) {
    auto hits = decode_found<Id, Row>(found);
    std::erase_if(hits, [&](const auto& y) {
      return y.second.directory != directory || !has_beginnings(listed_text(y.second), words);
    });
    hits.resize(std::min(hits.size(), limits::directory_found));
    std::ranges::sort(hits, {}, [](const auto& y) { return plain_words(listed_text(y.second)); });
    io_.answer(x, page_of(hits, *x.from));
  };
  read(x, std::move(shards),
       [this, x, show](const rows& entries) { read(x, rows_of_entries<Id>(entries), show); });
}

} // namespace parley::core
