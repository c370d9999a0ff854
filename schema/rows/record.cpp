#include "schema/record.hpp"

#include "schema/record.mapping.hpp"
#include "schema/rows/public_account.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <memory>
#include <span>

namespace parley::record {

// -- rules ------------------------------------------------------------------------------------

/// Rows of early builds have only `open`.
bool open_implies_access(conversation& x) {
  if (x.open)
    x.access = wire::room_access::open;
  return true;
}

/// Rows of format 9 have only what is shown.
bool truly_covers_shown(member& x) {
  x.truly.merge(x.shown);
  return true;
}

/// Rows of format 9 have no records.
bool give_each_reaction_a_record(reacted& x) {
  x.records.resize(x.with.size());
  return true;
}

bool forget_only_one_user(wipe& x) {
  x.forget = x.forget && x.users.size() == 1;
  return true;
}

// -- fields that are mapped by hand -----------------------------------------------------------

namespace schema {

bool get_profile(Account::Reader in, account& x) {
  return mapping::get(in.getProfile(), x.profile);
}

void put_profile(Account::Builder out, const account& x) {
  if (!x.profile.display_name.empty() || !x.profile.avatar.empty())
    mapping::put(out.initProfile(), x.profile);
}

bool get_no_receipts(Account::Reader in, account& x) {
  x.privacy.receipts = !in.getNoReceipts();
  return true;
}

void put_no_receipts(Account::Builder out, const account& x) {
  out.setNoReceipts(!x.privacy.receipts);
}

bool get_value(Mention::Reader, mention&) {
  return true;
}

void put_value(Mention::Builder out, const mention&) {
  out.setValue(1);
}

bool get_refused(ClientId::Reader in, client_id& x) {
  auto code = in.getRefused();
  x.refused = code < static_cast<uint16_t>(ec::ec_count) ? static_cast<ec>(code) : ec::forbidden;
  return true;
}

void put_refused(ClientId::Builder out, const client_id& x) {
  out.setRefused(static_cast<uint16_t>(x.refused));
}

} // namespace schema

// -- rows -------------------------------------------------------------------------------------

std::optional<account> decode_public_account(std::string_view bytes) {
  return with_root<schema::Account>(bytes, [](schema::Account::Reader in) {
    std::optional<account> x{std::in_place};
    x->closed = in.getClosed();
    x->profile.avatar_trusted = in.getAvatarTrusted();
    if (!mapping::get(in.getName(), x->name) || !mapping::get(in.getRole(), x->role)
        || !mapping::get(in.getTenant(), x->tenant) || !schema::get_profile(in, *x)
        || !mapping::get(in.getSubject(), x->subject) || !mapping::get(in.getData(), x->data))
      x.reset();
    return x;
  });
}

#define PARLEY_ROW(plain, Root) \
  frame encode(const plain& x) { \
    return mapping::encode<schema::Root>(x); \
  } \
  template <> \
  auto decode(std::string_view bytes) -> std::optional<plain> { \
    return mapping::decode<schema::Root, plain>(bytes); \
  }

PARLEY_ROW(account, Account)
PARLEY_ROW(audit, Audit)
PARLEY_ROW(contact, Contact)
PARLEY_ROW(contact_index, ContactIndex)
PARLEY_ROW(conversation, Conversation)
PARLEY_ROW(cursor, Cursor)
PARLEY_ROW(evidence, Evidence)
PARLEY_ROW(file_usage, FileUsage)
PARLEY_ROW(erasure, Erasure)
PARLEY_ROW(job, Job)
PARLEY_ROW(follower, Follower)
PARLEY_ROW(id_secret, IdSecret)
PARLEY_ROW(term_list, TermList)
PARLEY_ROW(invitation, Invitation)
PARLEY_ROW(kept_file, KeptFile)
PARLEY_ROW(key_log_entry, KeyLogEntry)
PARLEY_ROW(links, Links)
PARLEY_ROW(list_totals, ListTotals)
PARLEY_ROW(mailbox, Mailbox)
PARLEY_ROW(member, Member)
PARLEY_ROW(mention, Mention)
PARLEY_ROW(naming, Naming)
PARLEY_ROW(node_identity, NodeIdentity)
PARLEY_ROW(notification, Notice)
PARLEY_ROW(online_session, OnlineSession)
PARLEY_ROW(outbox, Outbox)
PARLEY_ROW(outsider, Outsider)
PARLEY_ROW(reacted, Reacted)
PARLEY_ROW(report_case, Case)
PARLEY_ROW(reports_made, ReportsMade)
PARLEY_ROW(revised, Revised)
PARLEY_ROW(alerted, Alerted)
PARLEY_ROW(push_user, PushUser)
PARLEY_ROW(picture, Picture)
PARLEY_ROW(scheduled, Scheduled)
PARLEY_ROW(task, Task)
PARLEY_ROW(tenant, Tenant)
PARLEY_ROW(token_claim, TokenClaim)
PARLEY_ROW(user_keys, UserKeys)
PARLEY_ROW(vault, Vault)
PARLEY_ROW(words, Words)

#undef PARLEY_ROW

frame encode(std::span<const client_id> xs) {
  return build<schema::ClientId>([xs](schema::ClientId::Builder out) {
    mapping::put(out, xs.front());
    if (xs.size() > 1)
      mapping::put(out.initMore(count_of(xs) - 1), xs.subspan(1));
  });
}

std::vector<client_id> decode_client_ids(std::string_view bytes) {
  auto found = with_root<schema::ClientId>(bytes, [](schema::ClientId::Reader in) {
    std::optional result{std::vector<client_id>(1)};
    mapping::get(in, result->front());
    mapping::get(in.getMore(), *result);
    return result;
  });
  return found ? *std::move(found) : std::vector<client_id>{};
}

/// Replicas write one for each entry, so the value goes into the last word of a ready frame.
frame encode(const counter& x) {
  static const auto zero = mapping::encode<schema::Counter>(counter{});
  auto size = zero.words().size();
  auto words = std::make_shared_for_overwrite<uint64_t[]>(size);
  std::copy_n(zero.words().begin(), size, words.get());
  std::span{words.get(), size}.back() = x.value;
  return {std::move(words), size};
}

/// A tenant's room writes one with each append, so its numbers go into a ready frame, too.
frame encode(const usage& x) {
  static const auto zero = mapping::encode<schema::Usage>(usage{});
  auto size = zero.words().size();
  auto words = std::make_shared_for_overwrite<uint64_t[]>(size);
  auto numbers = std::bit_cast<std::array<uint64_t, sizeof x / frame::word>>(x);
  std::ranges::copy(numbers, std::copy_n(zero.words().begin(), size - numbers.size(), words.get()));
  return {std::move(words), size};
}

template <>
std::optional<usage> decode(std::string_view bytes) {
  return mapping::decode<schema::Usage, usage>(bytes);
}

template <>
std::optional<counter> decode(std::string_view bytes) {
  return mapping::decode<schema::Counter, counter>(bytes);
}

} // namespace parley::record
