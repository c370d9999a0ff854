// Generated from openapi.json by `npm run generate`. Do not edit.

/** A message for a user who was away. */
export type AbsenceData = {
  /** The name of the user. */
  user: string;
  /** With `people`: the users whom the event is about. */
  people?: Profile[];
  conversation: Id;
  kind: ConversationKind;
  /** As in the user's list. */
  title?: string;
  /** The name of the sender. */
  sender: string;
  /** The seq of the message. */
  seq: number;
  time: Time;
  /** The unread messages of the conversation at that time, with this one. */
  unread: number;
  /** How many of them mention the user. */
  mentions: number;
  /** This message mentions the user. */
  mentioned: boolean;
  /** The kinds of the user's devices. */
  device_kinds: DeviceKind[];
};

/**
 * How users enter a room.
 * - `closed`: By invitation only.
 * - `open`: By themselves.
 * - `by_request`: They ask, and an admin approves.
 */
export type Access = "closed" | "open" | "by_request";

/** An account, as services see it. */
export type Account = {
  name: string;
  /** It belongs to a program, not to a person. */
  service: boolean;
  created: Time;
  /** When the last device left; 0: none ever did. */
  last_seen: Time;
  /** An operator or a backend lets nobody log in. */
  locked: boolean;
  /** The app's id of the user. */
  id?: string;
  confined?: boolean;
  directory?: string;
};

/** Some accounts. */
export type AccountsPage = {
  accounts: Account[];
  /** Where the next page begins; none: that was all. There may be more though this page is empty. */
  next?: Id;
};

/** Lists all accounts, ordered by id. */
export type AccountsRequest = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

/** Acknowledges pushed messages. */
export type AckRequest = {
  /** This device holds everything up to these places. */
  cursors?: CursorInput[];
};

/** For API keys, after a `quiet_login`: the requests that follow are those of the named user. */
export type ActForRequest = {
  name?: string;
};

/**
 * How a message notifies the devices of those who have not read it.
 * - `none`: It notifies nobody.
 * - `ring`: A call: it notifies at once, even if it is read, and expires after 45 seconds.
 */
export type Alert = "normal" | "none" | "ring";

/** The app's own JSON object. */
export type AppData = Record<string, unknown>;

/** Asks for the presence of users, and watches it. */
export type AskPresenceRequest = {
  /** Names of users. */
  names: string[];
  wish?: PresenceWish;
};

/** Who may do something to a user. */
export type Audience = "everybody" | "contacts" | "nobody";

/** Bytes in base64. */
export type Base64 = string;

/** Events of a feed, which are leased to the worker that asked. */
export type BatchesPage = {
  batches: FeedBatch[];
  /** The shards for which this answer holds, a bit for each. Other nodes have the events of the others. */
  shards: Counter;
  waited_ms: number;
};

/** A block, which the other user is not told of. */
export type BlockData = {
  /** The name of the user. */
  user: string;
  /** With `people`: the users whom the event is about. */
  people?: Profile[];
  /** The name of the user who is blocked, or was. */
  other: string;
};

/** Lists whom a user has blocked, ordered by id. */
export type BlocksRequest = {
  name: string;
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

/**
 * Writes to everybody who has an account, each in the direct chat with the service. The content is a text, a location
 * or a custom body, without a reply or mentions.
 */
export type BroadcastRequest = {
  /** As in `send`, among the broadcasts of a device. */
  counter?: CounterInput;
  /** As in `send`. */
  previous?: CounterInput;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: FileInput;
  location?: LocationInput;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: TimeInput;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
};

/** Bytes in hexadecimal digits. */
export type Bytes = string;

/** A room was created or changed, or its members have changed. */
export type Change = {
  room: Id;
  /** The number of the event in the room. */
  seq: number;
  /** The change is durable, but some members learn of it a little later, or were invited and have to accept. */
  pending: boolean;
  /** In the answer to `join`: an admin has to approve. */
  asked: boolean;
};

/**
 * Asks for a contact, accepts, removes or blocks one. The answer names the direct chat of the two. The devices of each
 * are pushed the new state.
 */
export type ChangeContactRequest = {
  /** The other user. */
  name?: string;
  change: ContactChange;
  /** The greeting of a request, or the remark. */
  text?: string;
};

/**
 * Pins, mutes or hides a conversation, or marks it as unread. It does exactly one of these, and the user's other
 * devices are told.
 */
export type ChangeConversationRequest = {
  conversation: ConversationInput;
  /** Pinned conversations stand before others. */
  pinned?: boolean;
  /** The end of the mute; 0 lifts it. The largest number is for ever. */
  muted_until?: TimeInput;
  /** A hidden conversation is shown again when something is written in it. */
  hidden?: boolean;
  /** Marks it as unread from this seq on, until the next `read`; 0 lifts the mark. No other user learns of it. */
  unread_from?: number;
  notify?: Notify;
};

/** Bans, unbans, appoints, mutes, lets in or refuses users. It does exactly one of these. */
export type ChangeMembersRequest = {
  room: Id;
  /** Names of users. */
  members: string[];
  /**
   * `ban`: Bans them, whether they are members or not. `unban`: Ends their ban. `approve`: Lets in users who have
   * asked. `refuse`: Refuses users who have asked.
   */
  change?: "ban" | "unban" | "approve" | "refuse";
  /** Member or admin. `change_room` offers the room to another owner. */
  role?: Role;
  /** The end of the mute; 0 lifts it. */
  muted_until?: TimeInput;
  /** For API keys: a merge patch (RFC 7396) for the data of their memberships, up to 512 bytes. */
  data?: AppData;
};

/** Changes the password, and logs all other devices out. */
export type ChangePasswordRequest = {
  /** The password until now. */
  old: string;
  /** 8 to 256 bytes. */
  new: string;
};

/** Changes exactly one setting of a room. An event tells the members. */
export type ChangeRoomRequest = {
  room: Id;
  title?: string;
  /** A text that all members see. An empty one removes it. */
  announcement?: string;
  access?: Access;
  /** Only admins may write. */
  quiet?: boolean;
  /** Offers the room to this member, who may claim it for 7 days. The owner's own name takes the offer back. */
  owner?: string;
  /** Ends the room. It can be read, and nothing more. */
  dissolve?: true;
  /** How long messages are kept, if the deployment does not delete them sooner. */
  keep?: RetentionInput;
  /** Takes a room that was offered to the user, or has no owner. The former owner becomes an admin. */
  claim?: true;
  /** The lowest role that may invite. */
  inviters?: Role;
  /** Seconds between two messages of a member. */
  slow?: number;
  /** Seconds after joining in which a member may not write. */
  newcomers?: number;
  history?: HistoryAccess;
  /** For API keys: the room has no owner any more. The key's own account leaves; another owner becomes an admin. */
  managed?: true;
  /** For API keys: a merge patch (RFC 7396) for the room's data. */
  data?: AppData;
  /** For API keys: all tags of the room. */
  tags?: string[];
  /** For API keys: the directory in which the room is listed unless it is closed; empty: none. */
  directory?: string;
  /** For API keys: any member may seal the managed room. A room that is sealed stays so. */
  sealable?: boolean;
  /** Every member may send with `mention_all`, and not only admins. */
  members_mention_all?: boolean;
};

/**
 * Marks replies of a thread as read, or follows or unfollows it. It does exactly one of these, and the user's devices
 * are told.
 */
export type ChangeThreadRequest = {
  conversation: ConversationInput;
  /** The seq of the message that begins the thread. */
  root: number;
  /** The user has read the replies up to this seq. */
  read?: number;
  /** Whether `threads` lists it. After false, no reply or mention makes the user follow it again. */
  following?: boolean;
};

/** Lists all direct chats, ordered by id. They have no titles. */
export type ChatsRequest = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

/** What a client sends: a request id and exactly one request. */
export type ClientFrame = {
  /** Any number but 0, which the answer repeats. `ack` and `pong` need none. */
  id?: number;
  /** Begins the connection. */
  hello?: HelloRequest;
  /** Creates an account. */
  register?: RegisterRequest;
  /** Logs a device in, or creates a new one. */
  login?: LoginRequest;
  /** Removes this device. Then the connection ends. */
  logout?: LogoutRequest;
  /** Changes the password, and logs all other devices out. */
  change_password?: ChangePasswordRequest;
  /** Creates an account without a password, and a token for it. */
  import_account?: ImportAccountRequest;
  /** Sends a message. */
  send?: SendRequest;
  /** Acknowledges pushed messages. */
  ack?: AckRequest;
  /** Marks all messages up to this one as read. */
  read?: ReadRequest;
  /** Lists the user's conversations. */
  conversations?: ConversationsRequest;
  /** Reads messages by number or time, oldest first. */
  history?: HistoryRequest;
  /** Creates a room. */
  create_room?: CreateRoomRequest;
  /** Adds members to a room, or invites those who do not let the user add them. */
  invite?: InviteRequest;
  /** Removes members from a room. */
  kick?: KickRequest;
  /** Enters a room, accepts an invitation, or asks to be let in. */
  join?: JoinRequest;
  /** Leaves a room, or declines an invitation. */
  leave?: LeaveRequest;
  /** Lists the members of a room, and shows its settings. */
  members?: MembersRequest;
  /** Asks for a sign of life. */
  ping?: PingRequest;
  /** Answers the node's `ping`. */
  pong?: PongRequest;
  /** Edits or recalls a message, or reacts to it. */
  revise?: ReviseRequest;
  /** Shows what a message said before it was edited. */
  versions?: VersionsRequest;
  /** Hides messages from this user, on all devices. */
  hide?: HideRequest;
  /** Shows others that the user is writing. It is stored nowhere, and dropped under load. */
  typing?: TypingRequest;
  /** Changes exactly one setting of a room. An event tells the members. */
  change_room?: ChangeRoomRequest;
  /** Bans, unbans, appoints, mutes, lets in or refuses users. It does exactly one of these. */
  change_members?: ChangeMembersRequest;
  /** Uploads a piece of a file. */
  put_file?: PutFileRequest;
  /** Downloads a piece of the file of a message or an edit that the user can see. */
  get_file?: GetFileRequest;
  /** Makes the file of a message the user's own, so that the user may send it elsewhere. */
  keep_file?: KeepFileRequest;
  /** Asks for a contact, accepts, removes or blocks one. */
  change_contact?: ChangeContactRequest;
  /** Lists contacts, contact requests or blocked users, ordered by id. */
  contacts?: ContactsRequest;
  /** Sets either the state of this device, or who may see the user's presence. */
  set_presence?: SetPresenceRequest;
  /** Asks for the presence of users, and watches it. */
  ask_presence?: AskPresenceRequest;
  /**
   * Pins, mutes or hides a conversation, or marks it as unread. It does exactly one of these, and the user's other
   * devices are told.
   */
  change_conversation?: ChangeConversationRequest;
  /** Lists who has read a message, ordered by id. */
  readers?: ReadersRequest;
  /** Lists the user's devices. */
  devices?: DevicesRequest;
  /** Logs devices out for good: their tokens end, and their connections are closed. */
  revoke?: RevokeRequest;
  /** Sets the user's display name and picture. */
  set_profile?: SetProfileRequest;
  /** Reads the profile of the named user, or without a name the user's own. */
  profile?: ProfileRequest;
  /** Shows when a user was online. */
  online_times?: OnlineTimesRequest;
  /** Finds the messages of a conversation that have all of the words, newest first. */
  search?: SearchRequest;
  /** Writes to everybody who has an account, each in the direct chat with the service. */
  broadcast?: BroadcastRequest;
  /**
   * Lists who was away when something was written for them, oldest first. A notice comes again until it is confirmed.
   */
  notices?: NoticesRequest;
  /** Confirms notices. */
  confirm_notices?: ConfirmNoticesRequest;
  /** Asks the node to show that it knows a device's token, before the client sends the token there. */
  prove?: ProveRequest;
  /**
   * Logs in for requests only, over any number of connections: the device is not shown online and gets no pushes.
   * Another one may follow; from then on requests are those of that user. What is sent then is named by its `counter`:
   * any number, which need not rise and holds for a day at least.
   */
  quiet_login?: QuietLoginRequest;
  /** For API keys, after a `quiet_login`: the requests that follow are those of the named user. */
  act_for?: ActForRequest;
  /** Lists all accounts, ordered by id. */
  accounts?: AccountsRequest;
  /** Lists all rooms, ordered by id. */
  rooms?: RoomsRequest;
  /**
   * Closes the named account, or without a name the user's own. Nobody logs in any more, and the user leaves all rooms.
   */
  close_account?: CloseAccountRequest;
  /** Downloads a piece of the file that a user's profile names. */
  get_avatar?: GetAvatarRequest;
  /** Changes exactly one of the user's privacy settings. */
  set_privacy?: SetPrivacyRequest;
  /** Shows the user's privacy settings. */
  privacy?: PrivacyRequest;
  /** Bans users for a time and with a reason, and recalls what they wrote. They need not be members. */
  expel?: ExpelRequest;
  /** Joins a room by a link. */
  enter?: EnterRequest;
  /** Makes, revokes or lists links into a room. Admins see all links, and other members their own. */
  links?: LinksRequest;
  /** For admins: shows what was done to people in a room, newest first. */
  room_log?: RoomLogRequest;
  /** Lists the user's invitations, ordered by the ids of the rooms. */
  invitations?: InvitationsRequest;
  /** Asks moderators to look at messages, a room or a user. */
  report?: ReportRequest;
  /** Lists the reports that the user made. */
  reports?: ReportsRequest;
  /** Writes a text in pieces while members read along. Only the finished message is stored. */
  grow?: GrowRequest;
  /** Asks for the text so far of a growing message, for a reader that lacks a part. */
  growing?: GrowingRequest;
  /**
   * Gives the name for `id:` and an app's id of a user, or the room for `key:` and an app's key. Neither need exist.
   * Any API key may ask.
   */
  resolve?: ResolveRequest;
  /** Shows a room to its members and to backends. */
  get_room?: GetRoomRequest;
  /** Creates an account without a password or a device, if there is none, and changes it. */
  put_user?: PutUserRequest;
  /** Makes a short token for a user, and the account if there is none. The node does not store the token. */
  issue_token?: IssueTokenRequest;
  /** Reads the profiles of several users. Unknown names are left out. */
  people?: PeopleRequest;
  /** Finds users in a directory by the beginnings of the words of their display names. */
  find_people?: FindPeopleRequest;
  /** Finds rooms in a directory by the beginnings of the words of their titles. */
  find_rooms?: FindRoomsRequest;
  /** Lists whom a user has blocked, ordered by id. */
  blocks?: BlocksRequest;
  /** Stops a growing message whose writer allows that. The text so far is stored as interrupted. */
  stop_growing?: StopGrowingRequest;
  /**
   * Brings a part of a conversation from another system. Until its last batch the conversation takes no other request.
   */
  import_batch?: ImportBatchRequest;
  /** Shows the settings and the current and past members of a conversation, as `import_batch` takes them. */
  export_page?: ExportPageRequest;
  /** Lists all direct chats, ordered by id. They have no titles. */
  chats?: ChatsRequest;
  /** Leases events of a feed from the node that leads a shard. */
  pull?: PullRequest;
  /** Confirms a batch of a feed, or extends its lease. If the lease is over, the answer is `conflict`. */
  settle?: SettleRequest;
  /** Publishes the user's identity key and this device's key package. */
  set_keys?: SetKeysRequest;
  /** Reads the public keys of users. Unknown names are left out. */
  keys?: KeysRequest;
  /** Begins a new epoch of a sealed conversation. The first commit seals it. */
  commit?: CommitRequest;
  /** Reads the commits of a conversation, oldest first. */
  key_log?: KeyLogRequest;
  /** Pins a message of a room for all members, or unpins it. An event tells them. */
  pin?: PinRequest;
  /** Sets after how long new messages disappear: all in a room, or the user's own in a direct chat. */
  set_disappearing?: SetDisappearingRequest;
  /** Lists who has reacted to a message and how, ordered by id. */
  reactions?: ReactionsRequest;
  /** Lists the threads of a conversation that the user follows, newest root first. */
  threads?: ThreadsRequest;
  /**
   * Marks replies of a thread as read, or follows or unfollows it. It does exactly one of these, and the user's devices
   * are told.
   */
  change_thread?: ChangeThreadRequest;
  /**
   * Gives the node the push token of this device. A client calls it at each start. Without an `app` it removes the
   * device's tokens.
   */
  set_push?: SetPushRequest;
  /** Shows the push apps, which of them this device has a token for, and the user's quiet hours. */
  push?: PushRequest;
  /** Sets when the user's notifications make no sound. */
  set_quiet_hours?: SetQuietHoursRequest;
};

/** The id that the sender gave a message. */
export type ClientId = {
  device: ShortId;
  counter: Counter;
};

/**
 * Closes the named account, or without a name the user's own. Nobody logs in any more, and the user leaves all rooms.
 */
export type CloseAccountRequest = {
  name?: string;
};

/** Push: the node is about to close this connection, and says why. */
export type Closing = {
  code: ErrorCode;
  /** The cause, for people. */
  text: string;
  /** Whether the same request, with the same client message id, may succeed later. */
  retryable: boolean;
  /** With `conflict`, to the writer of a growing message: a reader has stopped it. */
  stopped?: boolean;
  /** If the request may be repeated: after so many milliseconds. */
  retry_after_ms?: number;
  /** Where other nodes listen for clients, best first. Go there at once. */
  elsewhere: string[];
};

/** Begins a new epoch of a sealed conversation. The first commit seals it. */
export type CommitRequest = {
  base?: number;
  /** `epoch` and `head` of the key log on which it builds. Both are 0 if there is no such direct chat yet. */
  head?: number;
  /** An MLS commit. A new group that has a Welcome needs none. */
  commit?: Base64;
  /** An MLS Welcome, if devices are added. With the commit it has up to 116 KiB. */
  welcome?: Base64;
  copies?: HistoryCopyInput[];
  /** As the key log says. Then the commit has no copies. */
  disappearing?: boolean;
  /** A conversation. The first message to @bob creates the direct chat. */
  to: ConversationInput;
};

/** Confirms notices. */
export type ConfirmNoticesRequest = {
  /** All of one feed. */
  notices?: NoticePlaceInput[];
};

/** The relation between the user and another user. */
export type Contact = {
  user_id: Id;
  name: string;
  state: ContactState;
  /** When the state began. */
  since: Time;
  /** The text of the contact request. */
  greeting: string;
  /** The user's own note. */
  remark: string;
  /** The user has blocked the other user. */
  blocked: boolean;
};

/** Two users have become contacts. */
export type ContactAcceptedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "contact.accepted";
  data: ContactData;
};

/**
 * What the user does about another user.
 * - `request`: Asks to be contacts. If the other user has asked, they are contacts from now on.
 * - `withdraw`: Takes the user's request back.
 * - `block`: Nothing of the other user reaches the user in their chat. The other user is not told.
 * - `remark`: Sets a note that nobody else sees.
 */
export type ContactChange =
  | "request" | "withdraw" | "accept" | "reject" | "remove" | "block" | "unblock" | "remark";

/** Two users who are contacts now. */
export type ContactData = {
  /** The user who has accepted. */
  user: string;
  /** The user who had asked. */
  contact: string;
  /** With `people`: both users. */
  people?: Profile[];
};

/**
 * Which people are listed.
 * - `asking`: Those whom the user has asked.
 * - `asked`: Those who have asked the user.
 */
export type ContactList =
  | "contacts" | "asking" | "asked" | "blocked";

/**
 * Whether two users are contacts.
 * - `asking`: The user has asked.
 * - `asked`: The user was asked.
 */
export type ContactState =
  | "none" | "asking" | "asked" | "contact";

/** Some contacts, contact requests or blocked users. */
export type ContactsPage = {
  contacts: Contact[];
  /** How many people this list has on all pages. */
  total: number;
  /** The `page` of the next request; none: that was all. */
  next?: string;
};

/** Lists contacts, contact requests or blocked users, ordered by id. */
export type ContactsRequest = {
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
  which?: ContactList;
};

/** What a person or a bot wrote. */
export type ContentMessage = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  type: "message";
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: File;
  location?: Location;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  sealed?: Sealed;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: File[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: Time;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
  /** In history: the seq of the last edit. */
  edited?: number;
  /** In history: how many members react in each way. */
  reactions?: Record<string, number>;
  /** In history: the seq of the latest reaction of each kind, by which an admin recalls it. */
  reaction_records?: Record<string, number>;
  /** In history: how many replies its thread has. */
  replies?: number;
  /** In history: the seq of the last one. */
  last_reply?: number;
};

/** A conversation in the user's list. */
export type Conversation = {
  conversation: Id;
  kind: ConversationKind;
  /** The title of a room, or the name of the other user. */
  title: string;
  /** The seq of the last message. */
  head: number;
  /** The seq up to which the user has read. */
  read: number;
  /** How many messages are unread. */
  unread: number;
  /** The user sees messages from this seq on. */
  first_seq: number;
  /** A user who has left sees messages up to this seq; 0: the user is a member. */
  last_seq: number;
  /** The last message. In Cap'n Proto it is a framed ServerFrame. */
  last?: Message;
  /** How many of the unread messages mention the user, as far as they were counted. */
  mentions: number;
  /** When something last happened in it. */
  active: Time;
  pinned: boolean;
  /** 0: it is not muted. */
  muted_until: TimeOrForever;
  hidden: boolean;
  /** In a push: what lies before `first_seq` and has not come was deleted because of its age. */
  trimmed?: boolean;
  /** In a push: the seq with which this device goes on, unless it holds more already. */
  next?: number;
  tags?: string[];
  /** The data of the room, if it was asked for. Only current members get it. */
  data?: AppData;
  /** The same of the user's membership. */
  member_data?: AppData;
  /** Its messages are encrypted end to end. */
  sealed?: boolean;
  /** The user has marked it as unread from this seq on. */
  unread_from?: number;
  notify?: Notify;
};

/** The settings with which a conversation is imported or exported. A direct chat has only `time`. */
export type ConversationHead = {
  /** When it was created. No message is older. */
  time: Time;
  title?: string;
  announcement?: string;
  access?: Access;
  live?: boolean;
  /** Current members may read everything from this seq on. */
  shared_from?: number;
  keep?: Retention;
  tags?: string[];
  data?: AppData;
  directory?: string;
  members_mention_all?: boolean;
  /** Seconds after which new messages disappear. */
  disappearing?: number;
};

/** The settings with which a conversation is imported or exported. A direct chat has only `time`. */
export type ConversationHeadInput = {
  /** When it was created. No message is older. */
  time: TimeInput;
  title?: string;
  announcement?: string;
  access?: Access;
  live?: boolean;
  /** Current members may read everything from this seq on. */
  shared_from?: number;
  keep?: RetentionInput;
  tags?: string[];
  data?: AppData;
  directory?: string;
  members_mention_all?: boolean;
  /** Seconds after which new messages disappear. */
  disappearing?: number;
};

/** The id of a conversation, or @bob for the direct chat with bob. */
export type ConversationInput = string;

/**
 * What a conversation is.
 * - `live`: A room whose messages are not stored.
 */
export type ConversationKind = "direct" | "room" | "live";

/**
 * Which conversations are listed, and in which order.
 * - `all`: Ordered by id.
 * - `shown`: Pinned ones first, then by the time of the last activity.
 * - `hidden`: In the same order.
 */
export type ConversationList = "all" | "shown" | "hidden";

/** Some of the user's conversations. */
export type ConversationsPage = {
  conversations: Conversation[];
  /** How many conversations this list has on all pages. */
  total: number;
  /** The unread messages of all conversations that are shown and not muted. */
  unread: number;
  /** The unread messages of all conversations that are shown and muted. */
  muted_unread: number;
  /** The mentions in all conversations that are shown. They are counted only when those are asked for. */
  mentions: number;
  /** The profiles of the users whom this page names, if they were asked for. */
  people?: Profile[];
  /** The number that notifications put on the app's icon. It is counted while the user has a push token. */
  badge?: number;
  /** The `page` of the next request; none: that was all. */
  next?: string;
};

/** Lists the user's conversations. */
export type ConversationsRequest = {
  /** At most so many, up to 256. */
  limit?: number;
  /** `people` adds the profiles of the users whom the page names. `data` adds all data. */
  with?: string[];
  /** Only rooms with this tag. The totals follow the filters. */
  tag?: string;
  /** Only conversations that have unread messages, or are marked as unread. */
  unread?: boolean;
  /** By default those that are shown. */
  which?: ConversationList;
  /** The `next` of the answer before. */
  page?: string;
};

/** A 64-bit number in a string, because JavaScript would round it. */
export type Counter = string;

/** A 64-bit number, which may stand in a string. */
export type CounterInput = number | string;

/** Creates a room. */
export type CreateRoomRequest = {
  /** The same nonce of the same device makes the same room, so the request may be repeated. */
  nonce?: CounterInput;
  title: string;
  /** The names of the users to add. The creator is a member too, unless the room is managed. */
  members?: string[];
  /** Messages are not stored: members who are online get them, or are told how many they missed. */
  live?: boolean;
  /**
   * For API keys: the room has no owner, and only backends invite. A room is also managed if the list of the key's
   * account is full.
   */
  managed?: boolean;
  history?: HistoryAccess;
  /** For API keys: the app's key of a managed room, up to 256 bytes. If a room has that key, nothing changes. */
  key?: string;
  /** For API keys: a JSON object of up to 2 KiB, which current members read. */
  data?: AppData;
  /** For API keys: up to 8 words of 32 bytes, by which members filter their lists. */
  tags?: string[];
  /** For API keys: the directory in which the room is listed unless it is closed. */
  directory?: string;
  /** For API keys: the answer is `blocked` if one of the members, of whom there are up to 8, has blocked another. */
  unless_blocked?: boolean;
  /** For API keys: any member may seal the managed room. */
  sealable?: boolean;
  access?: Access;
};

/** A place in a conversation. */
export type CursorInput = {
  conversation: ConversationInput;
  /** The number of a message. */
  seq: number;
};

/** A closed account. */
export type DeletionData = {
  /** The name of the user. */
  user: string;
  /** With `people`: the users whom the event is about. */
  people?: Profile[];
  /** The app's id of the user. */
  id?: string;
};

/** A device of the user. */
export type Device = {
  device: ShortId;
  kind: DeviceKind;
  /** What the user calls it. */
  label: string;
  /** 0: not known. */
  created: Time;
  /** Exact to some minutes. */
  last_used: Time;
  /** When its token ends unless it is used before; 0: never. */
  expires: Time;
  online: boolean;
  /** It is the device that asks. */
  current: boolean;
  /** The IP address of its last login; empty: not known. */
  address: string;
  /** It has published keys for sealed conversations. */
  has_keys?: boolean;
};

/** A device logged in for the first time. Temporary devices cause no event. */
export type DeviceAddedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "device.added";
  data: DeviceData;
};

/** A device of a user. */
export type DeviceData = {
  /** The name of the user. */
  user: string;
  /** With `people`: the users whom the event is about. */
  people?: Profile[];
  device: ShortId;
  kind: DeviceKind;
  label?: string;
};

/** What a device is. The deployment decides how many of a kind may be online. */
export type DeviceKind =
  | "other" | "mobile" | "desktop" | "web" | "bot";

/** The user's devices. */
export type DeviceList = {
  /** The one that was used last comes first. */
  devices: Device[];
};

/** A device was logged out for good. */
export type DeviceRevokedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "device.revoked";
  data: DeviceData;
};

/** Lists the user's devices. */
export type DevicesRequest = object;

/** The request was carried out. */
export type Done = object;

/** Messages of a live room that a device has missed. */
export type Dropped = {
  conversation: Id;
  /** How many lie between the one shown last and the next. */
  count: number;
};

/** Joins a room by a link. */
export type EnterRequest = {
  room: Id;
  /** The secret of the link. */
  code?: Bytes;
  /** Only asks what the link leads to. The answer is `invitation`. */
  look?: boolean;
};

/** A refusal. */
export type Error = {
  code: ErrorCode;
  /** The cause, for people. */
  text: string;
  /** Whether the same request, with the same client message id, may succeed later. */
  retryable: boolean;
  /** With `conflict`, to the writer of a growing message: a reader has stopped it. */
  stopped?: boolean;
  /** If the request may be repeated: after so many milliseconds. */
  retry_after_ms?: number;
};

/**
 * Why a request was refused or a connection was closed. DO NOT RENUMBER.
 * - `none`: There is no error.
 * - `malformed`: The request does not decode within the limits, or a field has an invalid value.
 * - `unsupported`: This node does not support the request.
 * - `too_large`: A frame, a text, a list or a file is over its limit.
 * - `hello_first`: The first frame of a connection must be a `hello`.
 * - `login_first`: The request needs a login.
 * - `version`: The client uses another version of the protocol.
 * - `wrong_credentials`: The user does not exist, the password is wrong, or the token is not valid.
 * - `name_taken`: Another account has this name, or the name is reserved.
 * - `bad_name`: The name is empty, is longer than `name_bytes`, or has a character that is not allowed.
 * - `bad_password`: The password is shorter than `password_bytes_min` or longer than `password_bytes_max`.
 * - `bad_text`: The text is empty or is not UTF-8.
 * - `unknown_user`: No account has this name.
 * - `unknown_conversation`: The conversation does not exist.
 * - `not_member`: The user is not a member of the conversation. Over HTTP the code is `unknown_conversation` instead.
 * - `forbidden`: The user may not do this, for example because the user's role does not allow it.
 * - `conflict`: The device has used this client message id for another body.
 * - `client_id_too_old`: The client message id is older than the results that the conversation keeps
 * (`client_id_window`).
 * - `out_of_order`: The message overtook one that the device sent before it.
 * - `no_credit`: The connection has too many unanswered requests (`credit_sends`, `credit_bytes`). Nothing was changed.
 * - `overloaded`: The node has more work than it can hold. Nothing was changed.
 * - `retry`: The outcome is unknown. A request that has no answer after `answer_within` gets this code from its
 * connection. Repeating a send with the same client message id is harmless.
 * - `storage_full`: The disk is nearly full, and the node refuses writes. Nothing was changed.
 * - `storage_failed`: The disk failed, and the node must be restarted. The outcome is unknown, as after `retry`.
 * - `bad_ack`: The device acknowledged a message that was never sent to it.
 * - `too_many_devices`: The user has `devices_per_user` devices and all are online, or a service has `keys_per_service`
 * API keys.
 * - `too_many_members`: The room has too many members for this request (`members_per_room`, `renamed_members`,
 * `readers_members`), or too many people who are asking, invited or banned (`outsiders_per_room`).
 * - `too_many_conversations`: A user's list of conversations is full (`conversations_per_user`).
 * - `replaced`: The same device logged in on another connection.
 * - `idle`: The client sent nothing for `dead_after`, or did not log in within `login_within`.
 * - `unresponsive`: The client did not acknowledge its pushes, or left more than `session_queue_bytes` unread.
 * - `stopping`: The node is stopping. Connect again later, or to another node.
 * - `internal`: The node has a defect. Its log has more.
 * - `unknown_message`: The message does not exist, was recalled, or is not visible to the user.
 * - `too_late`: The time in which the message may be changed is over (`edit_within`, `recall_within`).
 * - `unchanged`: The request would change nothing.
 * - `too_many`: The message has as many edits, reactions or replies as are kept (`edits_per_message`,
 * `reactions_per_message`, `reactions_per_member`, `replies_per_thread`).
 * - `muted`: The user may not write in this room now: the user is muted, or the room is quiet.
 * - `banned`: The user is banned from the room.
 * - `dissolved`: The room was dissolved.
 * - `bad_file`: The uploaded bytes do not match the hash of the file.
 * - `unknown_file`: The file does not exist, or the user may not read it or name it in a message.
 * - `quota_exceeded`: The user's files would exceed `--file-quota` or `files_per_user`.
 * - `file_damaged`: The bytes on disk differ from those that were stored.
 * - `blocked`: The user has blocked the other user.
 * - `not_contact`: Only contacts may do this.
 * - `no_request`: There is no such contact request, or it is no longer open. For operators: the case, key or webhook
 * does not exist.
 * - `too_many_contacts`: One of the two users has a full list of contacts, or the user has blocked as many
 * (`contacts_per_user`).
 * - `too_many_requests`: The user has `contact_requests` open contact requests, or the room has `links_per_room` links.
 * - `too_many_pins`: The user has pinned `pins_per_user` conversations, or the room has `pins_per_room` pinned
 * messages.
 * - `token_expired`: The device was not used for `--token-days`. A login with the password makes a new token.
 * - `revoked`: The device was logged out: by itself, by another device or by an operator, or because the account was
 * closed.
 * - `kind_online`: Another device of this kind is online, and `--second-login` allows only one.
 * - `displaced`: Another device of this kind logged in, and `--second-login` allows only one.
 * - `too_many_attempts`: There were too many wrong passwords for the account or from the address, or too many new
 * accounts from the address.
 * - `too_fast`: The user did this too often, or too soon. Nothing was changed.
 * - `too_many_connections`: The client's address has as many connections as `--connections-per-address` allows.
 * - `locked`: An operator or a backend has locked the account, so nobody can log in to it.
 * - `kicked`: An operator ended the connection. The device may connect again.
 * - `refused`: The before-send hook does not allow it.
 * - `stale_keys`: The conversation has another epoch, or its members have changed since the last commit. Nothing was
 * changed: follow the key log, and try again under the same client message id.
 * - `sealed_only`: The conversation is sealed. It takes no plain content, and shares no history.
 * - `no_keys`: The other user has not set up keys.
 */
export type ErrorCode =
  | "none" | "malformed" | "unsupported" | "too_large" | "hello_first" | "login_first" | "version" | "wrong_credentials"
  | "name_taken" | "bad_name" | "bad_password" | "bad_text" | "unknown_user" | "unknown_conversation" | "not_member"
  | "forbidden" | "conflict" | "client_id_too_old" | "out_of_order" | "no_credit" | "overloaded" | "retry"
  | "storage_full" | "storage_failed" | "bad_ack" | "too_many_devices" | "too_many_members" | "too_many_conversations"
  | "replaced" | "idle" | "unresponsive" | "stopping" | "internal" | "unknown_message" | "too_late" | "unchanged"
  | "too_many" | "muted" | "banned" | "dissolved" | "bad_file" | "unknown_file" | "quota_exceeded" | "file_damaged"
  | "blocked" | "not_contact" | "no_request" | "too_many_contacts" | "too_many_requests" | "too_many_pins"
  | "token_expired" | "revoked" | "kind_online" | "displaced" | "too_many_attempts" | "too_fast"
  | "too_many_connections" | "locked" | "kicked" | "refused" | "stale_keys" | "sealed_only" | "no_keys";

/**
 * What happened in a room.
 * - `banned`: Only in the log of a room.
 * - `unbanned`: Only in the log of a room.
 * - `asked`: A user asks to be let in. Only in the log of a room.
 * - `refused`: A user who asked is not let in. Only in the log of a room.
 * - `appointed`: A member has another role.
 * - `muted`: Only in the log of a room.
 * - `quieted`: Only admins may write.
 * - `unquieted`: Everybody may write again.
 * - `dissolved`: The last event of a room.
 * - `keep_changed`: Messages are kept for another time.
 * - `offered`: A member may claim the room. Without members: the offer is withdrawn.
 * - `invited`: Only in the log of a room.
 * - `recalled`: An admin recalled what the member wrote. Only in the log of a room.
 * - `link_made`: Only in the log of a room.
 * - `link_revoked`: Only in the log of a room.
 * - `history_shared`: Members who join later may read what is written from here on.
 * - `past_shared`: Members may read all that was ever written.
 * - `history_closed`: Members may read only what was written while they were members.
 * - `managed`: Backends manage the room from now on, and it has no owner.
 * - `data_changed`: A backend has changed the data of the room, or of the named members.
 * - `sealed`: Messages are encrypted end to end from now on.
 * - `sealable_changed`: A backend has changed whether members may seal the room.
 * - `unpinned`: The recall of a pinned message unpins it without this event.
 * - `mention_all_changed`: Another role is the lowest that may mention all members.
 * - `disappearing_changed`: New messages disappear after another time, or no longer.
 */
export type EventKind =
  | "created" | "added" | "joined" | "left" | "removed" | "banned" | "unbanned" | "asked" | "refused" | "appointed"
  | "muted" | "quieted" | "unquieted" | "renamed" | "announced" | "access_changed" | "dissolved" | "keep_changed"
  | "offered" | "inviters_changed" | "slow_changed" | "newcomers_changed" | "invited" | "recalled" | "link_made"
  | "link_revoked" | "history_shared" | "past_shared" | "history_closed" | "managed" | "data_changed" | "tags_changed"
  | "directory_changed" | "sealed" | "sealable_changed" | "pinned" | "unpinned" | "mention_all_changed"
  | "disappearing_changed";

/** A change of a room, in its timeline or in its log. */
export type EventMessage = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  type: "event";
  event_kind: EventKind;
  /** The names of the users whom it concerns. */
  members: string[];
  /** The new title or announcement, or the reason of a ban. */
  text?: string;
  /** The end of a mute (0: it is lifted), a ban (0: for ever), an offer or a link. */
  until?: Time;
  /**
   * The new value of `slow_changed`, `newcomers_changed` and `disappearing_changed`. Of `banned`: how far back messages
   * were recalled.
   */
  seconds?: number;
  /** The seq of the message in `pinned` and `unpinned`. */
  target?: number;
  /** The kind in English words, for people. */
  event: string;
  /** The role in `appointed`, `inviters_changed` and `mention_all_changed`. */
  role?: Role;
  /** Of `access_changed`. */
  access_kind?: Access;
  /** The same in English words. */
  access?: string;
  /** Of `keep_changed`. */
  keep?: Retention;
};

/** Retention has deleted messages before their turn. It passes every filter of event types. */
export type EventsLostEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "events.lost";
  data: LossData;
};

/** Bans users for a time and with a reason, and recalls what they wrote. They need not be members. */
export type ExpelRequest = {
  room: Id;
  /** Names of users. */
  members: string[];
  /** The end of the ban; 0: for ever. */
  until?: TimeInput;
  /** Admins and the banned user see it. */
  reason?: string;
  /** What they wrote in the last so many seconds is recalled, soon after the answer. */
  wipe?: number;
};

/** Shows the settings and the current and past members of a conversation, as `import_batch` takes them. */
export type ExportPageRequest = {
  conversation: ConversationInput;
  /** Where the page before ended; none: the first page. */
  page?: string;
};

/** The settings of a conversation, and some of its current and past members. */
export type Exported = {
  conversation: Id;
  key?: string;
  direct: boolean;
  dissolved: boolean;
  head: ConversationHead;
  members: MemberState[];
  /** Where the next page begins; none: that was all. */
  next?: Id;
};

/** Up to 100 events of one conversation or user, in their order. */
export type FeedBatch = {
  /** Confirms the batch, or extends its lease. */
  cursor: Bytes;
  /** In Cap'n Proto: a JSON array. */
  events: WebhookEvent[];
};

/** Refers to a file that the sender has uploaded or keeps. */
export type File = {
  name: string;
  /** As in MIME: image/png. May be empty. */
  type: string;
  /** In bytes. */
  size: number;
  /** The SHA-256 of the bytes. */
  sha256: Bytes;
  /** A tiny picture to show until the file is loaded. */
  preview?: Bytes;
  /** Decrypts the file. It stands only inside a sealed body, and nodes refuse it elsewhere. */
  key?: Bytes;
  thumbnail?: Thumbnail;
  /** The length of a voice note or a film. */
  duration_ms?: number;
  /** The loudness of a voice note from its start to its end, in up to 64 bytes. */
  waveform?: Bytes;
  /** Of a picture or film, in pixels, so that clients can leave room for it. */
  width?: number;
  height?: number;
  /** Where the bytes are. It opens this file only, for some hours. Requests may have it, and it is ignored. */
  url?: string;
};

/** Refers to a file that the sender has uploaded or keeps. */
export type FileInput = {
  name: string;
  /** As in MIME: image/png. May be empty. */
  type?: string;
  /** In bytes. */
  size: number;
  /** The SHA-256 of the bytes. */
  sha256?: Bytes;
  /** A tiny picture to show until the file is loaded. */
  preview?: Bytes;
  /** Decrypts the file. It stands only inside a sealed body, and nodes refuse it elsewhere. */
  key?: Bytes;
  thumbnail?: ThumbnailInput;
  /** The length of a voice note or a film. */
  duration_ms?: number;
  /** The loudness of a voice note from its start to its end, in up to 64 bytes. */
  waveform?: Bytes;
  /** Of a picture or film, in pixels, so that clients can leave room for it. */
  width?: number;
  height?: number;
  /** Where the bytes are. It opens this file only, for some hours. Requests may have it, and it is ignored. */
  url?: string;
};

/** A piece of a download. */
export type FilePiece = {
  /** The bytes of the whole file. */
  size: number;
  offset: number;
  /** Up to the end of the 64 KiB in which `offset` lies. */
  data: Bytes;
};

/** How far an upload has come. */
export type FileState = {
  /** So many bytes from the first on need not be sent again. The upload goes on there. */
  held: number;
  /** The whole file is durable, and messages may name it. */
  stored: boolean;
};

/** Finds users in a directory by the beginnings of the words of their display names. */
export type FindPeopleRequest = {
  /** The beginnings of words. One has at least 2 characters. */
  prefix: string;
  /** Services name the directory. Users search their own. */
  directory?: string;
};

/** Finds rooms in a directory by the beginnings of the words of their titles. */
export type FindRoomsRequest = {
  /** The beginnings of words. One has at least 2 characters. */
  prefix: string;
  /** Services name the directory. Users search their own. */
  directory?: string;
};

/** Some results of a search. */
export type Found = {
  conversation: Id;
  /** Messages as history shows them, newest first. */
  messages: Message[];
  /** The `before` of the next request; none: that was all. There may be more though this page is empty. */
  next?: number;
  /** The profiles of the users whom this page names, if they were asked for. */
  people?: Profile[];
};

/** Downloads a piece of the file that a user's profile names. */
export type GetAvatarRequest = {
  name?: string;
  /** As in the profile, so that pieces of two pictures never mix. */
  sha256?: Bytes;
  /** How many bytes stand before the piece. */
  offset?: number;
};

/** Downloads a piece of the file of a message or an edit that the user can see. */
export type GetFileRequest = {
  conversation: ConversationInput;
  seq: number;
  /** How many bytes stand before the piece. */
  offset?: number;
  /** Which of the message's attachments, or of the `files` of a sealed message, from 0 on. */
  index?: number;
  /** Asks for the thumbnail of that file. */
  thumbnail?: boolean;
};

/** Shows a room to its members and to backends. */
export type GetRoomRequest = {
  room: Id;
};

/** Writes a text in pieces while members read along. Only the finished message is stored. */
export type GrowRequest = {
  /**
   * A random number that names the message among those of the user in this conversation, for a day at least. It has
   * nothing to do with the counters of `send`.
   */
  counter: CounterInput;
  step?: GrowStep;
  /** Of a piece: how many bytes of the text stand before it. */
  offset?: number;
  /** Readers may stop the message. The first piece decides. */
  stoppable?: boolean;
  /** A conversation. The first message to @bob creates the direct chat. */
  to: ConversationInput;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: FileInput;
  location?: LocationInput;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: TimeInput;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
};

/**
 * What a `grow` does.
 * - `piece`: Adds whole characters; an empty piece shows that the writer is still there. The answer is `grown`. The
 * `reply_to` and `thread` of the first piece hold.
 * - `end`: Has the whole message, which begins with all pieces. The answer is `sent`.
 * - `interrupt`: Gives up, and the node stores what it has. It has no content. The answer is `sent`.
 */
export type GrowStep = "piece" | "end" | "interrupt";

/** Asks for the text so far of a growing message, for a reader that lacks a part. */
export type GrowingRequest = {
  conversation: ConversationInput;
  sender_id: Id;
  /** As in the pieces. */
  counter: CounterInput;
};

/** How many bytes of the text the room has. The next piece begins there. */
export type Grown = {
  held: number;
};

/** Begins the connection. */
export type HelloRequest = {
  /** The version of this protocol: 1. */
  version?: number;
  /** The name of the client, for the node's log. */
  agent?: string;
  /** With `rich`, a connection in JSON gets texts without the line that stands for their attachments. */
  features?: string[];
  /** Who is going to log in, so that `welcome` can name the nearest node; may be empty. */
  user?: string;
};

/** Messages that the user has hidden. */
export type Hidden = {
  conversation: Id;
  seqs: number[];
};

/** Hides messages from this user, on all devices. */
export type HideRequest = {
  conversation: ConversationInput;
  /** The numbers of the messages. */
  seqs: number[];
};

/**
 * What the members of a room may read of the time in which they were not in it.
 * - `joined`: Nothing.
 * - `shared`: Everything that is written from now on.
 * - `all`: Also what was written before. It needs an API key with the scope `read`. Answers call it `shared`.
 */
export type HistoryAccess = "joined" | "shared" | "all";

/** The key of the new epoch, encrypted to the history key of one user. */
export type HistoryCopyInput = {
  user_id: Id;
  /** 80 bytes. */
  copy: Base64;
};

/** Some messages of a conversation, oldest first. */
export type HistoryPage = {
  conversation: Id;
  /** The seq of the last message of the conversation. */
  head: number;
  /** Each as it was pushed, or with its changes. In Cap'n Proto each is a framed ServerFrame. */
  messages: Message[];
  /** There are more behind the last one, or before the first one if the request went back. */
  more: boolean;
  /** Messages before this seq were deleted because of their age; 0: none were. */
  first: number;
  /** The profiles of the users whom this page names, if they were asked for. */
  people?: Profile[];
};

/** Reads messages by number or time, oldest first. */
export type HistoryRequest = {
  conversation: ConversationInput;
  /** The lowest seq. */
  from?: number;
  /** The highest seq; 0: the head. */
  to?: number;
  /** At most so many, up to 256. */
  limit?: number;
  /** The last ones of these rather than the first ones. */
  back?: boolean;
  /** Only messages from this time on. */
  since?: TimeInput;
  /** Only messages up to this time; 0: no limit. */
  until?: TimeInput;
  /** Also the messages that the room shares with members who joined later. */
  shared?: boolean;
  /** `people` adds the profiles of the users whom the page names. `data` adds their data. */
  with?: string[];
  /** Only the replies in the thread of the message with this seq. A page has up to 64. */
  thread?: number;
  /** Only pinned messages. */
  pinned?: boolean;
};

/** The id of a user or a conversation: 32 hexadecimal digits. */
export type Id = string;

/**
 * Creates an account without a password, and a token for it. It may be repeated: an account that was imported before
 * gets a new token.
 */
export type ImportAccountRequest = {
  name?: string;
  /** The token is for one visit: its device is forgotten an hour after it was used last, and before lasting ones. */
  temporary?: boolean;
  /** The app's id of the user, up to 256 bytes. It takes the place of `name`. */
  id?: string;
};

/**
 * Brings a part of a conversation from another system. Until its last batch the conversation takes no other request. A
 * batch has messages or members, and members come after all messages. A repeat changes nothing.
 */
export type ImportBatchRequest = {
  /** Exactly one of `room`, `key` and `users` names the conversation. */
  room?: Id;
  /** The app's key of a room. */
  key?: string;
  /** The two users of a direct chat. */
  users?: string[];
  /** A hash of all that the conversation is to get. A batch with another one is a `conflict`. */
  fingerprint: CounterInput;
  /** The first batch needs it. */
  head?: ConversationHeadInput;
  /**
   * The seq of the first message of this batch, or the one behind all messages. Messages begin at 2 in a room and at 1
   * in a direct chat, and each reaction takes a seq behind its message. A batch that does not start at the `next` of
   * the conversation is ignored.
   */
  start: number;
  /** Oldest first. With their reactions they are at most 256. */
  messages?: ImportedMessageInput[];
  members?: MemberStateInput[];
  bans?: ImportedBanInput[];
  /** The import ends with this batch, and the members' lists get the conversation. */
  last?: boolean;
  /** With `last`: the room can only be read. */
  dissolved?: boolean;
};

/** How far the import of a conversation has come. */
export type Imported = {
  conversation: Id;
  /** The `start` of the next batch. */
  next: number;
  ended: boolean;
};

/** A ban from another system. */
export type ImportedBanInput = {
  user: string;
  /** The end of the ban; 0: for ever. */
  until?: TimeInput;
  reason?: string;
};

/** A message from another system. */
export type ImportedMessageInput = {
  sender: string;
  time: TimeInput;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: FileInput;
  location?: LocationInput;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: TimeInput;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
  reactions?: ImportedReactionInput[];
  pinned?: boolean;
};

/** A reaction from another system. It gets the time of its message. */
export type ImportedReactionInput = {
  user: string;
  reaction: string;
};

/** An invitation to a room, or what a link leads to. */
export type Invitation = {
  room: Id;
  title: string;
  /** The name of the user who invites. */
  by: string;
  /** When it ends; 0: it is over. */
  until: Time;
  /** How many members the room has. */
  members: number;
};

/** Some of the user's invitations. */
export type InvitationsPage = {
  invitations: Invitation[];
  /** The `page` of the next request; none: that was all. */
  next?: string;
};

/** Lists the user's invitations, ordered by the ids of the rooms. */
export type InvitationsRequest = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

/** Adds members to a room, or invites those who do not let the user add them. */
export type InviteRequest = {
  room: Id;
  /** Names of users. */
  members: string[];
};

/** Makes a short token for a user, and the account if there is none. The node does not store the token. */
export type IssueTokenRequest = {
  name?: string;
  /** The app's id of the user. It takes the place of `name`. */
  id?: string;
  /** How long the token holds, up to a day; 0: an hour. */
  seconds?: number;
  /** The app's word for the device. Without it the device is temporary. */
  device?: string;
};

/** Enters a room, accepts an invitation, or asks to be let in. */
export type JoinRequest = {
  room: Id;
};

/** Makes the file of a message the user's own, so that the user may send it elsewhere. */
export type KeepFileRequest = {
  conversation: ConversationInput;
  /** The number of a message. */
  seq: number;
  index?: number;
  /** As in `get_file`. */
  thumbnail?: boolean;
};

/** Some commits of a conversation. Members of a room get those that were made during their stays. */
export type KeyLog = {
  /** The newest epoch; 0: the conversation is not sealed. A past member gets that of the page's last entry, or 0. */
  epoch: number;
  /** The seq of the last message. */
  head: number;
  /** Members or `disappearing` have changed since the last commit, so the next message needs another one. */
  stale: boolean;
  /** The names of the current members. Past members get none, and neither do those of a room of more than 50. */
  members: string[];
  entries: KeyLogEntry[];
  /** There may be more entries behind the last one. */
  more: boolean;
  /** Messages of some member disappear, so commits have no history copies. */
  disappearing?: boolean;
};

/** One commit. */
export type KeyLogEntry = {
  epoch: number;
  /** The epoch before it. */
  base: number;
  /** The messages of its epoch come behind this seq. */
  head: number;
  sender_id: Id;
  commit: Base64;
  welcome: Base64;
  /** The history copy of the user who asks. Each of the three may be empty. */
  copy: Base64;
};

/** Reads the commits of a conversation, oldest first. */
export type KeyLogRequest = {
  conversation: ConversationInput;
  /** Only entries with a higher epoch. */
  after?: number;
  /** Leaves commits and Welcomes out. */
  only_copies?: boolean;
};

/** The public keys of some users. */
export type KeysPage = {
  users: UserKeys[];
};

/** Reads the public keys of users. Unknown names are left out. */
export type KeysRequest = {
  /** Up to 50 users, or 16 with `packages`. */
  names: string[];
  /** Also gives their key packages. */
  packages?: boolean;
  /**
   * The conversation for which the keys are needed. Its members are no strangers to a user who may not ask for those.
   */
  conversation?: ConversationInput;
};

/** Removes members from a room. */
export type KickRequest = {
  room: Id;
  /** Names of users. */
  members: string[];
};

/** Leaves a room, or declines an invitation. */
export type LeaveRequest = {
  room: Id;
};

/** Lets the holders of its code into a room, also into a closed one. */
export type Link = {
  link: ShortId;
  /** The name of the member who made it. */
  by: string;
  created: Time;
  /** When it ends. */
  until: Time;
  /** How many uses are left. */
  uses: number;
  /** The secret. Only the answer to the request that made the link has it. */
  code?: Bytes;
};

/** What `links` does; by default it lists them. */
export type LinkChange = "list" | "make" | "revoke";

/** The links into a room. */
export type LinkList = {
  room: Id;
  links: Link[];
};

/** Makes, revokes or lists links into a room. Admins see all links, and other members their own. */
export type LinksRequest = {
  room: Id;
  change?: LinkChange;
  /** Of a new link: 16 random bytes. Without them the node draws some. */
  code?: Bytes;
  /** How long a new link holds; by default 7 days. */
  seconds?: number;
  /** How many may come in by a new link; by default 100. */
  uses?: number;
  /** The link to revoke. */
  link?: ShortId;
};

/** A place on Earth. */
export type Location = {
  /** Degrees north. */
  latitude: number;
  /** Degrees east. */
  longitude: number;
  label: string;
};

/** A place on Earth. */
export type LocationInput = {
  /** Degrees north. */
  latitude: number;
  /** Degrees east. */
  longitude: number;
  label?: string;
};

/** A locked account. */
export type LockData = {
  /** The name of the user. */
  user: string;
  /** With `people`: the users whom the event is about. */
  people?: Profile[];
  until: TimeOrForever;
};

/**
 * Logs a device in, or creates a new one. A password or a JSON Web Token creates a device, and the answer has its
 * token. With that token the device comes back.
 */
export type LoginRequest = {
  /** The name of the user. It may be left out with a JSON Web Token. */
  name?: string;
  /** For the list of devices. If it is not given, it stays as it was. */
  kind?: DeviceKind;
  /** What the user calls this device. If it is not given, it stays as it was. */
  label?: string;
  /**
   * The program's word for this device. With a password or a JSON Web Token, the same word is the same device, with
   * another token. Without a word a new device is created.
   */
  device?: string;
  /** The program cannot keep a token: the device is forgotten an hour after it was used last. */
  temporary?: boolean;
  /** Exactly one of `password`, `token` and `jwt` is given. */
  password?: string;
  /** The token of the device. */
  token?: Bytes;
  /**
   * A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates the account if there
   * is none.
   */
  jwt?: string;
  /** What this device already holds, where that may be more than it could acknowledge before the connection broke. */
  resume?: CursorInput[];
  /** The node acknowledges pushed messages for the client, once a WebSocket ping behind them is answered. */
  auto_ack?: boolean;
};

/** Removes this device. Then the connection ends. */
export type LogoutRequest = object;

/** Messages whose events are lost. */
export type LossData = {
  conversation: Id;
  /** The first seq. */
  from: number;
  /** The last seq. */
  to: number;
};

/** A member of a room, or a user who asks to be let in, is invited or is banned. */
export type Member = {
  user_id: Id;
  name: string;
  /** The seq up to which the member has received messages. */
  delivered: number;
  /** The seq up to which the member has read. */
  read: number;
  role: Role;
  /** Only admins and the member get it; 0: not muted. */
  muted_until: TimeOrForever;
  /** For admins: when the user came, asked, or was banned or invited. */
  since?: Time;
  /** The end of a ban or an invitation. A ban for ever has none. */
  until?: Time;
  /** The reason of a ban. */
  reason?: string;
  /** The data of the membership, if it was asked for. */
  data?: AppData;
};

/** Users were added to a room. */
export type MemberAddedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.added";
  data: RoomData;
};

/** A user asks to be let into a room. */
export type MemberAskedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.asked";
  data: RoomLogData;
};

/** Users were banned from a room. */
export type MemberBannedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.banned";
  data: RoomLogData;
};

/** Users were invited to a room. */
export type MemberInvitedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.invited";
  data: RoomLogData;
};

/** A user entered a room. */
export type MemberJoinedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.joined";
  data: RoomData;
};

/** A member left a room. */
export type MemberLeftEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.left";
  data: RoomData;
};

/**
 * Which people of a room are listed.
 * - `members`: Ordered by id.
 * - `newest`: Members, those who came last first.
 */
export type MemberList =
  | "members" | "asking" | "banned" | "newest" | "invited";

/** Members were muted, or their mute was lifted. */
export type MemberMutedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.muted";
  data: RoomLogData;
};

/** Users who asked were not let in. */
export type MemberRefusedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.refused";
  data: RoomLogData;
};

/** Members were removed from a room. */
export type MemberRemovedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.removed";
  data: RoomData;
};

/** Members have another role. */
export type MemberRoleEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.role";
  data: RoomData;
};

/** A current or past member, as imported or exported. By default a member sees and has read everything. */
export type MemberState = {
  user: string;
  role?: Role;
  /** The messages that the member sees, oldest first. */
  stays?: Stay[];
  /** The seq of the first message that the member has not read. */
  unread_from?: number;
  /** Messages that the member has hidden, up to 4,096. */
  hidden?: number[];
  muted_until?: TimeOrForever;
  data?: AppData;
  /** In a direct chat: seconds after which the user's new messages disappear. */
  disappearing?: number;
};

/** A current or past member, as imported or exported. By default a member sees and has read everything. */
export type MemberStateInput = {
  user: string;
  role?: Role;
  /** The messages that the member sees, oldest first. */
  stays?: StayInput[];
  /** The seq of the first message that the member has not read. */
  unread_from?: number;
  /** Messages that the member has hidden, up to 4,096. */
  hidden?: number[];
  muted_until?: TimeOrForever;
  data?: AppData;
  /** In a direct chat: seconds after which the user's new messages disappear. */
  disappearing?: number;
};

/** A ban was lifted. */
export type MemberUnbannedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "member.unbanned";
  data: RoomLogData;
};

/** Some members of a room, and its settings. */
export type MembersPage = {
  members: Member[];
  /** How many people this list has on all pages. */
  total: number;
  access: Access;
  /** Only admins may write. */
  quiet: boolean;
  announcement: string;
  /** The setting of the room. The deployment may delete messages sooner. */
  keep: Retention;
  creator: string;
  /** The member who may claim the room; empty: there is no offer. */
  offered_to: string;
  /** The lowest role that may invite. */
  inviters: Role;
  /** Seconds between two messages of a member. */
  slow: number;
  /** Seconds after joining in which a member may not write. */
  newcomers: number;
  /** Left out if it is `joined`. */
  history?: HistoryAccess;
  /** The room has no owner: backends manage it. */
  managed?: boolean;
  /** The profiles of the users whom this page names, if they were asked for. */
  people?: Profile[];
  /** Its messages are encrypted end to end. */
  sealed?: boolean;
  /** Any member may seal the managed room. */
  sealable?: boolean;
  /** Every member may send with `mention_all`. */
  members_mention_all?: boolean;
  /** Seconds after which new messages of the user who asks disappear. */
  disappearing?: number;
  /** The `page` of the next request; none: that was all. */
  next?: string;
};

/** Lists the members of a room, and shows its settings. */
export type MembersRequest = {
  room: Id;
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
  which?: MemberList;
  /** `people` adds the profiles of the users whom the page names. `data` adds all data. */
  with?: string[];
};

/** An entry in the timeline of a conversation. */
export type Message =
  | ContentMessage | EventMessage | RevisionMessage | TombstoneMessage | UnknownMessage;

/** A message was stored. */
export type MessageCreatedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "message.created";
  data: MessageData;
};

/** A message, as in history. */
export type MessageData = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  /** As in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** In a direct chat: the name of the other user, unless that is a service. */
  to?: string;
  /** That user does not get the message, because of a block or a setting. */
  held?: boolean;
  /** With `people`: the sender, the other user of a direct chat, and the members whom an event names. */
  people?: Profile[];
  room?: RoomContext;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: File;
  location?: Location;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  /** The content is encrypted end to end, and is left out. */
  sealed?: boolean;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: File[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: Time;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
};

/** A message was edited. */
export type MessageEditedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "message.edited";
  data: RevisionData;
};

/** A message was recalled. One that was recalled before its turn comes only as this, without its text. */
export type MessageRecalledEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "message.recalled";
  data: RecallData;
};

/** Opens one sealed message or edit, and no other. */
export type MessageSecretInput = {
  seq: number;
  /** 32 bytes. */
  secret: Base64;
};

/** A user was away when a message was written. It has what a push service needs. */
export type Notice = {
  /** The time of the message. */
  time: Time;
  user_id: Id;
  /** The name of the user who was away. */
  user: string;
  conversation: Id;
  kind: ConversationKind;
  /** As in the user's list. */
  title: string;
  /** The name of the sender. */
  sender: string;
  seq: number;
  /** The unread messages of the conversation at that time, with this one. */
  unread: number;
  /** How many of them mention the user. */
  mentions: number;
  /** This message mentions the user. */
  mentioned: boolean;
};

/** The fields that name a notice. In JSON a notice may come back whole. */
export type NoticePlaceInput = {
  time: Time;
  user_id: Id;
  conversation: ConversationInput;
  seq: number;
};

/** Some notices of one feed. */
export type NoticesPage = {
  /** Oldest first. */
  notices: Notice[];
};

/**
 * Lists who was away when something was written for them, oldest first. A notice comes again until it is confirmed.
 */
export type NoticesRequest = {
  /** 0 to 63: each shard has a feed of its own. */
  feed?: number;
  /** At most so many, up to 256. */
  limit?: number;
};

/** Which messages of a conversation notify a user's devices, and count for the badge. */
export type Notify = "all" | "mentions" | "none";

/** A day of UTC. */
export type OnlineDay = {
  day: string;
  /** For how long at least one device was online. */
  seconds: number;
};

/** One device was online from `start` to `end`. */
export type OnlineSession = {
  device: ShortId;
  start: Time;
  end: Time;
  /** It still lasts: the end is now. */
  online: boolean;
  seconds: number;
};

/** When a user was online. */
export type OnlineTimes = {
  /** Oldest first, whole, and apart for each device. The last 1,024 of a user are kept. */
  sessions: OnlineSession[];
  /** The days of UTC with some time online, oldest first, within the range that was asked for. */
  days: OnlineDay[];
};

/** Shows when a user was online. */
export type OnlineTimesRequest = {
  /** Empty: the user who asks. Only service accounts may ask for others. */
  name?: string;
  /** From this time on. */
  since?: TimeInput;
  /** Up to this time, which is not included; 0: now. */
  until?: TimeInput;
};

/** The profiles of some users. */
export type PeoplePage = {
  people: Profile[];
};

/** Reads the profiles of several users. Unknown names are left out. */
export type PeopleRequest = {
  /** Names of users. */
  names: string[];
  /** `data` adds the data of the users. */
  with?: string[];
};

/** A part of a growing message. */
export type Piece = {
  conversation: Id;
  sender_id: Id;
  sender: string;
  /** The stored message has the same sender and counter. */
  counter: Counter;
  /** How many bytes of UTF-8 stand before it. */
  offset: number;
  /** Empty: the message still grows, and has `offset` bytes. */
  text: string;
  /** The seq of the message that it answers. */
  reply_to?: number;
  /** It grows no more: it was stored, or its writer may not write any more. */
  over?: boolean;
  /** Readers may stop it. */
  stoppable?: boolean;
  /** The seq of the message in whose thread it grows. */
  thread?: number;
};

/** Pins a message of a room for all members, or unpins it. An event tells them. */
export type PinRequest = {
  room: Id;
  seq: number;
  /** With false the message is unpinned. */
  pinned: boolean;
};

/** Push: the node asks for a `pong`. */
export type Ping = object;

/** Asks for a sign of life. */
export type PingRequest = object;

/** Answers the client's `ping`. */
export type Pong = object;

/** Answers the node's `ping`. */
export type PongRequest = object;

/** The presence of a user, as far as it may be seen. */
export type Presence = {
  user_id: Id;
  name: string;
  state: PresenceState;
  /** When a user who is offline left; 0: not known, or not to be seen. */
  last_seen: Time;
};

/**
 * Push: the node has lost its state of presence. Everybody is offline until the node says otherwise, and this
 * connection is neither away nor watching until it asks again.
 */
export type PresenceForgotten = object;

/** The presence of some users. */
export type PresenceList = {
  /** In the order in which they were asked for. */
  presences: Presence[];
  /** Who may see the user who asks. */
  visibility: Visibility;
};

/** Whether a user is there. */
export type PresenceState = "offline" | "away" | "online";

/**
 * What `ask_presence` does.
 * - `ask`: Answers with their presence.
 * - `watch`: Also pushes its changes to this connection.
 * - `unwatch`: Ends these pushes. The answer has no presences.
 */
export type PresenceWish = "ask" | "watch" | "unwatch";

/** The privacy settings of a user. */
export type Privacy = {
  /** Who may begin a direct chat. */
  write: Audience;
  /** Who may add the user to rooms. Others can only invite. */
  add: Audience;
  /** Whose mentions count and notify. */
  mention: Audience;
  /** Whether others see what the user read, and the user what they read. */
  receipts: boolean;
  /** Others find the user in the public directory. */
  listed?: boolean;
};

/** Shows the user's privacy settings. */
export type PrivacyRequest = object;

/** How a user is shown. */
export type Profile = {
  user_id: Id;
  name: string;
  /** The name that people see; may be empty. */
  display_name: string;
  /** Where the user's picture is. file:SHA256 names a file that the user has uploaded. */
  avatar: string;
  /** It is a program of the deployment, not a person. */
  service: boolean;
  /** The app's id of the user. Only services get it. */
  id?: string;
  /** What backends have stored about the user. */
  data?: AppData;
  /** Where the node serves a picture that the user has uploaded. */
  avatar_url?: string;
};

/** Reads the profile of the named user, or without a name the user's own. */
export type ProfileRequest = {
  name?: string;
};

/** Only a node that has the hash of the token can compute these bytes. */
export type Proof = {
  bytes: Bytes;
};

/** Asks the node to show that it knows a device's token, before the client sends the token there. */
export type ProveRequest = {
  /** The name of the user. */
  name: string;
  /** Names the token, and tells nothing of it. docs/build/protocol.md says how it is made. */
  token_name: CounterInput;
  /** Random bytes. */
  challenge?: Bytes;
};

/** Leases events of a feed from the node that leads a shard. */
export type PullRequest = {
  /** The id of a webhook with `pull`. */
  feed: number;
  /** 0 to 63. The node that leads this shard answers for all that it leads. */
  shard?: number;
  /** How long the node may wait for events. It waits less if other nodes lead shards too. */
  wait_ms?: number;
  /** Seconds for which no other worker gets these conversations, 5 to 600; 0: 60. */
  lease?: number;
  /** At most so many batches, up to 16; 0: 8. */
  limit?: number;
};

/** A set of credentials that the operator has added. */
export type PushApp = {
  name: string;
  provider: PushProvider;
  /** The `application_server_key` of a Web Push subscription, in base64 for URLs. */
  public_key?: string;
  /** This device has a token for it. */
  registered: boolean;
};

/** The service that wakes the devices of a push app. */
export type PushProvider = "apns" | "fcm" | "web";

/** Shows the push apps, which of them this device has a token for, and the user's quiet hours. */
export type PushRequest = object;

/** How the user and this device are notified. */
export type PushState = {
  apps: PushApp[];
  quiet_hours?: QuietHours;
};

/** A browser's push subscription, in the JSON that the browser makes of it. */
export type PushSubscriptionInput = {
  endpoint: string;
  keys: PushSubscriptionKeysInput;
  /** The node ignores it. */
  expirationTime?: number;
};

/** The browser's keys, in base64 for URLs. */
export type PushSubscriptionKeysInput = {
  p256dh: string;
  auth: string;
};

/** The words that notifications show in place of a text, in the user's language. Each has up to 64 bytes. */
export type PushWordsInput = {
  /** By default "New message". */
  message?: string;
  /** By default "Message deleted". */
  deleted?: string;
  /** By default "Incoming call". */
  call?: string;
};

/**
 * Uploads a piece of a file. Pieces come in order. Without data it only asks how far the file has come. A complete file
 * is stored on enough disks before the answer.
 */
export type PutFileRequest = {
  /** The SHA-256 of the whole file: the name that the pieces share, in whatever connection they come. */
  sha256?: Bytes;
  /** The bytes of the whole file. */
  size: number;
  /** How many bytes stand before this piece. */
  offset?: number;
  data?: Bytes;
};

/** Creates an account without a password or a device, if there is none, and changes it. */
export type PutUserRequest = {
  name?: string;
  /** The app's id of the user, up to 256 bytes. It takes the place of `name`. */
  id?: string;
  /** The name that people see; may be empty. */
  display_name?: string;
  /** Where the user's picture is. file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
  /** The user cannot log in. A lock of an operator is not changed by this. */
  locked?: boolean;
  changes?: UserChangesInput;
  /** The user takes part in the conversations that a backend opens, and reaches nobody else. */
  confined?: boolean;
  /** The directory in which the user is listed and searches, up to 64 bytes; empty: none. */
  directory?: string;
  /** A merge patch (RFC 7396) for the user's data. */
  data?: AppData;
};

/** The time of each day in which notifications make no sound. Without any field there is none. */
export type QuietHours = {
  /** As in 22:00. */
  from?: string;
  to?: string;
  /** An IANA time zone, such as Europe/Berlin. */
  zone?: string;
};

/**
 * Logs in for requests only, over any number of connections: the device is not shown online and gets no pushes. Another
 * one may follow; from then on requests are those of that user. What is sent then is named by its `counter`: any
 * number, which need not rise and holds for a day at least. A password or a JSON Web Token creates a device, and the
 * answer has its token. With that token the device comes back.
 */
export type QuietLoginRequest = {
  /** The name of the user. It may be left out with a JSON Web Token. */
  name?: string;
  /** For the list of devices. If it is not given, it stays as it was. */
  kind?: DeviceKind;
  /** What the user calls this device. If it is not given, it stays as it was. */
  label?: string;
  /**
   * The program's word for this device. With a password or a JSON Web Token, the same word is the same device, with
   * another token. Without a word a new device is created.
   */
  device?: string;
  /** The program cannot keep a token: the device is forgotten an hour after it was used last. */
  temporary?: boolean;
  /** Exactly one of `password`, `token` and `jwt` is given. */
  password?: string;
  /** The token of the device. */
  token?: Bytes;
  /**
   * A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates the account if there
   * is none.
   */
  jwt?: string;
};

/** A member reacted to a message. */
export type ReactionAddedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "reaction.added";
  data: RevisionData;
};

/** A reaction was taken back. If an admin has recalled it, `message` stands in the place of `reaction` and `count`. */
export type ReactionRemovedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "reaction.removed";
  data: RevisionData;
};

/** Some of the users who have reacted to a message. */
export type ReactionsPage = {
  conversation: Id;
  seq: number;
  reactions: Reactor[];
  /** The `page` of the next request; none: that was all. */
  next?: string;
};

/** Lists who has reacted to a message and how, ordered by id. */
export type ReactionsRequest = {
  conversation: ConversationInput;
  seq: number;
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many users, up to 256. */
  limit?: number;
};

/** How one user has reacted. */
export type Reactor = {
  user_id: Id;
  user: string;
  with: string[];
};

/** Marks all messages up to this one as read. */
export type ReadRequest = {
  conversation: ConversationInput;
  /** The number of a message. */
  seq: number;
};

/** Who has received and read a message, apart from its sender. */
export type ReadersPage = {
  conversation: Id;
  seq: number;
  /** How many members can see the message. */
  members: number;
  /** How many of them have received it. */
  delivered: number;
  /** How many of them have read it. */
  read: number;
  /** Some of those who have read it. */
  readers: string[];
  /** The `page` of the next request; none: that was all. */
  next?: string;
};

/** Lists who has read a message, ordered by id. */
export type ReadersRequest = {
  conversation: ConversationInput;
  seq: number;
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

/** Why something is reported. */
export type Reason =
  | "spam" | "abuse" | "threat" | "sexual" | "minor" | "illegal" | "other";

/** The recall of a message, or the tombstone of the message. */
export type RecallData = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  /** As in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** In a direct chat: the name of the other user, unless that is a service. */
  to?: string;
  /** That user does not get the message, because of a block or a setting. */
  held?: boolean;
  /** With `people`: the sender, the other user of a direct chat, and the members whom an event names. */
  people?: Profile[];
  room?: RoomContext;
  /** The seq of the message that was recalled. */
  target: number;
  change?: RevisionKind;
  why?: TombstoneWhy;
  /** The seq of the message whose thread has lost this reply. */
  thread?: number;
  /** The message has disappeared before its turn. One that disappears later causes no event. */
  expired?: boolean;
};

/** How far a member has come in a conversation. */
export type Receipt = {
  conversation: Id;
  user_id: Id;
  /** The member has received all messages up to this seq. */
  delivered: number;
  /** The member has read all messages up to this seq. */
  read: number;
};

/** Creates an account. */
export type RegisterRequest = {
  /** 1 to 64 of a-z 0-9 . _ - */
  name: string;
  /** 8 to 256 bytes. */
  password: string;
};

/** A new account. */
export type RegistrationData = {
  /** The name of the user. */
  user: string;
  /** With `people`: the users whom the event is about. */
  people?: Profile[];
  by: RegistrationMeans;
};

/** How an account was created. */
export type RegistrationMeans = "password" | "jwt" | "service";

/** A report that the user made. */
export type Report = {
  time: Time;
  conversation?: Id;
  /** 0: no message was reported. */
  seq: number;
  user: string;
  reason: Reason;
};

/** The reports that the user made. */
export type ReportList = {
  /** Oldest first. */
  reports: Report[];
};

/** Asks moderators to look at messages, a room or a user. */
export type ReportRequest = {
  /** Without it the user is reported. */
  conversation?: ConversationInput;
  /** Up to 20 messages. Without any the conversation is reported. */
  seqs?: number[];
  /** The reported user. In a live room: who wrote what the text quotes. */
  user?: string;
  reason: Reason;
  /** A comment for the moderators. */
  text?: string;
  /**
   * Up to 300. They open the sealed records among the evidence: the messages, their edits, and five records before
   * each.
   */
  secrets?: MessageSecretInput[];
};

/** Lists the reports that the user made. */
export type ReportsRequest = object;

/**
 * Gives the name for `id:` and an app's id of a user, or the room for `key:` and an app's key. Neither need exist. Any
 * API key may ask.
 */
export type ResolveRequest = {
  text?: string;
};

/** What an app's id or key stands for. */
export type Resolved = {
  name?: string;
  room?: Id;
};

/** How long messages are kept. A message that is beyond either limit is deleted. */
export type Retention = {
  /** The greatest age; 0: no limit. */
  seconds: number;
  /** How many of the last messages stay, without events and changes; 0: no limit. */
  messages: number;
};

/** How long messages are kept. A message that is beyond either limit is deleted. */
export type RetentionInput = {
  /** The greatest age; 0: no limit. */
  seconds?: number;
  /** How many of the last messages stay, without events and changes; 0: no limit. */
  messages?: number;
};

/**
 * Edits or recalls a message, or reacts to it. The answer comes once the change is durable. Messages and changes of a
 * device in a conversation have one order.
 */
export type ReviseRequest = {
  conversation: ConversationInput;
  /** As in `send`. */
  counter?: CounterInput;
  /** As in `send`. */
  previous?: CounterInput;
  /** The seq of the message. */
  target: number;
  change: RevisionKind;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: FileInput;
  location?: LocationInput;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: TimeInput;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
  /** An emoji or a word. */
  reaction?: string;
};

/** A change of a message, as in history. */
export type RevisionData = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  /** As in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** In a direct chat: the name of the other user, unless that is a service. */
  to?: string;
  /** That user does not get the message, because of a block or a setting. */
  held?: boolean;
  /** With `people`: the sender, the other user of a direct chat, and the members whom an event names. */
  people?: Profile[];
  room?: RoomContext;
  /** The seq of the message that is changed. */
  target: number;
  change: RevisionKind;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: File;
  location?: Location;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  /** The content is encrypted end to end, and is left out. */
  sealed?: boolean;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: File[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: Time;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
  reaction?: string;
  /** How many members react in this way now. */
  count?: number;
  /** Of the recall of a reaction: the seq of the message that has lost it. */
  message?: number;
};

/**
 * How a message is changed.
 * - `edit`: Replaces its content.
 * - `recall`: Removes its content everywhere but where it was received.
 */
export type RevisionKind =
  | "edit" | "recall" | "react" | "unreact";

/** A change of an earlier message. */
export type RevisionMessage = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  type: "revision";
  /** The seq of the message that is changed. */
  target: number;
  change: RevisionKind;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: File;
  location?: Location;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  sealed?: Sealed;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: File[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: Time;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
  reaction?: string;
  /** How many members react in this way now. */
  count?: number;
  /** Of the recall of a reaction: the seq of the message that has lost it. */
  message?: number;
};

/** Logs devices out for good: their tokens end, and their connections are closed. */
export type RevokeRequest = {
  /** Exactly one of `devices` and `others` is given. */
  devices?: ShortId[];
  /** All devices but the one that asks. */
  others?: boolean;
};

/** The rank of a member in a room. docs/build/protocol.md has a table of what each may do. */
export type Role = "member" | "admin" | "owner";

/** A room, without its members. */
export type Room = {
  room: Id;
  title: string;
  created: Time;
  access: Access;
  /** Its messages are not stored. */
  live: boolean;
  dissolved: boolean;
  /** It has no owner: backends manage it. */
  managed?: boolean;
  /** Left out if it is `joined`. */
  history?: HistoryAccess;
  /** The app's key of the room. Only services get it. */
  key?: string;
  tags?: string[];
  directory?: string;
  /** Lists of rooms leave it out. */
  data?: AppData;
  /** Its messages are encrypted end to end. */
  sealed?: boolean;
  /** Any member may seal the managed room. */
  sealable?: boolean;
};

/** A setting of a room has changed. `event_kind` says which. */
export type RoomChangedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "room.changed";
  data: RoomData;
};

/** What a webhook with `room` gets of the room, as it is when the event leaves. */
export type RoomContext = {
  key?: string;
  tags: string[];
  data?: AppData;
};

/** A room was created. */
export type RoomCreatedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "room.created";
  data: RoomData;
};

/** An event in the timeline of a room. */
export type RoomData = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  /** As in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** In a direct chat: the name of the other user, unless that is a service. */
  to?: string;
  /** That user does not get the message, because of a block or a setting. */
  held?: boolean;
  /** With `people`: the sender, the other user of a direct chat, and the members whom an event names. */
  people?: Profile[];
  room?: RoomContext;
  event_kind: EventKind;
  /** The names of the users whom it concerns. */
  members: string[];
  /** The new title or announcement, or the reason of a ban. */
  text?: string;
  /** The end of a mute (0: it is lifted), a ban (0: for ever), an offer or a link. */
  until?: Time;
  /**
   * The new value of `slow_changed`, `newcomers_changed` and `disappearing_changed`. Of `banned`: how far back messages
   * were recalled.
   */
  seconds?: number;
  /** The seq of the message in `pinned` and `unpinned`. */
  target?: number;
  /** The kind in English words, for people. */
  event: string;
  /** The role in `appointed`, `inviters_changed` and `mention_all_changed`. */
  role?: Role;
  /** Of `access_changed`. */
  access_kind?: Access;
  /** The same in English words. */
  access?: string;
  /** Of `keep_changed`. */
  keep?: Retention;
};

/** A room was dissolved. */
export type RoomDissolvedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "room.dissolved";
  data: RoomData;
};

/** An entry of the log of a room. Such events are not replayed, and do not pass a filter of users. */
export type RoomLogData = {
  conversation: Id;
  /** Only if version 0.1.0 wrote the event into the timeline. */
  seq?: number;
  ordinal?: number;
  time: Time;
  sender_id: Id;
  /** The name of the user who did it. */
  sender: string;
  client_id?: ClientId;
  /** As in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** In a direct chat: the name of the other user, unless that is a service. */
  to?: string;
  /** That user does not get the message, because of a block or a setting. */
  held?: boolean;
  /** With `people`: the sender, the other user of a direct chat, and the members whom an event names. */
  people?: Profile[];
  room?: RoomContext;
  event_kind: EventKind;
  /** The names of the users whom it concerns. */
  members: string[];
  /** The new title or announcement, or the reason of a ban. */
  text?: string;
  /** The end of a mute (0: it is lifted), a ban (0: for ever), an offer or a link. */
  until?: Time;
  /**
   * The new value of `slow_changed`, `newcomers_changed` and `disappearing_changed`. Of `banned`: how far back messages
   * were recalled.
   */
  seconds?: number;
  /** The seq of the message in `pinned` and `unpinned`. */
  target?: number;
  /** The kind in English words, for people. */
  event: string;
  /** The role in `appointed`, `inviters_changed` and `mention_all_changed`. */
  role?: Role;
  /** Of `access_changed`. */
  access_kind?: Access;
  /** The same in English words. */
  access?: string;
  /** Of `keep_changed`. */
  keep?: Retention;
};

/** Some entries of the log of a room, newest first. */
export type RoomLogPage = {
  room: Id;
  /** Each is an event, whose seq counts the entries of the log. In Cap'n Proto each is a framed ServerFrame. */
  messages: Message[];
  /** The `before` of the next request; none: that was all. */
  next?: number;
};

/** For admins: shows what was done to people in a room, newest first. */
export type RoomLogRequest = {
  room: Id;
  /** Only entries with a lower number; 0: from the last entry on. */
  before?: number;
  /** At most so many, up to 256. */
  limit?: number;
  /** The `next` of the answer before. It takes the place of `before`. */
  page?: number;
};

/** Some rooms. */
export type RoomsPage = {
  rooms: Room[];
  /** Where the next page begins; none: that was all. There may be more though this page is empty. */
  next?: Id;
};

/** Lists all rooms, ordered by id. */
export type RoomsRequest = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

/** A content that only the members' devices can read. docs/build/sealed.md has its format. */
export type Sealed = {
  /** Names the key. */
  epoch: number;
  /** Up to 32 KiB. */
  body: Base64;
  /** The files that the body names, and then their thumbnails. */
  files?: SealedFile[];
};

/** An encrypted file. */
export type SealedFile = {
  /** The SHA-256 of the encrypted bytes. */
  sha256: Bytes;
  /** Their number. */
  size: number;
  /** Where the bytes are, as for a plain file. */
  url?: string;
};

/** An encrypted file. */
export type SealedFileInput = {
  /** The SHA-256 of the encrypted bytes. */
  sha256?: Bytes;
  /** Their number. */
  size: number;
  /** Where the bytes are, as for a plain file. */
  url?: string;
};

/** A content that only the members' devices can read. docs/build/sealed.md has its format. */
export type SealedInput = {
  /** Names the key. */
  epoch: number;
  /** Up to 32 KiB. */
  body: Base64;
  /** The files that the body names, and then their thumbnails. */
  files?: SealedFileInput[];
};

/** Finds the messages of a conversation that have all of the words, newest first. */
export type SearchRequest = {
  conversation: ConversationInput;
  /** The words. */
  text: string;
  /** Only messages with a lower seq; 0: from the head on. */
  before?: number;
  /** At most so many. */
  limit?: number;
  /** `people` adds the profiles of the users whom the page names. `data` adds their data. */
  with?: string[];
  /** The last word may be the beginning of one. The node needs --search-prefixes. */
  prefix?: boolean;
  /** The `next` of the answer before. It takes the place of `before`. */
  page?: number;
};

/** Sends a message. The answer comes once the message is durable. */
export type SendRequest = {
  /** The client message id: rises with each message of this device in this conversation. A repeat keeps it. */
  counter?: CounterInput;
  /**
   * The counter of the message sent before this one, if that one may still be on its way; else 0. A message that
   * overtook its predecessor is refused with `out_of_order`.
   */
  previous?: CounterInput;
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  file?: FileInput;
  location?: LocationInput;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The text grew and was not finished. Only the node sets it. */
  interrupted?: boolean;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** When the message disappears. Only the node sets it. */
  expires?: TimeInput;
  /**
   * Over a WebSocket whose `hello` lacks `rich`: so many characters at the end of `text` stand for the attachments.
   */
  fallback?: number;
  alert?: Alert;
  /** A conversation. The first message to @bob creates the direct chat. */
  to: ConversationInput;
};

/** A message or a change is durable. */
export type Sent = {
  conversation: Id;
  /** Its number in the conversation. */
  seq: number;
  time: Time;
  /** It had been stored before, and this is the first answer. Over HTTP the header Idempotent-Replayed says so. */
  repeated?: boolean;
  /** When the message disappears. A repeated answer lacks it; history has it. */
  expires?: Time;
};

/** What a node sends: exactly one answer or push. */
export type ServerFrame = {
  /** The id of the request that it answers. A push has none. */
  id?: number;
  /** Push: a new message, event or change in a conversation. The client acknowledges it. */
  message?: Message;
  sent?: Sent;
  /** The request was carried out. */
  done?: Done;
  /** Any request may get it instead of its answer. */
  error?: Error;
  welcome?: Welcome;
  session?: Session;
  conversations?: ConversationsPage;
  history?: HistoryPage;
  change?: Change;
  members?: MembersPage;
  /** Also a push: a conversation is new in the list, was left, or was read or changed on another device. */
  conversation?: Conversation;
  /** Push: a member has received or read more. */
  receipt?: Receipt;
  /** Push: the node is about to close this connection, and says why. */
  closing?: Closing;
  /** Push: the node asks for a `pong`. */
  ping?: Ping;
  /** Answers the client's `ping`. */
  pong?: Pong;
  versions?: VersionsPage;
  /** Push: the user hid messages on some device. */
  hidden?: Hidden;
  /** Push: a member is writing. */
  typing?: Typing;
  file_state?: FileState;
  file_piece?: FilePiece;
  /** Push: the relation between the user and another user has changed. */
  contact?: Contact;
  contacts?: ContactsPage;
  /**
   * Push: the presence of a contact, or of a user whom this connection watches. Users who were never named are offline.
   */
  presence?: Presence;
  presences?: PresenceList;
  /**
   * Push: the node has lost its state of presence. Everybody is offline until the node says otherwise, and this
   * connection is neither away nor watching until it asks again.
   */
  presence_forgotten?: PresenceForgotten;
  readers?: ReadersPage;
  /** Push: a message in a live room. It has no seq, and is not acknowledged. */
  live?: Message;
  /** Push: this device has missed messages of a live room. */
  dropped?: Dropped;
  devices?: DeviceList;
  profile?: Profile;
  online_times?: OnlineTimes;
  found?: Found;
  notices?: NoticesPage;
  /** Only a node that has the hash of the token can compute these bytes. */
  proof?: Proof;
  accounts?: AccountsPage;
  rooms?: RoomsPage;
  privacy?: Privacy;
  /** Also a push: the user was invited, or the invitation is over. */
  invitation?: Invitation;
  invitations?: InvitationsPage;
  links?: LinkList;
  room_log?: RoomLogPage;
  /** Push, to admins: a new entry in the log of a room. It is not acknowledged. */
  logged?: Message;
  /** Push: another device of the user logged in for the first time, now or while this one was away. */
  device_added?: Device;
  reports?: ReportList;
  /** How many bytes of the text the room has. The next piece begins there. */
  grown?: Grown;
  /** Also a push: a message grows. It is not acknowledged. */
  piece?: Piece;
  resolved?: Resolved;
  room?: Room;
  user?: User;
  token?: ShortToken;
  people?: PeoplePage;
  imported?: Imported;
  exported?: Exported;
  batches?: BatchesPage;
  keys?: KeysPage;
  key_log?: KeyLog;
  reactions?: ReactionsPage;
  threads?: ThreadsPage;
  /** Also a push: the user has read, followed or unfollowed a thread on some device. */
  thread?: Thread;
  push?: PushState;
};

/** A device is logged in. */
export type Session = {
  user_id: Id;
  device: ShortId;
  /** The secret of the device. There is none if the login was by token. */
  token?: Bytes;
  /** The node's clock. */
  time: Time;
  /** A secret that makes tickets for files. */
  ticket_key?: Bytes;
  /** The name of the user. It comes with `token`. */
  name?: string;
};

/** Sets after how long new messages disappear: all in a room, or the user's own in a direct chat. */
export type SetDisappearingRequest = {
  /** From 10 seconds to a year, counted from sending; 0: messages stay. */
  seconds: number;
  /** A conversation. The first message to @bob creates the direct chat. */
  to: ConversationInput;
};

/** Publishes the user's identity key and this device's key package. */
export type SetKeysRequest = {
  /** The user's public identity key, 32 bytes. If the node has another one, the answer is `conflict`. */
  identity: Base64;
  /** Replaces another identity, and deletes the packages of the other devices. */
  replace?: boolean;
  /** The device's public key, 32 bytes. */
  key: Base64;
  /** An MLS key package of up to 512 bytes. */
  package: Base64;
};

/** Sets either the state of this device, or who may see the user's presence. */
export type SetPresenceRequest = {
  /**
   * `active`: Somebody is at this device, as after its login. `away`: Nobody is. A user is away when all devices that
   * are online are.
   */
  state?: "active" | "away";
  /** It is durable when it is answered. */
  visibility?: Visibility;
};

/** Changes exactly one of the user's privacy settings. */
export type SetPrivacyRequest = {
  /** Who may begin a direct chat. */
  write?: Audience;
  /** Who may add the user to rooms. Others can only invite. */
  add?: Audience;
  /** Whose mentions count and notify. */
  mention?: Audience;
  /** Whether others see what the user read, and the user what they read. */
  receipts?: boolean;
  /** Whether others find the user in the public directory. */
  listed?: boolean;
};

/** Sets the user's display name and picture. */
export type SetProfileRequest = {
  /** The name that people see; may be empty. */
  display_name?: string;
  /** Where the user's picture is. file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
};

/**
 * Gives the node the push token of this device. A client calls it at each start. Without an `app` it removes the
 * device's tokens.
 */
export type SetPushRequest = {
  /** The name that the operator has given to the credentials. */
  app?: string;
  /**
   * The token of APNs in hexadecimal digits, or that of FCM. A request has exactly one of `token`, `fid` and
   * `subscription`.
   */
  token?: string;
  /** A Firebase installation id. */
  fid?: string;
  subscription?: PushSubscriptionInput;
  /** The token is one of PushKit. It gets only rings, and the device keeps its other token. */
  voip?: boolean;
  /** Notifications have no text of a message, whatever the app allows. */
  hide_text?: boolean;
  /** FCM sends data messages, which the app shows itself. */
  data_only?: boolean;
  words?: PushWordsInput;
};

/** Sets when the user's notifications make no sound. */
export type SetQuietHoursRequest = {
  /** As in 22:00. */
  from?: string;
  to?: string;
  /** An IANA time zone, such as Europe/Berlin. */
  zone?: string;
};

/** Confirms a batch of a feed, or extends its lease. If the lease is over, the answer is `conflict`. */
export type SettleRequest = {
  feed: number;
  /** The cursor of the batch. */
  cursor: Bytes;
  /** Seconds for which the lease holds from now on, 5 to 600. 0 confirms the batch. */
  keep?: number;
};

/** The id of a device or a link: 16 hexadecimal digits. */
export type ShortId = string;

/** A short token. It works where the token of a device does. */
export type ShortToken = {
  name: string;
  token: Bytes;
  expires: Time;
};

/** A range of seqs. */
export type Stay = {
  first: number;
  /** The last stay of a current member has none. */
  last?: number;
};

/** A range of seqs. */
export type StayInput = {
  first: number;
  /** The last stay of a current member has none. */
  last?: number;
};

/** Stops a growing message whose writer allows that. The text so far is stored as interrupted. */
export type StopGrowingRequest = {
  conversation: ConversationInput;
  sender_id: Id;
  /** As in the pieces. */
  counter: CounterInput;
};

/** A test of a webhook. */
export type TestData = {
  /** The id of the webhook. */
  webhook: number;
};

/** A thread, as one user sees it. */
export type Thread = {
  conversation: Id;
  /** The seq of the message that begins it. */
  root: number;
  replies: number;
  /** The seq of the last reply. */
  last: number;
  /** The user has read the replies up to this seq. */
  read: number;
  /** How many stand behind it, counted up to 100. They add nothing to the unread messages of the conversation. */
  unread: number;
  following: boolean;
};

/** Some of the threads that the user follows in a conversation. */
export type ThreadsPage = {
  threads: Thread[];
  /** The `before` of the next request; none: that was all. There may be more though this page is empty. */
  next?: number;
};

/** Lists the threads of a conversation that the user follows, newest root first. */
export type ThreadsRequest = {
  conversation: ConversationInput;
  /** Only threads whose root has a lower seq; 0: from the head on. */
  before?: number;
  /** At most so many, up to 50. */
  limit?: number;
  /** The `next` of the answer before. It takes the place of `before`. */
  page?: number;
};

/** A small picture of a file. It is another file of the sender. */
export type Thumbnail = {
  /** As in MIME: image/webp. */
  type: string;
  /** In bytes, up to 256 KiB. */
  size: number;
  /** The SHA-256 of the bytes. */
  sha256: Bytes;
  /** Decrypts the thumbnail. It stands only inside a sealed body. */
  key?: Bytes;
  /** Where the bytes are, as for a plain file. */
  url?: string;
};

/** A small picture of a file. It is another file of the sender. */
export type ThumbnailInput = {
  /** As in MIME: image/webp. */
  type?: string;
  /** In bytes, up to 256 KiB. */
  size: number;
  /** The SHA-256 of the bytes. */
  sha256?: Bytes;
  /** Decrypts the thumbnail. It stands only inside a sealed body. */
  key?: Bytes;
  /** Where the bytes are, as for a plain file. */
  url?: string;
};

/** Microseconds since 1970. */
export type Time = number;

/** Microseconds since 1970, a time or a day as in RFC 3339, or "forever". */
export type TimeInput = number | string;

/** Microseconds since 1970, or "forever". */
export type TimeOrForever = number | "forever";

/** Stands in the place of a message that is gone. */
export type TombstoneMessage = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  type: "tombstone";
  why: TombstoneWhy;
  /** It has disappeared at its time, and nobody has recalled it. */
  expired?: boolean;
  /** In history: how many replies its thread has. */
  replies?: number;
  /** In history: the seq of the last one. */
  last_reply?: number;
};

/**
 * Why a message is gone.
 * - `hidden`: The user has hidden it. Others see it.
 */
export type TombstoneWhy = "recalled" | "hidden";

/** A member is writing. */
export type Typing = {
  conversation: Id;
  user_id: Id;
};

/** Shows others that the user is writing. It is stored nowhere, and dropped under load. */
export type TypingRequest = {
  conversation: ConversationInput;
};

/** A kind of entry that a later version wrote. */
export type UnknownMessage = {
  conversation: Id;
  /** 1, 2, 3 ... without a gap in each conversation. */
  seq: number;
  /**
   * The number of countable messages up to this one. Unread is the ordinal of the head less that of the read cursor.
   */
  ordinal: number;
  /** When it was stored. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  client_id?: ClientId;
  type: "unknown";
};

/** An account, as the backend that manages it sees it. */
export type User = {
  name: string;
  /** The app's id of the user. */
  id?: string;
  /** The name that people see; may be empty. */
  display_name: string;
  /** Where the user's picture is. file:SHA256 names a file that the user has uploaded. */
  avatar: string;
  /** A backend keeps the user out. */
  locked: boolean;
  /** The account existed before. */
  repeated?: boolean;
  confined?: boolean;
  directory?: string;
  data?: AppData;
};

/** A user was away when a message was written. It is meant for push services, and needs no --notices. */
export type UserAwayEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "user.away";
  data: AbsenceData;
};

/** A user has blocked another one. */
export type UserBlockedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "user.blocked";
  data: BlockData;
};

/** Which of the fields count. The others stay as they are. */
export type UserChangesInput = {
  display_name?: boolean;
  avatar?: boolean;
  locked?: boolean;
  confined?: boolean;
  directory?: boolean;
};

/** A user. */
export type UserData = {
  /** The name of the user. */
  user: string;
  /** With `people`: the users whom the event is about. */
  people?: Profile[];
};

/** An account was closed. */
export type UserDeletedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "user.deleted";
  data: DeletionData;
};

/** The public keys of one user. */
export type UserKeys = {
  user_id: Id;
  name: string;
  /** Empty: the user has not set up keys. */
  identity: Base64;
  /** The public keys of the user's devices. */
  keys: Base64[];
  /** Their key packages in the same order, if they were asked for. */
  packages: Base64[];
};

/** An account was locked. */
export type UserLockedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "user.locked";
  data: LockData;
};

/** An account was created. */
export type UserRegisteredEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "user.registered";
  data: RegistrationData;
};

/** A user has ended a block. */
export type UserUnblockedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "user.unblocked";
  data: BlockData;
};

/** An account was unlocked. A lock that runs out is no event. */
export type UserUnlockedEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "user.unlocked";
  data: UserData;
};

/** The versions of a message. */
export type VersionsPage = {
  conversation: Id;
  seq: number;
  /** The message as it was sent, then its edits, oldest first. In Cap'n Proto each is a framed ServerFrame. */
  messages: Message[];
};

/** Shows what a message said before it was edited. */
export type VersionsRequest = {
  conversation: ConversationInput;
  /** The number of a message. */
  seq: number;
};

/** Who may see a user's presence. */
export type Visibility = "contacts" | "everyone" | "nobody";

/**
 * Something that happened. A webhook without content gets no text, body, file, attachments, location, reaction, data,
 * title or label.
 */
export type WebhookEvent =
  | MessageCreatedEvent | MessageEditedEvent | MessageRecalledEvent | ReactionAddedEvent | ReactionRemovedEvent
  | RoomCreatedEvent | RoomChangedEvent | RoomDissolvedEvent | MemberAddedEvent | MemberJoinedEvent | MemberLeftEvent
  | MemberRemovedEvent | MemberRoleEvent | MemberAskedEvent | MemberRefusedEvent | MemberInvitedEvent
  | MemberBannedEvent | MemberUnbannedEvent | MemberMutedEvent | UserRegisteredEvent | UserDeletedEvent
  | UserLockedEvent | UserUnlockedEvent | UserAwayEvent | DeviceAddedEvent | DeviceRevokedEvent | ContactAcceptedEvent
  | EventsLostEvent | WebhookTestEvent | UserBlockedEvent | UserUnblockedEvent;

/** An operator tests the webhook. */
export type WebhookTestEvent = {
  /** A repeat of the event has the same id. */
  id: string;
  /** When it happened. */
  time: Time;
  type: "webhook.test";
  data: TestData;
};

/** The node's limits and features. */
export type Welcome = {
  /** The version of the protocol. */
  version: number;
  /** The node's program and its version. */
  agent: string;
  max_frame_bytes: number;
  max_text_bytes: number;
  /** How many sends may be unanswered on this connection. More are refused with `no_credit`. */
  credit_sends: number;
  /** How many bytes these may have. */
  credit_bytes: number;
  /** After so many seconds of silence the node sends a `ping`. */
  ping_seconds: number;
  /** Where other nodes of the cluster listen for clients, best first: for when this one is gone. */
  nodes: string[];
  /** Where the user of the `hello` is served on the shortest path; empty if that is here, or not known. */
  home: string;
  /** The names of the features that the node offers. */
  features: string[];
  /** Names the node or its cluster, whatever its addresses. Anybody can claim it: see `prove`. */
  deployment: Bytes;
};

/** The answer to each request that has one. */
export type Answers = {
  hello: Welcome;
  register: Done;
  login: Session;
  logout: Done;
  change_password: Done;
  import_account: Session;
  send: Sent;
  read: Conversation;
  conversations: ConversationsPage;
  history: HistoryPage;
  create_room: Change;
  invite: Change;
  kick: Change;
  join: Change;
  leave: Change;
  members: MembersPage;
  ping: Pong;
  revise: Sent;
  versions: VersionsPage;
  hide: Done;
  typing: Done;
  change_room: Change;
  change_members: Change;
  put_file: FileState;
  get_file: FilePiece;
  keep_file: FileState;
  change_contact: Change;
  contacts: ContactsPage;
  set_presence: Done;
  ask_presence: PresenceList;
  change_conversation: Conversation;
  readers: ReadersPage;
  devices: DeviceList;
  revoke: Done;
  set_profile: Done;
  profile: Profile;
  online_times: OnlineTimes;
  search: Found;
  broadcast: Sent;
  notices: NoticesPage;
  confirm_notices: Done;
  prove: Proof;
  quiet_login: Session;
  act_for: Session;
  accounts: AccountsPage;
  rooms: RoomsPage;
  close_account: Done;
  get_avatar: FilePiece;
  set_privacy: Privacy;
  privacy: Privacy;
  expel: Change;
  enter: Change | Invitation;
  links: LinkList;
  room_log: RoomLogPage;
  invitations: InvitationsPage;
  report: Done;
  reports: ReportList;
  grow: Grown | Sent;
  growing: Piece;
  resolve: Resolved;
  get_room: Room;
  put_user: User;
  issue_token: ShortToken;
  people: PeoplePage;
  find_people: PeoplePage;
  find_rooms: RoomsPage;
  blocks: ContactsPage;
  stop_growing: Done;
  import_batch: Imported;
  export_page: Exported;
  chats: RoomsPage;
  pull: BatchesPage;
  settle: Done;
  set_keys: Done;
  keys: KeysPage;
  commit: Done;
  key_log: KeyLog;
  pin: Change;
  set_disappearing: Change;
  reactions: ReactionsPage;
  threads: ThreadsPage;
  change_thread: Thread;
  set_push: PushState;
  push: PushState;
  set_quiet_hours: PushState;
};

export const eventKinds: readonly EventKind[] = [
  "created", "added", "joined", "left", "removed", "banned", "unbanned", "asked", "refused", "appointed", "muted",
  "quieted", "unquieted", "renamed", "announced", "access_changed", "dissolved", "keep_changed", "offered",
  "inviters_changed", "slow_changed", "newcomers_changed", "invited", "recalled", "link_made", "link_revoked",
  "history_shared", "past_shared", "history_closed", "managed", "data_changed", "tags_changed", "directory_changed",
  "sealed", "sealable_changed", "pinned", "unpinned", "mention_all_changed", "disappearing_changed",
];
