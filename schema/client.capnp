@0xc3a1d2f0b4e59687;

# The protocol between a client and a node.
#
# A connection carries ClientFrames one way and ServerFrames the other, each in Cap'n Proto's standard stream framing
# (segment table, then segments; not packed). Over WebSocket the same bytes travel in binary messages.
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
# Every request but ack and pong carries a request id of the client's choice other than 0 and is answered once, with the
# same id. Pushes carry 0. Evolution follows Cap'n Proto's rules: fields and union members are only ever added; a
# member the other side does not know is answered with `unsupported` and the connection stays open.
# docs/build/protocol.md explains each exchange. Times are microseconds since 1970, by the server's clock.
#
# Clients can ignore the annotations, which stand at the end. Comments become the descriptions of the OpenAPI document.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("parley::wire::schema");
$header("schema/wire.hpp");

struct Id $byHand {
  # 128 bits: a user (BLAKE2b of the normalized name) or a conversation.
  high @0 :UInt64;
  low @1 :UInt64;
}

struct Cursor {
  # A place in a conversation.
  conversation @0 :Id;
  seq @1 :UInt64 $required;
  # The number of a message.
}

struct Content $byHand $shape("Content") {
  # What a person or a bot wrote. The engine stores it and never looks into `custom`.
  union {
    text @0 :Text;
    custom @1 :Custom;
    file @2 :File;
    location @3 :Location;
    composed @4 :Composed;
    sealed @6 :Sealed;
  }
  interrupted @5 :Bool $json("");
  # The text grew and was not finished. Only the node sets it.

  struct Custom $json("") {
    kind @0 :Text;
    body @1 :Data;
  }

  struct File $json("File") $shape("PictureSize") {
    # Refers to a file that the sender has uploaded or keeps.
    name @0 :Text $required;
    type @1 :Text;
    # As in MIME: image/png. May be empty.
    size @2 :UInt64 $required;
    # In bytes.
    hash @3 :Data $json("sha256");
    # The SHA-256 of the bytes.
    width @4 :UInt32 $json("");
    height @5 :UInt32 $json("");
    # Of a picture or film, in pixels, so that clients can leave room for it; 0: not known.
    preview @6 :Data $sparse $optional;
    # A tiny picture to show until the file is loaded.
    key @7 :Data $sparse $optional;
    # Decrypts the file. It stands only inside a sealed body, and nodes refuse it elsewhere.
    thumbnail @8 :Thumbnail $sparse $optional;
    durationMs @9 :UInt32 $optional;
    # The length of a voice note or a film.
    waveform @10 :Data $sparse $optional;
    # The loudness of a voice note from its start to its end, in up to 64 bytes.
  }

  struct Thumbnail $json("Thumbnail") $shape("FileAddress") {
    # A small picture of a file. It is another file of the sender.
    type @0 :Text;
    # As in MIME: image/webp.
    size @1 :UInt64 $required;
    # In bytes, up to 256 KiB.
    hash @2 :Data $json("sha256");
    # The SHA-256 of the bytes.
    key @3 :Data $sparse $optional;
    # Decrypts the thumbnail. It stands only inside a sealed body.
  }

  struct Location $json("Location") {
    # A place on Earth.
    latitude @0 :Float64 $required;
    # Degrees north.
    longitude @1 :Float64 $required;
    # Degrees east.
    label @2 :Text;
  }

  struct Sealed $json("Sealed") {
    # A content that only the members' devices can read. docs/build/sealed.md has its format.
    epoch @0 :UInt64 $required;
    # Names the key.
    body @1 :Data $required $form("base64");
    # Up to 32 KiB.
    files @2 :List(Attached) $sparse $optional;
    # The files that the body names, and then their thumbnails.

    struct Attached $json("SealedFile") $shape("FileAddress") {
      # An encrypted file.
      hash @0 :Data $json("sha256");
      # The SHA-256 of the encrypted bytes.
      size @1 :UInt64 $required;
      # Their number.
    }
  }

  struct Composed $json("") {
    # Any of the above, with what stands around it: plain content stays small.
    content @0 :Content $member("");
    # Not composed itself.
    replyTo @1 :UInt64;
    # The seq of the message in this conversation that this one answers; 0: none.
    mentions @2 :List(Text) $sparse;
    # The names of the members who are mentioned.
    forwarded @3 :Text $sparse;
    # The sender's own name marks a forwarded message. The node drops any other name.
    data @4 :Text $sparse;
    # The app's own JSON object, up to 2 KiB. It is content: a recall erases it.
    attachments @5 :List(File) $sparse;
    # Up to 10 files beside a text, which may then be empty.
    fallback @6 :UInt32 $member("");
    # So many bytes at the end of the text stand for the attachments, as in "\n[+2 files]". Clients that show
    # attachments cut them off.
    thread @7 :UInt64;
    # The seq of the message in whose thread this one is a reply; 0: none.
    mentionAll @8 :Bool;
    # All members of the room are mentioned.
    expires @9 :Int64;
    # When the message disappears; 0: never. Only the node sets it.
    alert @10 :Alert;
  }
}

struct Revision $tag("kind") $json("") {
  # A change of an earlier message, numbered like a message so that all members see it in the same place.
  target @0 :UInt64;
  # The seq of the message.
  union {
    edit @1 :Content $member("content");
    # The content of the message from now on.
    recall @2 :Void;
    # Removes the content everywhere but where it was received.
    react @3 :Text $member("reaction");
    unreact @4 :Text $member("reaction");
  }
  count @5 :UInt32;
  # In records: how many members react in this way now.
  message @6 :UInt64;
  # In records of the recall of a reaction: the seq of the message that has lost it.
  thread @7 :UInt64;
  # In records of the recall of a reply: the seq of the message whose thread has lost it.
}

struct Reaction $json("") {
  what @0 :Text;
  count @1 :UInt32;
  record @2 :UInt64;
  # The seq of the latest of these reactions, by which an admin recalls it; 0: not known.
}

struct Revised $json("") {
  # A message that was changed, as it is now. History shows it in the place of the first content.
  content @0 :Content;
  edited @1 :UInt64;
  # The seq of the last edit; 0: there are only reactions.
  reactions @2 :List(Reaction);
  replies @3 :UInt32;
  lastReply @4 :UInt64;
  # How many replies its thread has, and the seq of the last one.
}

struct Tombstone {
  # Stands in the place of a message that is gone. It counts as the message did.
  why @0 :Why;
  by @1 :UInt64 $json("");
  # The seq of the recall.
  expired @2 :Bool $optional;
  # It has disappeared at its time, and nobody has recalled it.
  replies @3 :UInt32 $optional;
  # In history: how many replies its thread has.
  lastReply @4 :UInt64 $optional;
  # In history: the seq of the last one.

  enum Why {
    # Why a message is gone.
    recalled @0;
    hidden @1;
    # The user has hidden it. Others see it.
  }
}

enum Role {
  # The rank of a member in a room. docs/build/protocol.md has a table of what each may do.
  member @0;
  admin @1;
  owner @2;
}

struct Retention {
  # How long messages are kept. A message that is beyond either limit is deleted.
  seconds @0 :UInt64;
  # The greatest age; 0: no limit.
  messages @1 :UInt64;
  # How many of the last messages stay, without events and changes; 0: no limit.
}

enum Access {
  # How users enter a room.
  closed @0;
  # By invitation only.
  open @1;
  # By themselves.
  byRequest @2;
  # They ask, and an admin approves.
}

enum HistoryAccess {
  # What the members of a room may read of the time in which they were not in it.
  joined @0;
  # Nothing.
  shared @1;
  # Everything that is written from now on.
  all @2;
  # Also what was written before. It needs an API key with the scope `read`. Answers call it `shared`.
}

struct Event $shape("EventValues") {
  # A change of a room, numbered like a message so that all members see it in the same place.
  kind @0 :Kind $json("event_kind");
  members @1 :List(Text);
  # The names of the users whom it concerns.
  text @2 :Text $sparse $optional;
  # The new title or announcement, or the reason of a ban.
  until @3 :Int64 $optional;
  # The end of a mute (0: it is lifted), a ban (0: for ever), an offer or a link.
  role @4 :Role $json("");
  # The role in `appointed`, `invitersChanged` and `mentionAllChanged`.
  access @5 :Access $json("");
  # Of `accessChanged`.
  keep @6 :Retention $sparse $json("");
  # Of `keepChanged`.
  seconds @7 :UInt32 $optional;
  # The new value of `slowChanged`, `newcomersChanged` and `disappearingChanged`. Of `banned`: how far back messages
  # were recalled.
  target @8 :UInt64 $optional;
  # The seq of the message in `pinned` and `unpinned`.

  enum Kind {
    # What happened in a room.
    created @0;
    added @1;
    joined @2;
    left @3;
    removed @4;
    banned @5;
    # Only in the log of a room.
    unbanned @6;
    # Only in the log of a room.
    asked @7;
    # A user asks to be let in. Only in the log of a room.
    refused @8;
    # A user who asked is not let in. Only in the log of a room.
    appointed @9;
    # A member has another role.
    muted @10;
    # Only in the log of a room.
    quieted @11;
    # Only admins may write.
    unquieted @12;
    # Everybody may write again.
    renamed @13;
    announced @14;
    accessChanged @15;
    dissolved @16;
    # The last event of a room.
    keepChanged @17;
    # Messages are kept for another time.
    offered @18;
    # A member may claim the room. Without members: the offer is withdrawn.
    invitersChanged @19;
    slowChanged @20;
    newcomersChanged @21;
    invited @22;
    # Only in the log of a room.
    recalled @23;
    # An admin recalled what the member wrote. Only in the log of a room.
    linkMade @24;
    # Only in the log of a room.
    linkRevoked @25;
    # Only in the log of a room.
    historyShared @26;
    # Members who join later may read what is written from here on.
    pastShared @27;
    # Members may read all that was ever written.
    historyClosed @28;
    # Members may read only what was written while they were members.
    managed @29;
    # Backends manage the room from now on, and it has no owner.
    dataChanged @30;
    # A backend has changed the data of the room, or of the named members.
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
    # Another role is the lowest that may mention all members.
    disappearingChanged @38;
    # New messages disappear after another time, or no longer.
  }
}

struct Message $variant("body") $otherwise("unknown") $shape("MessageBody") {
  # Stored once and pushed as the bytes that were stored: a record is a whole ServerFrame.
  conversation @0 :Id;
  seq @1 :UInt64;
  # 1, 2, 3 ... without a gap in each conversation.
  ordinal @2 :UInt64;
  # The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
  time @3 :Int64;
  # When it was stored.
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
}

enum ErrorCode {
  # Why a request was refused or a connection was closed. DO NOT RENUMBER.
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
  # The user is not a member of the conversation. Over HTTP the code is `unknown_conversation` instead.
  forbidden @15;
  # The user may not do this, for example because the user's role does not allow it.
  conflict @16;
  # The device has used this client message id for another body.
  clientIdTooOld @17;
  # The client message id is older than the results that the conversation keeps (`client_id_window`).
  outOfOrder @18;
  # The message overtook one that the device sent before it.
  noCredit @19;
  # The connection has too many unanswered requests (`credit_sends`, `credit_bytes`). Nothing was changed.
  overloaded @20;
  # The node has more work than it can hold. Nothing was changed.
  retry @21;
  # The outcome is unknown. A request that has no answer after `answer_within` gets this code from its connection.
  # Repeating a send with the same client message id is harmless.
  storageFull @22;
  # The disk is nearly full, and the node refuses writes. Nothing was changed.
  storageFailed @23;
  # The disk failed, and the node must be restarted. The outcome is unknown, as after `retry`.
  badAck @24;
  # The device acknowledged a message that was never sent to it.
  tooManyDevices @25;
  # The user has `devices_per_user` devices and all are online, or a service has `keys_per_service` API keys.
  tooManyMembers @26;
  # The room has too many members for this request (`members_per_room`, `renamed_members`, `readers_members`), or
  # too many people who are asking, invited or banned (`outsiders_per_room`).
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
  # The node has a defect. Its log has more.
  unknownMessage @33;
  # The message does not exist, was recalled, or is not visible to the user.
  tooLate @34;
  # The time in which the message may be changed is over (`edit_within`, `recall_within`).
  unchanged @35;
  # The request would change nothing.
  tooMany @36;
  # The message has as many edits, reactions or replies as are kept (`edits_per_message`, `reactions_per_message`,
  # `reactions_per_member`, `replies_per_thread`).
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
  # The user's files would exceed `--file-quota` or `files_per_user`.
  fileDamaged @43;
  # The bytes on disk differ from those that were stored.
  blocked @44;
  # The user has blocked the other user.
  notContact @45;
  # Only contacts may do this.
  noRequest @46;
  # There is no such contact request, or it is no longer open. For operators: the case, key or webhook does not exist.
  tooManyContacts @47;
  # One of the two users has a full list of contacts, or the user has blocked as many (`contacts_per_user`).
  tooManyRequests @48;
  # The user has `contact_requests` open contact requests, or the room has `links_per_room` links.
  tooManyPins @49;
  # The user has pinned `pins_per_user` conversations, or the room has `pins_per_room` pinned messages.
  tokenExpired @50;
  # The device was not used for `--token-days`. A login with the password makes a new token.
  revoked @51;
  # The device was logged out: by itself, by another device or by an operator, or because the account was closed.
  kindOnline @52;
  # Another device of this kind is online, and `--second-login` allows only one.
  displaced @53;
  # Another device of this kind logged in, and `--second-login` allows only one.
  tooManyAttempts @54;
  # There were too many wrong passwords for the account or from the address, or too many new accounts from the address.
  tooFast @55;
  # The user did this too often, or too soon. Nothing was changed.
  tooManyConnections @56;
  # The client's address has as many connections as `--connections-per-address` allows.
  locked @57;
  # An operator or a backend has locked the account, so nobody can log in to it.
  kicked @58;
  # An operator ended the connection. The device may connect again.
  refused @59;
  # The before-send hook does not allow it.
  staleKeys @60;
  # The conversation has another epoch, or its members have changed since the last commit. Nothing was changed: follow
  # the key log, and try again under the same client message id.
  sealedOnly @61;
  # The conversation is sealed. It takes no plain content, and shares no history.
  noKeys @62;
  # The other user has not set up keys.
}

struct Profile $json("ShownAs") {
  # How a user wants to be shown.
  displayName @0 :Text;
  # The name that people see; may be empty.
  avatar @1 :Text;
  # Where the user's picture is. file:SHA256 names a file that the user has uploaded.
}

enum DeviceKind {
  # What a device is. The deployment decides how many of a kind may be online.
  other @0;
  mobile @1;
  desktop @2;
  web @3;
  bot @4;
}

enum Alert {
  # How a message notifies the devices of those who have not read it.
  normal @0;
  none @1;
  # It notifies nobody.
  ring @2;
  # A call: it notifies at once, even if it is read, and expires after 45 seconds.
}

enum Notify {
  # Which messages of a conversation notify a user's devices, and count for the badge.
  all @0;
  mentions @1;
  none @2;
}

enum PushProvider {
  # The service that wakes the devices of a push app.
  apns @0;
  fcm @1;
  web @2;
}

struct QuietHours {
  # The time of each day in which notifications make no sound. Without any field there is none.
  from @0 :Text $sparse $optional;
  # As in 22:00.
  to @1 :Text $sparse $optional;
  zone @2 :Text $sparse $optional;
  # An IANA time zone, such as Europe/Berlin.
}

enum Visibility {
  # Who may see a user's presence.
  contacts @0;
  everyone @1;
  nobody @2;
}

enum Audience {
  # Who may do something to a user.
  everybody @0;
  contacts @1;
  nobody @2;
}

enum Reason {
  # Why something is reported.
  spam @0;
  abuse @1;
  threat @2;
  sexual @3;
  minor @4;
  illegal @5;
  other @6;
}

struct Error $rule("map_unknown_code") $shape("RetryAdvice") {
  # A refusal.
  code @0 :ErrorCode $form("error_code");
  text @1 :Text;
  # The cause, for people.
  retryable @2 :Bool;
  # Whether the same request, with the same client message id, may succeed later.
  retryAfterMs @3 :UInt32 $json("");
  elsewhere @4 :List(Text) $member("") $json("");
  # Only in `closing`: where other nodes listen for clients, HOST:PORT, best first. Go there at once.
  stopped @5 :Bool $optional;
  # With `conflict`, to the writer of a growing message: a reader has stopped it.
}

struct ConversationHead {
  # The settings with which a conversation is imported or exported. A direct chat has only `time`.
  time @0 :Int64 $required;
  # When it was created. No message is older.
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
  # Seconds after which new messages disappear.
}

struct MemberState {
  # A current or past member, as imported or exported. By default a member sees and has read everything.
  user @0 :Text $required $form("name");
  role @1 :Role $optional;
  stays @2 :List(Stay) $sparse $optional;
  # The messages that the member sees, oldest first.
  unreadFrom @3 :UInt64 $optional;
  # The seq of the first message that the member has not read.
  hidden @4 :List(UInt64) $sparse $optional;
  # Messages that the member has hidden, up to 4,096.
  mutedUntil @5 :Int64 $optional $form("end_of_mute");
  data @6 :Text $sparse $optional $form("json");
  disappearing @7 :UInt32 $optional;
  # In a direct chat: seconds after which the user's new messages disappear.

  struct Stay $json("Stay") {
    # A range of seqs.
    first @0 :UInt64 $required;
    last @1 :UInt64 $optional;
    # The last stay of a current member has none.
  }
}

struct ClientFrame $variant("body") $otherwise("unknown") {
  # What a client sends: a request id and exactly one request.
  requestId @0 :UInt64 $member("request") $json("id");
  # Any number but 0, which the answer repeats. `ack` and `pong` need none.
  union {
    none @1 :Void $json("");
    hello @2 :Hello $answer("welcome");
    # Begins the connection.
    register @3 :Register $answer("done");
    # Creates an account.
    login @4 :Login $shape("Resume") $answer("session");
    # Logs a device in, or creates a new one.
    logout @5 :Void $answer("done");
    # Removes this device. Then the connection ends.
    changePassword @6 :ChangePassword $answer("done");
    # Changes the password, and logs all other devices out.
    importAccount @7 :ImportAccount $answer("session");
    # Creates an account without a password, and a token for it.
    send @8 :Send $answer("sent");
    # Sends a message.
    ack @9 :Ack;
    # Acknowledges pushed messages.
    read @10 :Cursor $member("to") $answer("conversation");
    # Marks all messages up to this one as read.
    conversations @11 :ConversationsRequest $answer("conversations");
    # Lists the user's conversations.
    history @12 :HistoryRequest $answer("history");
    # Reads messages by number or time, oldest first.
    createRoom @13 :CreateRoom $answer("change");
    # Creates a room.
    invite @14 :MemberChange $answer("change");
    # Adds members to a room, or invites those who do not let the user add them.
    kick @15 :MemberChange $answer("change");
    # Removes members from a room.
    join @16 :Id $member("room") $answer("change");
    # Enters a room, accepts an invitation, or asks to be let in.
    leave @17 :Id $member("room") $answer("change");
    # Leaves a room, or declines an invitation.
    members @18 :MembersRequest $answer("members");
    # Lists the members of a room, and shows its settings.
    ping @19 :Void $answer("pong");
    # Asks for a sign of life.
    pong @20 :Void;
    # Answers the node's `ping`.
    revise @21 :Revise $answer("sent");
    # Edits or recalls a message, or reacts to it.
    versions @22 :Cursor $answer("versions");
    # Shows what a message said before it was edited.
    hide @23 :Hide $answer("done");
    # Hides messages from this user, on all devices.
    typing @24 :Id $member("conversation") $answer("done");
    # Shows others that the user is writing. It is stored nowhere, and dropped under load.
    changeRoom @25 :ChangeRoom $answer("change");
    # Changes exactly one setting of a room. An event tells the members.
    changeMembers @26 :ChangeMembers $answer("change");
    # Bans, unbans, appoints, mutes, lets in or refuses users. It does exactly one of these.
    putFile @27 :PutFile $answer("fileState");
    # Uploads a piece of a file.
    getFile @28 :GetFile $answer("filePiece");
    # Downloads a piece of the file of a message or an edit that the user can see.
    keepFile @29 :KeepFile $answer("fileState");
    # Makes the file of a message the user's own, so that the user may send it elsewhere.
    changeContact @30 :ChangeContact $answer("change");
    # Asks for a contact, accepts, removes or blocks one.
    contacts @31 :ContactsRequest $answer("contacts");
    # Lists contacts, contact requests or blocked users, ordered by id.
    setPresence @32 :SetPresence $answer("done");
    # Sets either the state of this device, or who may see the user's presence.
    askPresence @33 :PresenceRequest $answer("presences");
    # Asks for the presence of users, and watches it.
    changeConversation @34 :ChangeConversation $answer("conversation");
    # Pins, mutes or hides a conversation, or marks it as unread. It does exactly one of these, and the user's other
    # devices are told.
    readers @35 :ReadersRequest $answer("readers");
    # Lists who has read a message, ordered by id.
    devices @36 :Void $answer("devices");
    # Lists the user's devices.
    revoke @37 :Revoke $answer("done");
    # Logs devices out for good: their tokens end, and their connections are closed.
    setProfile @38 :Profile $member("shown") $answer("done");
    # Sets the user's display name and picture.
    profile @39 :Text $member("name") $form("name") $answer("profile");
    # Reads the profile of the named user, or without a name the user's own.
    onlineTimes @40 :OnlineTimesRequest $answer("onlineTimes");
    # Shows when a user was online.
    search @41 :SearchRequest $answer("found");
    # Finds the messages of a conversation that have all of the words, newest first.
    broadcast @42 :Broadcast $answer("sent");
    # Writes to everybody who has an account, each in the direct chat with the service.
    notices @43 :NoticesRequest $answer("notices");
    # Lists who was away when something was written for them, oldest first. A notice comes again until it is confirmed.
    confirmNotices @44 :ConfirmNotices $answer("done");
    # Confirms notices.
    prove @45 :Prove $answer("proof");
    # Asks the node to show that it knows a device's token, before the client sends the token there.
    quietLogin @46 :Login $answer("session");
    # Logs in for requests only, over any number of connections: the device is not shown online and gets no pushes.
    # Another one may follow; from then on requests are those of that user. What is sent then is named by its
    # `counter`: any number, which need not rise and holds for a day at least.
    ticketLogin @47 :Ticket $json("") $answer("session");
    # The same, to read one file.
    actFor @48 :Text $member("name") $form("name") $answer("session");
    # For API keys, after a `quietLogin`: the requests that follow are those of the named user.
    accounts @49 :Page $answer("accounts");
    # Lists all accounts, ordered by id.
    rooms @50 :Page $answer("rooms");
    # Lists all rooms, ordered by id.
    closeAccount @51 :Text $member("name") $form("name") $answer("done");
    # Closes the named account, or without a name the user's own. Nobody logs in any more, and the user leaves all
    # rooms.
    getAvatar @52 :GetAvatar $answer("filePiece");
    # Downloads a piece of the file that a user's profile names.
    setPrivacy @53 :SetPrivacy $answer("privacy");
    # Changes exactly one of the user's privacy settings.
    privacy @54 :Void $answer("privacy");
    # Shows the user's privacy settings.
    expel @55 :Expel $answer("change");
    # Bans users for a time and with a reason, and recalls what they wrote. They need not be members.
    enter @56 :Enter $answer("change invitation");
    # Joins a room by a link.
    links @57 :LinksRequest $answer("links");
    # Makes, revokes or lists links into a room. Admins see all links, and other members their own.
    roomLog @58 :RoomLogRequest $answer("roomLog");
    # For admins: shows what was done to people in a room, newest first.
    invitations @59 :Page $answer("invitations");
    # Lists the user's invitations, ordered by the ids of the rooms.
    report @60 :Report $answer("done");
    # Asks moderators to look at messages, a room or a user.
    reports @61 :Void $answer("reports");
    # Lists the reports that the user made.
    grow @62 :Grow $answer("grown sent");
    # Writes a text in pieces while members read along. Only the finished message is stored.
    growing @63 :GrowingRequest $answer("piece");
    # Asks for the text so far of a growing message, for a reader that lacks a part.
    resolve @64 :Text $member("text") $answer("resolved");
    # Gives the name for `id:` and an app's id of a user, or the room for `key:` and an app's key. Neither need exist.
    # Any API key may ask.
    getRoom @65 :Id $member("room") $answer("room");
    # Shows a room to its members and to backends.
    putUser @66 :PutUser $answer("user");
    # Creates an account without a password or a device, if there is none, and changes it.
    issueToken @67 :IssueToken $answer("token");
    # Makes a short token for a user, and the account if there is none. The node does not store the token.
    people @68 :PeopleRequest $answer("people");
    # Reads the profiles of several users. Unknown names are left out.
    findPeople @69 :DirectoryRequest $answer("people");
    # Finds users in a directory by the beginnings of the words of their display names.
    findRooms @70 :DirectoryRequest $answer("rooms");
    # Finds rooms in a directory by the beginnings of the words of their titles.
    blocks @71 :BlocksRequest $answer("contacts");
    # Lists whom a user has blocked, ordered by id.
    stopGrowing @72 :GrowingRequest $answer("done");
    # Stops a growing message whose writer allows that. The text so far is stored as interrupted.
    importBatch @73 :ImportBatch $answer("imported");
    # Brings a part of a conversation from another system. Until its last batch the conversation takes no other request.
    exportPage @74 :ExportRequest $answer("exported");
    # Shows the settings and the current and past members of a conversation, as `importBatch` takes them.
    chats @75 :Page $answer("rooms");
    # Lists all direct chats, ordered by id. They have no titles.
    pull @76 :Pull $answer("batches");
    # Leases events of a feed from the node that leads a shard.
    settle @77 :Settle $answer("done");
    # Confirms a batch of a feed, or extends its lease. If the lease is over, the answer is `conflict`.
    setKeys @78 :SetKeys $answer("done");
    # Publishes the user's identity key and this device's key package.
    keys @79 :KeysRequest $answer("keys");
    # Reads the public keys of users. Unknown names are left out.
    commit @80 :Commit $answer("done");
    # Begins a new epoch of a sealed conversation. The first commit seals it.
    keyLog @81 :KeyLogRequest $answer("keyLog");
    # Reads the commits of a conversation, oldest first.
    pin @82 :Pin $answer("change");
    # Pins a message of a room for all members, or unpins it. An event tells them.
    setDisappearing @83 :SetDisappearing $answer("change");
    # Sets after how long new messages disappear: all in a room, or the user's own in a direct chat.
    reactions @84 :ReactionsRequest $answer("reactions");
    # Lists who has reacted to a message and how, ordered by id.
    threads @85 :ThreadsRequest $answer("threads");
    # Lists the threads of a conversation that the user follows, newest root first.
    changeThread @86 :ChangeThread $answer("thread");
    # Marks replies of a thread as read, or follows or unfollows it. It does exactly one of these, and the user's
    # devices are told.
    setPush @87 :SetPush $answer("push");
    # Gives the node the push token of this device. A client calls it at each start. Without an `app` it removes the
    # device's tokens.
    push @88 :Void $answer("push");
    # Shows the push apps, which of them this device has a token for, and the user's quiet hours.
    setQuietHours @89 :QuietHours $answer("push");
    # Sets when the user's notifications make no sound.
  }

  struct SetPush {
    app @0 :Text $optional;
    # The name that the operator has given to the credentials.
    token @1 :Text $sparse $optional;
    # The token of APNs in hexadecimal digits, or that of FCM. A request has exactly one of `token`, `fid` and `subscription`.
    fid @2 :Text $sparse $optional;
    # A Firebase installation id.
    subscription @3 :Subscription $sparse $optional;
    voip @4 :Bool $optional;
    # The token is one of PushKit. It gets only rings, and the device keeps its other token.
    hideText @5 :Bool $optional;
    # Notifications have no text of a message, whatever the app allows.
    dataOnly @6 :Bool $optional;
    # FCM sends data messages, which the app shows itself.
    words @7 :Words $sparse $optional;

    struct Subscription $json("PushSubscription") {
      # A browser's push subscription, in the JSON that the browser makes of it.
      endpoint @0 :Text $required;
      keys @1 :Keys $required;
      expirationTime @2 :Float64 $json("expirationTime") $optional;
      # The node ignores it.

      struct Keys $json("PushSubscriptionKeys") {
        # The browser's keys, in base64 for URLs.
        p256dh @0 :Text $required;
        auth @1 :Text $required;
      }
    }

    struct Words $json("PushWords") {
      # The words that notifications show in place of a text, in the user's language. Each has up to 64 bytes.
      message @0 :Text $sparse $optional;
      # By default "New message".
      deleted @1 :Text $sparse $optional;
      # By default "Message deleted".
      call @2 :Text $sparse $optional;
      # By default "Incoming call".
    }
  }

  struct Pin {
    room @0 :Id;
    seq @1 :UInt64 $required;
    pinned @2 :Bool $required;
    # With false the message is unpinned.
  }

  struct SetDisappearing $shape("Addressee") {
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # A direct chat. The request creates it, but nobody's list shows it before a message.
    }
    seconds @2 :UInt32 $required;
    # From 10 seconds to a year, counted from sending; 0: messages stay.
  }

  struct ReactionsRequest {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    after @2 :Id $json("page") $optional $form("page");
    # Where the page before ended; none: the first page.
    limit @3 :UInt32;
    # At most so many users, up to 256.
  }

  struct ThreadsRequest $shape("PageBefore") {
    conversation @0 :Id;
    before @1 :UInt64;
    # Only threads whose root has a lower seq; 0: from the head on.
    limit @2 :UInt32;
    # At most so many, up to 50.
  }

  struct ChangeThread $tag("what") {
    conversation @0 :Id;
    root @1 :UInt64 $required;
    # The seq of the message that begins the thread.
    union {
      read @2 :UInt64;
      # The user has read the replies up to this seq.
      following @3 :Bool;
      # Whether `threads` lists it. After false, no reply or mention makes the user follow it again.
    }
  }

  struct KeepFile {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    # The number of a message.
    index @2 :UInt32 $optional;
    thumbnail @3 :Bool $optional;
    # As in `getFile`.
  }

  struct SetKeys {
    identity @0 :Data $required $form("base64");
    # The user's public identity key, 32 bytes. If the node has another one, the answer is `conflict`.
    replace @1 :Bool;
    # Replaces another identity, and deletes the packages of the other devices.
    key @2 :Data $required $form("base64");
    # The device's public key, 32 bytes.
    package @3 :Data $required $form("base64");
    # An MLS key package of up to 512 bytes.
  }

  struct KeysRequest {
    names @0 :List(Text) $required;
    # Up to 50 users, or 16 with `packages`.
    packages @1 :Bool;
    # Also gives their key packages.
    conversation @2 :Id $sparse $optional;
    # The conversation for which the keys are needed. Its members are no strangers to a user who may not ask for those.
  }

  struct Commit $shape("Addressee") {
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # A direct chat. The first commit creates it, but nobody's list shows it before a message.
    }
    base @2 :UInt64;
    head @3 :UInt64;
    # `epoch` and `head` of the key log on which it builds. Both are 0 if there is no such direct chat yet.
    commit @4 :Data $sparse $optional $form("base64");
    # An MLS commit. A new group that has a Welcome needs none.
    welcome @5 :Data $sparse $optional $form("base64");
    # An MLS Welcome, if devices are added. With the commit it has up to 116 KiB.
    copies @6 :List(Copy) $sparse $optional;
    disappearing @7 :Bool $optional;
    # As the key log says. Then the commit has no copies.

    struct Copy $json("HistoryCopy") {
      # The key of the new epoch, encrypted to the history key of one user.
      user @0 :Id $json("user_id");
      copy @1 :Data $required $form("base64");
      # 80 bytes.
    }
  }

  struct KeyLogRequest {
    conversation @0 :Id;
    after @1 :UInt64;
    # Only entries with a higher epoch.
    onlyCopies @2 :Bool;
    # Leaves commits and Welcomes out.
  }

  struct IssueToken {
    name @0 :Text $form("name") $optional;
    id @1 :Text $sparse $optional;
    # The app's id of the user. It takes the place of `name`.
    seconds @2 :UInt32;
    # How long the token holds, up to a day; 0: an hour.
    device @3 :Text $sparse $optional;
    # The app's word for the device. Without it the device is temporary.
  }

  struct PeopleRequest {
    names @0 :List(Text) $required;
    # Names of users.
    with @1 :List(Text) $sparse $optional;
    # `data` adds the data of the users.
  }

  struct DirectoryRequest {
    prefix @0 :Text $required;
    # The beginnings of words. One has at least 2 characters.
    directory @1 :Text $sparse $optional;
    # Services name the directory. Users search their own.
  }

  struct BlocksRequest {
    name @0 :Text $required $form("name");
    after @1 :Id $json("page") $optional $form("page");
    # Where the page before ended; none: the first page.
    limit @2 :UInt32;
    # At most so many, up to 256.
  }

  struct ImportBatch {
    # A batch has messages or members, and members come after all messages. A repeat changes nothing.
    room @0 :Id $optional;
    # Exactly one of `room`, `key` and `users` names the conversation.
    key @1 :Text $sparse $optional;
    # The app's key of a room.
    users @2 :List(Text) $sparse $optional;
    # The two users of a direct chat.
    fingerprint @3 :UInt64 $required $form("decimal");
    # A hash of all that the conversation is to get. A batch with another one is a `conflict`.
    head @4 :ConversationHead $sparse $optional;
    # The first batch needs it.
    start @5 :UInt64 $required;
    # The seq of the first message of this batch, or the one behind all messages. Messages begin at 2 in a room and at 1
    # in a direct chat, and each reaction takes a seq behind its message. A batch that does not start at the `next` of
    # the conversation is ignored.
    messages @6 :List(Entry) $sparse $optional;
    # Oldest first. With their reactions they are at most 256.
    members @7 :List(MemberState) $sparse $optional;
    bans @8 :List(Ban) $sparse $optional;
    last @9 :Bool $optional;
    # The import ends with this batch, and the members' lists get the conversation.
    dissolved @10 :Bool $optional;
    # With `last`: the room can only be read.

    struct Entry $json("ImportedMessage") {
      # A message from another system.
      sender @0 :Text $required $form("name");
      time @1 :Int64 $required;
      content @2 :Content $flat;
      reactions @3 :List(Reacted) $sparse $optional;
      pinned @4 :Bool $optional;
    }

    struct Reacted $json("ImportedReaction") {
      # A reaction from another system. It gets the time of its message.
      user @0 :Text $required $form("name");
      reaction @1 :Text $required;
    }

    struct Ban $json("ImportedBan") {
      # A ban from another system.
      user @0 :Text $required $form("name");
      until @1 :Int64 $optional;
      # The end of the ban; 0: for ever.
      reason @2 :Text $optional;
    }
  }

  struct ExportRequest {
    conversation @0 :Id;
    after @1 :Id $json("page") $optional $form("page");
    # Where the page before ended; none: the first page.
  }

  struct Pull {
    feed @0 :UInt64 $required;
    # The id of a webhook with `pull`.
    shard @1 :UInt8 $form("feed");
    # 0 to 63. The node that leads this shard answers for all that it leads.
    waitMs @2 :UInt32;
    # How long the node may wait for events. It waits less if other nodes lead shards too.
    lease @3 :UInt32;
    # Seconds for which no other worker gets these conversations, 5 to 600; 0: 60.
    limit @4 :UInt32;
    # At most so many batches, up to 16; 0: 8.
  }

  struct Settle {
    feed @0 :UInt64 $required;
    cursor @1 :Data $required;
    # The cursor of the batch.
    keep @2 :UInt32;
    # Seconds for which the lease holds from now on, 5 to 600. 0 confirms the batch.
  }

  struct PutUser {
    name @0 :Text $form("name") $optional;
    id @1 :Text $sparse $optional;
    # The app's id of the user, up to 256 bytes. It takes the place of `name`.
    profile @2 :Profile $member("shown") $flat;
    locked @3 :Bool;
    # The user cannot log in. A lock of an operator is not changed by this.
    changes @4 :Changes;
    confined @5 :Bool $optional;
    # The user takes part in the conversations that a backend opens, and reaches nobody else.
    directory @6 :Text $sparse $optional;
    # The directory in which the user is listed and searches, up to 64 bytes; empty: none.
    data @7 :Text $sparse $optional $form("json");
    # A merge patch (RFC 7396) for the user's data.

    struct Changes $json("UserChanges") {
      # Which of the fields count. The others stay as they are.
      displayName @0 :Bool;
      avatar @1 :Bool;
      locked @2 :Bool;
      confined @3 :Bool $optional;
      directory @4 :Bool $optional;
    }
  }

  struct Grow $shape("GrowingText") {
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # A direct chat; the first piece makes it.
    }
    counter @2 :UInt64 $required $form("decimal");
    # A random number that names the message among those of the user in this conversation, for a day at least. It has
    # nothing to do with the counters of `send`.
    step @3 :Step;
    offset @4 :UInt32;
    # Of a piece: how many bytes of the text stand before it.
    content @5 :Content $json("");
    # A text.
    stoppable @6 :Bool $optional;
    # Readers may stop the message. The first piece decides.

    enum Step {
      # What a `grow` does.
      piece @0;
      # Adds whole characters; an empty piece shows that the writer is still there. The answer is `grown`. The
      # `replyTo` and `thread` of the first piece hold.
      end @1;
      # Has the whole message, which begins with all pieces. The answer is `sent`.
      interrupt @2;
      # Gives up, and the node stores what it has. It has no content. The answer is `sent`.
    }
  }

  struct GrowingRequest {
    conversation @0 :Id;
    sender @1 :Id $json("sender_id");
    counter @2 :UInt64 $required $form("decimal");
    # As in the pieces.
  }

  struct SetPrivacy $tag("what") {
    union {
      write @0 :Audience $member("who");
      # Who may begin a direct chat.
      add @1 :Audience $member("who");
      # Who may add the user to rooms. Others can only invite.
      mention @2 :Audience $member("who");
      # Whose mentions count and notify.
      receipts @3 :Bool;
      # Whether others see what the user read, and the user what they read.
      listed @4 :Bool;
      # Whether others find the user in the public directory.
    }
  }

  struct Expel {
    room @0 :Id;
    members @1 :List(Text) $required;
    # Names of users.
    until @2 :Int64;
    # The end of the ban; 0: for ever.
    reason @3 :Text;
    # Admins and the banned user see it.
    wipe @4 :UInt32;
    # What they wrote in the last so many seconds is recalled, soon after the answer.
  }

  struct Enter {
    room @0 :Id;
    code @1 :Data;
    # The secret of the link.
    look @2 :Bool;
    # Only asks what the link leads to. The answer is `invitation`.
  }

  struct LinksRequest $tag("what") $rule("limit_only_new_links") $shape("LinkChange") {
    room @0 :Id;
    union {
      list @1 :Void;
      make @2 :Data $member("code");
      # The code: 16 random bytes. The node keeps only its hash.
      revoke @3 :UInt64 $member("id");
      # The id of a link.
    }
    seconds @4 :UInt32 $json("");
    uses @5 :UInt32 $json("");
    # Of `make`: how long it holds, and how many may come in. 0: 7 days, and 100.
  }

  struct RoomLogRequest $shape("PageBefore") {
    room @0 :Id;
    before @1 :UInt64;
    # Only entries with a lower number; 0: from the last entry on.
    limit @2 :UInt32;
    # At most so many, up to 256.
  }

  struct Report {
    conversation @0 :Id $optional;
    # Without it the user is reported.
    seqs @1 :List(UInt64);
    # Up to 20 messages. Without any the conversation is reported.
    user @2 :Text $form("name");
    # The reported user. In a live room: who wrote what the text quotes.
    reason @3 :Reason $required;
    text @4 :Text;
    # A comment for the moderators.
    secrets @5 :List(Secret) $sparse $optional;
    # Up to 300. They open the sealed records among the evidence: the messages, their edits, and five records before each.

    struct Secret $json("MessageSecret") {
      # Opens one sealed message or edit, and no other.
      seq @0 :UInt64 $required;
      secret @1 :Data $required $form("base64");
      # 32 bytes.
    }
  }

  struct Page {
    after @0 :Id $json("page") $optional $form("page");
    # The `next` of the answer before; none: the first page.
    limit @1 :UInt32;
    # At most so many, up to 256.
  }

  struct Ticket $json("") {
    # Lets its holder read the file that a message names. docs/build/http.md says how it is made.
    name @0 :Text;
    device @1 :UInt64;
    file @2 :Cursor;
    until @3 :Int64;
    # In seconds since 1970.
    proof @4 :Data;
  }

  struct Hello {
    version @0 :UInt32;
    # The version of this protocol: 1.
    agent @1 :Text;
    # The name of the client, for the node's log.
    features @2 :List(Text) $sparse $optional;
    # With `rich`, a connection in JSON gets texts without the line that stands for their attachments.
    user @3 :Text;
    # Who is going to log in, so that `welcome` can name the nearest node; may be empty.
  }

  struct Register {
    name @0 :Text $required;
    # 1 to 64 of a-z 0-9 . _ -
    password @1 :Text $required;
    # 8 to 256 bytes.
  }

  struct Login $rule("drop_quiet_resume") $shape("Credentials") {
    # A password or a JSON Web Token creates a device, and the answer has its token. With that token the device comes
    # back.
    name @0 :Text;
    # The name of the user. It may be left out with a JSON Web Token.
    union {
      password @1 :Text;
      token @2 :Data;
      jwt @6 :Text;
      # A JSON Web Token (RFC 7519) of an issuer that the node trusts, with the user as its subject. It works like a
      # password, and creates the account if there is none.
    }
    kind @4 :DeviceKind;
    # For the list of devices. If it is not given, it stays as it was.
    label @5 :Text $sparse;
    # What the user calls this device. If it is not given, it stays as it was.
    device @7 :Text $sparse $optional;
    # The program's word for this device. With a password or a JSON Web Token, the same word is the same device, with
    # another token. Without a word a new device is created.
    temporary @8 :Bool $optional;
    # The program cannot keep a token: the device is forgotten an hour after it was used last.
    resume @3 :List(Cursor) $sparse $json("");
    # What this device already holds, where that may be more than it could acknowledge before the connection broke.
    # `quietLogin` ignores it.
  }

  struct Prove {
    name @0 :Text $required;
    # The name of the user.
    token @1 :UInt64 $json("token_name") $required $form("decimal");
    # Names the token, and tells nothing of it. docs/build/protocol.md says how it is made.
    challenge @2 :Data;
    # Random bytes.
  }

  struct Revoke $shape("WhichDevices") {
    devices @0 :List(UInt64) $json("");
    others @1 :Bool $json("");
    # All but the one that asks, whatever `devices` says.
  }

  struct OnlineTimesRequest {
    name @0 :Text $form("name");
    # Empty: the user who asks. Only service accounts may ask for others.
    since @1 :Int64;
    # From this time on.
    until @2 :Int64 $form("end_time");
    # Up to this time, which is not included; 0: now.
  }

  struct ChangePassword {
    old @0 :Text $member("old_password") $required;
    # The password until now.
    new @1 :Text $member("new_password") $required;
    # 8 to 256 bytes.
  }

  struct ImportAccount {
    # It may be repeated: an account that was imported before gets a new token.
    name @0 :Text $form("name");
    temporary @1 :Bool $optional;
    # The token is for one visit: its device is forgotten an hour after it was used last, and before lasting ones.
    id @2 :Text $sparse $optional;
    # The app's id of the user, up to 256 bytes. It takes the place of `name`.
  }

  struct Send $shape("Addressee") {
    # The answer comes once the message is durable.
    to :union $json("") {
      conversation @0 :Id;
      user @1 :Text;
      # A direct chat; the first message makes it.
    }
    counter @2 :UInt64 $form("own_counter");
    # The client message id: rises with each message of this device in this conversation. A repeat keeps it.
    previous @3 :UInt64 $form("decimal");
    # The counter of the message sent before this one, if that one may still be on its way; else 0. A message that
    # overtook its predecessor is refused with `outOfOrder`.
    content @4 :Content $flat;
  }

  struct Broadcast {
    # The content is a text, a location or a custom body, without a reply or mentions.
    counter @0 :UInt64 $form("own_counter");
    # As in `send`, among the broadcasts of a device.
    previous @1 :UInt64 $form("decimal");
    # As in `send`.
    content @2 :Content $flat;
  }

  struct NoticesRequest {
    shard @0 :UInt8 $json("feed") $form("feed");
    # 0 to 63: each shard has a feed of its own.
    limit @1 :UInt32;
    # At most so many, up to 256.
  }

  struct ConfirmNotices {
    notices @0 :List(Place);
    # All of one feed.

    struct Place $json("NoticePlace") $shape("RestOfNotice") {
      # The fields that name a notice. In JSON a notice may come back whole.
      time @0 :Int64 $required $form("exact_time");
      user @1 :Id $json("user_id");
      conversation @2 :Id;
      seq @3 :UInt64 $required;
    }
  }

  struct Revise $shape("Change") {
    # The answer comes once the change is durable. Messages and changes of a device in a conversation have one order.
    conversation @0 :Id;
    counter @1 :UInt64 $form("own_counter");
    # As in `send`.
    previous @2 :UInt64 $form("decimal");
    # As in `send`.
    what @3 :Revision $json("");
  }

  struct Hide {
    conversation @0 :Id;
    seqs @1 :List(UInt64) $required;
    # The numbers of the messages.
  }

  struct PutFile {
    # Pieces come in order. Without data it only asks how far the file has come. A complete file is stored on enough
    # disks before the answer.
    hash @0 :Data $json("sha256");
    # The SHA-256 of the whole file: the name that the pieces share, in whatever connection they come.
    size @1 :UInt64 $required;
    # The bytes of the whole file.
    offset @2 :UInt64;
    # How many bytes stand before this piece.
    data @3 :Data;
    unnamed @4 :Bool $json("");
    # The hash is not known yet: any 32 bytes name the upload until then.
    found @5 :Data $sparse $json("");
    # With the last piece of such an upload: the hash.
  }

  struct GetAvatar {
    name @0 :Text $form("name");
    hash @1 :Data $json("sha256");
    # As in the profile, so that pieces of two pictures never mix.
    offset @2 :UInt64;
    # How many bytes stand before the piece.
  }

  struct GetFile {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    offset @2 :UInt64;
    # How many bytes stand before the piece.
    about @3 :Bool $json("");
    # Asks only what the file is: the answer has `file` and no data.
    index @4 :UInt32 $optional;
    # Which of the message's attachments, or of the `files` of a sealed message, from 0 on.
    thumbnail @5 :Bool $optional;
    # Asks for the thumbnail of that file.
  }

  struct Ack {
    cursors @0 :List(Cursor);
    # This device holds everything up to these places.
  }

  struct ConversationsRequest $shape("ListPlace") {
    after @0 :Id $json("");
    # The last conversation of the page before.
    limit @1 :UInt32;
    # At most so many, up to 256.
    which @2 :Which $json("");
    active @3 :Int64 $json("");
    pinned @4 :Bool $json("");
    # Both as the page before had them for `after`, unless all are asked for.
    with @5 :List(Text) $sparse $optional;
    # `people` adds the profiles of the users whom the page names. `data` adds all data.
    tag @6 :Text $sparse $optional;
    # Only rooms with this tag. The totals follow the filters.
    unread @7 :Bool $optional;
    # Only conversations that have unread messages, or are marked as unread.

    enum Which $json("ConversationList") {
      # Which conversations are listed, and in which order.
      all @0;
      # Ordered by id.
      shown @1;
      # Pinned ones first, then by the time of the last activity.
      hidden @2;
      # In the same order.
    }
  }

  struct ChangeConversation $tag("what") {
    id @0 :Id $json("conversation");
    union {
      pin @1 :Bool $member("yes") $json("pinned");
      # Pinned conversations stand before others.
      mute @2 :Int64 $member("until") $json("muted_until");
      # The end of the mute; 0 lifts it. The largest number is for ever.
      hide @3 :Bool $member("yes") $json("hidden");
      # A hidden conversation is shown again when something is written in it.
      markUnread @4 :UInt64 $member("seq") $json("unread_from");
      # Marks it as unread from this seq on, until the next `read`; 0 lifts the mark. No other user learns of it.
      notify @5 :Notify;
    }
  }

  struct HistoryRequest {
    conversation @0 :Id;
    from @1 :UInt64;
    # The lowest seq.
    to @2 :UInt64;
    # The highest seq; 0: the head.
    limit @3 :UInt32;
    # At most so many, up to 256.
    back @4 :Bool;
    # The last ones of these rather than the first ones.
    since @5 :Int64;
    # Only messages from this time on.
    until @6 :Int64 $form("end_time");
    # Only messages up to this time; 0: no limit.
    shared @7 :Bool $optional;
    # Also the messages that the room shares with members who joined later.
    with @8 :List(Text) $sparse $optional;
    # `people` adds the profiles of the users whom the page names. `data` adds their data.
    thread @9 :UInt64 $optional;
    # Only the replies in the thread of the message with this seq. A page has up to 64.
    pinned @10 :Bool $optional;
    # Only pinned messages.
  }

  struct SearchRequest $shape("PageBefore") {
    conversation @0 :Id;
    text @1 :Text $required;
    # The words.
    before @2 :UInt64;
    # Only messages with a lower seq; 0: from the head on.
    limit @3 :UInt32;
    # At most so many.
    with @4 :List(Text) $sparse $optional;
    # `people` adds the profiles of the users whom the page names. `data` adds their data.
    prefix @5 :Bool $optional;
    # The last word may be the beginning of one. The node needs --search-prefixes.
  }

  struct CreateRoom $shape("Entrance") {
    nonce @0 :UInt64 $form("own_counter");
    # The same nonce of the same device makes the same room, so the request may be repeated.
    title @1 :Text $required;
    members @2 :List(Text);
    # The names of the users to add. The creator is a member too, unless the room is managed.
    open @3 :Bool $json("");
    # The same as `access` = open.
    access @4 :Access $json("");
    live @5 :Bool;
    # Messages are not stored: members who are online get them, or are told how many they missed.
    managed @6 :Bool $optional;
    # For API keys: the room has no owner, and only backends invite. A room is also managed if the list of the key's
    # account is full.
    history @7 :HistoryAccess $optional;
    key @8 :Text $sparse $optional;
    # For API keys: the app's key of a managed room, up to 256 bytes. If a room has that key, nothing changes.
    data @9 :Text $sparse $optional $form("json");
    # For API keys: a JSON object of up to 2 KiB, which current members read.
    tags @10 :List(Text) $sparse $optional;
    # For API keys: up to 8 words of 32 bytes, by which members filter their lists.
    directory @11 :Text $sparse $optional;
    # For API keys: the directory in which the room is listed unless it is closed.
    unlessBlocked @12 :Bool $optional;
    # For API keys: the answer is `blocked` if one of the members, of whom there are up to 8, has blocked another.
    sealable @13 :Bool $optional;
    # For API keys: any member may seal the managed room.
  }

  struct ChangeRoom $tag("what") {
    room @0 :Id;
    union {
      title @1 :Text $member("text");
      announcement @2 :Text $member("text");
      # A text that all members see. An empty one removes it.
      access @3 :Access;
      quiet @4 :Bool;
      # Only admins may write.
      transfer @5 :Text $member("text") $json("owner") $form("name");
      # Offers the room to this member, who may claim it for 7 days. The owner's own name takes the offer back.
      dissolve @6 :Void;
      # Ends the room. It can be read, and nothing more.
      keep @7 :Retention;
      # How long messages are kept, if the deployment does not delete them sooner.
      claim @8 :Void;
      # Takes a room that was offered to the user, or has no owner. The former owner becomes an admin.
      inviters @9 :Role;
      # The lowest role that may invite.
      slow @10 :UInt32 $member("seconds");
      # Seconds between two messages of a member.
      newcomers @11 :UInt32 $member("seconds");
      # Seconds after joining in which a member may not write.
      history @12 :HistoryAccess;
      managed @13 :Void;
      # For API keys: the room has no owner any more. The key's own account leaves; another owner becomes an admin.
      data @14 :Text $member("text") $form("json");
      # For API keys: a merge patch (RFC 7396) for the room's data.
      tags @15 :List(Text);
      # For API keys: all tags of the room.
      directory @16 :Text $member("text");
      # For API keys: the directory in which the room is listed unless it is closed; empty: none.
      sealable @17 :Bool;
      # For API keys: any member may seal the managed room. A room that is sealed stays so.
      membersMentionAll @18 :Bool;
      # Every member may send with `mentionAll`, and not only admins.
    }
  }

  struct ChangeMembers $tag("what") $words("change") {
    room @0 :Id;
    members @1 :List(Text) $required;
    # Names of users.
    union {
      ban @2 :Void;
      # Bans them, whether they are members or not.
      unban @3 :Void;
      # Ends their ban.
      role @4 :Role;
      # Member or admin. `changeRoom` offers the room to another owner.
      mute @5 :Int64 $member("until") $json("muted_until");
      # The end of the mute; 0 lifts it.
      approve @6 :Void;
      # Lets in users who have asked.
      refuse @7 :Void;
      # Refuses users who have asked.
      data @8 :Text $form("json");
      # For API keys: a merge patch (RFC 7396) for the data of their memberships, up to 512 bytes.
    }
  }

  struct ChangeContact $tag("what") $shape("ContactChange") {
    # The answer names the direct chat of the two. The devices of each are pushed the new state.
    name @0 :Text $form("name");
    # The other user.
    union {
      request @1 :Text $member("text");
      # Asks to be contacts, with a greeting or without. If the other user has asked, they are contacts from now on.
      withdraw @2 :Void;
      # Takes the user's request back.
      accept @3 :Void;
      reject @4 :Void;
      # Both answer the request of the other user.
      remove @5 :Void;
      # They are contacts no more.
      block @6 :Void;
      # Nothing of the other user reaches the user in their chat. The other user is not told.
      unblock @7 :Void;
      remark @8 :Text $member("text");
      # A note of the user that nobody else sees; empty: none.
    }
  }

  struct ContactsRequest {
    after @0 :Id $json("page") $optional $form("page");
    # Where the page before ended; none: the first page.
    limit @1 :UInt32;
    # At most so many, up to 256.
    which @2 :Which;

    enum Which $json("ContactList") {
      # Which people are listed.
      contacts @0;
      asking @1;
      # Those whom the user has asked.
      asked @2;
      # Those who have asked the user.
      blocked @3;
    }
  }

  struct SetPresence $tag("what") $words("state") {
    union {
      active @0 :Void;
      # Somebody is at this device, as after its login.
      away @1 :Void;
      # Nobody is. A user is away when all devices that are online are.
      visibility @2 :Visibility;
      # It is durable when it is answered.
    }
  }

  struct PresenceRequest {
    names @0 :List(Text) $required;
    # Names of users.
    wish @1 :Wish;

    enum Wish $json("PresenceWish") {
      # What `askPresence` does.
      ask @0;
      # Answers with their presence.
      watch @1;
      # Also pushes its changes to this connection.
      unwatch @2;
      # Ends these pushes. The answer has no presences.
    }
  }

  struct ReadersRequest {
    conversation @0 :Id;
    seq @1 :UInt64 $required;
    after @2 :Id $json("page") $optional $form("page");
    # Where the page before ended; none: the first page.
    limit @3 :UInt32;
    # At most so many, up to 256.
  }

  struct MemberChange {
    room @0 :Id;
    members @1 :List(Text) $required;
    # Names of users.
  }

  struct MembersRequest {
    room @0 :Id;
    after @1 :Id $json("page") $optional $form("page");
    # Where the page before ended; none: the first page.
    limit @2 :UInt32;
    # At most so many, up to 256.
    which @3 :Which;
    with @4 :List(Text) $sparse $optional;
    # `people` adds the profiles of the users whom the page names. `data` adds all data.

    enum Which $json("MemberList") {
      # Which people of a room are listed.
      members @0;
      # Ordered by id.
      asking @1;
      banned @2;
      newest @3;
      # Members, those who came last first.
      invited @4;
    }
  }
}

struct ServerFrame $variant("body") $otherwise("unknown") {
  # What a node sends: exactly one answer or push.
  requestId @0 :UInt64 $member("request") $json("id") $optional;
  # The id of the request that it answers. A push has none.
  union {
    none @1 :Void $json("");
    message @2 :Message;
    # Push: a new message, event or change in a conversation. The client acknowledges it.
    sent @3 :Sent;
    done @4 :Void;
    # The request was carried out.
    error @5 :Error;
    # Any request may get it instead of its answer.
    welcome @6 :Welcome;
    session @7 :Session;
    conversations @8 :ConversationsPage;
    history @9 :HistoryPage;
    change @10 :Change;
    members @11 :MembersPage;
    conversation @12 :Conversation;
    # Also a push: a conversation is new in the list, was left, or was read or changed on another device.
    receipt @13 :Receipt;
    # Push: a member has received or read more.
    closing @14 :Error $byHand $member("why") $shape("Elsewhere");
    # Push: the node is about to close this connection, and says why.
    ping @15 :Void;
    # Push: the node asks for a `pong`.
    pong @16 :Void;
    # Answers the client's `ping`.
    versions @17 :VersionsPage;
    hidden @18 :Hidden;
    # Push: the user hid messages on some device.
    typing @19 :Typing;
    # Push: a member is writing.
    fileState @20 :FileState;
    filePiece @21 :FilePiece;
    contact @22 :Contact;
    # Push: the relation between the user and another user has changed.
    contacts @23 :ContactsPage;
    presence @24 :Presence;
    # Push: the presence of a contact, or of a user whom this connection watches. Users who were never named are
    # offline.
    presences @25 :Presences;
    presenceForgotten @26 :Void;
    # Push: the node has lost its state of presence. Everybody is offline until the node says otherwise, and this
    # connection is neither away nor watching until it asks again.
    readers @27 :ReadersPage;
    live @28 :Message $member("what");
    # Push: a message in a live room. It has no seq, and is not acknowledged.
    dropped @29 :Dropped;
    # Push: this device has missed messages of a live room.
    devices @30 :Devices;
    profile @31 :UserProfile;
    onlineTimes @32 :OnlineTimes;
    found @33 :Found;
    notices @34 :NoticesPage;
    proof @35 :Data $member("bytes");
    # Only a node that has the hash of the token can compute these bytes.
    accounts @36 :AccountsPage;
    rooms @37 :RoomsPage;
    privacy @38 :Privacy;
    invitation @39 :Invitation;
    # Also a push: the user was invited, or the invitation is over.
    invitations @40 :InvitationsPage;
    links @41 :Links;
    roomLog @42 :RoomLogPage;
    logged @43 :Message $member("what");
    # Push, to admins: a new entry in the log of a room. It is not acknowledged.
    deviceAdded @44 :Device $member("what");
    # Push: another device of the user logged in for the first time, now or while this one was away.
    reports @45 :Reports;
    grown @46 :UInt32 $member("held");
    # How many bytes of the text the room has. The next piece begins there.
    piece @47 :Piece;
    # Also a push: a message grows. It is not acknowledged.
    resolved @48 :Resolved;
    room @49 :RoomsPage.Room;
    user @50 :User;
    token @51 :Token;
    people @52 :People;
    imported @53 :Imported;
    exported @54 :Exported;
    batches @55 :Batches;
    keys @56 :Keys;
    keyLog @57 :KeyLog;
    reactions @58 :ReactionsPage;
    threads @59 :ThreadsPage;
    thread @60 :Thread;
    # Also a push: the user has read, followed or unfollowed a thread on some device.
    push @61 :PushState;
  }

  struct PushState {
    # How the user and this device are notified.
    apps @0 :List(App);
    quietHours @1 :QuietHours $sparse $optional;

    struct App $json("PushApp") {
      # A set of credentials that the operator has added.
      name @0 :Text;
      provider @1 :PushProvider;
      publicKey @2 :Text $sparse $optional;
      # The `applicationServerKey` of a Web Push subscription, in base64 for URLs.
      registered @3 :Bool;
      # This device has a token for it.
    }
  }

  struct ReactionsPage $shape("NextPage") {
    # Some of the users who have reacted to a message.
    conversation @0 :Id;
    seq @1 :UInt64;
    reactions @2 :List(Reactor);
    more @3 :Bool $json("");

    struct Reactor $json("Reactor") {
      # How one user has reacted.
      user @0 :Id $json("user_id");
      name @1 :Text $json("user");
      with @2 :List(Text);
    }
  }

  struct Thread {
    # A thread, as one user sees it.
    conversation @0 :Id;
    root @1 :UInt64;
    # The seq of the message that begins it.
    replies @2 :UInt32;
    last @3 :UInt64;
    # The seq of the last reply.
    read @4 :UInt64;
    # The user has read the replies up to this seq.
    unread @5 :UInt32;
    # How many stand behind it, counted up to 100. They add nothing to the unread messages of the conversation.
    following @6 :Bool;
  }

  struct ThreadsPage {
    # Some of the threads that the user follows in a conversation.
    threads @0 :List(Thread);
    next @1 :UInt64 $optional;
    # The `before` of the next request; none: that was all. There may be more though this page is empty.
  }

  struct Keys $json("KeysPage") {
    # The public keys of some users.
    users @0 :List(UserKeys);

    struct UserKeys $json("UserKeys") {
      # The public keys of one user.
      user @0 :Id $json("user_id");
      name @1 :Text;
      identity @2 :Data $form("base64");
      # Empty: the user has not set up keys.
      keys @3 :List(Data) $form("base64");
      # The public keys of the user's devices.
      packages @4 :List(Data) $form("base64");
      # Their key packages in the same order, if they were asked for.
    }
  }

  struct KeyLog {
    # Some commits of a conversation. Members of a room get those that were made during their stays.
    epoch @0 :UInt64;
    # The newest epoch; 0: the conversation is not sealed. A past member gets that of the page's last entry, or 0.
    head @1 :UInt64;
    # The seq of the last message.
    stale @2 :Bool;
    # Members or `disappearing` have changed since the last commit, so the next message needs another one.
    members @3 :List(Text);
    # The names of the current members. Past members get none, and neither do those of a room of more than 50.
    entries @4 :List(Entry);
    more @5 :Bool;
    # There may be more entries behind the last one.
    disappearing @6 :Bool $optional;
    # Messages of some member disappear, so commits have no history copies.

    struct Entry $json("KeyLogEntry") {
      # One commit.
      epoch @0 :UInt64;
      base @1 :UInt64;
      # The epoch before it.
      head @2 :UInt64;
      # The messages of its epoch come behind this seq.
      sender @3 :Id $json("sender_id");
      commit @4 :Data $form("base64");
      welcome @5 :Data $form("base64");
      copy @6 :Data $form("base64");
      # The history copy of the user who asks. Each of the three may be empty.
    }
  }

  struct Token $json("ShortToken") {
    # A short token. It works where the token of a device does.
    name @0 :Text;
    token @1 :Data;
    expires @2 :Int64;
  }

  struct People $json("PeoplePage") {
    # The profiles of some users.
    people @0 :List(UserProfile);
  }

  struct Imported {
    # How far the import of a conversation has come.
    conversation @0 :Id;
    next @1 :UInt64;
    # The `start` of the next batch.
    ended @2 :Bool;
  }

  struct Exported {
    # The settings of a conversation, and some of its current and past members.
    conversation @0 :Id;
    key @1 :Text $sparse $optional;
    direct @2 :Bool;
    dissolved @3 :Bool;
    head @4 :ConversationHead;
    members @5 :List(MemberState);
    next @6 :Id $optional;
    # Where the next page begins; none: that was all.
  }

  struct Batches $json("BatchesPage") {
    # Events of a feed, which are leased to the worker that asked.
    batches @0 :List(Batch);
    shards @1 :UInt64 $form("decimal");
    # The shards for which this answer holds, a bit for each. Other nodes have the events of the others.
    waitedMs @2 :UInt32;

    struct Batch $json("FeedBatch") {
      # Up to 100 events of one conversation or user, in their order.
      cursor @0 :Data;
      # Confirms the batch, or extends its lease.
      events @1 :Text $form("events");
      # In Cap'n Proto: a JSON array.
    }
  }

  struct Resolved {
    # What an app's id or key stands for.
    name @0 :Text $optional;
    room @1 :Id $optional;
  }

  struct User {
    # An account, as the backend that manages it sees it.
    name @0 :Text;
    id @1 :Text $sparse $optional;
    # The app's id of the user.
    profile @2 :Profile $member("shown") $flat;
    locked @3 :Bool;
    # A backend keeps the user out.
    repeated @4 :Bool $optional;
    # The account existed before.
    confined @5 :Bool $optional;
    directory @6 :Text $sparse $optional;
    data @7 :Text $sparse $optional $form("json");
  }

  struct Piece {
    # A part of a growing message.
    conversation @0 :Id;
    sender @1 :Id $json("sender_id");
    senderName @2 :Text $json("sender");
    counter @3 :UInt64 $form("decimal");
    # The stored message has the same sender and counter.
    offset @4 :UInt32;
    # How many bytes of UTF-8 stand before it.
    text @5 :Text;
    # Empty: the message still grows, and has `offset` bytes.
    replyTo @6 :UInt64 $optional;
    # The seq of the message that it answers.
    over @7 :Bool $optional;
    # It grows no more: it was stored, or its writer may not write any more.
    stoppable @8 :Bool $optional;
    # Readers may stop it.
    thread @9 :UInt64 $optional;
    # The seq of the message in whose thread it grows.
  }

  struct Privacy {
    # The privacy settings of a user.
    write @0 :Audience;
    # Who may begin a direct chat.
    add @1 :Audience;
    # Who may add the user to rooms. Others can only invite.
    mention @2 :Audience;
    # Whose mentions count and notify.
    receipts @3 :Bool;
    # Whether others see what the user read, and the user what they read.
    listed @4 :Bool $optional;
    # Others find the user in the public directory.
  }

  struct Invitation {
    # An invitation to a room, or what a link leads to.
    room @0 :Id;
    title @1 :Text;
    by @2 :Text;
    # The name of the user who invites.
    until @3 :Int64;
    # When it ends; 0: it is over.
    members @4 :UInt32;
    # How many members the room has.
  }

  struct InvitationsPage $shape("NextPage") {
    # Some of the user's invitations.
    invitations @0 :List(Invitation);
    more @1 :Bool $json("");
  }

  struct Links $json("LinkList") {
    # The links into a room.
    room @0 :Id;
    links @1 :List(Link) $member("all");

    struct Link $json("Link") {
      # Lets the holders of its code into a room, also into a closed one.
      id @0 :UInt64 $json("link") $form("short_id");
      by @1 :Text;
      # The name of the member who made it.
      created @2 :Int64;
      until @3 :Int64;
      # When it ends.
      uses @4 :UInt32;
      # How many uses are left.
      code @5 :Data $optional;
      # The secret. Only the answer to the request that made the link has it.
    }
  }

  struct RoomLogPage {
    # Some entries of the log of a room, newest first.
    room @0 :Id;
    records @1 :List(Data) $json("messages") $form("message");
    # Each is an event, whose seq counts the entries of the log. In Cap'n Proto each is a framed ServerFrame.
    next @2 :UInt64 $optional;
    # The `before` of the next request; none: that was all.
  }

  struct Reports $json("ReportList") {
    # The reports that the user made.
    reports @0 :List(Made) $member("all");
    # Oldest first.

    struct Made $json("Report") {
      # A report that the user made.
      time @0 :Int64;
      conversation @1 :Id $optional;
      seq @2 :UInt64;
      # 0: no message was reported.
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
    # How many sends may be unanswered on this connection. More are refused with `noCredit`.
    creditBytes @5 :UInt32;
    # How many bytes these may have.
    pingSeconds @6 :UInt32;
    # After so many seconds of silence the node sends a `ping`.
    nodes @8 :List(Text);
    # Where other nodes of the cluster listen for clients, best first: for when this one is gone.
    home @9 :Text;
    # Where the user of the `hello` is served on the shortest path; empty if that is here, or not known.
    features @7 :List(Text) $sparse;
    # The names of the features that the node offers.
    deployment @10 :Data $sparse;
    # Names the node or its cluster, whatever its addresses. Anybody can claim it: see `prove`.
  }

  struct Session {
    # A device is logged in.
    user @0 :Id $json("user_id");
    device @1 :UInt64 $form("short_id");
    token @2 :Data $optional;
    # The secret of the device. There is none if the login was by token.
    time @3 :Int64;
    # The node's clock.
    ticketKey @4 :Data $sparse $optional;
    # A secret that makes tickets for files.
    name @5 :Text $sparse $optional;
    # The name of the user. It comes with `token`.
  }

  struct AccountsPage {
    # Some accounts.
    accounts @0 :List(Account);
    next @1 :Id $optional;
    # Where the next page begins; none: that was all. There may be more though this page is empty.

    struct Account $json("Account") $shape("IdOfName") {
      # An account, as services see it.
      user @0 :Id $json("");
      name @1 :Text;
      service @2 :Bool;
      # It belongs to a program, not to a person.
      created @3 :Int64;
      lastSeen @4 :Int64;
      # When the last device left; 0: none ever did.
      locked @5 :Bool;
      # An operator or a backend lets nobody log in.
      id @6 :Text $sparse $optional;
      # The app's id of the user.
      confined @7 :Bool $optional;
      directory @8 :Text $sparse $optional;
    }
  }

  struct RoomsPage {
    # Some rooms.
    rooms @0 :List(Room);
    next @1 :Id $optional;
    # Where the next page begins; none: that was all. There may be more though this page is empty.

    struct Room $json("Room") {
      # A room, without its members.
      room @0 :Id $member("id");
      title @1 :Text;
      created @2 :Int64;
      access @3 :Access;
      live @4 :Bool;
      # Its messages are not stored.
      dissolved @5 :Bool;
      managed @6 :Bool $optional;
      # It has no owner: backends manage it.
      history @7 :HistoryAccess $optional;
      # Left out if it is `joined`.
      key @8 :Text $sparse $optional;
      # The app's key of the room. Only services get it.
      tags @9 :List(Text) $sparse $optional;
      directory @10 :Text $sparse $optional;
      data @11 :Text $sparse $optional $form("json");
      # Lists of rooms leave it out.
      sealed @12 :Bool $optional;
      # Its messages are encrypted end to end.
      sealable @13 :Bool $optional;
      # Any member may seal the managed room.
    }
  }

  struct Found {
    # Some results of a search.
    conversation @0 :Id;
    records @1 :List(Data) $json("messages") $form("message");
    # Messages as history shows them, newest first.
    next @2 :UInt64 $optional;
    # The `before` of the next request; none: that was all. There may be more though this page is empty.
    people @3 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if they were asked for.
  }

  struct NoticesPage {
    # Some notices of one feed.
    notices @0 :List(Notice);
    # Oldest first.

    struct Notice $json("Notice") {
      # A user was away when a message was written. It has what a push service needs.
      time @0 :Int64 $member("at.time");
      # The time of the message.
      user @1 :Id $member("at.user") $json("user_id");
      name @2 :Text $json("user");
      # The name of the user who was away.
      conversation @3 :Id $member("at.conversation");
      kind @4 :Conversation.Kind;
      title @5 :Text;
      # As in the user's list.
      sender @6 :Text;
      # The name of the sender.
      seq @7 :UInt64 $member("at.seq");
      unread @8 :UInt64;
      # The unread messages of the conversation at that time, with this one.
      mentions @9 :UInt32;
      # How many of them mention the user.
      mentioned @10 :Bool;
      # This message mentions the user.
    }
  }

  struct UserProfile $json("Profile") $shape("AvatarAddress") {
    # How a user is shown.
    user @0 :Id $json("user_id");
    name @1 :Text;
    profile @2 :Profile $member("shown") $flat;
    service @3 :Bool;
    # It is a program of the deployment, not a person.
    id @4 :Text $sparse $optional;
    # The app's id of the user. Only services get it.
    data @5 :Text $sparse $optional $form("json");
    # What backends have stored about the user.
  }

  struct OnlineTimes {
    # When a user was online.
    sessions @0 :List(Session);
    # Oldest first, whole, and apart for each device. The last 1,024 of a user are kept.
    days @1 :List(Day);
    # The days of UTC with some time online, oldest first, within the range that was asked for.

    struct Session $json("OnlineSession") $shape("SessionLength") {
      # One device was online from `start` to `end`.
      device @0 :UInt64 $form("short_id");
      start @1 :Int64;
      end @2 :Int64;
      online @3 :Bool;
      # It still lasts: the end is now.
    }

    struct Day $json("OnlineDay") {
      # A day of UTC.
      start @0 :Int64 $json("day") $form("day");
      seconds @1 :UInt32;
      # For how long at least one device was online.
    }
  }

  struct Device {
    # A device of the user.
    id @0 :UInt64 $json("device") $form("short_id");
    kind @1 :DeviceKind;
    label @2 :Text;
    # What the user calls it.
    created @3 :Int64;
    # 0: not known.
    lastUsed @4 :Int64;
    # Exact to some minutes.
    expires @5 :Int64;
    # When its token ends unless it is used before; 0: never.
    online @6 :Bool;
    current @7 :Bool;
    # It is the device that asks.
    address @8 :Text $sparse;
    # The IP address of its last login; empty: not known.
    hasKeys @9 :Bool $optional;
    # It has published keys for sealed conversations.
  }

  struct Devices $json("DeviceList") {
    # The user's devices.
    devices @0 :List(Device) $member("all");
    # The one that was used last comes first.
  }

  struct Sent {
    # A message or a change is durable.
    conversation @0 :Id;
    seq @1 :UInt64;
    # Its number in the conversation.
    time @2 :Int64;
    repeated @3 :Bool $optional;
    # It had been stored before, and this is the first answer. Over HTTP the header Idempotent-Replayed says so.
    expires @4 :Int64 $optional;
    # When the message disappears. A repeated answer lacks it; history has it.
  }

  struct Change {
    # A room was created or changed, or its members have changed.
    room @0 :Id;
    seq @1 :UInt64;
    # The number of the event in the room.
    pending @2 :Bool;
    # The change is durable, but some members learn of it a little later, or were invited and have to accept.
    asked @3 :Bool;
    # In the answer to `join`: an admin has to approve.
    repeated @4 :Bool $json("");
    # In the answer to `createRoom`: the room was there.
  }

  struct Conversation {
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
    # How many messages are unread.
    firstSeq @6 :UInt64;
    # The user sees messages from this seq on.
    lastSeq @7 :UInt64;
    # A user who has left sees messages up to this seq; 0: the user is a member.
    last @8 :Data $optional $form("message");
    # The last message. In Cap'n Proto it is a framed ServerFrame.
    mentions @9 :UInt32;
    # How many of the unread messages mention the user, as far as they were counted.
    active @10 :Int64;
    # When something last happened in it.
    pinned @11 :Bool;
    mutedUntil @12 :Int64 $form("end_of_mute");
    # 0: it is not muted.
    hidden @13 :Bool;
    trimmed @14 :Bool $optional;
    # In a push: what lies before `firstSeq` and has not come was deleted because of its age.
    next @15 :UInt64 $optional;
    # In a push: the seq with which this device goes on, unless it holds more already.
    tags @16 :List(Text) $sparse $optional;
    data @17 :Text $sparse $optional $form("json");
    # The data of the room, if it was asked for. Only current members get it.
    memberData @18 :Text $sparse $optional $form("json");
    # The same of the user's membership.
    sealed @19 :Bool $optional;
    # Its messages are encrypted end to end.
    unreadFrom @20 :UInt64 $optional;
    # The user has marked it as unread from this seq on.
    notify @21 :Notify $optional;

    enum Kind {
      # What a conversation is.
      direct @0;
      room @1;
      live @2;
      # A room whose messages are not stored.
    }
  }

  struct ConversationsPage $shape("NextPage") {
    # Some of the user's conversations.
    conversations @0 :List(Conversation);
    more @1 :Bool $json("");
    total @2 :UInt32;
    # How many conversations this list has on all pages.
    unread @3 :UInt64;
    # The unread messages of all conversations that are shown and not muted.
    mutedUnread @4 :UInt64;
    # The unread messages of all conversations that are shown and muted.
    mentions @5 :UInt32;
    # The mentions in all conversations that are shown. They are counted only when those are asked for.
    people @6 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if they were asked for.
    badge @7 :UInt32 $optional;
    # The number that notifications put on the app's icon. It is counted while the user has a push token.
  }

  struct HistoryPage {
    # Some messages of a conversation, oldest first.
    conversation @0 :Id;
    head @1 :UInt64;
    # The seq of the last message of the conversation.
    records @2 :List(Data) $json("messages") $form("message");
    # Each as it was pushed, or with its changes. In Cap'n Proto each is a framed ServerFrame.
    more @3 :Bool;
    # There are more behind the last one, or before the first one if the request went back.
    first @4 :UInt64;
    # Messages before this seq were deleted because of their age; 0: none were.
    people @5 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if they were asked for.
  }

  struct Member $shape("OwnerOfRole") {
    # A member of a room, or a user who asks to be let in, is invited or is banned.
    user @0 :Id $json("user_id");
    name @1 :Text;
    owner @2 :Bool $json("");
    delivered @3 :UInt64;
    # The seq up to which the member has received messages.
    read @4 :UInt64;
    # The seq up to which the member has read.
    role @5 :Role;
    mutedUntil @6 :Int64 $form("end_of_mute");
    # Only admins and the member get it; 0: not muted.
    since @7 :Int64 $optional;
    # For admins: when the user came, asked, or was banned or invited.
    until @8 :Int64 $optional;
    # The end of a ban or an invitation. A ban for ever has none.
    reason @9 :Text $sparse $optional;
    # The reason of a ban.
    data @10 :Text $sparse $optional $form("json");
    # The data of the membership, if it was asked for.
  }

  struct MembersPage $shape("NextPage") {
    # Some members of a room, and its settings.
    members @0 :List(Member);
    total @1 :UInt32;
    # How many people this list has on all pages.
    more @2 :Bool $json("");
    access @3 :Access;
    quiet @4 :Bool;
    # Only admins may write.
    announcement @5 :Text $sparse;
    keep @6 :Retention $sparse;
    # The setting of the room. The deployment may delete messages sooner.
    creator @7 :Text $sparse;
    offeredTo @8 :Text $sparse;
    # The member who may claim the room; empty: there is no offer.
    inviters @9 :Role;
    # The lowest role that may invite.
    slow @10 :UInt32;
    # Seconds between two messages of a member.
    newcomers @11 :UInt32;
    # Seconds after joining in which a member may not write.
    history @12 :HistoryAccess $optional;
    # Left out if it is `joined`.
    managed @13 :Bool $optional;
    # The room has no owner: backends manage it.
    people @14 :List(UserProfile) $sparse $optional;
    # The profiles of the users whom this page names, if they were asked for.
    sealed @15 :Bool $optional;
    # Its messages are encrypted end to end.
    sealable @16 :Bool $optional;
    # Any member may seal the managed room.
    membersMentionAll @17 :Bool $optional;
    # Every member may send with `mentionAll`.
    disappearing @18 :UInt32 $optional;
    # Seconds after which new messages of the user who asks disappear.
  }

  struct Receipt {
    # How far a member has come in a conversation.
    conversation @0 :Id;
    user @1 :Id $json("user_id");
    delivered @2 :UInt64;
    # The member has received all messages up to this seq.
    read @3 :UInt64;
    # The member has read all messages up to this seq.
  }

  struct ReadersPage $shape("NextPage") {
    # Who has received and read a message, apart from its sender.
    conversation @0 :Id;
    seq @1 :UInt64;
    members @2 :UInt32;
    # How many members can see the message.
    delivered @3 :UInt32;
    # How many of them have received it.
    read @4 :UInt32;
    # How many of them have read it.
    readers @5 :List(Person) $form("names");
    # Some of those who have read it.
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
    # The message as it was sent, then its edits, oldest first. In Cap'n Proto each is a framed ServerFrame.
  }

  struct Hidden {
    # Messages that the user has hidden.
    conversation @0 :Id;
    seqs @1 :List(UInt64);
  }

  struct Typing {
    # A member is writing.
    conversation @0 :Id;
    user @1 :Id $json("user_id");
  }

  struct Dropped {
    # Messages of a live room that a device has missed.
    conversation @0 :Id;
    count @1 :UInt64;
    # How many lie between the one shown last and the next.
  }

  struct FileState {
    # How far an upload has come.
    held @0 :UInt64;
    # So many bytes from the first on need not be sent again. The upload goes on there.
    stored @1 :Bool;
    # The whole file is durable, and messages may name it.
  }

  struct FilePiece {
    # A piece of a download.
    size @0 :UInt64;
    # The bytes of the whole file.
    offset @1 :UInt64;
    data @2 :Data;
    # Up to the end of the 64 KiB in which `offset` lies.
    file @3 :Content.File $member("about") $with("about.hash") $json("");
    # If the request was about it.
  }

  struct Contact {
    # The relation between the user and another user.
    user @0 :Id $json("user_id");
    name @1 :Text;
    state @2 :State;
    since @3 :Int64;
    # When the state began.
    greeting @4 :Text;
    # The text of the contact request.
    remark @5 :Text;
    # The user's own note.
    blocked @6 :Bool;
    # The user has blocked the other user.

    enum State {
      # Whether two users are contacts.
      none @0;
      asking @1;
      # The user has asked.
      asked @2;
      # The user was asked.
      contact @3;
    }
  }

  struct ContactsPage $shape("NextPage") {
    # Some contacts, contact requests or blocked users.
    contacts @0 :List(Contact);
    more @1 :Bool $json("");
    total @2 :UInt32;
    # How many people this list has on all pages.
  }

  struct Presence {
    # The presence of a user, as far as it may be seen.
    user @0 :Id $json("user_id");
    name @1 :Text;
    state @2 :State;
    lastSeen @3 :Int64;
    # When a user who is offline left; 0: not known, or not to be seen.

    enum State {
      # Whether a user is there.
      offline @0;
      away @1;
      online @2;
    }
  }

  struct Presences $json("PresenceList") {
    # The presence of some users.
    presences @0 :List(Presence) $member("found");
    # In the order in which they were asked for.
    visibility @1 :Visibility;
    # Who may see the user who asks.
  }
}

# -- For schema/generator: how fields pair with the members of plain C++ structs ---------------------------------------
#
# A field pairs with the member of its name in snake_case. Pointers are allocated in the order of declaration, so moving
# a field changes the bytes. A union without $tag or $variant is written as its last member that is not empty.

annotation header(file) :Text;
# Declares the types that $as and $otherwise name.
annotation member(field, enumerant) :Text;
# The member has another name, such as "at.time". An empty name leaves the field out. In a $variant, it names the member
# of the alternative that holds the value.
annotation sparse(field) :Void;
# An empty value gets no pointer.
annotation with(field) :Text;
# The field is written only if this member is not empty.
annotation lenient(field) :Void;
# Elements of the list that are not valid are left out.
annotation tag(struct) :Text;
# This member is an enum that says which field of the union is set.
annotation variant(struct, union) :Text;
# This member is a std::variant, whose alternatives are the fields of the union in their order. An empty name stands
# for the whole value.
annotation as(field, group) :Text;
# The type of the alternative, where the order differs.
annotation otherwise(struct, union) :Text;
# The alternative for a field of the union that is not known. Without it, the struct is not valid then.
annotation rule(struct) :Text;
# This function runs after decoding. It may change the struct, and returns whether the struct is valid.
annotation byHand(struct, field) :Void;
# Of a struct: get_fields and put_fields are written by hand. Of a field: get_NAME and put_NAME are.

# -- For schema/generator: how fields look in JSON ---------------------------------------------------------------------
#
# A field has its name in snake_case. Ids and Data are hexadecimal, enums are words, and an Int64 is a time. Of a union
# with a $tag exactly one field is given.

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
# Further fields, which this shape of json.capnp describes. write_SHAPE and read_SHAPE are written by hand, and take the
# place of the union.
annotation words(struct) :Text;
# The fields of the union that have no value are words of this one field.
annotation answer(field) :Text;
# The members of ServerFrame that answer this request.
