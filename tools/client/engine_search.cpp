#include "tools/client/engine.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/words/search_terms.hpp"
#include "tools/client/sealed/limits.hpp"

#include <algorithm>
#include <utility>

// A sealed conversation is searched on the device: its history is read backwards, opened and
// compared. There is no index, so edited, recalled, hidden and expired messages need no care.

namespace parley::client {

namespace {

/// Returns the text that a node would index.
std::string searched_text(const wire::content& x) {
  if (!x.kind.empty())
    return {};
  std::string result{x.body};
  for (auto& file : wire::shown_files(x))
    result.append("\n").append(file.name);
  return result;
}

/// Returns what a node would answer to a wrong text.
wire::error check_words(std::string_view text) {
  if (text.size() > limits::search_bytes)
    return wire::make_error(ec::too_large, "the text to search for is too long");
  if (!is_utf8(text) || search_query{text}.terms().empty())
    return wire::make_error(ec::bad_text, "'text' has no word to search for");
  return {};
}

} // namespace

struct engine::history_search {
  search_query wanted;
  size_t limit = 0;
  wire::extras with;
  answer_handler done;
  wire::found result;                      ///< Its `next` is where the search stands.
  size_t left = sealing::searched_records; ///< Records that it may still look at.
  std::vector<frame> kept{};               ///< The result points into these.
  marks shown{};
  user_id sender{};
  wire::file_filter files = wire::file_filter::none;

  bool matches(user_id author, const wire::content& x) const {
    return (!sender || sender == author) && wire::has_files(x, files)
           && wanted.matches(searched_text(x));
  }

  void add_people(const wire::history_page& page) {
    for (auto& person : page.people)
      if (std::ranges::count(result.people, person.user, &wire::user_profile::user) == 0)
        result.people.push_back(std::get<wire::user_profile>(
          wire::decode_server(kept.emplace_back(wire::encode_answer(0, person)))->body));
  }
};

void engine::search(const wire::search& what, answer_handler done) {
  auto id = what.conversation;
  auto begin = [this, id, kept = wire::encode(wire::client_frame{0, what}),
                done = std::move(done)] {
    auto asked = std::get<wire::search>(wire::decode_client(kept)->body);
    if (keys_.is_sealed(id))
      return search_here(asked, done);
    ask(asked, [this, id, done](const wire::server_body& body) { open_answer(id, body, done); });
  };
  learn_sealing(id, std::move(begin));
}

void engine::search_here(const wire::search& what, const answer_handler& done) {
  if (!keys_open_)
    return with_keys([this, kept = wire::encode(wire::client_frame{0, what}), done](auto&) {
      search_here(std::get<wire::search>(wire::decode_client(kept)->body), done);
    });
  auto why = check_words(what.text);
  auto sender = normalize_name(what.sender);
  if (!what.sender.empty() && !sender)
    why = wire::make_error(ec::bad_name);
  if (!keys_.is_set_up())
    why = wire::make_error(ec::sealed_only,
                           "a device searches a sealed conversation only after it has got keys");
  if (why.code != ec::none)
    return later({}, [done, why] { done(why); });
  auto limit =
    what.limit == 0 ? limits::found_rows : std::min<size_t>(what.limit, limits::found_rows);
  auto begun = std::make_shared<history_search>(
    history_search{search_query{what.text, what.prefix}, limit, what.with, done,
                   wire::found{what.conversation, {}, what.before}});
  begun->sender = sender ? user_of(*sender) : user_id{};
  begun->files = what.files;
  search_on(begun);
}

void engine::search_on(const std::shared_ptr<history_search>& x) {
  wire::read_history what{.conversation = x->result.conversation,
                          .to = x->result.next == 0 ? 0 : x->result.next - 1,
                          .limit = static_cast<uint32_t>(std::min(x->left, limits::page_rows)),
                          .back = true,
                          .with = x->with};
  request(what, [this, x](const wire::server_body& body) {
    auto page = std::get_if<wire::history_page>(&body);
    if (page == nullptr)
      return x->done(body);
    search_page(*x, *page);
    if (x->result.next != 0 && x->left != 0 && x->result.records.size() < x->limit)
      return search_on(x);
    show(x->shown, [&x] { x->done(x->result); });
  });
}

/// Unreadable messages have no text, so they are not found.
void engine::search_page(history_search& x, const wire::history_page& page) const {
  auto& found = x.result;
  auto began_at = found.next;
  auto found_before = found.records.size();
  auto at = page.records.rbegin();
  for (; at != page.records.rend() && found.records.size() < x.limit && x.left != 0; ++at) {
    auto record = wire::decode_server(*at);
    auto message = record ? std::get_if<wire::message>(&record->body) : nullptr;
    if (message == nullptr || (found.next != 0 && message->seq >= found.next))
      continue;
    found.next = message->seq;
    --x.left;
    auto content = wire::content_of(*message);
    if (content == nullptr || std::holds_alternative<wire::revision>(message->body)
        || has_expired(*message) || !x.matches(message->sender, *content))
      continue;
    found.records.push_back(x.kept.emplace_back(*at).bytes());
    x.shown[{message->conversation, message->seq}] = protection_of(*message);
  }
  if (found.records.size() > found_before)
    x.add_people(page);
  if (found.next == began_at || (at == page.records.rend() && !page.more))
    found.next = 0;
}

} // namespace parley::client
