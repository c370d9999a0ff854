#include "actors/core/timeline/visibility.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "tools/parleyctl/rescue/mending.hpp"

#include <tuple>

namespace parley::ctl::rescue {

namespace {

/// Digests of the members' keys are odd, so this one demands a commit before the next message.
constexpr uint64_t stale_member_keys = 2;

auto copied_from_room(const record::mailbox& x) {
  return std::tie(x.kind, x.title, x.joined, x.left, x.earlier, x.tags, x.sealed, x.picture);
}

/// Brings the lists of one conversation's users into line with it.
class listed_room {
public:
  listed_room(const mending& x, conversation_id id, record::conversation& room)
      : x_(x), id_(id), room_(room), head_(x.rows.head_of(id)) {
    each_row(x.rows.disk(), keys::members(id), [this](const key& at, const frame& value) {
      members_.emplace(second_in<user_id>(at), *decoded<record::member>(at, value));
    });
  }

  void mend() {
    for (auto& [user, member] : members_)
      if (auto name = x_.name_of(user); !name.empty() && mend_member(user, member))
        x_.found.add(finding::mended_list, name);
    each_row(x_.rows.disk(), keys::outsiders(id_), [this](const key& at, const frame& value) {
      mend_outsider(second_in<user_id>(at), *decoded<record::outsider>(at, value));
    });
    if (room_.is_sealed()) { // An older account gives the versions of its keys out again.
      room_.sealing.member_keys = stale_member_keys;
      x_.rows.put(keys::conversation(id_), room_);
    }
  }

private:
  bool is_direct() const {
    return room_.kind == wire::conversation_kind::direct;
  }

  /// All later news of the conversation have a higher one.
  uint64_t version() const {
    return is_direct() ? std::max<uint64_t>(room_.pair.version, 1) : head_.seq;
  }

  /// Returns true if the list has changed.
  bool mend_member(user_id user, record::member& member) {
    auto before = x_.rows.get<record::mailbox>(keys::mailbox(user, id_));
    auto was_dropped = member.left != 0 && x_.rows.has(keys::unlisted(user, id_));
    if (room_.import_until != 0) // Its end tells the lists.
      return false;
    if (!before && (!has_stay(member) || was_dropped)) {
      note_unlisted(user);
      return false;
    }
    auto box = before.value_or(record::mailbox{});
    auto is_ahead = box.version > version();
    if (is_ahead && !is_direct() && box.left != 0 && member.left == 0)
      leave_again(user, member);
    if (box.sealed && !room_.is_sealed())
      x_.found.add(finding::lost_seal, in_hex(id_));
    follow_stays(member, box);
    if (!before || is_ahead || member.left == 0 || title_for(user, box) == deleted_name) {
      box.title = title_for(user, box);
      box.tags = room_.tags;
      box.sealed = room_.is_sealed();
      box.picture = room_.picture;
    }
    if (before && !is_ahead && copied_from_room(box) == copied_from_room(*before))
      return false;
    box.version = version();
    x_.rows.put(keys::mailbox(user, id_), box);
    return true;
  }

  void follow_stays(const record::member& member, record::mailbox& box) const {
    if (box.joined != member.joined || box.left != member.left)
      box.since = member.since != 0 ? member.since : head_.time;
    if (has_stay(member) && box.joined < member.joined) {
      box.read_seq = std::max(member.joined - 1, member.headstart.read);
      box.read_ordinal = std::max(member.before, member.headstart.read_ordinal);
      box.settings.hidden_below = 0;
    } else if (auto end = visible_end(member, head_.seq); box.read_seq > end) {
      box.read_seq = end;
      box.read_ordinal = last_upto(x_.rows.disk(), id_, end).ordinal;
    }
    box.kind = room_.kind;
    box.joined = member.joined;
    box.left = member.left;
    box.earlier = member.earlier;
    box.imported = member.headstart.delivered;
  }

  /// The event of the departure is lost, so the stay ends with the last message.
  void leave_again(user_id user, record::member& member) {
    if (member.owner) {
      room_.orphaned = head_.seq;
      x_.rows.put(keys::conversation(id_), room_);
    }
    member.left = head_.seq;
    member.since = x_.now;
    member.owner = member.admin = member.senior = member.rests = member.has_note = false;
    member.data = {}; // The room decides at the next join whether the app role still applies.
    x_.rows.put(keys::member(id_, user), member);
    x_.rows.erase(keys::change_note(user, id_));
    x_.found.add(finding::kept_departure, in_hex(id_));
  }

  /// A service that has begun a direct chat is no member of it, and only its messages name it.
  std::string title_for(user_id user, const record::mailbox& box) const {
    if (!is_direct())
      return room_.title;
    for (auto& [other, member] : members_)
      if (direct_conversation(user, other) == id_)
        return member.name;
    auto title = box.title;
    if (title.empty())
      each_row(x_.rows.disk(), keys::messages(id_, 0, UINT64_MAX), [&](auto& at, auto& value) {
        each_message(at, value, [&](const wire::message& message) {
          if (direct_conversation(user, message.sender) == id_)
            title = message.sender_name;
        });
      });
    return title;
  }

  void mend_outsider(user_id user, const record::outsider& outsider) const {
    auto name = x_.name_of(user);
    if (name.empty())
      return;
    if (!x_.rows.has(keys::mailbox(user, id_)))
      note_unlisted(user);
    auto at = keys::invitation(user, id_);
    auto by = x_.name_of(outsider.invited_by);
    if (outsider.list(x_.now) != wire::member_list::invited || by.empty() || x_.rows.has(at))
      return;
    auto count = std::ranges::count_if(members_, [](auto& y) { return y.second.left == 0; });
    x_.rows.put(
      at, record::invitation{id_, room_.title, by, outsider.until, static_cast<uint32_t>(count)});
    x_.found.add(finding::mended_list, name);
  }

  /// Erasing finds the conversation by this row.
  void note_unlisted(user_id user) const {
    x_.rows.put(keys::unlisted(user, id_), record::counter{1});
  }

  const mending& x_;
  conversation_id id_;
  record::conversation& room_;
  message_place head_;
  std::map<user_id, record::member> members_;
};

/// Takes a conversation out of the list of a user whom it does not know.
void drop_if_unknown(const mending& x, const key& at, record::mailbox& box) {
  auto user = owner_in<user_id>(at);
  auto id = second_in<conversation_id>(at);
  auto room = x.rows.get<record::conversation>(keys::conversation(id));
  auto head = x.rows.head_of(id).seq;
  if (!room || room->created == 0)
    x.found.add(finding::lost_conversation, in_hex(id));
  else if (std::max(box.read_seq, box.rest ? box.rest->seq : 0) > head)
    x.found.add(finding::lost_messages, in_hex(id));
  if (room && room->import_until == 0 && x.rows.has(keys::member(id, user)))
    return;
  if (room && room->dissolved && box.left != 0 && box.title == deleted_name)
    return; // The room has deleted its members, and the list knows that.
  x.rows.erase(at);
  x.found.add(finding::mended_list, x.name_of(user));
}

} // namespace

void mend_lists(const mending& x) {
  x.rows.each<record::mailbox>('b', [&](auto& at, auto& box) { drop_if_unknown(x, at, box); });
  x.rows.each<record::invitation>('f', [&](const key& at, const record::invitation& invitation) {
    auto user = owner_in<user_id>(at);
    auto known = x.rows.get<record::outsider>(keys::outsider(invitation.room, user));
    if (!known || known->list(x.now) != wire::member_list::invited)
      x.rows.erase(at);
  });
  x.rows.each<record::conversation>('c', [&](const key& at, record::conversation& room) {
    listed_room{x, owner_in<conversation_id>(at), room}.mend();
  });
}

} // namespace parley::ctl::rescue
