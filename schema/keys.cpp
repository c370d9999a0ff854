#include "schema/keys.hpp"

#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/people.hpp"
#include "schema/rows/row_kinds.hpp"

#include <algorithm>
#include <string>

namespace parley {

static_assert(limits::client_id_slots == 256, "a slot is one byte of a key");

key key::from(std::string_view bytes) noexcept {
  key result;
  result.size_ = static_cast<uint8_t>(bytes.copy(result.bytes_.data(), capacity));
  return result;
}

namespace keys {

namespace {

using row_kinds::kind;

key first_bytes(shard_id shard, char kind) {
  key result;
  result.byte(shard.value).byte(static_cast<uint8_t>(kind));
  return result;
}

key shard_key(shard_id shard, kind of) {
  return first_bytes(shard, of.byte);
}

template <class Tag>
key start(wide_id<Tag> owner, kind of) {
  key result;
  result.byte(shard_of(owner).value).byte(static_cast<uint8_t>(of.byte)).id(owner);
  return result;
}

/// The rows of the owner, of each kind that `selects`.
template <class Tag, class Predicate>
std::vector<key_range> rows_of(wide_id<Tag> owner, Predicate selects) {
  constexpr auto own =
    std::is_same_v<wide_id<Tag>, user_id> ? row_kinds::owner::user : row_kinds::owner::conversation;
  std::vector<key_range> result;
  for (auto& x : row_kinds::table)
    if ((x.owner == own || x.owner == row_kinds::owner::either) && selects(x))
      result.push_back(with_prefix(first_bytes(shard_of(owner), x.byte).id(owner)));
  return result;
}

bool is_erased_in(deletion which, const row_kinds::row_kind& x) {
  using enum row_kinds::on_delete;
  return x.deletion == erase || (x.deletion == keep_in_chat && which != deletion::of_chat)
         || (x.deletion == with_tenant && which == deletion::of_tenant);
}

key node_key(char kind) {
  key result;
  result.byte(node_range).byte(static_cast<uint8_t>(kind));
  return result;
}

key raft_key(group_id group, char kind) {
  key result;
  result.byte(raft_range | group.value).byte(static_cast<uint8_t>(kind));
  return result;
}

/// The rows of a prefix whose next part is an id greater than this.
template <class Tag>
key_range behind(const key& prefix, wide_id<Tag> after) {
  auto all = with_prefix(prefix);
  if (after)
    all.from = with_prefix(key{prefix}.id(after)).to;
  return all;
}

constexpr size_t directory_word_bytes = 12;

/// The store keeps the first and last keys of its files in a manifest that no purge rewrites. So a
/// key has no letters, but a hash of each beginning of the word, which keeps prefixes together.
template <class Id>
key directory_start(shard_id shard, std::string_view directory, std::string_view word) {
  auto lists = std::is_same_v<Id, user_id> ? "people/" : "rooms/";
  auto result = shard_key(shard, "directory_entry").id(user_of(lists + std::string{directory}));
  for (size_t size = 1; size <= std::min(word.size(), directory_word_bytes); ++size)
    result.byte(static_cast<uint8_t>(1 + digest_of(directory, word.substr(0, size)) % UINT8_MAX));
  return result;
}

template <class Id>
key entry_of(std::string_view directory, std::string_view word, Id id) {
  auto result = directory_start<Id>(shard_of(id), directory, word);
  for (auto size = word.size(); size < directory_word_bytes; ++size)
    result.byte(0);
  return result.id(id);
}

template <class Id>
Id id_at_end(std::string_view key) {
  Id result;
  if (key.size() < 16)
    return result;
  auto at = reinterpret_cast<const unsigned char*>(key.data() + key.size() - 16);
  for (int i = 0; i < 8; ++i) {
    result.high = result.high << 8 | at[i];
    result.low = result.low << 8 | at[i + 8];
  }
  return result;
}

} // namespace

key account(user_id user) {
  return start(user, "account");
}

key mailbox(user_id user, conversation_id conversation) {
  return start(user, "mailbox").id(conversation);
}

key contact(user_id user, user_id other) {
  return start(user, "contact").id(other);
}

key cursor(user_id user, device_id device, conversation_id conversation) {
  return start(user, "cursor").number(device.value).id(conversation);
}

key conversation(conversation_id conversation) {
  return start(conversation, "conversation");
}

key member(conversation_id conversation, user_id user) {
  return start(conversation, "member").id(user);
}

key message(conversation_id conversation, seq_t seq) {
  return start(conversation, "message").number(seq);
}

key client_id(conversation_id conversation, user_id user, device_id device, uint64_t index) {
  return start(conversation, "client_id")
    .id(user)
    .number(device.value)
    .byte(static_cast<uint8_t>(index % limits::client_id_slots));
}

key named_result(conversation_id conversation, user_id user, day_t day, uint64_t name) {
  return start(conversation, "named_result")
    .id(user)
    .byte(static_cast<uint8_t>(day >> 8))
    .byte(static_cast<uint8_t>(day))
    .number(name);
}

key outbox(conversation_id conversation, uint64_t version) {
  return start(conversation, "outbox").number(version);
}

key revised(conversation_id conversation, seq_t seq) {
  return start(conversation, "revised").number(seq);
}

key reacted(conversation_id conversation, seq_t seq, user_id user) {
  return start(conversation, "reacted").number(seq).id(user);
}

key outsider(conversation_id conversation, user_id user) {
  return start(conversation, "outsider").id(user);
}

key gone(conversation_id conversation, seq_t seq) {
  return start(conversation, "gone").number(seq | (seqs_per_gone_row - 1));
}

key mention(conversation_id conversation, user_id user, seq_t seq) {
  return start(conversation, "mention").id(user).number(seq);
}

key hidden(conversation_id conversation, user_id user, seq_t seq) {
  return start(conversation, "hidden").id(user).number(seq);
}

key uncounted(conversation_id conversation, user_id user, seq_t seq) {
  return start(conversation, "uncounted").id(user).number(seq);
}

key_range list_view(user_id user, uint32_t view, uint64_t from) {
  auto prefix = start(user, "list_entry");
  for (auto shift : {24, 16, 8, 0})
    prefix.byte(static_cast<uint8_t>(view >> shift));
  auto result = with_prefix(prefix);
  result.from.number(from);
  return result;
}

key list_entry(user_id user, uint32_t view, uint64_t number, conversation_id conversation) {
  return list_view(user, view, number).from.id(conversation);
}

uint64_t number_of_list_entry(std::string_view key) {
  return seq_at_end(key.substr(0, key.size() - sizeof(conversation_id)));
}

key list_totals(user_id user, uint64_t scope) {
  return start(user, "list_totals").number(scope);
}

key_range list_views(user_id user) {
  return with_prefix(start(user, "list_entry"));
}

key_range list_totals(user_id user) {
  return with_prefix(start(user, "list_totals"));
}

key reply(conversation_id conversation, seq_t root, seq_t seq) {
  return start(conversation, "reply").number(root).number(seq);
}

key picture(conversation_id conversation, seq_t seq) {
  return start(conversation, "picture").number(seq);
}

key room_picture(conversation_id room) {
  return picture(room, UINT64_MAX);
}

key active_room(user_id label, time_us active, conversation_id room) {
  return shard_key(shard_of(room), "active_room")
    .id(label)
    .number(~static_cast<uint64_t>(active))
    .id(room);
}

key_range active_rooms(shard_id shard, user_id label, time_us active, conversation_id after) {
  auto result = with_prefix(shard_key(shard, "active_room").id(label));
  result.from.number(~static_cast<uint64_t>(active)).id(after).byte(0);
  return result;
}

time_us time_of_active_room(std::string_view key) {
  return static_cast<time_us>(~seq_at_end(key.substr(0, owner_bytes + sizeof(time_us))));
}

key scheduled(conversation_id conversation, user_id user, uint64_t id) {
  return start(conversation, "scheduled").id(user).number(id);
}

key_range scheduled(conversation_id conversation, user_id user) {
  return with_prefix(start(conversation, "scheduled").id(user));
}

key_range scheduled(conversation_id conversation) {
  return with_prefix(start(conversation, "scheduled"));
}

key follower(conversation_id conversation, user_id user, seq_t root) {
  return start(conversation, "follower").id(user).number(~root);
}

key posting(conversation_id conversation, uint64_t term, seq_t seq) {
  return start(conversation, "posting").number(term).number(~seq);
}

key room_log_entry(conversation_id room, uint64_t index) {
  return start(room, "room_log_entry").number(~index);
}

key links(conversation_id room) {
  return start(room, "links");
}

key report_case(conversation_id conversation, seq_t seq) {
  return start(conversation, "case").number(seq);
}

key evidence(conversation_id conversation, seq_t seq) {
  return start(conversation, "evidence").number(seq);
}

key reports_made(user_id user) {
  return start(user, "reports_made");
}

key erasure_receipt(user_id user) {
  return start(user, "erasure_receipt");
}

key user_keys(user_id user) {
  return start(user, "user_keys");
}

key vault(user_id user, uint8_t slot) {
  return start(user, "vault").byte(slot);
}

key push_user(user_id user) {
  return start(user, "push_user");
}

key alerted(user_id user, conversation_id conversation) {
  return start(user, "alerted").id(conversation);
}

key token_owner(token_id token) {
  return start(token, "token_owner");
}

key key_log_entry(conversation_id conversation, uint64_t epoch) {
  return start(conversation, "key_log_entry").number(epoch);
}

key invitation(user_id user, conversation_id room) {
  return start(user, "invitation").id(room);
}

key unlisted(user_id user, conversation_id conversation) {
  return start(user, "unlisted").id(conversation);
}

key banned_file(shard_id shard, file_id file) {
  return shard_key(shard, "banned_file").id(file);
}

key kept_file(user_id user, file_id file) {
  return shard_key(shard_of(user), "kept_file").id(file).id(user);
}

key naming(user_id user, conversation_id conversation, seq_t seq) {
  return start(user, "naming").id(conversation).number(seq);
}

key file_usage(user_id user, uint64_t tenant) {
  auto result = start(user, "file_usage");
  return tenant == 0 ? result : result.number(tenant);
}

key file_claim(user_id user, file_id file, uint64_t tenant) {
  return start(user, "file_usage").id(file).number(tenant);
}

key_range file_claims(user_id user, file_id file) {
  return with_prefix(start(user, "file_usage").id(file));
}

key online_session(user_id user, uint64_t count) {
  auto slot = count % limits::online_sessions_kept;
  return start(user, "online_session")
    .byte(static_cast<uint8_t>(slot >> 8))
    .byte(static_cast<uint8_t>(slot));
}

key change_note(user_id user, conversation_id conversation) {
  return shard_key(shard_of(conversation), "change_note").id(user).id(conversation);
}

key_range change_notes(user_id user, shard_id shard) {
  return with_prefix(shard_key(shard, "change_note").id(user));
}

key reclaimed(conversation_id conversation) {
  return start(conversation, "reclaimed");
}

bool is_reclaimed(const key& x) noexcept {
  return x.bytes().size() == owner_bytes && kind{"reclaimed"}.has(x.bytes());
}

key notification(time_us time, user_id user, conversation_id conversation, seq_t seq) {
  return shard_key(shard_of(user), "notice")
    .number(static_cast<uint64_t>(time))
    .id(user)
    .number(conversation.low)
    .number(seq);
}

key id_secret() {
  return start(nobody_in({0}), "id_secret");
}

key directory_entry(std::string_view directory, std::string_view word, user_id user) {
  return entry_of(directory, word, user);
}

key directory_entry(std::string_view directory, std::string_view word, conversation_id room) {
  return entry_of(directory, word, room);
}

template <class Id>
key_range directory_entries(shard_id shard, std::string_view directory, std::string_view prefix) {
  return with_prefix(directory_start<Id>(shard, directory, prefix));
}

template key_range directory_entries<user_id>(shard_id, std::string_view, std::string_view);
template key_range directory_entries<conversation_id>(shard_id, std::string_view, std::string_view);

key settings(shard_id shard) {
  return start(nobody_in(shard), "settings");
}

key replays(shard_id shard, webhook_id webhook) {
  return start(nobody_in(shard), "replays").number(webhook.value);
}

key webhook_places(conversation_id conversation) {
  return start(conversation, "webhook_places");
}

key person_event(user_id user, webhook_id webhook, time_us time) {
  return start(user, "person_event").number(webhook.value).number(static_cast<uint64_t>(time));
}

key dead_letter(event_source source, webhook_id webhook, uint64_t number) {
  return start(source, "dead_letter").number(webhook.value).number(number);
}

key tenant(user_id owner) {
  return start(owner, "tenant");
}

key tenant_tombstone(user_id owner) {
  return start(owner, "words").byte(UINT8_MAX);
}

key words_version(user_id owner) {
  return start(owner, "words").byte(0);
}

key words(user_id owner, uint8_t action) {
  return start(owner, "words").byte(1 + action);
}

key tenant_entry(user_id tenant, entry_kind kind, user_id of) {
  return shard_key(shard_of(of), "tenant_entry").id(tenant).byte(static_cast<uint8_t>(kind)).id(of);
}

key tenant_entry(user_id tenant, entry_kind kind, conversation_id of) {
  return tenant_entry(tenant, kind, same_bits<user_id>(of));
}

key case_entry(user_id tenant, conversation_id conversation, seq_t seq) {
  return tenant_entry(tenant, entry_kind::report, conversation).number(seq);
}

key tenants_prefix() {
  return shard_key({0}, "tenant");
}

key entries_prefix(user_id tenant, entry_kind kind) {
  return shard_key({0}, "tenant_entry").id(tenant).byte(static_cast<uint8_t>(kind));
}

key cases_prefix() {
  return shard_key({0}, "case");
}

key usage(shard_id shard, uint64_t tenant, usage_part part) {
  return shard_key(shard, "usage").number(tenant).byte(static_cast<uint8_t>(part));
}

key usage_of_period(shard_id shard, uint64_t tenant, usage_part part, uint64_t period) {
  return usage(shard, tenant, part).number(period);
}

key usage_of_day(shard_id shard, uint64_t tenant, day_t day) {
  return usage(shard, tenant, usage_part::day).number(~uint64_t{day});
}

key usage_due(shard_id shard, uint64_t period, uint64_t tenant) {
  return shard_key(shard, "usage_due").number(period).number(tenant);
}

key_range usage_due(shard_id shard, uint64_t period) {
  return {usage_due(shard, 0, 0), usage_due(shard, period, 0)};
}

std::pair<usage_part, uint64_t> time_of_usage(std::string_view key) {
  constexpr size_t part_at = 2 + sizeof(uint64_t);
  auto part = static_cast<usage_part>(key[part_at]);
  if (part == usage_part::total)
    return {part, 0};
  auto number = seq_at_end(key.substr(0, part_at + 1 + sizeof(uint64_t)));
  return {part, part == usage_part::day ? ~number : number};
}

uint64_t period_of_usage_due(std::string_view key) {
  return seq_at_end(key.substr(0, key.size() - sizeof(uint64_t)));
}

key purge_mark(user_id owner) {
  return start(owner, "purge_mark");
}

key purge_mark(conversation_id owner) {
  return start(owner, "purge_mark");
}

bool is_purge_mark(std::string_view key) noexcept {
  return key.size() == owner_bytes && key[1] == kind{"purge_mark"}.byte;
}

key purge_note(purge_reach reach, user_id owner, uint64_t number) {
  return node_key('z').byte(static_cast<uint8_t>(reach)).id(owner).number(number);
}

key_range purge_notes() {
  return with_prefix(node_key('z'));
}

/// The keys of some kinds do not begin with their owner. A shard's keeper also stands for the
/// copies of names and titles that any user or outbox of its shard once had.
std::vector<key_range> ranges_of_purge_note(std::string_view key) {
  auto reach = static_cast<purge_reach>(key[2]);
  auto owner = user_at_end(key.substr(0, key.size() - sizeof(uint64_t)));
  auto shard = shard_of(owner);
  if (reach == purge_reach::shard)
    return {everything(group_id{shard.value})};
  if (reach != purge_reach::owner)
    return {with_prefix({})};
  std::vector<key_range> result;
  for (auto& x : row_kinds::table) {
    auto prefix = first_bytes(shard, x.byte);
    auto is_whole = x.purge == row_kinds::in_purge::of_shard
                    || (x.purge == row_kinds::in_purge::with_copies && owner == nobody_in(shard));
    result.push_back(with_prefix(is_whole ? prefix : prefix.id(owner)));
  }
  return result;
}

/// A conversation's own events have another owner than its other rows.
std::vector<key_range> rows_to_delete(conversation_id conversation, deletion which) {
  auto result = rows_of(conversation, [which](auto& x) { return is_erased_in(which, x); });
  for (auto& range : own_events(conversation))
    if (is_erased_in(which, *row_kinds::kind_of(range.from.bytes())))
      result.push_back(range);
  return result;
}

std::array<key_range, 2> own_events(conversation_id conversation) {
  auto source = source_of_reports(conversation);
  return {with_prefix(start(source, "person_event")), with_prefix(start(source, "dead_letter"))};
}

std::vector<key_range> rows_to_delete(user_id user) {
  return rows_of(user, [](auto& x) { return is_erased_in(deletion::of_tenant, x); });
}

std::vector<key_range> rows_to_erase(user_id user) {
  return rows_of(user, [](auto& x) { return x.erasure == row_kinds::on_erase::erase; });
}

key job(user_id owner, uint8_t job_kind, uint64_t number) {
  return start(owner, "job").byte(job_kind).number(number);
}

key deleted_file(shard_id shard, user_id subject, user_id keeper, day_t until, file_id file) {
  return deleted_files_prefix(shard, subject)
    .id(keeper)
    .byte(static_cast<uint8_t>(until >> 8))
    .byte(static_cast<uint8_t>(until))
    .number(file.high);
}

key deleted_files_prefix(shard_id shard, user_id subject) {
  return shard_key(shard, "deleted_file").id(subject);
}

user_id keeper_of_deleted_file(std::string_view key) {
  return user_at_end(key.substr(0, owner_bytes + sizeof(user_id)));
}

key file_index(user_id user, file_id file) {
  return start(user, "file_index").id(file);
}

key_range file_index(user_id user) {
  return with_prefix(start(user, "file_index"));
}

key involvement(conversation_id conversation, user_id user, seq_t seq) {
  return start(conversation, "involvement").id(user).number(seq);
}

key closed_chat(user_id user, conversation_id conversation) {
  return start(user, "closed_chat").id(conversation);
}

key kept_mute(user_id user, conversation_id conversation) {
  return start(user, "kept_mute").id(conversation);
}

key_range closed_chats(user_id user) {
  return with_prefix(start(user, "closed_chat"));
}

key_range person_events(user_id user) {
  return with_prefix(start(user, "person_event"));
}

key_range kept_files(shard_id shard) {
  return with_prefix(shard_key(shard, "kept_file"));
}

key task(const timer_owner& owner, time_us at, uint64_t number) {
  return std::visit([](auto id) { return start(id, "task"); }, owner)
    .number(static_cast<uint64_t>(at))
    .number(number);
}

key timer(const timer_owner& owner, time_us at) {
  auto of = [at](auto id) { return timers(shard_of(id), at, at).from.id(id); };
  return std::visit(of, owner).byte(static_cast<uint8_t>(owner.index()));
}

key_range tasks(const timer_owner& owner, time_us from, time_us to) {
  return {task(owner, from, 0), task(owner, to, 0)};
}

key_range timers(shard_id shard, time_us from, time_us to) {
  auto all = start(nobody_in(shard), "timer");
  return {key{all}.number(static_cast<uint64_t>(from)), all.number(static_cast<uint64_t>(to))};
}

time_us time_of_timer(std::string_view key) {
  return static_cast<time_us>(seq_at_end(key.substr(0, owner_bytes + sizeof(time_us))));
}

timer_owner owner_of_timer(std::string_view key) {
  auto id = key.substr(0, key.size() - 1);
  return key.back() == 0 ? timer_owner{conversation_at_end(id)} : user_at_end(id);
}

key format() {
  return node_key('f');
}

key restoring() {
  return node_key('r');
}

key restored() {
  return node_key('b');
}

key restore_note() {
  return node_key('o');
}

key agreed_format() {
  return node_key('a');
}

key starts() {
  return node_key('n');
}

key identity() {
  return node_key('c');
}

key incarnation() {
  return node_key('e');
}

key old_tokens_until() {
  return node_key('t');
}

key deployment() {
  return node_key('d');
}

key log_position() {
  return node_key('w');
}

key log_mark() {
  return node_key('m');
}

key known_map() {
  return node_key('p');
}

key cluster_map() {
  key result;
  result.byte(map_group.value).byte('p');
  return result;
}

key hard_state(group_id group) {
  return raft_key(group, 'h');
}

key log_entry(group_id group, uint64_t index) {
  return raft_key(group, 'l').number(index);
}

key snapshot(group_id group) {
  return raft_key(group, 's');
}

key applied(group_id group) {
  return raft_key(group, 'i');
}

bool is_of_messages(const key& x) noexcept {
  auto bytes = x.bytes();
  auto any = message({}, 0);
  return bytes.size() == any.bytes().size() && kind{"message"}.has(bytes);
}

seq_t seq_at_end(std::string_view message_key) {
  seq_t result = 0;
  for (auto byte : message_key.substr(message_key.size() - sizeof result))
    result = result << 8 | static_cast<uint8_t>(byte);
  return result;
}

key sibling(std::string_view message_key, seq_t seq) {
  return key::from(message_key.substr(0, message_key.size() - sizeof seq)).number(seq);
}

group_id group_of(const key& x) noexcept {
  auto range = x.bytes().empty() ? 0 : static_cast<uint8_t>(x.bytes()[0]);
  return {static_cast<uint8_t>(range % raft_range)};
}

bool tells_of_rows(const key& x) noexcept {
  auto bytes = x.bytes();
  if (bytes.size() < 2) // The bound of a range may be that short.
    return false;
  auto range = static_cast<uint8_t>(bytes[0]);
  return range >= raft_range && range != node_range && (bytes[1] == 'i' || bytes[1] == 'x');
}

key replacing(group_id group) {
  return raft_key(group, 'x');
}

key_range everything(group_id group) {
  key from;
  key to;
  from.byte(group.value);
  to.byte(static_cast<uint8_t>(group.value + 1));
  return {from, to};
}

key_range with_prefix(const key& prefix) {
  auto bytes = prefix.bytes();
  while (!bytes.empty() && bytes.back() == '\xff')
    bytes.remove_suffix(1);
  if (bytes.empty()) // Up to the end of all keys.
    return {prefix, key::from(std::string(key::capacity, '\xff'))};
  key to = key::from(bytes.substr(0, bytes.size() - 1));
  to.byte(static_cast<uint8_t>(bytes.back()) + 1);
  return {prefix, to};
}

key_range mailboxes(user_id user) {
  return with_prefix(start(user, "mailbox"));
}

key_range contacts(shard_id shard) {
  return with_prefix(shard_key(shard, "contact"));
}

key_range contacts(user_id user) {
  return with_prefix(start(user, "contact"));
}

key_range online_sessions(user_id user) {
  return with_prefix(start(user, "online_session"));
}

key_range cursors(user_id user, device_id device) {
  return with_prefix(start(user, "cursor").number(device.value));
}

key_range members(conversation_id conversation) {
  return with_prefix(start(conversation, "member"));
}

key_range messages(conversation_id conversation, seq_t from, seq_t to) {
  auto all = with_prefix(start(conversation, "message"));
  return {message(conversation, from), to == UINT64_MAX ? all.to : message(conversation, to + 1)};
}

key_range client_ids(conversation_id conversation, user_id user) {
  return with_prefix(start(conversation, "client_id").id(user));
}

key_range client_ids(conversation_id conversation, user_id user, device_id device) {
  return with_prefix(start(conversation, "client_id").id(user).number(device.value));
}

std::array<key_range, 2> results(conversation_id conversation) {
  return {with_prefix(start(conversation, "client_id")),
          with_prefix(start(conversation, "named_result"))};
}

key_range outbox(conversation_id conversation) {
  return with_prefix(start(conversation, "outbox"));
}

key_range outbox(shard_id shard) {
  return with_prefix(shard_key(shard, "outbox"));
}

key_range revised(conversation_id conversation, seq_t from, seq_t to) {
  return {revised(conversation, from), revised(conversation, to + 1)};
}

key_range outsiders(conversation_id conversation) {
  return with_prefix(start(conversation, "outsider"));
}

key_range gone_from(conversation_id conversation, seq_t from) {
  return {gone(conversation, from), gone(conversation, UINT64_MAX)};
}

key_range mentions(conversation_id conversation, user_id user, seq_t from, seq_t to) {
  return {mention(conversation, user, from), mention(conversation, user, to + 1)};
}

key_range reacted(conversation_id conversation, seq_t seq) {
  return with_prefix(start(conversation, "reacted").number(seq));
}

key_range reactors(conversation_id conversation, seq_t seq, user_id after) {
  return behind(start(conversation, "reacted").number(seq), after);
}

key_range replies(conversation_id conversation, seq_t root, seq_t from, seq_t to) {
  return {reply(conversation, root, std::min(from, to + 1)), reply(conversation, root, to + 1)};
}

key_range followed(conversation_id conversation, user_id user, seq_t before) {
  return {follower(conversation, user, before - 1),
          with_prefix(start(conversation, "follower").id(user)).to};
}

key_range alerted(user_id user) {
  return with_prefix(start(user, "alerted"));
}

key_range invitations(user_id user) {
  return with_prefix(start(user, "invitation"));
}

key_range unlisted(user_id user) {
  return with_prefix(start(user, "unlisted"));
}

key_range namings(user_id user) {
  return with_prefix(start(user, "naming"));
}

key_range cases(conversation_id conversation) {
  return with_prefix(start(conversation, "case"));
}

key_range cases(shard_id shard) {
  return with_prefix(shard_key(shard, "case"));
}

key_range evidence(shard_id shard) {
  return with_prefix(shard_key(shard, "evidence"));
}

key_range key_log(conversation_id conversation, uint64_t after, uint64_t last) {
  return {key_log_entry(conversation, std::min(after, last)).byte(0),
          key_log_entry(conversation, last).byte(0)};
}

key_range keepers(shard_id shard, file_id file) {
  return with_prefix(shard_key(shard, "kept_file").id(file));
}

key_range room_log(conversation_id room, uint64_t before) {
  return {room_log_entry(room, before - 1), with_prefix(start(room, "room_log_entry")).to};
}

key_range postings(conversation_id conversation, uint64_t term, seq_t before) {
  return {posting(conversation, term, before - 1),
          with_prefix(start(conversation, "posting").number(term)).to};
}

key_range hidden(conversation_id conversation, user_id user, seq_t from, seq_t to) {
  return {hidden(conversation, user, from), hidden(conversation, user, to + 1)};
}

key_range kept_files(shard_id shard, uint8_t first) {
  return with_prefix(shard_key(shard, "kept_file").byte(first));
}

key_range log_entries(group_id group, uint64_t from, uint64_t to) {
  return {log_entry(group, from), log_entry(group, to + 1)};
}

key_range accounts(shard_id shard, user_id after) {
  return behind(shard_key(shard, "account"), after);
}

key_range conversations(shard_id shard, conversation_id after) {
  return behind(shard_key(shard, "conversation"), after);
}

key_range notices(shard_id shard) {
  return with_prefix(shard_key(shard, "notice"));
}

key_range replays(shard_id shard) {
  return with_prefix(start(nobody_in(shard), "replays"));
}

key_range webhook_places(shard_id shard) {
  return with_prefix(shard_key(shard, "webhook_places"));
}

key_range person_events(shard_id shard) {
  return with_prefix(shard_key(shard, "person_event"));
}

key_range person_events(user_id user, webhook_id webhook) {
  return with_prefix(start(user, "person_event").number(webhook.value));
}

key_range dead_letters(shard_id shard) {
  return with_prefix(shard_key(shard, "dead_letter"));
}

key_range room_log(conversation_id room, uint64_t first, uint64_t last) {
  return {room_log_entry(room, last), room_log_entry(room, first - 1)};
}

event_key event_of(std::string_view key) {
  constexpr size_t number = 8;
  event_key result{id_at_end<event_source>(key.substr(0, owner_bytes)), {}};
  if (key.size() == owner_bytes + 2 * number) {
    result.webhook = {seq_at_end(key.substr(0, owner_bytes + number))};
    result.number = seq_at_end(key);
  }
  return result;
}

std::optional<place> place_of(std::string_view key) {
  using row_kinds::expires;
  auto of = key.size() >= owner_bytes + sizeof(seq_t) ? row_kinds::kind_of(key) : nullptr;
  auto at = [key](seq_t seq) {
    return place{conversation_at_end(key.substr(0, owner_bytes)), seq};
  };
  switch (of != nullptr ? of->expiry : expires::never) {
    case expires::with_last_seq:
      return at(seq_at_end(key));
    case expires::with_seq_before_user:
      return at(seq_at_end(key.substr(0, key.size() - sizeof(user_id))));
    case expires::with_inverted_seq:
      return at(~seq_at_end(key));
    default:
      return std::nullopt;
  }
}

std::optional<day_t> day_of(std::string_view key) {
  constexpr size_t id = 16;
  constexpr size_t number = 8;
  auto of = key.size() >= owner_bytes + id + number ? row_kinds::kind_of(key) : nullptr;
  if (of == nullptr)
    return std::nullopt;
  auto behind_user = key.substr(owner_bytes + id);
  if (of->expiry == row_kinds::expires::after_day)
    return static_cast<day_t>(static_cast<uint8_t>(behind_user[0]) << 8
                              | static_cast<uint8_t>(behind_user[1]));
  device_id device{seq_at_end(behind_user.substr(0, number))};
  for (auto x : {device, device_id{~device.value}}) // As origin::sender() has it.
    if (of->expiry == row_kinds::expires::with_device && is_temporary(x))
      return made_on(x);
  return std::nullopt;
}

conversation_id conversation_at_end(std::string_view key) {
  return id_at_end<conversation_id>(key);
}

user_id user_at_end(std::string_view key) {
  return id_at_end<user_id>(key);
}

} // namespace keys

} // namespace parley
