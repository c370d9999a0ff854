@0xd4c9a7e15b3f6028;

# Describes the JSON that is written by hand, for the OpenAPI document: what client.capnp leaves to
# a $shape, what only HTTP has, and what webhooks get. No message has the layout of these structs,
# so their numbers mean nothing. The tests compare every answer and event with this description.
#
# Each struct at the top is a named type. It is one of requests if its name ends in Request. A union
# with a $tag is one type for each member, whose value stands in `data` unless it is $flat.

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
    # The conversation, as its id or as @ and a user's name. The first message to @bob creates the
    # direct chat with bob.
  }

  struct GrowingText {
    to @0 :Addressee $flat;
    content @1 :Content $flat;
  }

  struct Credentials {
    password @0 :Text;
    # The user's password. A login has exactly one of `password`, `token` and `jwt`.
    token @1 :Data;
    # The token of the device, or a short token.
    jwt @2 :Text;
    # A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates
    # the account if there is none.
  }

  struct Resume {
    resume @0 :List(Client.Cursor);
    # The last message that this device holds of each conversation in which it holds more than it
    # could acknowledge.
    autoAck @1 :Bool;
    # The node acknowledges pushed messages for the client, once the client has answered a WebSocket
    # ping that followed them.
  }

  struct WhichDevices {
    devices @0 :List(UInt64) $form("short_id");
    # The ids of the devices to log out. A request has exactly one of `devices` and `others`.
    others @1 :Bool;
    # The request logs out all devices but the one that sends it.
  }

  struct Change {
    target @0 :UInt64 $required;
    # The seq of the message to change.
    change @1 :RevisionKind $required;
    content @2 :Content $flat;
    reaction @3 :Text;
    # The reaction, which is an emoji or a word.
  }

  struct ContactChange {
    change @0 :Verb $required;
    text @1 :Text;
    # The greeting of a contact request, or the text of a remark.

    enum Verb $json("ContactChange") {
      # The change that the user makes in the relation to another user.
      request @0;
      # Sends a contact request. If the other user has sent one too, the two become contacts.
      withdraw @1;
      # Withdraws the user's contact request.
      accept @2;
      reject @3;
      remove @4;
      block @5;
      # Blocks the other user, whose messages in their direct chat no longer reach the user. The
      # other user is not told.
      unblock @6;
      remark @7;
      # Sets a note about the other user that nobody else sees.
    }
  }

  struct LinkChange {
    change @0 :Verb;
    code @1 :Data;
    # The code of a new link, which is 16 random bytes. If it is left out, the node chooses one.
    seconds @2 :UInt32;
    # The lifetime of a new link in seconds. The default is 7 days.
    uses @3 :UInt32;
    # The number of times that a new link can be used. The default is 100.
    link @4 :UInt64 $form("short_id");
    # The id of the link to revoke.

    enum Verb $json("LinkChange") {
      # The action that `links` takes. The default is to list the links.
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
    # The list to read. The default is `shown`.
    page @1 :Text;
    # The `next` of the previous answer. Leave it out to get the first page.
  }

  struct PageBefore {
    page @0 :UInt64;
    # The `next` of the previous answer. It takes the place of `before`.
  }

  struct RestOfNotice {}

  # -- in both directions --

  struct Content {
    text @0 :Text $optional;
    # The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and
    # `sealed`. With `attachments` it may have none of them.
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
    # A sender marks a message as forwarded by putting the sender's own name here. The node drops
    # any other name.
    interrupted @8 :Bool $optional;
    # The message was a growing message that its writer did not finish. Only the node sets this
    # field.
    data @9 :Text $optional $form("json");
    # The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it.
    sealed @10 :Client.Content.Sealed $optional;
    attachments @11 :List(Client.Content.File) $optional;
    # The files that go with the text, up to 10. A single attachment without a text is stored as
    # `file`. An edit keeps the files, and is refused if it has another list.
    thread @12 :UInt64 $optional;
    # The seq of the thread's root, if this message is a reply in a thread.
    mentionAll @13 :Bool $optional;
    # All members of the room are mentioned.
    expires @14 :Int64 $optional;
    # The time at which the message disappears. Only the node sets this field.
    fallback @15 :UInt32 $optional;
    # The number of characters at the end of `text` that stand for the attachments. Only a WebSocket
    # whose `hello` lacks `rich` gets this field.
    alert @16 :Client.Alert $optional;
    mentionSpans @17 :List(Client.Content.MentionSpan) $optional;
    # The places of mentions in `text`, in their order. The node adds their users to `mentions`. A
    # message that the node shows also has a span for each @ with a derived name.
    summary @18 :Text $optional;
    # The text that stands for the message in lists, quotes and notifications, of up to 256 bytes.
    push @19 :Client.Content.PushText $optional;
    poll @20 :Client.Content.Poll $optional;
    alsoInRoom @21 :Bool $optional;
    # The reply also stands in the timeline of a room whose type keeps threads apart.
  }

  struct FileAddress {
    url @0 :Text $optional;
    # The address from which the file's bytes can be downloaded, as for a plain file.
  }

  struct PictureSize {
    width @0 :UInt32 $optional;
    # The width of a picture or video in pixels, so that clients can reserve space for it.
    height @1 :UInt32 $optional;
    # The height of a picture or video in pixels.
    url @2 :Text $optional;
    # The address from which the file can be downloaded. It opens only this file, and expires after
    # some hours. The node ignores it in requests.
  }

  # -- in answers --

  struct MessageBody {
    clientId @0 :ClientId $optional;
  }

  struct EventValues {
    event @0 :Text;
    # The kind of the event in English words, for people to read.
    role @1 :Client.Role $optional;
    # The new role, in an `appointed`, `invitersChanged` or `mentionAllChanged` event.
    accessKind @2 :Client.Access $optional;
    # The new access, in an `accessChanged` event.
    access @3 :Text $optional;
    # The new access in English words, for people to read.
    keep @4 :Client.Retention $optional;
    # The new retention, in a `keepChanged` event.
  }

  struct Revised {
    content @0 :Content $flat;
    edited @1 :UInt64 $optional;
    # The seq of the last edit. Only history has this field.
    reactions @2 :Text $optional $form("numbers_by_text");
    # The number of members who have reacted, for each reaction. Only history has this field.
    reactionRecords @3 :Text $optional $form("numbers_by_text");
    # The seq of the latest reaction of each kind, by which an admin recalls it. Only history has
    # this field.
    replies @4 :UInt32 $optional;
    # The number of replies in the message's thread. Only history has this field.
    lastReply @5 :UInt64 $optional;
    # The seq of the last reply in the message's thread. Only history has this field.
    annotations @6 :List(Client.Annotation) $optional;
    # The data that backends have added to the message. Only history has this field.
    tally @7 :Client.Tally $optional;
    # The state of its poll, once somebody has voted or ended it. Only history has this field.
    ownReactions @8 :List(Text) $optional;
    # The reader's own reactions. Only folded history has this field.
  }

  struct Revision {
    target @0 :UInt64;
    # The seq of the message that is changed.
    change @1 :RevisionKind;
    content @2 :Content $flat;
    reaction @3 :Text $optional;
    count @4 :UInt32 $optional;
    # The number of members who now react in this way.
    message @5 :UInt64 $optional;
    # The seq of the message that has lost a reaction, if this change recalls a reaction.
    keepsFile @6 :Bool $optional;
    # The text of this edit is a caption: the `file` of the message becomes its attachment.
  }

  struct RetryAdvice {
    retryAfterMs @0 :UInt32 $optional;
    # The number of milliseconds after which the request may be repeated, if it is retryable.
  }

  struct Elsewhere {
    elsewhere @0 :List(Text);
    # The client addresses of other nodes, best first. The client should connect there at once.
  }

  struct NextPage {
    next @0 :Text $optional;
    # The `page` of the next request. It is left out on the last page.
  }

  struct AvatarAddress {
    avatarUrl @0 :Text $optional;
    # The address at which the node serves the picture that the user has uploaded.
  }

  struct PictureAddress {
    pictureUrl @0 :Text $optional;
    # The address at which the node serves the picture.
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
    # The type of the entry, as in history: message, revision, tombstone or event.
    conversationKind @1 :Client.ServerFrame.Conversation.Kind;
    to @2 :Text $optional;
    # The name of the other user of a direct chat, unless that user is a service.
    held @3 :Bool $optional;
    # The other user does not get the message, because of a block or a privacy setting.
    people @4 :List(Client.ServerFrame.UserProfile) $optional;
    # The profiles of the sender, of the other user of a direct chat, and of the users whom an event
    # names or a message mentions. Only a webhook with `people` gets them.
    room @5 :RoomContext $optional;
    tenant @6 :Text $optional;
    # The tenant to which it belongs, if any.
  }
}

struct RoomContext {
  # The key, tags and data of the room at the time when the event is sent. Only a webhook with
  # `room` gets them.
  key @0 :Text $optional;
  tags @1 :List(Text);
  data @2 :Text $optional $form("json");
  type @3 :Text $optional;
}

enum RevisionKind {
  # The kind of change that is made to a message.
  edit @0;
  # Replaces the content of the message.
  recall @1;
  # Erases the content on the node. The node cannot erase copies that devices have already received.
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
    # A message that a person or a bot wrote.
    event @2 :Client.Event $flat;
    # A change of a room, in its timeline or in its log.
    revision @3 :Shape.Revision $flat;
    # A change of an earlier message.
    tombstone @4 :Client.Tombstone $flat;
    # A tombstone stands in the place of a message that is gone.
    unknown @5 :Void;
    # An entry of a kind that only a later version of Parley knows.
  }
}

# -- HTTP ------------------------------------------------------------------------------------------

struct PathRequest {
  # The parameters that may stand in a path.
  conversation @0 :Text;
  # The id of a conversation, key:KEY, or @bob for the direct chat with bob. API keys may also write
  # id:ID.
  room @1 :Text;
  # The id of a room, or key: and the app's key.
  name @2 :Text;
  # The user, as @ and the name. API keys may also write id: and the app's id.
  member @3 :Text;
  # The user, as @ and the name. API keys may also write id: and the app's id.
  seq @4 :UInt64;
  # The seq of a message, which is its number in the conversation.
  change @5 :Shape.ContactChange.Verb;
  device @6 :UInt64 $form("short_id");
  link @7 :UInt64 $form("short_id");
  sha256 @8 :Data;
  # The SHA-256 of the whole file.
  feed @9 :UInt64;
  # The id of the feed, which is a webhook that was added with `pull`.
  tenant @10 :Text;
  # The name of the tenant.
  type @11 :Text;
  # The name of the room type.
  profile @12 :Text;
  # The name of the profile of rights.
  action @13 :Text;
  # The list is the one to refuse, to mask or to flag.
  annotation @14 :Text;
  # The name of the annotation.
  scheduled @15 :UInt64 $form("short_id");
  # The id of the scheduled message.
}

struct SettleFeedRequest {
  done @0 :List(Text);
  # The cursors of the batches that the worker has handled. `done` and `keep` together have at most
  # 32 cursors.
  keep @1 :List(Text);
  # The cursors of the batches whose leases start again.
  lease @2 :UInt32;
  # The length of a lease in seconds, from 5 to 600; the default is 60. No other worker gets these
  # conversations during the lease.
}

struct PullFeedRequest {
  settle @0 :SettleFeedRequest $flat;
  wait @1 :UInt32;
  # The longest time in seconds that the request waits for events, up to 30.
  limit @2 :UInt32;
  # The greatest number of batches in the answer, up to 16. The default is 8.
}

struct SettledFeed {
  # The outcome for the cursors that a request confirmed or extended.
  conflicts @0 :List(Text);
  # The cursors whose leases had ended. Another worker has their events, or they were confirmed
  # before.
}

struct PulledFeed {
  # The batches of a feed's events that are now leased to the worker that asked.
  batches @0 :List(Client.ServerFrame.Batches.Batch);
  settled @1 :SettledFeed $flat;
}

struct WayRequest {
  user @0 :Text;
  # The name of the user who is about to log in.
}

struct ReadinessRequest {
  all @0 :Bool;
  # With this parameter, the node is ready only while all shards have leaders.
}

struct ChangeProfileRequest {
  shown @0 :Client.Profile $flat;
  visibility @1 :Client.Visibility;
}

struct PutRoomRequest {
  members @0 :List(Client.ClientFrame.SetRoster.Entry) $form("member");
  # The users to add, each as a name or with a role. Those who have left or were removed stay out,
  # unless the list is exact.
  exactMembers @1 :Bool;
  # The list has all members. Others are removed, except outsiders, and invitations are withdrawn.
}

struct MailingRequest {
  to @0 :List(Text);
  # The receivers: up to 256 users, each as @ and the name.
  content @1 :Shape.Content $flat;
}

struct MessagesRequest {
  before @0 :UInt64;
  # The page has the last messages whose seq is lower than this.
  after @1 :UInt64;
  # The page has the first messages whose seq is higher than this.
  since @2 :Int64;
  # The page has only messages from this time on.
  until @3 :Int64;
  # The page has only messages up to this time.
  limit @4 :UInt32;
  # The greatest number of messages on the page, up to 256. The default is 50.
  page @5 :Text;
  # The `next` of the previous answer. Leave it out to get the first page.
  shared @6 :Bool;
  # If this is false, the page leaves out the messages that the room shares with members who joined
  # later.
  with @7 :List(Text);
  # With `people` in this list, the page includes the profiles of the users whom it names. With
  # `data`, the profiles include the users' data.
  thread @8 :UInt64;
  # The page has only the replies in the thread whose root has this seq, and at most 64 of them.
  folded @9 :Bool;
  # The page has only the messages and events of the timeline, with the reader's own reactions. The
  # records of edits, reactions and recalls are left out. It needs the feature `exact_list`.
  skip @10 :Client.ClientFrame.HistoryRequest.Skip;
  # The events that a folded page leaves out.
}

struct RemovalRequest {
  for @0 :Scope;
  unseenFrom @1 :UInt64;
  # For a recall: the first seq that the user had not seen. Messages from there on stay unread.

  enum Scope $json("RemovalScope") {
    # The people for whom a message is removed.
    all @0;
    # The message is recalled for all members. This is the default.
    me @1;
    # The message is hidden from the user only.
  }
}

struct UploadPartRequest {
  size @0 :UInt64;
  # The size of the whole file in bytes.
  from @1 :UInt64;
  # The number of bytes of the file that come before this part.
}

struct DownloadRequest {
  ticket @0 :Text;
  # The ticket from the `url` of a file or from an `avatarUrl`. It takes the place of a token.
  v @1 :Text;
  # A value from an `avatarUrl` that gives each picture an address of its own. The node ignores it.
  index @2 :UInt32;
  # The position of the file among the message's attachments. The first is 0.
  thumbnail @3 :Bool;
  # The request downloads the thumbnail of the file, and not the file itself.
  picture @4 :Bool;
  # The request downloads the picture of a link preview or of a room.
}

struct Problem {
  # The body of a refusal over HTTP, as in RFC 9457.
  type @0 :Text;
  # The type of the problem, which is urn:parley:error: followed by the code.
  title @1 :Text;
  # The cause in English words, for people to read.
  status @2 :UInt16;
  code @3 :Client.ErrorCode;
  retryable @4 :Bool $optional;
  # This is true if the same request, with the same Idempotency-Key, may succeed later.
  request @5 :Text $optional;
  # The id under which the node's log has the request.
  done @6 :List(Text) $optional;
  # The fields that a PATCH request had changed before the refusal.
  stopped @7 :Bool $optional;
  # A reader has stopped the growing message. The writer gets this field with the code `conflict`.
  room @8 :Id $optional;
  # With status 412: the room that exists.
}

struct Limits {
  # The features and limits of a node.
  agent @0 :Text;
  # The node's program and its version.
  features @1 :List(Text);
  maxTextBytes @2 :UInt32;
  maxBodyBytes @3 :UInt32;
  # The greatest size of a request's JSON body in bytes.
  maxPage @4 :UInt32;
  # The greatest `limit` that a request for a page may have.
  maxReceivers @5 :UInt32;
  # The greatest number of receivers of one POST /v1/messages.
  signInUrl @6 :Text $optional;
  # The address to which the web chat sends people to log in.
  advice @7 :Text $optional;
  # Advice to the operator, if the proxy through which the request came needs another setting.
}

struct Way {
  # The nodes that serve a user on the shortest path.
  nodes @0 :List(Text);
  # The addresses of nodes, best first. If the list is empty, the client should stay with this node.
}

struct MessagesPage {
  # One page of the messages of a conversation, oldest first.
  conversation @0 :Id;
  head @1 :UInt64;
  # The seq of the last message of the conversation.
  first @2 :UInt64;
  # Retention has deleted the messages before this seq. It is 0 if none were deleted.
  messages @3 :List(Message);
  next @4 :Shape.NextPage $flat;
  people @5 :List(Client.ServerFrame.UserProfile) $optional;
  # The profiles of the users whom this page names, if the request asked for them.
}

struct Mailing {
  # The outcome of a message to several users.
  results @0 :List(Result);
  # One result for each receiver, in the order of `to`.

  struct Result {
    # The result for one receiver has either the place of the stored message or the code of its
    # refusal.
    to @0 :Text;
    conversation @1 :Id $optional;
    seq @2 :UInt64 $optional;
    time @3 :Int64 $optional;
    repeated @4 :Bool $optional;
    # The request was a repeat, and the message had been stored before.
    code @5 :Client.ErrorCode $optional;
    reason @6 :Text $optional;
    # The refusal in English words.
  }
}

struct Upload {
  # The file is now durable, and messages may name it.
  sha256 @0 :Data;
  size @1 :UInt64;
  # The size of the file in bytes.
}

struct ClosedAccount {
  # The account is closed, and the node is erasing its data.
  remains @0 :List(Text);
  # The kinds of data that are not erased, in English words.
}

# -- webhooks --------------------------------------------------------------------------------------

struct WebhookBatch {
  # The body of a request that the node sends to a webhook.
  type @0 :Type;
  timestamp @1 :Text;
  # The time at which the request was made, in the format of RFC 3339.
  data @2 :List(Event);
  # The events. Those of one conversation or one user are in order.

  enum Type {
    # The type of a request with events.
    batch @0;
  }
}

struct Event $json("WebhookEvent") $tag("type") {
  # An event tells a webhook or a feed about one thing that happened. A webhook that was added
  # without content gets no text, body, file, attachments, location, reaction, data, title or label.
  id @0 :Text;
  # The id of the event. A repeat of the event has the same id.
  time @1 :Int64;
  # The time at which the event happened.
  union {
    messageCreated @2 :MessageData $json("message.created");
    # A message was stored.
    messageEdited @3 :RevisionData $json("message.edited");
    # A message was edited.
    messageRecalled @4 :RecallData $json("message.recalled");
    # A message was recalled. If that happened before the message's own event was sent, the webhook
    # gets only this event, without the text.
    reactionAdded @5 :RevisionData $json("reaction.added");
    # A member reacted to a message.
    reactionRemoved @6 :RevisionData $json("reaction.removed");
    # A reaction was taken back. If an admin has recalled it, the event has `message` in place of
    # `reaction` and `count`.
    roomCreated @7 :RoomData $json("room.created");
    # A room was created.
    roomChanged @8 :RoomData $json("room.changed");
    # A setting of a room has changed. `eventKind` says which.
    roomDissolved @9 :RoomData $json("room.dissolved");
    # A room was dissolved.
    memberAdded @10 :RoomData $json("member.added");
    # Users were added to a room.
    memberJoined @11 :RoomData $json("member.joined");
    # A user joined a room.
    memberLeft @12 :RoomData $json("member.left");
    # A member left a room.
    memberRemoved @13 :RoomData $json("member.removed");
    # Members were removed from a room.
    memberRole @14 :RoomData $json("member.role");
    # Members were given another role.
    memberAsked @15 :RoomLogData $json("member.asked");
    # A user asks to join a room.
    memberRefused @16 :RoomLogData $json("member.refused");
    # An admin refused users who had asked to join.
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
    # An account was unlocked. A lock that expires causes no event.
    userAway @25 :AbsenceData $json("user.away");
    # A user was offline when a message was written. This event is meant for push services, and does
    # not need `--notices`.
    deviceAdded @26 :DeviceData $json("device.added");
    # A device logged in for the first time. Temporary devices cause no event.
    deviceRevoked @27 :DeviceData $json("device.revoked");
    # A device was logged out for good.
    contactAccepted @28 :ContactData $json("contact.accepted");
    # Two users have become contacts.
    eventsLost @29 :LossData $json("events.lost");
    # Messages were deleted before their events were sent. This event passes every filter of
    # event types.
    webhookTest @30 :TestData $json("webhook.test");
    # An operator tests the webhook.
    userBlocked @31 :BlockData $json("user.blocked");
    # A user has blocked another one.
    userUnblocked @32 :BlockData $json("user.unblocked");
    # A user has unblocked another one.
    reportCreated @33 :ReportData $json("report.created");
    # A user has reported something, or a word list has flagged a text.
    reportDecided @34 :ReportData $json("report.decided");
    # A case was decided.
    tenantDeleted @35 :TenantData $json("tenant.deleted");
    # The deletion of a tenant has ended.
    timerUnread @36 :ReminderData $json("timer.unread");
    # A member has not read a message by the time of its reminder.
    timerRefused @37 :RefusalData $json("timer.refused");
    # A scheduled message was refused when it was due.
    deploymentRestored @38 :RestoreData $json("deployment.restored");
    # A restored deployment has taken over. Only webhooks that name this type get it.
    pollVoted @39 :VoteData $json("poll.voted");
    # A member has cast, changed or withdrawn a vote. Only webhooks that name this type get it.
  }
}

struct MessageData {
  # A message, as history shows it.
  header @0 :Client.Message $flat;
  context @1 :Shape.InConversation $flat;
  content @2 :Shape.Content $flat;
  mark @3 :Shape.SealedMark $flat;
}

struct RevisionData {
  # A change of a message, as history shows it.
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
  # The seq of the thread's root, if the recalled message was a reply in a thread.
  expired @6 :Bool $optional;
  # The message disappeared before its own event was sent. A message that disappears later causes no
  # event.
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
  # The seq of the event. It is present only if version 0.1.0 wrote the event into the timeline.
  ordinal @2 :UInt64 $optional;
  time @3 :Int64;
  senderId @4 :Id;
  sender @5 :Text;
  # The name of the user who caused the event.
  clientId @6 :ClientId $optional;
  context @7 :Shape.InConversation $flat;
  event @8 :Client.Event $flat;
}

struct UserData {
  # The user whom an event is about.
  user @0 :Text;
  # The name of the user.
  people @1 :List(Client.ServerFrame.UserProfile) $optional;
  # The profiles of the users whom the event is about. Only a webhook with `people` gets them.
  tenant @2 :Text $optional;
  # The tenant to which the user belongs, if any.
}

struct BlockData {
  # A user has blocked or unblocked another user, who is not told of it.
  user @0 :UserData $flat;
  other @1 :Text;
  # The name of the user who was blocked or unblocked.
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
    # The way in which an account was created.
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
  # A message was written for a user who was offline.
  user @0 :UserData $flat;
  conversation @1 :Id;
  kind @2 :Client.ServerFrame.Conversation.Kind;
  title @3 :Text $optional;
  # The title of the room, or the name of the other user of a direct chat.
  sender @4 :Text;
  # The name of the sender.
  seq @5 :UInt64;
  # The seq of the message.
  time @6 :Int64;
  unread @7 :UInt64;
  # The number of unread messages in the conversation at that time, including this one.
  mentions @8 :UInt32;
  # The number of those unread messages that mention the user.
  mentioned @9 :Bool;
  # This message mentions the user.
  deviceKinds @10 :List(Client.DeviceKind);
  # The kinds of the user's devices.
  room @11 :RoomContext $optional;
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
  # The name of the user who accepted the contact request.
  contact @1 :Text;
  # The name of the user who sent the contact request.
  people @2 :List(Client.ServerFrame.UserProfile) $optional;
  # The profiles of both users. Only a webhook with `people` gets them.
  tenant @3 :Text $optional;
  # The tenant to which the users belong, if any.
}

struct LossData {
  # A range of messages whose events are lost.
  conversation @0 :Id;
  from @1 :UInt64;
  # The first seq of the range.
  to @2 :UInt64;
  # The last seq of the range.
  room @3 :RoomContext $optional;
  tenant @4 :Text $optional;
  # The tenant to which it belongs, if any.
}

struct ReportData {
  # A case. The event has no names and no texts: GET the case for those.
  conversation @0 :Id;
  seq @1 :UInt64;
  about @2 :Text;
  # One of message, room, user and live.
  decision @3 :Client.CaseDecision;
  count @4 :UInt32;
  # The number of reports.
  reason @5 :Client.Reason $optional;
  flagged @6 :Bool $optional;
  # The last report that the case keeps is that of a word list.
  tenant @7 :Text $optional;
  people @8 :List(Client.ServerFrame.UserProfile) $optional;
  # The list is always empty.
  room @9 :RoomContext $optional;
}

struct ReminderData {
  # A message that the user has not read in time.
  user @0 :UserData $flat;
  conversation @1 :Id;
  seq @2 :UInt64;
  room @3 :RoomContext $optional;
}

struct VoteData {
  # A vote in the poll with this seq.
  user @0 :UserData $flat;
  conversation @1 :Id;
  seq @2 :UInt64;
  options @3 :List(UInt64) $optional;
  # The indexes of the chosen options; empty for a withdrawal. It is missing without content.
  room @4 :RoomContext $optional;
}

struct RefusalData {
  # A scheduled message that was refused. The user is its sender.
  user @0 :UserData $flat;
  conversation @1 :Id;
  scheduled @2 :UInt64 $form("short_id");
  refusal @3 :Text;
  # The error code.
  room @4 :RoomContext $optional;
}

struct TenantData {
  # The tenant that an event is about.
  tenant @0 :Text;
  people @1 :List(Client.ServerFrame.UserProfile) $optional;
  # The list is always empty.
}

struct RestoreData {
  # A takeover by a restored deployment.
  moment @0 :Int64;
  # The restore point, in microseconds since 1970. Later changes and their events were undone.
  people @1 :List(Client.ServerFrame.UserProfile) $optional;
  # The list is always empty.
}

struct TestData {
  # A test of a webhook.
  webhook @0 :UInt64;
  # The id of the webhook.
}

struct HookQuestion {
  # The body of a request that the node sends to the before-send hook.
  type @0 :Text;
  # The type is always before.send.
  timestamp @1 :Text;
  # The time at which the request was made, in the format of RFC 3339.
  data @2 :Data;

  struct Data {
    # The content that somebody wants to write. For a reaction, `text` has the reaction.
    about @0 :Subject;
    sender @1 :Text;
    senderId @2 :Id;
    conversation @3 :Id $optional;
    to @4 :Text $optional;
    # The name of the other user, if the sender has named a user and not a conversation.
    clientId @5 :ClientId $optional;
    target @6 :UInt64 $optional;
    # The seq of the message that an edit or a reaction is for.
    content @7 :Shape.Content $flat;
    mark @8 :Shape.SealedMark $flat;
    people @9 :List(Client.ServerFrame.UserProfile) $optional;
    # The profiles of the sender, of `to`, and of mentioned users. Only a hook with `people` gets
    # them.
    room @10 :RoomContext $optional;
    tenant @11 :Text $optional;
    # The tenant to which the sender belongs, if any.
  }

  enum Subject {
    # The kind of content that the before-send hook is asked about.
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
  # The reason for a refusal. The sender gets up to 256 bytes of it.
  replace @2 :Text $optional;
  # With `allow`, the text that is stored in the place of the sender's. It refuses what is no text.
}
