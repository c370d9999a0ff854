#include "tools/client/engine.hpp"

#include "schema/codec.hpp"
#include "tools/client/sealed/content.hpp"

#include <algorithm>
#include <span>
#include <utility>

// A message of a sealed conversation is decrypted before the application sees it. That may take
// requests, so a pushed message waits for it unacknowledged, and those behind it wait too.

namespace parley::client {

namespace {

/// The rows of conversations in an answer.
template <class Body>
auto rows_in(Body& body) {
  auto one = std::get_if<wire::conversation>(&body);
  if (auto page = std::get_if<wire::conversations_page>(&body))
    return std::span{page->conversations};
  return std::span{one, one == nullptr ? 0U : 1U};
}

/// The records of messages in an answer.
template <class Body>
auto records_in(Body& body) {
  std::vector<decltype(&rows_in(body)[0].last)> all;
  auto add = [&all](auto* page) {
    if (page != nullptr)
      for (auto& record : page->records)
        all.push_back(&record);
  };
  add(std::get_if<wire::history_page>(&body));
  add(std::get_if<wire::versions_page>(&body));
  add(std::get_if<wire::found>(&body));
  add(std::get_if<wire::found_all>(&body));
  for (auto& row : rows_in(body))
    if (!row.last.empty())
      all.push_back(&row.last);
  return all;
}

std::optional<wire::message> decode_record(std::string_view record) {
  auto decoded = wire::decode_server(record);
  auto x = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
  return x == nullptr ? std::nullopt : std::optional{*x};
}

/// An answer whose records are being opened.
struct opening_answer {
  frame bytes;
  wire::server_body body{}; ///< Points into `bytes`, then into `opened`.
  std::vector<frame> opened{};
  size_t missing = 1;
};

} // namespace

protection engine::protection_of(const wire::message& x) const {
  if (sealing::content_of(x) == nullptr)
    return protection::none;
  auto mark = marks_.find({x.conversation, x.seq});
  auto is_closed = sealing::sealed_in(x) != nullptr;
  if (mark != marks_.end() && is_unreadable(mark->second) == is_closed)
    return mark->second;
  if (is_closed)
    return protection::no_key;
  return keys_.is_sealed(x.conversation) ? protection::plain : protection::none;
}

void engine::show(marks shown, const std::function<void()>& tell) {
  std::swap(marks_, shown);
  tell();
  std::swap(marks_, shown);
}

void engine::note(const wire::conversation& x, std::vector<conversation_id>& sealed) {
  if (!x.sealed)
    return;
  sealed.push_back(x.id);
  if (x.kind == wire::conversation_kind::direct)
    chat_with(x.title);
}

void engine::open_next(conversation& c) {
  auto deliver = [this, in = &c](const wire::error& why, const sealing::opened_record& opened) {
    if (why.code == ec::storage_failed)
      app_.on_error(why);
    auto x = *decode_record(opened.record.bytes());
    show({{{x.conversation, x.seq}, opened.how}}, [this, &x] { app_.on_message(x); });
    in->unopened.pop_front();
    if (!in->unopened.empty())
      return later({}, [this, in] { open_next(*in); });
    owe_ack(*in);
    read_missing(*in, std::chrono::steady_clock::now());
    turn_soon();
  };
  auto record = c.unopened.front();
  auto x = *decode_record(record.bytes());
  if (sealing::sealed_in(x) != nullptr)
    keys_.read(record, deliver);
  else
    deliver({}, {record, protection_of(x)});
}

/// A plain record that names another conversation would stand unmarked in a sealed one.
bool engine::has_foreign_record(conversation_id about, const wire::server_body& body) const {
  auto is_foreign = [this](conversation_id in, std::string_view record) {
    auto x = keys_.is_sealed(in) && !record.empty() ? decode_record(record) : std::nullopt;
    return x && x->conversation != in;
  };
  return std::ranges::any_of(rows_in(body), [&](auto& row) { return is_foreign(row.id, row.last); })
         || std::ranges::any_of(records_in(body), [&](auto x) { return is_foreign(about, *x); });
}

void engine::open_answer(conversation_id about, const wire::server_body& body,
                         const answer_handler& done) {
  std::vector<conversation_id> sealed;
  for (auto& row : rows_in(body))
    note(row, sealed);
  auto has_sealed_content = false;
  for (auto record : records_in(body)) {
    auto x = decode_record(*record);
    auto is_closed = x && sealing::sealed_in(*x) != nullptr;
    if (is_closed || (x && sealing::is_sealing_event(*x)))
      sealed.push_back(x->conversation);
    has_sealed_content |= is_closed;
  }
  keys_.saw_sealed(sealed);
  if (has_foreign_record(about, body))
    return done(wire::make_error(ec::internal, "the node gave a message of another conversation"));
  if (!has_sealed_content)
    return show({}, [&] { done(body); });

  auto answer = std::make_shared<opening_answer>(opening_answer{wire::encode_answer(0, body)});
  answer->body = wire::decode_server(answer->bytes)->body;
  auto shown = std::make_shared<marks>();
  auto count_down = [this, answer, shown, done] {
    if (--answer->missing == 0)
      show(*shown, [&] { done(answer->body); });
  };
  // A node that gives two records for one place gets the worse mark for both.
  auto mark = [shown](const wire::message& x, protection how) {
    auto& worst = (*shown)[{x.conversation, x.seq}];
    worst = std::max(worst, how);
  };
  for (auto record : records_in(answer->body)) {
    auto x = decode_record(*record);
    if (x && sealing::sealed_in(*x) == nullptr)
      mark(*x, keys_.is_sealed(x->conversation) ? protection::plain : protection::none);
    if (!x || sealing::sealed_in(*x) == nullptr)
      continue;
    ++answer->missing;
    keys_.read(frame{*record},
               [answer, record, x, mark, count_down](const wire::error&, const auto& opened) {
                 *record = answer->opened.emplace_back(opened.record).bytes();
                 mark(*x, opened.how);
                 count_down();
               });
  }
  count_down();
}

} // namespace parley::client
