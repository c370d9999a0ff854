#include "schema/client/body_digest.hpp"

#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"

#include <bit>
#include <string>

namespace parley {

namespace {

// No kind of a custom body begins so: it is no UTF-8.
constexpr std::string_view content_kind = "\xff"
                                          "content";
constexpr std::string_view revision_kind = "\xff"
                                           "revision";

constexpr std::string_view room_kind = "\xff"
                                       "room";

constexpr std::string_view interrupted_kind = "\xff"
                                              "interrupted";

/// Parts, each with its length in front, so that none runs into the next.
class parts {
public:
  parts& add(uint64_t x) {
    for (int shift = 0; shift < 64; shift += 8)
      bytes_.push_back(static_cast<char>(x >> shift));
    return *this;
  }

  parts& add(std::string_view x) {
    add(x.size());
    bytes_.append(x);
    return *this;
  }

  uint64_t digest(std::string_view kind) const {
    return digest_of(kind, bytes_);
  }

private:
  std::string bytes_;
};

struct thing_adder {
  parts& to;

  void operator()(std::monostate) const {
    // nop
  }

  void operator()(const wire::file& x) const {
    to.add(x.name).add(x.type).add(x.size).add(x.hash);
  }

  void operator()(const wire::location& x) const {
    to.add(std::bit_cast<uint64_t>(x.latitude)).add(std::bit_cast<uint64_t>(x.longitude));
    to.add(x.label);
  }

  void operator()(const wire::sealed& x) const {
    to.add(x.epoch).add(x.body);
    for (auto& file : x.files)
      to.add(file.hash).add(file.size);
  }
};

} // namespace

uint64_t digest_of(const wire::content& x) {
  if (!x.extra)
    return digest_of(x.kind, x.body);
  if (x.extra->interrupted)
    return digest_of(interrupted_kind, x.extra->stopped ? "stopped" : "");
  parts all;
  all.add(x.kind).add(x.body).add(x.extra->thing.index());
  std::visit(thing_adder{all}, x.extra->thing);
  // The places of mentions do not count: a client leaves them out for a node that lacks them.
  auto mentioned = wire::mentioned_in(*x.extra);
  all.add(x.extra->reply_to).add(mentioned.size());
  for (auto name : mentioned)
    all.add(name);
  all.add(x.extra->forwarded);
  if (x.has_data())
    all.add(x.extra->data);
  if (!x.extra->attachments.empty() || x.extra->thread != 0 || x.extra->mention_all)
    all.add(x.extra->thread).add(uint64_t{x.extra->mention_all});
  if (x.extra->alert != wire::alert::normal)
    all.add(static_cast<uint64_t>(x.extra->alert));
  for (auto& file : x.extra->attachments)
    thing_adder{all}(file);
  if (auto& push = x.extra->push; x.extra->has_additions())
    all.add(x.extra->summary)
      .add(push.title)
      .add(push.text)
      .add(push.sound)
      .add(uint64_t{x.extra->also_in_room});
  if (auto poll = x.as_poll()) {
    all.add(poll->votes).add(static_cast<uint64_t>(poll->ends));
    for (auto option : poll->options)
      all.add(option);
  }
  return all.digest(content_kind);
}

uint64_t digest_of(const wire::create_room& x) {
  parts all;
  all.add(x.title).add(x.members.size());
  for (auto name : x.members)
    all.add(name);
  all.add(static_cast<uint64_t>(x.entrance())).add(uint64_t{x.live});
  if (x.managed
      || x.history != wire::history_access::joined) // Repeats of old requests still match.
    all.add(uint64_t{x.managed}).add(static_cast<uint64_t>(x.history));
  if (x.has_app_fields())
    all.add(x.data).add(x.directory).add(uint64_t{x.unless_blocked});
  if (x.sealable)
    all.add(uint64_t{1});
  if (x.sealed)
    all.add(uint64_t{2});
  if (!x.type.empty())
    all.add(x.type);
  for (auto tag : x.tags)
    all.add(tag);
  return all.digest(room_kind);
}

uint64_t digest_of(const wire::revision& x) {
  parts all;
  all.add(x.target).add(static_cast<uint64_t>(x.kind)).add(digest_of(x.content)).add(x.reaction);
  return all.digest(revision_kind);
}

} // namespace parley
