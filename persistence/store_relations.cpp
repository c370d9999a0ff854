#include "persistence/store_relations.hpp"

#include "schema/id_text.hpp"
#include "schema/limits/requests.hpp"
#include "schema/tenants.hpp"

#include <utility>

namespace parley {

store_relations::store_relations(const row_view& rows,
                                 std::function<seq_t(conversation_id)> head_of, complaint complain)
    : rows_(rows), head_of_(std::move(head_of)), complain_(std::move(complain)) {
  // nop
}

template <class Record>
std::optional<Record> store_relations::get(const key& at) const {
  std::optional<std::string> found;
  if (auto read = read_row(rows_, at, found); !read.ok())
    complain_(read.text);
  return found ? record::decode<Record>(*found) : std::nullopt;
}

/// Reads in pages, so `visit` may read other rows.
template <class Record, class Visitor>
void store_relations::each(key_range range, Visitor visit) const {
  for (std::optional<key> next = range.from; next;) {
    range.from = *std::exchange(next, std::nullopt);
    std::vector<std::pair<key, Record>> page;
    auto read = rows_.scan(range, [&page, &next](std::string_view at, std::string_view value) {
      if (page.size() == limits::page_rows)
        next = key::from(at);
      else if (auto x = record::decode<Record>(value))
        page.emplace_back(key::from(at), *std::move(x));
      return !next;
    });
    if (!read.ok())
      complain_(read.text);
    for (auto& [at, x] : page)
      visit(at.bytes(), x);
  }
}

void store_relations::compare(shard_id shard) const {
  auto all = [shard](uint8_t kind) {
    return keys::with_prefix(key{}.byte(shard.value).byte(kind));
  };
  auto owner = [](std::string_view at) { return keys::user_at_end(at.substr(0, owner_bytes)); };
  each<record::member>(all('m'), [&](std::string_view at, const record::member& x) {
    compare_member(same_bits<conversation_id>(owner(at)), keys::user_at_end(at), x);
  });
  each<record::mailbox>(all('b'), [&](std::string_view at, const record::mailbox& x) {
    compare_mailbox(owner(at), keys::conversation_at_end(at), x);
  });
  each<record::contact>(all('k'), [&](auto at, auto& x) { compare_contact(owner(at), x); });
  each<record::naming>(all('z'), [&](std::string_view at, const record::naming& x) {
    auto id = keys::conversation_at_end(at.substr(0, at.size() - sizeof(seq_t)));
    auto seq = keys::seq_at_end(at);
    if (x.named && seq < keys::outbox_of_files && seq > head_of_(id)) // Higher ones are of cases.
      complain(id, owner(at), "keeps a file for a message that does not exist");
  });
}

void store_relations::compare_member(conversation_id id, user_id user,
                                     const record::member& x) const {
  auto box = get<record::mailbox>(keys::mailbox(user, id));
  auto is_listed = box && box->left == 0;
  if (x.joined == 0 || (x.left == 0 ? is_listed && box->joined == x.joined : !is_listed))
    return;
  auto room = get<record::conversation>(keys::conversation(id));
  if (room && room->import_until == 0 && !has_news(id) && !is_deleting(room->tenant)
      && x.name != service_name)
    complain(id, user,
             x.left == 0 ? "is a member, and does not list it" : "has left, and lists it");
}

/// A room that deletes itself gives its last news a time as their version.
void store_relations::compare_mailbox(user_id user, conversation_id id,
                                      const record::mailbox& x) const {
  auto room = get<record::conversation>(keys::conversation(id));
  if (room && (room->dissolved || is_deleting(room->tenant)))
    return;
  if (!room || !get<record::member>(keys::member(id, user)))
    return complain(id, user, "lists it, and never was a member");
  auto is_direct = room->kind == wire::conversation_kind::direct;
  if (x.version > (is_direct ? std::max<uint64_t>(room->pair.version, 1) : head_of_(id)))
    complain(id, user, "lists a later version of it");
}

/// Requests are left out, for each list ends them by its own clock.
void store_relations::compare_contact(user_id user, const record::contact& x) const {
  auto id = direct_conversation(user, x.user);
  if (!get<record::account>(keys::account(x.user)) || is_leaving(x.user))
    return;
  auto pair =
    get<record::conversation>(keys::conversation(id)).value_or(record::conversation{}).pair;
  if (x.version > pair.version)
    return complain(id, user, "has a later version of its contact");
  auto is_contact = x.state == wire::contact_state::contact;
  if (has_news(id))
    return;
  if (is_contact != pair.contacts
      || x.blocked != (user < x.user ? pair.lower : pair.higher).blocked)
    complain(id, user, "has another contact or block");
  else if (is_contact && !get<record::contact>(keys::contact(x.user, user)))
    complain(id, x.user, "lacks its contact");
}

/// A rescue orders the recall of a message whose file is lost.
void store_relations::compare_file(conversation_id in, seq_t seq, user_id sender,
                                   const file_ref& file) const {
  auto kept = get<record::kept_file>(keys::kept_file(sender, file.id()));
  if (kept && (kept->names != 0 || has_news(in)))
    return;
  auto goes = is_ending(in);
  each<record::outbox>(keys::outbox(in), [&](auto, const record::outbox& order) {
    goes = goes || order.wipe.file == file.hash_bytes();
  });
  if (!goes)
    complain_("conversation " + in_hex(in) + ": message " + std::to_string(seq)
              + " names a file that its sender " + (kept ? "is about to lose" : "has not got"));
}

bool store_relations::has_news(conversation_id id) const {
  auto found = false;
  auto read = rows_.scan(keys::outbox(id), [&found](auto, auto) {
    found = true;
    return false;
  });
  if (!read.ok())
    complain_(read.text);
  return found;
}

bool store_relations::is_leaving(user_id user) const {
  auto account = get<record::account>(keys::account(user));
  return account && (account->closed != 0 || is_deleting(account->tenant));
}

bool store_relations::is_ending(conversation_id id) const {
  auto room = get<record::conversation>(keys::conversation(id));
  return room && is_deleting(room->tenant);
}

bool store_relations::is_deleting(const std::string& tenant) const {
  auto found =
    tenant.empty() ? std::nullopt : get<record::tenant>(keys::tenant(tenant_owner(tenant)));
  return found && found->state == wire::tenant_state::deleting;
}

void store_relations::complain(conversation_id id, user_id user, const char* what) const {
  if (!is_leaving(user))
    complain_("conversation " + in_hex(id) + ": user " + in_hex(user) + " " + what);
}

} // namespace parley
