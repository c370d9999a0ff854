#include "actors/core/inbox/people/user_export.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/people/exported_rows.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// The reports on one page. Each needs the row of its case.
constexpr size_t reports_per_export_page = 16;

enum class export_section : uint8_t { account, reports, contacts, files, listed, unlisted, end };

/// Where a page begins. As bytes it is its members in this order.
struct export_place {
  export_section section = export_section::account;
  user_id after{};  ///< The last contact, file or conversation that was begun.
  user_id keeper{}; ///< Of that file.
  seq_t seq = 0;    ///< The next report, or the next record of that conversation; 0: it is done.

  key bytes() const {
    return key{}.byte(static_cast<uint8_t>(section)).id(after).id(keeper).number(seq);
  }

  static std::optional<export_place> read(std::string_view x) {
    constexpr size_t id = sizeof(user_id);
    if (x.empty())
      return export_place{};
    if (x.size() != 1 + 2 * id + sizeof(seq_t)
        || static_cast<export_section>(x[0]) >= export_section::end)
      return std::nullopt;
    return export_place{static_cast<export_section>(x[0]), keys::user_at_end(x.substr(0, 1 + id)),
                        keys::user_at_end(x.substr(0, 1 + 2 * id)), keys::seq_at_end(x)};
  }

  void next_section() {
    *this = {static_cast<export_section>(static_cast<uint8_t>(section) + 1)};
  }
};

bool names_user(const wire::message& x, std::string_view name) {
  auto is_named = [name](std::string_view given) { return normalize_name(given) == name; };
  if (auto event = std::get_if<wire::event>(&x.body))
    return std::ranges::any_of(event->members, is_named);
  auto content = wire::content_of(x);
  return content != nullptr && content->extra
         && std::ranges::any_of(wire::mentioned_in(*content->extra), is_named);
}

query page_behind(key_range all, key last, size_t most) {
  all.from = last.byte(0);
  return {all, most};
}

} // namespace

struct user_export::page {
  waiting_request asked;
  export_place at;
  size_t reads = 0;
  nlohmann::json data = nlohmann::json::object();
  std::vector<frame> records{};
  size_t bytes = 0; ///< Of the records and their annotations.
  std::vector<record::report_made> reports{};

  // Of the conversation whose records are read.
  record::member member{};
  bool is_direct = false;
};

void user_export::decide(const waiting_request& x, const wire::export_user& body) {
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  if (state_.account->role != record::role::person)
    return io_.refuse(x, forbidden("this is the account of a service", "name a user"));
  if (!body.file.empty())
    return send_file(x, body);
  auto at = export_place::read(body.page);
  if (!at)
    return io_.refuse(x, {ec::malformed, "'page' must be the 'next' of an answer"});
  go_on(std::make_shared<page>(page{x, *at}));
}

void user_export::send_file(const waiting_request& x, const wire::export_user& body) {
  auto file = file_ref::of(body.file, 0);
  if (!file)
    return io_.refuse(x, ec::malformed);
  auto shard = shard_of(state_.id);
  io_.load({query::of_row(keys::kept_file(state_.id, file->id())),
            query::of_row(keys::banned_file(shard, file->id()))},
           [this, x, body, shard](const rows& found) {
             std::optional<record::kept_file> kept;
             for (auto& row : found.results[0])
               kept = record::decode<record::kept_file>(row.value.bytes());
             if (!kept || kept->file.hash_bytes() != body.file || !found.results[1].empty())
               return io_.refuse(x, ec::unknown_file);
             state_.out->files.push_back(
               get_piece{{x.from->session, x.what.number}, kept->file, shard, body.offset});
           });
}

void user_export::read(const page_ptr& x, std::vector<query> queries,
                       void (user_export::*then)(const page_ptr&, const rows&)) {
  ++x->reads;
  auto take = [this, x, then](const rows& found) {
    if (found.code != ec::none)
      io_.refuse(x->asked, ec::retry);
    else if (!state_.is_open())
      io_.refuse(x->asked, ec::unknown_user);
    else
      (this->*then)(x, found);
  };
  io_.load_elsewhere(std::move(queries), take, true);
}

/// Reads on until the page has something.
void user_export::go_on(const page_ptr& x) {
  using enum export_section;
  auto id = state_.id;
  auto& at = x->at;
  if (at.section == end || !x->data.empty() || !x->records.empty()
      || x->reads >= limits::reads_per_export_page)
    return answer(*x);
  auto last = same_bits<conversation_id>(at.after);
  if (at.section == account)
    return read(x, exported_rows::queries_of_account(id, state_.tenant()),
                &user_export::take_account);
  if (at.section == reports)
    return read(x, {query::of_row(keys::reports_made(id))}, &user_export::take_reports);
  if (at.section == contacts)
    return read(x,
                {page_behind(keys::contacts(id), keys::contact(id, at.after), limits::page_rows)},
                &user_export::take_contacts);
  if (at.section == files) {
    auto all = keys::kept_files(shard_of(id), UINT8_MAX);
    auto from = keys::keepers(shard_of(id), same_bits<file_id>(at.after)).from.id(at.keeper);
    return read(
      x,
      {page_behind(all, from, limits::conversations_at_once), query::of_row(keys::file_usage(id))},
      &user_export::take_files);
  }
  if (at.seq != 0)
    return read(x, exported_rows::queries_of_conversation(id, last),
                &user_export::take_conversation);
  read(x,
       {at.section == listed ? page_behind(keys::mailboxes(id), keys::mailbox(id, last), 1)
                             : page_behind(keys::unlisted(id), keys::unlisted(id, last), 1)},
       &user_export::take_entry);
}

void user_export::take_account(const page_ptr& x, const rows& found) {
  x->data = exported_rows::of_account(*state_.account, found.results);
  x->at.next_section();
  go_on(x);
}

void user_export::take_reports(const page_ptr& x, const rows& found) {
  record::reports_made made;
  for (auto& row : found.results[0])
    made = record::decode<record::reports_made>(row.value.bytes()).value_or(made);
  std::vector<query> cases;
  for (auto& i = x->at.seq; i < made.all.size() && cases.size() < reports_per_export_page; ++i) {
    auto& report = x->reports.emplace_back(made.all[i]);
    cases.push_back(query::of_row(keys::report_case(report.conversation, report.seq)));
  }
  if (x->at.seq >= made.all.size())
    x->at.next_section();
  cases.empty() ? go_on(x) : read(x, std::move(cases), &user_export::take_cases);
}

void user_export::take_cases(const page_ptr& x, const rows& found) {
  for (size_t i = 0; i < x->reports.size(); ++i)
    x->data["reports"].push_back(
      exported_rows::of_report(x->reports[i], state_.account->name, found.results[i]));
  go_on(x);
}

void user_export::take_contacts(const page_ptr& x, const rows& found) {
  for (auto& row : found.results[0]) {
    x->at.after = keys::user_at_end(row.key.bytes());
    if (auto shown = exported_rows::of_contact(row); !shown.is_null())
      x->data["contacts"].push_back(std::move(shown));
  }
  if (found.results[0].size() < limits::page_rows)
    x->at.next_section();
  go_on(x);
}

/// The rows of files are ordered by their hashes, so those of the whole shard are read.
void user_export::take_files(const page_ptr& x, const rows& found) {
  for (auto& row : found.results[0]) {
    auto at = row.key.bytes();
    x->at.after = keys::user_at_end(at.substr(0, owner_bytes));
    x->at.keeper = keys::user_at_end(at);
    if (x->at.keeper == state_.id)
      x->data["files"].push_back(exported_rows::of_file(row));
  }
  if (found.results[0].size() < limits::conversations_at_once || found.results[1].empty())
    x->at.next_section();
  go_on(x);
}

void user_export::take_entry(const page_ptr& x, const rows& found) {
  if (found.results[0].empty()) {
    x->at.next_section();
  } else {
    x->at.after = keys::user_at_end(found.results[0].front().key.bytes());
    x->at.seq = 1;
  }
  go_on(x);
}

/// A conversation may be noted as unlisted, and be in the list again.
void user_export::take_conversation(const page_ptr& x, const rows& found) {
  auto id = same_bits<conversation_id>(x->at.after);
  exported_rows::conversation shown{id, *state_.account, found.results};
  if (!shown.row || shown.is_listed != (x->at.section == export_section::listed)) {
    x->at.seq = 0;
    return go_on(x);
  }
  if (x->at.seq == 1 && !shown.data.is_null())
    x->data["conversation"] = std::move(shown.data);
  if (!shown.member) {
    x->at.seq = 0;
    return go_on(x);
  }
  x->member = *std::move(shown.member);
  x->is_direct = shown.row->kind == wire::conversation_kind::direct;
  x->at.seq = std::max(x->at.seq, shown.row->first);
  take_messages(x, {});
}

/// Of a room it takes what the user wrote or is named in, and of a direct chat all that the user
/// sees.
void user_export::take_messages(const page_ptr& x, const rows& found) {
  auto id = same_bits<conversation_id>(x->at.after);
  if (!found.results.empty()) {
    x->at.seq = 0;
    auto& states = found.results[1]; // Their page may end before that of the messages.
    auto covered = states.empty() ? UINT64_MAX : keys::seq_at_end(states.back().key.bytes());
    for (auto& row : found.results[0]) {
      x->at.seq = keys::seq_at_end(row.key.bytes());
      if (x->at.seq > covered || x->bytes >= limits::page_bytes)
        break;
      ++x->at.seq;
      auto stored = wire::decode_server(row.value);
      auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
      auto is_about_user = [&] {
        return message->sender == state_.id
               || (message->aside == 0 && is_in_stay(x->member, message->seq)
                   && (x->is_direct || names_user(*message, state_.account->name)));
      };
      if (message == nullptr || !is_about_user())
        continue;
      x->bytes += x->records.emplace_back(row.value).size_bytes();
      auto state = std::ranges::find(states, keys::revised(id, message->seq), &parley::row::key);
      if (state != states.end()) {
        x->bytes += state->value.size_bytes();
        for (auto& shown : exported_rows::annotations_in(id, *state))
          x->data["annotations"].push_back(std::move(shown));
      }
    }
  }
  auto last = x->is_direct || x->member.left == 0 ? UINT64_MAX : x->member.left;
  if (x->at.seq > last)
    x->at.seq = 0;
  auto has_begun = !found.results.empty();
  if (x->at.seq == 0 || x->bytes >= limits::page_bytes
      || (has_begun && x->reads >= limits::reads_per_export_page))
    return go_on(x);
  read(x,
       {{keys::messages(id, x->at.seq, last), limits::page_rows, limits::page_bytes},
        {keys::revised(id, x->at.seq, std::min(last, UINT64_MAX - 1)), limits::page_rows,
         limits::page_bytes}},
       &user_export::take_messages);
}

void user_export::answer(const page& x) {
  auto data =
    x.data.empty() ? "" : x.data.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  auto next = x.at.section == export_section::end ? key{} : x.at.bytes();
  wire::user_export result{data, {}, next.bytes()};
  for (auto& record : x.records)
    result.records.push_back(record.bytes());
  io_.answer(x.asked, std::move(result));
}

} // namespace parley::core
