@0xb3e1c64a9d27f085;

# What operators set for webhooks, and the rows that say which events wait for them. Fields are only ever added; DO NOT
# RENUMBER.

using Cxx = import "/capnp/c++.capnp";
using Client = import "client.capnp";
using Id = Client.Id;
using Client.byHand;
using Client.member;
using Client.rule;
using Client.sparse;
using Client.with;
$Cxx.namespace("parley::webhook_schema");

struct Webhooks {
  # The cluster's settings. Shard 0 has the original, and every other shard a copy.
  version @0 :UInt64;
  lastId @1 :UInt64;
  all @2 :List(Webhook) $member("webhooks");
  restored @3 :Int64;
  # When the oldest backup was made that this data came back from; 0: none. Later events have their time in their id.
  pushApps @4 :List(PushApp) $member("push.apps") $sparse;
  pushDelayMs @5 :UInt32 = 3000 $member("push.delay_ms");
  operations @6 :Operations $sparse;
  rights @7 :Rights $with("rights.version");
  app @8 :App $sparse;
  issuers @9 :List(IssuerEnd) $sparse;
}

struct IssuerEnd {
  # When the tokens of an API key end. schema/grant.hpp explains the fields.
  issuer @0 :UInt64;
  ends @1 :Int64;
  changed @2 :Int64;
}

struct App {
  # The settings of the whole app. schema/app_settings.hpp explains the fields.
  registration @0 :Client.Registration;
  directory @1 :Text $sparse;
  roomType @2 :Text $sparse;
  presence @3 :Client.Visibility;
  search @4 :Bool;
  wordLists @5 :UInt8;
}

struct Rights {
  # The room types and the profiles of rights. schema/rights.hpp explains the fields.
  version @0 :UInt64;
  roomTypes @1 :List(RoomType) $sparse;
  profiles @2 :List(Profile) $sparse;

  struct RoomType {
    name @0 :Text;
    roles @1 :List(Role) $sparse;
    hideMemberEvents @2 :Bool;
    threadsApart @3 :Bool;
    pushEveryMessage @4 :Bool;
    watcherRole @5 :Text $sparse;
  }

  struct Role {
    name @0 :Text;
    rank @1 :UInt8;
    can @2 :UInt64;
  }

  struct Profile {
    name @0 :Text;
    allow @1 :UInt16;
    deny @2 :UInt16;
  }
}

struct Operations {
  # The settings that operators share. schema/operations.hpp explains the fields.
  operators @0 :List(OperatorKey) $sparse;
  schedule @1 :BackupPlan;
  backups @2 :List(MadeBackup) $sparse;
  verified @3 :Int64;
  backupFailure @4 :Failure;
  verifyFailure @5 :Failure;
  restoredFrom @6 :Int64;
  takeover @7 :Takeover $sparse;
  unreviewed @8 :List(Rollback) $sparse;
  unrepeated @9 :List(Rollback) $sparse;

  struct Rollback {
    moment @0 :Int64;
    until @1 :Int64;
  }

  struct Takeover {
    asked @0 :Bool;
    done @1 :Int64;
    failure @2 :Text $sparse;
    pausedWebhooks @3 :List(UInt64) $sparse;
    pausedApps @4 :List(Text) $sparse;
    pausedSchedule @5 :BackupPlan $sparse;
    needsReview @6 :Bool;
  }

  struct Failure {
    time @0 :Int64;
    text @1 :Text $sparse;
  }
}

struct OperatorKey {
  name @0 :Text;
  role @1 :Role;
  hash @2 :Data $sparse;
  created @3 :Int64;
  expires @4 :Int64;
  lastUsed @5 :Int64;

  enum Role {
    viewer @0;
    moderator @1;
    admin @2;
  }
}

struct BackupPlan {
  target @0 :Text $sparse;
  every @1 :UInt64;
  keep @2 :UInt32;
  rate @3 :UInt64;
  allowMissingFiles @4 :Bool;
  continuous @5 :Bool;
}

struct MadeBackup {
  target @0 :Text $sparse;
  time @1 :Int64;
  bytes @2 :UInt64;
  uploaded @3 :UInt64;
  files @4 :UInt64;
  missingFiles @5 :UInt64;
  milliseconds @6 :UInt64;
  verified @7 :Int64;
  extra @8 :Bool;
}

struct PushApp {
  # A named set of credentials for one provider of push notifications. schema/push_app.hpp explains the fields.
  name @0 :Text;
  provider @1 :Client.PushProvider;
  off @2 :Bool;
  text @3 :Bool;
  key @4 :Text $sparse;
  keyId @5 :Text $sparse;
  issuer @6 :Text $sparse;
  topic @7 :Text $sparse;
  url @8 :Text $sparse;
  tokenUrl @9 :Text $sparse;
  publicKey @10 :Text $sparse;
  hosts @11 :List(Text) $sparse;
}

struct Webhook $rule("settle_filters") {
  id @0 :UInt64;
  url @1 :Text;
  byKey @2 :Bool;
  # An API key set the URL, not an operator.
  events @3 :List(Text);
  rooms @4 :List(Id);
  users @5 :List(Text);
  kinds @6 :List(Text);
  # Filters; an empty one lets everything through.
  content @7 :Bool;
  ownKey @8 :Text;
  # SERVICE/KEY: what that API key wrote is left out.
  off @9 :Bool;
  beforeSend @10 :Bool;
  # It is asked before something is stored, and gets no events.
  failsOpen @11 :Bool;
  timeoutMs @12 :UInt32;
  secret @13 :Data;
  oldSecret @14 :Data;
  oldUntil @15 :Int64;
  replays @16 :UInt64;
  # How many there were; the last one goes back to:
  replaySince @17 :Int64;
  pull @18 :Bool;
  # It is a feed: it has no URL, and workers pull its events.
  tags @19 :List(Text) $sparse;
  # A filter: rooms with one of these.
  with @20 :List(Text) $sparse;
  # What events have besides: people, room.
  tenant @21 :Text $sparse;
  # A filter: only what belongs to this tenant.
  name @22 :Text $sparse;
  # Its name in a setup file.
}

struct Places $byHand {
  # Of a conversation: where each webhook goes on that has not been told everything.
  all @0 :List(Place);

  struct Place {
    webhook @0 :UInt64;
    seq @1 :UInt64;
    entry @2 :UInt64;
    # Of the room's log.
    since @3 :Int64;
    # The next event is not older.
    replay @4 :UInt64;
    lease @5 :UInt64;
    leasedUntil @6 :Int64;
    # Of a feed: a worker has the next events until then.
    gaps @7 :List(Gap) $sparse;
    # Oldest first.
  }

  struct Gap {
    # What was written while the webhook's filters left the conversation out.
    seq @0 :UInt64;
    entry @1 :UInt64;
    endSeq @2 :UInt64;
    endEntry @3 :UInt64;
    # The first ones behind the gap. They are the greatest number while it lasts.
  }
}

struct Event $rule("has_known_type") {
  # About a person, until a webhook has it; or one that a receiver has refused.
  type @0 :UInt8;
  time @1 :Int64;
  facts @2 :Data $byHand;
  # An AdminReply with facts; none if the event is in a conversation.
  status @3 :UInt16;
  refused @4 :Int64;
  timer @5 :UInt64;
  # Identifies the timer that caused it; 0: none did.
}
