@0xc5a1f2f1f3f0b7d2;

# What rooms, inboxes, outbox relays and sessions of different nodes say to each other: the part of actors/core/mail/mail.hpp that may
# leave a node. Fields are only ever added; DO NOT RENUMBER.

using Cxx = import "/capnp/c++.capnp";
using Client = import "client.capnp";
using Record = import "record.capnp";
using Id = Client.Id;
using Client.as;
using Client.byHand;
using Client.member;
using Client.rule;
using Client.sparse;
using Client.variant;
using Client.with;
$Cxx.namespace("parley::mail_schema");
$Client.header("actors/core/mail/mail.hpp");

struct Mails $byHand {
  # What went to one node in one burst, in its order.
  items @0 :List(Mail);
}

struct Mail $variant("") {
  union {
    toRoom @0 :ToRoom;
    toInbox @1 :ToInbox;
    toCourier @2 :ToCourier $byHand;
    tell @3 :Tell;
    parcel @4 :Parcel;
    outcome @5 :Data $byHand;
    # Of a command: an AdminReply whose request id is the ticket.
  }
}

struct Origin $rule("derive_caller_kind") {
  session @0 :UInt64;
  user @1 :Id;
  device @2 :UInt64;
  role @3 :Record.Account.Role;
  name @4 :Text;
  address @9 :Text $sparse;
  # Before the login.
  verdict @10 :Verdict;
  # Of the before-send hook, on the one request that comes with this origin.
  refusal @11 :Text $sparse;
  quiet @5 :Bool;
  # Sends requests only; the inbox does not know the session.
  scopes @6 :UInt16 = 65535 $byHand;
  # Those of an API key. 65535: there is no key, or it acts for the user with the scope `act`.
  actor @7 :Text $with("quiet");
  # Name of the service that acts for the user.
  file @8 :Client.Cursor $with("quiet");
  # All that it may read.
  key @12 :Text $sparse;
  # The name of the API key.
  confined @13 :Bool;
  lasts @14 :Int64;
  # Microseconds for which the login holds; 0: for ever.
  tenant @15 :Text $sparse;
  bound @16 :Bool;
  # The service, or the one that acts, belongs to the tenant.
  denied @17 :UInt16;
  # The rights that the user lacks.
  replacement @18 :Text $sparse;
  # The text that the before-send hook has put in the place of the request's.
  token @19 :UInt64;
  # The fingerprint of the credential. Release 0.4.0 sets it only for the user `service`.
  signer @20 :UInt64;
  # The name of the cluster key behind its tickets; 0: there is none.
  rowUpdates @21 :Bool;
  maxBacklog @22 :UInt32;
  compact @23 :Bool;
  profiles @24 :Bool;
  moderator @25 :Bool;
  viewedRooms @26 :List(Id) $sparse;
  # Only a viewer token has them.
  watchingSince @27 :UInt64;
  grant @28 :Record.Account.Grant $sparse;
  remote @29 :Bool;
  # It registers, and is no direct caller on loopback.

  enum Verdict {
    none @0;
    allowed @1;
    refused @2;
    replaced @3;
  }
}

struct Requests {
  from @0 :Origin;
  frames @1 :List(Data) $byHand;
  # ClientFrames as they came.
  probing @2 :Bool $member("");
  # The user has tried too many names that nobody has.
}

struct ToRoom $variant("what") {
  to @0 :Id;
  union {
    requests @1 :Requests $as("requests");
    subscribe @2 :Subscribe $as("subscribe");
    unsubscribe @3 :Unsubscribe $as("unsubscribe");
    receipt @4 :Receipt $as("receipt");
    userChecked @5 :UserChecked $as("user_checked");
    fileChecked @6 :FileChecked $as("file_checked");
    dispatch @7 :Dispatch $as("dispatch");
    wipe @8 :Data $as("wipe_order") $byHand;
    # A Record.Outbox with a wipe.
    command @9 :Data $as("command") $byHand;
    # An AdminRequest whose request id is the ticket.
    tenant @10 :JobNews $as("job_news");
    askRest @11 :AskRest $as("ask_rest");
    restingRooms @12 :RestingRooms $as("resting_rooms");
    watchLease @13 :WatchLease $as("watch_lease");
  }
}

struct Dispatch {
  # What a service sends to everybody; the outbox row of `version` is told.
  conversation @0 :Id $member("confirms.conversation");
  version @1 :UInt64 $member("confirms.version");
  user @2 :Id $member("confirms.user");
  what @3 :Requests;
}

struct WatchLease {
  thread @0 :UInt64;
  viewers @1 :UInt32;
  streams @2 :Bool;
}

struct WatchNews {
  conversation @0 :Id;
  version @1 :UInt64;
  after @2 :UInt64;
  upto @3 :UInt64;
  firstEdited @4 :UInt64;
  records @5 :Data $sparse;
  members @6 :Data $sparse;
  viewers @7 :Data $sparse;
  recheck @8 :List(Id) $sparse;
  people @9 :Data $sparse;
}

struct Subscribe {
  user @0 :Id;
  wantOwn @1 :Bool;
  epoch @2 :UInt64;
  joined @3 :UInt64;
  once @4 :Bool;
  ticket @5 :Int64;
}

struct Unsubscribe {
  user @0 :Id;
  epoch @1 :UInt64;
}

struct AskRest {
  ticket @0 :Int64;
  joined @1 :UInt64;
  seq @2 :UInt64;
  revisions @3 :UInt64;
  told @4 :Receipt;
  first @5 :UInt64;
}

struct RestDecided {
  conversation @0 :Id;
  ticket @1 :Int64;
  granted @2 :Bool;
}

struct RestingRooms {
  what @0 :Verb;
  user @1 :Id;
  epoch @2 :UInt64;
  ticket @3 :Int64;
  rooms @4 :List(Room);

  enum Verb {
    ask @0;
    listen @1;
    leave @2;
  }

  struct Room {
    id @0 :Id;
    joined @1 :UInt64;
  }
}

struct NotesFound {
  ticket @0 :Int64;
  unchanged @1 :List(Id);
  changed @2 :List(Id);
}

struct Receipt $rule("truly_covers_shown") {
  user @0 :Id;
  delivered @1 :UInt64 $member("shown.delivered");
  read @2 :UInt64 $member("shown.read");
  trulyDelivered @3 :UInt64 $member("truly.delivered");
  trulyRead @4 :UInt64 $member("truly.read");
  discreet @5 :Bool;
  blocked @6 :List(Id) $sparse;
}

struct UserChecked {
  user @0 :Id;
  exists @1 :Bool;
  full @2 :Bool;
  contactsFull @3 :Bool;
  blocksFull @4 :Bool;
  askingFull @5 :Bool;
  askedFull @6 :Bool $member("");
  # Only nodes of format 9 say so.
  chatsFull @7 :Bool;
  refuses @8 :Bool;
  invitedOnly @9 :Bool;
  young @10 :Bool;
  write @11 :Client.Audience;
  waitMs @12 :UInt32;
  counted @13 :UInt64;
  unlistedFull @14 :Bool;
  confined @15 :Bool;
  closed @16 :Bool;
  blocksOne @17 :Bool;
  hasKeys @18 :Bool;
  outsider @19 :Bool;
  locked @20 :Bool;
  service @21 :Bool;
  denied @22 :UInt16;
  inDefaultDirectory @23 :Bool;
}

struct ToInbox $variant("what") {
  to @0 :Id;
  union {
    requests @1 :Requests $as("requests");
    head @2 :Head $as("head");
    checkUser @3 :Id $as("check_user") $byHand;
    # The room that asks.
    membership @4 :Data $as("membership_change") $byHand;
    # A Record.Outbox with one member.
    detach @5 :UInt64 $as("detach") $member("session");
    # The session that is gone.
    pulse @6 :Origin $as("pulse") $member("from");
    # A session that thinks it is logged in.
    fileHeld @7 :FileOf $as("file_held");
    # On the disks of enough nodes.
    takeFile @8 :FileOf $as("take_file");
    # The user may have it.
    checkFile @9 :FileOf $as("check_file");
    # Asked by a room.
    namings @10 :Data $as("naming_change") $byHand;
    # A Record.Outbox without members.
    unneededFile @11 :Id $as("unneeded_file") $member("file");
    contact @12 :Data $as("contact_news") $byHand;
    # A Record.Outbox with one contact.
    presence @13 :PresenceNote $as("presence_note");
    absence @14 :Data $as("absence_note") $byHand;
    # A Record.Outbox with one absent user.
    invitation @16 :Data $as("invitation_news") $byHand;
    # A Record.Outbox with an invitation.
    wipe @17 :Data $as("wipe_order") $byHand;
    command @18 :Data $as("command") $byHand;
    # Both as in ToRoom.
    missed @22 :Missed $as("missed_messages");
    token @23 :TokenNews $as("token_news");
    tenant @24 :JobNews $as("job_news");
    restDecided @27 :RestDecided $as("rest_decided");
    notesFound @28 :NotesFound $as("notes_found");
    profileChange @29 :Id $as("profile_change") $member("user");
    # For the shard of `to`, which tells its inboxes.
  }
  host @15 :Id $member("");
  # Of checkUser: who would take the user in.
  reaches @19 :List(Id) $member("");
  report @20 :Data $member("");
  # Of checkUser, to the host's own inbox. The report is a Record.ReportsMade with one entry.
  among @21 :List(Id) $member("");
  # Of checkUser: has the user blocked one of these?
  askedIn @25 :Text $member("");
  asOutsider @26 :Bool $member("");
  # A checkUser names the tenant that asks, and whether it would add a user of none.
}

struct Missed {
  conversation @0 :Id;
  version @1 :UInt64;
  what @2 :Record.PushNote;
}

struct TokenNews {
  conversation @0 :Id;
  version @1 :UInt64;
  what @2 :Record.TokenClaim;
}

struct JobNews {
  conversation @0 :Id $member("confirms.conversation");
  version @1 :UInt64 $member("confirms.version");
  user @2 :Id $member("confirms.user");
  what @3 :Record.JobOrder;
}

struct PresenceNote $rule("has_known_values") {
  kind @0 :Kind;
  user @1 :Id;
  name @2 :Text;
  epoch @3 :UInt64;
  state @4 :Client.ServerFrame.Presence.State;
  lastSeen @5 :Int64;
  watches @6 :Bool;
  tenant @7 :Text $sparse;
  tooManyWatchers @8 :Bool;
  shardIsFull @9 :Bool;

  enum Kind {
    greet @0;
    ask @1;
    tell @2;
    answer @3;
    unwanted @4;
  }
}

struct File {
  hash @0 :Data;
  size @1 :UInt64;
}

struct FileChecked {
  user @0 :Id;
  file @1 :File;
  kept @2 :Bool;
}

struct FileOf $byHand {
  file @0 :File;
  session @1 :UInt64;
  request @2 :UInt64;
  # Who is to be answered; or
  room @3 :Id;
  home @4 :UInt8;
  # The shard whose nodes have it.
  tenant @5 :UInt64;
  # The tag of the request's tenant; 0: none.
  statesTenant @6 :Bool;
  # False in a checkFile of an older node.
  bound @7 :Bool;
  # The request came with an API key that is bound to that tenant.
}

struct Head {
  conversation @0 :Id;
  seq @1 :UInt64;
  ordinal @2 :UInt64;
  told @3 :Receipt;
  hasOwn @4 :Bool;
  ownSeq @5 :UInt64;
  ownOrdinal @6 :UInt64;
  time @7 :Int64;
  revisions @8 :UInt64;
  first @9 :UInt64;
  ticket @10 :Int64;
  sortTime @11 :Int64;
  threadMentions @12 :List(Id) $sparse;
}

struct ToCourier {
  shard @0 :UInt8 $member("");
  conversation @1 :Id;
  version @2 :UInt64;
  user @3 :Id;
  # Whose shard has the change.
}

struct Tell $byHand {
  conversation @0 :Id;
  users @1 :List(Id);
  union {
    messages @2 :List(Data);
    # ServerFrames with one message each, consecutive.
    show @3 :Data;
    # A ServerFrame for every device.
    rowChanged @6 :Void;
  }
  droppable @4 :Bool;
  live @5 :Bool;
}

struct Parcel $rule("map_unknown_reason") {
  session @0 :UInt64 $member("to");
  frames @1 :List(Frame);
  login @2 :Origin $sparse;
  # Null unless the session is logged in from now on.
  close @3 :Client.ErrorCode;
  # `none` unless the connection is to be closed.
  ended @4 :Bool;
  # The inbox ended: its next life must be told of the session.
  live @5 :Bool;
  misses @6 :UInt16;
  idSecret @7 :Data $sparse;
  rightsChanged @8 :Bool;
  denied @9 :UInt16;
  # The rights that the user lacks from now on.
  watched @10 :WatchNews $sparse;

  struct Frame {
    request @0 :UInt64;
    bytes @1 :Data;
  }
}
