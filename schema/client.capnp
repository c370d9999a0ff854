@0xc3a1d2f0b4e59687;

# The protocol between a client and a node.
#
# A connection carries ClientFrames one way and ServerFrames the other, each in Cap'n Proto's
# standard stream framing (segment table, then segments; not packed). Over WebSocket the same bytes
# travel in binary messages.
#
#   client                                server
#     hello            ------------------>
#                      <------------------  welcome
#     login            ------------------>
#                      <------------------  session
#     send             ------------------>
#                      <------------------  sent            (fsynced, numbered)
#                      <------------------  message         (push, request id 0)
#     ack              ------------------>                  (never answered)
#
# Every request but ack and pong carries a request id of the client's choice other than 0 and is
# answered once, with the same id. Pushes carry 0. Evolution follows Cap'n Proto's rules: fields and
# union members are only ever added; a member the other side does not know is answered with
# `unsupported` and the connection stays open. docs/build/protocol.md explains each exchange. Times
# are microseconds since 1970, by the server's clock.
#
# Clients can ignore the annotations, which stand at the end. Comments become the descriptions of
# the OpenAPI document.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("parley::wire::schema");
$header("schema/wire.hpp");

struct Id $byHand {
  # The 128-bit id of a user (BLAKE2b of the normalized name) or of a conversation.
  high @0 :UInt64;
  low @1 :UInt64;
}

struct Cursor {
  # A cursor names one message by its conversation and its seq.
  conversation @0 :Id;
  seq @1 :UInt64 $required;
  # The seq of the message, which is its number in the conversation.
}

struct Content $byHand $shape("Content") {
  # The content that a person or a bot wrote. The node stores it and never looks into `custom`.
  union {
    text @0 :Text;
    custom @1 :Custom;
    file @2 :File;
    location @3 :Location;
    composed @4 :Composed;
    sealed @6 :Sealed;
  }
  interrupted @5 :Bool $json("");
  # The message was a growing message that its writer did not finish. Only the node sets this field.

  struct Custom $json("") {
    kind @0 :Text;
    body @1 :Data;
  }

  struct File $json("File") $shape("PictureSize") {
    # A file in a message. The sender must have uploaded the file, or kept it from another message.
    name @0 :Text $required;
    type @1 :Text;
    # The media type of the file, such as image/png. It may be empty.
    size @2 :UInt64 $required;
    # The size of the file in bytes.
    hash @3 :Data $json("sha256");
    # The SHA-256 of the file's bytes.
    width @4 :UInt32 $json("");
    height @5 :UInt32 $json("");
    # The width and height of a picture or video in pixels, so that clients can reserve space for
    # it. They are 0 if unknown.
    preview @6 :Data $sparse $optional;
    # A tiny picture that clients show until the file has loaded.
    key @7 :Data $sparse $optional;
    # The key that decrypts the file. It may appear only inside a sealed body, and the node refuses
    # it elsewhere.
    thumbnail @8 :Thumbnail $sparse $optional;
    durationMs @9 :UInt32 $optional;
    # The length of a voice note or a video in milliseconds.
    waveform @10 :Data $sparse $optional;
    # The loudness of a voice note from its start to its end, in up to 64 bytes.
  }

  struct Thumbnail $json("Thumbnail") $shape("FileAddress") {
    # A small picture of a file. The sender uploads the thumbnail as a file of its own.
    type @0 :Text;
    # The media type of the thumbnail, such as image/webp.
    size @1 :UInt64 $required;
    # The size of the thumbnail in bytes, up to 256 KiB.
    hash @2 :Data $json("sha256");
    # The SHA-256 of the thumbnail's bytes.
    key @3 :Data $sparse $optional;
    # The key that decrypts the thumbnail. It may appear only inside a sealed body.
  }

  struct Location $json("Location") {
    # A place on Earth.
    latitude @0 :Float64 $required;
    # The latitude in degrees north of the equator.
    longitude @1 :Float64 $required;
    # The longitude in degrees east of Greenwich.
    label @2 :Text;
  }

  struct Sealed $json("Sealed") {
    # Content that is encrypted end to end, so that only the members' devices can read it.
    # docs/build/sealed.md has its format.
    epoch @0 :UInt64 $required;
    # The epoch whose key encrypts the body.
    body @1 :Data $required $form("base64");
    # The encrypted content, of up to 32 KiB.
    files @2 :List(Attached) $sparse $optional;
    # The files that the body names, followed by their thumbnails.

    struct Attached $json("SealedFile") $shape("FileAddress") {
      # An encrypted file that belongs to a sealed message.
      hash @0 :Data $json("sha256");
      # The SHA-256 of the encrypted bytes.
      size @1 :UInt64 $required;
      # The size of the encrypted file in bytes.
    }
  }

  struct Composed $json("") {
    # Wraps another kind of content with a reply, mentions and other additions, so that plain
    # content stays small.
    content @0 :Content $member("");
    # The wrapped content, which must not be composed itself.
    replyTo @1 :UInt64;
    # The seq of the message in this conversation that this one answers, or 0 if it answers none.
    mentions @2 :List(Text) $sparse;
    # The names of the members who are mentioned.
    forwarded @3 :Text $sparse;
    # A sender marks a message as forwarded by putting the sender's own name here. The node drops
    # any other name.
    data @4 :Text $sparse;
    # The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it.
    attachments @5 :List(File) $sparse;
    # The files that go with the text, up to 10. With attachments the text may be empty.
    fallback @6 :UInt32 $member("");
    # The number of bytes at the end of the text that stand for the attachments, as in "\n[+2
    # files]". Clients that show attachments cut these bytes off.
    thread @7 :UInt64;
    # The seq of the thread's root if this message is a reply in a thread, and otherwise 0.
    mentionAll @8 :Bool;
    # All members of the room are mentioned.
    expires @9 :Int64;
    # The time at which the message disappears, or 0 if it stays. Only the node sets this field.
    alert @10 :Alert;
    mentionSpans @11 :List(MentionSpan) $sparse;
    # The places of mentions in the text, in their order. The node adds their users to `mentions`.
    summary @12 :Text $sparse;
    # The text that stands for the message in lists, quotes and notifications.
    push @13 :PushText $sparse;
    poll @14 :Poll $sparse;
    alsoInRoom @15 :Bool;
    # The reply also stands in the timeline of a room whose type keeps threads apart.
  }

  struct MentionSpan $json("MentionSpan") {
    # The place of a mention in a text. It covers the @ and the name as it was when the text was
    # written. Clients show the user's current display name there.
    user @0 :Text $required $form("name");
    # The name of the mentioned user.
    offset @1 :UInt32 $required;
    # The number of bytes of UTF-8 before the @.
    length @2 :UInt32 $required;
    # The number of bytes of UTF-8, with the @.
  }

  struct PushText $json("PushText") {
    # The words of a message's push notification. A field that is left out has its usual value.
    title @0 :Text $sparse $optional;
    # The title, of up to 256 bytes.
    text @1 :Text $sparse $optional;
    # The text, of up to 256 bytes.
    sound @2 :Text $sparse $optional;
    # The name of a sound in the app, of up to 64 bytes.
  }

  struct Poll $json("Poll") {
    # A poll, whose question is the text of its message.
    options @0 :List(Text) $required;
    # The 2 to 20 answers, of up to 128 bytes each.
    votes @1 :UInt32 $optional;
    # The number of options that each member may choose, by default 1.
    ends @2 :Int64 $optional;
    # The time from which the poll takes no votes. Without it, a request ends the poll.
  }
}

struct Revision $tag("kind") $json("") {
  # A change of an earlier message, numbered like a message so that all members see it in the same
  # place.
  target @0 :UInt64;
  # The seq of the message that is changed.
  union {
    edit @1 :Content $member("content");
    # The new content of the message.
    recall @2 :Void;
    # Erases the content on the node. The node cannot erase copies that devices have already
    # received.
    react @3 :Text $member("reaction");
    unreact @4 :Text $member("reaction");
  }
  count @5 :UInt32;
  # In a stored reaction, the number of members who now react in this way.
  message @6 :UInt64;
  # In the stored recall of a reaction, the seq of the message that has lost the reaction.
  thread @7 :UInt64;
  # In the stored recall of a reply, the seq of the root of its thread.
  keepsFile @8 :Bool;
  # In a stored edit, the text is a caption: the `file` of the message becomes its attachment.
  dropsAttachments @9 :Bool;
  # In a request to edit, the list of attachments is empty on purpose. The node refuses that if the
  # message has files.
}

struct Reaction $json("") {
  what @0 :Text;
  count @1 :UInt32;
  record @2 :UInt64;
  # The seq of the latest of these reactions, by which an admin recalls it, or 0 if it is unknown.
  own @3 :Bool;
  # The reader has this reaction. Only folded history sets it.
}

struct Annotation $shape("PictureAddress") {
  # Named data that a backend or the node has added to a message.
  name @0 :Text $required;
  # The name `preview` is that of the link preview.
  data @1 :Text $required $form("json");
  # A JSON object.
  seq @2 :UInt64;
  # The seq of the event that told of it. An annotation from before the message's `edited` may
  # describe an earlier text.
  picture @3 :Bool $optional;
  # The link preview has a picture.
}

struct Tally {
  # The state of a poll.
  counts @0 :List(UInt64);
  # The number of votes for each option.
  voters @1 :UInt32;
  # The number of members who have voted.
  ended @2 :Bool $optional;
  # A request has ended the poll. A poll also ends at its time `ends`, without this field.
  chosen @3 :List(UInt64) $sparse $optional;
  # The positions of the options that the reader has chosen, from 0 on. In an event they are those
  # of the event's sender.
  seq @4 :UInt64;
  # The seq of the event that has led to this state.
}

struct Revised $json("") {
  # The current state of a message that was changed. History shows it in place of the first content.
  content @0 :Content;
  edited @1 :UInt64;
  # The seq of the last edit, or 0 if the message was never edited.
  reactions @2 :List(Reaction);
  replies @3 :UInt32;
  lastReply @4 :UInt64;
  # The number of replies in the message's thread, and the seq of the last reply.
  annotations @5 :List(Annotation) $sparse;
  tally @6 :Tally $sparse;
}

struct Tombstone {
  # A tombstone stands in the place of a message that is gone, and counts as that message did.
  why @0 :Why;
  by @1 :UInt64 $json("");
  # The seq of the recall.
  expired @2 :Bool $optional;
  # The message disappeared at its expiry time. Nobody recalled it.
  replies @3 :UInt32 $optional;
  # The number of replies in the message's thread. Only history has this field.
  lastReply @4 :UInt64 $optional;
  # The seq of the last reply in the message's thread. Only history has this field.

  enum Why {
    # The reason why a message is gone.
    recalled @0;
    hidden @1;
    # The user has hidden the message. Other members still see it.
  }
}

enum Role {
  # The rank of a member in a room. docs/build/protocol.md has a table of what each role may do.
  member @0;
  admin @1;
  owner @2;
}

struct Retention {
  # The limits on how long messages are kept. A message that is beyond either limit is deleted.
  seconds @0 :UInt64;
  # The greatest age of a message in seconds, or 0 for no limit.
  messages @1 :UInt64;
  # The number of newest messages that are kept, or 0 for no limit. Events and changes do not count.
}

enum Access {
  # The way in which users enter a room.
  closed @0;
  # Users enter only by an invitation or a link.
  open @1;
  # Users join by themselves.
  byRequest @2;
  # Users ask to join, and an admin approves.
}

enum HistoryAccess {
  # The part of a room's history that members may read from the time when they were not members.
  joined @0;
  # Members read only the messages that were written while they were members.
  shared @1;
  # Current members read all messages that were written since the room got this setting.
  all @2;
  # Current members also read the messages from before this setting. Setting it needs an API key
  # with the scope `read`. Answers report it as `shared`.
}

struct Event $shape("EventValues") {
  # A change of a room, numbered like a message so that all members see it in the same place.
  kind @0 :Kind $json("event_kind");
  members @1 :List(Text);
  # The names of the users whom the event concerns.
  text @2 :Text $sparse $optional;
  # The new title or announcement, or the reason for a ban.
  until @3 :Int64 $optional;
  # The time at which a mute, a ban, an offer of the room or a link ends. With 0 a mute is lifted,
  # and a ban never ends.
  role @4 :Role $json("");
  # The new role, in an `appointed`, `invitersChanged` or `mentionAllChanged` event.
  access @5 :Access $json("");
  # The new access, in an `accessChanged` event.
  keep @6 :Retention $sparse $json("");
  # The new retention, in a `keepChanged` event.
  seconds @7 :UInt32 $optional;
  # The new number of seconds, in a `slowChanged`, `newcomersChanged` or `disappearingChanged`
  # event. In a `banned` event, the user's messages of the last so many seconds were recalled.
  target @8 :UInt64 $optional;
  # The seq of the message, in a `pinned`, `unpinned` or `dataChanged` event.
  unlisted @9 :Bool $json("");
  # In the log of a room: the timeline does not name these members.
  annotation @10 :Text $sparse $optional;
  # In a `dataChanged` event, the name of the annotation of `target` that was set or removed.
  # Clients read that message again.
  tally @11 :Tally $sparse $optional;
  # In a `dataChanged` event, the new state of the poll `target`.

  enum Kind {
    # The kind of change that happened in a room.
    created @0;
    added @1;
    joined @2;
    left @3;
    removed @4;
    banned @5;
    # Users were banned. This event appears only in the room's log.
    unbanned @6;
    # A ban was lifted. This event appears only in the room's log.
    asked @7;
    # A user asks to join. This event appears only in the room's log.
    refused @8;
    # An admin refused a user's request to join. This event appears only in the room's log.
    appointed @9;
    # A member was given another role.
    muted @10;
    # Members were muted, or their mute was lifted. This event appears only in the room's log.
    quieted @11;
    # The room is now quiet, so only admins may write.
    unquieted @12;
    # The room is no longer quiet, so all members may write again.
    renamed @13;
    announced @14;
    accessChanged @15;
    dissolved @16;
    # The room was dissolved. This is its last event.
    keepChanged @17;
    # The room's retention has changed.
    offered @18;
    # The owner offered the room to a member, who may claim it. If the event names no member, the
    # offer was withdrawn.
    invitersChanged @19;
    slowChanged @20;
    newcomersChanged @21;
    invited @22;
    # Users were invited. This event appears only in the room's log.
    recalled @23;
    # An admin recalled a member's message. This event appears only in the room's log.
    linkMade @24;
    # A link into the room was made. This event appears only in the room's log.
    linkRevoked @25;
    # A link into the room was revoked. This event appears only in the room's log.
    historyShared @26;
    # Members who join later may read the messages from this event on.
    pastShared @27;
    # Current members may read the room's whole history.
    historyClosed @28;
    # Members may read only the messages that were written while they were members.
    managed @29;
    # Backends manage the room from now on, and it has no owner.
    dataChanged @30;
    # A backend has changed the data of the room or of the named members. With a `target`, an
    # annotation or the poll of that message has changed.
    tagsChanged @31;
    directoryChanged @32;
    sealed @33;
    # Messages are encrypted end to end from now on.
    sealableChanged @34;
    # A backend has changed whether members may seal the room.
    pinned @35;
    unpinned @36;
    # The recall of a pinned message unpins it without this event.
    mentionAllChanged @37;
    # The lowest role that may mention all members has changed.
    disappearingChanged @38;
    # The time after which new messages disappear was set, changed or turned off.
    membersChanged @39;
    # Members or their roles have changed, and the event does not say how. Clients do not show it.
    typeChanged @40;
    # The room has another type, whose name is in `text`.
    pictureChanged @41;
    # The room's picture was set or removed.
  }
}

struct Message $variant("body") $otherwise("unknown") $shape("MessageBody") {
  # A message is stored once and pushed as the bytes that were stored, so a record is a whole
  # ServerFrame.
  conversation @0 :Id;
  seq @1 :UInt64;
  # The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap.
  ordinal @2 :UInt64;
  # The number of messages up to this one, without events and changes. The unread count is the
  # ordinal of the last message minus the ordinal at the read cursor, without the messages between
  # them that were recalled, hidden or deleted, and without the user's own.
  time @3 :Int64;
  # The time at which the node stored the message.
  sender @4 :Id $json("sender_id");
  senderName @5 :Text $json("sender");
  # The name of the sender.
  device @6 :UInt64 $json("");
  counter @7 :UInt64 $json("");
  # The client message id is (device, counter).
  union {
    content @8 :Content;
    event @9 :Event;
    revision @10 :Revision;
    revised @11 :Revised;
    tombstone @12 :Tombstone;
  }
  aside @13 :UInt32 $optional;
  # The record is not shown, and does not move its conversation. The last record that does lies so
  # many seqs before it, and this one has that record's time.
  apart @14 :Bool $optional;
  # The record belongs only to a thread. It does not raise the ordinal, and does not mark the
  # conversation as read.
  keepsUnread @15 :Bool $optional;
  # The record does not mark the conversation as read for its sender, who had not seen all messages
  # before it. It is not unread for the sender either.
}

enum ErrorCode {
  # The reason why a request was refused or a connection was closed. The numbers never change.
  none @0;
  # There is no error.
  malformed @1;
  # The request does not decode within the limits, or a field has an invalid value.
  unsupported @2;
  # This node does not support the request.
  tooLarge @3;
  # A frame, a text, a list or a file is over its limit.
  helloFirst @4;
  # The first frame of a connection must be a `hello`.
  loginFirst @5;
  # The request needs a login.
  version @6;
  # The client uses another version of the protocol.
  wrongCredentials @7;
  # The user does not exist, the password is wrong, or the token is not valid.
  nameTaken @8;
  # Another account has this name, or the name is reserved.
  badName @9;
  # The name is empty, is longer than `name_bytes`, or has a character that is not allowed.
  badPassword @10;
  # The password is shorter than `password_bytes_min` or longer than `password_bytes_max`.
  badText @11;
  # The text is empty or is not UTF-8.
  unknownUser @12;
  # No account has this name.
  unknownConversation @13;
  # The conversation does not exist.
  notMember @14;
  # The user is not a member of the conversation. Over HTTP the code is `unknown_conversation`
  # instead.
  forbidden @15;
  # The user may not do this, for example because the user's role does not allow it.
  conflict @16;
  # The device has used this client message id for another body.
  clientIdTooOld @17;
  # The client message id is older than the results that the conversation keeps
  # (`client_id_window`).
  outOfOrder @18;
  # The message overtook one that the device sent before it.
  noCredit @19;
  # The connection has too many unanswered requests (`credit_sends`, `credit_bytes`). Nothing was
  # changed.
  overloaded @20;
  # The node has more work than it can hold. Nothing was changed.
  retry @21;
  # The outcome is unknown. A request that has no answer after `answer_within` gets this code from
  # its connection. Repeating a send with the same client message id is harmless.
  storageFull @22;
  # The disk is nearly full, and the node refuses writes. Nothing was changed.
  storageFailed @23;
  # The disk failed, and the node must be restarted. The outcome is unknown, as after `retry`.
  badAck @24;
  # The device acknowledged a message that was never sent to it.
  tooManyDevices @25;
  # The user has `devices_per_user` devices and all are online, or a service has `keys_per_service`
  # API keys.
  tooManyMembers @26;
  # The room has too many members for this request (`members_per_room`, `readers_members`,
  # `reminded_members`, `signalled_members`), or too many people who are asking, invited or banned
  # (`outsiders_per_room`).
  tooManyConversations @27;
  # A user's list of conversations is full (`conversations_per_user`).
  replaced @28;
  # The same device logged in on another connection.
  idle @29;
  # The client sent nothing for `dead_after`, or did not log in within `login_within`.
  unresponsive @30;
  # The client did not acknowledge its pushes, or left more than `session_queue_bytes` unread.
  stopping @31;
  # The node is stopping. Connect again later, or to another node.
  internal @32;
  # The node has met a defect of its own. Its log has the details.
  unknownMessage @33;
  # The message does not exist, was recalled, or is not visible to the user.
  tooLate @34;
  # The time in which the message may be changed is over (`edit_within`, `recall_within`).
  unchanged @35;
  # The request would change nothing.
  tooMany @36;
  # The message has as many edits, reactions or replies as are kept (`edits_per_message`,
  # `reactions_per_message`, `reactions_per_member`, `replies_per_thread`).
  muted @37;
  # The user may not write in this room now: the user is muted, or the room is quiet.
  banned @38;
  # The user is banned from the room.
  dissolved @39;
  # The room was dissolved.
  badFile @40;
  # The uploaded bytes do not match the hash of the file.
  unknownFile @41;
  # The file does not exist, or the user may not read it or name it in a message.
  quotaExceeded @42;
  # The request would exceed `--file-quota`, `files_per_user`, or a tenant's quota of users or files.
  fileDamaged @43;
  # The bytes on disk differ from those that were stored.
  blocked @44;
  # The user has blocked the other user.
  notContact @45;
  # The request is allowed only between contacts.
  noRequest @46;
  # The contact request does not exist, or is no longer open. For an operator or a backend, the
  # case, key, webhook or tenant does not exist.
  tooManyContacts @47;
  # One of the two users has a full list of contacts, or the user's list of blocked users is full
  # (`contacts_per_user`).
  tooManyRequests @48;
  # The user has `contact_requests` open contact requests, or the room has `links_per_room` links.
  tooManyPins @49;
  # The user has pinned `pins_per_user` conversations, or the room has `pins_per_room` pinned
  # messages.
  tokenExpired @50;
  # A short token or a file's ticket has expired, or the device was not used for `--token-days`. The
  # app's backend issues a new short token, and a login with the password makes a new device token.
  revoked @51;
  # The device was logged out by itself, by another device or by an operator, or its account was
  # closed.
  kindOnline @52;
  # Another device of this kind is online, and `--second-login` allows only one.
  displaced @53;
  # Another device of this kind logged in, and `--second-login` allows only one.
  tooManyAttempts @54;
  # There were too many wrong passwords for the account or from the address, or too many new
  # accounts from the address.
  tooFast @55;
  # The user made this request too often, or too soon. Nothing was changed.
  tooManyConnections @56;
  # The client's address has as many connections as `--connections-per-address` allows.
  locked @57;
  # An operator or a backend has locked the account, or suspended its tenant.
  kicked @58;
  # An operator ended the connection. The device may connect again.
  refused @59;
  # A word list or the before-send hook has refused the request.
  staleKeys @60;
  # The conversation has another epoch, or its members have changed since the last commit. Nothing
  # was changed. Read the key log, and try again with the same client message id.
  sealedOnly @61;
  # The conversation is sealed, so it accepts no plain content and shares no history.
  noKeys @62;
  # The other user has not set up keys for sealed conversations.
  notFound @63;
  # The erasure does not exist, or the tenant of a request for usage or quotas.
}

struct Profile $json("ShownAs") {
  # The display name and picture with which a user is shown.
  displayName @0 :Text;
  # The name that people see. It may be empty.
  avatar @1 :Text;
  # The address of the user's picture. The form file:SHA256 names a file that the user has uploaded.
}

enum DeviceKind {
  # The kind of a device. The operator decides how many devices of one kind may be online.
  other @0;
  mobile @1;
  desktop @2;
  web @3;
  bot @4;
}

enum Alert {
  # The way in which a message notifies the devices of members who have not read it.
  normal @0;
  none @1;
  # The message notifies nobody.
  ring @2;
  # The message is a call. It notifies at once, even if it has been read, and the notification
  # expires after 45 seconds.
}

enum Notify {
  # The messages of a conversation that notify a user's devices and count for the badge.
  all @0;
  mentions @1;
  none @2;
}

enum PushProvider {
  # The provider that delivers the notifications of a push app.
  apns @0;
  fcm @1;
  web @2;
}

enum DeliveryState {
  # Whether a message has passed a step. A pending step may still come, and of an unknown one the
  # node has no record.
  no @0;
  yes @1;
  pending @2;
  unknown @3;
}

struct QuietHours {
  # The time of each day in which notifications make no sound. An object without fields means that
  # the user has no quiet hours.
  from @0 :Text $sparse $optional;
  # The time of day at which the quiet hours begin, such as 22:00.
  to @1 :Text $sparse $optional;
  # The time of day at which the quiet hours end, such as 07:00.
  zone @2 :Text $sparse $optional;
  # The IANA time zone of both times, such as Europe/Berlin.
}

enum Visibility {
  # The people who may see a user's presence.
  contacts @0;
  everyone @1;
  nobody @2;
}

enum Audience {
  # The people to whom a privacy setting gives a right.
  everybody @0;
  contacts @1;
  nobody @2;
}

enum Reason {
  # The reason for a report.
  spam @0;
  abuse @1;
  threat @2;
  sexual @3;
  minor @4;
  illegal @5;
  other @6;
}

struct Error $rule("map_unknown_code") $shape("RetryAdvice") {
  # The node has refused a request, or is closing the connection.
  code @0 :ErrorCode $form("error_code");
  text @1 :Text;
  # The cause in English words, for people to read.
  retryable @2 :Bool;
  # This is true if the same request, with the same client message id, may succeed later.
  retryAfterMs @3 :UInt32 $json("");
  elsewhere @4 :List(Text) $member("") $json("");
  # The client addresses of other nodes as HOST:PORT, best first. Only `closing` has them, and the
  # client should connect there at once.
  stopped @5 :Bool $optional;
  # A reader has stopped the growing message. The writer gets this field with the code `conflict`.
  stillLoggedIn @6 :Bool $optional;
  # With `wrong_credentials`: the token has ended, but this device was not logged out. It keeps its
  # data, and logs in with a new token or JWT.
}

enum TenantState {
  # The users of a tenant can log in only while it is active.
  active @0;
  suspended @1;
  deleting @2;
}

enum WordAction {
  # The way in which a word list treats a text that has one of its words.
  refuse @0;
  mask @1;
  # Each letter of the word becomes a star.
  flag @2;
  # The text is stored, and a case is opened.
}

enum Registration {
  # The callers who may create an account with a name and a password.
  local @0;
  # The default: only direct callers on loopback, at a node without options for a proxy, an origin
  # or TLS.
  closed @1;
  # Nobody. Backends and JWTs still create accounts.
  open @2;
  # Anybody who can reach a node.
}

enum CaseDecision {
  # The state of a case. Only operators lock.
  open @0;
  dismissed @1;
  erased @2;
  locked @3;
}

enum ScheduledState {
  # The state of a scheduled message.
  waiting @0;
  sent @1;
  refused @2;
  # The sender was not allowed to send it when it was due.
  cancelled @3;
}

enum FileFilter {
  # The files that a message must have to be found.
  none @0;
  # The message needs no file.
  any @1;
  pictures @2;
  # The message has a picture or a video.
  others @3;
  # The message has another file. All files of sealed messages count as such.
}

struct RoomType {
  # A named table of roles and their permissions.
  type @0 :Text $required;
  # The name has 1 to 32 of the characters a-z, 0-9, dot, underscore and hyphen.
  roles @1 :List(TypedRole);
  # The app's own roles, and those of member, admin and owner that differ from the usual.
  hideMemberEvents @2 :Bool;
  # The timeline does not say who came, went or got a role. The room's log and webhooks do.
  threadsApart @3 :Bool $optional;
  # Replies stand and count only in their thread, unless they have `alsoInRoom`.
  pushEveryMessage @4 :Bool $optional;
  # Every message causes push notifications, also in a room of more than 256 members.
  watcherRole @5 :Text $sparse $optional;
  # One of `roles`. With it, non-members may watch the open rooms of this type, and have those
  # permissions of the role that let them write, react and see the members.
  preset @6 :Text $sparse $optional;
  # Starts from the settings of `messaging`, `team`, `community`, `livestream` or `support`. The
  # other fields override them, and a role replaces the preset's role of the same name.
  without @7 :List(Text) $sparse $optional;
  # The names of the preset's fields that are turned off, such as `threads_apart`. Over HTTP, the
  # value false or an empty text does the same.

  struct TypedRole $json("TypedRole") {
    # A role and all of its permissions.
    name @0 :Text $required;
    can @1 :List(Text) $required;
    # The names of the permissions.
    rank @2 :UInt32;
    # A member acts only on members of a lower rank. A member has 10, an admin 50, and the owner
    # 100. An app's role has 1 to 99, by default 20.
  }
}

struct RightsProfile {
  # A named set of the rights in which its users differ from the usual.
  profile @0 :Text $required;
  # The name is like that of a room type. Users who were given no profile have `default`.
  allow @1 :List(Text);
  # The names of rights that its users gain.
  deny @2 :List(Text);
  # The names of rights that its users lose.
}

struct AppSettings {
  # The settings of the whole app.
  registration @0 :Registration;
  # The callers who may create an account with a name and a password.
  directory @1 :Text $sparse $optional;
  # The directory of new users and rooms outside of tenants. Users who register get none.
  roomType @2 :Text $sparse $optional;
  # The type of new rooms that are created without one.
  presence @3 :Visibility;
  # The visibility of new users' presence, until they change it.
  search @4 :Bool;
  # Turns on the search for messages, and indexes the earlier ones.
}

struct ConversationHead {
  # The settings with which a conversation is imported or exported. A direct chat has only `time`.
  time @0 :Int64 $required;
  # The time at which the conversation was created. No message may be older.
  title @1 :Text $optional;
  announcement @2 :Text $sparse $optional;
  access @3 :Access $optional;
  live @4 :Bool $optional;
  sharedFrom @5 :UInt64 $optional;
  # Current members may read everything from this seq on.
  keep @6 :Retention $sparse $optional;
  tags @7 :List(Text) $sparse $optional;
  data @8 :Text $sparse $optional $form("json");
  directory @9 :Text $sparse $optional;
  membersMentionAll @10 :Bool $optional;
  disappearing @11 :UInt32 $optional;
  # The number of seconds after which new messages disappear.
  quiet @12 :Bool $optional;
  # Only admins and the owner may write.
  slow @13 :UInt32 $optional;
  # The number of seconds that a member must wait between two messages.
  newcomers @14 :UInt32 $optional;
  # The number of seconds that a new member must wait before writing.
  inviters @15 :Inviters $optional;
  sealable @16 :Bool $optional;
  # Any member may seal the room, if it is managed.
  orphaned @17 :Bool $optional;
  # The owner has left, so a member may claim the room. Any other room without an owner is managed.
  type @18 :Text $sparse $optional;
  # The name of the room's type, if it has one.
  picture @19 :Data $sparse $optional $form("base64");

  enum Inviters {
    # The lowest role that may invite to an imported room.
    usual @0;
    # Only backends invite to a managed room, and all members invite to any other.
    member @1;
    admin @2;
    owner @3;
  }
}

struct MemberState {
  # A current or past member, as it is imported or exported. By default a member sees and has read
  # all messages.
  user @0 :Text $required $form("name");
  role @1 :Role $optional;
  stays @2 :List(Stay) $sparse $optional;
  # The ranges of messages that the member sees, oldest first.
  unreadFrom @3 :UInt64 $optional;
  # The seq of the first message that the member has not read.
  hidden @4 :List(UInt64) $sparse $optional;
  # The seqs of the messages that the member has hidden, up to 4,096.
  mutedUntil @5 :Int64 $optional $form("end_of_mute");
  data @6 :Text $sparse $optional $form("json");
  disappearing @7 :UInt32 $optional;
  # The number of seconds after which this user's new messages disappear. Only direct chats have
  # this field.
  unlisted @8 :Bool $optional;
  # The user has seen nothing of the direct chat. It enters the user's list with its next message.
  removed @9 :Bool $optional;
  # An admin has removed this past member, who comes back only by invitation.
  senior @10 :Bool $optional;
  # The member was in an `orphaned` room before its owner left, and so claims it before the others.
  newcomerSince @11 :Int64 $optional;
  # The time at which the member joined, if the room's `newcomers` still makes the member wait.
  appRole @12 :Text $sparse $optional;
  # A role that the room's type adds. It takes the place of `role`.
  outsider @13 :Bool $optional;
  # The member does not belong to the room's tenant.

  struct Stay $json("Stay") {
    # A stay is one period of membership, given as the range of seqs that the member sees.
    first @0 :UInt64 $required;
    last @1 :UInt64 $optional;
    # The last seq of the stay. The last stay of a current member has none.
  }
}

struct ClientFrame $variant("body") $otherwise("unknown") {
  # A frame from a client has a request id and exactly one request.
  requestId @0 :UInt64 $member("request") $json("id");
  # The request id is any number but 0, and the answer repeats it. `ack` and `pong` need none.
  union {
    none @1 :Void $json("");
    hello @2 :Hello $answer("welcome");
    # Opens the protocol. It must be the first frame of a connection.
    register @3 :Register $answer("done");
    # Creates an account.
    login @4 :Login $shape("Resume") $answer("session");
    # Logs a device in, or creates a new one.
    logout @5 :Void $answer("done");
    # Logs this device out and removes it. The node then closes the connection.
    changePassword @6 :ChangePassword $answer("done");
    # Changes the password, and logs all other devices out.
    importAccount @7 :ImportAccount $answer("session");
    # Creates an account without a password, and a token for it.
    send @8 :Send $answer("sent");
    # Sends a message.
    ack @9 :Ack;
    # Acknowledges pushed messages.
    read @10 :Read $answer("conversation");
    # Marks all messages of a conversation up to the given seq as read.
    conversations @11 :ConversationsRequest $answer("conversations");
    # Lists the user's conversations.
    history @12 :HistoryRequest $answer("history");
    # Reads a range of messages by seq or by time, oldest first.
    createRoom @13 :CreateRoom $answer("change");
    # Creates a room.
    invite @14 :MemberChange $answer("change");
    # Adds users to a room. Users whose privacy settings forbid that get an invitation instead.
    kick @15 :MemberChange $answer("change");
    # Removes members from a room.
    join @16 :Id $member("room") $answer("change");
    # Joins a room, accepts an invitation, or asks an admin for admission.
    leave @17 :Id $member("room") $answer("change");
    # Leaves a room, or declines an invitation.
    members @18 :MembersRequest $answer("members");
    # Lists the members of a room, and shows its settings.
    ping @19 :Void $answer("pong");
    # Asks the node for a `pong`, to test the connection.
    pong @20 :Void;
    # Answers the node's `ping`.
    revise @21 :Revise $answer("sent");
    # Edits or recalls a message, or reacts to it.
    versions @22 :Cursor $answer("versions");
    # Lists the original of a message and its edits.
    hide @23 :Hide $answer("done");
    # Hides messages from this user, on all devices.
    typing @24 :Id $member("conversation") $answer("done");
    # Shows other members that the user is typing. The node does not store this, and drops it under
    # load.
    changeRoom @25 :ChangeRoom $answer("change");
    # Changes exactly one setting of a room. An event tells the members.
    changeMembers @26 :ChangeMembers $answer("change");
    # Bans or unbans users, changes their role or data, mutes them, or decides their requests to
    # join. A request does exactly one of these.
    putFile @27 :PutFile $answer("fileState");
    # Uploads a piece of a file.
    getFile @28 :GetFile $answer("filePiece");
    # Downloads a piece of the file of a message or an edit that the user can see.
    keepFile @29 :KeepFile $answer("fileState");
    # Makes the file of a message the user's own, so that the user may send it in other messages.
    changeContact @30 :ChangeContact $answer("change");
    # Sends, withdraws or answers a contact request, removes a contact, blocks or unblocks a user,
    # or sets a remark.
    contacts @31 :ContactsRequest $answer("contacts");
    # Lists contacts, contact requests or blocked users, ordered by id.
    setPresence @32 :SetPresence $answer("done");
    # Sets either the state of this device, or who may see the user's presence.
    askPresence @33 :PresenceRequest $answer("presences");
    # Reads the presence of users, or starts or stops watching it.
    changeConversation @34 :ChangeConversation $answer("conversation");
    # Pins, mutes or hides a conversation, marks it as unread, or sets which of its messages notify.
    # A request does exactly one of these, and the node pushes the change to the user's other
    # devices.
    readers @35 :ReadersRequest $answer("readers");
    # Lists the members who have read a message, ordered by id.
    devices @36 :Void $answer("devices");
    # Lists the user's devices.
    revoke @37 :Revoke $answer("done");
    # Logs devices out for good. Their tokens become invalid, and their connections are closed.
    setProfile @38 :SetProfile $answer("done");
    # Sets the user's display name and picture.
    profile @39 :Text $member("name") $form("name") $answer("profile");
    # Reads the profile of the named user, or without a name the user's own.
    onlineTimes @40 :OnlineTimesRequest $answer("onlineTimes");
    # Shows when a user was online.
    search @41 :SearchRequest $answer("found");
    # Finds the messages of a conversation that have all of the words, newest first.
    broadcast @42 :Broadcast $answer("sent");
    # Sends a message to every account. Each user gets it in the direct chat with the service.
    notices @43 :NoticesRequest $answer("notices");
    # Lists notices about users who were offline when a message was written for them, oldest first.
    # A notice is listed again until it is confirmed.
    confirmNotices @44 :ConfirmNotices $answer("done");
    # Confirms notices, so that they are not listed again.
    prove @45 :Prove $answer("proof");
    # Asks the node to prove that it has the hash of a device's token, before the client sends it
    # the token.
    quietLogin @46 :Login $answer("session");
    # Logs in for requests only. The device is not shown as online, gets no pushes, and may have any
    # number of such connections. A later `quietLogin` on the same connection changes the user.
    # After this login the `counter` of a send is an idempotency key: it may be any number, need not
    # rise, and is remembered for at least a day.
    ticketLogin @47 :Ticket $json("") $answer("session");
    # Logs in like `quietLogin`, but only to read one file.
    actFor @48 :Text $member("name") $form("name") $answer("session");
    # Makes the following requests those of the named user. It needs a `quietLogin` with an API key.
    accounts @49 :Page $answer("accounts");
    # Lists all accounts, ordered by id.
    rooms @50 :Page $answer("rooms");
    # Lists all rooms, ordered by id.
    closeAccount @51 :Text $member("name") $form("name") $answer("done");
    # Closes the named account, or without a name the user's own. Nobody can log in to it any more,
    # and the user leaves all rooms.
    getAvatar @52 :GetAvatar $answer("filePiece");
    # Downloads a piece of the file that a user's profile names.
    setPrivacy @53 :SetPrivacy $answer("privacy");
    # Changes exactly one of the user's privacy settings.
    privacy @54 :Void $answer("privacy");
    # Shows the user's privacy settings.
    expel @55 :Expel $answer("change");
    # Bans users for a time and with a reason, and can recall their recent messages. The users need
    # not be members.
    enter @56 :Enter $answer("change invitation");
    # Joins a room by a link.
    links @57 :LinksRequest $answer("links");
    # Makes, revokes or lists links into a room. Admins see all links, and other members their own.
    roomLog @58 :RoomLogRequest $answer("roomLog");
    # Shows an admin the room's log of invitations, bans, mutes and similar acts, newest first.
    invitations @59 :Page $answer("invitations");
    # Lists the user's invitations, ordered by the ids of the rooms.
    report @60 :Report $answer("done");
    # Asks moderators to look at messages, a room or a user.
    reports @61 :Void $answer("reports");
    # Lists the reports that the user made.
    grow @62 :Grow $answer("grown sent");
    # Writes a text in pieces while members read along. The node stores the message only when it
    # ends or is interrupted.
    growing @63 :GrowingRequest $answer("piece");
    # Reads the text that a growing message has so far, for a reader that has missed a piece.
    resolve @64 :Text $member("text") $answer("resolved");
    # Turns `id:` and an app's id into a user's name, or `key:` and an app's key into a room's id.
    # For an API key, the user or room need not exist. A user can resolve only the key of a room of
    # which they are a member, or which their directory lists.
    getRoom @65 :Id $member("room") $answer("room");
    # Shows a room and its settings to a member or a backend.
    putUser @66 :PutUser $answer("user");
    # Changes an account. If the account does not exist, it is first created, without a password or
    # a device.
    issueToken @67 :IssueToken $answer("token");
    # Issues a short token for a user, and creates the account if it does not exist. The node does
    # not store the token.
    people @68 :PeopleRequest $answer("people");
    # Reads the profiles of several users. Unknown names are left out.
    findPeople @69 :DirectoryRequest $answer("people");
    # Finds users in a directory by the beginnings of the words of their display names.
    findRooms @70 :DirectoryRequest $answer("rooms");
    # Finds rooms in a directory by the beginnings of the words of their titles.
    blocks @71 :BlocksRequest $answer("contacts");
    # Lists the users whom a user has blocked, ordered by id.
    stopGrowing @72 :GrowingRequest $answer("done");
    # Stops a growing message whose writer allows that. The text so far is stored as interrupted.
    importBatch @73 :ImportBatch $answer("imported");
    # Imports a part of a conversation from another system. Until its last batch the conversation
    # accepts no other request.
    exportPage @74 :ExportRequest $answer("exported");
    # Shows the settings and the current and past members of a conversation, as `importBatch` takes
    # them.
    chats @75 :Page $answer("rooms");
    # Lists all direct chats, ordered by id. They have no titles.
    pull @76 :Pull $answer("batches");
    # Leases events of a feed from the node that leads a shard.
    settle @77 :Settle $answer("done");
    # Confirms a batch of a feed, or extends its lease. If the lease has ended, the answer is
    # `conflict`.
    setKeys @78 :SetKeys $answer("done");
    # Publishes the user's identity key and this device's key package.
    keys @79 :KeysRequest $answer("keys");
    # Reads the public keys of users. Unknown names are left out.
    commit @80 :Commit $answer("done");
    # Begins a new epoch of a sealed conversation. The first commit seals it.
    keyLog @81 :KeyLogRequest $answer("keyLog");
    # Reads the commits of a conversation, oldest first.
    pin @82 :Pin $answer("change");
    # Pins a message of a room for all members, or unpins it. The members get an event.
    setDisappearing @83 :SetDisappearing $answer("change");
    # Sets the time after which new messages disappear. In a room it applies to all messages, and in
    # a direct chat to the user's own.
    reactions @84 :ReactionsRequest $answer("reactions");
    # Lists the users who have reacted to a message, with their reactions, ordered by id.
    threads @85 :ThreadsRequest $answer("threads");
    # Lists the threads of a conversation that the user follows, newest root first.
    changeThread @86 :ChangeThread $answer("thread");
    # Marks the replies of a thread as read, or follows or unfollows the thread. A request does
    # exactly one of these, and the node pushes the change to the user's devices.
    setPush @87 :SetPush $answer("push");
    # Gives the node the push token of this device. A client sends it at each start. Without an
    # `app` the request removes the device's tokens.
    push @88 :Void $answer("push");
    # Shows the push apps, which of them this device has a token for, and the user's quiet hours.
    setQuietHours @89 :QuietHours $answer("push");
    # Sets the hours in which the user's notifications make no sound.
    vault @90 :VaultRequest $answer("vault");
    # Reads or replaces encrypted bytes that the user's devices share.
    putTenant @91 :PutTenant $answer("tenant");
    # Creates a tenant, or suspends or resumes it.
    getTenant @92 :TenantRequest $answer("tenant");
    # Shows a tenant, and how far its deletion has come.
    deleteTenant @93 :TenantRequest $answer("tenant");
    # Begins to delete a tenant with all of its users, conversations and files.
    tenants @94 :Page $answer("tenants");
    # Lists all tenants.
    addOutsiders @95 :AddOutsiders $answer("change");
    # Adds users of no tenant to a room of a tenant.
    putRoomType @96 :RoomType $answer("done");
    # Creates or replaces a room type.
    deleteRoomType @97 :RoomTypeName $answer("done");
    # Deletes a room type. In rooms that still have it, members may do nothing.
    putProfile @98 :RightsProfile $answer("done");
    # Creates or replaces a profile of rights.
    deleteProfile @99 :ProfileName $answer("done");
    # Deletes a profile of rights. Users who still have it have no rights.
    rights @100 :Void $answer("rights");
    # Shows all room types and profiles of rights.
    setRoster @101 :SetRoster $answer("change");
    # Sets the members and roles of a managed room, and the given settings.
    putWords @102 :PutWords $answer("done");
    # Replaces a word list of the tenant or of a room type.
    words @103 :WordsRequest $answer("words");
    # Shows a word list of the tenant or of a room type.
    cases @104 :CasesRequest $answer("cases");
    # Lists the cases of the tenant, which reports and word lists have opened.
    getCase @105 :CaseRequest $answer("reportCase");
    # Shows a case with its evidence.
    decideCase @106 :DecideCase $answer("reportCase");
    # Dismisses a case, or erases its messages.
    annotate @107 :Annotate $answer("done");
    # Sets or removes an annotation. Only backends may, but a sender may remove a link preview.
    vote @108 :Vote $answer("tally");
    # Votes in a poll.
    endPoll @109 :EndPoll $answer("tally");
    # Ends a poll.
    signal @110 :SendSignal $answer("done");
    # Sends a small event to the members who are online. It is never stored.
    schedule @111 :Schedule $answer("scheduled");
    # Stores a message that the node sends later.
    unschedule @112 :Unschedule $answer("scheduled");
    # Cancels a scheduled message, or dismisses one that was refused.
    listScheduled @113 :ScheduledRequest $answer("scheduledPage");
    # Lists the scheduled messages of the user that wait or were refused.
    remind @114 :Remind $answer("done");
    # Asks for the event `timer.unread` for each member who has not read a message in time.
    files @115 :FilesRequest $answer("found");
    # Lists the messages of a conversation that have pictures or files, newest first.
    searchAll @116 :SearchAll $answer("foundAll");
    # Searches the conversations of the user, the most recently active first.
    unreadThreads @117 :UnreadThreads $answer("unreadThreads");
    # Lists the threads with unread replies that the user follows, in all conversations.
    readAll @118 :Void $answer("done");
    # Marks all conversations and threads of the user as read.
    queryRooms @119 :QueryRooms $answer("activeRooms");
    # Lists rooms by tags, type and member, the most recently active first.
    delivery @120 :DeliveryRequest $answer("delivery");
    # Tells how far a message has come on its way to a user, and which rule holds it back.
    deleteConversation @121 :DeleteConversation $answer("change");
    # Deletes a room or a direct chat permanently. This and the next five need the feature
    # `lifecycle`.
    exportUser @122 :ExportUser $answer("userExport");
    # Reads one page of all that is stored about a user.
    eraseUser @123 :ErasureRequest $answer("erasure");
    # Closes an account, and erases its data from the disks of all nodes.
    getErasure @124 :ErasureRequest $answer("erasure");
    # Tells whether that is finished.
    usage @125 :UsageRequest $answer("usage");
    # Shows a tenant's usage in one month, by day.
    putQuotas @126 :PutQuotas $answer("tenant");
    # Replaces the quotas of a tenant.
    getUserDeletion @127 :ErasureRequest $answer("deletion");
    # Tells how far the deletion of an account has come. This and the next five need the feature
    # `erasure`.
    eraseConversation @128 :DeleteConversation $answer("deletion");
    # Deletes a room or a direct chat, and erases its data from the disks of all nodes.
    getConversationDeletion @129 :DeletionRequest $answer("deletion");
    # Tells how far the last deletion of a conversation has come.
    eraseTenant @130 :TenantRequest $answer("deletion");
    # Deletes a tenant, and erases its data from the disks of all nodes.
    getTenantDeletion @131 :TenantRequest $answer("deletion");
    # Tells how far the last deletion of a tenant has come.
    deleteCase @132 :DeleteCase $answer("done");
    # Deletes a case with its evidence.
    scheduleTenantDeletion @133 :ScheduleTenantDeletion $answer("deletion");
    # Suspends a tenant, and deletes it after some days. A repeat keeps the date.
    cancelTenantDeletion @134 :TenantRequest $answer("tenant");
    # Cancels a scheduled deletion. The tenant gets back the state that it had before.
    deactivateUser @135 :DeactivationRequest $answer("user");
    # Keeps a user out, stops their notifications, and frees their seat in the tenant.
    reactivateUser @136 :ActivationRequest $answer("user");
    # Lets a deactivated user in again, if the tenant has a free seat.
    auditRecords @137 :AuditRequest $answer("auditRecords");
    # Reads the audit trail, oldest record first.
    watch @138 :WatchRequest $answer("watching");
    # Shows a room live on this connection. A non-member gets its new records, and everybody gets
    # the viewer count and, with the permission `see_members`, changes of the members.
    unwatch @139 :WatchRequest $answer("done");
    # Ends a watch.
    browseRooms @140 :BrowseRooms $answer("activeRooms");
    # Lists the open rooms of a directory, with member counts.
    issueViewerToken @141 :IssueViewerToken $answer("token");
    # Issues a read-only token for anonymous viewers of watchable rooms. Use it with `quietLogin`,
    # or over HTTP.
    clearLive @142 :ClearLive $answer("done");
    # Takes messages of a live room off the screens of its members.
    putSettings @143 :PutSettings $answer("settings");
    # Changes the settings of the whole app.
    settings @144 :Void $answer("settings");
    # Shows the settings of the whole app.
    putAppWords @145 :PutAppWords $answer("done");
    # Replaces a word list that applies to the whole app.
    appWords @146 :AppWordsRequest $answer("words");
    # Shows a word list that applies to the whole app.
  }

  struct AppWordsRequest {
    action @0 :WordAction $required;
  }

  struct PutAppWords {
    action @0 :WordAction $required;
    lines @1 :Text;
    # A word or a phrase in each line. An empty text deletes the list.
  }

  struct WatchRequest {
    conversation @0 :Id;
  }

  struct BrowseRooms {
    directory @0 :Text $sparse $optional;
    # Only services name a directory; users browse the one in which they are listed.
    page @1 :Data $sparse $optional;
    # The `next` of the previous answer. Leave it out to get the first page.
    limit @2 :UInt32;
    # The greatest number of rooms on the page, up to 256. The default is 50.
  }

  struct IssueViewerToken {
    rooms @0 :List(Id) $required;
    # The rooms that its holders may watch, at most 16.
    seconds @1 :UInt32;
    # How long the token is valid, at most a day. The default is an hour.
  }

  struct ClearLive {
    room @0 :Id;
    members @1 :List(Text) $required;
    # The authors of the messages.
    time @2 :Int64 $optional;
    # The `time` of one message. Without it, all messages of the authors are cleared.
  }

  struct ScheduleTenantDeletion {
    tenant @0 :Text $required;
    # The name of the tenant.
    afterDays @1 :UInt32 $required $form("positive");
    # The deletion begins so many days from now. Another number than before sets a new date.
  }

  struct ActivationRequest {
    name @0 :Text $required $form("name");
  }

  struct DeactivationRequest {
    name @0 :Text $required $form("name");
    logOut @1 :Bool $optional;
    # Also logs out all devices of the user, which then delete their caches. This works for a user
    # who is deactivated already.
  }

  struct AuditRequest {
    tenant @0 :Text $sparse $optional;
    # Only the records of this tenant, which may have been deleted. By default it is the tenant of
    # the request, and without one the answer has all records.
    since @1 :Int64 $optional;
    # Only records from this time on.
    until @2 :Int64 $optional;
    # Only records before this time.
    page @3 :Data $sparse $optional;
    # The `next` of the previous answer, or the `id` of a record. The page begins behind it.
    limit @4 :UInt32;
    # The most records in the page: up to 100, which is the default.
    user @5 :Text $sparse $optional $form("name");
    # Only the records whose target is this user, who may have been deleted.
  }

  struct DeleteConversation {
    conversation @0 :Id;
    counter @1 :UInt64 $form("own_counter");
    # An idempotency key, on a request-only connection. For at least a day, a repeat does not delete
    # the later messages of a direct chat.
  }

  struct DeletionRequest {
    conversation @0 :Id;
  }

  struct DeleteCase {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    # The seq of the reported message, or 0 for a room or a user.
  }

  struct ExportUser {
    name @0 :Text $required $form("name");
    page @1 :Data $sparse $optional;
    # The `next` of the previous answer. Leave it out to get the first page.
    file @2 :Data $sparse $json("");
    # The SHA-256 of a file that the user has uploaded. With it, the answer is a `filePiece`.
    offset @3 :UInt64 $json("");
    # The number of bytes of that file that come before the wanted piece.
  }

  struct ErasureRequest {
    name @0 :Text $required $form("name");
  }

  struct UsageRequest {
    tenant @0 :Text $required;
    # The name of the tenant.
    month @1 :Text $sparse $optional;
    # A month in UTC, such as 2027-01. By default it is the current one.
  }

  struct PutQuotas {
    tenant @0 :Text $required;
    # The name of the tenant.
    maxUsers @1 :UInt64 $clearable $member("users");
    # The greatest number of users. 0 removes a quota, and an omitted quota stays.
    maxFileBytes @2 :UInt64 $clearable $member("file_bytes");
    # The greatest size of all files together.
    maxMessagesPerMinute @3 :UInt32 $clearable $member("messages_per_minute");
    # The greatest rate of messages on each node.
    clear @4 :List(Text) $member("") $json("");
    # The fields that are set to their default value, by their names in snake_case.
  }

  struct PutSettings {
    # Omitted settings stay as they are.
    registration @0 :Registration $clearable;
    # The callers who may create an account with a name and a password.
    directory @1 :Text $clearable;
    # The directory of new users and rooms outside of tenants. An empty text removes it.
    roomType @2 :Text $clearable;
    # The type of new rooms that are created without one. An empty text removes it.
    presence @3 :Visibility $clearable;
    # The visibility of new users' presence, until they change it.
    search @4 :Bool $clearable;
    # Turns on the search for messages, and indexes the earlier ones.
    clear @5 :List(Text) $member("") $json("");
    # The fields that are set to their default value, by their names in snake_case.
  }

  struct SetProfile {
    # An omitted field stays as it is, and an empty text clears it.
    displayName @0 :Text $clearable;
    # The name that people see.
    avatar @1 :Text $clearable;
    # The address of the user's picture. The form file:SHA256 names a file that the user has
    # uploaded.
  }

  struct TenantRequest {
    tenant @0 :Text $required;
    # The name of the tenant.
  }

  struct PutTenant {
    tenant @0 :Text $required;
    # The name of the tenant: up to 128 bytes.
    suspended @1 :Bool $clearable;
    # The tenant's users and bound keys are disconnected, and cannot log in. Without this field the
    # tenant stays as it is.
    deleteAfterDays @2 :UInt32 $json("");
    # The node refuses this field. Use `scheduleTenantDeletion`.
    clear @3 :List(Text) $member("") $json("");
    # The fields that are set to their default value, by their names in snake_case.
  }

  struct AddOutsiders {
    room @0 :Id;
    outsiders @1 :List(Text) $required;
    # The names of users of no tenant. Over HTTP, id:ID is here an id outside of all tenants.
  }

  struct RoomTypeName {
    type @0 :Text $required;
  }

  struct ProfileName {
    profile @0 :Text $required;
  }

  struct SetRoster {
    room @0 :Id;
    title @1 :Text $clearable;
    members @2 :List(Entry) $required;
    # All members. Other members are removed, except outsiders. Banned users stay out.
    type @3 :Text $clearable;
    # The name of the room's type. An empty text removes it.
    access @4 :Access $clearable;
    tags @5 :List(Text) $clearable;
    data @6 :Text $clearable $form("json");
    # The room's whole data.
    directory @7 :Text $clearable;
    addOnly @8 :Bool $optional;
    # Nobody is removed, and users who have left or were removed stay out.
    clear @9 :List(Text) $member("") $json("");
    # The fields that are set to their default value, by their names in snake_case.

    struct Entry $json("RosterEntry") {
      # A member. One without `role` and `appRole` keeps the present role.
      user @0 :Text $required $form("name");
      role @1 :Role $clearable;
      appRole @2 :Text $clearable;
      # A role that the room's type adds. It takes the place of `role`.
      clear @3 :List(Text) $member("") $json("");
      # The fields that are set to their default value, by their names in snake_case.
    }
  }

  struct WordsRequest {
    action @0 :WordAction $required;
    type @1 :Text $sparse $optional;
    # The room type whose list it is. Without it, the list is the tenant's.
  }

  struct PutWords {
    action @0 :WordAction $required;
    type @1 :Text $sparse $optional;
    # The room type whose list it is. Without it, the list is the tenant's.
    lines @2 :Text;
    # A word or a phrase in each line. An empty text deletes the list.
  }

  struct CasesRequest {
    page @0 :Data $sparse $optional;
    # The `next` of the page before.
    limit @1 :UInt32;
    decided @2 :Bool;
    # The list also has the cases that are decided.
    with @3 :List(Text) $sparse $optional;
    # With `people`, the answer has the profiles and the app's ids of the users whom it names.
  }

  struct CaseRequest {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    # The seq of the reported message, or 0 for a room or a user.
    with @2 :List(Text) $sparse $optional;
    # With `people`, the answer has the profiles and the app's ids of the users whom it names.
  }

  struct DecideCase {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    decision @2 :CaseDecision $required;
    # Either `dismissed`, or `erased`, which recalls the messages.
    version @3 :UInt64;
    # The version that the moderator has seen. Without it, the case must be open.
    tell @4 :Text $sparse $optional;
    # A message for those who reported, and after `erased` also for the author.
  }

  struct Annotate {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    name @2 :Text $required $json("annotation");
    # The name has 1 to 64 of the characters a-z, A-Z, 0-9, dot, colon, underscore and hyphen.
    data @3 :Text $sparse $optional $form("json");
    # A JSON object. Without it the annotation is removed.
    picture @4 :Data $sparse $optional $form("base64");
    # A PNG, JPEG, GIF or WebP. Only the annotation `preview` has one.
  }

  struct Vote {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    options @2 :List(UInt64) $required;
    # The positions of all options that the user chooses, from 0 on. They replace the user's earlier
    # vote, so an empty list takes that back.
  }

  struct EndPoll {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
  }

  struct SendSignal {
    conversation @0 :Id;
    kind @1 :Text $required;
    # The app's word for the signal, with the characters of an annotation's name.
    data @2 :Text $sparse $optional $form("json");
    # A JSON object of up to 1 KiB.
  }

  struct Schedule $shape("Addressee") {
    conversation @0 :Id $json("");
    user @1 :Text $sparse $json("");
    counter @2 :UInt64 $form("own_counter");
    # A number other than 0, by which the node knows a repeat of this request.
    at @3 :Int64 $required;
    # The time at which the message is sent, at most a year ahead.
    content @4 :Content $flat;
  }

  struct Unschedule {
    conversation @0 :Id;
    id @1 :UInt64 $required $json("scheduled") $form("short_id");
  }

  struct ScheduledRequest {
    conversation @0 :Id $optional;
    # Without it, the list covers all conversations of the user.
    page @1 :Data $sparse $optional;
    # The `next` of the page before.
  }

  struct Remind {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    seconds @2 :UInt32 $required;
    # The number of seconds after the time of the message. 0 cancels the reminder.
  }

  struct FilesRequest $shape("PageBefore") {
    conversation @0 :Id;
    before @1 :UInt64;
    # Only messages before this seq are listed.
    limit @2 :UInt32;
    with @3 :List(Text) $sparse $optional;
    # With `people`, the page has the profiles of the users that it names.
    sender @4 :Text $sparse $optional $form("name");
    # Only messages of this user are found.
    files @5 :FileFilter $optional;
  }

  struct SearchAll {
    text @0 :Text $sparse $optional;
    # The words to find. With `files` it may be left out.
    prefix @1 :Bool $optional;
    # The last word may be the beginning of one.
    sender @2 :Text $sparse $optional $form("name");
    # Only messages of this user are found.
    files @3 :FileFilter $optional;
    page @4 :Data $sparse $optional;
    # The `next` of the page before.
    limit @5 :UInt32;
    with @6 :List(Text) $sparse $optional;
    # With `people`, the page has the profiles of the users that it names.
  }

  struct UnreadThreads {
    page @0 :Data $sparse $optional;
    # The `next` of the page before.
  }

  struct QueryRooms {
    tags @0 :List(Text) $sparse $optional;
    # The rooms have all of these tags. The query is quickest if the first is the rarest.
    type @1 :Text $sparse $optional;
    # The rooms have this type.
    name @2 :Text $sparse $optional $json("member") $form("name");
    # The rooms have this member.
    page @3 :Data $sparse $optional;
    # The `next` of the page before.
    limit @4 :UInt32;
  }

  struct DeliveryRequest {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    name @2 :Text $required $form("name");
    # The name of the user.
  }

  struct SetPush {
    app @0 :Text $optional;
    # The name of the push app, which the operator chose when adding its credentials.
    token @1 :Text $sparse $optional;
    # The device token of APNs in hexadecimal digits, or the registration token of FCM. A request
    # has exactly one of `token`, `fid` and `subscription`.
    fid @2 :Text $sparse $optional;
    # The Firebase installation id of the device.
    subscription @3 :Subscription $sparse $optional;
    voip @4 :Bool $optional;
    # The token is a PushKit token. It gets only calls, and the device keeps its other token.
    hideText @5 :Bool $clearable;
    # Notifications to this device never contain the text of a message, even if the push app allows
    # that. If this or a later field is omitted, the device keeps its value.
    dataOnly @6 :Bool $clearable;
    # FCM sends data messages to this Android device, and the app shows the notifications itself.
    words @7 :Words $clearable;
    threadMentions @8 :Bool $clearable;
    # The badge of this device also counts mentions in thread-only replies.
    clear @9 :List(Text) $member("") $json("");
    # The fields that are set to their default value, by their names in snake_case.

    struct Subscription $json("PushSubscription") {
      # A browser's push subscription, in the JSON form that the browser gives it.
      endpoint @0 :Text $required;
      keys @1 :Keys $required;
      expirationTime @2 :Float64 $json("expirationTime") $optional;
      # The node ignores this field.

      struct Keys $json("PushSubscriptionKeys") {
        # The keys of a browser's push subscription, in base64url.
        p256dh @0 :Text $required;
        auth @1 :Text $required;
      }
    }

    struct Words $json("PushWords") {
      # The words that notifications show in place of a message's text, in the user's language. Each
      # has up to 64 bytes.
      message @0 :Text $sparse $optional;
      # The words for a new message. The default is "New message".
      deleted @1 :Text $sparse $optional;
      # The words for a recalled message. The default is "Message deleted".
      call @2 :Text $sparse $optional;
      # The words for a call. The default is "Incoming call".
    }
  }

  struct Pin {
    room @0 :Id;
    seq @1 :UInt64 $required;
    pinned @2 :Bool $required;
    # The message is pinned if this is true, and unpinned if it is false.
  }

  struct SetDisappearing $shape("Addressee") {
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # The other user of a direct chat. The request creates the chat, but no list shows it before
      # its first message.
    }
    seconds @2 :UInt32 $required;
    # The number of seconds from sending until a message disappears, from 10 seconds to a year. With
    # 0, messages stay.
  }

  struct ReactionsRequest {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    after @2 :Id $json("page") $optional $form("page");
    # The `next` of the previous answer. Leave it out to get the first page.
    limit @3 :UInt32;
    # The greatest number of users on the page, up to 256.
    votes @4 :Bool $optional;
    # The page lists the votes in the message's poll, and not the reactions.
  }

  struct ThreadsRequest $shape("PageBefore") {
    conversation @0 :Id;
    before @1 :UInt64;
    # The page has only threads whose root has a lower seq than this. With 0 it begins at the newest
    # thread.
    limit @2 :UInt32;
    # The greatest number of threads on the page, up to 50.
    unread @3 :Bool $optional;
    # The page has only threads with unread replies.
  }

  struct ChangeThread $tag("what") {
    conversation @0 :Id;
    root @1 :UInt64 $required;
    # The seq of the message that begins the thread.
    union {
      read @2 :UInt64;
      # The user has read the replies up to this seq.
      following @3 :Bool;
      # The user follows the thread, so `threads` lists it. Once this is set to false, no reply or
      # mention makes the user follow the thread again.
    }
  }

  struct KeepFile {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    # The seq of the message that has the file.
    index @2 :UInt32 $optional;
    # The position of the file among the message's attachments. The first is 0.
    thumbnail @3 :Bool $optional;
    # The request keeps the thumbnail of the file, and not the file itself.
  }

  struct SetKeys {
    identity @0 :Data $required $form("base64");
    # The user's public identity key, of 32 bytes. If the node has another one, the answer is
    # `conflict`.
    replace @1 :Bool;
    # The new identity key replaces the one that the node has, and the node deletes the key packages
    # of the user's other devices.
    key @2 :Data $required $form("base64");
    # The device's public key, of 32 bytes.
    package @3 :Data $required $form("base64");
    # The device's MLS key package, of up to 512 bytes.
  }

  struct KeysRequest {
    names @0 :List(Text) $required;
    # The names of up to 50 users, or of up to 16 with `packages`.
    packages @1 :Bool;
    # The answer also has the key packages of the users' devices.
    conversation @2 :Id $sparse $optional;
    # The conversation for which the keys are needed. A user who may not look up strangers can still
    # get the keys of its members.
  }

  struct Commit $shape("Addressee") {
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # The other user of a direct chat. The first commit creates the chat, but no list shows it
      # before its first message.
    }
    base @2 :UInt64;
    # The `epoch` of the key log on which the commit builds. It is 0 if the direct chat does not
    # exist yet.
    head @3 :UInt64;
    # The `head` of the key log on which the commit builds. It is 0 if the direct chat does not
    # exist yet.
    commit @4 :Data $sparse $optional $form("base64");
    # The MLS commit. A new group that has a Welcome needs none.
    welcome @5 :Data $sparse $optional $form("base64");
    # The MLS Welcome, if devices are added. The commit and the Welcome together have up to 512 KiB,
    # or 116 KiB without `readers`.
    copies @6 :List(Copy) $sparse $optional;
    disappearing @7 :Bool $optional;
    # The epoch is for messages that disappear, so the commit has no history copies. Without
    # `readers` this field must repeat `disappearing` of the key log.
    readers @8 :Data $sparse $optional $form("base64");
    # A tag of 32 bytes, by which members check for whom the history copies were made. A commit needs
    # it in a room of more than 50 members.

    struct Copy $json("HistoryCopy") {
      # The key of the new epoch, encrypted to the history key of one user.
      user @0 :Id $json("user_id");
      copy @1 :Data $required $form("base64");
      # The encrypted key, of 80 bytes.
    }
  }

  struct KeyLogRequest {
    conversation @0 :Id;
    after @1 :UInt64;
    # The answer has only entries with a higher epoch than this.
    onlyCopies @2 :Bool;
    # The answer has only the history copies, and leaves out commits and Welcomes.
  }

  struct VaultRequest {
    slot @0 :Slot $required;
    version @1 :UInt64;
    # The version that the device knows, or 0.
    encrypted @2 :Data $sparse $optional $form("base64");
    # The new bytes, up to 64 KiB. The node stores them only if `version` is the slot's version.
    # Only a device with keys may write.

    enum Slot {
      # The slots of a vault. A new identity empties all of them.
      marks @0;
      # The identities that the user's devices have seen, accepted and verified.
      passkeys @1;
      # The recovery key, encrypted for each passkey.
    }
  }

  struct IssueToken {
    name @0 :Text $form("name") $optional;
    id @1 :Text $sparse $optional;
    # The app's id of the user. It takes the place of `name`.
    seconds @2 :UInt32;
    # The lifetime of the token in seconds, up to a day. The default is an hour.
    device @3 :Text $sparse $optional;
    # The app's name for the device. Without a name the device is temporary.
  }

  struct PeopleRequest {
    names @0 :List(Text) $required;
    # The names of the users whose profiles are wanted.
    with @1 :List(Text) $sparse $optional;
    # With `data` in this list, the profiles include the users' data.
  }

  struct DirectoryRequest {
    prefix @0 :Text $required;
    # The beginnings of the words to find. At least one of them must have 2 characters or more.
    directory @1 :Text $sparse $optional;
    # The directory to search. Only services name one; users search the directory in which they are
    # listed.
  }

  struct BlocksRequest {
    name @0 :Text $required $form("name");
    after @1 :Id $json("page") $optional $form("page");
    # The `next` of the previous answer. Leave it out to get the first page.
    limit @2 :UInt32;
    # The greatest number of users on the page, up to 256.
  }

  struct ImportBatch {
    # A batch has messages or members, and members come after all messages. Repeating a batch
    # changes nothing.
    room @0 :Id $optional;
    # The id of the room. A batch names its conversation with exactly one of `room`, `key` and
    # `users`.
    key @1 :Text $sparse $optional;
    # The app's key of a room.
    users @2 :List(Text) $sparse $optional;
    # The two users of a direct chat.
    fingerprint @3 :UInt64 $required $form("decimal");
    # A hash of everything that will be imported into the conversation. A later batch with another
    # fingerprint gets `conflict`.
    head @4 :ConversationHead $sparse $optional;
    # The settings of the conversation. The first batch must have them.
    start @5 :UInt64 $required;
    # The seq of this batch's first message, or the seq after all messages if the batch has none.
    # Messages begin at 2 in a room and at 1 in a direct chat, and each reaction takes a seq after
    # its message. The node ignores a batch that does not start at the `next` of the conversation.
    messages @6 :List(Entry) $sparse $optional;
    # The messages, oldest first. A batch has at most 256 messages and reactions together.
    members @7 :List(MemberState) $sparse $optional;
    bans @8 :List(Ban) $sparse $optional;
    last @9 :Bool $optional;
    # The import ends with this batch, and the conversation appears in its members' lists.
    dissolved @10 :Bool $optional;
    # The room is imported as dissolved, so it can only be read. This field goes with `last`.
    outsiders @11 :List(Text) $sparse $optional;
    # The users of no tenant among those whom the batch names. Only an unbound key gives any.
    scheduled @12 :List(Entry) $sparse $optional;
    # All scheduled messages of one sender, in a batch behind those of the messages. Each has only
    # `sender`, a content without files, and the `time` at which it is due.

    struct Entry $json("ImportedMessage") {
      # A message from another system.
      sender @0 :Text $required $form("name");
      # The name of the sender. That of a `deleted` message may be empty.
      time @1 :Int64 $required;
      content @2 :Content $flat;
      reactions @3 :List(Reacted) $sparse $optional;
      pinned @4 :Bool $optional;
      edited @5 :Bool $optional;
      # The message is marked as edited. The mark takes the seq after it, before its reactions.
      deleted @6 :Bool $optional;
      # The message is gone, and stands here as the root of a thread. Its `text` is empty.
      annotations @7 :List(Annotation) $sparse $optional;
      ballots @8 :List(Ballot) $sparse $optional;
      # The votes in its poll. Each takes a seq, behind those of the reactions.
      pollEnded @9 :Bool $optional;
      apart @10 :Bool $optional;
      # The reply stands only in its thread.
      picture @11 :Data $sparse $optional $form("base64");
      # The picture of its annotation `preview`.
      remind @12 :UInt32 $optional;
      # A reminder is due so many seconds after `time`.
      continues @13 :UInt64 $optional;
      # The seq of an earlier message that has more reactions and ballots than one batch takes. This
      # entry comes first in its batch, has only further ones, `sender`, `time` and an empty `text`,
      # and takes no seq itself.
      keepsUnread @14 :Bool $optional;
      # The message is not unread for its sender, even if it follows their `unreadFrom`.
    }

    struct Reacted $json("ImportedReaction") {
      # A reaction from another system. It gets the time of its message.
      user @0 :Text $required $form("name");
      reaction @1 :Text $required;
    }

    struct Ballot $json("ImportedBallot") {
      # One member's vote in an imported poll.
      user @0 :Text $required $form("name");
      options @1 :List(UInt64) $required;
    }

    struct Ban $json("ImportedBan") {
      # A ban from another system.
      user @0 :Text $required $form("name");
      until @1 :Int64 $optional;
      # The time at which the ban ends, or 0 if it never ends.
      reason @2 :Text $optional;
    }
  }

  struct ExportRequest {
    conversation @0 :Id;
    after @1 :Id $json("page") $optional $form("page");
    # The `next` of the previous answer. Leave it out to get the first page.
    timers @2 :Data $sparse $optional;
    # The `timers` of an earlier answer. It asks for a page of scheduled messages and reminders in
    # place of members.
  }

  struct Pull {
    feed @0 :UInt64 $required;
    # The id of the feed, which is a webhook that was added with `pull`.
    shard @1 :UInt8 $form("feed");
    # The number of a shard, from 0 to 63. The node that leads this shard answers for all the shards
    # that it leads.
    waitMs @2 :UInt32;
    # The longest time in milliseconds that the node waits for events. It waits less if other nodes
    # lead shards too.
    lease @3 :UInt32;
    # The length of the lease in seconds, from 5 to 600; the default is 60. No other worker gets
    # these conversations during the lease.
    limit @4 :UInt32;
    # The greatest number of batches in the answer, up to 16. The default is 8.
  }

  struct Settle {
    feed @0 :UInt64 $required;
    cursor @1 :Data $required;
    # The cursor of the batch.
    keep @2 :UInt32;
    # The new length of the lease in seconds from now, from 5 to 600. With 0 the request confirms
    # the batch.
  }

  struct PutUser {
    name @0 :Text $form("name") $optional;
    id @1 :Text $sparse $optional;
    # The app's id of the user, of up to 256 bytes. It takes the place of `name`.
    profile @2 :Profile $member("shown") $flat;
    locked @3 :Bool;
    # A locked user cannot log in. This field does not change a lock that an operator has set.
    changes @4 :Changes;
    confined @5 :Bool $optional;
    # A confined user takes part in the conversations that a backend opens, and reaches nobody else.
    directory @6 :Text $sparse $optional;
    # The directory in which the user is listed and searches, of up to 64 bytes. An empty name
    # removes the user from the directory.
    data @7 :Text $sparse $optional $form("json");
    # A merge patch (RFC 7396) for the user's data.
    lockedUntil @8 :Int64 $optional $form("end_of_mute");
    # Imports an operator's lock that ends at this time, and so needs the scope `import`. It shortens
    # no other lock, and only an operator lifts it.
    rights @9 :Text $sparse $optional;
    # The name of the user's profile of rights, or an empty text for the default one.
    moderator @10 :Bool $optional;
    # The user moderates all watchable rooms of their tenant, or without a tenant those that have
    # none.
    avatarFromUser @11 :Bool $optional;
    # The user chose this avatar, so the profile does not get `avatarTrusted`. An avatar that is
    # unchanged keeps its trust, unless the request has this field.
    adopt @12 :Bool $optional;
    # The app takes over a self-registered account. That ends its password and logs out its devices.

    struct Changes $json("UserChanges") {
      # The fields of the account that the request changes. The other fields stay as they are.
      displayName @0 :Bool;
      avatar @1 :Bool;
      locked @2 :Bool;
      confined @3 :Bool $optional;
      directory @4 :Bool $optional;
      rights @5 :Bool $optional;
      moderator @6 :Bool $optional;
      avatarFromUser @7 :Bool $optional;
    }
  }

  struct Grow $shape("GrowingText") {
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # The other user of a direct chat. The first piece creates the chat.
    }
    counter @2 :UInt64 $required $form("decimal");
    # A random number that identifies the message among this user's messages in the conversation,
    # for at least a day. It is unrelated to the counters of `send`.
    step @3 :Step;
    offset @4 :UInt32;
    # The number of bytes of the text that come before this piece.
    content @5 :Content $json("");
    # The content, which must be a text.
    stoppable @6 :Bool $optional;
    # Readers may stop the message. Only the value in the first piece counts.

    enum Step {
      # The step that a `grow` request takes.
      piece @0;
      # Adds whole characters to the text. An empty piece shows that the writer is still there. The
      # message keeps the `replyTo` and `thread` of its first piece. The answer is `grown`.
      end @1;
      # Ends the message. The request has the whole text, which must begin with all earlier pieces.
      # The answer is `sent`.
      interrupt @2;
      # Gives the message up, and the node stores the text so far. The request has no content. The
      # answer is `sent`.
    }
  }

  struct GrowingRequest {
    conversation @0 :Id;
    sender @1 :Id $json("sender_id");
    counter @2 :UInt64 $required $form("decimal");
    # The counter of the growing message, as its pieces have it.
  }

  struct SetPrivacy $tag("what") {
    union {
      write @0 :Audience $member("who");
      # The people who may begin a direct chat with the user.
      add @1 :Audience $member("who");
      # The people who may add the user to rooms. Others can only invite the user.
      mention @2 :Audience $member("who");
      # The people whose mentions of the user count and notify.
      receipts @3 :Bool;
      # Others see how far the user has read, and the user sees how far they have read.
      listed @4 :Bool;
      # Other users can find the user in the public directory.
    }
  }

  struct Expel {
    room @0 :Id;
    members @1 :List(Text) $required;
    # The names of the users to ban.
    until @2 :Int64;
    # The time at which the ban ends, or 0 if it never ends.
    reason @3 :Text;
    # The reason for the ban. Admins and the banned users see it.
    wipe @4 :UInt32;
    # The node recalls the users' messages of the last so many seconds, soon after it answers.
  }

  struct Enter {
    room @0 :Id;
    code @1 :Data;
    # The secret code of the link.
    look @2 :Bool;
    # The request only shows the room to which the link leads, and does not join it. The answer is
    # `invitation`.
  }

  struct LinksRequest $tag("what") $rule("limit_only_new_links") $shape("LinkChange") {
    room @0 :Id;
    union {
      list @1 :Void;
      make @2 :Data $member("code");
      # The code of the new link, which is 16 random bytes. The node keeps only its hash.
      revoke @3 :UInt64 $member("id");
      # The id of the link to revoke.
    }
    seconds @4 :UInt32 $json("");
    uses @5 :UInt32 $json("");
    # The lifetime of a new link in seconds, and the number of its uses. The defaults are 7 days and
    # 100.
  }

  struct RoomLogRequest $shape("PageBefore") {
    room @0 :Id;
    before @1 :UInt64;
    # The page has only entries with a lower number than this. With 0 it begins at the newest entry.
    limit @2 :UInt32;
    # The greatest number of entries on the page, up to 256.
  }

  struct Report {
    conversation @0 :Id $optional;
    # The conversation that is reported, or that has the reported messages. Without a conversation
    # the report is about the user.
    seqs @1 :List(UInt64);
    # The seqs of up to 20 reported messages. Without any, the report is about the conversation.
    user @2 :Text $form("name");
    # The reported user. In a live room, this is the author of the words that `text` quotes.
    reason @3 :Reason $required;
    text @4 :Text;
    # A comment for the moderators.
    secrets @5 :List(Secret) $sparse $optional;
    # The secrets that decrypt the sealed evidence, up to 300. The evidence is the reported
    # messages and the five before each, all with their edits.

    struct Secret $json("MessageSecret") {
      # A secret that decrypts one sealed message or edit, and no other.
      seq @0 :UInt64 $required;
      secret @1 :Data $required $form("base64");
      # The secret, of 32 bytes.
    }
  }

  struct Page {
    after @0 :Id $json("page") $optional $form("page");
    # The `next` of the previous answer. Leave it out to get the first page.
    limit @1 :UInt32;
    # The greatest number of entries on the page, up to 256.
  }

  struct Ticket $json("") {
    # A ticket lets its holder read the file that a message names. docs/build/http.md says how it is
    # made.
    name @0 :Text;
    device @1 :UInt64;
    file @2 :Cursor;
    until @3 :Int64;
    # The time at which the ticket expires, in seconds since 1970.
    proof @4 :Data;
  }

  struct Hello {
    version @0 :UInt32;
    # The version of this protocol, which is 1.
    agent @1 :Text;
    # The name of the client, for the node's log.
    features @2 :List(Text) $sparse $optional;
    # The features that the client supports. With `rich`, a JSON connection gets texts without the
    # line that stands for their attachments.
    user @3 :Text;
    # The name of the user who is about to log in, so that `welcome` can name the nearest node. It
    # may be empty.
  }

  struct Register {
    name @0 :Text $required;
    # The name of the new user, which has 1 to 64 of the characters a-z, 0-9, full stop, underscore
    # and hyphen.
    password @1 :Text $required;
    # The password, of 8 to 256 bytes.
  }

  struct Login $rule("drop_quiet_resume") $shape("Credentials") {
    # A login with a password or a JSON Web Token creates a device, and the answer has the device's
    # token. The device uses that token for its later logins.
    name @0 :Text;
    # The name of the user. It may be left out with a JSON Web Token.
    union {
      password @1 :Text;
      token @2 :Data;
      jwt @6 :Text;
      # A JSON Web Token (RFC 7519) of an issuer that the node trusts, with the user as its subject.
      # It works like a password, and creates the account if there is none.
    }
    kind @4 :DeviceKind;
    # The kind of the device, for the list of devices. If it is left out, the kind stays as it was.
    label @5 :Text $sparse;
    # The user's name for this device. If it is left out, the label stays as it was.
    device @7 :Text $sparse $optional;
    # The program's name for this device. A login with a password or a JSON Web Token and the same
    # name gets the same device, with a new token. Without a name the login creates a new device.
    temporary @8 :Bool $optional;
    # The device is temporary, for a program that cannot store a token. The node deletes the device
    # an hour after its last use.
    resume @3 :List(Cursor) $sparse $json("");
    # The last message that this device holds of each conversation in which it holds more than it
    # could acknowledge. `quietLogin` ignores this field.
    incarnation @9 :Data $sparse $optional;
    # The `incarnation` of the `welcome` under which the device stored what `resume` names. The node
    # ignores `resume` if it is of another incarnation.
    takesTicketKey @10 :Bool $json("");
    # The client makes tickets with the `ticketKey` of the answer, or makes none. Without this flag
    # the node also accepts tickets with a key that was derived from the device's token.
    tenant @11 :Text $sparse $optional;
    # The tenant in which a service of no tenant works. Over HTTP it is the header Parley-Tenant.
    rowUpdates @12 :Bool $optional;
    # The node pushes `conversations` with the rows whose counts or preview have changed by anything
    # but a new message, and with the totals. It needs the feature `exact_list`.
    maxBacklog @13 :UInt32 $optional;
    # Where the device is more than this many records behind, the node pushes only the last one. With
    # 0 it pushes all. It needs the feature `exact_list`.
    compact @14 :Bool $optional;
    # With `rowUpdates`: the node may push `counts` if a row has only been read, and pushed rows have
    # no `last`. It needs the feature `compact`.
    profiles @15 :Bool $optional;
    # The node pushes `people` after a message whose sender's profile this connection has not got
    # yet. It needs the feature `compact`.
  }

  struct Prove {
    name @0 :Text $required;
    # The name of the user.
    token @1 :UInt64 $json("token_name") $required $form("decimal");
    # A number that identifies the token without revealing it. docs/build/protocol.md says how it is
    # computed.
    challenge @2 :Data;
    # The random bytes from which the node computes its proof.
  }

  struct Revoke $shape("WhichDevices") {
    devices @0 :List(UInt64) $json("");
    others @1 :Bool $json("");
    # The request revokes all devices but the one that sends it, and ignores `devices`.
  }

  struct OnlineTimesRequest {
    name @0 :Text $form("name");
    # The name of the user, or empty for the user who asks. Only service accounts may name other
    # users.
    since @1 :Int64;
    # The start of the period.
    until @2 :Int64 $form("end_time");
    # The end of the period, which is not included. The default is now.
  }

  struct ChangePassword {
    old @0 :Text $member("old_password") $required;
    # The current password.
    new @1 :Text $member("new_password") $required;
    # The new password, of 8 to 256 bytes.
  }

  struct ImportAccount {
    # The request may be repeated. An account that was imported before gets a new token. The token
    # ends with the API key.
    name @0 :Text $form("name");
    temporary @1 :Bool $optional;
    # The token is for one visit. The node deletes its device an hour after its last use.
    id @2 :Text $sparse $optional;
    # The app's id of the user, of up to 256 bytes. It takes the place of `name`.
  }

  struct Send $shape("Addressee") {
    # The answer comes once the message is durable.
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # The other user of a direct chat. The first message creates the chat.
    }
    counter @2 :UInt64 $form("own_counter");
    # The client message id. It rises with each message of this device in this conversation, and a
    # repeated send has the same one.
    previous @3 :UInt64 $form("decimal");
    # The counter of the previous message if that one may still be on its way, and otherwise 0. The
    # node refuses a message that overtook its predecessor with `outOfOrder`.
    content @4 :Content $flat;
    unseenFrom @5 :UInt64 $optional;
    # The first seq that the author had not seen when writing. Messages from there on stay unread.
    # Without it, writing marks the whole conversation as read. It needs the feature `exact_list`.
  }

  struct Broadcast {
    # The content is a text, a location or a custom body, without a reply or mentions.
    counter @0 :UInt64 $form("own_counter");
    # The client message id. It works as in `send`, and rises with each broadcast of this device.
    previous @1 :UInt64 $form("decimal");
    # The counter of the previous broadcast if that one may still be on its way, and otherwise 0.
    content @2 :Content $flat;
  }

  struct NoticesRequest {
    shard @0 :UInt8 $json("feed") $form("feed");
    # The number of the shard whose notices are wanted, from 0 to 63. Each shard has its own list of
    # notices.
    limit @1 :UInt32;
    # The greatest number of notices in the answer, up to 256.
    appIds @2 :Bool $optional;
    # Each notice also has the app's ids of its users, and the app's key of its room.
  }

  struct ConfirmNotices {
    notices @0 :List(Place);
    # The notices to confirm. They must all come from the same shard.

    struct Place $json("NoticePlace") $shape("RestOfNotice") {
      # The fields that identify a notice. In JSON a client may send the whole notice back.
      time @0 :Int64 $required $form("exact_time");
      user @1 :Id $json("user_id");
      conversation @2 :Id;
      seq @3 :UInt64 $required;
    }
  }

  struct Revise $shape("Change") {
    # The answer comes once the change is durable. The messages and changes of a device in a
    # conversation share one order.
    conversation @0 :Id;
    counter @1 :UInt64 $form("own_counter");
    # The client message id. Changes share their counters with `send`.
    previous @2 :UInt64 $form("decimal");
    # The counter of the previous message or change if that one may still be on its way, and
    # otherwise 0.
    what @3 :Revision $json("");
    unseenFrom @4 :UInt64 $optional;
    # The first seq that the author had not seen when writing. Messages from there on stay unread.
    # Without it, writing marks the whole conversation as read. It needs the feature `exact_list`.
  }

  struct Hide {
    conversation @0 :Id;
    seqs @1 :List(UInt64) $required;
    # The seqs of the messages to hide.
  }

  struct PutFile {
    # Pieces must come in order. A request without data only asks how much of the file the node
    # holds. The node answers the last piece once the file is durable.
    hash @0 :Data $json("sha256");
    # The SHA-256 of the whole file. It identifies the upload, so its pieces may come over different
    # connections.
    size @1 :UInt64 $required;
    # The size of the whole file in bytes.
    offset @2 :UInt64;
    # The number of bytes of the file that come before this piece.
    data @3 :Data;
    unnamed @4 :Bool $json("");
    # The hash is not known yet, and any 32 bytes in `hash` identify the upload until it is.
    found @5 :Data $sparse $json("");
    # The real hash, which the last piece of an `unnamed` upload gives.
  }

  struct GetAvatar {
    name @0 :Text $form("name");
    hash @1 :Data $json("sha256");
    # The SHA-256 that the profile names, so that pieces of two pictures never mix.
    offset @2 :UInt64;
    # The number of bytes of the file that come before the wanted piece.
  }

  struct GetFile {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    offset @2 :UInt64;
    # The number of bytes of the file that come before the wanted piece.
    about @3 :Bool $json("");
    # The request asks only for the description of the file. The answer has `file` and no data.
    index @4 :UInt32 $optional;
    # The position of the file among the message's attachments, or among the `files` of a sealed
    # message. The first is 0.
    thumbnail @5 :Bool $optional;
    # The request asks for the thumbnail of the file, and not for the file itself.
    picture @6 :Bool $optional;
    # The request is for the picture of the message's link preview. With a room's `picture` as the
    # seq, it is for the room's.
  }

  struct Ack {
    cursors @0 :List(Cursor);
    # The device holds all messages of each conversation up to its cursor.
  }

  struct Read {
    conversation @0 :Id $member("to.conversation");
    seq @1 :UInt64 $required $member("to.seq");
    # The seq of the last message that the user has read.
    compact @2 :Bool $optional;
    # The answer is `counts` instead of `conversation`, and the mark itself causes no row update for
    # this device. It needs the feature `compact`.
  }

  struct ConversationsRequest $shape("ListPlace") {
    after @0 :Id $json("");
    # The last conversation of the previous page.
    limit @1 :UInt32;
    # The greatest number of conversations on the page, up to 256.
    which @2 :Which $json("");
    active @3 :Int64 $json("");
    pinned @4 :Bool $json("");
    # `active` and `pinned` repeat the values that the previous page had for `after`. The list `all`
    # needs neither.
    with @5 :List(Text) $sparse $optional;
    # With `people` in this list, the page includes the profiles of the users whom it names. With
    # `data`, it includes the app's data of rooms, memberships and profiles.
    tag @6 :Text $sparse $optional;
    # The list has only rooms with this tag. The totals count only the conversations that pass the
    # filters.
    unread @7 :Bool $optional;
    # The list has only conversations that have unread messages or are marked as unread.
    withCursor @8 :Bool $optional;
    # The page includes a `cursor` for `changedSince`. Both fields need the feature `changes`, and
    # allow no filter and no further page.
    changedSince @9 :Text $sparse $optional;
    # The `cursor` of an earlier page. The page then has the conversations that have changed since,
    # whether they are hidden or not, and the next cursor.
    tags @10 :List(Text) $sparse $optional;
    # The page has only rooms that have all of these tags.
    title @11 :Text $sparse $optional;
    # The page has only conversations whose title contains each of these words, whatever their case
    # and accents.
    current @12 :Bool $optional;
    # The list leaves out rooms that the user is no longer in. It needs the feature `exact_list`.
    previews @13 :Bool $optional;
    # Each row includes its `preview`. It needs the feature `exact_list`.
    compact @14 :Bool $optional;
    # Each row includes its `preview`, and no `last`. It needs the feature `compact`.
    bySortTime @15 :Bool $optional;
    # Orders and pages the list by `sort_time`, and not by `active`. Over HTTP this is the default.

    enum Which $json("ConversationList") {
      # The conversations that a list has, and their order.
      all @0;
      # The list has all conversations, ordered by id.
      shown @1;
      # The list has the conversations that are not hidden. Pinned ones come first, and then the
      # most recently active.
      hidden @2;
      # The list has the hidden conversations, in the same order as `shown`.
    }
  }

  struct ChangeConversation $tag("what") {
    id @0 :Id $json("conversation");
    union {
      pin @1 :Bool $member("yes") $json("pinned");
      # A pinned conversation comes before the others in the user's list.
      mute @2 :Int64 $member("until") $json("muted_until");
      # The time at which the mute ends. With 0 the mute is lifted, and with the largest number it
      # never ends.
      hide @3 :Bool $member("yes") $json("hidden");
      # A hidden conversation leaves the list of shown ones until somebody writes in it.
      markUnread @4 :UInt64 $member("seq") $json("unread_from");
      # The conversation is marked as unread from this seq on, until the next `read`. With 0 the
      # mark is removed. No other user sees the mark.
      notify @5 :Notify;
    }
  }

  struct HistoryRequest {
    conversation @0 :Id;
    from @1 :UInt64;
    # The lowest seq of the range.
    to @2 :UInt64;
    # The highest seq of the range. With 0 the range ends at the newest message.
    limit @3 :UInt32;
    # The greatest number of messages on the page, up to 256.
    back @4 :Bool;
    # The page has the last messages of the range, and not the first ones.
    since @5 :Int64;
    # The page has only messages from this time on.
    until @6 :Int64 $form("end_time");
    # The page has only messages up to this time. With 0 there is no such limit.
    shared @7 :Bool $optional;
    # The page also has the messages that the room shares with members who joined later.
    with @8 :List(Text) $sparse $optional;
    # With `people` in this list, the page includes the profiles of the users whom it names. With
    # `data`, the profiles include the users' data.
    thread @9 :UInt64 $optional;
    # The page has only the replies in the thread whose root has this seq, and at most 64 of them.
    pinned @10 :Bool $optional;
    # The page has only pinned messages.
    folded @11 :Bool $optional;
    # The page has only the messages and events of the timeline, with the reader's own reactions. The
    # records of edits, reactions and recalls are left out. It needs the feature `exact_list`.
    skip @12 :Skip $optional;
    # The events that a folded page leaves out.

    enum Skip $json("SkippedEvents") {
      # `hidden` are the events `members_changed`, and `members` all events about members.
      none @0;
      hidden @1;
      members @2;
      events @3;
    }
  }

  struct SearchRequest $shape("PageBefore") {
    conversation @0 :Id;
    text @1 :Text $required;
    # The words to find. A message must have all of them.
    before @2 :UInt64;
    # The page has only messages with a lower seq than this. With 0 the search begins at the newest
    # message.
    limit @3 :UInt32;
    # The greatest number of messages on the page, up to 50.
    with @4 :List(Text) $sparse $optional;
    # With `people` in this list, the page includes the profiles of the users whom it names. With
    # `data`, the profiles include the users' data.
    prefix @5 :Bool $optional;
    # The last word of `text` also matches longer words that begin with it. The node must run with
    # `--search-prefixes`.
    sender @6 :Text $sparse $optional $form("name");
    # Only messages of this user are found.
    files @7 :FileFilter $optional;
  }

  struct CreateRoom $shape("Entrance") {
    nonce @0 :UInt64 $form("own_counter");
    # A random number that identifies the request. The same nonce from the same device gives the
    # same room, so the request may be repeated.
    title @1 :Text $required;
    members @2 :List(Text);
    # The names of the users to add. The creator is a member too, unless the room is managed.
    open @3 :Bool $json("");
    # This field has the same effect as `access` = open.
    access @4 :Access $json("");
    live @5 :Bool;
    # A live room stores no messages. Members who are online get them, or are told how many they
    # missed.
    managed @6 :Bool $optional;
    # A managed room has no owner, and only backends invite. This field needs an API key. A room
    # also becomes managed if the conversation list of the key's account is full.
    history @7 :HistoryAccess $optional;
    key @8 :Text $sparse $optional;
    # The app's key of a managed room, of up to 256 bytes. If a room already has this key, nothing
    # changes. This field needs an API key.
    data @9 :Text $sparse $optional $form("json");
    # The app's own JSON object of up to 2 KiB, which current members can read. This field needs an
    # API key.
    tags @10 :List(Text) $sparse $optional;
    # The tags by which members filter their lists: up to 8, of up to 32 bytes each. This field
    # needs an API key.
    directory @11 :Text $sparse $optional;
    # The directory in which the room is listed, unless its access is `closed`. This field needs an
    # API key.
    unlessBlocked @12 :Bool $optional;
    # The node refuses the room with `blocked` if one of its members has blocked another. The room
    # may then have up to 8 members. This field needs an API key.
    sealable @13 :Bool $optional;
    # Any member may seal the managed room. This field needs an API key.
    sealed @14 :Bool $optional;
    # The room is sealed from its first message. It cannot be live or have shared history.
    type @15 :Text $sparse $optional;
    # The name of the room's type. Only backends give one.
  }

  struct ChangeRoom $tag("what") {
    room @0 :Id;
    union {
      title @1 :Text $member("text");
      announcement @2 :Text $member("text");
      # A text that all members see. An empty text removes the announcement.
      access @3 :Access;
      quiet @4 :Bool;
      # In a quiet room only admins may write.
      transfer @5 :Text $member("text") $json("owner") $form("name");
      # The name of the member to whom the owner offers the room. The member may claim it for 7
      # days. The owner's own name withdraws the offer.
      dissolve @6 :Void;
      # Dissolves the room. Members can then only read it and leave it.
      keep @7 :Retention;
      # The room's retention. The operator's retention applies too, and may delete messages sooner.
      claim @8 :Void;
      # Makes the user the owner of a room that was offered to the user or has no owner. The former
      # owner becomes an admin.
      inviters @9 :Role;
      # The lowest role that may invite.
      slow @10 :UInt32 $member("seconds");
      # The number of seconds that a member must wait between two messages.
      newcomers @11 :UInt32 $member("seconds");
      # The number of seconds that a new member must wait before writing.
      history @12 :HistoryAccess;
      managed @13 :Void;
      # Makes the room a managed room, which has no owner. If the key's own account was the owner,
      # it leaves the room; another owner becomes an admin. This field needs an API key.
      data @14 :Text $member("text") $form("json");
      # A merge patch (RFC 7396) for the room's data. This field needs an API key.
      tags @15 :List(Text);
      # The new tags, which replace all tags of the room. This field needs an API key.
      directory @16 :Text $member("text");
      # The directory in which the room is listed, unless its access is `closed`. An empty name
      # removes the room from the directory. This field needs an API key.
      sealable @17 :Bool;
      # Any member may seal the managed room. A room that is already sealed stays sealed. This field
      # needs an API key.
      membersMentionAll @18 :Bool;
      # Every member may send with `mentionAll`, and not only admins.
      type @19 :Text $member("text");
      # The name of the room's type, or an empty text for none. Only backends set it.
      picture @20 :Data $member("text") $form("base64");
      # A PNG, JPEG, GIF or WebP of up to 40 KiB. An empty one removes the picture.
    }
    ifChanged @21 :Bool $optional;
    # Stores no event if the setting has this value already. A picture always counts as changed.
  }

  struct ChangeMembers $tag("what") $words("change") {
    room @0 :Id;
    members @1 :List(Text) $required;
    # The names of the users whom the change concerns.
    union {
      ban @2 :Void;
      # Bans the users, whether they are members or not.
      unban @3 :Void;
      # Lifts the ban of the users.
      role @4 :Role;
      # The new role, which is `member` or `admin`. To change the owner, offer the room with
      # `changeRoom`.
      mute @5 :Int64 $member("until") $json("muted_until");
      # The time at which the mute ends. With 0 the mute is lifted.
      approve @6 :Void;
      # Admits users who have asked to join.
      refuse @7 :Void;
      # Refuses users who have asked to join.
      data @8 :Text $form("json");
      # A merge patch (RFC 7396) for the data of the users' memberships, which has up to 512 bytes.
      # This field needs an API key.
      appRole @9 :Text;
      # Gives the members a role that the room's type adds, in the place of member or admin.
    }
  }

  struct ChangeContact $tag("what") $shape("ContactChange") {
    # The answer names the direct chat of the two users. The node pushes the new state to the
    # devices whose view of it changes.
    name @0 :Text $form("name");
    # The name of the other user.
    union {
      request @1 :Text $member("text");
      # Sends a contact request, with or without a greeting. If the other user has sent one too, the
      # two become contacts.
      withdraw @2 :Void;
      # Withdraws the user's contact request.
      accept @3 :Void;
      reject @4 :Void;
      # `accept` and `reject` answer the other user's contact request.
      remove @5 :Void;
      # Ends the contact between the two users.
      block @6 :Void;
      # Blocks the other user, whose messages in their direct chat no longer reach the user. The
      # other user is not told.
      unblock @7 :Void;
      remark @8 :Text $member("text");
      # Sets a note about the other user that nobody else sees. An empty text removes it.
    }
  }

  struct ContactsRequest {
    after @0 :Id $json("page") $optional $form("page");
    # The `next` of the previous answer. Leave it out to get the first page.
    limit @1 :UInt32;
    # The greatest number of users on the page, up to 256.
    which @2 :Which;

    enum Which $json("ContactList") {
      # The people that a list of contacts has.
      contacts @0;
      asking @1;
      # The list has the users to whom the user has sent a contact request.
      asked @2;
      # The list has the users who have sent the user a contact request.
      blocked @3;
    }
  }

  struct SetPresence $tag("what") $words("state") {
    union {
      active @0 :Void;
      # Somebody is using this device. This is the state after a login.
      away @1 :Void;
      # Nobody is using this device. A user is away when all of the user's online devices are away.
      visibility @2 :Visibility;
      # The people who may see the user's presence. The setting is durable once it is answered.
    }
  }

  struct PresenceRequest {
    names @0 :List(Text) $required;
    # The names of the users whose presence is wanted.
    wish @1 :Wish;

    enum Wish $json("PresenceWish") {
      # The action that `askPresence` takes.
      ask @0;
      # The node answers with the presence of the users.
      watch @1;
      # The node answers with the presence of the users, and pushes its changes to this connection.
      unwatch @2;
      # The node stops pushing the presence of the users. The answer has no presences.
    }
  }

  struct ReadersRequest {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    after @2 :Id $json("page") $optional $form("page");
    # The `next` of the previous answer. Leave it out to get the first page.
    limit @3 :UInt32;
    # The greatest number of readers on the page, up to 256.
  }

  struct MemberChange {
    room @0 :Id;
    members @1 :List(Text) $required;
    # The names of the users to add or remove.
  }

  struct MembersRequest {
    room @0 :Id;
    after @1 :Id $json("page") $optional $form("page");
    # The `next` of the previous answer. Leave it out to get the first page.
    limit @2 :UInt32;
    # The greatest number of users on the page, up to 256.
    which @3 :Which;
    with @4 :List(Text) $sparse $optional;
    # With `people` in this list, the page includes the profiles of the users whom it names. With
    # `data`, it includes the app's data of memberships and profiles.
    prefix @5 :Text $sparse $optional;
    # Lists only the members whose name or display name has words that begin with these. The page
    # includes their profiles.

    enum Which $json("MemberList") {
      # The people that a list of a room has.
      members @0;
      # The list has the members, ordered by id.
      asking @1;
      banned @2;
      newest @3;
      # The list has the members, with those who joined last first.
      invited @4;
    }
  }
}

struct ServerFrame $variant("body") $otherwise("unknown") {
  # A frame from a node has exactly one answer or push.
  requestId @0 :UInt64 $member("request") $json("id") $optional;
  # The id of the request that the frame answers. A push has none.
  union {
    none @1 :Void $json("");
    message @2 :Message;
    # The node pushes each new message, event or change in a conversation. The client acknowledges
    # it.
    sent @3 :Sent;
    done @4 :Void;
    # The request was carried out.
    error @5 :Error;
    # The node has refused the request. Any request may get this instead of its answer.
    welcome @6 :Welcome;
    session @7 :Session;
    conversations @8 :ConversationsPage;
    history @9 :HistoryPage;
    change @10 :Change;
    members @11 :MembersPage;
    conversation @12 :Conversation;
    # A conversation in the user's list. The node also pushes it when the conversation is new in the
    # list, was left, or was read or changed on another device.
    receipt @13 :Receipt;
    # The node pushes a receipt when a member has received or read more messages.
    closing @14 :Error $byHand $member("why") $shape("Elsewhere");
    # The node pushes this before it closes the connection, with the reason.
    ping @15 :Void;
    # The node pushes this to a silent client, which must answer with `pong`.
    pong @16 :Void;
    # The node answers the client's `ping` with this.
    versions @17 :VersionsPage;
    hidden @18 :Hidden;
    # The node pushes this when the user has hidden messages on some device.
    typing @19 :Typing;
    # The node pushes this while a member is typing.
    fileState @20 :FileState;
    filePiece @21 :FilePiece;
    contact @22 :Contact;
    # The node pushes this when the relation between the user and another user has changed.
    contacts @23 :ContactsPage;
    presence @24 :Presence;
    # The node pushes the presence of contacts, and of users whom this connection watches. A user
    # whose presence was never pushed is offline.
    presences @25 :Presences;
    presenceForgotten @26 :Void;
    # The node pushes this when it has lost its state of presence. The client shows everybody as
    # offline until the next push, and must repeat its `away` and `watch` requests.
    readers @27 :ReadersPage;
    live @28 :Message $member("what");
    # The node pushes each message of a live room. The message has no seq, and is not acknowledged.
    dropped @29 :Dropped;
    # The node pushes this when the device has missed messages of a live room.
    devices @30 :Devices;
    profile @31 :UserProfile;
    onlineTimes @32 :OnlineTimes;
    found @33 :Found;
    notices @34 :NoticesPage;
    proof @35 :Data $member("bytes");
    # The answer to `prove`. Only a node that has the hash of the token can compute these bytes.
    accounts @36 :AccountsPage;
    rooms @37 :RoomsPage;
    privacy @38 :Privacy;
    invitation @39 :Invitation;
    # An invitation to a room. The node also pushes it when the user is invited, and when the
    # invitation ends.
    invitations @40 :InvitationsPage;
    links @41 :Links;
    roomLog @42 :RoomLogPage;
    logged @43 :Message $member("what");
    # The node pushes each new entry of a room's log to the admins. The entry is not acknowledged.
    deviceAdded @44 :Device $member("what");
    # The node pushes this when another device of the user has logged in for the first time. A
    # device that was offline gets it at its next login.
    reports @45 :Reports;
    grown @46 :UInt32 $member("held");
    # The number of bytes of the growing text that the node holds. The next piece begins at this
    # offset.
    piece @47 :Piece;
    # A part of a growing message. The node also pushes it while a message grows, and it is not
    # acknowledged.
    resolved @48 :Resolved;
    room @49 :RoomsPage.Room;
    user @50 :User;
    token @51 :Token;
    people @52 :People;
    # The node also pushes this to a device that has logged in with `profiles`.
    imported @53 :Imported;
    exported @54 :Exported;
    batches @55 :Batches;
    keys @56 :Keys;
    keyLog @57 :KeyLog;
    reactions @58 :ReactionsPage;
    threads @59 :ThreadsPage;
    thread @60 :Thread;
    # The state of a thread. The node also pushes it when the user has read, followed or unfollowed
    # the thread on some device.
    push @61 :PushState;
    vault @62 :Vault;
    tenant @63 :Tenant;
    tenants @64 :TenantsPage;
    rights @65 :Rights;
    words @66 :Words;
    cases @67 :CasesPage;
    reportCase @68 :Case;
    can @69 :Can;
    # The node pushes this when what the user may do has changed.
    tally @70 :Tally;
    signal @71 :Signal;
    # The node pushes this when a member or a backend sends a signal.
    scheduled @72 :Scheduled;
    # The node also pushes this to the sender's devices when the state changes.
    scheduledPage @73 :ScheduledPage;
    foundAll @74 :FoundAll;
    unreadThreads @75 :UnreadThreadsPage;
    activeRooms @76 :ActiveRooms;
    delivery @77 :Delivery;
    userExport @78 :UserExport;
    erasure @79 :Erasure;
    usage @80 :Usage;
    counts @81 :Counts;
    # The node also pushes this to a device that has logged in with `compact`.
    deletion @82 :Deletion;
    auditRecords @83 :AuditPage;
    watching @84 :Watching;
    # The node also pushes this after it has checked a watch again. Changes of the members may
    # have been missed then.
    watched @85 :Watched;
    watchGap @86 :WatchGap;
    watchEnded @87 :WatchEnded;
    viewers @88 :Viewers;
    memberChanges @89 :MemberChanges;
    liveCleared @90 :LiveCleared;
    settings @91 :AppSettings;
  }

  struct Watching {
    # The state of a watch.
    conversation @0 :Id;
    head @1 :UInt64;
    # The records after this seq come as `watched`.
    first @2 :UInt64;
    # The lowest seq that a non-member may read from the history while the watch lasts.
    member @3 :Bool;
    # The user is a member, so the records come as ordinary messages and not as `watched`.
    viewers @4 :UInt32;
    # The approximate number of connections that watch the room.
    members @5 :UInt32;
    # The number of members.
    can @6 :List(Text);
    # The permissions that the user has in the room.
    version @7 :UInt64 $json("");
    # Only the node uses it.
  }

  struct Watched {
    # New records of a room that a non-member watches. Do not acknowledge them.
    conversation @0 :Id;
    records @1 :List(Data) $json("messages") $form("message");
    # Oldest first. Events about members are left out, so seqs may be skipped.
    people @2 :List(UserProfile) $sparse $optional;
    # The profiles of their senders.
  }

  struct WatchGap {
    # A watcher has missed these records, which may include edits and recalls of earlier messages.
    conversation @0 :Id;
    from @1 :UInt64;
    to @2 :UInt64;
  }

  struct WatchEnded {
    # The user may no longer watch the room.
    conversation @0 :Id;
    error @1 :Error;
    # The error with which the node would refuse a new `watch`.
  }

  struct Viewers {
    # The approximate number of connections that watch a room has changed.
    conversation @0 :Id;
    count @1 :UInt32;
  }

  struct MemberChanges {
    # Members of a watched room have come, gone, or got another role.
    conversation @0 :Id;
    members @1 :List(Member);
    # The new and the changed members, without their cursors and mutes.
    left @2 :List(Id);
    # The ids of the users who are no longer members.
    total @3 :UInt32;
    # The number of members.
  }

  struct LiveCleared {
    # Remove the messages of this user from the screen of a live room.
    conversation @0 :Id;
    user @1 :Id $json("user_id");
    since @2 :Int64;
    # Only messages from this time on.
    until @3 :Int64;
    # Only messages up to this time.
  }

  struct AuditRecord $json("AuditRecord") {
    # A change of access, keys, settings or a tenant, an export or a deletion.
    id @0 :Data;
    # Unique, and in the order of the times.
    time @1 :Int64;
    action @2 :Text;
    # The action, such as delete-tenant. Later releases may add actions.
    actorKind @3 :Text;
    # One of user, backend, operator and node.
    actor @4 :Text;
    # The name of a user, SERVICE/KEY for an API key, or the operator's key.
    tenant @5 :Text $sparse $optional;
    target @6 :Text;
    # The kind of what was changed, and its name or id: `tenant north`. A user who has been deleted
    # has the hexadecimal id in the place of the name, also in `actor`.
    detail @7 :Text $sparse $optional;
    # The new values, such as `after_days=30`.
    appId @8 :Text $sparse $optional;
    # The app's id of the user in `target`, until that user is deleted.
  }

  struct AuditPage $json("AuditPage") {
    # A page of the audit trail, oldest record first.
    records @0 :List(AuditRecord);
    next @1 :Data $sparse $optional;
    # The `page` of the next request. It is missing on the last page. With `user`, an empty page may
    # be followed by others.
  }

  struct Counts $json("ReadCounts") {
    # The part of a row of the list that changes when the user reads. A field that is left out is 0.
    conversation @0 :Id;
    head @1 :UInt64;
    # The counts are those of the row with this `head`.
    read @2 :UInt64;
    unread @3 :UInt64 $optional;
    mentions @4 :UInt32 $optional;
    unreadFrom @5 :UInt64 $optional;
  }

  struct Tenant $json("Tenant") {
    # A customer of the app, whose users and rooms are apart from all others.
    tenant @0 :Text $member("name");
    created @1 :Int64;
    state @2 :TenantState;
    deletedConversations @3 :UInt64 $optional;
    # The number of conversations that a deletion has reached so far.
    deletedUsers @4 :UInt64 $optional;
    # The number of users whom a deletion has reached so far. They follow the conversations.
    deleteAt @5 :Int64 $optional;
    # When its scheduled deletion begins, in microseconds since 1970.
    maxUsers @6 :UInt64 $optional $member("quotas.users");
    # The quota of users. Each quota is missing if there is none.
    maxFileBytes @7 :UInt64 $optional $member("quotas.file_bytes");
    maxMessagesPerMinute @8 :UInt32 $optional $member("quotas.messages_per_minute");
  }

  struct UserExport $json("UserExport") {
    # One page of all that is stored about a user. It may be empty although more pages follow.
    data @0 :Text $sparse $optional $form("json");
    # An object with some of `account`, `online_sessions`, `invitations`, `reports`, `contacts`,
    # `files`, `conversation` and `decisions`.
    records @1 :List(Data) $json("messages") $form("message");
    # Records of one conversation, oldest first. In Cap'n Proto each is a framed ServerFrame.
    next @2 :Data $sparse $optional;
    # The `page` of the next request. It is missing on the last page.
  }

  struct Erasure $json("Erasure") {
    # The progress of a user's erasure.
    state @0 :State;
    requested @1 :Int64;
    finished @2 :Int64 $optional;
    # The time at which the last node had purged its disk.
    retainedBy @3 :List(Text) $sparse $optional;
    # The places that still had data of the user then: `evidence` of a case, or `events` that wait
    # for a webhook or a feed.
    cases @4 :List(CaseName) $sparse $optional;
    # The cases that retain data, up to 16 of them.

    enum State $json("ErasureState") {
      # An erasure is pending until every node has purged its disk.
      pending @0;
      erased @1;
      retained @2;
      # All is erased except what `retained_by` names. It becomes `erased` once that is gone.
    }
  }

  struct CaseName $json("CaseName") {
    # Identifies a case.
    conversation @0 :Id;
    seq @1 :UInt64;
  }

  struct Deletion $json("Deletion") {
    # The receipt of the deletion of a user, a conversation or a tenant.
    state @0 :State;
    requested @1 :Int64;
    # The time at which the deletion began, or was scheduled.
    finished @2 :Int64 $optional;
    # The time at which the last node had purged its disk.
    waitsFor @3 :Text $sparse $optional;
    # A description of what the deletion is waiting for, meant for display.
    retainedBy @4 :List(Text) $sparse $optional;
    # The places that still have some of the data: `evidence` of a case, or `events` that wait for a
    # webhook or a feed.
    cases @5 :List(CaseName) $sparse $optional;
    # The cases that retain data, up to 16 of them.
    deleteAt @6 :Int64 $optional;
    # The time at which a tenant's scheduled deletion begins.

    enum State $json("DeletionState") {
      # A deletion ends at `deleted`, and an erasure at `erased`.
      deleting @0;
      deleted @1;
      # No request returns the data. It stays on disk until a compaction or an erasure.
      erasing @2;
      retained @3;
      # All is erased except what `retained_by` names. It becomes `erased` once that is gone.
      erased @4;
      scheduled @5;
      # The tenant is suspended until `delete_at`, and the deletion can still be cancelled.
    }
  }

  struct UsageFigures $json("UsageFigures") {
    # A tenant's usage on a day or in a month.
    users @0 :UInt64;
    # The number of users at its end.
    activeUsers @1 :UInt64;
    # The number of users who were active from the beginning of the month to its end.
    messages @2 :UInt64;
    # The number of messages that were sent in it.
    storedBytes @3 :UInt64;
    # The size of all messages and files at its end.
    fileBytes @4 :UInt64;
    # The share of files in that size.
  }

  struct UsageDay $json("UsageDay") {
    # A tenant's usage on one day.
    day @0 :Text;
    # A date in UTC, such as 2027-01-03.
    figures @1 :UsageFigures $flat;
  }

  struct Usage $json("Usage") {
    # A tenant's usage in one month.
    tenant @0 :Text;
    month @1 :Text;
    figures @2 :UsageFigures $flat;
    days @3 :List(UsageDay);
    # The days of the month up to today, oldest first.
    counting @4 :Bool $optional;
    # Users and files from before release 0.5.0 are still being counted, so ask again later.
  }

  struct TenantsPage {
    # A page of all tenants.
    tenants @0 :List(Tenant);
    next @1 :Id $optional;
    # The `page` of the next request. It is missing on the last page.
  }

  struct Rights $json("RightsSettings") {
    # All room types and profiles of rights.
    roomTypes @0 :List(RoomType);
    profiles @1 :List(RightsProfile);
  }

  struct Words $json("WordList") {
    # A word list.
    lines @0 :Text;
    # A word or a phrase in each line.
  }

  struct Case $json("Case") {
    # The reports of a message, a room or a user, or the flag of a word list.
    conversation @0 :Id;
    seq @1 :UInt64;
    # The seq of the message, or 0 for a room or a user.
    version @2 :UInt64;
    # It rises with each change.
    about @3 :Text;
    # One of message, room, user and live.
    user @4 :Text $optional;
    # The name of the author, or of the user who was reported.
    title @5 :Text $optional;
    # The title of the room.
    opened @6 :Int64;
    until @7 :Int64;
    # The time at which the case is deleted.
    count @8 :UInt32;
    # The number of reports.
    reports @9 :List(Entry);
    # The first reports. A list has only the first one.
    decision @10 :CaseDecision;
    decided @11 :Int64 $optional;
    records @12 :List(Data) $json("messages") $form("message") $sparse $optional;
    # The evidence: copies of the message and of those around it. Lists leave it out.
    unsealed @13 :List(Unsealed) $sparse $optional;
    # The texts of sealed messages of the evidence that a reporter has opened.
    people @14 :List(UserProfile) $sparse $optional;

    struct Entry $json("CaseReport") {
      # One report of a case.
      by @0 :Text $optional;
      # The name of the reporter. It is missing if a word list has flagged the text.
      time @1 :Int64;
      reason @2 :Reason;
      text @3 :Text;
      # The reporter's words, or the words that were flagged.
    }

    struct Unsealed $json("UnsealedText") {
      # The text of a sealed message.
      seq @0 :UInt64;
      text @1 :Text;
    }
  }

  struct CasesPage {
    # A page of cases, in no order of time.
    cases @0 :List(Case);
    next @1 :Data $sparse $optional;
    # The `page` of the next request. It is missing on the last page. A page may be empty.
    people @2 :List(UserProfile) $sparse $optional;
  }

  struct Can $json("CanChange") {
    # The permissions or the rights that the user has from now on.
    conversation @0 :Id $optional;
    # The room whose permissions these are. Without it they are the user's rights. In a room,
    # `invite` also needs the user's right of that name.
    can @1 :List(Text);
    stale @2 :Bool $optional;
    # Room types or profiles have changed. `can` says nothing, and a client asks again for the
    # permissions of the rooms that it shows.
  }

  struct Vault {
    # One slot of the user's vault.
    version @0 :UInt64;
    # The version changes with each write. It is 0 while the slot is empty.
    encrypted @1 :Data $sparse $optional $form("base64");
    # The bytes are left out if the request has named this version, or has written it.
    written @2 :Bool $optional;
    # The bytes of the request were stored.
  }

  struct PushState {
    # The push settings of the user and of this device.
    apps @0 :List(App);
    quietHours @1 :QuietHours $sparse $optional;

    struct App $json("PushApp") {
      # A push app is a set of credentials for one push provider, which the operator has added.
      name @0 :Text;
      provider @1 :PushProvider;
      publicKey @2 :Text $sparse $optional;
      # The public key in base64url, which a browser needs as the applicationServerKey of its Web
      # Push subscription.
      registered @3 :Bool;
      # This device has a push token for the app.
    }
  }

  struct ReactionsPage $shape("NextPage") {
    # One page of the users who have reacted to a message.
    conversation @0 :Id;
    seq @1 :UInt64;
    reactions @2 :List(Reactor);
    more @3 :Bool $json("");

    struct Reactor $json("Reactor") {
      # One user's reactions to a message.
      user @0 :Id $json("user_id");
      name @1 :Text $json("user");
      with @2 :List(Text);
      chosen @3 :List(UInt64) $sparse $optional;
      # The positions of the options for which the user has voted.
    }
  }

  struct Thread {
    # A thread, as one user sees it.
    conversation @0 :Id;
    root @1 :UInt64;
    # The seq of the message that begins the thread.
    replies @2 :UInt32;
    last @3 :UInt64;
    # The seq of the last reply.
    read @4 :UInt64;
    # The user has read the replies up to this seq.
    unread @5 :UInt32;
    # The number of unread replies, counted up to 100. They add nothing to the unread messages of
    # the conversation.
    following @6 :Bool;
  }

  struct ThreadsPage {
    # One page of the threads that the user follows in a conversation.
    threads @0 :List(Thread);
    next @1 :UInt64 $optional;
    # The `before` of the next request. It is left out on the last page. An empty page may still be
    # followed by others.
  }

  struct Signal {
    # A small event from a member or a backend. It is not stored, and may be lost.
    conversation @0 :Id;
    sender @1 :Id $json("sender_id");
    senderName @2 :Text $json("sender");
    kind @3 :Text;
    # The app's word for the signal.
    data @4 :Text $sparse $optional $form("json");
  }

  struct Scheduled {
    # A message that is scheduled for later.
    conversation @0 :Id;
    id @1 :UInt64 $json("scheduled") $form("short_id");
    at @2 :Int64;
    state @3 :ScheduledState;
    message @4 :Data $sparse $optional $form("message");
    # The message as it will look, with the seq 0, while it waits or after it was refused.
    seq @5 :UInt64 $optional;
    # The seq under which it was sent.
    refusal @6 :Text $sparse $optional;
    # The error code with which it was refused.
    reason @7 :Text $sparse $optional;
    # The cause of the refusal in English words.
  }

  struct ScheduledPage {
    # Scheduled messages.
    scheduled @0 :List(Scheduled);
    next @1 :Data $sparse $optional;
    # The `page` of the next request. A page that has it may be short or empty.
    partial @2 :Bool $optional;
    # A part of the cluster is unavailable. Its conversations are left for the last pages.
  }

  struct FoundAll {
    # Messages that were found in several conversations.
    records @0 :List(Data) $json("messages") $form("message");
    # The messages, newest first.
    next @1 :Data $sparse $optional;
    # The `page` of the next request. A page that has it may be short or empty.
    people @2 :List(UserProfile) $sparse $optional;
    partial @3 :Bool $optional;
    # A part of the cluster is unavailable. Its conversations are left for the last pages.
  }

  struct UnreadThreadsPage {
    # Threads with unread replies. Those of the most recently active conversation come first.
    threads @0 :List(Thread);
    next @1 :Data $sparse $optional;
    # The `page` of the next request. A page that has it may be short or empty.
    partial @2 :Bool $optional;
    # A part of the cluster is unavailable. Its conversations are left for the last pages.
  }

  struct ActiveRooms {
    # Rooms with their data, the most recently active first.
    rooms @0 :List(RoomsPage.Room);
    next @1 :Data $sparse $optional;
    # The `page` of the next request. A page that has it may be short or empty.
  }

  struct Delivery $json("Delivery") {
    # The way of one message to one user.
    stored @0 :DeliveryStep;
    # Whether the conversation has the message.
    delivered @1 :DeliveryStep;
    # Whether a device of the user has acknowledged it.
    read @2 :DeliveryStep;
    # Whether the user has read it, whatever receipts the user shows to others.
    pushed @3 :DeliveryStep;
    # Whether a provider has accepted a push notification for it.
  }

  struct DeliveryStep $json("DeliveryStep") {
    # One step on the way of a message.
    state @0 :DeliveryState;
    rule @1 :Text $sparse $optional;
    # The name of the rule that applies, such as muted. Later releases may add names.
    reason @2 :Text $sparse $optional;
    # That rule in an English sentence.
  }

  struct Keys $json("KeysPage") {
    # The public keys of the users that the request named.
    users @0 :List(UserKeys);

    struct UserKeys $json("UserKeys") {
      # The public keys of one user.
      user @0 :Id $json("user_id");
      name @1 :Text;
      identity @2 :Data $form("base64");
      # The user's public identity key. It is empty if the user has not set up keys.
      keys @3 :List(Data) $form("base64");
      # The public keys of the user's devices.
      packages @4 :List(Data) $form("base64");
      # The key packages of the user's devices, in the order of `keys`, if the request asked for
      # them.
      history @5 :Data $sparse $optional $form("base64");
      # The user's signed history key: a credential of the identity, and the device key that it
      # certifies. It stays when that device is logged out.
    }
  }

  struct KeyLog {
    # One page of the commits of a conversation. The members of a room get the commits that were
    # made during their stays.
    epoch @0 :UInt64;
    # The newest epoch, or 0 if the conversation is not sealed. A past member gets the epoch of the
    # page's last entry, or 0.
    head @1 :UInt64;
    # The seq of the last message.
    stale @2 :Bool;
    # The next message of this user needs a new commit. The members or their keys have changed, or
    # the last commit had another `disappearing`.
    members @3 :List(Text);
    # The names of the current members. The list is empty for past members, and in a room of more
    # than 200.
    entries @4 :List(Entry);
    more @5 :Bool;
    # More entries may follow the last one of this page.
    disappearing @6 :Bool $optional;
    # New messages of this user disappear, so they need an epoch without history copies. On a node
    # without the feature `readers`, the messages of at least one member disappear.
    readers @7 :Data $sparse $optional $form("base64");
    # The `readers` of the last commit. Only current members get it.

    struct Entry $json("KeyLogEntry") {
      # One commit in the key log of a conversation.
      epoch @0 :UInt64;
      base @1 :UInt64;
      # The epoch on which the commit builds.
      head @2 :UInt64;
      # The messages of this epoch come after this seq.
      sender @3 :Id $json("sender_id");
      commit @4 :Data $form("base64");
      welcome @5 :Data $form("base64");
      copy @6 :Data $form("base64");
      # The history copy for the user who asks. `commit`, `welcome` and `copy` may each be empty.
    }
  }

  struct Token $json("ShortToken") {
    # A short token, which a client uses in place of a device's token until it expires.
    name @0 :Text;
    token @1 :Data;
    expires @2 :Int64;
  }

  struct People $json("PeoplePage") {
    # The profiles of the users that the request named or found.
    people @0 :List(UserProfile);
    incomplete @1 :Bool $optional;
    # A search in a directory may have further hits. More letters or words find them.
    closed @2 :List(Id) $sparse $optional;
    # In a push: the users whose accounts were closed. The client forgets their profiles.
  }

  struct Imported {
    # The progress of the import of a conversation.
    conversation @0 :Id;
    next @1 :UInt64;
    # The `start` of the next batch.
    ended @2 :Bool;
  }

  struct Exported {
    # The settings of a conversation, and one page of its current and past members.
    conversation @0 :Id;
    key @1 :Text $sparse $optional;
    direct @2 :Bool;
    dissolved @3 :Bool;
    head @4 :ConversationHead;
    members @5 :List(MemberState);
    next @6 :Id $optional;
    # The `page` of the next request. It is left out on the last page.
    timers @7 :Data $sparse $optional;
    # The conversation may have further timers. Give this as `timers` in another request.
    scheduled @8 :List(Scheduled) $sparse $optional;
    # The scheduled messages that wait, in the order in which they are due.
    reminders @9 :List(Reminder) $sparse $optional;
  }

  struct Reminder {
    # A reminder that has not fired yet.
    seq @0 :UInt64;
    at @1 :Int64;
  }

  struct Batches $json("BatchesPage") {
    # The batches of a feed's events that are now leased to the worker that asked.
    batches @0 :List(Batch);
    shards @1 :UInt64 $form("decimal");
    # The shards that this answer covers, with one bit for each. Other nodes have the events of the
    # other shards.
    waitedMs @2 :UInt32;

    struct Batch $json("FeedBatch") {
      # A batch has up to 100 events of one conversation or user, in their order.
      cursor @0 :Data;
      # The cursor with which the worker confirms the batch or extends its lease.
      events @1 :Text $form("events");
      # The events of the batch. In Cap'n Proto they are a text that holds a JSON array.
    }
  }

  struct Resolved {
    # The user's name or the room's id that an app's id or key stands for.
    name @0 :Text $optional;
    room @1 :Id $optional;
  }

  struct User $shape("AvatarAddress") {
    # An account, as the backend that manages it sees it.
    name @0 :Text;
    id @1 :Text $sparse $optional;
    # The app's id of the user.
    profile @2 :Profile $member("shown") $flat;
    locked @3 :Bool;
    # A backend, an operator or a moderator has locked the account, so the user cannot log in.
    repeated @4 :Bool $optional;
    # The account existed before this request.
    confined @5 :Bool $optional;
    directory @6 :Text $sparse $optional;
    data @7 :Text $sparse $optional $form("json");
    tenant @8 :Text $sparse $optional;
    # The tenant to which the user belongs, if any.
    rights @9 :Text $sparse $optional;
    # The name of the user's profile of rights, if a backend has given one.
    lockedUntil @10 :Int64 $optional $form("end_of_mute");
    # The time at which an operator's or a moderator's lock ends. A backend cannot lift that lock.
    lockedByApp @11 :Bool $optional;
    # A backend has locked the account.
    maxUsers @12 :UInt64 $optional;
    # The tenant's quota of users, if it has one. Concurrent requests can exceed it.
    deactivated @13 :Bool $optional;
    # A backend has deactivated the account.
    moderator @14 :Bool $optional;
    # The user moderates the watchable rooms of their tenant.
    selfRegistered @15 :Bool $optional;
    # The account has a password, so backends and JWTs cannot log in to it until it is adopted.
  }

  struct Piece {
    # A part of a growing message.
    conversation @0 :Id;
    sender @1 :Id $json("sender_id");
    senderName @2 :Text $json("sender");
    counter @3 :UInt64 $form("decimal");
    # The counter of the growing message. The stored message will have the same sender and counter.
    offset @4 :UInt32;
    # The number of UTF-8 bytes of the text that come before this piece.
    text @5 :Text;
    # The text of the piece. An empty text means that the message is still growing and has `offset`
    # bytes.
    replyTo @6 :UInt64 $optional;
    # The seq of the message that the growing message answers.
    over @7 :Bool $optional;
    # The message has stopped growing, because it was stored or because its writer may no longer
    # write.
    stoppable @8 :Bool $optional;
    # Readers may stop the message.
    thread @9 :UInt64 $optional;
    # The seq of the thread's root, if the message grows in a thread.
  }

  struct Privacy {
    # The privacy settings of a user.
    write @0 :Audience;
    # The people who may begin a direct chat with the user.
    add @1 :Audience;
    # The people who may add the user to rooms. Others can only invite the user.
    mention @2 :Audience;
    # The people whose mentions of the user count and notify.
    receipts @3 :Bool;
    # Others see how far the user has read, and the user sees how far they have read.
    listed @4 :Bool $optional;
    # Other users can find the user in the public directory.
  }

  struct Invitation {
    # An invitation to a room, or the description of the room to which a link leads.
    room @0 :Id;
    title @1 :Text;
    by @2 :Text;
    # The name of the user who invites.
    until @3 :Int64;
    # The time at which the invitation ends, or 0 if it has ended.
    members @4 :UInt32;
    # The number of members of the room.
  }

  struct InvitationsPage $shape("NextPage") {
    # One page of the user's invitations.
    invitations @0 :List(Invitation);
    more @1 :Bool $json("");
  }

  struct Links $json("LinkList") {
    # The links into a room.
    room @0 :Id;
    links @1 :List(Link) $member("all");

    struct Link $json("Link") {
      # A link lets anybody who has its code join a room, even a closed one.
      id @0 :UInt64 $json("link") $form("short_id");
      by @1 :Text;
      # The name of the member who made the link.
      created @2 :Int64;
      until @3 :Int64;
      # The time at which the link expires.
      uses @4 :UInt32;
      # The number of uses that are left.
      code @5 :Data $optional;
      # The secret code of the link. Only the answer to the request that made the link has it.
    }
  }

  struct RoomLogPage {
    # One page of the log of a room, newest first.
    room @0 :Id;
    records @1 :List(Data) $json("messages") $form("message");
    # The entries of the log. Each is an event whose seq counts the entries of the log. In Cap'n
    # Proto each is a framed ServerFrame.
    next @2 :UInt64 $optional;
    # The `before` of the next request. It is left out on the last page.
  }

  struct Reports $json("ReportList") {
    # The reports that the user made.
    reports @0 :List(Made) $member("all");
    # The reports, oldest first.

    struct Made $json("Report") {
      # A report that the user made.
      time @0 :Int64;
      conversation @1 :Id $optional;
      seq @2 :UInt64;
      # The seq of the reported message, or 0 if no message was reported.
      user @3 :Text;
      reason @4 :Reason;
    }
  }

  struct Welcome {
    # The node's limits and features.
    version @0 :UInt32;
    # The version of the protocol.
    agent @1 :Text;
    # The node's program and its version.
    maxFrameBytes @2 :UInt32;
    maxTextBytes @3 :UInt32;
    creditSends @4 :UInt32;
    # The number of sends that may be unanswered on this connection. The node refuses more with
    # `noCredit`.
    creditBytes @5 :UInt32;
    # The number of bytes that the unanswered sends may have together.
    pingSeconds @6 :UInt32;
    # The node sends a `ping` after so many seconds of silence.
    nodes @8 :List(Text);
    # The client addresses of the cluster's other nodes, best first. A client tries them when this
    # node is gone.
    home @9 :Text;
    # The address of the node that serves the user of the `hello` on the shortest path. It is empty
    # if that is this node, or is unknown.
    features @7 :List(Text) $sparse;
    # The names of the features that the node offers.
    deployment @10 :Data $sparse;
    # The identity of the node or its cluster, which does not depend on its addresses. Any server
    # can claim it, so check it with `prove`.
    incarnation @11 :Data $sparse $optional;
    # It changes when the deployment is restored from a backup. Messages after the backup are then
    # lost and their numbers are used again, so a client discards what it has stored of
    # conversations. It is eight bytes of zero before the first restore.
  }

  struct Session {
    # The device is now logged in.
    user @0 :Id $json("user_id");
    device @1 :UInt64 $form("short_id");
    token @2 :Data $optional;
    # The secret token of the device. It is left out if the login used a token.
    time @3 :Int64;
    # The current time on the node's clock.
    ticketKey @4 :Data $sparse $optional;
    # The secret with which the client makes tickets for files.
    name @5 :Text $sparse $optional;
    # The name of the user. The answer has it whenever it has `token`.
    accountCreated @6 :Int64 $optional;
    # The time at which the account was created. It changes if the account was deleted with its
    # tenant and created again, and seqs are then reused. Only the answer to `login` has it.
    deviceCreated @7 :Int64 $optional;
    # The time at which the device was created. If it has changed since the last login, the node has
    # started this device at the end of each conversation. Only the answer to `login` has it.
  }

  struct AccountsPage {
    # One page of all accounts.
    accounts @0 :List(Account);
    next @1 :Id $optional;
    # The `page` of the next request. It is left out on the last page. An empty page may still be
    # followed by others.

    struct Account $json("Account") $shape("IdOfName") {
      # An account, as services see it.
      user @0 :Id $json("");
      name @1 :Text;
      service @2 :Bool;
      # The account belongs to a program, and not to a person.
      created @3 :Int64;
      lastSeen @4 :Int64;
      # The time at which the user's last device went offline, or 0 if none ever did.
      locked @5 :Bool;
      # An operator or a backend has locked the account, so nobody can log in to it.
      id @6 :Text $sparse $optional;
      # The app's id of the user.
      confined @7 :Bool $optional;
      directory @8 :Text $sparse $optional;
      lockedUntil @9 :Int64 $optional $form("end_of_mute");
      # The time at which an operator's or a moderator's lock ends.
      lockedByApp @10 :Bool $optional;
      # A backend has locked the account.
      tenant @11 :Text $sparse $optional;
      # The tenant to which the user belongs, if any.
      rights @12 :Text $sparse $optional;
      # The name of the user's profile of rights, if a backend has given one.
      deactivated @13 :Bool $optional;
      # A backend has deactivated the account.
      moderator @14 :Bool $optional;
      # The user moderates the watchable rooms of their tenant.
      selfRegistered @15 :Bool $optional;
      # The account has a password, so backends and JWTs cannot log in to it until it is adopted.
    }
  }

  struct RoomsPage {
    # One page of rooms.
    rooms @0 :List(Room);
    next @1 :Id $optional;
    # The `page` of the next request. It is left out on the last page. An empty page may still be
    # followed by others.
    incomplete @2 :Bool $optional;
    # A search in a directory may have further hits. More letters or words find them.

    struct Room $json("Room") $shape("PictureAddress") {
      # A room, without its members.
      room @0 :Id $member("id");
      title @1 :Text;
      created @2 :Int64;
      access @3 :Access;
      live @4 :Bool;
      # The room is a live room, which stores no messages.
      dissolved @5 :Bool;
      managed @6 :Bool $optional;
      # The room is managed by backends, and has no owner.
      history @7 :HistoryAccess $optional;
      # The part of the history that members may read. It is left out if it is `joined`.
      key @8 :Text $sparse $optional;
      # The app's key of the room. Only services get it.
      tags @9 :List(Text) $sparse $optional;
      directory @10 :Text $sparse $optional;
      data @11 :Text $sparse $optional $form("json");
      # The app's own JSON object. Lists of rooms leave it out.
      sealed @12 :Bool $optional;
      # The messages of the room are encrypted end to end.
      sealable @13 :Bool $optional;
      # Any member may seal the managed room.
      tenant @14 :Text $sparse $optional;
      # The tenant to which the room belongs, if any. Only backends get it.
      type @15 :Text $sparse $optional;
      # The name of the room's type, if it has one.
      can @16 :List(Text) $sparse $optional;
      # The permissions that the asker has here now. Lists of rooms leave them out.
      announcement @17 :Text $sparse $optional;
      # The announcement, for a member who may not list the members.
      picture @18 :UInt64 $optional;
      # The seq by which `getFile` gets the room's picture. It changes with the picture.
      active @19 :Int64 $optional;
      # The time of its last message or event. Only a query for rooms has this field.
      threadsApart @20 :Bool $optional;
      # The type of the room keeps replies in their threads. Only `getRoom` has this field.
      limited @21 :List(Text) $sparse $optional;
      # The features that the room's size limits now: push, notices, rings, readers, typing or
      # receipts. Only `getRoom` has this field.
      members @22 :UInt32 $optional;
      # The number of members. Only `getRoom` and `browseRooms` give it.
      watchable @23 :Bool $optional;
      # Non-members may watch the room. Only `getRoom` and `browseRooms` give it.
      viewers @24 :UInt32 $optional;
      # The approximate number of connections that watch the room. Only `getRoom` gives it.
      sortTime @25 :Int64 $optional;
      # The time by which `queryRooms` orders the room: that of its last message.
    }
  }

  struct Found {
    # One page of the results of a search.
    conversation @0 :Id;
    records @1 :List(Data) $json("messages") $form("message");
    # The messages that were found, as history shows them, newest first.
    next @2 :UInt64 $optional;
    # The `before` of the next request. It is left out on the last page. An empty page may still be
    # followed by others.
    people @3 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if the request asked for them.
  }

  struct NoticesPage {
    # The oldest unconfirmed notices of one shard.
    notices @0 :List(Notice);
    # The notices, oldest first.

    struct Notice $json("Notice") {
      # A notice says that a user was offline when a message was written. It has the facts that a
      # push service needs.
      time @0 :Int64 $member("at.time");
      # The time of the message.
      user @1 :Id $member("at.user") $json("user_id");
      name @2 :Text $json("user");
      # The name of the user who was offline.
      conversation @3 :Id $member("at.conversation");
      kind @4 :Conversation.Kind;
      title @5 :Text;
      # The title of the room, or the name of the other user of a direct chat.
      sender @6 :Text;
      # The name of the sender.
      seq @7 :UInt64 $member("at.seq");
      unread @8 :UInt64;
      # The number of unread messages in the conversation at that time, including this one.
      mentions @9 :UInt32;
      # The number of those unread messages that mention the user.
      mentioned @10 :Bool;
      # This message mentions the user.
      userAppId @11 :Text $sparse $optional;
      # The app's id of the user, if the request asked for `app_ids`.
      senderAppId @12 :Text $sparse $optional;
      # The app's id of the sender, if the request asked for `app_ids`.
      roomKey @13 :Text $sparse $optional;
      # The app's key of the room, if the request asked for `app_ids`.
    }
  }

  struct UserProfile $json("Profile") $shape("AvatarAddress") {
    # The public profile of a user.
    user @0 :Id $json("user_id");
    name @1 :Text;
    profile @2 :Profile $member("shown") $flat;
    service @3 :Bool;
    # The account belongs to a program of the deployment, and not to a person.
    id @4 :Text $sparse $optional;
    # The app's id of the user. Only services get it.
    data @5 :Text $sparse $optional $form("json");
    # The app's own JSON object about the user, which backends write.
    can @6 :List(Text) $sparse $optional;
    # The rights that the user has. Only one's own profile shows them.
    avatarTrusted @7 :Bool $optional;
    # A backend has set the avatar. Without this, a client should load its URL only with the app's
    # consent, because the host sees each reader.
  }

  struct OnlineTimes {
    # The times at which a user was online.
    sessions @0 :List(Session);
    # The sessions that touch the period, oldest first. Each is given in full and belongs to one
    # device. The node keeps a user's last 1,024 sessions.
    days @1 :List(Day);
    # The UTC days within the period on which the user was online, oldest first.

    struct Session $json("OnlineSession") $shape("SessionLength") {
      # One device was online from `start` to `end`.
      device @0 :UInt64 $form("short_id");
      start @1 :Int64;
      end @2 :Int64;
      online @3 :Bool;
      # The session still lasts, and `end` is the current time.
    }

    struct Day $json("OnlineDay") {
      # The time that a user was online on one UTC day.
      start @0 :Int64 $json("day") $form("day");
      seconds @1 :UInt32;
      # The number of seconds for which at least one device was online.
    }
  }

  struct Device {
    # A device of the user.
    id @0 :UInt64 $json("device") $form("short_id");
    kind @1 :DeviceKind;
    label @2 :Text;
    # The user's name for the device.
    created @3 :Int64;
    # The time at which the device was created, or 0 if it is unknown.
    lastUsed @4 :Int64;
    # The time at which the device was last used, accurate to a few minutes.
    expires @5 :Int64;
    # The time at which the device's token expires unless it is used before, or 0 if it never
    # expires.
    online @6 :Bool;
    current @7 :Bool;
    # This is the device that sent the request.
    address @8 :Text $sparse;
    # The IP address of the device's last login. It is empty if it is unknown.
    hasKeys @9 :Bool $optional;
    # The device has published keys for sealed conversations.
  }

  struct Devices $json("DeviceList") {
    # The user's devices.
    devices @0 :List(Device) $member("all");
    # The devices, with the most recently used first.
  }

  struct Sent {
    # The message or change is now durable.
    conversation @0 :Id;
    seq @1 :UInt64;
    # The number of the message or change in its conversation.
    time @2 :Int64;
    repeated @3 :Bool $optional;
    # The request was a repeat, and this is the answer to the first one. Over HTTP the header
    # Idempotent-Replayed says so.
    expires @4 :Int64 $optional;
    # The time at which the message disappears. The answer to a repeat lacks this field, but history
    # has it.
    rewritten @5 :Bool $optional;
    # A word list or the before-send hook has changed the text. The history has the stored one.
  }

  struct Change {
    # A room was created or changed, or its members have changed.
    room @0 :Id;
    seq @1 :UInt64;
    # The seq of the event in the room.
    pending @2 :Bool;
    # The change is durable, but some members will get it a little later, or were invited and have
    # yet to accept.
    asked @3 :Bool;
    # The user has asked to join, and an admin has yet to approve. Only the answer to `join` sets
    # this field.
    repeated @4 :Bool $json("");
    # The room existed before. Only the answer to `createRoom` sets this field.
  }

  struct Conversation $shape("PictureAddress") {
    # A conversation in the user's list.
    id @0 :Id $json("conversation");
    kind @1 :Kind;
    title @2 :Text;
    # The title of a room, or the name of the other user.
    head @3 :UInt64;
    # The seq of the last message.
    read @4 :UInt64;
    # The seq up to which the user has read.
    unread @5 :UInt64;
    # The number of unread messages.
    firstSeq @6 :UInt64;
    # The user sees messages from this seq on.
    lastSeq @7 :UInt64;
    # The last seq that a user who has left can see, or 0 while the user is a member.
    last @8 :Data $optional $form("message");
    # The last message. In Cap'n Proto it is a framed ServerFrame.
    mentions @9 :UInt32;
    # The number of unread messages that mention the user. The node counts up to 1,000, and in a
    # push the number may be too small.
    active @10 :Int64;
    # The time of the last activity in the conversation.
    pinned @11 :Bool;
    mutedUntil @12 :Int64 $form("end_of_mute");
    # The time at which the user's mute of the conversation ends, or 0 if it is not muted.
    hidden @13 :Bool;
    trimmed @14 :Bool $optional;
    # Retention has deleted the messages before `firstSeq` that this device has not received. Only a
    # push has this field.
    next @15 :UInt64 $optional;
    # The seq of the next message that the node pushes to this device, unless the device already
    # holds more. Only a push has this field.
    tags @16 :List(Text) $sparse $optional;
    data @17 :Text $sparse $optional $form("json");
    # The app's data of the room, if the request asked for it. Only current members get it.
    memberData @18 :Text $sparse $optional $form("json");
    # The app's data of the user's membership, if the request asked for it. Only current members get
    # it.
    sealed @19 :Bool $optional;
    # The messages of the conversation are encrypted end to end.
    unreadFrom @20 :UInt64 $optional;
    # The user has marked the conversation as unread from this seq on.
    notify @21 :Notify $optional;
    revised @22 :Bool $optional;
    # Messages were edited, reacted to, erased or hidden since the cursor in `changedSince`.
    picture @23 :UInt64 $optional;
    # The seq by which `getFile` gets the room's picture. It changes with the picture.
    preview @24 :Data $sparse $optional $form("message");
    # The last message that the user can see, with its last edit and without reactions, if the
    # request asked for it. In Cap'n Proto it is a framed ServerFrame.
    revisedSeqs @25 :List(UInt64) $sparse $optional;
    # With `revised`: no other messages have changed. Without this list, any message may have.
    keptFrom @26 :UInt64 $optional;
    # Retention has deleted the messages before this seq. Only the rows of a page have this field.
    skipped @27 :Bool $optional;
    # The node skips the records before `next` because of `maxBacklog`. Only a push has this field.
    sortTime @28 :Int64 $optional;
    # The time of the last message of the timeline, or of the user's joining if that was later.
    threadMentions @29 :UInt32 $optional;
    # The unread thread-only replies that mention the user, up to 64.

    enum Kind {
      # The kind of a conversation.
      direct @0;
      room @1;
      live @2;
      # A live room, which stores no messages.
    }
  }

  struct ConversationsPage $shape("NextPage") {
    # One page of the user's conversations.
    conversations @0 :List(Conversation);
    more @1 :Bool $json("");
    total @2 :UInt32;
    # The number of conversations on all pages of this list.
    unread @3 :UInt64;
    # The number of unread messages in all conversations that are shown and not muted. Only the
    # list `shown` has this and the other counts.
    mutedUnread @4 :UInt64;
    # The number of unread messages in all conversations that are shown and muted.
    mentions @5 :UInt32;
    # The number of unread mentions in all conversations that are shown. The node counts them only
    # for the list `shown`.
    people @6 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if the request asked for them.
    badge @7 :UInt32 $optional;
    # The number that notifications put on the app's icon. The node counts it only while the user
    # has a push token.
    cursor @8 :Text $sparse $optional;
    # The value for `changedSince`, if the request asked for it. A node whose disk is full gives
    # none.
    removed @9 :List(Id) $sparse $optional;
    # The conversations that are no longer in the list at all.
    moreChanges @10 :Bool $optional;
    # Further changes follow behind `cursor`.
    tooOld @11 :Bool $optional;
    # The node cannot tell what has changed since that cursor. This is the first page of the list.
    partial @12 :Bool $optional;
    # A part of the cluster is unavailable. The rows of its conversations may be out of date and
    # lack their last message, so the order, the filters and the totals may be wrong, too.
    threadMentions @13 :UInt32 $optional;
    # The sum of `thread_mentions` over all pages.
    bySortTime @14 :Bool $json("");
  }

  struct HistoryPage {
    # One page of the messages of a conversation, oldest first.
    conversation @0 :Id;
    head @1 :UInt64;
    # The seq of the last message of the conversation.
    records @2 :List(Data) $json("messages") $form("message");
    # The messages, each as it was pushed or with its later changes. In Cap'n Proto each is a framed
    # ServerFrame.
    more @3 :Bool;
    # The range has more messages after this page, or before it if the request had `back`.
    first @4 :UInt64;
    # Retention has deleted the messages before this seq. It is 0 if none were deleted.
    people @5 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if the request asked for them.
  }

  struct Member $shape("OwnerOfRole") {
    # A member of a room, or a user who asks to join, is invited or is banned.
    user @0 :Id $json("user_id");
    name @1 :Text;
    owner @2 :Bool $json("");
    delivered @3 :UInt64;
    # The seq up to which the member has received messages.
    read @4 :UInt64;
    # The seq up to which the member has read.
    role @5 :Role;
    mutedUntil @6 :Int64 $form("end_of_mute");
    # The time at which the member's mute ends, or 0 if the member is not muted. Only admins and the
    # member get it.
    since @7 :Int64 $optional;
    # The time at which the user joined, asked, or was banned or invited. Only admins get it.
    until @8 :Int64 $optional;
    # The time at which the ban or invitation ends. A ban that never ends has none.
    reason @9 :Text $sparse $optional;
    # The reason for the ban.
    data @10 :Text $sparse $optional $form("json");
    # The app's data of the membership, if the request asked for it.
    appRole @11 :Text $sparse $optional;
    # A role that the room's type adds. It takes the place of `role`.
    outsider @12 :Bool $optional;
    # The member does not belong to the room's tenant.
  }

  struct MembersPage $shape("NextPage") {
    # One page of the members of a room, and the room's settings.
    members @0 :List(Member);
    total @1 :UInt32;
    # The number of people on all pages of this list.
    more @2 :Bool $json("");
    access @3 :Access;
    quiet @4 :Bool;
    # The room is quiet, so only admins may write.
    announcement @5 :Text $sparse;
    keep @6 :Retention $sparse;
    # The room's own retention. The operator's retention may delete messages sooner.
    creator @7 :Text $sparse;
    offeredTo @8 :Text $sparse;
    # The name of the member who may claim the room. It is empty if there is no offer.
    inviters @9 :Role;
    # The lowest role that may invite.
    slow @10 :UInt32;
    # The number of seconds that a member must wait between two messages.
    newcomers @11 :UInt32;
    # The number of seconds that a new member must wait before writing.
    history @12 :HistoryAccess $optional;
    # The part of the history that members may read. It is left out if it is `joined`.
    managed @13 :Bool $optional;
    # The room is managed by backends, and has no owner.
    people @14 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if the request asked for them.
    sealed @15 :Bool $optional;
    # The messages of the room are encrypted end to end.
    sealable @16 :Bool $optional;
    # Any member may seal the managed room.
    membersMentionAll @17 :Bool $optional;
    # Every member may send with `mentionAll`.
    disappearing @18 :UInt32 $optional;
    # The number of seconds after which new messages of the user who asks disappear.
    type @19 :Text $sparse $optional;
    # The name of the room's type, if it has one.
    can @20 :List(Text) $sparse $optional $json("permissions");
    # The permissions that the asker has here now, as in the room's `can`.
  }

  struct Receipt {
    # A receipt says how far a member has received and read a conversation.
    conversation @0 :Id;
    user @1 :Id $json("user_id");
    delivered @2 :UInt64;
    # The member has received all messages up to this seq.
    read @3 :UInt64;
    # The member has read all messages up to this seq.
  }

  struct ReadersPage $shape("NextPage") {
    # The members who have received and read a message, apart from its sender.
    conversation @0 :Id;
    seq @1 :UInt64;
    members @2 :UInt32;
    # The number of members who can see the message.
    delivered @3 :UInt32;
    # The number of those members who have received the message.
    read @4 :UInt32;
    # The number of those members who have read the message.
    readers @5 :List(Person) $form("names");
    # One page of the members who have read the message.
    more @6 :Bool $json("");

    struct Person $json("") {
      user @0 :Id;
      name @1 :Text;
    }
  }

  struct VersionsPage {
    # The versions of a message.
    conversation @0 :Id;
    seq @1 :UInt64;
    records @2 :List(Data) $json("messages") $form("message");
    # The message as it was sent, followed by its edits, oldest first. In Cap'n Proto each is a
    # framed ServerFrame.
  }

  struct Hidden {
    # Messages that the user has hidden.
    conversation @0 :Id;
    seqs @1 :List(UInt64);
  }

  struct Typing {
    # A member is typing.
    conversation @0 :Id;
    user @1 :Id $json("user_id");
    name @2 :Text $sparse $optional;
    # The member's user name. Nodes before 0.5.0 leave it out.
  }

  struct Dropped {
    # A device has missed messages of a live room.
    conversation @0 :Id;
    count @1 :UInt64;
    # The number of messages that the device has missed since the last one that it got.
  }

  struct FileState {
    # The progress of an upload.
    held @0 :UInt64;
    # The number of bytes from the start of the file that the node holds. The upload continues at
    # this offset.
    stored @1 :Bool;
    # The whole file is durable, and messages may name it.
  }

  struct FilePiece {
    # A piece of a download.
    size @0 :UInt64;
    # The size of the whole file in bytes.
    offset @1 :UInt64;
    data @2 :Data;
    # The bytes from `offset` to the end of the 64 KiB block in which `offset` lies.
    file @3 :Content.File $member("about") $with("about.hash") $json("");
    # The description of the file, if the request had `about`.
  }

  struct Contact {
    # The relation between the user and another user.
    user @0 :Id $json("user_id");
    name @1 :Text;
    state @2 :State;
    since @3 :Int64;
    # The time at which the state began.
    greeting @4 :Text;
    # The text of the contact request.
    remark @5 :Text;
    # The user's own note about the other user.
    blocked @6 :Bool;
    # The user has blocked the other user.

    enum State {
      # The state of the contact between two users.
      none @0;
      asking @1;
      # The user has sent the other user a contact request.
      asked @2;
      # The other user has sent the user a contact request.
      contact @3;
    }
  }

  struct ContactsPage $shape("NextPage") {
    # One page of contacts, contact requests or blocked users.
    contacts @0 :List(Contact);
    more @1 :Bool $json("");
    total @2 :UInt32;
    # The number of people on all pages of this list.
  }

  struct Presence {
    # The presence of a user, as far as the user who asks may see it.
    user @0 :Id $json("user_id");
    name @1 :Text;
    state @2 :State;
    lastSeen @3 :Int64;
    # The time at which the user went offline, or 0 if it is unknown or hidden.
    tooManyWatchers @4 :Bool $optional;
    # The user has too many watchers, so changes are not pushed. Watch again later.

    enum State {
      # A user is online, away or offline.
      offline @0;
      away @1;
      online @2;
    }
  }

  struct Presences $json("PresenceList") {
    # The presence of the users that the request named.
    presences @0 :List(Presence) $member("found");
    # The presences, in the order of the names in the request.
    visibility @1 :Visibility;
    # The people who may see the presence of the user who asks.
  }
}

# -- For schema/generator: how fields pair with the members of plain C++ structs -------------------
#
# A field pairs with the member of its name in snake_case. Pointers are allocated in the order of
# declaration, so moving a field changes the bytes. A union without $tag or $variant is written as
# its last member that is not empty.

annotation header(file) :Text;
# Declares the types that $as and $otherwise name.
annotation member(field, enumerant) :Text;
# The member has another name, such as "at.time". An empty name leaves the field out. In a $variant,
# it names the member of the alternative that holds the value.
annotation sparse(field) :Void;
# An empty value gets no pointer.
annotation with(field) :Text;
# The field is written only if this member is not empty.
annotation clearable(field) :Void;
# The member is a std::optional, which is empty if the request omits the field. A pointer is omitted
# if it is null. Any other field is omitted if it has its default value, unless the struct's list
# `clear` has its name.
annotation lenient(field) :Void;
# Elements of the list that are not valid are left out.
annotation tag(struct) :Text;
# This member is an enum that says which field of the union is set.
annotation variant(struct, union) :Text;
# This member is a std::variant, whose alternatives are the fields of the union in their order. An
# empty name stands for the whole value.
annotation as(field, group) :Text;
# The type of the alternative, where the order differs.
annotation otherwise(struct, union) :Text;
# The alternative for a field of the union that is not known. Without it, the struct is not valid
# then.
annotation rule(struct) :Text;
# This function runs after decoding. It may change the struct, and returns whether the struct is
# valid.
annotation byHand(struct, field) :Void;
# On a struct, get_fields and put_fields are written by hand. On a field, get_NAME and put_NAME are.

# -- For schema/generator: how fields look in JSON -------------------------------------------------
#
# A field has its name in snake_case. Ids and Data are hexadecimal, enums are words, and an Int64 is
# a time. Of a union with a $tag exactly one field is given.

annotation json(struct, enum, field, union) :Text;
# JSON has another name for it. An empty name leaves it out.
annotation required(field) :Void;
# A request must have the field. Ids are required anyway.
annotation optional(field) :Void;
# The field is left out when it is empty.
annotation flat(field) :Void;
# The fields of this struct stand in the outer object.
annotation form(field) :Text;
# write_FORM and read_FORM of schema/json/forms.hpp convert the value.
annotation shape(struct, field) :Text;
# Further fields, which this shape of json.capnp describes. write_SHAPE and read_SHAPE are written
# by hand, and take the place of the union.
annotation words(struct) :Text;
# The fields of the union that have no value are words of this one field.
annotation answer(field) :Text;
# The members of ServerFrame that answer this request.
