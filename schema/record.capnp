@0xe7b0c6a95d1f3482;

# What is stored, besides messages (which are stored as the ServerFrames that are pushed; see client.capnp).
# schema/keys.hpp has the grammar of the keys. Fields are only ever added; DO NOT RENUMBER.

using Cxx = import "/capnp/c++.capnp";
using Client = import "client.capnp";
using Id = Client.Id;
using Audience = Client.Audience;
using Reason = Client.Reason;
using Access = Client.Access;
using State = Client.ServerFrame.Contact.State;
using Retention = Client.Retention;
using Visibility = Client.Visibility;
using Client.byHand;
using Client.lenient;
using Client.member;
using Client.rule;
using Client.sparse;
using Client.with;
$Cxx.namespace("parley::record::schema");

struct Account {
  # A user, in the user's shard.
  name @0 :Text;
  role @1 :Role;
  passwordHash @2 :Text;
  # Argon2id in PHC format; empty: logs in by token only.
  devices @3 :List(Device);
  created @4 :Int64;
  visibility @5 :Visibility;
  # Who may see how the user is.
  lastSeen @6 :Int64;
  # When the last device left; 0: it never did.
  tenant @28 :Text $sparse;
  rights @29 :Text $sparse;
  # The name of the profile of rights.
  metered @34 :Bool;
  # The tenant's usage counts it as a user.
  activeUntil @35 :Int64;
  # The end of the last month in which it counts as active.
  erasure @36 :Erasure $with("erasure.requested");
  wiping @37 :Bool;
  # It is closed, and its conversations are being ordered to forget it.
  deactivated @38 :Bool;

  enum Role {
    person @0;
    service @1;
  }

  struct Device {
    id @0 :UInt64;
    tokenHash @1 :Data;
    # BLAKE2b-256 of the token.
    lastUsed @2 :Int64;
    # To some minutes.
    seeded @3 :Bool;
    # Its cursors were set to the heads of the conversations that were older than the device.
    kind @4 :UInt16;
    # As in client.capnp.
    label @5 :Text;
    created @6 :Int64;
    session @7 :UInt64;
    # The count of its last session among those of the user; 0: none.
    sessionStart @8 :Int64;
    sessionOpen @9 :Bool;
    # It had not ended when this was written.
    tenure @10 :UInt8;
    # 0: stays; 1: goes before others when there are too many; 2: is forgotten an hour after it was used.
    address @11 :Text $sparse;
    # Of its last login.
    hasKeys @12 :Bool;
    # Its entry in the user's UserKeys counts.
    derivesTicketKey @13 :Bool;
    # Its client may derive the key of tickets from its token.
    seededAt @14 :UInt64;
    # The device starts at the head of each rest up to this number.
    checkedUpto @15 :UInt64;
    # The device lacks no message of the resting conversations up to this number.
    endedTokenKey @16 :Data $sparse;
    # The key of the short token with which it last logged in, if another device's logout has ended that key.
    grant @17 :Grant $sparse;
    # Of its last login with a new token.
  }

  struct Grant {
    # schema/grant.hpp explains the fields.
    issuer @0 :UInt64;
    ends @1 :Int64;
  }

  struct Key {
    # Of an API: lets a service in as often as it likes.
    name @0 :Text;
    tokenHash @1 :Data;
    scopes @2 :UInt16;
    created @3 :Int64;
    lastUsed @4 :Int64;
    # To some minutes; 0: never.
    expires @5 :Int64;
    # 0: never.
    issuer @6 :UInt64;
    # Its tokens name this; 0: it has issued none.
  }

  profile @7 :Client.Profile $byHand;
  sessions @8 :UInt64;
  # How many there were.
  lockedUntil @9 :Int64;
  # Nobody logs in before, for an operator says so.
  subject @10 :Text $sparse;
  # The user as the issuer of JSON Web Tokens spells it: subjects that differ in case are different people. With a
  # derived name it is the app's id.
  keys @11 :List(Key) $sparse;
  # Of a service.
  closed @12 :Int64;
  # When the user, or an operator, closed the account; 0: it is open.
  write @13 :Audience $member("privacy.write");
  add @14 :Audience $member("privacy.add");
  mention @15 :Audience $member("privacy.mention");
  noReceipts @16 :Bool $byHand;
  # As in ServerFrame.Privacy.
  registered @17 :Bool;
  # Made by `register` under format 10 or later: reaches only so many new people a day.
  reachedOn @18 :UInt16;
  reached @19 :List(UInt64) $sparse;
  # The new people of that day, by the low halves of their ids.
  lockedByApp @20 :Bool;
  # Nobody logs in, for a backend says so.
  confined @21 :Bool;
  # The user reaches nobody outside the conversations that a backend opens.
  directory @22 :Text $sparse;
  data @23 :Text $sparse;
  # A JSON object.
  tokenKey @24 :Data $sparse;
  # Signs short tokens. Without it none is valid.
  listed @25 :Bool $member("privacy.listed");
  # The directory is the public one.
  hasPush @26 :Bool;
  # The user has a row PushUser.
  keysVersion @27 :UInt32;
  # It rises with each new identity or device key. With `hasKeys` of the devices it tells rooms that keys have changed.
  listLog @30 :ListLog $sparse;
  renewedToken @31 :Data $sparse;
  # The token that nodes write to service.token, once that was renewed.
  earlierTokens @32 :List(Data) $sparse;
  # The hashes of tokens that still log in as the device of renewedToken.
  listIndex @33 :ListIndex $sparse;
  moderator @39 :Bool;
  avatarTrusted @40 :Bool $member("profile.avatar_trusted");
  # A backend has set the avatar.
  shortTokenGrants @41 :List(Grant) $sparse;
  # One for each issuer of short tokens. The newest is last.

  struct ListLog {
    # Each change of the conversation list gets a version when a request for changes finds it.
    version @0 :UInt64;
    oldest @1 :UInt64;
    # Cursors before this version are too old.
    removed @2 :List(Removal) $sparse;
  }

  struct Removal {
    conversation @0 :Id;
    version @1 :UInt64;
    tenant @2 :UInt64;
    # As in Mailbox.
  }
}

struct UserKeys {
  # The public keys of a user, in the user's shard.
  identity @0 :Data;
  devices @1 :List(DeviceKeys);
  history @2 :Data $sparse;
  # The signed history key. Rows of format 11 have it only inside the packages.
  changesIn @3 :UInt32;
  # An hour since 1970.
  changes @4 :UInt8;
  # The number of new device keys in that hour.

  struct DeviceKeys {
    device @0 :UInt64;
    key @1 :Data;
    package @2 :Data;
  }
}

struct Vault {
  # Bytes that the devices of a user have encrypted for each other, in the user's shard.
  version @0 :UInt64;
  content @1 :Data;
}

struct OnlineSession {
  # When a device was online, in the user's shard: a ring of 1,024 slots for each user.
  device @0 :UInt64;
  start @1 :Int64;
  end @2 :Int64;
}

struct Conversation $rule("open_implies_access") {
  # In the conversation's shard, written when it is made.
  kind @0 :Kind;
  title @1 :Text;
  open @2 :Bool;
  created @3 :Int64;
  access @4 :Access;
  quiet @5 :Bool;
  dissolved @6 :Bool;
  announcement @7 :Text $sparse;
  pair @8 :Pair $with("pair.version");
  # Of a direct chat, also of one that nobody has written in yet: then `created` is 0.
  keep @9 :Retention $sparse;
  first @10 :UInt64;
  # What is older was let go; 0: nothing was.
  firstTime @11 :Int64;
  # When that was written, or before; 0: not before it was made.
  gone @12 :UInt64;
  # How many countable messages were let go; 0: none, or not counted.
  request @13 :UInt64;
  # Digest of the request that made it, if that may be repeated by its name.
  creator @14 :Text $sparse;
  offeredTo @15 :Text $sparse;
  offeredUntil @16 :Int64;
  orphaned @17 :UInt64;
  # Seq at which the owner left; 0: there is one.
  inviters @18 :Client.Role;
  slow @19 :UInt32;
  newcomers @20 :UInt32;
  logged @21 :UInt64;
  # Entries that its log ever had.
  due @22 :Int64;
  # When an entry of the log, a ban, an invitation or a case ends next; 0: never.
  dissolvedAt @23 :Int64;
  titledBy @24 :Id $sparse;
  # Who gave the title; nobody: not known.
  titledAt @25 :Int64;
  titledBefore @26 :List(Id) $sparse;
  # Who gave earlier titles, which may still stand in the lists of past members and of guests.
  noted @27 :Bool;
  # Of a room: all users whose name or words it has can find it, and who gave its titles is known.
  managed @28 :Bool;
  # It has no owner, and nobody may claim it.
  sharedFrom @29 :UInt64;
  # Current members may read everything from this seq on; 0: they may not.
  key @30 :Text $sparse;
  # The app's key of the room.
  data @31 :Text $sparse;
  # A JSON object.
  tags @32 :List(Text) $sparse;
  directory @33 :Text $sparse;
  importUntil @34 :Int64;
  # When its import ends unless another batch comes; 0: none is under way.
  importFingerprint @35 :UInt64;
  imported @36 :UInt64;
  # The seq behind the imported messages, once all have come; 0: none have, or not all.
  sealable @37 :Bool;
  # Any member may seal the managed room.
  sealing @38 :Sealing $with("sealing.epoch");
  pins @39 :List(UInt64) $sparse;
  # Seqs of pinned messages, in order.
  membersMentionAll @40 :Bool;
  disappearing @41 :UInt32;
  # Seconds after which a room's new messages disappear; 0: they stay.
  disappearingBy @42 :List(Disappearing) $sparse;
  # The same for the messages of each user of a direct chat.
  timer @43 :Int64;
  # The time of its first task; 0: it has none.
  toNote @44 :UInt64;
  # The seq that its next push note names; 0: no note is planned.
  importsInviters @45 :Bool;
  # The import that is under way has given `inviters`.
  tenant @46 :Text $sparse;
  type @47 :Text $sparse;
  # The name of the room type.
  revisions @48 :UInt64;
  # It rises when stored messages are edited, reacted to or erased.
  picture @49 :UInt64;
  picturedBy @50 :Id $sparse;
  active @51 :Int64;
  reorders @52 :Bool;
  listedUpto @53 :Id $sparse;
  filesFrom @54 :UInt64;
  termsFrom @55 :UInt64;
  recent @56 :RecentRevisions $sparse;
  meteredFrom @57 :UInt64;
  # The tenant's usage counts the records from here on; 0: none.
  deletion @58 :UInt64;
  # The version of the outbox row of a deletion that is under way.
  deleted @59 :Bool;
  # A backend has deleted it, and no message has followed.
  notifiedUpto @60 :UInt64;
  # Later messages have notified only by their mentions.
  involvedFrom @61 :UInt64;
  # The index of who wrote or is named covers the records from here on; 0: none.
  pictureBytes @62 :UInt32;
  # What the tenant's usage counts of the picture.
  receipt @63 :Erasure $sparse;
  # Of its last deletion.
  sortTime @64 :Int64;
  sortOrdinal @65 :UInt64;
  indexedTime @66 :Int64;
  members @67 :UInt32;
  indexed @68 :SearchLevel;

  enum SearchLevel {
    none @0;
    words @1;
    prefixes @2;
  }

  struct Disappearing {
    user @0 :Id;
    seconds @1 :UInt32;
  }

  struct Sealing {
    epoch @0 :UInt64;
    # The value in the last entry of the key log.
    head @1 :UInt64;
    # The seq of the last message when that entry was written.
    oldest @2 :UInt64;
    # The epoch of the first entry that is kept.
    switched @3 :Bool;
    # Disappearing messages were switched on or off since the last entry.
    memberKeys @4 :UInt64;
    # A digest of the members' keys when the last entry was written.
    readers @5 :Data $sparse;
    # The tag of the last commit.
    lasting @6 :Bool;
    # The last commit was for messages that do not disappear, and so could have history copies.
  }

  enum Kind {
    direct @0;
    room @1;
    live @2;
    # A room of which only members and events are stored.
  }
}

struct KeyLogEntry {
  # A commit, in the conversation's shard. Nodes do not look into its bytes.
  base @0 :UInt64;
  head @1 :UInt64;
  # The seq of the last message when it was written.
  sender @2 :Id;
  commit @3 :Data $sparse;
  welcome @4 :Data $sparse;
  copies @5 :List(Copy) $sparse;

  struct Copy {
    user @0 :Id;
    copy @1 :Data;
  }
}

struct Pair {
  # What is between the two of a direct chat.
  version @0 :UInt64;
  # Rises with each change.
  contacts @1 :Bool;
  since @2 :Int64;
  # They are contacts, or nothing was asked.
  lower @3 :Side;
  higher @4 :Side;
  # The user with the lower id, and the other one.

  struct Side {
    asked @0 :Int64;
    # When this one asked; 0: did not, or that is settled.
    greeting @1 :Text $sparse;
    blocked @2 :Bool;
    # By this one.
    unheard @3 :Bool;
    # The other one is not shown the request.
    unspoken @4 :Bool;
    # The request stands for a first message: this one is not shown it.
    refused @5 :Int64;
    # When the other one last rejected a request of this one.
    addressee @6 :Id $sparse;
    # The other one, once this one has made a request; nobody: not known.
  }
}

struct Contact {
  # What is between a user and somebody else, in the user's shard.
  user @0 :Id;
  # The other one.
  name @1 :Text;
  version @2 :UInt64;
  # Of the pair; what is older is ignored.
  state @3 :State;
  since @4 :Int64;
  greeting @5 :Text $sparse;
  blocked @6 :Bool;
  remark @7 :Text $sparse;
  young @8 :Bool;
  # The account that asks is some days old.
  seen @9 :Int64;
  # When the user was last seen, for the other one, who is blocked.
}

struct Stay {
  # A membership from the event that let the user in to the one that let them out.
  first @0 :UInt64;
  last @1 :UInt64;
}

struct Headstart {
  # Where an imported member begins.
  delivered @0 :UInt64;
  # No device is pushed anything up to this seq.
  read @1 :UInt64;
  readOrdinal @2 :UInt64;
}

struct Member $rule("truly_covers_shown") {
  # In the conversation's shard.
  name @0 :Text;
  owner @1 :Bool;
  joined @2 :UInt64;
  # Seq of the event that let them in.
  left @3 :UInt64;
  # Seq of the event that let them out; 0 while a member.
  delivered @4 :UInt64 $member("shown.delivered");
  read @5 :UInt64 $member("shown.read");
  earlier @6 :List(Stay) $sparse;
  # Stays before this one, oldest first: what was theirs stays theirs.
  admin @7 :Bool;
  mutedUntil @8 :Int64;
  trulyDelivered @9 :UInt64 $member("truly.delivered");
  trulyRead @10 :UInt64 $member("truly.read");
  # `delivered` and `read` are what others may know; these are for operators and push services.
  since @11 :Int64;
  # When the user came or went; 0: not known.
  vouched @12 :Bool;
  # Added by an admin.
  removed @13 :Bool;
  # Put out by an admin: does not come back by themselves.
  returnedOn @14 :UInt16;
  returns @15 :UInt8;
  # How often the user came back by themselves on that day.
  discreet @16 :Bool;
  # Neither shows nor sees what was read.
  before @17 :UInt64;
  # Countable messages before the stay, or in a direct chat before `waitsFrom`.
  waitsFrom @18 :UInt64;
  # In a direct chat: the user's settings hold back what was written from there on; 0: they do not.
  blocks @19 :List(Blocked) $sparse;
  data @20 :Text $sparse;
  # A JSON object.
  headstart @21 :Headstart $sparse;
  commitsIn @22 :UInt32;
  commits @23 :UInt8;
  # How many commits the member has made in that hour since 1970, while the keys were not stale.
  senior @24 :Bool;
  # The member was there before the owner left, and the room was imported after that.
  appRole @25 :Text $sparse;
  # A role of the room type, in the place of member or admin.
  outsider @26 :Bool;
  # The member does not belong to the tenant of the room.
  hides @27 :UInt32;
  # How often the member has hidden messages.
  rests @28 :Bool;
  # The member's inbox does not ask for the head, so the next change leaves a note.
  hasNote @29 :Bool;
  threadsRead @30 :UInt64;
  own @31 :Own $sparse;
  threadMentions @32 :List(ThreadMention) $sparse;

  struct ThreadMention {
    root @0 :UInt64;
    seq @1 :UInt64;
    by @2 :Id;
  }

  struct Own {
    # Changes that concern only this member's row of the list.
    seen @0 :UInt64;
    seenOrdinal @1 :UInt64;
    # The last record that the member had seen when writing with `unseenFrom`.
    hidden @2 :RecentRevisions $sparse;
    # Its revisions are the sum of the room's `revisions` and of `hides`.
  }

  struct Blocked {
    # Another member, and how far each of the two was when the room learned of the block.
    user @0 :Id;
    delivered @1 :UInt64 $member("own.delivered");
    read @2 :UInt64 $member("own.read");
    theirDelivered @3 :UInt64 $member("theirs.delivered");
    theirRead @4 :UInt64 $member("theirs.read");
  }
}

struct Outsider {
  # Who asked to be let into a room, is banned from it or invited; in the conversation's shard.
  name @0 :Text;
  banned @1 :Bool;
  since @2 :Int64;
  until @3 :Int64;
  # 0: for ever.
  reason @4 :Text $sparse;
  invitedBy @5 :Id $sparse;
  bannedBy @6 :Id $sparse;
  # Who wrote the reason.
  delegated @7 :Bool;
  # A backend has invited in the name of invitedBy.
}

struct Links {
  # Those of a room, in its shard.
  links @0 :List(Link) $member("all");

  struct Link {
    hash @0 :Data;
    # BLAKE2b-256 of the code.
    by @1 :Id;
    created @2 :Int64;
    until @3 :Int64;
    uses @4 :UInt32;
    # That are left.
    backend @5 :Text $sparse;
    # The name of `by`, if that is a backend. It need not be a member.
    delegated @6 :Bool;
    # A backend made it for `by`, so the user's rights do not apply.
  }
}

struct Invitation {
  # In the shard of the invited user.
  room @0 :Id;
  title @1 :Text;
  by @2 :Text;
  until @3 :Int64;
  # 0: it is over.
  members @4 :UInt32;
  isNote @5 :Bool;
  # Only in outbox rows. Nobody is invited: the conversation has the name or words of these users.
}

struct Mention {
  # A message mentions a user, in the conversation's shard. Format 9 has a Counter here.
  value @0 :UInt64 $byHand;
  by @1 :Id;
  silent @2 :Bool;
  # The message notifies nobody.
}

struct Case {
  # What was reported of a message, a room or a user, in the conversation's shard.
  version @0 :UInt64;
  # Rises with each change.
  about @1 :About;
  user @2 :Text;
  # Who wrote the message, or who was reported.
  title @3 :Text;
  seqs @4 :List(UInt64);
  opened @5 :Int64;
  until @6 :Int64;
  # Then it is deleted.
  held @7 :Bool;
  # An operator has set `until`.
  count @8 :UInt32;
  reports @9 :List(Report);
  # The first ones.
  decision @10 :Decision;
  decided @11 :Int64;
  files @12 :List(File) $lenient;
  secrets @13 :List(Secret) $sparse;
  tenant @14 :Text $sparse;
  titledBy @15 :Id $sparse;
  # Who wrote the title.

  struct Secret {
    # Opens the sealed record of the evidence that has this seq.
    seq @0 :UInt64;
    secret @1 :Data;
  }

  enum About {
    message @0;
    room @1;
    user @2;
    live @3;
    # What a reporter quotes of a live room: unproven.
  }

  enum Decision {
    open @0;
    dismissed @1;
    erased @2;
    locked @3;
  }

  struct Report {
    by @0 :Text;
    time @1 :Int64;
    reason @2 :Reason;
    text @3 :Text;
  }

  struct File {
    # Named by the evidence, and kept for it.
    keeper @0 :Id;
    seq @1 :UInt64;
    hash @2 :Data $member("what.hash");
    size @3 :UInt64 $member("what.size");
  }
}

struct Evidence {
  # The copies that a case keeps. Later reports only add edits.
  records @0 :List(Data) $lenient;
  # ServerFrames with one message each, in the order of the conversation.
  cut @1 :Bool;
  # There was more than it has place for.
}

struct ReportsMade {
  # The last reports of a user, in the user's shard; oldest first.
  reports @0 :List(Made) $member("all");

  struct Made {
    time @0 :Int64;
    conversation @1 :Id;
    seq @2 :UInt64;
    user @3 :Text;
    reason @4 :Reason;
  }
}

struct Wipe $rule("forget_only_one_user") {
  # Which messages of a conversation are to be recalled: those at `seqs`, or else those of `users` in that time.
  by @0 :Text;
  # Name of who orders it.
  seqs @1 :List(UInt64);
  users @2 :List(Id);
  since @3 :Int64;
  until @4 :Int64;
  file @5 :Data;
  # Only those that name the file with this SHA-256.
  forget @6 :Bool;
  # The account of the one user is deleted: the name is taken out of all that is kept.
  allWords @7 :Bool;
  # Also the title and the greetings that `users` wrote since then.
  addressee @8 :Id $sparse;
  # Whom the one user has asked to be a contact. Format 9 did not note it in the conversation.
  titles @9 :Bool;
  # To holders of copies: a title of the conversation was erased; with allWords, the whole room.
  endsChat @10 :Bool;
  # Only deletes a direct chat of the one user if no person remains in it.
  tenant @11 :UInt64;
  # The tenant_tag() of a user who is deleted with the tenant; 0: it is not known.
}

struct ClientId {
  # Results of sends, in the conversation's shard: a ring of 256 slots for each device.
  index @4 :UInt64;
  # Number of the first result for its device; the row has the slot index % 256 of the ring.
  counter @0 :UInt64;
  seq @1 :UInt64;
  ordinal @5 :UInt64;
  time @2 :Int64;
  digest @3 :UInt64;
  refused @7 :UInt16 $byHand;
  # The code of the error if it was refused for good: then it has no seq.
  more @6 :List(ClientId) $member("");
  # The results that follow it and were stored with it; they have none themselves.
  rewritten @8 :Bool;
  # The stored text is not the one that was sent.
  apart @9 :Bool;
}

struct Revised {
  # A message that was changed, in the conversation's shard.
  edits @0 :List(UInt64);
  # Seqs of the edits, oldest first: the last one has what it says now.
  recalled @1 :UInt64;
  # Seq of the recall; from then on the message and its edits are tombstones.
  reactions @2 :List(Reaction);
  replies @3 :UInt32;
  lastReply @4 :UInt64;
  # This belongs to its thread, which outlives a recall.
  annotations @5 :List(Annotation) $sparse;
  tally @6 :Tally $with("tally.seq");
  noPreview @7 :Bool;
  remindAt @8 :Int64;
  reminded @9 :Bool;
  metered @10 :UInt32;
  # The bytes of the annotations that the tenant's usage counts.

  struct Reaction {
    what @0 :Text;
    count @1 :UInt32;
    records @2 :List(UInt64);
    # Seqs of the latest few that stand, oldest first.
  }

  struct Tally {
    counts @0 :List(UInt64);
    voters @1 :UInt32;
    ended @2 :Bool;
    seq @3 :UInt64;
  }

  struct Annotation {
    name @0 :Text;
    data @1 :Text;
    seq @2 :UInt64;
    picture @3 :Bool;
    pictureBytes @4 :UInt32;
  }
}

struct Reacted $rule("give_each_reaction_a_record") {
  # How one member reacted to one message, in the conversation's shard.
  with @0 :List(Text);
  records @1 :List(UInt64);
  # The seq of each; format 9 has none.
  chosen @2 :List(UInt64) $sparse;
  voted @3 :UInt64;
}

struct Follower {
  # A user's part in a thread, in the conversation's shard.
  read @0 :UInt64;
  # The user has read the replies up to this seq.
  following @1 :Bool;
  unfollowed @2 :Bool;
  # By choice, so no reply or mention makes the user follow it.
  all @3 :List(Id) $sparse;
}

struct Task {
  # A task that a room or an inbox has at a time, in its shard. The key has the time and a number.
  kind @0 :Kind;
  user @1 :Id $sparse;

  enum Kind {
    expiry @0;
    # The message whose seq is the number disappears.
    note @1;
    # The room writes its push note.
    notify @2;
    # The inbox goes on with its notifications.
    order @3;
    lists @4;
    scheduled @5;
    reminder @6;
  }
}

struct Scheduled {
  # A message that its room sends later, and then its outcome.
  at @0 :Int64;
  due @1 :Int64;
  state @2 :Client.ScheduledState;
  message @3 :Data $sparse;
  role @4 :Account.Role;
  seq @5 :UInt64;
  refusal @6 :Text $sparse;
  reason @7 :Text $sparse;
  metered @8 :UInt32;
  # The bytes of the message that the tenant's usage counts.
}

struct Picture {
  # The picture of a link preview or of a room.
  bytes @0 :Data;
}

struct ListIndex {
  # The state of the index of a user's resting conversations.
  incarnation @0 :UInt32;
  # A digest. The index is valid only in this incarnation, because a restored room may be older.
  firstRest @1 :UInt64;
  lastRest @2 :UInt64;
  # The numbers of the rests in this index.
  shards @3 :UInt64;
  # Bit n: shard n may have change notes.
  places @4 :List(UInt64) $sparse;
  # The number of rests for each Mailbox.Place.
  privacy @5 :UInt64;
  blocks @6 :UInt64;
  # Digests of what receipts depend on.
  swept @7 :UInt64;
  staleChats @8 :UInt64;
  staleRooms @9 :UInt64;
  # The rests after `swept` and up to these numbers have outdated receipts.
}

struct ListTotals {
  # Sums over the rests of one scope. Each list has one element for each group.
  conversations @0 :List(UInt64);
  unread @1 :List(UInt64);
  mutedUnread @2 :List(UInt64);
  withSortTime @3 :List(UInt64);
}

struct ContactIndex {
  # One of the two rows of an index of contacts. They are in a view of the list, whose other rows
  # are counters, so the first field is that of a Counter.
  stamp @0 :UInt64;
  # The two rows are valid only if they have the same.
  epoch @1 :UInt64;
  users @2 :Data;
  # Sorted ids, each as two little-endian words.
}

struct RecentRevisions {
  # The messages that were changed last.
  entries @0 :List(Entry);
  completeAfter @1 :UInt64;
  # The entries cover all revisions after this one.

  struct Entry {
    seq @0 :UInt64;
    revision @1 :UInt64;
  }
}

struct Mailbox {
  # A conversation in a user's list, in the user's shard.
  kind @0 :Conversation.Kind;
  title @1 :Text;
  version @2 :UInt64;
  # Seq of the membership event that this row reflects; older ones are ignored.
  joined @3 :UInt64;
  left @4 :UInt64;
  readSeq @5 :UInt64;
  readOrdinal @6 :UInt64;
  earlier @7 :List(Stay) $sparse;
  since @8 :Int64;
  # When the user was let in or out.
  settings @9 :Settings $sparse;
  guest @10 :Bool;
  # Somebody else put the user there, who never wrote in it.
  tags @11 :List(Text) $sparse;
  imported @12 :UInt64;
  # No device is pushed anything up to this seq.
  sealed @13 :Bool;
  restOfFormat12 @14 :Data $member("");
  # A struct that is no longer read.
  stamp @15 :Stamp $sparse;
  picture @16 :UInt64;
  rest @17 :Rest $sparse;
  large @18 :Bool;
  # The room has refused a rest.
  addedByPerson @19 :Bool;
  # Before format 13, `guest` was also set for memberships that a backend made.
  tenant @20 :UInt64;
  # In the list of a service without a tenant: the room's tenant (list_layout.hpp); 0: not known.
  sortTime @21 :Int64;

  enum Place {
    chat @0;
    room @1;
    guestRoom @2;
    past @3;
  }

  struct Rest {
    # The state of the conversation when it was last entered in the index.
    number @0 :UInt64;
    # It rises with each rest of the user.
    seq @1 :UInt64;
    ordinal @2 :UInt64;
    time @3 :Int64;
    revisions @4 :UInt64;
    first @5 :UInt64;
    delivered @6 :UInt64;
    wrote @7 :Bool;
    preview @8 :UInt64;
    # The user can see no later message.
    unread @9 :UInt64;
    muted @10 :Bool;
    group @11 :UInt8;
    place @12 :Place;
    active @13 :Int64;
    since @14 :Int64;
    changed @15 :UInt64;
    scopes @16 :List(UInt64);
    starts @17 :List(Start) $sparse;
    sortTime @18 :Int64;
  }

  struct Start {
    # The cursor of a device that has no row of its own.
    device @0 :UInt64;
    seq @1 :UInt64;
  }

  struct Checkpoint {
    # A cursor before this version of the list has seen at least this many revisions.
    version @0 :UInt64;
    revisions @1 :UInt64;
  }

  struct Stamp {
    # The state of the conversation at the last request for changes.
    digest @0 :UInt64;
    revisions @1 :UInt64;
    changed @2 :UInt64;
    revised @3 :UInt64;
    # The versions of the list in which `digest` and `revisions` last changed.
    checkpoints @4 :List(Checkpoint) $sparse;
  }

  struct Settings {
    # What the user made of it.
    pinned @0 :Bool;
    mutedUntil @1 :Int64;
    hiddenBelow @2 :UInt64;
    # Not shown while fewer messages count than these; 0: shown.
    unreadFrom @3 :UInt64;
    # It is marked as unread from this seq on; 0: it is not.
    notify @4 :Client.Notify;
  }
}

struct PushUser {
  # The push tokens and the quiet hours of a user, in the user's shard.
  devices @0 :List(Device) $sparse;
  quietHours @1 :QuietHours $with("quiet_hours.zone");

  struct QuietHours {
    from @0 :Text;
    to @1 :Text;
    zone @2 :Text;
  }

  struct Device {
    id @0 :UInt64;
    created @1 :Int64;
    # As in the account. The entry counts while that has such a device.
    tokens @2 :List(Token) $sparse;
    # One for messages, and one for VoIP.
    hour @3 :UInt32;
    registrations @4 :UInt8;
    # How often it has set a token in that hour since 1970.
    fcmRefilledAt @5 :Int64;
    # When it has FCM's whole burst of notification messages again.
  }

  struct Token {
    app @0 :Text;
    kind @1 :Kind;
    address @2 :Text;
    # The token, the installation id, or the URL of a subscription.
    publicKey @3 :Data $sparse;
    secret @4 :Data $sparse;
    # A subscription's p256dh and auth.
    voip @5 :Bool;
    hideText @6 :Bool;
    dataOnly @7 :Bool;
    messageWords @8 :Text $sparse;
    deletedWords @9 :Text $sparse;
    callWords @10 :Text $sparse;
    since @11 :Int64;
    # When it was last set.
    threadMentions @12 :Bool;

    enum Kind {
      token @0;
      fid @1;
      subscription @2;
    }
  }
}

struct TokenClaim {
  # A device has a push token. As a row it names the token's owner, in the shard of the token's hash.
  token @0 :Id;
  # The hash.
  user @1 :Id;
  device @2 :UInt64;
  since @3 :Int64;
  what @4 :Verb;

  enum Verb {
    claim @0;
    release @1;
    drop @2;
    # To the user: another device has the token now.
  }
}

struct PushNote {
  # Members may have missed messages of a conversation.
  seq @0 :UInt64;
  due @1 :Int64;
  # The outbox relay delivers it from then on.
  ring @2 :Bool;
  # The message `seq` is a call.
  crowded @3 :Bool;
  # The room is so large that only mentions notify.
  users @4 :List(Id);
  fanOut @5 :Bool;
  # The note is also for all members whose ids follow `after`.
  after @6 :Id $sparse;
}

struct Alerted {
  # The notification that a user's devices show for a conversation with unread messages, in the user's shard. It has no text and no name.
  kind @0 :Kind;
  shown @1 :UInt64;
  # The seq of the message; 0: none.
  highest @2 :UInt64;
  # The highest seq that was shown.
  noted @3 :UInt64;
  # Messages up to here were considered.
  share @4 :UInt32;
  # Its part of the badge.
  crowded @5 :Bool;
  changed @6 :Int64;
  # When devices were last to be told something new.
  mentionSounded @7 :Int64;
  reviewAt @8 :Int64;
  # When it has to be reviewed; 0: it is up to date.
  lacking @9 :List(Lack) $sparse;
  uncounted @10 :Bool;
  # The user got a first token at `changed`. What is older only counts for the badge.
  accepted @11 :UInt64;
  # The seq of the last message whose notification a provider has accepted.
  failure @12 :Text $sparse;
  # Why the last attempt for the message that is shown has failed.
  threadShare @13 :UInt32;

  enum Kind {
    withdrawal @0;
    message @1;
    mention @2;
    ring @3;
    deleted @4;
  }

  struct Lack {
    # A device that does not have this state yet.
    device @0 :UInt64;
    need @1 :Need;
    failures @2 :UInt8;
    # 255 means that only this notification waits until `notBefore`, and not the whole device.
    notBefore @3 :Int64;
  }

  enum Need {
    badge @0;
    silent @1;
    sound @2;
  }
}

struct Cursor {
  # What a device acknowledged, in the user's shard.
  seq @0 :UInt64;
  own @1 :UInt64;
  # So many of the last it wrote itself. That they are stored it may not know.
  began @2 :UInt64;
  # Where it began when it was new. Of what is up to there it got nothing.
}

struct KeptFile {
  # A file that a user has put or keeps, in the user's shard.
  hash @0 :Data $member("file.hash");
  # SHA-256.
  size @1 :UInt64 $member("file.size");
  names @2 :UInt64;
  # Messages of the user that name it.
  since @3 :Int64;
  # When it was put, was last about to be named, or lost its last name: from then on the grace counts.
}

struct Naming {
  # Whether a message of the user names a file, in the user's shard.
  version @0 :UInt64;
  # Of the Outbox row that said so; what is older is ignored.
  named @1 :Bool;
}

struct IdSecret {
  # The key of the hashes of an app's ids and keys, in shard 0. It never changes.
  bytes @0 :Data;
}

struct Erasure {
  # The receipt of an erasure, or of the deletion of a conversation or a tenant.
  requested @0 :Int64;
  finished @1 :Int64;
  step @2 :UInt64;
  # Rises with each purge that it needs.
  files @3 :List(Data) $sparse;
  # The hashes of the files that the next purge deletes.
  retained @4 :UInt8;
  # Where the last purge has left data of the user: 1 in evidence, 2 in events.
  tenant @5 :UInt64;
  # In a receipt, which outlives the account: the tag of its tenant.
  holders @6 :List(Data) $sparse;
  # The keys of some of the rows that retain data.
  after @7 :Data $sparse;
  # The key of the last deleted file that a purge has got.
  deletion @8 :Int64;
  # When the deletion of a conversation or a tenant began.
}

struct Job {
  # How far a job has come. It is written in the append of the step that it follows.
  step @0 :Text;
  after @1 :Data $sparse;
  seq @2 :UInt64;
  done @3 :UInt64;
  begun @4 :Int64;
  progressed @5 :Int64;
}

struct Usage {
  # A change of a tenant's usage, or a sum of changes. Its encoder copies the numbers in this order.
  messages @0 :Int64;
  messageBytes @1 :Int64;
  users @2 :Int64;
  activeUsers @3 :Int64;
  # Those whose first activity of the month it was.
  fileBytes @4 :Int64;
  serviceFileBytes @5 :Int64;
  # Of services without a tenant, which outlive its deletion.
}

struct FileUsage {
  # What all files of a user take, in the user's shard.
  bytes @0 :UInt64;
  files @1 :UInt64;
  metered @2 :UInt64;
  # The bytes that the tenant's usage counts.
}

struct Outbox {
  # A change that other shards must get; deleted once all have it.
  conversation @0 :Id;
  version @1 :UInt64;
  kind @2 :Conversation.Kind;
  members @3 :List(Change);
  keeper @4 :Id $with("namings");
  # Whose files these are; no members then.
  namings @5 :List(Naming) $sparse $lenient;
  walk @7 :Walk $with("walk.service");
  # A broadcast: the message of this version goes to everybody.
  absence @8 :Absence $with("absence.users");
  # The message of this version found them away.
  closing @9 :Id $sparse;
  # A user who closed the account, and leaves rooms and contacts.
  invitation @10 :Invitation $with("invitation.room");
  invited @11 :List(Id) $with("invitation.room");
  wipe @12 :Wipe $with("wipe.by");
  wiped @13 :List(Id) $with("wipe.by");
  # The conversations that are to do it; none: all of each user whom the wipe names.
  erases @14 :Bool;
  # It takes erased words out of the lists of users: an operator waits for it.
  holders @15 :List(Id) $with("wipe.by");
  # Inboxes with copies of what the wipe has taken. They get it after the conversation's other rows.
  contacts @6 :List(ContactChange) $sparse;
  tags @16 :List(Text) $sparse;
  # Of the room, for the lists of `members`.
  sealed @17 :Bool;
  # The conversation's value, for the same lists.
  note @18 :PushNote $with("note.due");
  claim @19 :TokenClaim $with("claim.user");
  order @20 :JobOrder $with("ordered");
  ordered @21 :List(Id) $with("ordered");
  # The users or conversations that get it.
  picture @22 :UInt64;
  asOf @23 :UInt64;

  struct Change {
    user @0 :Id;
    title @1 :Text;
    joined @2 :UInt64;
    left @3 :UInt64;
    ordinal @4 :UInt64;
    # Countable messages before the first visible one: where the read cursor starts.
    earlier @5 :List(Stay) $sparse;
    guest @6 :Bool;
    # Somebody else let the user in, who had not asked for it.
    headstart @7 :Headstart $sparse;
    sortTime @8 :Int64;
  }

  struct Naming {
    # A message names a file, or does not any more.
    seq @0 :UInt64;
    hash @1 :Data $member("file.hash");
    size @2 :UInt64 $member("file.size");
    named @3 :Bool;
    forget @4 :Bool;
    # The conversation is deleted with its tenant, so no row may remember the message.
    release @5 :Bool;
    # No message is meant: an erasure ends the file's grace.
  }

  struct ContactChange {
    user @0 :Id;
    # Whose list it is.
    contact @1 :Contact $member("what");
  }
}

struct Tenant {
  # A tenant, in the shard of the inbox that owns its rows.
  name @0 :Text;
  created @1 :Int64;
  state @2 :Client.TenantState;
  stage @3 :Stage;
  # The next stage of the tenant's job.
  notBefore @4 :Int64;
  after @5 :Id;
  # The last entry of the index that this stage has ordered.
  deletedConversations @6 :UInt64;
  deletedUsers @7 :UInt64;
  deleteAt @8 :Int64;
  # When a suspended tenant's deletion begins; 0: never.
  maxUsers @9 :UInt64 $member("quotas.users");
  maxFileBytes @10 :UInt64 $member("quotas.file_bytes");
  maxMessagesPerMinute @11 :UInt32 $member("quotas.messages_per_minute");
  metered @12 :Bool;
  # Its usage has all users and their files, also those of earlier formats.
  deletionDays @13 :UInt32;
  # Of the request that has set deleteAt; 0: it is not known.
  wasSuspended @14 :Bool;
  # Before its deletion was scheduled.

  enum Stage {
    none @0;
    shutOut @1;
    rooms @2;
    chats @3;
    guests @4;
    users @5;
    usage @6;
  }
}

struct Audit {
  # An entry of the audit trail, in the shard of the change that it records.
  time @0 :Int64;
  action @1 :Text;
  actorKind @2 :Text;
  actor @3 :Text;
  tenant @4 :Text $sparse;
  target @5 :Text;
  detail @6 :Text $sparse;
  reason @7 :Text $sparse;
  user @8 :Id $sparse;
}

struct JobOrder {
  # An order that begins or continues a job, or is a part of one.
  what @0 :Verb;
  tenant @1 :Text;
  number @2 :UInt64;
  retained @3 :UInt8;
  holders @4 :List(Data) $sparse;
  time @5 :Int64;

  enum Verb {
    announce @0;
    goOn @1;
    shutOut @2;
    endConversation @3;
    endUser @4;
    forgetConversation @5;
    forgetChat @6;
    deleteConversation @7;
    foldUsage @8;
    endUsage @9;
    eraseAccount @10;
    accountPurged @11;
    buildCatalog @12;
    eraseConversation @13;
    conversationPurged @14;
    tenantPurged @15;
    expireAudit @16;
    endIssuer @17;
  }
}

struct Words {
  # One word list of a tenant or a room type.
  lines @0 :Text;
}

struct Walk {
  # How far a broadcast has come: to all users of earlier shards, and in this one up to a user.
  service @0 :Id;
  # Who sends it.
  name @1 :Text;
  shard @2 :UInt8;
  after @3 :Id;
  tenant @4 :Text $sparse;
  # Only its users get the broadcast.
}

struct Absence {
  sender @0 :Text;
  seq @1 :UInt64;
  ordinal @2 :UInt64;
  time @3 :Int64;
  users @4 :List(Absent);

  struct Absent {
    user @0 :Id $member("id");
    mentioned @1 :Bool;
    onlyMentioned @2 :Bool;
    # Would not be noted without that.
  }
}

struct Notice {
  # Somebody was away when this was written, in the user's shard until it is confirmed.
  name @0 :Text;
  kind @1 :Conversation.Kind;
  title @2 :Text;
  sender @3 :Text;
  seq @4 :UInt64;
  unread @5 :UInt64;
  mentions @6 :UInt32;
  mentioned @7 :Bool;
  time @8 :Int64;
  user @9 :Id;
  conversation @10 :Id;
}

struct TermList {
  # The hashed search terms of one message.
  terms @0 :List(UInt64);
}

struct Counter {
  # Format version and start count, in the node's own range.
  value @0 :UInt64;
}

struct NodeIdentity {
  # Which node of which cluster a data directory belongs to; none for a node on its own.
  cluster @0 :UInt64;
  node @1 :UInt64;
  disk @2 :UInt64;
  # Drawn with the directory, so that a node that lost its own is known for it.
  foundedWith @3 :UInt64;
  # The time of the backup that a founder began with; 1: it began empty; 0: it joined, or that is not known.
  clusterKeys @4 :List(UInt64) $sparse;
  # The names of the cluster keys that the node had last. Empty: it has only had its first one.
  writingKeys @5 :List(UInt64) $sparse;
  # The names of the keys that it wrote with last.
}
