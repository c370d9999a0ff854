#include "schema/rows/record_parts.hpp"

#include <algorithm>
#include <memory>
#include <span>

namespace parley::record {

namespace {

void write_side(schema::Pair::Side::Builder out, const pair::side& x) {
  out.setAsked(x.asked);
  if (!x.greeting.empty())
    set_text(out.initGreeting(count_of(x.greeting)), x.greeting);
  out.setBlocked(x.blocked);
  out.setUnheard(x.unheard);
  out.setUnspoken(x.unspoken);
  out.setRefused(x.refused);
  if (x.addressee)
    write_id(out.initAddressee(), x.addressee);
}

pair::side read_side(schema::Pair::Side::Reader in) {
  return {in.getAsked(),
          string(in.getGreeting()),
          in.getBlocked(),
          in.getUnheard(),
          in.getUnspoken(),
          in.getRefused(),
          read_id<user_id>(in.getAddressee())};
}

void write_pair(schema::Pair::Builder out, const pair& x) {
  out.setVersion(x.version);
  out.setContacts(x.contacts);
  out.setSince(x.since);
  write_side(out.initLower(), x.lower);
  write_side(out.initHigher(), x.higher);
}

pair read_pair(schema::Pair::Reader in) {
  return {in.getVersion(), in.getContacts(), in.getSince(), read_side(in.getLower()),
          read_side(in.getHigher())};
}

void write_keep(wire::schema::Retention::Builder out, const wire::retention& x) {
  out.setSeconds(x.seconds);
  out.setMessages(x.messages);
}

wire::retention read_keep(wire::schema::Retention::Reader in) {
  return {in.getSeconds(), in.getMessages()};
}

void write_blocks(capnp::List<schema::Member::Blocked>::Builder out,
                  const std::vector<blocked_member>& xs) {
  for (capnp::uint i = 0; i < out.size(); ++i) {
    write_id(out[i].initUser(), xs[i].user);
    out[i].setDelivered(xs[i].own.delivered);
    out[i].setRead(xs[i].own.read);
    out[i].setTheirDelivered(xs[i].theirs.delivered);
    out[i].setTheirRead(xs[i].theirs.read);
  }
}

} // namespace

frame encode(const conversation& x) {
  return build<schema::Conversation>([&x](schema::Conversation::Builder out) {
    out.setKind(kind(x.kind));
    set_text(out.initTitle(count_of(x.title)), x.title);
    out.setOpen(x.open);
    out.setCreated(x.created);
    out.setAccess(static_cast<wire::schema::Access>(x.access));
    out.setQuiet(x.quiet);
    out.setDissolved(x.dissolved);
    if (!x.announcement.empty())
      set_text(out.initAnnouncement(count_of(x.announcement)), x.announcement);
    if (x.pair.version != 0)
      write_pair(out.initPair(), x.pair);
    if (x.keep != wire::retention{})
      write_keep(out.initKeep(), x.keep);
    out.setFirst(x.first);
    out.setFirstTime(x.first_time);
    out.setGone(x.gone);
    out.setRequest(x.request);
    if (!x.creator.empty())
      set_text(out.initCreator(count_of(x.creator)), x.creator);
    if (!x.offered_to.empty())
      set_text(out.initOfferedTo(count_of(x.offered_to)), x.offered_to);
    out.setOfferedUntil(x.offered_until);
    out.setOrphaned(x.orphaned);
    out.setInviters(static_cast<wire::schema::Role>(x.inviters));
    out.setSlow(x.slow);
    out.setNewcomers(x.newcomers);
    out.setLogged(x.logged);
    out.setDue(x.due);
    out.setDissolvedAt(x.dissolved_at);
    if (x.titled_by)
      write_id(out.initTitledBy(), x.titled_by);
    out.setTitledAt(x.titled_at);
    if (!x.titled_before.empty())
      write_ids(out.initTitledBefore(count_of(x.titled_before)), x.titled_before);
    out.setNoted(x.noted);
  });
}

template <>
std::optional<conversation> decode<conversation>(std::string_view bytes) {
  return with_root<schema::Conversation>(
    bytes, [](schema::Conversation::Reader in) -> std::optional<conversation> {
      auto access =
        in.getOpen() ? wire::room_access::open : static_cast<wire::room_access>(in.getAccess());
      return conversation{kind(in.getKind()),
                          string(in.getTitle()),
                          in.getOpen(),
                          in.getCreated(),
                          access,
                          in.getQuiet(),
                          in.getDissolved(),
                          string(in.getAnnouncement()),
                          read_pair(in.getPair()),
                          read_keep(in.getKeep()),
                          in.getFirst(),
                          in.getFirstTime(),
                          in.getGone(),
                          in.getRequest(),
                          string(in.getCreator()),
                          string(in.getOfferedTo()),
                          in.getOfferedUntil(),
                          in.getOrphaned(),
                          static_cast<wire::room_role>(in.getInviters()),
                          in.getSlow(),
                          in.getNewcomers(),
                          in.getLogged(),
                          in.getDue(),
                          in.getDissolvedAt(),
                          read_id<user_id>(in.getTitledBy()),
                          in.getTitledAt(),
                          read_ids<user_id>(in.getTitledBefore()),
                          in.getNoted()};
    });
}

frame encode(const member& x) {
  return build<schema::Member>([&x](schema::Member::Builder out) {
    set_text(out.initName(count_of(x.name)), x.name);
    out.setOwner(x.owner);
    out.setJoined(x.joined);
    out.setLeft(x.left);
    out.setDelivered(x.shown.delivered);
    out.setRead(x.shown.read);
    write_stays(out, x.earlier);
    out.setAdmin(x.admin);
    out.setMutedUntil(x.muted_until);
    out.setTrulyDelivered(x.truly.delivered);
    out.setTrulyRead(x.truly.read);
    out.setSince(x.since);
    out.setVouched(x.vouched);
    out.setRemoved(x.removed);
    out.setReturnedOn(x.returned_on);
    out.setReturns(x.returns);
    out.setDiscreet(x.discreet);
    out.setBefore(x.before);
    out.setWaitsFrom(x.waits_from);
    if (!x.blocks.empty())
      write_blocks(out.initBlocks(count_of(x.blocks)), x.blocks);
  });
}

template <>
std::optional<member> decode<member>(std::string_view bytes) {
  return with_root<schema::Member>(bytes, [](schema::Member::Reader in) -> std::optional<member> {
    reach shown{in.getDelivered(), in.getRead()};
    member x{string(in.getName()),
             in.getOwner(),
             in.getJoined(),
             in.getLeft(),
             shown,
             stays(in.getEarlier()),
             in.getAdmin(),
             in.getMutedUntil(),
             {in.getTrulyDelivered(), in.getTrulyRead()},
             in.getSince(),
             in.getVouched(),
             in.getRemoved(),
             in.getReturnedOn(),
             in.getReturns(),
             in.getDiscreet(),
             in.getBefore(),
             in.getWaitsFrom()};
    for (auto y : in.getBlocks())
      x.blocks.push_back({read_id<user_id>(y.getUser()),
                          {y.getDelivered(), y.getRead()},
                          {y.getTheirDelivered(), y.getTheirRead()}});
    x.truly.merge(shown); // Rows of format 9 have nothing else.
    return x;
  });
}

frame encode(const outsider& x) {
  return build<schema::Outsider>([&x](schema::Outsider::Builder out) {
    set_text(out.initName(count_of(x.name)), x.name);
    out.setBanned(x.banned);
    out.setSince(x.since);
    out.setUntil(x.until);
    if (!x.reason.empty())
      set_text(out.initReason(count_of(x.reason)), x.reason);
    if (x.invited_by)
      write_id(out.initInvitedBy(), x.invited_by);
  });
}

template <>
std::optional<outsider> decode<outsider>(std::string_view bytes) {
  return with_root<schema::Outsider>(
    bytes, [](schema::Outsider::Reader in) -> std::optional<outsider> {
      return outsider{string(in.getName()),   in.getBanned(),
                      in.getSince(),          in.getUntil(),
                      string(in.getReason()), read_id<user_id>(in.getInvitedBy())};
    });
}

namespace {

void write_client_id(schema::ClientId::Builder out, const client_id& x) {
  out.setIndex(x.index);
  out.setCounter(x.counter);
  out.setSeq(x.seq);
  out.setOrdinal(x.ordinal);
  out.setTime(x.time);
  out.setDigest(x.digest);
  out.setRefused(static_cast<uint16_t>(x.refused));
}

ec read_refusal(uint16_t code) {
  return code < static_cast<uint16_t>(ec::ec_count) ? static_cast<ec>(code) : ec::forbidden;
}

client_id read_client_id(schema::ClientId::Reader in) {
  return {in.getIndex(),
          in.getCounter(),
          in.getSeq(),
          in.getOrdinal(),
          in.getTime(),
          in.getDigest(),
          read_refusal(in.getRefused())};
}

} // namespace

frame encode(std::span<const client_id> xs) {
  return build<schema::ClientId>([xs](schema::ClientId::Builder out) {
    write_client_id(out, xs.front());
    if (xs.size() == 1)
      return;
    auto more = out.initMore(count_of(xs) - 1);
    for (capnp::uint i = 0; i < more.size(); ++i)
      write_client_id(more[i], xs[i + 1]);
  });
}

std::vector<client_id> decode_client_ids(std::string_view bytes) {
  auto found = with_root<schema::ClientId>(
    bytes, [](schema::ClientId::Reader in) -> std::optional<std::vector<client_id>> {
      std::vector<client_id> result{read_client_id(in)};
      for (auto x : in.getMore())
        result.push_back(read_client_id(x));
      return result;
    });
  return found ? *std::move(found) : std::vector<client_id>{};
}

frame encode(const revised& x) {
  return build<schema::Revised>([&x](schema::Revised::Builder out) {
    write_numbers(out.initEdits(count_of(x.edits)), x.edits);
    out.setRecalled(x.recalled);
    auto reactions = out.initReactions(count_of(x.reactions));
    for (capnp::uint i = 0; i < reactions.size(); ++i) {
      set_text(reactions[i].initWhat(count_of(x.reactions[i].what)), x.reactions[i].what);
      reactions[i].setCount(x.reactions[i].count);
      write_numbers(reactions[i].initRecords(count_of(x.reactions[i].records)),
                    x.reactions[i].records);
    }
  });
}

template <>
std::optional<revised> decode<revised>(std::string_view bytes) {
  return with_root<schema::Revised>(
    bytes, [](schema::Revised::Reader in) -> std::optional<revised> {
      revised x{read_numbers(in.getEdits()), in.getRecalled(), {}};
      for (auto y : in.getReactions())
        x.reactions.push_back({string(y.getWhat()), y.getCount(), read_numbers(y.getRecords())});
      return x;
    });
}

frame encode(const reacted& x) {
  return build<schema::Reacted>([&x](schema::Reacted::Builder out) {
    auto with = out.initWith(count_of(x.with));
    for (capnp::uint i = 0; i < with.size(); ++i)
      write_text(with, i, x.with[i]);
    write_numbers(out.initRecords(count_of(x.records)), x.records);
  });
}

template <>
std::optional<reacted> decode<reacted>(std::string_view bytes) {
  return with_root<schema::Reacted>(bytes,
                                    [](schema::Reacted::Reader in) -> std::optional<reacted> {
                                      reacted x;
                                      for (auto y : in.getWith())
                                        x.with.push_back(string(y));
                                      x.records = read_numbers(in.getRecords());
                                      x.records.resize(x.with.size());
                                      return x;
                                    });
}

namespace {

void write_settings(schema::Mailbox::Settings::Builder out, const settings& x) {
  out.setPinned(x.pinned);
  out.setMutedUntil(x.muted_until);
  out.setHiddenBelow(x.hidden_below);
}

settings read_settings(schema::Mailbox::Settings::Reader in) {
  return {in.getPinned(), in.getMutedUntil(), in.getHiddenBelow()};
}

} // namespace

frame encode(const mailbox& x) {
  return build<schema::Mailbox>([&x](schema::Mailbox::Builder out) {
    out.setKind(kind(x.kind));
    set_text(out.initTitle(count_of(x.title)), x.title);
    out.setVersion(x.version);
    out.setJoined(x.joined);
    out.setLeft(x.left);
    out.setReadSeq(x.read_seq);
    out.setReadOrdinal(x.read_ordinal);
    write_stays(out, x.earlier);
    out.setSince(x.since);
    if (x.settings != settings{})
      write_settings(out.initSettings(), x.settings);
    out.setGuest(x.guest);
  });
}

template <>
std::optional<mailbox> decode<mailbox>(std::string_view bytes) {
  return with_root<schema::Mailbox>(
    bytes, [](schema::Mailbox::Reader in) -> std::optional<mailbox> {
      return mailbox{kind(in.getKind()),  string(in.getTitle()),
                     in.getVersion(),     in.getJoined(),
                     in.getLeft(),        in.getReadSeq(),
                     in.getReadOrdinal(), stays(in.getEarlier()),
                     in.getSince(),       read_settings(in.getSettings()),
                     in.getGuest()};
    });
}

frame encode(const contact& x) {
  return build<schema::Contact>([&x](schema::Contact::Builder out) { write_contact(out, x); });
}

template <>
std::optional<contact> decode<contact>(std::string_view bytes) {
  return with_root<schema::Contact>(
    bytes, [](schema::Contact::Reader in) -> std::optional<contact> { return read_contact(in); });
}

frame encode(const cursor& x) {
  return build<schema::Cursor>([&x](schema::Cursor::Builder out) {
    out.setSeq(x.seq);
    out.setOwn(x.own);
    out.setBegan(x.began);
  });
}

template <>
std::optional<cursor> decode<cursor>(std::string_view bytes) {
  return with_root<schema::Cursor>(bytes, [](schema::Cursor::Reader in) -> std::optional<cursor> {
    return cursor{in.getSeq(), in.getOwn(), in.getBegan()};
  });
}

frame encode(const online_session& x) {
  return build<schema::OnlineSession>([&x](schema::OnlineSession::Builder out) {
    out.setDevice(x.device.value);
    out.setStart(x.start);
    out.setEnd(x.end);
  });
}

template <>
std::optional<online_session> decode<online_session>(std::string_view bytes) {
  return with_root<schema::OnlineSession>(
    bytes, [](schema::OnlineSession::Reader in) -> std::optional<online_session> {
      return online_session{device_id{in.getDevice()}, in.getStart(), in.getEnd()};
    });
}

frame encode(const kept_file& x) {
  return build<schema::KeptFile>([&x](schema::KeptFile::Builder out) {
    out.setHash(as_data(x.file.hash_bytes()));
    out.setSize(x.file.size);
    out.setNames(x.names);
    out.setSince(x.since);
  });
}

template <>
std::optional<kept_file> decode<kept_file>(std::string_view bytes) {
  return with_root<schema::KeptFile>(bytes,
                                     [](schema::KeptFile::Reader in) -> std::optional<kept_file> {
                                       auto file = file_ref::of(view(in.getHash()), in.getSize());
                                       if (!file)
                                         return std::nullopt;
                                       return kept_file{*file, in.getNames(), in.getSince()};
                                     });
}

frame encode(const naming& x) {
  return build<schema::Naming>([&x](schema::Naming::Builder out) {
    out.setVersion(x.version);
    out.setNamed(x.named);
  });
}

template <>
std::optional<naming> decode<naming>(std::string_view bytes) {
  return with_root<schema::Naming>(bytes, [](schema::Naming::Reader in) -> std::optional<naming> {
    return naming{in.getVersion(), in.getNamed()};
  });
}

frame encode(const file_usage& x) {
  return build<schema::FileUsage>([&x](schema::FileUsage::Builder out) {
    out.setBytes(x.bytes);
    out.setFiles(x.files);
  });
}

template <>
std::optional<file_usage> decode<file_usage>(std::string_view bytes) {
  return with_root<schema::FileUsage>(
    bytes, [](schema::FileUsage::Reader in) -> std::optional<file_usage> {
      return file_usage{in.getBytes(), in.getFiles()};
    });
}

frame encode(const notification& x) {
  return build<schema::Notice>([&x](schema::Notice::Builder out) {
    set_text(out.initName(count_of(x.name)), x.name);
    out.setKind(kind(x.kind));
    set_text(out.initTitle(count_of(x.title)), x.title);
    set_text(out.initSender(count_of(x.sender)), x.sender);
    out.setSeq(x.seq);
    out.setUnread(x.unread);
    out.setMentions(x.mentions);
    out.setMentioned(x.mentioned);
    out.setTime(x.time);
    write_id(out.initUser(), x.user);
    write_id(out.initConversation(), x.conversation);
  });
}

template <>
std::optional<notification> decode<notification>(std::string_view bytes) {
  return with_root<schema::Notice>(
    bytes, [](schema::Notice::Reader in) -> std::optional<notification> {
      return notification{string(in.getName()),
                          kind(in.getKind()),
                          string(in.getTitle()),
                          string(in.getSender()),
                          in.getSeq(),
                          in.getUnread(),
                          in.getMentions(),
                          in.getMentioned(),
                          in.getTime(),
                          read_id<user_id>(in.getUser()),
                          read_id<conversation_id>(in.getConversation())};
    });
}

/// Replicas write one for each entry, so the value goes into the last word of a ready frame.
frame encode(const counter& x) {
  static const auto zero = build<schema::Counter>([](schema::Counter::Builder) {});
  auto size = zero.words().size();
  auto words = std::make_shared_for_overwrite<uint64_t[]>(size);
  std::copy_n(zero.words().begin(), size, words.get());
  std::span{words.get(), size}.back() = x.value;
  return {std::move(words), size};
}

template <>
std::optional<counter> decode<counter>(std::string_view bytes) {
  return with_root<schema::Counter>(
    bytes,
    [](schema::Counter::Reader in) -> std::optional<counter> { return counter{in.getValue()}; });
}

frame encode(const node_identity& x) {
  return build<schema::NodeIdentity>([&x](schema::NodeIdentity::Builder out) {
    out.setCluster(x.cluster);
    out.setNode(x.node.value);
    out.setDisk(x.disk);
  });
}

template <>
std::optional<node_identity> decode<node_identity>(std::string_view bytes) {
  return with_root<schema::NodeIdentity>(
    bytes, [](schema::NodeIdentity::Reader in) -> std::optional<node_identity> {
      return node_identity{in.getCluster(), {in.getNode()}, in.getDisk()};
    });
}

} // namespace parley::record
