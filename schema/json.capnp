@0xd4c9a7e15b3f6028;

# Describes the JSON that is written by hand, for the OpenAPI document: what client.capnp leaves to a $shape, what only
# HTTP has, and what webhooks get. No message has the layout of these structs, so their numbers mean nothing. The tests
# compare every answer and event with this description.
#
# Each struct at the top is a named type. It is one of requests if its name ends in Request. A union with a $tag is one
# type for each member, whose value stands in `data` unless it is $flat.

using Client = import "client.capnp";
using Client.Id;
using Client.flat;
using Client.form;
using Client.json;
using Client.optional;
using Client.required;
using Client.tag;

struct Shape {
  # Groups of fields that stand in other objects.

  # -- in requests --

  struct Addressee {
    to @0 :Id;
    # A conversation. The first message to @bob creates the direct chat.
  }

  struct GrowingText {
    to @0 :Addressee $flat;
    content @1 :Content $flat;
  }

  struct Credentials {
    password @0 :Text;
    # Exactly one of `password`, `token` and `jwt` is given.
    token @1 :Data;
    # The token of the device.
    jwt @2 :Text;
    # A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates the account if there
    # is none.
  }

  struct Resume {
    resume @0 :List(Client.Cursor);
    # What this device already holds, where that may be more than it could acknowledge before the connection broke.
    autoAck @1 :Bool;
    # The node acknowledges pushed messages for the client, once a WebSocket ping behind them is answered.
  }

  struct WhichDevices {
    devices @0 :List(UInt64) $form("short_id");
    # Exactly one of `devices` and `others` is given.
    others @1 :Bool;
    # All devices but the one that asks.
  }

  struct Change {
    target @0 :UInt64 $required;
    # The seq of the message.
    change @1 :RevisionKind $required;
    content @2 :Content $flat;
    reaction @3 :Text;
    # An emoji or a word.
  }

  struct ContactChange {
    change @0 :Verb $required;
    text @1 :Text;
    # The greeting of a request, or the remark.

    enum Verb $json("ContactChange") {
      # What the user does about another user.
      request @0;
      # Asks to be contacts. If the other user has asked, they are contacts from now on.
      withdraw @1;
      # Takes the user's request back.
      accept @2;
      reject @3;
      remove @4;
      block @5;
      # Nothing of the other user reaches the user in their chat. The other user is not told.
      unblock @6;
      remark @7;
      # Sets a note that nobody else sees.
    }
  }

  struct LinkChange {
    change @0 :Verb;
    code @1 :Data;
    # Of a new link: 16 random bytes. Without them the node draws some.
    seconds @2 :UInt32;
    # How long a new link holds; by default 7 days.
    uses @3 :UInt32;
    # How many may come in by a new link; by default 100.
    link @4 :UInt64 $form("short_id");
    # The link to revoke.

    enum Verb $json("LinkChange") {
      # What `links` does; by default it lists them.
      list @0;
      make @1;
      revoke @2;
    }
  }

  struct Entrance {
    access @0 :Client.Access;
  }

  struct ListPlace {
    which @0 :Client.ClientFrame.ConversationsRequest.Which;
    # By default those that are shown.
    page @1 :Text;
    # The `next` of the answer before.
  }

  struct PageBefore {
    page @0 :UInt64;
    # The `next` of the answer before. It takes the place of `before`.
  }

  struct RestOfNotice {}

  # -- in both directions --

  struct Content {
    text @0 :Text $optional;
    # Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
    file @1 :Client.Content.File $optional;
    location @2 :Client.Content.Location $optional;
    kind @3 :Text $optional;
    # The kind of a custom message, which the app chooses.
    body @4 :Data $optional;
    # The body of a custom message. The node does not look into it.
    replyTo @5 :UInt64 $optional;
    # The seq of the message that this one answers.
    mentions @6 :List(Text) $optional;
    # The names of the members who are mentioned.
    forwarded @7 :Text $optional;
    # The sender's own name marks a forwarded message. The node drops any other name.
    interrupted @8 :Bool $optional;
    # The text grew and was not finished. Only the node sets it.
    data @9 :Text $optional $form("json");
    # The app's own JSON object, up to 2 KiB. It is content: a recall erases it.
    sealed @10 :Client.Content.Sealed $optional;
    attachments @11 :List(Client.Content.File) $optional;
    # Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them.
    thread @12 :UInt64 $optional;
    # The seq of the message in whose thread this one is a reply.
    mentionAll @13 :Bool $optional;
    # All members of the room are mentioned.
    expires @14 :Int64 $optional;
    # When the message disappears. Only the node sets it.
    fallback @15 :UInt32 $optional;
    # Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
    alert @16 :Client.Alert $optional;
  }

  struct FileAddress {
    url @0 :Text $optional;
    # Where the bytes are, as for a plain file.
  }

  struct PictureSize {
    width @0 :UInt32 $optional;
    # Of a picture or film, in pixels, so that clients can leave room for it.
    height @1 :UInt32 $optional;
    url @2 :Text $optional;
    # Where the bytes are. It opens this file only, for some hours. Requests may have it, and it is ignored.
  }

  # -- in answers --

  struct MessageBody {
    clientId @0 :ClientId $optional;
  }

  struct EventValues {
    event @0 :Text;
    # The kind in English words, for people.
    role @1 :Client.Role $optional;
    # The role in `appointed`, `invitersChanged` and `mentionAllChanged`.
    accessKind @2 :Client.Access $optional;
    # Of `accessChanged`.
    access @3 :Text $optional;
    # The same in English words.
    keep @4 :Client.Retention $optional;
    # Of `keepChanged`.
  }

  struct Revised {
    content @0 :Content $flat;
    edited @1 :UInt64 $optional;
    # In history: the seq of the last edit.
    reactions @2 :Text $optional $form("numbers_by_text");
    # In history: how many members react in each way.
    reactionRecords @3 :Text $optional $form("numbers_by_text");
    # In history: the seq of the latest reaction of each kind, by which an admin recalls it.
    replies @4 :UInt32 $optional;
    # In history: how many replies its thread has.
    lastReply @5 :UInt64 $optional;
    # In history: the seq of the last one.
  }

  struct Revision {
    target @0 :UInt64;
    # The seq of the message that is changed.
    change @1 :RevisionKind;
    content @2 :Content $flat;
    reaction @3 :Text $optional;
    count @4 :UInt32 $optional;
    # How many members react in this way now.
    message @5 :UInt64 $optional;
    # Of the recall of a reaction: the seq of the message that has lost it.
  }

  struct RetryAdvice {
    retryAfterMs @0 :UInt32 $optional;
    # If the request may be repeated: after so many milliseconds.
  }

  struct Elsewhere {
    elsewhere @0 :List(Text);
    # Where other nodes listen for clients, best first. Go there at once.
  }

  struct NextPage {
    next @0 :Text $optional;
    # The `page` of the next request; none: that was all.
  }

  struct AvatarAddress {
    avatarUrl @0 :Text $optional;
    # Where the node serves a picture that the user has uploaded.
  }

  struct SessionLength {
    seconds @0 :UInt64;
  }

  struct IdOfName {}

  struct OwnerOfRole {}

  # -- in events --

  struct SealedMark {
    sealed @0 :Bool $optional;
    # The content is encrypted end to end, and is left out.
  }

  struct InConversation {
    type @0 :Text;
    # As in history: message, revision, tombstone or event.
    conversationKind @1 :Client.ServerFrame.Conversation.Kind;
    to @2 :Text $optional;
    # In a direct chat: the name of the other user, unless that is a service.
    held @3 :Bool $optional;
    # That user does not get the message, because of a block or a setting.
    people @4 :List(Client.ServerFrame.UserProfile) $optional;
    # With `people`: the sender, the other user of a direct chat, and the members whom an event names.
    room @5 :RoomContext $optional;
  }
}

struct RoomContext {
  # What a webhook with `room` gets of the room, as it is when the event leaves.
  key @0 :Text $optional;
  tags @1 :List(Text);
  data @2 :Text $optional $form("json");
}

enum RevisionKind {
  # How a message is changed.
  edit @0;
  # Replaces its content.
  recall @1;
  # Removes its content everywhere but where it was received.
  react @2;
  unreact @3;
}

struct ClientId {
  # The id that the sender gave a message.
  device @0 :UInt64 $form("short_id");
  counter @1 :UInt64 $form("decimal");
}

struct Message $tag("type") {
  # An entry in the timeline of a conversation.
  header @0 :Client.Message $flat;
  union {
    content @1 :Shape.Revised $json("message") $flat;
    # What a person or a bot wrote.
    event @2 :Client.Event $flat;
    # A change of a room, in its timeline or in its log.
    revision @3 :Shape.Revision $flat;
    # A change of an earlier message.
    tombstone @4 :Client.Tombstone $flat;
    # Stands in the place of a message that is gone.
    unknown @5 :Void;
    # A kind of entry that a later version wrote.
  }
}

# -- HTTP --------------------------------------------------------------------------------------------------------------

struct PathRequest {
  # What may stand in a path.
  conversation @0 :Text;
  # The id of a conversation, or @bob for the direct chat with bob. API keys may also write key:KEY or id:ID.
  room @1 :Text;
  # The id of a room. API keys may also write key: and the app's key.
  name @2 :Text;
  # A user: @ and the name. API keys may also write id: and the app's id.
  member @3 :Text;
  # A user: @ and the name. API keys may also write id: and the app's id.
  seq @4 :UInt64;
  # The number of a message in its conversation.
  change @5 :Shape.ContactChange.Verb;
  device @6 :UInt64 $form("short_id");
  link @7 :UInt64 $form("short_id");
  sha256 @8 :Data;
  # The SHA-256 of the whole file.
  feed @9 :UInt64;
  # The id of a webhook with `pull`.
}

struct SettleFeedRequest {
  done @0 :List(Text);
  # The cursors of batches that are handled. With those of `keep` there are at most 32.
  keep @1 :List(Text);
  # The cursors of batches whose leases begin again.
  lease @2 :UInt32;
  # Seconds for which no other worker gets these conversations, 5 to 600; by default 60.
}

struct PullFeedRequest {
  settle @0 :SettleFeedRequest $flat;
  wait @1 :UInt32;
  # Seconds for which the request waits for events, up to 30.
  limit @2 :UInt32;
  # At most so many batches, up to 16; by default 8.
}

struct SettledFeed {
  # What became of the cursors of a request.
  conflicts @0 :List(Text);
  # Cursors whose leases were over: another worker has their events, or they were confirmed before.
}

struct PulledFeed {
  # Events of a feed, which are leased to the worker that asked.
  batches @0 :List(Client.ServerFrame.Batches.Batch);
  settled @1 :SettledFeed $flat;
}

struct WayRequest {
  user @0 :Text;
  # Who is going to log in.
}

struct ReadinessRequest {
  all @0 :Bool;
  # If it is given, the node is ready only while all shards have leaders.
}

struct ChangeProfileRequest {
  shown @0 :Client.Profile $flat;
  visibility @1 :Client.Visibility;
}

struct MailingRequest {
  to @0 :List(Text);
  # Up to 256 users, each with @ before the name.
  content @1 :Shape.Content $flat;
}

struct MessagesRequest {
  before @0 :UInt64;
  # Only messages with a lower seq. The page has the last ones of these.
  after @1 :UInt64;
  # Only messages with a higher seq. The page has the first ones of these.
  since @2 :Int64;
  # Only messages from this time on.
  until @3 :Int64;
  # Only messages up to this time.
  limit @4 :UInt32;
  # At most so many, up to 256; by default 50.
  page @5 :Text;
  # The `next` of the answer before.
  shared @6 :Bool;
  # With false, the messages that the room shares with members who joined later are left out.
  with @7 :List(Text);
  # `people` adds the profiles of the users whom the page names. `data` adds their data.
  thread @8 :UInt64;
  # Only the replies in the thread of the message with this seq. A page has up to 64.
}

struct RemovalRequest {
  for @0 :Scope;

  enum Scope $json("RemovalScope") {
    # For whom a message is removed.
    all @0;
    # It is recalled. This is the default.
    me @1;
    # It is hidden from the user.
  }
}

struct UploadPartRequest {
  size @0 :UInt64;
  # The bytes of the whole file.
  from @1 :UInt64;
  # How many bytes stand before this part.
}

struct DownloadRequest {
  ticket @0 :Text;
  # From the `url` of a file or an `avatarUrl`. It takes the place of a token.
  v @1 :Text;
  # From an `avatarUrl`. The node ignores it; it gives each picture an address of its own.
  index @2 :UInt32;
  # Which of the message's attachments, from 0 on.
  thumbnail @3 :Bool;
  # Downloads the thumbnail of that file.
}

struct Problem {
  # A refusal over HTTP (RFC 9457).
  type @0 :Text;
  # urn:parley:error: and the code.
  title @1 :Text;
  # The cause, for people.
  status @2 :UInt16;
  code @3 :Client.ErrorCode;
  retryable @4 :Bool $optional;
  # Whether the same request, with the same Idempotency-Key, may succeed later.
  request @5 :Text $optional;
  # Names the request in the node's log.
  done @6 :List(Text) $optional;
  # Of a PATCH: the fields that were changed before the refusal.
  stopped @7 :Bool $optional;
  # With `conflict`: a reader has stopped the growing message.
}

struct Limits {
  # What a node offers, and how much.
  agent @0 :Text;
  # The node's program and its version.
  features @1 :List(Text);
  maxTextBytes @2 :UInt32;
  maxBodyBytes @3 :UInt32;
  # The size of a request's body in JSON.
  maxPage @4 :UInt32;
  # The greatest `limit`.
  maxReceivers @5 :UInt32;
  # The users of one POST /v1/messages.
  signInUrl @6 :Text $optional;
  # Where the web chat sends people to log in.
  advice @7 :Text $optional;
  # What an operator should change about the proxy through which the request came.
}

struct Way {
  # Where a user is served best.
  nodes @0 :List(Text);
  # Addresses of nodes, best first. An empty list means: stay.
}

struct MessagesPage {
  # Some messages of a conversation, oldest first.
  conversation @0 :Id;
  head @1 :UInt64;
  # The seq of the last message of the conversation.
  first @2 :UInt64;
  # Messages before this seq were deleted because of their age; 0: none were.
  messages @3 :List(Message);
  next @4 :Shape.NextPage $flat;
  people @5 :List(Client.ServerFrame.UserProfile) $optional;
  # The profiles of the users whom this page names, if they were asked for.
}

struct Mailing {
  # What became of a message to several users.
  results @0 :List(Result);
  # In the order of `to`.

  struct Result {
    # Has either the place of the stored message, or the code of its refusal.
    to @0 :Text;
    conversation @1 :Id $optional;
    seq @2 :UInt64 $optional;
    time @3 :Int64 $optional;
    repeated @4 :Bool $optional;
    # It had been stored before.
    code @5 :Client.ErrorCode $optional;
  }
}

struct Upload {
  # A file is durable, and messages may name it.
  sha256 @0 :Data;
  size @1 :UInt64;
  # In bytes.
}

struct ClosedAccount {
  # An account is closed, and its data is being erased.
  remains @0 :List(Text);
  # What is not erased, for people.
}

# -- webhooks ----------------------------------------------------------------------------------------------------------

struct WebhookBatch {
  # What a webhook receives.
  type @0 :Type;
  timestamp @1 :Text;
  # When the request was made, as in RFC 3339.
  data @2 :List(Event);
  # The events of one conversation or one user are in order.

  enum Type {
    # The type of a request with events.
    batch @0;
  }
}

struct Event $json("WebhookEvent") $tag("type") {
  # Something that happened. A webhook without content gets no text, body, file, attachments, location, reaction, data,
  # title or label.
  id @0 :Text;
  # A repeat of the event has the same id.
  time @1 :Int64;
  # When it happened.
  union {
    messageCreated @2 :MessageData $json("message.created");
    # A message was stored.
    messageEdited @3 :RevisionData $json("message.edited");
    # A message was edited.
    messageRecalled @4 :RecallData $json("message.recalled");
    # A message was recalled. One that was recalled before its turn comes only as this, without its text.
    reactionAdded @5 :RevisionData $json("reaction.added");
    # A member reacted to a message.
    reactionRemoved @6 :RevisionData $json("reaction.removed");
    # A reaction was taken back. If an admin has recalled it, `message` stands in the place of `reaction` and `count`.
    roomCreated @7 :RoomData $json("room.created");
    # A room was created.
    roomChanged @8 :RoomData $json("room.changed");
    # A setting of a room has changed. `eventKind` says which.
    roomDissolved @9 :RoomData $json("room.dissolved");
    # A room was dissolved.
    memberAdded @10 :RoomData $json("member.added");
    # Users were added to a room.
    memberJoined @11 :RoomData $json("member.joined");
    # A user entered a room.
    memberLeft @12 :RoomData $json("member.left");
    # A member left a room.
    memberRemoved @13 :RoomData $json("member.removed");
    # Members were removed from a room.
    memberRole @14 :RoomData $json("member.role");
    # Members have another role.
    memberAsked @15 :RoomLogData $json("member.asked");
    # A user asks to be let into a room.
    memberRefused @16 :RoomLogData $json("member.refused");
    # Users who asked were not let in.
    memberInvited @17 :RoomLogData $json("member.invited");
    # Users were invited to a room.
    memberBanned @18 :RoomLogData $json("member.banned");
    # Users were banned from a room.
    memberUnbanned @19 :RoomLogData $json("member.unbanned");
    # A ban was lifted.
    memberMuted @20 :RoomLogData $json("member.muted");
    # Members were muted, or their mute was lifted.
    userRegistered @21 :RegistrationData $json("user.registered");
    # An account was created.
    userDeleted @22 :DeletionData $json("user.deleted");
    # An account was closed.
    userLocked @23 :LockData $json("user.locked");
    # An account was locked.
    userUnlocked @24 :UserData $json("user.unlocked");
    # An account was unlocked. A lock that runs out is no event.
    userAway @25 :AbsenceData $json("user.away");
    # A user was away when a message was written. It is meant for push services, and needs no --notices.
    deviceAdded @26 :DeviceData $json("device.added");
    # A device logged in for the first time. Temporary devices cause no event.
    deviceRevoked @27 :DeviceData $json("device.revoked");
    # A device was logged out for good.
    contactAccepted @28 :ContactData $json("contact.accepted");
    # Two users have become contacts.
    eventsLost @29 :LossData $json("events.lost");
    # Retention has deleted messages before their turn. It passes every filter of event types.
    webhookTest @30 :TestData $json("webhook.test");
    # An operator tests the webhook.
    userBlocked @31 :BlockData $json("user.blocked");
    # A user has blocked another one.
    userUnblocked @32 :BlockData $json("user.unblocked");
    # A user has ended a block.
  }
}

struct MessageData {
  # A message, as in history.
  header @0 :Client.Message $flat;
  context @1 :Shape.InConversation $flat;
  content @2 :Shape.Content $flat;
  mark @3 :Shape.SealedMark $flat;
}

struct RevisionData {
  # A change of a message, as in history.
  header @0 :Client.Message $flat;
  context @1 :Shape.InConversation $flat;
  revision @2 :Shape.Revision $flat;
  mark @3 :Shape.SealedMark $flat;
}

struct RecallData {
  # The recall of a message, or the tombstone of the message.
  header @0 :Client.Message $flat;
  context @1 :Shape.InConversation $flat;
  target @2 :UInt64;
  # The seq of the message that was recalled.
  change @3 :RevisionKind $optional;
  why @4 :Client.Tombstone.Why $optional;
  thread @5 :UInt64 $optional;
  # The seq of the message whose thread has lost this reply.
  expired @6 :Bool $optional;
  # The message has disappeared before its turn. One that disappears later causes no event.
}

struct RoomData {
  # An event in the timeline of a room.
  header @0 :Client.Message $flat;
  context @1 :Shape.InConversation $flat;
  event @2 :Client.Event $flat;
}

struct RoomLogData {
  # An entry of the log of a room. Such events are not replayed, and do not pass a filter of users.
  conversation @0 :Id;
  seq @1 :UInt64 $optional;
  # Only if version 0.1.0 wrote the event into the timeline.
  ordinal @2 :UInt64 $optional;
  time @3 :Int64;
  senderId @4 :Id;
  sender @5 :Text;
  # The name of the user who did it.
  clientId @6 :ClientId $optional;
  context @7 :Shape.InConversation $flat;
  event @8 :Client.Event $flat;
}

struct UserData {
  # A user.
  user @0 :Text;
  # The name of the user.
  people @1 :List(Client.ServerFrame.UserProfile) $optional;
  # With `people`: the users whom the event is about.
}

struct BlockData {
  # A block, which the other user is not told of.
  user @0 :UserData $flat;
  other @1 :Text;
  # The name of the user who is blocked, or was.
}

struct DeletionData {
  # A closed account.
  user @0 :UserData $flat;
  id @1 :Text $optional;
  # The app's id of the user.
}

struct RegistrationData {
  # A new account.
  user @0 :UserData $flat;
  by @1 :Means;

  enum Means $json("RegistrationMeans") {
    # How an account was created.
    password @0;
    jwt @1;
    service @2;
  }
}

struct LockData {
  # A locked account.
  user @0 :UserData $flat;
  until @1 :Int64 $form("end_of_mute");
}

struct AbsenceData {
  # A message for a user who was away.
  user @0 :UserData $flat;
  conversation @1 :Id;
  kind @2 :Client.ServerFrame.Conversation.Kind;
  title @3 :Text $optional;
  # As in the user's list.
  sender @4 :Text;
  # The name of the sender.
  seq @5 :UInt64;
  # The seq of the message.
  time @6 :Int64;
  unread @7 :UInt64;
  # The unread messages of the conversation at that time, with this one.
  mentions @8 :UInt32;
  # How many of them mention the user.
  mentioned @9 :Bool;
  # This message mentions the user.
  deviceKinds @10 :List(Client.DeviceKind);
  # The kinds of the user's devices.
}

struct DeviceData {
  # A device of a user.
  user @0 :UserData $flat;
  device @1 :UInt64 $form("short_id");
  kind @2 :Client.DeviceKind;
  label @3 :Text $optional;
}

struct ContactData {
  # Two users who are contacts now.
  user @0 :Text;
  # The user who has accepted.
  contact @1 :Text;
  # The user who had asked.
  people @2 :List(Client.ServerFrame.UserProfile) $optional;
  # With `people`: both users.
}

struct LossData {
  # Messages whose events are lost.
  conversation @0 :Id;
  from @1 :UInt64;
  # The first seq.
  to @2 :UInt64;
  # The last seq.
}

struct TestData {
  # A test of a webhook.
  webhook @0 :UInt64;
  # The id of the webhook.
}

struct HookQuestion {
  # What the before-send hook receives.
  type @0 :Text;
  # Always before.send.
  timestamp @1 :Text;
  # When the request was made, as in RFC 3339.
  data @2 :Data;

  struct Data {
    # What somebody wants to write. A reaction stands in `text`.
    about @0 :Subject;
    sender @1 :Text;
    senderId @2 :Id;
    conversation @3 :Id $optional;
    to @4 :Text $optional;
    # The other user, if the sender has named a user and no conversation.
    clientId @5 :ClientId $optional;
    target @6 :UInt64 $optional;
    # The seq of the message that an edit or a reaction is for.
    content @7 :Shape.Content $flat;
    mark @8 :Shape.SealedMark $flat;
  }

  enum Subject {
    # What the before-send hook is asked about.
    message @0;
    edit @1;
    reaction @2;
    greeting @3;
    title @4;
    announcement @5;
    displayName @6;
  }
}

struct HookVerdict {
  # The answer of the before-send hook.
  allow @0 :Bool;
  text @1 :Text $optional;
  # Why not. The sender gets up to 256 bytes of it.
}
