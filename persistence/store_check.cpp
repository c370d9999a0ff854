#include "persistence/store_check.hpp"

#include "persistence/backup/node/needed_files.hpp"
#include "schema/client/content.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/peer/cluster_map.hpp"
#include "schema/peer/raft_message.hpp"
#include "schema/record.hpp"
#include "schema/recovery.hpp"
#include "schema/rows/catalog.hpp"
#include "schema/rows/message_row.hpp"
#include "schema/rows/row_kinds.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace parley {

namespace {

constexpr char of_raft = 'R';

using row_kinds::decoder;

/// Of a Raft group, and of the node.
constexpr std::pair<char, decoder> raft_decoders[] = {
  {'h', [](std::string_view x) { return raft::decode_hard_state(x).has_value(); }},
  {'i', row_kinds::decodes<record::counter>},
  {'x', row_kinds::decodes<record::counter>},
  {'l', [](std::string_view x) { return raft::decode_entry(x).has_value(); }},
  {'s', [](std::string_view x) { return raft::decode_snapshot(x).has_value(); }},
};
constexpr std::pair<char, decoder> node_decoders[] = {
  {'a', row_kinds::decodes<record::counter>},
  {'b', row_kinds::decodes<record::counter>},
  {'c', row_kinds::decodes<record::node_identity>},
  {'d', [](std::string_view x) { return x.size() == deployment_identity::bytes; }},
  {'e', [](std::string_view x) { return decode_incarnation(x).has_value(); }},
  {'f', row_kinds::decodes<record::counter>},
  {'m', row_kinds::decodes<record::counter>},
  {'n', row_kinds::decodes<record::counter>},
  {'o', [](std::string_view x) { return decode_restore_note(x).has_value(); }},
  {'p', [](std::string_view x) { return decode_cluster_map(x).has_value(); }},
  {'r', row_kinds::decodes<record::counter>},
  {'t', row_kinds::decodes<record::counter>},
  {'w', row_kinds::decodes<record::counter>},
  {'z', row_kinds::decodes<record::counter>},
};

bool decodes(std::span<const std::pair<char, decoder>> known, char kind, std::string_view value) {
  auto at = std::find_if(known.begin(), known.end(), [kind](auto& x) { return x.first == kind; });
  return at != known.end() && at->second(value);
}

key prefix(uint8_t range, char kind) {
  return key{}.byte(range).byte(static_cast<uint8_t>(kind));
}

conversation_id conversation_of(std::string_view key) {
  return keys::conversation_at_end(key.substr(0, owner_bytes));
}

user_id user_in(std::string_view key) {
  return keys::user_at_end(key.substr(0, owner_bytes));
}

} // namespace

store_check::store_check(const row_view& rows, bool alone,
                         std::function<bool(const file_ref&)> has_file, complaint complain)
    : rows_(rows), alone_(alone), has_file_(std::move(has_file)), complain_(std::move(complain)),
      relations_(rows, [this](conversation_id id) { return head_of(id); }, complain_) {
  // nop
}

void store_check::scan(const key_range& range, const row_view::visitor& visit) {
  auto visit_if_valid = [this, &visit](std::string_view key, std::string_view value) {
    if (key.size() >= 2)
      return visit(key, value);
    complain_("row " + to_hex(key) + " has no kind");
    return true;
  };
  if (auto read = rows_.scan(range, visit_if_valid); !read.ok())
    complain_(read.text);
}

void store_check::count(char kind, std::string_view key, std::string_view value) {
  auto& share = counts_.kinds[kind];
  ++share.rows;
  share.bytes += key.size() + value.size();
}

// -- each row --------------------------------------------------------------------------------

void store_check::read(shard_id shard) {
  scan(keys::everything(shard), [this](std::string_view key, std::string_view value) {
    count(key[1], key, value);
    look_at(key[1], key, value);
    return true;
  });
  settle_doubts();
  for (auto& x : std::exchange(names_, {}))
    relations_.compare_file(x.in, x.seq, x.by, x.file);
  check_entries();
  check_catalog(shard);
  auto raft = static_cast<uint8_t>(keys::raft_range | shard.value);
  scan(keys::with_prefix(key{}.byte(raft)), [this](std::string_view key, std::string_view value) {
    count(of_raft, key, value);
    if (!decodes(raft_decoders, key[1], value))
      complain_("row " + to_hex(key) + " of Raft does not decode");
    return true;
  });
}

void store_check::read_node() {
  for (auto range : {map_group.value, keys::node_range})
    scan(keys::with_prefix(key{}.byte(range)),
         [this](std::string_view key, std::string_view value) {
           if (!decodes(node_decoders, key[1], value))
             complain_("row " + to_hex(key) + " of the node does not decode");
           return true;
         });
}

void store_check::look_at(char kind, std::string_view key, std::string_view value) {
  if (kind == 't')
    return look_at_messages(key, value);
  if (auto known = row_kinds::kind_of(key); known == nullptr || !known->decode(value))
    return complain_("row " + to_hex(key) + " does not decode");
  if (kind == 'I')
    entries_.insert(parley::key::from(key));
  expect_entry(kind, key, value);
  counts_.users += kind == 'a';
  if (kind != 'c')
    return;
  auto x = record::decode<record::conversation>(value);
  if (x->created == 0)
    return; // Only what is between two users.
  auto direct = x->kind == wire::conversation_kind::direct;
  ++(direct ? counts_.direct_chats : counts_.rooms);
  auto& known = conversations_[conversation_of(key)];
  known.first = std::max<seq_t>(x->first, 1);
  known.is_direct = direct;
}

/// What precedes the first message that is kept may be there or not.
void store_check::look_at_messages(std::string_view key, std::string_view row) {
  auto id = conversation_of(key);
  auto seq = keys::seq_at_end(key);
  auto& known = conversations_[id];
  auto name = "conversation " + in_hex(id);
  if (auto next = std::max(known.first, known.head + 1); seq > next)
    doubts_.push_back({id,
                       {},
                       name + ": messages " + std::to_string(next) + " to "
                         + std::to_string(seq - 1) + " are missing"});
  for (; !row.empty(); ++seq) {
    auto bytes = first_message(row);
    auto stored = bytes.empty() ? std::nullopt : wire::decode_server(bytes);
    auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
    if (message == nullptr || message->conversation != id || message->seq != seq)
      return complain_(name + ": message " + std::to_string(seq) + " does not decode");
    known.head = seq;
    ++counts_.messages;
    if (auto content = wire::content_of(*message); content && alone_ && seq >= known.first)
      for (auto& file : wire::refs_of(*content))
        names_.push_back({message->sender, file, id, seq});
    row.remove_prefix(bytes.size());
  }
}

void store_check::settle_doubts() {
  for (auto& x : std::exchange(doubts_, {}))
    if (!relations_.is_ending(x.in) && !relations_.is_leaving(x.user))
      complain_(x.text);
}

/// Stale entries are allowed: a backfill can write one after its row has changed.
void store_check::check_catalog(shard_id shard) {
  std::set<key> stored;
  scan(keys::with_prefix(catalog::complete(shard)), [&stored](std::string_view at, auto) {
    stored.insert(stored.end(), key::from(at));
    return true;
  });
  if (!stored.contains(catalog::complete(shard)))
    return;
  for (auto& range : {keys::accounts(shard, {}), keys::conversations(shard, {})})
    scan(range, [this, &stored](std::string_view at, std::string_view value) {
      for (auto& entry : catalog::entries_of(at, value))
        if (!stored.contains(entry))
          complain_("the catalog lacks the entry " + to_hex(entry.bytes()));
      return true;
    });
}

// -- the indexes of tenants --------------------------------------------------------------------

void store_check::expect_entry(char kind, std::string_view key, std::string_view value) {
  using enum keys::entry_kind;
  if (kind == 'a') {
    if (auto x = record::decode<record::account>(value); !x->tenant.empty())
      expected_entries_.insert(
        keys::tenant_entry(tenant_owner(x->tenant), user, keys::user_at_end(key)));
  } else if (kind == 'c') {
    if (auto x = record::decode<record::conversation>(value); !x->tenant.empty())
      expected_entries_.insert(keys::tenant_entry(
        tenant_owner(x->tenant), x->kind == wire::conversation_kind::direct ? chat : room,
        conversation_of(key)));
  } else if (kind == 'x') {
    if (auto x = record::decode<record::report_case>(value); !x->tenant.empty())
      expected_entries_.insert(
        keys::case_entry(tenant_owner(x->tenant), conversation_of(key), keys::seq_at_end(key)));
  }
}

/// An entry lies in the shard of the row that it names, and both are written together.
void store_check::check_entries() {
  for (auto& entry : std::exchange(expected_entries_, {}))
    if (entries_.erase(entry) == 0)
      complain_("the index of a tenant lacks the entry " + to_hex(entry.bytes()));
  for (auto& entry : std::exchange(entries_, {}))
    if (!is_of_guest(entry))
      complain_("row " + to_hex(entry.bytes()) + " names nothing that belongs to its tenant");
}

/// Returns true if the entry names a guest who has an account.
bool store_check::is_of_guest(const key& entry) {
  auto at = entry.bytes();
  if (at.size() <= owner_bytes + sizeof(user_id)
      || at[owner_bytes] != static_cast<char>(keys::entry_kind::guest))
    return false;
  std::optional<std::string> account;
  if (auto read = read_row(rows_, keys::account(keys::user_at_end(at)), account); !read.ok())
    complain_(read.text);
  return account.has_value();
}

// -- what they say of each other ---------------------------------------------------------------

void store_check::compare(shard_id shard) {
  scan(keys::with_prefix(prefix(shard.value, 'm')), [this](auto key, auto value) {
    if (auto x = record::decode<record::member>(value))
      not_behind(
        conversation_of(key),
        std::max({x->truly.read, x->truly.delivered, seq_of_entry(conversation_of(key), *x)}),
        "a member");
    return true;
  });
  if (!alone_)
    return settle_doubts();
  scan(keys::with_prefix(prefix(shard.value, 'b')), [this](auto key, auto value) {
    if (auto x = record::decode<record::mailbox>(value))
      not_behind(keys::conversation_at_end(key), x->read_seq, "a reader", user_in(key));
    return true;
  });
  scan(keys::with_prefix(prefix(shard.value, 'v')), [this](auto key, auto value) {
    if (auto x = record::decode<record::cursor>(value))
      not_behind(keys::conversation_at_end(key), x->seq, "a device", user_in(key));
    return true;
  });
  settle_doubts();
  check_files(shard);
  relations_.compare(shard);
}

void store_check::check_files(shard_id shard) {
  std::vector<file_ref> page;
  for (needed_files needed{shard}; !needed.ended();) {
    if (auto read = needed.read_page(rows_, page); !read.ok())
      return complain_(read.text);
    for (auto& file : page)
      if (!has_file_(file))
        complain_("file " + to_hex(file.hash_bytes()) + " is not on the disk");
  }
}

/// Returns the record that must exist for a member's stay. In a direct chat a stay begins with the
/// next message, and an empty one stands for a member who has seen nothing.
seq_t store_check::seq_of_entry(conversation_id id, const record::member& x) const {
  auto known = conversations_.find(id);
  if (known == conversations_.end() || !known->second.is_direct)
    return x.joined;
  auto is_empty = x.joined == 0 || (x.left != 0 && x.left < x.joined);
  return is_empty ? 0 : x.joined - 1;
}

seq_t store_check::head_of(conversation_id id) const {
  auto known = conversations_.find(id);
  return known == conversations_.end() ? 0 : known->second.head;
}

void store_check::not_behind(conversation_id id, seq_t seq, const char* who, user_id owner) {
  if (auto head = head_of(id); seq > head)
    doubts_.push_back({id, owner,
                       "conversation " + in_hex(id) + " ends at " + std::to_string(head) + ", and "
                         + who + " is at " + std::to_string(seq)});
}

} // namespace parley
