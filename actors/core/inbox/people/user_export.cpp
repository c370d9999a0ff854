#include "actors/core/inbox/people/user_export.hpp"

#include "actors/core/access/audit_events.hpp"
#include "actors/core/access/forbidden.hpp"
#include "actors/core/inbox/file_pages.hpp"
#include "actors/core/inbox/people/exported_rows.hpp"
#include "actors/core/timeline/involvement.hpp"
#include "actors/core/timeline/present.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/requests.hpp"
#include "schema/rows/row_kinds.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace parley::core {

namespace {

/// The reports on one page. Each needs the row of its case.
constexpr size_t reports_per_export_page = 16;

enum class export_section : uint8_t { account, reports, contacts, files, listed, unlisted, end };

/// In the section of files, `seq` says which rows the page has come from.
enum file_source : uint8_t { not_begun, from_index, from_shard };

/// The parts of a room that follow its records have these seqs. Then `keeper` is their cursor.
constexpr seq_t log_part = UINT64_MAX - 1;
constexpr seq_t bans_part = UINT64_MAX;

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
  return std::ranges::any_of(names_to_erase(x),
                             [name](auto given) { return normalize_name(given) == name; });
}

/// Returns the `after` of a file_page.
key last_file_of(const export_place& at, user_id user) {
  auto file = same_bits<file_id>(at.after);
  if (at.seq == not_begun)
    return {};
  return at.seq == from_index ? keys::file_index(user, file)
                              : keys::keepers(shard_of(user), file).from.id(at.keeper);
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
  record::conversation conversation{};
  history_view view{}; ///< The user's own stays.
  std::set<seq_t> hidden{};
  bool was_member = false;
  seq_t last_read = 0; ///< The end of the range of records that is being read.

  /// Returns true if history shows the user this record of somebody else.
  bool is_visible(const wire::message& x, const frame& stored) const {
    auto change = std::get_if<wire::revision>(&x.body);
    return x.aside == 0 && is_in_stay(view, x.seq) && !hidden.contains(x.seq)
           && (change == nullptr || !hidden.contains(change->target))
           && !edits_unseen(stored, view, conversation.first);
  }

  void add_written(nlohmann::json item) {
    if (item.is_null())
      return;
    item["conversation"] = in_hex(at.after);
    bytes += item.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).size();
    data["written"].push_back(std::move(item));
  }

  void end_records() {
    auto is_room = conversation.kind != wire::conversation_kind::direct;
    at.seq = is_room && was_member ? log_part : 0;
    at.keeper = {};
  }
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
  when_audited(x, [this, x, at = *at] { go_on(std::make_shared<page>(page{x, at})); });
}

/// An export also works on a full disk. Then only the audit log has it.
void user_export::when_audited(const waiting_request& x, std::function<void()> then) {
  if (audit_action(*x.from, x.what.body).empty())
    return then();
  io_.write_droppable(io_.audited(x, {}));
  io_.commit_for(x, {}, std::move(then));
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
             when_audited(x, [this, x, body, shard, what = kept->file] {
               state_.out->files.push_back(
                 get_piece{{x.from->session, x.what.number}, what, shard, body.offset});
             });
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
    auto last_file = last_file_of(at, id);
    return read(x, file_page::queries(id, last_file.bytes()), &user_export::take_files);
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

void user_export::take_files(const page_ptr& x, const rows& found) {
  auto last_file = last_file_of(x->at, state_.id);
  file_page files{state_.id, last_file.bytes(), found.results};
  for (auto& file : files.files)
    x->data["files"].push_back(exported_rows::of_file(file));
  if (!files.next) {
    x->at.next_section();
  } else if (auto at = files.next->bytes(); row_kinds::kind{"file_index"}.has(at)) {
    x->at = {export_section::files, keys::user_at_end(at), {}, from_index};
  } else {
    x->at = {export_section::files, keys::user_at_end(at.substr(0, owner_bytes)),
             keys::user_at_end(at), from_shard};
  }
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
  x->conversation = *std::move(shown.row);
  x->was_member = shown.member.has_value();
  x->view = shown.member ? history_view::of_member(*shown.member, 0) : history_view{};
  x->hidden = std::move(shown.hidden);
  x->at.seq = std::max(x->at.seq, x->conversation.first);
  read_on(x);
}

/// Reads the next part of the conversation. An imported author need not be a member, so the user's
/// records may be anywhere.
void user_export::read_on(const page_ptr& x) {
  auto id = same_bits<conversation_id>(x->at.after);
  auto& at = x->at;
  if (at.seq == log_part) {
    std::vector<query> queries{
      {keys::room_log(id, at.keeper ? at.keeper.low : UINT64_MAX), limits::page_rows}};
    if (!at.keeper && x->conversation.pictured_by == state_.id)
      queries.push_back(query::of_row(keys::room_picture(id)));
    return read(x, std::move(queries), &user_export::take_log);
  }
  if (at.seq == bans_part)
    return read(
      x, {page_behind(keys::outsiders(id), keys::outsider(id, at.keeper), limits::page_rows)},
      &user_export::take_bans);
  if (involvement::covers(x->conversation, at.seq))
    return read(x, {involvement::entries_from(id, state_.id, at.seq)}, &user_export::take_entries);
  auto indexed_from = x->conversation.involved_from;
  read_records(x, indexed_from != 0 ? indexed_from - 1 : log_part - 1);
}

/// Ends the page if it is full, and otherwise goes on in the same conversation.
void user_export::go_on_within(const page_ptr& x) {
  if (x->at.seq == 0 || x->bytes >= limits::page_bytes || x->reads >= limits::reads_per_export_page)
    return go_on(x);
  read_on(x);
}

void user_export::take_entries(const page_ptr& x, const rows& found) {
  auto span = involvement::next_span(found.results, x->at.seq);
  if (!span) {
    x->end_records();
    return go_on_within(x);
  }
  x->at.seq = span->first;
  read_records(x, span->last);
}

void user_export::read_records(const page_ptr& x, seq_t last) {
  auto id = same_bits<conversation_id>(x->at.after);
  x->last_read = last;
  read(x,
       {{keys::messages(id, x->at.seq, last), limits::page_rows, limits::page_bytes},
        {keys::revised(id, x->at.seq, last), limits::page_rows, limits::page_bytes}},
       &user_export::take_records);
}

/// Of a room it takes what the user wrote or is named in, and of a direct chat all that the user
/// sees.
void user_export::take_records(const page_ptr& x, const rows& found) {
  auto id = same_bits<conversation_id>(x->at.after);
  auto is_direct = x->conversation.kind == wire::conversation_kind::direct;
  if (found.results[0].empty() && x->last_read == log_part - 1)
    x->end_records();
  else if (found.results[0].empty())
    x->at.seq = x->last_read + 1;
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
             || ((is_direct || names_user(*message, state_.account->name))
                 && x->is_visible(*message, row.value));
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
  go_on_within(x);
}

/// The title and the picture are there even if retention has deleted the events that set them.
void user_export::take_log(const page_ptr& x, const rows& found) {
  if (!x->at.keeper && x->conversation.titled_by == state_.id)
    x->add_written({{"title", x->conversation.title}});
  for (auto& picture : found.results.size() > 1 ? found.results[1] : std::vector<row>{})
    x->add_written(exported_rows::of_picture(picture));
  for (auto& entry : found.results[0]) {
    x->at.keeper = {1, ~keys::seq_at_end(entry.key.bytes())};
    x->add_written(exported_rows::of_log_entry(entry, state_.id));
  }
  if (found.results[0].size() < limits::page_rows) {
    x->at.seq = x->conversation.logged != 0 ? bans_part : 0;
    x->at.keeper = {};
  }
  go_on_within(x);
}

void user_export::take_bans(const page_ptr& x, const rows& found) {
  for (auto& ban : found.results[0]) {
    x->at.keeper = keys::user_at_end(ban.key.bytes());
    x->add_written(exported_rows::of_ban(ban, state_.id));
  }
  if (found.results[0].size() < limits::page_rows)
    x->at.seq = 0;
  go_on_within(x);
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
