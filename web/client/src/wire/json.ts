// Generated from openapi.json by `npm run generate`. Do not edit.

/** A message was written for a user who was offline. */
export type AbsenceData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  conversation: Id;
  kind: ConversationKind;
  /** The title of the room, or the name of the other user of a direct chat. */
  title?: string;
  /** The name of the sender. */
  sender: string;
  /** The seq of the message. */
  seq: number;
  time: Time;
  /** The number of unread messages in the conversation at that time, including this one. */
  unread: number;
  /** The number of those unread messages that mention the user. */
  mentions: number;
  /** This message mentions the user. */
  mentioned: boolean;
  /** The kinds of the user's devices. */
  device_kinds: DeviceKind[];
  room?: RoomContext;
};

/**
 * The way in which users enter a room.
 * - `closed`: Users enter only by an invitation or a link.
 * - `open`: Users join by themselves.
 * - `by_request`: Users ask to join, and an admin approves.
 */
export type Access = "closed" | "open" | "by_request";

/** An account, as services see it. */
export type Account = {
  name: string;
  /** The account belongs to a program, and not to a person. */
  service: boolean;
  created: Time;
  /** The time at which the user's last device went offline, or 0 if none ever did. */
  last_seen: Time;
  /** An operator or a backend has locked the account, so nobody can log in to it. */
  locked: boolean;
  /** The app's id of the user. */
  id?: string;
  confined?: boolean;
  directory?: string;
  /** The time at which an operator's or a moderator's lock ends. */
  locked_until?: TimeOrForever;
  /** A backend has locked the account. */
  locked_by_app?: boolean;
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  /** The name of the user's profile of rights, if a backend has given one. */
  rights?: string;
  /** A backend has deactivated the account. */
  deactivated?: boolean;
  /** The user moderates the watchable rooms of their tenant. */
  moderator?: boolean;
  /** The account has a password, so backends and JWTs cannot log in to it until it is adopted. */
  self_registered?: boolean;
};

/** One page of all accounts. */
export type AccountsPage = {
  accounts: Account[];
  /**
   * The `page` of the next request. It is left out on the last page. An empty page may still be followed by others.
   */
  next?: Id;
};

/** Lists all accounts, ordered by id. */
export type AccountsRequest = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

/** Acknowledges pushed messages. */
export type AckRequest = {
  /** The device holds all messages of each conversation up to its cursor. */
  cursors?: CursorInput[];
};

/** Makes the following requests those of the named user. It needs a `quiet_login` with an API key. */
export type ActForRequest = {
  name?: string;
};

/** Rooms with their data, the most recently active first. */
export type ActiveRooms = {
  rooms: Room[];
  /** The `page` of the next request. A page that has it may be short or empty. */
  next?: Bytes;
};

/** Adds users of no tenant to a room of a tenant. */
export type AddOutsidersRequest = {
  room: Id;
  /** The names of users of no tenant. Over HTTP, id:ID is here an id outside of all tenants. */
  outsiders: string[];
};

/**
 * The way in which a message notifies the devices of members who have not read it.
 * - `none`: The message notifies nobody.
 * - `ring`: The message is a call. It notifies at once, even if it has been read, and the notification expires after 45
 * seconds.
 */
export type Alert = "normal" | "none" | "ring";

/** Sets or removes an annotation. Only backends may, but a sender may remove a link preview. */
export type AnnotateRequest = {
  conversation: ConversationInput;
  seq: number;
  /** The name has 1 to 64 of the characters a-z, A-Z, 0-9, dot, colon, underscore and hyphen. */
  annotation: string;
  /** A JSON object. Without it the annotation is removed. */
  data?: AppData;
  /** A PNG, JPEG, GIF or WebP. Only the annotation `preview` has one. */
  picture?: Base64;
};

/** Named data that a backend or the node has added to a message. */
export type Annotation = {
  /** The name `preview` is that of the link preview. */
  name: string;
  /** A JSON object. */
  data: AppData;
  /**
   * The seq of the event that told of it. An annotation from before the message's `edited` may describe an earlier
   * text.
   */
  seq: number;
  /** The link preview has a picture. */
  picture?: boolean;
  /** The address at which the node serves the picture. */
  picture_url?: string;
};

/** Named data that a backend or the node has added to a message. */
export type AnnotationInput = {
  /** The name `preview` is that of the link preview. */
  name: string;
  /** A JSON object. */
  data: AppData;
  /**
   * The seq of the event that told of it. An annotation from before the message's `edited` may describe an earlier
   * text.
   */
  seq?: number;
  /** The link preview has a picture. */
  picture?: boolean;
  /** The address at which the node serves the picture. */
  picture_url?: string;
};

/** The app's own JSON object. */
export type AppData = Record<string, unknown>;

/** The settings of the whole app. */
export type AppSettings = {
  /** The callers who may create an account with a name and a password. */
  registration: Registration;
  /** The directory of new users and rooms outside of tenants. Users who register get none. */
  directory?: string;
  /** The type of new rooms that are created without one. */
  room_type?: string;
  /** The visibility of new users' presence, until they change it. */
  presence: Visibility;
  /** Turns on the search for messages, and indexes the earlier ones. */
  search: boolean;
};

/** Shows a word list that applies to the whole app. */
export type AppWordsRequest = {
  action: WordAction;
};

/** Reads the presence of users, or starts or stops watching it. */
export type AskPresenceRequest = {
  /** The names of the users whose presence is wanted. */
  names: string[];
  wish?: PresenceWish;
};

/** The people to whom a privacy setting gives a right. */
export type Audience = "everybody" | "contacts" | "nobody";

/** A page of the audit trail, oldest record first. */
export type AuditPage = {
  records: AuditRecord[];
  /**
   * The `page` of the next request. It is missing on the last page. With `user`, an empty page may be followed by
   * others.
   */
  next?: Bytes;
};

/** A change of access, keys, settings or a tenant, an export or a deletion. */
export type AuditRecord = {
  /** Unique, and in the order of the times. */
  id: Bytes;
  time: Time;
  /** The action, such as delete-tenant. Later releases may add actions. */
  action: string;
  /** One of user, backend, operator and node. */
  actor_kind: string;
  /** The name of a user, SERVICE/KEY for an API key, or the operator's key. */
  actor: string;
  tenant?: string;
  /**
   * The kind of what was changed, and its name or id: `tenant north`. A user who has been deleted has the hexadecimal
   * id in the place of the name, also in `actor`.
   */
  target: string;
  /** The new values, such as `after_days=30`. */
  detail?: string;
  /** The app's id of the user in `target`, until that user is deleted. */
  app_id?: string;
};

/** Reads the audit trail, oldest record first. */
export type AuditRecordsRequest = {
  /**
   * Only the records of this tenant, which may have been deleted. By default it is the tenant of the request, and
   * without one the answer has all records.
   */
  tenant?: string;
  /** Only records from this time on. */
  since?: TimeInput;
  /** Only records before this time. */
  until?: TimeInput;
  /** The `next` of the previous answer, or the `id` of a record. The page begins behind it. */
  page?: Bytes;
  /** The most records in the page: up to 100, which is the default. */
  limit?: number;
  /** Only the records whose target is this user, who may have been deleted. */
  user?: string;
};

/** A string of bytes in base64. */
export type Base64 = string;

/** The batches of a feed's events that are now leased to the worker that asked. */
export type BatchesPage = {
  batches: FeedBatch[];
  /** The shards that this answer covers, with one bit for each. Other nodes have the events of the other shards. */
  shards: Counter;
  waited_ms: number;
};

/** A user has blocked or unblocked another user, who is not told of it. */
export type BlockData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  /** The name of the user who was blocked or unblocked. */
  other: string;
};

/** Lists the users whom a user has blocked, ordered by id. */
export type BlocksRequest = {
  name: string;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
};

/**
 * Sends a message to every account. Each user gets it in the direct chat with the service. The content is a text, a
 * location or a custom body, without a reply or mentions.
 */
export type BroadcastRequest = {
  /** The client message id. It works as in `send`, and rises with each broadcast of this device. */
  counter?: CounterInput;
  /** The counter of the previous broadcast if that one may still be on its way, and otherwise 0. */
  previous?: CounterInput;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: TimeInput;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpanInput[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushTextInput;
  poll?: PollInput;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
};

/** Lists the open rooms of a directory, with member counts. */
export type BrowseRoomsRequest = {
  /** Only services name a directory; users browse the one in which they are listed. */
  directory?: string;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: Bytes;
  /** The greatest number of rooms on the page, up to 256. The default is 50. */
  limit?: number;
};

/** A string of bytes, written as two hexadecimal digits each. */
export type Bytes = string;

/** The permissions or the rights that the user has from now on. */
export type CanChange = {
  /**
   * The room whose permissions these are. Without it they are the user's rights. In a room, `invite` also needs the
   * user's right of that name.
   */
  conversation?: Id;
  can: string[];
  /**
   * Room types or profiles have changed. `can` says nothing, and a client asks again for the permissions of the rooms
   * that it shows.
   */
  stale?: boolean;
};

/** Cancels a scheduled deletion. The tenant gets back the state that it had before. */
export type CancelTenantDeletionRequest = {
  /** The name of the tenant. */
  tenant: string;
};

/** The reports of a message, a room or a user, or the flag of a word list. */
export type Case = {
  conversation: Id;
  /** The seq of the message, or 0 for a room or a user. */
  seq: number;
  /** It rises with each change. */
  version: number;
  /** One of message, room, user and live. */
  about: string;
  /** The name of the author, or of the user who was reported. */
  user?: string;
  /** The title of the room. */
  title?: string;
  opened: Time;
  /** The time at which the case is deleted. */
  until: Time;
  /** The number of reports. */
  count: number;
  /** The first reports. A list has only the first one. */
  reports: CaseReport[];
  decision: CaseDecision;
  decided?: Time;
  /** The evidence: copies of the message and of those around it. Lists leave it out. */
  messages?: Message[];
  /** The texts of sealed messages of the evidence that a reporter has opened. */
  unsealed?: UnsealedText[];
  people?: Profile[];
};

/** The state of a case. Only operators lock. */
export type CaseDecision =
  | "open" | "dismissed" | "erased" | "locked";

/** Identifies a case. */
export type CaseName = {
  conversation: Id;
  seq: number;
};

/** One report of a case. */
export type CaseReport = {
  /** The name of the reporter. It is missing if a word list has flagged the text. */
  by?: string;
  time: Time;
  reason: Reason;
  /** The reporter's words, or the words that were flagged. */
  text: string;
};

/** A page of cases, in no order of time. */
export type CasesPage = {
  cases: Case[];
  /** The `page` of the next request. It is missing on the last page. A page may be empty. */
  next?: Bytes;
  people?: Profile[];
};

/** Lists the cases of the tenant, which reports and word lists have opened. */
export type CasesRequest = {
  /** The `next` of the page before. */
  page?: Bytes;
  limit?: number;
  /** The list also has the cases that are decided. */
  decided?: boolean;
  /** With `people`, the answer has the profiles and the app's ids of the users whom it names. */
  with?: string[];
};

/** A room was created or changed, or its members have changed. */
export type Change = {
  room: Id;
  /** The seq of the event in the room. */
  seq: number;
  /** The change is durable, but some members will get it a little later, or were invited and have yet to accept. */
  pending: boolean;
  /** The user has asked to join, and an admin has yet to approve. Only the answer to `join` sets this field. */
  asked: boolean;
};

/**
 * Sends, withdraws or answers a contact request, removes a contact, blocks or unblocks a user, or sets a remark. The
 * answer names the direct chat of the two users. The node pushes the new state to the devices whose view of it changes.
 */
export type ChangeContactRequest = {
  /** The name of the other user. */
  name?: string;
  change: ContactChange;
  /** The greeting of a contact request, or the text of a remark. */
  text?: string;
};

/**
 * Pins, mutes or hides a conversation, marks it as unread, or sets which of its messages notify. A request does exactly
 * one of these, and the node pushes the change to the user's other devices.
 */
export type ChangeConversationRequest = {
  conversation: ConversationInput;
  /** A pinned conversation comes before the others in the user's list. */
  pinned?: boolean;
  /** The time at which the mute ends. With 0 the mute is lifted, and with the largest number it never ends. */
  muted_until?: TimeInput;
  /** A hidden conversation leaves the list of shown ones until somebody writes in it. */
  hidden?: boolean;
  /**
   * The conversation is marked as unread from this seq on, until the next `read`. With 0 the mark is removed. No other
   * user sees the mark.
   */
  unread_from?: number;
  notify?: Notify;
};

/**
 * Bans or unbans users, changes their role or data, mutes them, or decides their requests to join. A request does
 * exactly one of these.
 */
export type ChangeMembersRequest = {
  room: Id;
  /** The names of the users whom the change concerns. */
  members: string[];
  /**
   * `ban`: Bans the users, whether they are members or not. `unban`: Lifts the ban of the users. `approve`: Admits
   * users who have asked to join. `refuse`: Refuses users who have asked to join.
   */
  change?: "ban" | "unban" | "approve" | "refuse";
  /** The new role, which is `member` or `admin`. To change the owner, offer the room with `change_room`. */
  role?: Role;
  /** The time at which the mute ends. With 0 the mute is lifted. */
  muted_until?: TimeInput;
  /**
   * A merge patch (RFC 7396) for the data of the users' memberships, which has up to 512 bytes. This field needs an API
   * key.
   */
  data?: AppData;
  /** Gives the members a role that the room's type adds, in the place of member or admin. */
  app_role?: string;
};

/** Changes the password, and logs all other devices out. */
export type ChangePasswordRequest = {
  /** The current password. */
  old: string;
  /** The new password, of 8 to 256 bytes. */
  new: string;
};

/** Changes exactly one setting of a room. An event tells the members. */
export type ChangeRoomRequest = {
  room: Id;
  title?: string;
  /** A text that all members see. An empty text removes the announcement. */
  announcement?: string;
  access?: Access;
  /** In a quiet room only admins may write. */
  quiet?: boolean;
  /**
   * The name of the member to whom the owner offers the room. The member may claim it for 7 days. The owner's own name
   * withdraws the offer.
   */
  owner?: string;
  /** Dissolves the room. Members can then only read it and leave it. */
  dissolve?: true;
  /** The room's retention. The operator's retention applies too, and may delete messages sooner. */
  keep?: RetentionInput;
  /**
   * Makes the user the owner of a room that was offered to the user or has no owner. The former owner becomes an admin.
   */
  claim?: true;
  /** The lowest role that may invite. */
  inviters?: Role;
  /** The number of seconds that a member must wait between two messages. */
  slow?: number;
  /** The number of seconds that a new member must wait before writing. */
  newcomers?: number;
  history?: HistoryAccess;
  /**
   * Makes the room a managed room, which has no owner. If the key's own account was the owner, it leaves the room;
   * another owner becomes an admin. This field needs an API key.
   */
  managed?: true;
  /** A merge patch (RFC 7396) for the room's data. This field needs an API key. */
  data?: AppData;
  /** The new tags, which replace all tags of the room. This field needs an API key. */
  tags?: string[];
  /**
   * The directory in which the room is listed, unless its access is `closed`. An empty name removes the room from the
   * directory. This field needs an API key.
   */
  directory?: string;
  /** Any member may seal the managed room. A room that is already sealed stays sealed. This field needs an API key. */
  sealable?: boolean;
  /** Every member may send with `mention_all`, and not only admins. */
  members_mention_all?: boolean;
  /** The name of the room's type, or an empty text for none. Only backends set it. */
  type?: string;
  /** A PNG, JPEG, GIF or WebP of up to 40 KiB. An empty one removes the picture. */
  picture?: Base64;
  /** Stores no event if the setting has this value already. A picture always counts as changed. */
  if_changed?: boolean;
};

/**
 * Marks the replies of a thread as read, or follows or unfollows the thread. A request does exactly one of these, and
 * the node pushes the change to the user's devices.
 */
export type ChangeThreadRequest = {
  conversation: ConversationInput;
  /** The seq of the message that begins the thread. */
  root: number;
  /** The user has read the replies up to this seq. */
  read?: number;
  /**
   * The user follows the thread, so `threads` lists it. Once this is set to false, no reply or mention makes the user
   * follow the thread again.
   */
  following?: boolean;
};

/** Lists all direct chats, ordered by id. They have no titles. */
export type ChatsRequest = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

/** Takes messages of a live room off the screens of its members. */
export type ClearLiveRequest = {
  room: Id;
  /** The authors of the messages. */
  members: string[];
  /** The `time` of one message. Without it, all messages of the authors are cleared. */
  time?: TimeInput;
};

/** A frame from a client has a request id and exactly one request. */
export type ClientFrame = {
  /** The request id is any number but 0, and the answer repeats it. `ack` and `pong` need none. */
  id?: number;
  /** Opens the protocol. It must be the first frame of a connection. */
  hello?: HelloRequest;
  /** Creates an account. */
  register?: RegisterRequest;
  /** Logs a device in, or creates a new one. */
  login?: LoginRequest;
  /** Logs this device out and removes it. The node then closes the connection. */
  logout?: LogoutRequest;
  /** Changes the password, and logs all other devices out. */
  change_password?: ChangePasswordRequest;
  /** Creates an account without a password, and a token for it. */
  import_account?: ImportAccountRequest;
  /** Sends a message. */
  send?: SendRequest;
  /** Acknowledges pushed messages. */
  ack?: AckRequest;
  /** Marks all messages of a conversation up to the given seq as read. */
  read?: ReadRequest;
  /** Lists the user's conversations. */
  conversations?: ConversationsRequest;
  /** Reads a range of messages by seq or by time, oldest first. */
  history?: HistoryRequest;
  /** Creates a room. */
  create_room?: CreateRoomRequest;
  /** Adds users to a room. Users whose privacy settings forbid that get an invitation instead. */
  invite?: InviteRequest;
  /** Removes members from a room. */
  kick?: KickRequest;
  /** Joins a room, accepts an invitation, or asks an admin for admission. */
  join?: JoinRequest;
  /** Leaves a room, or declines an invitation. */
  leave?: LeaveRequest;
  /** Lists the members of a room, and shows its settings. */
  members?: MembersRequest;
  /** Asks the node for a `pong`, to test the connection. */
  ping?: PingRequest;
  /** Answers the node's `ping`. */
  pong?: PongRequest;
  /** Edits or recalls a message, or reacts to it. */
  revise?: ReviseRequest;
  /** Lists the original of a message and its edits. */
  versions?: VersionsRequest;
  /** Hides messages from this user, on all devices. */
  hide?: HideRequest;
  /** Shows other members that the user is typing. The node does not store this, and drops it under load. */
  typing?: TypingRequest;
  /** Changes exactly one setting of a room. An event tells the members. */
  change_room?: ChangeRoomRequest;
  /**
   * Bans or unbans users, changes their role or data, mutes them, or decides their requests to join. A request does
   * exactly one of these.
   */
  change_members?: ChangeMembersRequest;
  /** Uploads a piece of a file. */
  put_file?: PutFileRequest;
  /** Downloads a piece of the file of a message or an edit that the user can see. */
  get_file?: GetFileRequest;
  /** Makes the file of a message the user's own, so that the user may send it in other messages. */
  keep_file?: KeepFileRequest;
  /** Sends, withdraws or answers a contact request, removes a contact, blocks or unblocks a user, or sets a remark. */
  change_contact?: ChangeContactRequest;
  /** Lists contacts, contact requests or blocked users, ordered by id. */
  contacts?: ContactsRequest;
  /** Sets either the state of this device, or who may see the user's presence. */
  set_presence?: SetPresenceRequest;
  /** Reads the presence of users, or starts or stops watching it. */
  ask_presence?: AskPresenceRequest;
  /**
   * Pins, mutes or hides a conversation, marks it as unread, or sets which of its messages notify. A request does
   * exactly one of these, and the node pushes the change to the user's other devices.
   */
  change_conversation?: ChangeConversationRequest;
  /** Lists the members who have read a message, ordered by id. */
  readers?: ReadersRequest;
  /** Lists the user's devices. */
  devices?: DevicesRequest;
  /** Logs devices out for good. Their tokens become invalid, and their connections are closed. */
  revoke?: RevokeRequest;
  /** Sets the user's display name and picture. */
  set_profile?: SetProfileRequest;
  /** Reads the profile of the named user, or without a name the user's own. */
  profile?: ProfileRequest;
  /** Shows when a user was online. */
  online_times?: OnlineTimesRequest;
  /** Finds the messages of a conversation that have all of the words, newest first. */
  search?: SearchRequest;
  /** Sends a message to every account. Each user gets it in the direct chat with the service. */
  broadcast?: BroadcastRequest;
  /**
   * Lists notices about users who were offline when a message was written for them, oldest first. A notice is listed
   * again until it is confirmed.
   */
  notices?: NoticesRequest;
  /** Confirms notices, so that they are not listed again. */
  confirm_notices?: ConfirmNoticesRequest;
  /** Asks the node to prove that it has the hash of a device's token, before the client sends it the token. */
  prove?: ProveRequest;
  /**
   * Logs in for requests only. The device is not shown as online, gets no pushes, and may have any number of such
   * connections. A later `quiet_login` on the same connection changes the user. After this login the `counter` of a
   * send is an idempotency key: it may be any number, need not rise, and is remembered for at least a day.
   */
  quiet_login?: QuietLoginRequest;
  /** Makes the following requests those of the named user. It needs a `quiet_login` with an API key. */
  act_for?: ActForRequest;
  /** Lists all accounts, ordered by id. */
  accounts?: AccountsRequest;
  /** Lists all rooms, ordered by id. */
  rooms?: RoomsRequest;
  /**
   * Closes the named account, or without a name the user's own. Nobody can log in to it any more, and the user leaves
   * all rooms.
   */
  close_account?: CloseAccountRequest;
  /** Downloads a piece of the file that a user's profile names. */
  get_avatar?: GetAvatarRequest;
  /** Changes exactly one of the user's privacy settings. */
  set_privacy?: SetPrivacyRequest;
  /** Shows the user's privacy settings. */
  privacy?: PrivacyRequest;
  /** Bans users for a time and with a reason, and can recall their recent messages. The users need not be members. */
  expel?: ExpelRequest;
  /** Joins a room by a link. */
  enter?: EnterRequest;
  /** Makes, revokes or lists links into a room. Admins see all links, and other members their own. */
  links?: LinksRequest;
  /** Shows an admin the room's log of invitations, bans, mutes and similar acts, newest first. */
  room_log?: RoomLogRequest;
  /** Lists the user's invitations, ordered by the ids of the rooms. */
  invitations?: InvitationsRequest;
  /** Asks moderators to look at messages, a room or a user. */
  report?: ReportRequest;
  /** Lists the reports that the user made. */
  reports?: ReportsRequest;
  /**
   * Writes a text in pieces while members read along. The node stores the message only when it ends or is interrupted.
   */
  grow?: GrowRequest;
  /** Reads the text that a growing message has so far, for a reader that has missed a piece. */
  growing?: GrowingRequest;
  /**
   * Turns `id:` and an app's id into a user's name, or `key:` and an app's key into a room's id. For an API key, the
   * user or room need not exist. A user can resolve only the key of a room of which they are a member, or which their
   * directory lists.
   */
  resolve?: ResolveRequest;
  /** Shows a room and its settings to a member or a backend. */
  get_room?: GetRoomRequest;
  /** Changes an account. If the account does not exist, it is first created, without a password or a device. */
  put_user?: PutUserRequest;
  /**
   * Issues a short token for a user, and creates the account if it does not exist. The node does not store the token.
   */
  issue_token?: IssueTokenRequest;
  /** Reads the profiles of several users. Unknown names are left out. */
  people?: PeopleRequest;
  /** Finds users in a directory by the beginnings of the words of their display names. */
  find_people?: FindPeopleRequest;
  /** Finds rooms in a directory by the beginnings of the words of their titles. */
  find_rooms?: FindRoomsRequest;
  /** Lists the users whom a user has blocked, ordered by id. */
  blocks?: BlocksRequest;
  /** Stops a growing message whose writer allows that. The text so far is stored as interrupted. */
  stop_growing?: StopGrowingRequest;
  /**
   * Imports a part of a conversation from another system. Until its last batch the conversation accepts no other
   * request.
   */
  import_batch?: ImportBatchRequest;
  /** Shows the settings and the current and past members of a conversation, as `import_batch` takes them. */
  export_page?: ExportPageRequest;
  /** Lists all direct chats, ordered by id. They have no titles. */
  chats?: ChatsRequest;
  /** Leases events of a feed from the node that leads a shard. */
  pull?: PullRequest;
  /** Confirms a batch of a feed, or extends its lease. If the lease has ended, the answer is `conflict`. */
  settle?: SettleRequest;
  /** Publishes the user's identity key and this device's key package. */
  set_keys?: SetKeysRequest;
  /** Reads the public keys of users. Unknown names are left out. */
  keys?: KeysRequest;
  /** Begins a new epoch of a sealed conversation. The first commit seals it. */
  commit?: CommitRequest;
  /** Reads the commits of a conversation, oldest first. */
  key_log?: KeyLogRequest;
  /** Pins a message of a room for all members, or unpins it. The members get an event. */
  pin?: PinRequest;
  /**
   * Sets the time after which new messages disappear. In a room it applies to all messages, and in a direct chat to the
   * user's own.
   */
  set_disappearing?: SetDisappearingRequest;
  /** Lists the users who have reacted to a message, with their reactions, ordered by id. */
  reactions?: ReactionsRequest;
  /** Lists the threads of a conversation that the user follows, newest root first. */
  threads?: ThreadsRequest;
  /**
   * Marks the replies of a thread as read, or follows or unfollows the thread. A request does exactly one of these, and
   * the node pushes the change to the user's devices.
   */
  change_thread?: ChangeThreadRequest;
  /**
   * Gives the node the push token of this device. A client sends it at each start. Without an `app` the request removes
   * the device's tokens.
   */
  set_push?: SetPushRequest;
  /** Shows the push apps, which of them this device has a token for, and the user's quiet hours. */
  push?: PushRequest;
  /** Sets the hours in which the user's notifications make no sound. */
  set_quiet_hours?: SetQuietHoursRequest;
  /** Reads or replaces encrypted bytes that the user's devices share. */
  vault?: VaultRequest;
  /** Creates a tenant, or suspends or resumes it. */
  put_tenant?: PutTenantRequest;
  /** Shows a tenant, and how far its deletion has come. */
  get_tenant?: GetTenantRequest;
  /** Begins to delete a tenant with all of its users, conversations and files. */
  delete_tenant?: DeleteTenantRequest;
  /** Lists all tenants. */
  tenants?: TenantsRequest;
  /** Adds users of no tenant to a room of a tenant. */
  add_outsiders?: AddOutsidersRequest;
  /** Creates or replaces a room type. */
  put_room_type?: PutRoomTypeRequest;
  /** Deletes a room type. In rooms that still have it, members may do nothing. */
  delete_room_type?: DeleteRoomTypeRequest;
  /** Creates or replaces a profile of rights. */
  put_profile?: PutProfileRequest;
  /** Deletes a profile of rights. Users who still have it have no rights. */
  delete_profile?: DeleteProfileRequest;
  /** Shows all room types and profiles of rights. */
  rights?: RightsRequest;
  /** Sets the members and roles of a managed room, and the given settings. */
  set_roster?: SetRosterRequest;
  /** Replaces a word list of the tenant or of a room type. */
  put_words?: PutWordsRequest;
  /** Shows a word list of the tenant or of a room type. */
  words?: WordsRequest;
  /** Lists the cases of the tenant, which reports and word lists have opened. */
  cases?: CasesRequest;
  /** Shows a case with its evidence. */
  get_case?: GetCaseRequest;
  /** Dismisses a case, or erases its messages. */
  decide_case?: DecideCaseRequest;
  /** Sets or removes an annotation. Only backends may, but a sender may remove a link preview. */
  annotate?: AnnotateRequest;
  /** Votes in a poll. */
  vote?: VoteRequest;
  /** Ends a poll. */
  end_poll?: EndPollRequest;
  /** Sends a small event to the members who are online. It is never stored. */
  signal?: SignalRequest;
  /** Stores a message that the node sends later. */
  schedule?: ScheduleRequest;
  /** Cancels a scheduled message, or dismisses one that was refused. */
  unschedule?: UnscheduleRequest;
  /** Lists the scheduled messages of the user that wait or were refused. */
  list_scheduled?: ListScheduledRequest;
  /** Asks for the event `timer.unread` for each member who has not read a message in time. */
  remind?: RemindRequest;
  /** Lists the messages of a conversation that have pictures or files, newest first. */
  files?: FilesRequest;
  /** Searches the conversations of the user, the most recently active first. */
  search_all?: SearchAllRequest;
  /** Lists the threads with unread replies that the user follows, in all conversations. */
  unread_threads?: UnreadThreadsRequest;
  /** Marks all conversations and threads of the user as read. */
  read_all?: ReadAllRequest;
  /** Lists rooms by tags, type and member, the most recently active first. */
  query_rooms?: QueryRoomsRequest;
  /** Tells how far a message has come on its way to a user, and which rule holds it back. */
  delivery?: DeliveryRequest;
  /** Deletes a room or a direct chat permanently. This and the next five need the feature `lifecycle`. */
  delete_conversation?: DeleteConversationRequest;
  /** Reads one page of all that is stored about a user. */
  export_user?: ExportUserRequest;
  /** Closes an account, and erases its data from the disks of all nodes. */
  erase_user?: EraseUserRequest;
  /** Tells whether that is finished. */
  get_erasure?: GetErasureRequest;
  /** Shows a tenant's usage in one month, by day. */
  usage?: UsageRequest;
  /** Replaces the quotas of a tenant. */
  put_quotas?: PutQuotasRequest;
  /** Tells how far the deletion of an account has come. This and the next five need the feature `erasure`. */
  get_user_deletion?: GetUserDeletionRequest;
  /** Deletes a room or a direct chat, and erases its data from the disks of all nodes. */
  erase_conversation?: EraseConversationRequest;
  /** Tells how far the last deletion of a conversation has come. */
  get_conversation_deletion?: GetConversationDeletionRequest;
  /** Deletes a tenant, and erases its data from the disks of all nodes. */
  erase_tenant?: EraseTenantRequest;
  /** Tells how far the last deletion of a tenant has come. */
  get_tenant_deletion?: GetTenantDeletionRequest;
  /** Deletes a case with its evidence. */
  delete_case?: DeleteCaseRequest;
  /** Suspends a tenant, and deletes it after some days. A repeat keeps the date. */
  schedule_tenant_deletion?: ScheduleTenantDeletionRequest;
  /** Cancels a scheduled deletion. The tenant gets back the state that it had before. */
  cancel_tenant_deletion?: CancelTenantDeletionRequest;
  /** Keeps a user out, stops their notifications, and frees their seat in the tenant. */
  deactivate_user?: DeactivateUserRequest;
  /** Lets a deactivated user in again, if the tenant has a free seat. */
  reactivate_user?: ReactivateUserRequest;
  /** Reads the audit trail, oldest record first. */
  audit_records?: AuditRecordsRequest;
  /**
   * Shows a room live on this connection. A non-member gets its new records, and everybody gets the viewer count and,
   * with the permission `see_members`, changes of the members.
   */
  watch?: WatchRequest;
  /** Ends a watch. */
  unwatch?: UnwatchRequest;
  /** Lists the open rooms of a directory, with member counts. */
  browse_rooms?: BrowseRoomsRequest;
  /** Issues a read-only token for anonymous viewers of watchable rooms. Use it with `quiet_login`, or over HTTP. */
  issue_viewer_token?: IssueViewerTokenRequest;
  /** Takes messages of a live room off the screens of its members. */
  clear_live?: ClearLiveRequest;
  /** Changes the settings of the whole app. */
  put_settings?: PutSettingsRequest;
  /** Shows the settings of the whole app. */
  settings?: SettingsRequest;
  /** Replaces a word list that applies to the whole app. */
  put_app_words?: PutAppWordsRequest;
  /** Shows a word list that applies to the whole app. */
  app_words?: AppWordsRequest;
};

/** The id that the sender gave a message. */
export type ClientId = {
  device: ShortId;
  counter: Counter;
};

/**
 * Closes the named account, or without a name the user's own. Nobody can log in to it any more, and the user leaves all
 * rooms.
 */
export type CloseAccountRequest = {
  name?: string;
};

/** The node pushes this before it closes the connection, with the reason. */
export type Closing = {
  code: ErrorCode;
  /** The cause in English words, for people to read. */
  text: string;
  /** This is true if the same request, with the same client message id, may succeed later. */
  retryable: boolean;
  /** A reader has stopped the growing message. The writer gets this field with the code `conflict`. */
  stopped?: boolean;
  /**
   * With `wrong_credentials`: the token has ended, but this device was not logged out. It keeps its data, and logs in
   * with a new token or JWT.
   */
  still_logged_in?: boolean;
  /** The number of milliseconds after which the request may be repeated, if it is retryable. */
  retry_after_ms?: number;
  /** The client addresses of other nodes, best first. The client should connect there at once. */
  elsewhere: string[];
};

/** Begins a new epoch of a sealed conversation. The first commit seals it. */
export type CommitRequest = {
  /** The `epoch` of the key log on which the commit builds. It is 0 if the direct chat does not exist yet. */
  base?: number;
  /** The `head` of the key log on which the commit builds. It is 0 if the direct chat does not exist yet. */
  head?: number;
  /** The MLS commit. A new group that has a Welcome needs none. */
  commit?: Base64;
  /**
   * The MLS Welcome, if devices are added. The commit and the Welcome together have up to 512 KiB, or 116 KiB without
   * `readers`.
   */
  welcome?: Base64;
  copies?: HistoryCopyInput[];
  /**
   * The epoch is for messages that disappear, so the commit has no history copies. Without `readers` this field must
   * repeat `disappearing` of the key log.
   */
  disappearing?: boolean;
  /**
   * A tag of 32 bytes, by which members check for whom the history copies were made. A commit needs it in a room of
   * more than 50 members.
   */
  readers?: Base64;
  /**
   * The conversation, as its id or as @ and a user's name. The first message to @bob creates the direct chat with bob.
   */
  to: ConversationInput;
};

/** Confirms notices, so that they are not listed again. */
export type ConfirmNoticesRequest = {
  /** The notices to confirm. They must all come from the same shard. */
  notices?: NoticePlaceInput[];
};

/** The relation between the user and another user. */
export type Contact = {
  user_id: Id;
  name: string;
  state: ContactState;
  /** The time at which the state began. */
  since: Time;
  /** The text of the contact request. */
  greeting: string;
  /** The user's own note about the other user. */
  remark: string;
  /** The user has blocked the other user. */
  blocked: boolean;
};

/** Two users have become contacts. */
export type ContactAcceptedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "contact.accepted";
  data: ContactData;
};

/**
 * The change that the user makes in the relation to another user.
 * - `request`: Sends a contact request. If the other user has sent one too, the two become contacts.
 * - `withdraw`: Withdraws the user's contact request.
 * - `block`: Blocks the other user, whose messages in their direct chat no longer reach the user. The other user is not
 * told.
 * - `remark`: Sets a note about the other user that nobody else sees.
 */
export type ContactChange =
  | "request" | "withdraw" | "accept" | "reject" | "remove" | "block" | "unblock" | "remark";

/** Two users who are contacts now. */
export type ContactData = {
  /** The name of the user who accepted the contact request. */
  user: string;
  /** The name of the user who sent the contact request. */
  contact: string;
  /** The profiles of both users. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the users belong, if any. */
  tenant?: string;
};

/**
 * The people that a list of contacts has.
 * - `asking`: The list has the users to whom the user has sent a contact request.
 * - `asked`: The list has the users who have sent the user a contact request.
 */
export type ContactList =
  | "contacts" | "asking" | "asked" | "blocked";

/**
 * The state of the contact between two users.
 * - `asking`: The user has sent the other user a contact request.
 * - `asked`: The other user has sent the user a contact request.
 */
export type ContactState =
  | "none" | "asking" | "asked" | "contact";

/** One page of contacts, contact requests or blocked users. */
export type ContactsPage = {
  contacts: Contact[];
  /** The number of people on all pages of this list. */
  total: number;
  /** The `page` of the next request. It is left out on the last page. */
  next?: string;
};

/** Lists contacts, contact requests or blocked users, ordered by id. */
export type ContactsRequest = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
  which?: ContactList;
};

/** A message that a person or a bot wrote. */
export type ContentMessage = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  type: "message";
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: Sealed;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: File[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: Time;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpan[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushText;
  poll?: Poll;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
  /** The seq of the last edit. Only history has this field. */
  edited?: number;
  /** The number of members who have reacted, for each reaction. Only history has this field. */
  reactions?: Record<string, number>;
  /** The seq of the latest reaction of each kind, by which an admin recalls it. Only history has this field. */
  reaction_records?: Record<string, number>;
  /** The number of replies in the message's thread. Only history has this field. */
  replies?: number;
  /** The seq of the last reply in the message's thread. Only history has this field. */
  last_reply?: number;
  /** The data that backends have added to the message. Only history has this field. */
  annotations?: Annotation[];
  /** The state of its poll, once somebody has voted or ended it. Only history has this field. */
  tally?: Tally;
  /** The reader's own reactions. Only folded history has this field. */
  own_reactions?: string[];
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
  /** The number of unread messages. */
  unread: number;
  /** The user sees messages from this seq on. */
  first_seq: number;
  /** The last seq that a user who has left can see, or 0 while the user is a member. */
  last_seq: number;
  /** The last message. In Cap'n Proto it is a framed ServerFrame. */
  last?: Message;
  /**
   * The number of unread messages that mention the user. The node counts up to 1,000, and in a push the number may be
   * too small.
   */
  mentions: number;
  /** The time of the last activity in the conversation. */
  active: Time;
  pinned: boolean;
  /** The time at which the user's mute of the conversation ends, or 0 if it is not muted. */
  muted_until: TimeOrForever;
  hidden: boolean;
  /**
   * Retention has deleted the messages before `first_seq` that this device has not received. Only a push has this
   * field.
   */
  trimmed?: boolean;
  /**
   * The seq of the next message that the node pushes to this device, unless the device already holds more. Only a push
   * has this field.
   */
  next?: number;
  tags?: string[];
  /** The app's data of the room, if the request asked for it. Only current members get it. */
  data?: AppData;
  /** The app's data of the user's membership, if the request asked for it. Only current members get it. */
  member_data?: AppData;
  /** The messages of the conversation are encrypted end to end. */
  sealed?: boolean;
  /** The user has marked the conversation as unread from this seq on. */
  unread_from?: number;
  notify?: Notify;
  /** Messages were edited, reacted to, erased or hidden since the cursor in `changed_since`. */
  revised?: boolean;
  /** The seq by which `get_file` gets the room's picture. It changes with the picture. */
  picture?: number;
  /**
   * The last message that the user can see, with its last edit and without reactions, if the request asked for it. In
   * Cap'n Proto it is a framed ServerFrame.
   */
  preview?: Message;
  /** With `revised`: no other messages have changed. Without this list, any message may have. */
  revised_seqs?: number[];
  /** Retention has deleted the messages before this seq. Only the rows of a page have this field. */
  kept_from?: number;
  /** The node skips the records before `next` because of `max_backlog`. Only a push has this field. */
  skipped?: boolean;
  /** The time of the last message of the timeline, or of the user's joining if that was later. */
  sort_time?: Time;
  /** The unread thread-only replies that mention the user, up to 64. */
  thread_mentions?: number;
  /** The address at which the node serves the picture. */
  picture_url?: string;
};

/** The settings with which a conversation is imported or exported. A direct chat has only `time`. */
export type ConversationHead = {
  /** The time at which the conversation was created. No message may be older. */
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
  /** The number of seconds after which new messages disappear. */
  disappearing?: number;
  /** Only admins and the owner may write. */
  quiet?: boolean;
  /** The number of seconds that a member must wait between two messages. */
  slow?: number;
  /** The number of seconds that a new member must wait before writing. */
  newcomers?: number;
  inviters?: ConversationHeadInviters;
  /** Any member may seal the room, if it is managed. */
  sealable?: boolean;
  /** The owner has left, so a member may claim the room. Any other room without an owner is managed. */
  orphaned?: boolean;
  /** The name of the room's type, if it has one. */
  type?: string;
  picture?: Base64;
};

/** The settings with which a conversation is imported or exported. A direct chat has only `time`. */
export type ConversationHeadInput = {
  /** The time at which the conversation was created. No message may be older. */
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
  /** The number of seconds after which new messages disappear. */
  disappearing?: number;
  /** Only admins and the owner may write. */
  quiet?: boolean;
  /** The number of seconds that a member must wait between two messages. */
  slow?: number;
  /** The number of seconds that a new member must wait before writing. */
  newcomers?: number;
  inviters?: ConversationHeadInviters;
  /** Any member may seal the room, if it is managed. */
  sealable?: boolean;
  /** The owner has left, so a member may claim the room. Any other room without an owner is managed. */
  orphaned?: boolean;
  /** The name of the room's type, if it has one. */
  type?: string;
  picture?: Base64;
};

/**
 * The lowest role that may invite to an imported room.
 * - `usual`: Only backends invite to a managed room, and all members invite to any other.
 */
export type ConversationHeadInviters =
  | "usual" | "member" | "admin" | "owner";

/** The id of a conversation, or @bob for the direct chat with bob. */
export type ConversationInput = string;

/**
 * The kind of a conversation.
 * - `live`: A live room, which stores no messages.
 */
export type ConversationKind = "direct" | "room" | "live";

/**
 * The conversations that a list has, and their order.
 * - `all`: The list has all conversations, ordered by id.
 * - `shown`: The list has the conversations that are not hidden. Pinned ones come first, and then the most recently
 * active.
 * - `hidden`: The list has the hidden conversations, in the same order as `shown`.
 */
export type ConversationList = "all" | "shown" | "hidden";

/** One page of the user's conversations. */
export type ConversationsPage = {
  conversations: Conversation[];
  /** The number of conversations on all pages of this list. */
  total: number;
  /**
   * The number of unread messages in all conversations that are shown and not muted. Only the list `shown` has this and
   * the other counts.
   */
  unread: number;
  /** The number of unread messages in all conversations that are shown and muted. */
  muted_unread: number;
  /**
   * The number of unread mentions in all conversations that are shown. The node counts them only for the list `shown`.
   */
  mentions: number;
  /** The profiles of the users whom this page names, if the request asked for them. */
  people?: Profile[];
  /** The number that notifications put on the app's icon. The node counts it only while the user has a push token. */
  badge?: number;
  /** The value for `changed_since`, if the request asked for it. A node whose disk is full gives none. */
  cursor?: string;
  /** The conversations that are no longer in the list at all. */
  removed?: Id[];
  /** Further changes follow behind `cursor`. */
  more_changes?: boolean;
  /** The node cannot tell what has changed since that cursor. This is the first page of the list. */
  too_old?: boolean;
  /**
   * A part of the cluster is unavailable. The rows of its conversations may be out of date and lack their last message,
   * so the order, the filters and the totals may be wrong, too.
   */
  partial?: boolean;
  /** The sum of `thread_mentions` over all pages. */
  thread_mentions?: number;
  /** The `page` of the next request. It is left out on the last page. */
  next?: string;
};

/** Lists the user's conversations. */
export type ConversationsRequest = {
  /** The greatest number of conversations on the page, up to 256. */
  limit?: number;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, it includes the
   * app's data of rooms, memberships and profiles.
   */
  with?: string[];
  /** The list has only rooms with this tag. The totals count only the conversations that pass the filters. */
  tag?: string;
  /** The list has only conversations that have unread messages or are marked as unread. */
  unread?: boolean;
  /**
   * The page includes a `cursor` for `changed_since`. Both fields need the feature `changes`, and allow no filter and
   * no further page.
   */
  with_cursor?: boolean;
  /**
   * The `cursor` of an earlier page. The page then has the conversations that have changed since, whether they are
   * hidden or not, and the next cursor.
   */
  changed_since?: string;
  /** The page has only rooms that have all of these tags. */
  tags?: string[];
  /** The page has only conversations whose title contains each of these words, whatever their case and accents. */
  title?: string;
  /** The list leaves out rooms that the user is no longer in. It needs the feature `exact_list`. */
  current?: boolean;
  /** Each row includes its `preview`. It needs the feature `exact_list`. */
  previews?: boolean;
  /** Each row includes its `preview`, and no `last`. It needs the feature `compact`. */
  compact?: boolean;
  /** Orders and pages the list by `sort_time`, and not by `active`. Over HTTP this is the default. */
  by_sort_time?: boolean;
  /** The list to read. The default is `shown`. */
  which?: ConversationList;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
};

/** A 64-bit number in a string, because JavaScript would round it. */
export type Counter = string;

/** A 64-bit number, given as a number or as a string. */
export type CounterInput = number | string;

/** Creates a room. */
export type CreateRoomRequest = {
  /**
   * A random number that identifies the request. The same nonce from the same device gives the same room, so the
   * request may be repeated.
   */
  nonce?: CounterInput;
  title: string;
  /** The names of the users to add. The creator is a member too, unless the room is managed. */
  members?: string[];
  /** A live room stores no messages. Members who are online get them, or are told how many they missed. */
  live?: boolean;
  /**
   * A managed room has no owner, and only backends invite. This field needs an API key. A room also becomes managed if
   * the conversation list of the key's account is full.
   */
  managed?: boolean;
  history?: HistoryAccess;
  /**
   * The app's key of a managed room, of up to 256 bytes. If a room already has this key, nothing changes. This field
   * needs an API key.
   */
  key?: string;
  /** The app's own JSON object of up to 2 KiB, which current members can read. This field needs an API key. */
  data?: AppData;
  /** The tags by which members filter their lists: up to 8, of up to 32 bytes each. This field needs an API key. */
  tags?: string[];
  /** The directory in which the room is listed, unless its access is `closed`. This field needs an API key. */
  directory?: string;
  /**
   * The node refuses the room with `blocked` if one of its members has blocked another. The room may then have up to 8
   * members. This field needs an API key.
   */
  unless_blocked?: boolean;
  /** Any member may seal the managed room. This field needs an API key. */
  sealable?: boolean;
  /** The room is sealed from its first message. It cannot be live or have shared history. */
  sealed?: boolean;
  /** The name of the room's type. Only backends give one. */
  type?: string;
  access?: Access;
};

/** A cursor names one message by its conversation and its seq. */
export type CursorInput = {
  conversation: ConversationInput;
  /** The seq of the message, which is its number in the conversation. */
  seq: number;
};

/** Keeps a user out, stops their notifications, and frees their seat in the tenant. */
export type DeactivateUserRequest = {
  name: string;
  /**
   * Also logs out all devices of the user, which then delete their caches. This works for a user who is deactivated
   * already.
   */
  log_out?: boolean;
};

/** Dismisses a case, or erases its messages. */
export type DecideCaseRequest = {
  conversation: ConversationInput;
  seq: number;
  /** Either `dismissed`, or `erased`, which recalls the messages. */
  decision: CaseDecision;
  /** The version that the moderator has seen. Without it, the case must be open. */
  version?: number;
  /** A message for those who reported, and after `erased` also for the author. */
  tell?: string;
};

/** Deletes a case with its evidence. */
export type DeleteCaseRequest = {
  conversation: ConversationInput;
  /** The seq of the reported message, or 0 for a room or a user. */
  seq: number;
};

/** Deletes a room or a direct chat permanently. This and the next five need the feature `lifecycle`. */
export type DeleteConversationRequest = {
  conversation: ConversationInput;
  /**
   * An idempotency key, on a request-only connection. For at least a day, a repeat does not delete the later messages
   * of a direct chat.
   */
  counter?: CounterInput;
};

/** Deletes a profile of rights. Users who still have it have no rights. */
export type DeleteProfileRequest = {
  profile: string;
};

/** Deletes a room type. In rooms that still have it, members may do nothing. */
export type DeleteRoomTypeRequest = {
  type: string;
};

/** Begins to delete a tenant with all of its users, conversations and files. */
export type DeleteTenantRequest = {
  /** The name of the tenant. */
  tenant: string;
};

/** The receipt of the deletion of a user, a conversation or a tenant. */
export type Deletion = {
  state: DeletionState;
  /** The time at which the deletion began, or was scheduled. */
  requested: Time;
  /** The time at which the last node had purged its disk. */
  finished?: Time;
  /** A description of what the deletion is waiting for, meant for display. */
  waits_for?: string;
  /**
   * The places that still have some of the data: `evidence` of a case, or `events` that wait for a webhook or a feed.
   */
  retained_by?: string[];
  /** The cases that retain data, up to 16 of them. */
  cases?: CaseName[];
  /** The time at which a tenant's scheduled deletion begins. */
  delete_at?: Time;
};

/** A closed account. */
export type DeletionData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  /** The app's id of the user. */
  id?: string;
};

/**
 * A deletion ends at `deleted`, and an erasure at `erased`.
 * - `deleted`: No request returns the data. It stays on disk until a compaction or an erasure.
 * - `retained`: All is erased except what `retained_by` names. It becomes `erased` once that is gone.
 * - `scheduled`: The tenant is suspended until `delete_at`, and the deletion can still be cancelled.
 */
export type DeletionState =
  | "deleting" | "deleted" | "erasing" | "retained" | "erased" | "scheduled";

/** The way of one message to one user. */
export type Delivery = {
  /** Whether the conversation has the message. */
  stored: DeliveryStep;
  /** Whether a device of the user has acknowledged it. */
  delivered: DeliveryStep;
  /** Whether the user has read it, whatever receipts the user shows to others. */
  read: DeliveryStep;
  /** Whether a provider has accepted a push notification for it. */
  pushed: DeliveryStep;
};

/** Tells how far a message has come on its way to a user, and which rule holds it back. */
export type DeliveryRequest = {
  conversation: ConversationInput;
  seq: number;
  /** The name of the user. */
  name: string;
};

/**
 * Whether a message has passed a step. A pending step may still come, and of an unknown one the node has no record.
 */
export type DeliveryState =
  | "no" | "yes" | "pending" | "unknown";

/** One step on the way of a message. */
export type DeliveryStep = {
  state: DeliveryState;
  /** The name of the rule that applies, such as muted. Later releases may add names. */
  rule?: string;
  /** That rule in an English sentence. */
  reason?: string;
};

/** A restored deployment has taken over. Only webhooks that name this type get it. */
export type DeploymentRestoredEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "deployment.restored";
  data: RestoreData;
};

/** A device of the user. */
export type Device = {
  device: ShortId;
  kind: DeviceKind;
  /** The user's name for the device. */
  label: string;
  /** The time at which the device was created, or 0 if it is unknown. */
  created: Time;
  /** The time at which the device was last used, accurate to a few minutes. */
  last_used: Time;
  /** The time at which the device's token expires unless it is used before, or 0 if it never expires. */
  expires: Time;
  online: boolean;
  /** This is the device that sent the request. */
  current: boolean;
  /** The IP address of the device's last login. It is empty if it is unknown. */
  address: string;
  /** The device has published keys for sealed conversations. */
  has_keys?: boolean;
};

/** A device logged in for the first time. Temporary devices cause no event. */
export type DeviceAddedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "device.added";
  data: DeviceData;
};

/** A device of a user. */
export type DeviceData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  device: ShortId;
  kind: DeviceKind;
  label?: string;
};

/** The kind of a device. The operator decides how many devices of one kind may be online. */
export type DeviceKind =
  | "other" | "mobile" | "desktop" | "web" | "bot";

/** The user's devices. */
export type DeviceList = {
  /** The devices, with the most recently used first. */
  devices: Device[];
};

/** A device was logged out for good. */
export type DeviceRevokedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "device.revoked";
  data: DeviceData;
};

/** Lists the user's devices. */
export type DevicesRequest = object;

/** The request was carried out. */
export type Done = object;

/** A device has missed messages of a live room. */
export type Dropped = {
  conversation: Id;
  /** The number of messages that the device has missed since the last one that it got. */
  count: number;
};

/** Ends a poll. */
export type EndPollRequest = {
  conversation: ConversationInput;
  seq: number;
};

/** Joins a room by a link. */
export type EnterRequest = {
  room: Id;
  /** The secret code of the link. */
  code?: Bytes;
  /** The request only shows the room to which the link leads, and does not join it. The answer is `invitation`. */
  look?: boolean;
};

/** Deletes a room or a direct chat, and erases its data from the disks of all nodes. */
export type EraseConversationRequest = {
  conversation: ConversationInput;
  /**
   * An idempotency key, on a request-only connection. For at least a day, a repeat does not delete the later messages
   * of a direct chat.
   */
  counter?: CounterInput;
};

/** Deletes a tenant, and erases its data from the disks of all nodes. */
export type EraseTenantRequest = {
  /** The name of the tenant. */
  tenant: string;
};

/** Closes an account, and erases its data from the disks of all nodes. */
export type EraseUserRequest = {
  name: string;
};

/** The progress of a user's erasure. */
export type Erasure = {
  state: ErasureState;
  requested: Time;
  /** The time at which the last node had purged its disk. */
  finished?: Time;
  /**
   * The places that still had data of the user then: `evidence` of a case, or `events` that wait for a webhook or a
   * feed.
   */
  retained_by?: string[];
  /** The cases that retain data, up to 16 of them. */
  cases?: CaseName[];
};

/**
 * An erasure is pending until every node has purged its disk.
 * - `retained`: All is erased except what `retained_by` names. It becomes `erased` once that is gone.
 */
export type ErasureState = "pending" | "erased" | "retained";

/** The node has refused a request, or is closing the connection. */
export type Error = {
  code: ErrorCode;
  /** The cause in English words, for people to read. */
  text: string;
  /** This is true if the same request, with the same client message id, may succeed later. */
  retryable: boolean;
  /** A reader has stopped the growing message. The writer gets this field with the code `conflict`. */
  stopped?: boolean;
  /**
   * With `wrong_credentials`: the token has ended, but this device was not logged out. It keeps its data, and logs in
   * with a new token or JWT.
   */
  still_logged_in?: boolean;
  /** The number of milliseconds after which the request may be repeated, if it is retryable. */
  retry_after_ms?: number;
};

/**
 * The reason why a request was refused or a connection was closed. The numbers never change.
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
 * - `too_many_members`: The room has too many members for this request (`members_per_room`, `readers_members`,
 * `reminded_members`, `signalled_members`), or too many people who are asking, invited or banned
 * (`outsiders_per_room`).
 * - `too_many_conversations`: A user's list of conversations is full (`conversations_per_user`).
 * - `replaced`: The same device logged in on another connection.
 * - `idle`: The client sent nothing for `dead_after`, or did not log in within `login_within`.
 * - `unresponsive`: The client did not acknowledge its pushes, or left more than `session_queue_bytes` unread.
 * - `stopping`: The node is stopping. Connect again later, or to another node.
 * - `internal`: The node has met a defect of its own. Its log has the details.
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
 * - `quota_exceeded`: The request would exceed `--file-quota`, `files_per_user`, or a tenant's quota of users or files.
 * - `file_damaged`: The bytes on disk differ from those that were stored.
 * - `blocked`: The user has blocked the other user.
 * - `not_contact`: The request is allowed only between contacts.
 * - `no_request`: The contact request does not exist, or is no longer open. For an operator or a backend, the case,
 * key, webhook or tenant does not exist.
 * - `too_many_contacts`: One of the two users has a full list of contacts, or the user's list of blocked users is full
 * (`contacts_per_user`).
 * - `too_many_requests`: The user has `contact_requests` open contact requests, or the room has `links_per_room` links.
 * - `too_many_pins`: The user has pinned `pins_per_user` conversations, or the room has `pins_per_room` pinned
 * messages.
 * - `token_expired`: A short token or a file's ticket has expired, or the device was not used for `--token-days`. The
 * app's backend issues a new short token, and a login with the password makes a new device token.
 * - `revoked`: The device was logged out by itself, by another device or by an operator, or its account was closed.
 * - `kind_online`: Another device of this kind is online, and `--second-login` allows only one.
 * - `displaced`: Another device of this kind logged in, and `--second-login` allows only one.
 * - `too_many_attempts`: There were too many wrong passwords for the account or from the address, or too many new
 * accounts from the address.
 * - `too_fast`: The user made this request too often, or too soon. Nothing was changed.
 * - `too_many_connections`: The client's address has as many connections as `--connections-per-address` allows.
 * - `locked`: An operator or a backend has locked the account, or suspended its tenant.
 * - `kicked`: An operator ended the connection. The device may connect again.
 * - `refused`: A word list or the before-send hook has refused the request.
 * - `stale_keys`: The conversation has another epoch, or its members have changed since the last commit. Nothing was
 * changed. Read the key log, and try again with the same client message id.
 * - `sealed_only`: The conversation is sealed, so it accepts no plain content and shares no history.
 * - `no_keys`: The other user has not set up keys for sealed conversations.
 * - `not_found`: The erasure does not exist, or the tenant of a request for usage or quotas.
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
  | "too_many_connections" | "locked" | "kicked" | "refused" | "stale_keys" | "sealed_only" | "no_keys" | "not_found";

/**
 * The kind of change that happened in a room.
 * - `banned`: Users were banned. This event appears only in the room's log.
 * - `unbanned`: A ban was lifted. This event appears only in the room's log.
 * - `asked`: A user asks to join. This event appears only in the room's log.
 * - `refused`: An admin refused a user's request to join. This event appears only in the room's log.
 * - `appointed`: A member was given another role.
 * - `muted`: Members were muted, or their mute was lifted. This event appears only in the room's log.
 * - `quieted`: The room is now quiet, so only admins may write.
 * - `unquieted`: The room is no longer quiet, so all members may write again.
 * - `dissolved`: The room was dissolved. This is its last event.
 * - `keep_changed`: The room's retention has changed.
 * - `offered`: The owner offered the room to a member, who may claim it. If the event names no member, the offer was
 * withdrawn.
 * - `invited`: Users were invited. This event appears only in the room's log.
 * - `recalled`: An admin recalled a member's message. This event appears only in the room's log.
 * - `link_made`: A link into the room was made. This event appears only in the room's log.
 * - `link_revoked`: A link into the room was revoked. This event appears only in the room's log.
 * - `history_shared`: Members who join later may read the messages from this event on.
 * - `past_shared`: Current members may read the room's whole history.
 * - `history_closed`: Members may read only the messages that were written while they were members.
 * - `managed`: Backends manage the room from now on, and it has no owner.
 * - `data_changed`: A backend has changed the data of the room or of the named members. With a `target`, an annotation
 * or the poll of that message has changed.
 * - `sealed`: Messages are encrypted end to end from now on.
 * - `sealable_changed`: A backend has changed whether members may seal the room.
 * - `unpinned`: The recall of a pinned message unpins it without this event.
 * - `mention_all_changed`: The lowest role that may mention all members has changed.
 * - `disappearing_changed`: The time after which new messages disappear was set, changed or turned off.
 * - `members_changed`: Members or their roles have changed, and the event does not say how. Clients do not show it.
 * - `type_changed`: The room has another type, whose name is in `text`.
 * - `picture_changed`: The room's picture was set or removed.
 */
export type EventKind =
  | "created" | "added" | "joined" | "left" | "removed" | "banned" | "unbanned" | "asked" | "refused" | "appointed"
  | "muted" | "quieted" | "unquieted" | "renamed" | "announced" | "access_changed" | "dissolved" | "keep_changed"
  | "offered" | "inviters_changed" | "slow_changed" | "newcomers_changed" | "invited" | "recalled" | "link_made"
  | "link_revoked" | "history_shared" | "past_shared" | "history_closed" | "managed" | "data_changed" | "tags_changed"
  | "directory_changed" | "sealed" | "sealable_changed" | "pinned" | "unpinned" | "mention_all_changed"
  | "disappearing_changed" | "members_changed" | "type_changed" | "picture_changed";

/** A change of a room, in its timeline or in its log. */
export type EventMessage = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  type: "event";
  event_kind: EventKind;
  /** The names of the users whom the event concerns. */
  members: string[];
  /** The new title or announcement, or the reason for a ban. */
  text?: string;
  /**
   * The time at which a mute, a ban, an offer of the room or a link ends. With 0 a mute is lifted, and a ban never
   * ends.
   */
  until?: Time;
  /**
   * The new number of seconds, in a `slow_changed`, `newcomers_changed` or `disappearing_changed` event. In a `banned`
   * event, the user's messages of the last so many seconds were recalled.
   */
  seconds?: number;
  /** The seq of the message, in a `pinned`, `unpinned` or `data_changed` event. */
  target?: number;
  /**
   * In a `data_changed` event, the name of the annotation of `target` that was set or removed. Clients read that
   * message again.
   */
  annotation?: string;
  /** In a `data_changed` event, the new state of the poll `target`. */
  tally?: Tally;
  /** The kind of the event in English words, for people to read. */
  event: string;
  /** The new role, in an `appointed`, `inviters_changed` or `mention_all_changed` event. */
  role?: Role;
  /** The new access, in an `access_changed` event. */
  access_kind?: Access;
  /** The new access in English words, for people to read. */
  access?: string;
  /** The new retention, in a `keep_changed` event. */
  keep?: Retention;
};

/** Messages were deleted before their events were sent. This event passes every filter of event types. */
export type EventsLostEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "events.lost";
  data: LossData;
};

/** Bans users for a time and with a reason, and can recall their recent messages. The users need not be members. */
export type ExpelRequest = {
  room: Id;
  /** The names of the users to ban. */
  members: string[];
  /** The time at which the ban ends, or 0 if it never ends. */
  until?: TimeInput;
  /** The reason for the ban. Admins and the banned users see it. */
  reason?: string;
  /** The node recalls the users' messages of the last so many seconds, soon after it answers. */
  wipe?: number;
};

/** Shows the settings and the current and past members of a conversation, as `import_batch` takes them. */
export type ExportPageRequest = {
  conversation: ConversationInput;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The `timers` of an earlier answer. It asks for a page of scheduled messages and reminders in place of members. */
  timers?: Bytes;
};

/** Reads one page of all that is stored about a user. */
export type ExportUserRequest = {
  name: string;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: Bytes;
};

/** The settings of a conversation, and one page of its current and past members. */
export type Exported = {
  conversation: Id;
  key?: string;
  direct: boolean;
  dissolved: boolean;
  head: ConversationHead;
  members: MemberState[];
  /** The `page` of the next request. It is left out on the last page. */
  next?: Id;
  /** The conversation may have further timers. Give this as `timers` in another request. */
  timers?: Bytes;
  /** The scheduled messages that wait, in the order in which they are due. */
  scheduled?: Scheduled[];
  reminders?: Reminder[];
};

/** A batch has up to 100 events of one conversation or user, in their order. */
export type FeedBatch = {
  /** The cursor with which the worker confirms the batch or extends its lease. */
  cursor: Bytes;
  /** The events of the batch. In Cap'n Proto they are a text that holds a JSON array. */
  events: WebhookEvent[];
};

/** A file in a message. The sender must have uploaded the file, or kept it from another message. */
export type File = {
  name: string;
  /** The media type of the file, such as image/png. It may be empty. */
  type: string;
  /** The size of the file in bytes. */
  size: number;
  /** The SHA-256 of the file's bytes. */
  sha256: Bytes;
  /** A tiny picture that clients show until the file has loaded. */
  preview?: Bytes;
  /** The key that decrypts the file. It may appear only inside a sealed body, and the node refuses it elsewhere. */
  key?: Bytes;
  thumbnail?: Thumbnail;
  /** The length of a voice note or a video in milliseconds. */
  duration_ms?: number;
  /** The loudness of a voice note from its start to its end, in up to 64 bytes. */
  waveform?: Bytes;
  /** The width of a picture or video in pixels, so that clients can reserve space for it. */
  width?: number;
  /** The height of a picture or video in pixels. */
  height?: number;
  /**
   * The address from which the file can be downloaded. It opens only this file, and expires after some hours. The node
   * ignores it in requests.
   */
  url?: string;
};

/**
 * The files that a message must have to be found.
 * - `none`: The message needs no file.
 * - `pictures`: The message has a picture or a video.
 * - `others`: The message has another file. All files of sealed messages count as such.
 */
export type FileFilter =
  | "none" | "any" | "pictures" | "others";

/** A file in a message. The sender must have uploaded the file, or kept it from another message. */
export type FileInput = {
  name: string;
  /** The media type of the file, such as image/png. It may be empty. */
  type?: string;
  /** The size of the file in bytes. */
  size: number;
  /** The SHA-256 of the file's bytes. */
  sha256?: Bytes;
  /** A tiny picture that clients show until the file has loaded. */
  preview?: Bytes;
  /** The key that decrypts the file. It may appear only inside a sealed body, and the node refuses it elsewhere. */
  key?: Bytes;
  thumbnail?: ThumbnailInput;
  /** The length of a voice note or a video in milliseconds. */
  duration_ms?: number;
  /** The loudness of a voice note from its start to its end, in up to 64 bytes. */
  waveform?: Bytes;
  /** The width of a picture or video in pixels, so that clients can reserve space for it. */
  width?: number;
  /** The height of a picture or video in pixels. */
  height?: number;
  /**
   * The address from which the file can be downloaded. It opens only this file, and expires after some hours. The node
   * ignores it in requests.
   */
  url?: string;
};

/** A piece of a download. */
export type FilePiece = {
  /** The size of the whole file in bytes. */
  size: number;
  offset: number;
  /** The bytes from `offset` to the end of the 64 KiB block in which `offset` lies. */
  data: Bytes;
};

/** The progress of an upload. */
export type FileState = {
  /** The number of bytes from the start of the file that the node holds. The upload continues at this offset. */
  held: number;
  /** The whole file is durable, and messages may name it. */
  stored: boolean;
};

/** Lists the messages of a conversation that have pictures or files, newest first. */
export type FilesRequest = {
  conversation: ConversationInput;
  /** Only messages before this seq are listed. */
  before?: number;
  limit?: number;
  /** With `people`, the page has the profiles of the users that it names. */
  with?: string[];
  /** Only messages of this user are found. */
  sender?: string;
  files?: FileFilter;
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
};

/** Finds users in a directory by the beginnings of the words of their display names. */
export type FindPeopleRequest = {
  /** The beginnings of the words to find. At least one of them must have 2 characters or more. */
  prefix: string;
  /** The directory to search. Only services name one; users search the directory in which they are listed. */
  directory?: string;
};

/** Finds rooms in a directory by the beginnings of the words of their titles. */
export type FindRoomsRequest = {
  /** The beginnings of the words to find. At least one of them must have 2 characters or more. */
  prefix: string;
  /** The directory to search. Only services name one; users search the directory in which they are listed. */
  directory?: string;
};

/** One page of the results of a search. */
export type Found = {
  conversation: Id;
  /** The messages that were found, as history shows them, newest first. */
  messages: Message[];
  /**
   * The `before` of the next request. It is left out on the last page. An empty page may still be followed by others.
   */
  next?: number;
  /** The profiles of the users whom this page names, if the request asked for them. */
  people?: Profile[];
};

/** Messages that were found in several conversations. */
export type FoundAll = {
  /** The messages, newest first. */
  messages: Message[];
  /** The `page` of the next request. A page that has it may be short or empty. */
  next?: Bytes;
  people?: Profile[];
  /** A part of the cluster is unavailable. Its conversations are left for the last pages. */
  partial?: boolean;
};

/** Downloads a piece of the file that a user's profile names. */
export type GetAvatarRequest = {
  name?: string;
  /** The SHA-256 that the profile names, so that pieces of two pictures never mix. */
  sha256?: Bytes;
  /** The number of bytes of the file that come before the wanted piece. */
  offset?: number;
};

/** Shows a case with its evidence. */
export type GetCaseRequest = {
  conversation: ConversationInput;
  /** The seq of the reported message, or 0 for a room or a user. */
  seq: number;
  /** With `people`, the answer has the profiles and the app's ids of the users whom it names. */
  with?: string[];
};

/** Tells how far the last deletion of a conversation has come. */
export type GetConversationDeletionRequest = {
  conversation: ConversationInput;
};

/** Tells whether that is finished. */
export type GetErasureRequest = {
  name: string;
};

/** Downloads a piece of the file of a message or an edit that the user can see. */
export type GetFileRequest = {
  conversation: ConversationInput;
  seq: number;
  /** The number of bytes of the file that come before the wanted piece. */
  offset?: number;
  /**
   * The position of the file among the message's attachments, or among the `files` of a sealed message. The first is 0.
   */
  index?: number;
  /** The request asks for the thumbnail of the file, and not for the file itself. */
  thumbnail?: boolean;
  /**
   * The request is for the picture of the message's link preview. With a room's `picture` as the seq, it is for the
   * room's.
   */
  picture?: boolean;
};

/** Shows a room and its settings to a member or a backend. */
export type GetRoomRequest = {
  room: Id;
};

/** Tells how far the last deletion of a tenant has come. */
export type GetTenantDeletionRequest = {
  /** The name of the tenant. */
  tenant: string;
};

/** Shows a tenant, and how far its deletion has come. */
export type GetTenantRequest = {
  /** The name of the tenant. */
  tenant: string;
};

/** Tells how far the deletion of an account has come. This and the next five need the feature `erasure`. */
export type GetUserDeletionRequest = {
  name: string;
};

/**
 * Writes a text in pieces while members read along. The node stores the message only when it ends or is interrupted.
 */
export type GrowRequest = {
  /**
   * A random number that identifies the message among this user's messages in the conversation, for at least a day. It
   * is unrelated to the counters of `send`.
   */
  counter: CounterInput;
  step?: GrowStep;
  /** The number of bytes of the text that come before this piece. */
  offset?: number;
  /** Readers may stop the message. Only the value in the first piece counts. */
  stoppable?: boolean;
  /**
   * The conversation, as its id or as @ and a user's name. The first message to @bob creates the direct chat with bob.
   */
  to: ConversationInput;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: TimeInput;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpanInput[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushTextInput;
  poll?: PollInput;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
};

/**
 * The step that a `grow` request takes.
 * - `piece`: Adds whole characters to the text. An empty piece shows that the writer is still there. The message keeps
 * the `reply_to` and `thread` of its first piece. The answer is `grown`.
 * - `end`: Ends the message. The request has the whole text, which must begin with all earlier pieces. The answer is
 * `sent`.
 * - `interrupt`: Gives the message up, and the node stores the text so far. The request has no content. The answer is
 * `sent`.
 */
export type GrowStep = "piece" | "end" | "interrupt";

/** Reads the text that a growing message has so far, for a reader that has missed a piece. */
export type GrowingRequest = {
  conversation: ConversationInput;
  sender_id: Id;
  /** The counter of the growing message, as its pieces have it. */
  counter: CounterInput;
};

/** The number of bytes of the growing text that the node holds. The next piece begins at this offset. */
export type Grown = {
  held: number;
};

/** Opens the protocol. It must be the first frame of a connection. */
export type HelloRequest = {
  /** The version of this protocol, which is 1. */
  version?: number;
  /** The name of the client, for the node's log. */
  agent?: string;
  /**
   * The features that the client supports. With `rich`, a JSON connection gets texts without the line that stands for
   * their attachments.
   */
  features?: string[];
  /** The name of the user who is about to log in, so that `welcome` can name the nearest node. It may be empty. */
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
  /** The seqs of the messages to hide. */
  seqs: number[];
};

/**
 * The part of a room's history that members may read from the time when they were not members.
 * - `joined`: Members read only the messages that were written while they were members.
 * - `shared`: Current members read all messages that were written since the room got this setting.
 * - `all`: Current members also read the messages from before this setting. Setting it needs an API key with the scope
 * `read`. Answers report it as `shared`.
 */
export type HistoryAccess = "joined" | "shared" | "all";

/** The key of the new epoch, encrypted to the history key of one user. */
export type HistoryCopyInput = {
  user_id: Id;
  /** The encrypted key, of 80 bytes. */
  copy: Base64;
};

/** One page of the messages of a conversation, oldest first. */
export type HistoryPage = {
  conversation: Id;
  /** The seq of the last message of the conversation. */
  head: number;
  /** The messages, each as it was pushed or with its later changes. In Cap'n Proto each is a framed ServerFrame. */
  messages: Message[];
  /** The range has more messages after this page, or before it if the request had `back`. */
  more: boolean;
  /** Retention has deleted the messages before this seq. It is 0 if none were deleted. */
  first: number;
  /** The profiles of the users whom this page names, if the request asked for them. */
  people?: Profile[];
};

/** Reads a range of messages by seq or by time, oldest first. */
export type HistoryRequest = {
  conversation: ConversationInput;
  /** The lowest seq of the range. */
  from?: number;
  /** The highest seq of the range. With 0 the range ends at the newest message. */
  to?: number;
  /** The greatest number of messages on the page, up to 256. */
  limit?: number;
  /** The page has the last messages of the range, and not the first ones. */
  back?: boolean;
  /** The page has only messages from this time on. */
  since?: TimeInput;
  /** The page has only messages up to this time. With 0 there is no such limit. */
  until?: TimeInput;
  /** The page also has the messages that the room shares with members who joined later. */
  shared?: boolean;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, the profiles
   * include the users' data.
   */
  with?: string[];
  /** The page has only the replies in the thread whose root has this seq, and at most 64 of them. */
  thread?: number;
  /** The page has only pinned messages. */
  pinned?: boolean;
  /**
   * The page has only the messages and events of the timeline, with the reader's own reactions. The records of edits,
   * reactions and recalls are left out. It needs the feature `exact_list`.
   */
  folded?: boolean;
  /** The events that a folded page leaves out. */
  skip?: SkippedEvents;
};

/** The id of a user or a conversation: 32 hexadecimal digits. */
export type Id = string;

/**
 * Creates an account without a password, and a token for it. The request may be repeated. An account that was imported
 * before gets a new token. The token ends with the API key.
 */
export type ImportAccountRequest = {
  name?: string;
  /** The token is for one visit. The node deletes its device an hour after its last use. */
  temporary?: boolean;
  /** The app's id of the user, of up to 256 bytes. It takes the place of `name`. */
  id?: string;
};

/**
 * Imports a part of a conversation from another system. Until its last batch the conversation accepts no other request.
 * A batch has messages or members, and members come after all messages. Repeating a batch changes nothing.
 */
export type ImportBatchRequest = {
  /** The id of the room. A batch names its conversation with exactly one of `room`, `key` and `users`. */
  room?: Id;
  /** The app's key of a room. */
  key?: string;
  /** The two users of a direct chat. */
  users?: string[];
  /**
   * A hash of everything that will be imported into the conversation. A later batch with another fingerprint gets
   * `conflict`.
   */
  fingerprint: CounterInput;
  /** The settings of the conversation. The first batch must have them. */
  head?: ConversationHeadInput;
  /**
   * The seq of this batch's first message, or the seq after all messages if the batch has none. Messages begin at 2 in
   * a room and at 1 in a direct chat, and each reaction takes a seq after its message. The node ignores a batch that
   * does not start at the `next` of the conversation.
   */
  start: number;
  /** The messages, oldest first. A batch has at most 256 messages and reactions together. */
  messages?: ImportedMessageInput[];
  members?: MemberStateInput[];
  bans?: ImportedBanInput[];
  /** The import ends with this batch, and the conversation appears in its members' lists. */
  last?: boolean;
  /** The room is imported as dissolved, so it can only be read. This field goes with `last`. */
  dissolved?: boolean;
  /** The users of no tenant among those whom the batch names. Only an unbound key gives any. */
  outsiders?: string[];
  /**
   * All scheduled messages of one sender, in a batch behind those of the messages. Each has only `sender`, a content
   * without files, and the `time` at which it is due.
   */
  scheduled?: ImportedMessageInput[];
};

/** The progress of the import of a conversation. */
export type Imported = {
  conversation: Id;
  /** The `start` of the next batch. */
  next: number;
  ended: boolean;
};

/** One member's vote in an imported poll. */
export type ImportedBallotInput = {
  user: string;
  options: number[];
};

/** A ban from another system. */
export type ImportedBanInput = {
  user: string;
  /** The time at which the ban ends, or 0 if it never ends. */
  until?: TimeInput;
  reason?: string;
};

/** A message from another system. */
export type ImportedMessageInput = {
  /** The name of the sender. That of a `deleted` message may be empty. */
  sender: string;
  time: TimeInput;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: TimeInput;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpanInput[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushTextInput;
  poll?: PollInput;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
  reactions?: ImportedReactionInput[];
  pinned?: boolean;
  /** The message is marked as edited. The mark takes the seq after it, before its reactions. */
  edited?: boolean;
  /** The message is gone, and stands here as the root of a thread. Its `text` is empty. */
  deleted?: boolean;
  annotations?: AnnotationInput[];
  /** The votes in its poll. Each takes a seq, behind those of the reactions. */
  ballots?: ImportedBallotInput[];
  poll_ended?: boolean;
  /** The reply stands only in its thread. */
  apart?: boolean;
  /** The picture of its annotation `preview`. */
  picture?: Base64;
  /** A reminder is due so many seconds after `time`. */
  remind?: number;
  /**
   * The seq of an earlier message that has more reactions and ballots than one batch takes. This entry comes first in
   * its batch, has only further ones, `sender`, `time` and an empty `text`, and takes no seq itself.
   */
  continues?: number;
  /** The message is not unread for its sender, even if it follows their `unread_from`. */
  keeps_unread?: boolean;
};

/** A reaction from another system. It gets the time of its message. */
export type ImportedReactionInput = {
  user: string;
  reaction: string;
};

/** An invitation to a room, or the description of the room to which a link leads. */
export type Invitation = {
  room: Id;
  title: string;
  /** The name of the user who invites. */
  by: string;
  /** The time at which the invitation ends, or 0 if it has ended. */
  until: Time;
  /** The number of members of the room. */
  members: number;
};

/** One page of the user's invitations. */
export type InvitationsPage = {
  invitations: Invitation[];
  /** The `page` of the next request. It is left out on the last page. */
  next?: string;
};

/** Lists the user's invitations, ordered by the ids of the rooms. */
export type InvitationsRequest = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

/** Adds users to a room. Users whose privacy settings forbid that get an invitation instead. */
export type InviteRequest = {
  room: Id;
  /** The names of the users to add or remove. */
  members: string[];
};

/**
 * Issues a short token for a user, and creates the account if it does not exist. The node does not store the token.
 */
export type IssueTokenRequest = {
  name?: string;
  /** The app's id of the user. It takes the place of `name`. */
  id?: string;
  /** The lifetime of the token in seconds, up to a day. The default is an hour. */
  seconds?: number;
  /** The app's name for the device. Without a name the device is temporary. */
  device?: string;
};

/** Issues a read-only token for anonymous viewers of watchable rooms. Use it with `quiet_login`, or over HTTP. */
export type IssueViewerTokenRequest = {
  /** The rooms that its holders may watch, at most 16. */
  rooms: Id[];
  /** How long the token is valid, at most a day. The default is an hour. */
  seconds?: number;
};

/** Joins a room, accepts an invitation, or asks an admin for admission. */
export type JoinRequest = {
  room: Id;
};

/** Makes the file of a message the user's own, so that the user may send it in other messages. */
export type KeepFileRequest = {
  conversation: ConversationInput;
  /** The seq of the message that has the file. */
  seq: number;
  /** The position of the file among the message's attachments. The first is 0. */
  index?: number;
  /** The request keeps the thumbnail of the file, and not the file itself. */
  thumbnail?: boolean;
};

/**
 * One page of the commits of a conversation. The members of a room get the commits that were made during their stays.
 */
export type KeyLog = {
  /**
   * The newest epoch, or 0 if the conversation is not sealed. A past member gets the epoch of the page's last entry, or
   * 0.
   */
  epoch: number;
  /** The seq of the last message. */
  head: number;
  /**
   * The next message of this user needs a new commit. The members or their keys have changed, or the last commit had
   * another `disappearing`.
   */
  stale: boolean;
  /** The names of the current members. The list is empty for past members, and in a room of more than 200. */
  members: string[];
  entries: KeyLogEntry[];
  /** More entries may follow the last one of this page. */
  more: boolean;
  /**
   * New messages of this user disappear, so they need an epoch without history copies. On a node without the feature
   * `readers`, the messages of at least one member disappear.
   */
  disappearing?: boolean;
  /** The `readers` of the last commit. Only current members get it. */
  readers?: Base64;
};

/** One commit in the key log of a conversation. */
export type KeyLogEntry = {
  epoch: number;
  /** The epoch on which the commit builds. */
  base: number;
  /** The messages of this epoch come after this seq. */
  head: number;
  sender_id: Id;
  commit: Base64;
  welcome: Base64;
  /** The history copy for the user who asks. `commit`, `welcome` and `copy` may each be empty. */
  copy: Base64;
};

/** Reads the commits of a conversation, oldest first. */
export type KeyLogRequest = {
  conversation: ConversationInput;
  /** The answer has only entries with a higher epoch than this. */
  after?: number;
  /** The answer has only the history copies, and leaves out commits and Welcomes. */
  only_copies?: boolean;
};

/** The public keys of the users that the request named. */
export type KeysPage = {
  users: UserKeys[];
};

/** Reads the public keys of users. Unknown names are left out. */
export type KeysRequest = {
  /** The names of up to 50 users, or of up to 16 with `packages`. */
  names: string[];
  /** The answer also has the key packages of the users' devices. */
  packages?: boolean;
  /**
   * The conversation for which the keys are needed. A user who may not look up strangers can still get the keys of its
   * members.
   */
  conversation?: ConversationInput;
};

/** Removes members from a room. */
export type KickRequest = {
  room: Id;
  /** The names of the users to add or remove. */
  members: string[];
};

/** Leaves a room, or declines an invitation. */
export type LeaveRequest = {
  room: Id;
};

/** A link lets anybody who has its code join a room, even a closed one. */
export type Link = {
  link: ShortId;
  /** The name of the member who made the link. */
  by: string;
  created: Time;
  /** The time at which the link expires. */
  until: Time;
  /** The number of uses that are left. */
  uses: number;
  /** The secret code of the link. Only the answer to the request that made the link has it. */
  code?: Bytes;
};

/** The action that `links` takes. The default is to list the links. */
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
  /** The code of a new link, which is 16 random bytes. If it is left out, the node chooses one. */
  code?: Bytes;
  /** The lifetime of a new link in seconds. The default is 7 days. */
  seconds?: number;
  /** The number of times that a new link can be used. The default is 100. */
  uses?: number;
  /** The id of the link to revoke. */
  link?: ShortId;
};

/** Lists the scheduled messages of the user that wait or were refused. */
export type ListScheduledRequest = {
  /** Without it, the list covers all conversations of the user. */
  conversation?: ConversationInput;
  /** The `next` of the page before. */
  page?: Bytes;
};

/** Remove the messages of this user from the screen of a live room. */
export type LiveCleared = {
  conversation: Id;
  user_id: Id;
  /** Only messages from this time on. */
  since: Time;
  /** Only messages up to this time. */
  until: Time;
};

/** A place on Earth. */
export type Location = {
  /** The latitude in degrees north of the equator. */
  latitude: number;
  /** The longitude in degrees east of Greenwich. */
  longitude: number;
  label: string;
};

/** A place on Earth. */
export type LocationInput = {
  /** The latitude in degrees north of the equator. */
  latitude: number;
  /** The longitude in degrees east of Greenwich. */
  longitude: number;
  label?: string;
};

/** A locked account. */
export type LockData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  until: TimeOrForever;
};

/**
 * Logs a device in, or creates a new one. A login with a password or a JSON Web Token creates a device, and the answer
 * has the device's token. The device uses that token for its later logins.
 */
export type LoginRequest = {
  /** The name of the user. It may be left out with a JSON Web Token. */
  name?: string;
  /** The kind of the device, for the list of devices. If it is left out, the kind stays as it was. */
  kind?: DeviceKind;
  /** The user's name for this device. If it is left out, the label stays as it was. */
  label?: string;
  /**
   * The program's name for this device. A login with a password or a JSON Web Token and the same name gets the same
   * device, with a new token. Without a name the login creates a new device.
   */
  device?: string;
  /**
   * The device is temporary, for a program that cannot store a token. The node deletes the device an hour after its
   * last use.
   */
  temporary?: boolean;
  /**
   * The `incarnation` of the `welcome` under which the device stored what `resume` names. The node ignores `resume` if
   * it is of another incarnation.
   */
  incarnation?: Bytes;
  /** The tenant in which a service of no tenant works. Over HTTP it is the header Parley-Tenant. */
  tenant?: string;
  /**
   * The node pushes `conversations` with the rows whose counts or preview have changed by anything but a new message,
   * and with the totals. It needs the feature `exact_list`.
   */
  row_updates?: boolean;
  /**
   * Where the device is more than this many records behind, the node pushes only the last one. With 0 it pushes all. It
   * needs the feature `exact_list`.
   */
  max_backlog?: number;
  /**
   * With `row_updates`: the node may push `counts` if a row has only been read, and pushed rows have no `last`. It
   * needs the feature `compact`.
   */
  compact?: boolean;
  /**
   * The node pushes `people` after a message whose sender's profile this connection has not got yet. It needs the
   * feature `compact`.
   */
  profiles?: boolean;
  /** The user's password. A login has exactly one of `password`, `token` and `jwt`. */
  password?: string;
  /** The token of the device, or a short token. */
  token?: Bytes;
  /**
   * A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates the account if there
   * is none.
   */
  jwt?: string;
  /** The last message that this device holds of each conversation in which it holds more than it could acknowledge. */
  resume?: CursorInput[];
  /**
   * The node acknowledges pushed messages for the client, once the client has answered a WebSocket ping that followed
   * them.
   */
  auto_ack?: boolean;
};

/** Logs this device out and removes it. The node then closes the connection. */
export type LogoutRequest = object;

/** A range of messages whose events are lost. */
export type LossData = {
  conversation: Id;
  /** The first seq of the range. */
  from: number;
  /** The last seq of the range. */
  to: number;
  room?: RoomContext;
  /** The tenant to which it belongs, if any. */
  tenant?: string;
};

/** A member of a room, or a user who asks to join, is invited or is banned. */
export type Member = {
  user_id: Id;
  name: string;
  /** The seq up to which the member has received messages. */
  delivered: number;
  /** The seq up to which the member has read. */
  read: number;
  role: Role;
  /** The time at which the member's mute ends, or 0 if the member is not muted. Only admins and the member get it. */
  muted_until: TimeOrForever;
  /** The time at which the user joined, asked, or was banned or invited. Only admins get it. */
  since?: Time;
  /** The time at which the ban or invitation ends. A ban that never ends has none. */
  until?: Time;
  /** The reason for the ban. */
  reason?: string;
  /** The app's data of the membership, if the request asked for it. */
  data?: AppData;
  /** A role that the room's type adds. It takes the place of `role`. */
  app_role?: string;
  /** The member does not belong to the room's tenant. */
  outsider?: boolean;
};

/** Users were added to a room. */
export type MemberAddedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.added";
  data: RoomData;
};

/** A user asks to join a room. */
export type MemberAskedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.asked";
  data: RoomLogData;
};

/** Users were banned from a room. */
export type MemberBannedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.banned";
  data: RoomLogData;
};

/** Members of a watched room have come, gone, or got another role. */
export type MemberChanges = {
  conversation: Id;
  /** The new and the changed members, without their cursors and mutes. */
  members: Member[];
  /** The ids of the users who are no longer members. */
  left: Id[];
  /** The number of members. */
  total: number;
};

/** Users were invited to a room. */
export type MemberInvitedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.invited";
  data: RoomLogData;
};

/** A user joined a room. */
export type MemberJoinedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.joined";
  data: RoomData;
};

/** A member left a room. */
export type MemberLeftEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.left";
  data: RoomData;
};

/**
 * The people that a list of a room has.
 * - `members`: The list has the members, ordered by id.
 * - `newest`: The list has the members, with those who joined last first.
 */
export type MemberList =
  | "members" | "asking" | "banned" | "newest" | "invited";

/** Members were muted, or their mute was lifted. */
export type MemberMutedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.muted";
  data: RoomLogData;
};

/** An admin refused users who had asked to join. */
export type MemberRefusedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.refused";
  data: RoomLogData;
};

/** Members were removed from a room. */
export type MemberRemovedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.removed";
  data: RoomData;
};

/** Members were given another role. */
export type MemberRoleEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.role";
  data: RoomData;
};

/** A current or past member, as it is imported or exported. By default a member sees and has read all messages. */
export type MemberState = {
  user: string;
  role?: Role;
  /** The ranges of messages that the member sees, oldest first. */
  stays?: Stay[];
  /** The seq of the first message that the member has not read. */
  unread_from?: number;
  /** The seqs of the messages that the member has hidden, up to 4,096. */
  hidden?: number[];
  muted_until?: TimeOrForever;
  data?: AppData;
  /** The number of seconds after which this user's new messages disappear. Only direct chats have this field. */
  disappearing?: number;
  /** The user has seen nothing of the direct chat. It enters the user's list with its next message. */
  unlisted?: boolean;
  /** An admin has removed this past member, who comes back only by invitation. */
  removed?: boolean;
  /** The member was in an `orphaned` room before its owner left, and so claims it before the others. */
  senior?: boolean;
  /** The time at which the member joined, if the room's `newcomers` still makes the member wait. */
  newcomer_since?: Time;
  /** A role that the room's type adds. It takes the place of `role`. */
  app_role?: string;
  /** The member does not belong to the room's tenant. */
  outsider?: boolean;
};

/** A current or past member, as it is imported or exported. By default a member sees and has read all messages. */
export type MemberStateInput = {
  user: string;
  role?: Role;
  /** The ranges of messages that the member sees, oldest first. */
  stays?: StayInput[];
  /** The seq of the first message that the member has not read. */
  unread_from?: number;
  /** The seqs of the messages that the member has hidden, up to 4,096. */
  hidden?: number[];
  muted_until?: TimeOrForever;
  data?: AppData;
  /** The number of seconds after which this user's new messages disappear. Only direct chats have this field. */
  disappearing?: number;
  /** The user has seen nothing of the direct chat. It enters the user's list with its next message. */
  unlisted?: boolean;
  /** An admin has removed this past member, who comes back only by invitation. */
  removed?: boolean;
  /** The member was in an `orphaned` room before its owner left, and so claims it before the others. */
  senior?: boolean;
  /** The time at which the member joined, if the room's `newcomers` still makes the member wait. */
  newcomer_since?: TimeInput;
  /** A role that the room's type adds. It takes the place of `role`. */
  app_role?: string;
  /** The member does not belong to the room's tenant. */
  outsider?: boolean;
};

/** A ban was lifted. */
export type MemberUnbannedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "member.unbanned";
  data: RoomLogData;
};

/** One page of the members of a room, and the room's settings. */
export type MembersPage = {
  members: Member[];
  /** The number of people on all pages of this list. */
  total: number;
  access: Access;
  /** The room is quiet, so only admins may write. */
  quiet: boolean;
  announcement: string;
  /** The room's own retention. The operator's retention may delete messages sooner. */
  keep: Retention;
  creator: string;
  /** The name of the member who may claim the room. It is empty if there is no offer. */
  offered_to: string;
  /** The lowest role that may invite. */
  inviters: Role;
  /** The number of seconds that a member must wait between two messages. */
  slow: number;
  /** The number of seconds that a new member must wait before writing. */
  newcomers: number;
  /** The part of the history that members may read. It is left out if it is `joined`. */
  history?: HistoryAccess;
  /** The room is managed by backends, and has no owner. */
  managed?: boolean;
  /** The profiles of the users whom this page names, if the request asked for them. */
  people?: Profile[];
  /** The messages of the room are encrypted end to end. */
  sealed?: boolean;
  /** Any member may seal the managed room. */
  sealable?: boolean;
  /** Every member may send with `mention_all`. */
  members_mention_all?: boolean;
  /** The number of seconds after which new messages of the user who asks disappear. */
  disappearing?: number;
  /** The name of the room's type, if it has one. */
  type?: string;
  /** The permissions that the asker has here now, as in the room's `can`. */
  permissions?: string[];
  /** The `page` of the next request. It is left out on the last page. */
  next?: string;
};

/** Lists the members of a room, and shows its settings. */
export type MembersRequest = {
  room: Id;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
  which?: MemberList;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, it includes the
   * app's data of memberships and profiles.
   */
  with?: string[];
  /**
   * Lists only the members whose name or display name has words that begin with these. The page includes their
   * profiles.
   */
  prefix?: string;
};

/**
 * The place of a mention in a text. It covers the @ and the name as it was when the text was written. Clients show the
 * user's current display name there.
 */
export type MentionSpan = {
  /** The name of the mentioned user. */
  user: string;
  /** The number of bytes of UTF-8 before the @. */
  offset: number;
  /** The number of bytes of UTF-8, with the @. */
  length: number;
};

/**
 * The place of a mention in a text. It covers the @ and the name as it was when the text was written. Clients show the
 * user's current display name there.
 */
export type MentionSpanInput = {
  /** The name of the mentioned user. */
  user: string;
  /** The number of bytes of UTF-8 before the @. */
  offset: number;
  /** The number of bytes of UTF-8, with the @. */
  length: number;
};

/** An entry in the timeline of a conversation. */
export type Message =
  | ContentMessage | EventMessage | RevisionMessage | TombstoneMessage | UnknownMessage;

/** A message was stored. */
export type MessageCreatedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "message.created";
  data: MessageData;
};

/** A message, as history shows it. */
export type MessageData = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  /** The type of the entry, as in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** The name of the other user of a direct chat, unless that user is a service. */
  to?: string;
  /** The other user does not get the message, because of a block or a privacy setting. */
  held?: boolean;
  /**
   * The profiles of the sender, of the other user of a direct chat, and of the users whom an event names or a message
   * mentions. Only a webhook with `people` gets them.
   */
  people?: Profile[];
  room?: RoomContext;
  /** The tenant to which it belongs, if any. */
  tenant?: string;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  /** The content is encrypted end to end, and is left out. */
  sealed?: boolean;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: File[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: Time;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpan[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushText;
  poll?: Poll;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
};

/** A message was edited. */
export type MessageEditedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "message.edited";
  data: RevisionData;
};

/**
 * A message was recalled. If that happened before the message's own event was sent, the webhook gets only this event,
 * without the text.
 */
export type MessageRecalledEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "message.recalled";
  data: RecallData;
};

/** A secret that decrypts one sealed message or edit, and no other. */
export type MessageSecretInput = {
  seq: number;
  /** The secret, of 32 bytes. */
  secret: Base64;
};

/** A notice says that a user was offline when a message was written. It has the facts that a push service needs. */
export type Notice = {
  /** The time of the message. */
  time: Time;
  user_id: Id;
  /** The name of the user who was offline. */
  user: string;
  conversation: Id;
  kind: ConversationKind;
  /** The title of the room, or the name of the other user of a direct chat. */
  title: string;
  /** The name of the sender. */
  sender: string;
  seq: number;
  /** The number of unread messages in the conversation at that time, including this one. */
  unread: number;
  /** The number of those unread messages that mention the user. */
  mentions: number;
  /** This message mentions the user. */
  mentioned: boolean;
  /** The app's id of the user, if the request asked for `app_ids`. */
  user_app_id?: string;
  /** The app's id of the sender, if the request asked for `app_ids`. */
  sender_app_id?: string;
  /** The app's key of the room, if the request asked for `app_ids`. */
  room_key?: string;
};

/** The fields that identify a notice. In JSON a client may send the whole notice back. */
export type NoticePlaceInput = {
  time: Time;
  user_id: Id;
  conversation: ConversationInput;
  seq: number;
};

/** The oldest unconfirmed notices of one shard. */
export type NoticesPage = {
  /** The notices, oldest first. */
  notices: Notice[];
};

/**
 * Lists notices about users who were offline when a message was written for them, oldest first. A notice is listed
 * again until it is confirmed.
 */
export type NoticesRequest = {
  /** The number of the shard whose notices are wanted, from 0 to 63. Each shard has its own list of notices. */
  feed?: number;
  /** The greatest number of notices in the answer, up to 256. */
  limit?: number;
  /** Each notice also has the app's ids of its users, and the app's key of its room. */
  app_ids?: boolean;
};

/** The messages of a conversation that notify a user's devices and count for the badge. */
export type Notify = "all" | "mentions" | "none";

/** The time that a user was online on one UTC day. */
export type OnlineDay = {
  day: string;
  /** The number of seconds for which at least one device was online. */
  seconds: number;
};

/** One device was online from `start` to `end`. */
export type OnlineSession = {
  device: ShortId;
  start: Time;
  end: Time;
  /** The session still lasts, and `end` is the current time. */
  online: boolean;
  seconds: number;
};

/** The times at which a user was online. */
export type OnlineTimes = {
  /**
   * The sessions that touch the period, oldest first. Each is given in full and belongs to one device. The node keeps a
   * user's last 1,024 sessions.
   */
  sessions: OnlineSession[];
  /** The UTC days within the period on which the user was online, oldest first. */
  days: OnlineDay[];
};

/** Shows when a user was online. */
export type OnlineTimesRequest = {
  /** The name of the user, or empty for the user who asks. Only service accounts may name other users. */
  name?: string;
  /** The start of the period. */
  since?: TimeInput;
  /** The end of the period, which is not included. The default is now. */
  until?: TimeInput;
};

/** The profiles of the users that the request named or found. */
export type PeoplePage = {
  people: Profile[];
  /** A search in a directory may have further hits. More letters or words find them. */
  incomplete?: boolean;
  /** In a push: the users whose accounts were closed. The client forgets their profiles. */
  closed?: Id[];
};

/** Reads the profiles of several users. Unknown names are left out. */
export type PeopleRequest = {
  /** The names of the users whose profiles are wanted. */
  names: string[];
  /** With `data` in this list, the profiles include the users' data. */
  with?: string[];
};

/** A part of a growing message. */
export type Piece = {
  conversation: Id;
  sender_id: Id;
  sender: string;
  /** The counter of the growing message. The stored message will have the same sender and counter. */
  counter: Counter;
  /** The number of UTF-8 bytes of the text that come before this piece. */
  offset: number;
  /** The text of the piece. An empty text means that the message is still growing and has `offset` bytes. */
  text: string;
  /** The seq of the message that the growing message answers. */
  reply_to?: number;
  /** The message has stopped growing, because it was stored or because its writer may no longer write. */
  over?: boolean;
  /** Readers may stop the message. */
  stoppable?: boolean;
  /** The seq of the thread's root, if the message grows in a thread. */
  thread?: number;
};

/** Pins a message of a room for all members, or unpins it. The members get an event. */
export type PinRequest = {
  room: Id;
  seq: number;
  /** The message is pinned if this is true, and unpinned if it is false. */
  pinned: boolean;
};

/** The node pushes this to a silent client, which must answer with `pong`. */
export type Ping = object;

/** Asks the node for a `pong`, to test the connection. */
export type PingRequest = object;

/** A poll, whose question is the text of its message. */
export type Poll = {
  /** The 2 to 20 answers, of up to 128 bytes each. */
  options: string[];
  /** The number of options that each member may choose, by default 1. */
  votes?: number;
  /** The time from which the poll takes no votes. Without it, a request ends the poll. */
  ends?: Time;
};

/** A poll, whose question is the text of its message. */
export type PollInput = {
  /** The 2 to 20 answers, of up to 128 bytes each. */
  options: string[];
  /** The number of options that each member may choose, by default 1. */
  votes?: number;
  /** The time from which the poll takes no votes. Without it, a request ends the poll. */
  ends?: TimeInput;
};

/** A member has cast, changed or withdrawn a vote. Only webhooks that name this type get it. */
export type PollVotedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "poll.voted";
  data: VoteData;
};

/** The node answers the client's `ping` with this. */
export type Pong = object;

/** Answers the node's `ping`. */
export type PongRequest = object;

/** The presence of a user, as far as the user who asks may see it. */
export type Presence = {
  user_id: Id;
  name: string;
  state: PresenceState;
  /** The time at which the user went offline, or 0 if it is unknown or hidden. */
  last_seen: Time;
  /** The user has too many watchers, so changes are not pushed. Watch again later. */
  too_many_watchers?: boolean;
};

/**
 * The node pushes this when it has lost its state of presence. The client shows everybody as offline until the next
 * push, and must repeat its `away` and `watch` requests.
 */
export type PresenceForgotten = object;

/** The presence of the users that the request named. */
export type PresenceList = {
  /** The presences, in the order of the names in the request. */
  presences: Presence[];
  /** The people who may see the presence of the user who asks. */
  visibility: Visibility;
};

/** A user is online, away or offline. */
export type PresenceState = "offline" | "away" | "online";

/**
 * The action that `ask_presence` takes.
 * - `ask`: The node answers with the presence of the users.
 * - `watch`: The node answers with the presence of the users, and pushes its changes to this connection.
 * - `unwatch`: The node stops pushing the presence of the users. The answer has no presences.
 */
export type PresenceWish = "ask" | "watch" | "unwatch";

/** The privacy settings of a user. */
export type Privacy = {
  /** The people who may begin a direct chat with the user. */
  write: Audience;
  /** The people who may add the user to rooms. Others can only invite the user. */
  add: Audience;
  /** The people whose mentions of the user count and notify. */
  mention: Audience;
  /** Others see how far the user has read, and the user sees how far they have read. */
  receipts: boolean;
  /** Other users can find the user in the public directory. */
  listed?: boolean;
};

/** Shows the user's privacy settings. */
export type PrivacyRequest = object;

/** The public profile of a user. */
export type Profile = {
  user_id: Id;
  name: string;
  /** The name that people see. It may be empty. */
  display_name: string;
  /** The address of the user's picture. The form file:SHA256 names a file that the user has uploaded. */
  avatar: string;
  /** The account belongs to a program of the deployment, and not to a person. */
  service: boolean;
  /** The app's id of the user. Only services get it. */
  id?: string;
  /** The app's own JSON object about the user, which backends write. */
  data?: AppData;
  /** The rights that the user has. Only one's own profile shows them. */
  can?: string[];
  /**
   * A backend has set the avatar. Without this, a client should load its URL only with the app's consent, because the
   * host sees each reader.
   */
  avatar_trusted?: boolean;
  /** The address at which the node serves the picture that the user has uploaded. */
  avatar_url?: string;
};

/** Reads the profile of the named user, or without a name the user's own. */
export type ProfileRequest = {
  name?: string;
};

/** The answer to `prove`. Only a node that has the hash of the token can compute these bytes. */
export type Proof = {
  bytes: Bytes;
};

/** Asks the node to prove that it has the hash of a device's token, before the client sends it the token. */
export type ProveRequest = {
  /** The name of the user. */
  name: string;
  /** A number that identifies the token without revealing it. docs/build/protocol.md says how it is computed. */
  token_name: CounterInput;
  /** The random bytes from which the node computes its proof. */
  challenge?: Bytes;
};

/** Leases events of a feed from the node that leads a shard. */
export type PullRequest = {
  /** The id of the feed, which is a webhook that was added with `pull`. */
  feed: number;
  /** The number of a shard, from 0 to 63. The node that leads this shard answers for all the shards that it leads. */
  shard?: number;
  /** The longest time in milliseconds that the node waits for events. It waits less if other nodes lead shards too. */
  wait_ms?: number;
  /**
   * The length of the lease in seconds, from 5 to 600; the default is 60. No other worker gets these conversations
   * during the lease.
   */
  lease?: number;
  /** The greatest number of batches in the answer, up to 16. The default is 8. */
  limit?: number;
};

/** A push app is a set of credentials for one push provider, which the operator has added. */
export type PushApp = {
  name: string;
  provider: PushProvider;
  /** The public key in base64url, which a browser needs as the applicationServerKey of its Web Push subscription. */
  public_key?: string;
  /** This device has a push token for the app. */
  registered: boolean;
};

/** The provider that delivers the notifications of a push app. */
export type PushProvider = "apns" | "fcm" | "web";

/** Shows the push apps, which of them this device has a token for, and the user's quiet hours. */
export type PushRequest = object;

/** The push settings of the user and of this device. */
export type PushState = {
  apps: PushApp[];
  quiet_hours?: QuietHours;
};

/** A browser's push subscription, in the JSON form that the browser gives it. */
export type PushSubscriptionInput = {
  endpoint: string;
  keys: PushSubscriptionKeysInput;
  /** The node ignores this field. */
  expirationTime?: number;
};

/** The keys of a browser's push subscription, in base64url. */
export type PushSubscriptionKeysInput = {
  p256dh: string;
  auth: string;
};

/** The words of a message's push notification. A field that is left out has its usual value. */
export type PushText = {
  /** The title, of up to 256 bytes. */
  title?: string;
  /** The text, of up to 256 bytes. */
  text?: string;
  /** The name of a sound in the app, of up to 64 bytes. */
  sound?: string;
};

/** The words of a message's push notification. A field that is left out has its usual value. */
export type PushTextInput = {
  /** The title, of up to 256 bytes. */
  title?: string;
  /** The text, of up to 256 bytes. */
  text?: string;
  /** The name of a sound in the app, of up to 64 bytes. */
  sound?: string;
};

/** The words that notifications show in place of a message's text, in the user's language. Each has up to 64 bytes. */
export type PushWordsInput = {
  /** The words for a new message. The default is "New message". */
  message?: string;
  /** The words for a recalled message. The default is "Message deleted". */
  deleted?: string;
  /** The words for a call. The default is "Incoming call". */
  call?: string;
};

/** Replaces a word list that applies to the whole app. */
export type PutAppWordsRequest = {
  action: WordAction;
  /** A word or a phrase in each line. An empty text deletes the list. */
  lines?: string;
};

/**
 * Uploads a piece of a file. Pieces must come in order. A request without data only asks how much of the file the node
 * holds. The node answers the last piece once the file is durable.
 */
export type PutFileRequest = {
  /** The SHA-256 of the whole file. It identifies the upload, so its pieces may come over different connections. */
  sha256?: Bytes;
  /** The size of the whole file in bytes. */
  size: number;
  /** The number of bytes of the file that come before this piece. */
  offset?: number;
  data?: Bytes;
};

/** Creates or replaces a profile of rights. */
export type PutProfileRequest = {
  /** The name is like that of a room type. Users who were given no profile have `default`. */
  profile: string;
  /** The names of rights that its users gain. */
  allow?: string[];
  /** The names of rights that its users lose. */
  deny?: string[];
};

/** Replaces the quotas of a tenant. */
export type PutQuotasRequest = {
  /** The name of the tenant. */
  tenant: string;
  /** The greatest number of users. 0 removes a quota, and an omitted quota stays. */
  max_users?: number;
  /** The greatest size of all files together. */
  max_file_bytes?: number;
  /** The greatest rate of messages on each node. */
  max_messages_per_minute?: number;
};

/** Creates or replaces a room type. */
export type PutRoomTypeRequest = {
  /** The name has 1 to 32 of the characters a-z, 0-9, dot, underscore and hyphen. */
  type: string;
  /** The app's own roles, and those of member, admin and owner that differ from the usual. */
  roles?: TypedRoleInput[];
  /** The timeline does not say who came, went or got a role. The room's log and webhooks do. */
  hide_member_events?: boolean;
  /** Replies stand and count only in their thread, unless they have `also_in_room`. */
  threads_apart?: boolean;
  /** Every message causes push notifications, also in a room of more than 256 members. */
  push_every_message?: boolean;
  /**
   * One of `roles`. With it, non-members may watch the open rooms of this type, and have those permissions of the role
   * that let them write, react and see the members.
   */
  watcher_role?: string;
  /**
   * Starts from the settings of `messaging`, `team`, `community`, `livestream` or `support`. The other fields override
   * them, and a role replaces the preset's role of the same name.
   */
  preset?: string;
  /**
   * The names of the preset's fields that are turned off, such as `threads_apart`. Over HTTP, the value false or an
   * empty text does the same.
   */
  without?: string[];
};

/** Changes the settings of the whole app. Omitted settings stay as they are. */
export type PutSettingsRequest = {
  /** The callers who may create an account with a name and a password. */
  registration?: Registration;
  /** The directory of new users and rooms outside of tenants. An empty text removes it. */
  directory?: string;
  /** The type of new rooms that are created without one. An empty text removes it. */
  room_type?: string;
  /** The visibility of new users' presence, until they change it. */
  presence?: Visibility;
  /** Turns on the search for messages, and indexes the earlier ones. */
  search?: boolean;
};

/** Creates a tenant, or suspends or resumes it. */
export type PutTenantRequest = {
  /** The name of the tenant: up to 128 bytes. */
  tenant: string;
  /**
   * The tenant's users and bound keys are disconnected, and cannot log in. Without this field the tenant stays as it
   * is.
   */
  suspended?: boolean;
};

/** Changes an account. If the account does not exist, it is first created, without a password or a device. */
export type PutUserRequest = {
  name?: string;
  /** The app's id of the user, of up to 256 bytes. It takes the place of `name`. */
  id?: string;
  /** The name that people see. It may be empty. */
  display_name?: string;
  /** The address of the user's picture. The form file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
  /** A locked user cannot log in. This field does not change a lock that an operator has set. */
  locked?: boolean;
  changes?: UserChangesInput;
  /** A confined user takes part in the conversations that a backend opens, and reaches nobody else. */
  confined?: boolean;
  /**
   * The directory in which the user is listed and searches, of up to 64 bytes. An empty name removes the user from the
   * directory.
   */
  directory?: string;
  /** A merge patch (RFC 7396) for the user's data. */
  data?: AppData;
  /**
   * Imports an operator's lock that ends at this time, and so needs the scope `import`. It shortens no other lock, and
   * only an operator lifts it.
   */
  locked_until?: TimeOrForever;
  /** The name of the user's profile of rights, or an empty text for the default one. */
  rights?: string;
  /** The user moderates all watchable rooms of their tenant, or without a tenant those that have none. */
  moderator?: boolean;
  /**
   * The user chose this avatar, so the profile does not get `avatar_trusted`. An avatar that is unchanged keeps its
   * trust, unless the request has this field.
   */
  avatar_from_user?: boolean;
  /** The app takes over a self-registered account. That ends its password and logs out its devices. */
  adopt?: boolean;
};

/** Replaces a word list of the tenant or of a room type. */
export type PutWordsRequest = {
  action: WordAction;
  /** The room type whose list it is. Without it, the list is the tenant's. */
  type?: string;
  /** A word or a phrase in each line. An empty text deletes the list. */
  lines?: string;
};

/** Lists rooms by tags, type and member, the most recently active first. */
export type QueryRoomsRequest = {
  /** The rooms have all of these tags. The query is quickest if the first is the rarest. */
  tags?: string[];
  /** The rooms have this type. */
  type?: string;
  /** The rooms have this member. */
  member?: string;
  /** The `next` of the page before. */
  page?: Bytes;
  limit?: number;
};

/**
 * The time of each day in which notifications make no sound. An object without fields means that the user has no quiet
 * hours.
 */
export type QuietHours = {
  /** The time of day at which the quiet hours begin, such as 22:00. */
  from?: string;
  /** The time of day at which the quiet hours end, such as 07:00. */
  to?: string;
  /** The IANA time zone of both times, such as Europe/Berlin. */
  zone?: string;
};

/**
 * Logs in for requests only. The device is not shown as online, gets no pushes, and may have any number of such
 * connections. A later `quiet_login` on the same connection changes the user. After this login the `counter` of a send
 * is an idempotency key: it may be any number, need not rise, and is remembered for at least a day. A login with a
 * password or a JSON Web Token creates a device, and the answer has the device's token. The device uses that token for
 * its later logins.
 */
export type QuietLoginRequest = {
  /** The name of the user. It may be left out with a JSON Web Token. */
  name?: string;
  /** The kind of the device, for the list of devices. If it is left out, the kind stays as it was. */
  kind?: DeviceKind;
  /** The user's name for this device. If it is left out, the label stays as it was. */
  label?: string;
  /**
   * The program's name for this device. A login with a password or a JSON Web Token and the same name gets the same
   * device, with a new token. Without a name the login creates a new device.
   */
  device?: string;
  /**
   * The device is temporary, for a program that cannot store a token. The node deletes the device an hour after its
   * last use.
   */
  temporary?: boolean;
  /**
   * The `incarnation` of the `welcome` under which the device stored what `resume` names. The node ignores `resume` if
   * it is of another incarnation.
   */
  incarnation?: Bytes;
  /** The tenant in which a service of no tenant works. Over HTTP it is the header Parley-Tenant. */
  tenant?: string;
  /**
   * The node pushes `conversations` with the rows whose counts or preview have changed by anything but a new message,
   * and with the totals. It needs the feature `exact_list`.
   */
  row_updates?: boolean;
  /**
   * Where the device is more than this many records behind, the node pushes only the last one. With 0 it pushes all. It
   * needs the feature `exact_list`.
   */
  max_backlog?: number;
  /**
   * With `row_updates`: the node may push `counts` if a row has only been read, and pushed rows have no `last`. It
   * needs the feature `compact`.
   */
  compact?: boolean;
  /**
   * The node pushes `people` after a message whose sender's profile this connection has not got yet. It needs the
   * feature `compact`.
   */
  profiles?: boolean;
  /** The user's password. A login has exactly one of `password`, `token` and `jwt`. */
  password?: string;
  /** The token of the device, or a short token. */
  token?: Bytes;
  /**
   * A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates the account if there
   * is none.
   */
  jwt?: string;
};

/** A member reacted to a message. */
export type ReactionAddedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "reaction.added";
  data: RevisionData;
};

/**
 * A reaction was taken back. If an admin has recalled it, the event has `message` in place of `reaction` and `count`.
 */
export type ReactionRemovedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "reaction.removed";
  data: RevisionData;
};

/** One page of the users who have reacted to a message. */
export type ReactionsPage = {
  conversation: Id;
  seq: number;
  reactions: Reactor[];
  /** The `page` of the next request. It is left out on the last page. */
  next?: string;
};

/** Lists the users who have reacted to a message, with their reactions, ordered by id. */
export type ReactionsRequest = {
  conversation: ConversationInput;
  seq: number;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
  /** The page lists the votes in the message's poll, and not the reactions. */
  votes?: boolean;
};

/** Lets a deactivated user in again, if the tenant has a free seat. */
export type ReactivateUserRequest = {
  name: string;
};

/** One user's reactions to a message. */
export type Reactor = {
  user_id: Id;
  user: string;
  with: string[];
  /** The positions of the options for which the user has voted. */
  chosen?: number[];
};

/** Marks all conversations and threads of the user as read. */
export type ReadAllRequest = object;

/** The part of a row of the list that changes when the user reads. A field that is left out is 0. */
export type ReadCounts = {
  conversation: Id;
  /** The counts are those of the row with this `head`. */
  head: number;
  read: number;
  unread?: number;
  mentions?: number;
  unread_from?: number;
};

/** Marks all messages of a conversation up to the given seq as read. */
export type ReadRequest = {
  conversation: ConversationInput;
  /** The seq of the last message that the user has read. */
  seq: number;
  /**
   * The answer is `counts` instead of `conversation`, and the mark itself causes no row update for this device. It
   * needs the feature `compact`.
   */
  compact?: boolean;
};

/** The members who have received and read a message, apart from its sender. */
export type ReadersPage = {
  conversation: Id;
  seq: number;
  /** The number of members who can see the message. */
  members: number;
  /** The number of those members who have received the message. */
  delivered: number;
  /** The number of those members who have read the message. */
  read: number;
  /** One page of the members who have read the message. */
  readers: string[];
  /** The `page` of the next request. It is left out on the last page. */
  next?: string;
};

/** Lists the members who have read a message, ordered by id. */
export type ReadersRequest = {
  conversation: ConversationInput;
  seq: number;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of readers on the page, up to 256. */
  limit?: number;
};

/** The reason for a report. */
export type Reason =
  | "spam" | "abuse" | "threat" | "sexual" | "minor" | "illegal" | "other";

/** The recall of a message, or the tombstone of the message. */
export type RecallData = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  /** The type of the entry, as in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** The name of the other user of a direct chat, unless that user is a service. */
  to?: string;
  /** The other user does not get the message, because of a block or a privacy setting. */
  held?: boolean;
  /**
   * The profiles of the sender, of the other user of a direct chat, and of the users whom an event names or a message
   * mentions. Only a webhook with `people` gets them.
   */
  people?: Profile[];
  room?: RoomContext;
  /** The tenant to which it belongs, if any. */
  tenant?: string;
  /** The seq of the message that was recalled. */
  target: number;
  change?: RevisionKind;
  why?: TombstoneWhy;
  /** The seq of the thread's root, if the recalled message was a reply in a thread. */
  thread?: number;
  /** The message disappeared before its own event was sent. A message that disappears later causes no event. */
  expired?: boolean;
};

/** A receipt says how far a member has received and read a conversation. */
export type Receipt = {
  conversation: Id;
  user_id: Id;
  /** The member has received all messages up to this seq. */
  delivered: number;
  /** The member has read all messages up to this seq. */
  read: number;
};

/** A scheduled message that was refused. The user is its sender. */
export type RefusalData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  conversation: Id;
  scheduled: ShortId;
  /** The error code. */
  refusal: string;
  room?: RoomContext;
};

/** Creates an account. */
export type RegisterRequest = {
  /** The name of the new user, which has 1 to 64 of the characters a-z, 0-9, full stop, underscore and hyphen. */
  name: string;
  /** The password, of 8 to 256 bytes. */
  password: string;
};

/**
 * The callers who may create an account with a name and a password.
 * - `local`: The default: only direct callers on loopback, at a node without options for a proxy, an origin or TLS.
 * - `closed`: Nobody. Backends and JWTs still create accounts.
 * - `open`: Anybody who can reach a node.
 */
export type Registration = "local" | "closed" | "open";

/** A new account. */
export type RegistrationData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  by: RegistrationMeans;
};

/** The way in which an account was created. */
export type RegistrationMeans = "password" | "jwt" | "service";

/** Asks for the event `timer.unread` for each member who has not read a message in time. */
export type RemindRequest = {
  conversation: ConversationInput;
  seq: number;
  /** The number of seconds after the time of the message. 0 cancels the reminder. */
  seconds: number;
};

/** A reminder that has not fired yet. */
export type Reminder = {
  seq: number;
  at: Time;
};

/** A message that the user has not read in time. */
export type ReminderData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  conversation: Id;
  seq: number;
  room?: RoomContext;
};

/** A report that the user made. */
export type Report = {
  time: Time;
  conversation?: Id;
  /** The seq of the reported message, or 0 if no message was reported. */
  seq: number;
  user: string;
  reason: Reason;
};

/** A user has reported something, or a word list has flagged a text. */
export type ReportCreatedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "report.created";
  data: ReportData;
};

/** A case. The event has no names and no texts: GET the case for those. */
export type ReportData = {
  conversation: Id;
  seq: number;
  /** One of message, room, user and live. */
  about: string;
  decision: CaseDecision;
  /** The number of reports. */
  count: number;
  reason?: Reason;
  /** The last report that the case keeps is that of a word list. */
  flagged?: boolean;
  tenant?: string;
  /** The list is always empty. */
  people?: Profile[];
  room?: RoomContext;
};

/** A case was decided. */
export type ReportDecidedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "report.decided";
  data: ReportData;
};

/** The reports that the user made. */
export type ReportList = {
  /** The reports, oldest first. */
  reports: Report[];
};

/** Asks moderators to look at messages, a room or a user. */
export type ReportRequest = {
  /**
   * The conversation that is reported, or that has the reported messages. Without a conversation the report is about
   * the user.
   */
  conversation?: ConversationInput;
  /** The seqs of up to 20 reported messages. Without any, the report is about the conversation. */
  seqs?: number[];
  /** The reported user. In a live room, this is the author of the words that `text` quotes. */
  user?: string;
  reason: Reason;
  /** A comment for the moderators. */
  text?: string;
  /**
   * The secrets that decrypt the sealed evidence, up to 300. The evidence is the reported messages and the five before
   * each, all with their edits.
   */
  secrets?: MessageSecretInput[];
};

/** Lists the reports that the user made. */
export type ReportsRequest = object;

/**
 * Turns `id:` and an app's id into a user's name, or `key:` and an app's key into a room's id. For an API key, the user
 * or room need not exist. A user can resolve only the key of a room of which they are a member, or which their
 * directory lists.
 */
export type ResolveRequest = {
  text?: string;
};

/** The user's name or the room's id that an app's id or key stands for. */
export type Resolved = {
  name?: string;
  room?: Id;
};

/** A takeover by a restored deployment. */
export type RestoreData = {
  /** The restore point, in microseconds since 1970. Later changes and their events were undone. */
  moment: Time;
  /** The list is always empty. */
  people?: Profile[];
};

/** The limits on how long messages are kept. A message that is beyond either limit is deleted. */
export type Retention = {
  /** The greatest age of a message in seconds, or 0 for no limit. */
  seconds: number;
  /** The number of newest messages that are kept, or 0 for no limit. Events and changes do not count. */
  messages: number;
};

/** The limits on how long messages are kept. A message that is beyond either limit is deleted. */
export type RetentionInput = {
  /** The greatest age of a message in seconds, or 0 for no limit. */
  seconds?: number;
  /** The number of newest messages that are kept, or 0 for no limit. Events and changes do not count. */
  messages?: number;
};

/**
 * Edits or recalls a message, or reacts to it. The answer comes once the change is durable. The messages and changes of
 * a device in a conversation share one order.
 */
export type ReviseRequest = {
  conversation: ConversationInput;
  /** The client message id. Changes share their counters with `send`. */
  counter?: CounterInput;
  /** The counter of the previous message or change if that one may still be on its way, and otherwise 0. */
  previous?: CounterInput;
  /**
   * The first seq that the author had not seen when writing. Messages from there on stay unread. Without it, writing
   * marks the whole conversation as read. It needs the feature `exact_list`.
   */
  unseen_from?: number;
  /** The seq of the message to change. */
  target: number;
  change: RevisionKind;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: TimeInput;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpanInput[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushTextInput;
  poll?: PollInput;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
  /** The reaction, which is an emoji or a word. */
  reaction?: string;
};

/** A change of a message, as history shows it. */
export type RevisionData = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  /** The type of the entry, as in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** The name of the other user of a direct chat, unless that user is a service. */
  to?: string;
  /** The other user does not get the message, because of a block or a privacy setting. */
  held?: boolean;
  /**
   * The profiles of the sender, of the other user of a direct chat, and of the users whom an event names or a message
   * mentions. Only a webhook with `people` gets them.
   */
  people?: Profile[];
  room?: RoomContext;
  /** The tenant to which it belongs, if any. */
  tenant?: string;
  /** The seq of the message that is changed. */
  target: number;
  change: RevisionKind;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  /** The content is encrypted end to end, and is left out. */
  sealed?: boolean;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: File[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: Time;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpan[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushText;
  poll?: Poll;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
  reaction?: string;
  /** The number of members who now react in this way. */
  count?: number;
  /** The seq of the message that has lost a reaction, if this change recalls a reaction. */
  message?: number;
  /** The text of this edit is a caption: the `file` of the message becomes its attachment. */
  keeps_file?: boolean;
};

/**
 * The kind of change that is made to a message.
 * - `edit`: Replaces the content of the message.
 * - `recall`: Erases the content on the node. The node cannot erase copies that devices have already received.
 */
export type RevisionKind =
  | "edit" | "recall" | "react" | "unreact";

/** A change of an earlier message. */
export type RevisionMessage = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  type: "revision";
  /** The seq of the message that is changed. */
  target: number;
  change: RevisionKind;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: Sealed;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: File[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: Time;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpan[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushText;
  poll?: Poll;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
  reaction?: string;
  /** The number of members who now react in this way. */
  count?: number;
  /** The seq of the message that has lost a reaction, if this change recalls a reaction. */
  message?: number;
  /** The text of this edit is a caption: the `file` of the message becomes its attachment. */
  keeps_file?: boolean;
};

/** Logs devices out for good. Their tokens become invalid, and their connections are closed. */
export type RevokeRequest = {
  /** The ids of the devices to log out. A request has exactly one of `devices` and `others`. */
  devices?: ShortId[];
  /** The request logs out all devices but the one that sends it. */
  others?: boolean;
};

/** A named set of the rights in which its users differ from the usual. */
export type RightsProfile = {
  /** The name is like that of a room type. Users who were given no profile have `default`. */
  profile: string;
  /** The names of rights that its users gain. */
  allow: string[];
  /** The names of rights that its users lose. */
  deny: string[];
};

/** Shows all room types and profiles of rights. */
export type RightsRequest = object;

/** All room types and profiles of rights. */
export type RightsSettings = {
  room_types: RoomType[];
  profiles: RightsProfile[];
};

/** The rank of a member in a room. docs/build/protocol.md has a table of what each role may do. */
export type Role = "member" | "admin" | "owner";

/** A room, without its members. */
export type Room = {
  room: Id;
  title: string;
  created: Time;
  access: Access;
  /** The room is a live room, which stores no messages. */
  live: boolean;
  dissolved: boolean;
  /** The room is managed by backends, and has no owner. */
  managed?: boolean;
  /** The part of the history that members may read. It is left out if it is `joined`. */
  history?: HistoryAccess;
  /** The app's key of the room. Only services get it. */
  key?: string;
  tags?: string[];
  directory?: string;
  /** The app's own JSON object. Lists of rooms leave it out. */
  data?: AppData;
  /** The messages of the room are encrypted end to end. */
  sealed?: boolean;
  /** Any member may seal the managed room. */
  sealable?: boolean;
  /** The tenant to which the room belongs, if any. Only backends get it. */
  tenant?: string;
  /** The name of the room's type, if it has one. */
  type?: string;
  /** The permissions that the asker has here now. Lists of rooms leave them out. */
  can?: string[];
  /** The announcement, for a member who may not list the members. */
  announcement?: string;
  /** The seq by which `get_file` gets the room's picture. It changes with the picture. */
  picture?: number;
  /** The time of its last message or event. Only a query for rooms has this field. */
  active?: Time;
  /** The type of the room keeps replies in their threads. Only `get_room` has this field. */
  threads_apart?: boolean;
  /**
   * The features that the room's size limits now: push, notices, rings, readers, typing or receipts. Only `get_room`
   * has this field.
   */
  limited?: string[];
  /** The number of members. Only `get_room` and `browse_rooms` give it. */
  members?: number;
  /** Non-members may watch the room. Only `get_room` and `browse_rooms` give it. */
  watchable?: boolean;
  /** The approximate number of connections that watch the room. Only `get_room` gives it. */
  viewers?: number;
  /** The time by which `query_rooms` orders the room: that of its last message. */
  sort_time?: Time;
  /** The address at which the node serves the picture. */
  picture_url?: string;
};

/** A setting of a room has changed. `event_kind` says which. */
export type RoomChangedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "room.changed";
  data: RoomData;
};

/** The key, tags and data of the room at the time when the event is sent. Only a webhook with `room` gets them. */
export type RoomContext = {
  key?: string;
  tags: string[];
  data?: AppData;
  type?: string;
};

/** A room was created. */
export type RoomCreatedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "room.created";
  data: RoomData;
};

/** An event in the timeline of a room. */
export type RoomData = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  /** The type of the entry, as in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** The name of the other user of a direct chat, unless that user is a service. */
  to?: string;
  /** The other user does not get the message, because of a block or a privacy setting. */
  held?: boolean;
  /**
   * The profiles of the sender, of the other user of a direct chat, and of the users whom an event names or a message
   * mentions. Only a webhook with `people` gets them.
   */
  people?: Profile[];
  room?: RoomContext;
  /** The tenant to which it belongs, if any. */
  tenant?: string;
  event_kind: EventKind;
  /** The names of the users whom the event concerns. */
  members: string[];
  /** The new title or announcement, or the reason for a ban. */
  text?: string;
  /**
   * The time at which a mute, a ban, an offer of the room or a link ends. With 0 a mute is lifted, and a ban never
   * ends.
   */
  until?: Time;
  /**
   * The new number of seconds, in a `slow_changed`, `newcomers_changed` or `disappearing_changed` event. In a `banned`
   * event, the user's messages of the last so many seconds were recalled.
   */
  seconds?: number;
  /** The seq of the message, in a `pinned`, `unpinned` or `data_changed` event. */
  target?: number;
  /**
   * In a `data_changed` event, the name of the annotation of `target` that was set or removed. Clients read that
   * message again.
   */
  annotation?: string;
  /** In a `data_changed` event, the new state of the poll `target`. */
  tally?: Tally;
  /** The kind of the event in English words, for people to read. */
  event: string;
  /** The new role, in an `appointed`, `inviters_changed` or `mention_all_changed` event. */
  role?: Role;
  /** The new access, in an `access_changed` event. */
  access_kind?: Access;
  /** The new access in English words, for people to read. */
  access?: string;
  /** The new retention, in a `keep_changed` event. */
  keep?: Retention;
};

/** A room was dissolved. */
export type RoomDissolvedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "room.dissolved";
  data: RoomData;
};

/** An entry of the log of a room. Such events are not replayed, and do not pass a filter of users. */
export type RoomLogData = {
  conversation: Id;
  /** The seq of the event. It is present only if version 0.1.0 wrote the event into the timeline. */
  seq?: number;
  ordinal?: number;
  time: Time;
  sender_id: Id;
  /** The name of the user who caused the event. */
  sender: string;
  client_id?: ClientId;
  /** The type of the entry, as in history: message, revision, tombstone or event. */
  type: string;
  conversation_kind: ConversationKind;
  /** The name of the other user of a direct chat, unless that user is a service. */
  to?: string;
  /** The other user does not get the message, because of a block or a privacy setting. */
  held?: boolean;
  /**
   * The profiles of the sender, of the other user of a direct chat, and of the users whom an event names or a message
   * mentions. Only a webhook with `people` gets them.
   */
  people?: Profile[];
  room?: RoomContext;
  /** The tenant to which it belongs, if any. */
  tenant?: string;
  event_kind: EventKind;
  /** The names of the users whom the event concerns. */
  members: string[];
  /** The new title or announcement, or the reason for a ban. */
  text?: string;
  /**
   * The time at which a mute, a ban, an offer of the room or a link ends. With 0 a mute is lifted, and a ban never
   * ends.
   */
  until?: Time;
  /**
   * The new number of seconds, in a `slow_changed`, `newcomers_changed` or `disappearing_changed` event. In a `banned`
   * event, the user's messages of the last so many seconds were recalled.
   */
  seconds?: number;
  /** The seq of the message, in a `pinned`, `unpinned` or `data_changed` event. */
  target?: number;
  /**
   * In a `data_changed` event, the name of the annotation of `target` that was set or removed. Clients read that
   * message again.
   */
  annotation?: string;
  /** In a `data_changed` event, the new state of the poll `target`. */
  tally?: Tally;
  /** The kind of the event in English words, for people to read. */
  event: string;
  /** The new role, in an `appointed`, `inviters_changed` or `mention_all_changed` event. */
  role?: Role;
  /** The new access, in an `access_changed` event. */
  access_kind?: Access;
  /** The new access in English words, for people to read. */
  access?: string;
  /** The new retention, in a `keep_changed` event. */
  keep?: Retention;
};

/** One page of the log of a room, newest first. */
export type RoomLogPage = {
  room: Id;
  /**
   * The entries of the log. Each is an event whose seq counts the entries of the log. In Cap'n Proto each is a framed
   * ServerFrame.
   */
  messages: Message[];
  /** The `before` of the next request. It is left out on the last page. */
  next?: number;
};

/** Shows an admin the room's log of invitations, bans, mutes and similar acts, newest first. */
export type RoomLogRequest = {
  room: Id;
  /** The page has only entries with a lower number than this. With 0 it begins at the newest entry. */
  before?: number;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
};

/** A named table of roles and their permissions. */
export type RoomType = {
  /** The name has 1 to 32 of the characters a-z, 0-9, dot, underscore and hyphen. */
  type: string;
  /** The app's own roles, and those of member, admin and owner that differ from the usual. */
  roles: TypedRole[];
  /** The timeline does not say who came, went or got a role. The room's log and webhooks do. */
  hide_member_events: boolean;
  /** Replies stand and count only in their thread, unless they have `also_in_room`. */
  threads_apart?: boolean;
  /** Every message causes push notifications, also in a room of more than 256 members. */
  push_every_message?: boolean;
  /**
   * One of `roles`. With it, non-members may watch the open rooms of this type, and have those permissions of the role
   * that let them write, react and see the members.
   */
  watcher_role?: string;
  /**
   * Starts from the settings of `messaging`, `team`, `community`, `livestream` or `support`. The other fields override
   * them, and a role replaces the preset's role of the same name.
   */
  preset?: string;
  /**
   * The names of the preset's fields that are turned off, such as `threads_apart`. Over HTTP, the value false or an
   * empty text does the same.
   */
  without?: string[];
};

/** One page of rooms. */
export type RoomsPage = {
  rooms: Room[];
  /**
   * The `page` of the next request. It is left out on the last page. An empty page may still be followed by others.
   */
  next?: Id;
  /** A search in a directory may have further hits. More letters or words find them. */
  incomplete?: boolean;
};

/** Lists all rooms, ordered by id. */
export type RoomsRequest = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

/** A member. One without `role` and `app_role` keeps the present role. */
export type RosterEntryInput = {
  user: string;
  role?: Role;
  /** A role that the room's type adds. It takes the place of `role`. */
  app_role?: string;
};

/** Stores a message that the node sends later. */
export type ScheduleRequest = {
  /** A number other than 0, by which the node knows a repeat of this request. */
  counter?: CounterInput;
  /** The time at which the message is sent, at most a year ahead. */
  at: TimeInput;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: TimeInput;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpanInput[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushTextInput;
  poll?: PollInput;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
  /**
   * The conversation, as its id or as @ and a user's name. The first message to @bob creates the direct chat with bob.
   */
  to: ConversationInput;
};

/** Suspends a tenant, and deletes it after some days. A repeat keeps the date. */
export type ScheduleTenantDeletionRequest = {
  /** The name of the tenant. */
  tenant: string;
  /** The deletion begins so many days from now. Another number than before sets a new date. */
  after_days: number;
};

/** A message that is scheduled for later. */
export type Scheduled = {
  conversation: Id;
  scheduled: ShortId;
  at: Time;
  state: ScheduledState;
  /** The message as it will look, with the seq 0, while it waits or after it was refused. */
  message?: Message;
  /** The seq under which it was sent. */
  seq?: number;
  /** The error code with which it was refused. */
  refusal?: string;
  /** The cause of the refusal in English words. */
  reason?: string;
};

/** Scheduled messages. */
export type ScheduledPage = {
  scheduled: Scheduled[];
  /** The `page` of the next request. A page that has it may be short or empty. */
  next?: Bytes;
  /** A part of the cluster is unavailable. Its conversations are left for the last pages. */
  partial?: boolean;
};

/**
 * The state of a scheduled message.
 * - `refused`: The sender was not allowed to send it when it was due.
 */
export type ScheduledState =
  | "waiting" | "sent" | "refused" | "cancelled";

/**
 * Content that is encrypted end to end, so that only the members' devices can read it. docs/build/sealed.md has its
 * format.
 */
export type Sealed = {
  /** The epoch whose key encrypts the body. */
  epoch: number;
  /** The encrypted content, of up to 32 KiB. */
  body: Base64;
  /** The files that the body names, followed by their thumbnails. */
  files?: SealedFile[];
};

/** An encrypted file that belongs to a sealed message. */
export type SealedFile = {
  /** The SHA-256 of the encrypted bytes. */
  sha256: Bytes;
  /** The size of the encrypted file in bytes. */
  size: number;
  /** The address from which the file's bytes can be downloaded, as for a plain file. */
  url?: string;
};

/** An encrypted file that belongs to a sealed message. */
export type SealedFileInput = {
  /** The SHA-256 of the encrypted bytes. */
  sha256?: Bytes;
  /** The size of the encrypted file in bytes. */
  size: number;
  /** The address from which the file's bytes can be downloaded, as for a plain file. */
  url?: string;
};

/**
 * Content that is encrypted end to end, so that only the members' devices can read it. docs/build/sealed.md has its
 * format.
 */
export type SealedInput = {
  /** The epoch whose key encrypts the body. */
  epoch: number;
  /** The encrypted content, of up to 32 KiB. */
  body: Base64;
  /** The files that the body names, followed by their thumbnails. */
  files?: SealedFileInput[];
};

/** Searches the conversations of the user, the most recently active first. */
export type SearchAllRequest = {
  /** The words to find. With `files` it may be left out. */
  text?: string;
  /** The last word may be the beginning of one. */
  prefix?: boolean;
  /** Only messages of this user are found. */
  sender?: string;
  files?: FileFilter;
  /** The `next` of the page before. */
  page?: Bytes;
  limit?: number;
  /** With `people`, the page has the profiles of the users that it names. */
  with?: string[];
};

/** Finds the messages of a conversation that have all of the words, newest first. */
export type SearchRequest = {
  conversation: ConversationInput;
  /** The words to find. A message must have all of them. */
  text: string;
  /** The page has only messages with a lower seq than this. With 0 the search begins at the newest message. */
  before?: number;
  /** The greatest number of messages on the page, up to 50. */
  limit?: number;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, the profiles
   * include the users' data.
   */
  with?: string[];
  /**
   * The last word of `text` also matches longer words that begin with it. The node must run with `--search-prefixes`.
   */
  prefix?: boolean;
  /** Only messages of this user are found. */
  sender?: string;
  files?: FileFilter;
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
};

/** Sends a message. The answer comes once the message is durable. */
export type SendRequest = {
  /**
   * The client message id. It rises with each message of this device in this conversation, and a repeated send has the
   * same one.
   */
  counter?: CounterInput;
  /**
   * The counter of the previous message if that one may still be on its way, and otherwise 0. The node refuses a
   * message that overtook its predecessor with `out_of_order`.
   */
  previous?: CounterInput;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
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
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The message was a growing message that its writer did not finish. Only the node sets this field. */
  interrupted?: boolean;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  sealed?: SealedInput;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  /** The time at which the message disappears. Only the node sets this field. */
  expires?: TimeInput;
  /**
   * The number of characters at the end of `text` that stand for the attachments. Only a WebSocket whose `hello` lacks
   * `rich` gets this field.
   */
  fallback?: number;
  alert?: Alert;
  /**
   * The places of mentions in `text`, in their order. The node adds their users to `mentions`. A message that the node
   * shows also has a span for each @ with a derived name.
   */
  mention_spans?: MentionSpanInput[];
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushTextInput;
  poll?: PollInput;
  /** The reply also stands in the timeline of a room whose type keeps threads apart. */
  also_in_room?: boolean;
  /**
   * The first seq that the author had not seen when writing. Messages from there on stay unread. Without it, writing
   * marks the whole conversation as read. It needs the feature `exact_list`.
   */
  unseen_from?: number;
  /**
   * The conversation, as its id or as @ and a user's name. The first message to @bob creates the direct chat with bob.
   */
  to: ConversationInput;
};

/** The message or change is now durable. */
export type Sent = {
  conversation: Id;
  /** The number of the message or change in its conversation. */
  seq: number;
  time: Time;
  /**
   * The request was a repeat, and this is the answer to the first one. Over HTTP the header Idempotent-Replayed says
   * so.
   */
  repeated?: boolean;
  /** The time at which the message disappears. The answer to a repeat lacks this field, but history has it. */
  expires?: Time;
  /** A word list or the before-send hook has changed the text. The history has the stored one. */
  rewritten?: boolean;
};

/** A frame from a node has exactly one answer or push. */
export type ServerFrame = {
  /** The id of the request that the frame answers. A push has none. */
  id?: number;
  /** The node pushes each new message, event or change in a conversation. The client acknowledges it. */
  message?: Message;
  sent?: Sent;
  /** The request was carried out. */
  done?: Done;
  /** The node has refused the request. Any request may get this instead of its answer. */
  error?: Error;
  welcome?: Welcome;
  session?: Session;
  conversations?: ConversationsPage;
  history?: HistoryPage;
  change?: Change;
  members?: MembersPage;
  /**
   * A conversation in the user's list. The node also pushes it when the conversation is new in the list, was left, or
   * was read or changed on another device.
   */
  conversation?: Conversation;
  /** The node pushes a receipt when a member has received or read more messages. */
  receipt?: Receipt;
  /** The node pushes this before it closes the connection, with the reason. */
  closing?: Closing;
  /** The node pushes this to a silent client, which must answer with `pong`. */
  ping?: Ping;
  /** The node answers the client's `ping` with this. */
  pong?: Pong;
  versions?: VersionsPage;
  /** The node pushes this when the user has hidden messages on some device. */
  hidden?: Hidden;
  /** The node pushes this while a member is typing. */
  typing?: Typing;
  file_state?: FileState;
  file_piece?: FilePiece;
  /** The node pushes this when the relation between the user and another user has changed. */
  contact?: Contact;
  contacts?: ContactsPage;
  /**
   * The node pushes the presence of contacts, and of users whom this connection watches. A user whose presence was
   * never pushed is offline.
   */
  presence?: Presence;
  presences?: PresenceList;
  /**
   * The node pushes this when it has lost its state of presence. The client shows everybody as offline until the next
   * push, and must repeat its `away` and `watch` requests.
   */
  presence_forgotten?: PresenceForgotten;
  readers?: ReadersPage;
  /** The node pushes each message of a live room. The message has no seq, and is not acknowledged. */
  live?: Message;
  /** The node pushes this when the device has missed messages of a live room. */
  dropped?: Dropped;
  devices?: DeviceList;
  profile?: Profile;
  online_times?: OnlineTimes;
  found?: Found;
  notices?: NoticesPage;
  /** The answer to `prove`. Only a node that has the hash of the token can compute these bytes. */
  proof?: Proof;
  accounts?: AccountsPage;
  rooms?: RoomsPage;
  privacy?: Privacy;
  /** An invitation to a room. The node also pushes it when the user is invited, and when the invitation ends. */
  invitation?: Invitation;
  invitations?: InvitationsPage;
  links?: LinkList;
  room_log?: RoomLogPage;
  /** The node pushes each new entry of a room's log to the admins. The entry is not acknowledged. */
  logged?: Message;
  /**
   * The node pushes this when another device of the user has logged in for the first time. A device that was offline
   * gets it at its next login.
   */
  device_added?: Device;
  reports?: ReportList;
  /** The number of bytes of the growing text that the node holds. The next piece begins at this offset. */
  grown?: Grown;
  /** A part of a growing message. The node also pushes it while a message grows, and it is not acknowledged. */
  piece?: Piece;
  resolved?: Resolved;
  room?: Room;
  user?: User;
  token?: ShortToken;
  /** The node also pushes this to a device that has logged in with `profiles`. */
  people?: PeoplePage;
  imported?: Imported;
  exported?: Exported;
  batches?: BatchesPage;
  keys?: KeysPage;
  key_log?: KeyLog;
  reactions?: ReactionsPage;
  threads?: ThreadsPage;
  /**
   * The state of a thread. The node also pushes it when the user has read, followed or unfollowed the thread on some
   * device.
   */
  thread?: Thread;
  push?: PushState;
  vault?: Vault;
  tenant?: Tenant;
  tenants?: TenantsPage;
  rights?: RightsSettings;
  words?: WordList;
  cases?: CasesPage;
  report_case?: Case;
  /** The node pushes this when what the user may do has changed. */
  can?: CanChange;
  tally?: Tally;
  /** The node pushes this when a member or a backend sends a signal. */
  signal?: Signal;
  /** The node also pushes this to the sender's devices when the state changes. */
  scheduled?: Scheduled;
  scheduled_page?: ScheduledPage;
  found_all?: FoundAll;
  unread_threads?: UnreadThreadsPage;
  active_rooms?: ActiveRooms;
  delivery?: Delivery;
  user_export?: UserExport;
  erasure?: Erasure;
  usage?: Usage;
  /** The node also pushes this to a device that has logged in with `compact`. */
  counts?: ReadCounts;
  deletion?: Deletion;
  audit_records?: AuditPage;
  /**
   * The node also pushes this after it has checked a watch again. Changes of the members may have been missed then.
   */
  watching?: Watching;
  watched?: Watched;
  watch_gap?: WatchGap;
  watch_ended?: WatchEnded;
  viewers?: Viewers;
  member_changes?: MemberChanges;
  live_cleared?: LiveCleared;
  settings?: AppSettings;
};

/** The device is now logged in. */
export type Session = {
  user_id: Id;
  device: ShortId;
  /** The secret token of the device. It is left out if the login used a token. */
  token?: Bytes;
  /** The current time on the node's clock. */
  time: Time;
  /** The secret with which the client makes tickets for files. */
  ticket_key?: Bytes;
  /** The name of the user. The answer has it whenever it has `token`. */
  name?: string;
  /**
   * The time at which the account was created. It changes if the account was deleted with its tenant and created again,
   * and seqs are then reused. Only the answer to `login` has it.
   */
  account_created?: Time;
  /**
   * The time at which the device was created. If it has changed since the last login, the node has started this device
   * at the end of each conversation. Only the answer to `login` has it.
   */
  device_created?: Time;
};

/**
 * Sets the time after which new messages disappear. In a room it applies to all messages, and in a direct chat to the
 * user's own.
 */
export type SetDisappearingRequest = {
  /**
   * The number of seconds from sending until a message disappears, from 10 seconds to a year. With 0, messages stay.
   */
  seconds: number;
  /**
   * The conversation, as its id or as @ and a user's name. The first message to @bob creates the direct chat with bob.
   */
  to: ConversationInput;
};

/** Publishes the user's identity key and this device's key package. */
export type SetKeysRequest = {
  /** The user's public identity key, of 32 bytes. If the node has another one, the answer is `conflict`. */
  identity: Base64;
  /**
   * The new identity key replaces the one that the node has, and the node deletes the key packages of the user's other
   * devices.
   */
  replace?: boolean;
  /** The device's public key, of 32 bytes. */
  key: Base64;
  /** The device's MLS key package, of up to 512 bytes. */
  package: Base64;
};

/** Sets either the state of this device, or who may see the user's presence. */
export type SetPresenceRequest = {
  /**
   * `active`: Somebody is using this device. This is the state after a login. `away`: Nobody is using this device. A
   * user is away when all of the user's online devices are away.
   */
  state?: "active" | "away";
  /** The people who may see the user's presence. The setting is durable once it is answered. */
  visibility?: Visibility;
};

/** Changes exactly one of the user's privacy settings. */
export type SetPrivacyRequest = {
  /** The people who may begin a direct chat with the user. */
  write?: Audience;
  /** The people who may add the user to rooms. Others can only invite the user. */
  add?: Audience;
  /** The people whose mentions of the user count and notify. */
  mention?: Audience;
  /** Others see how far the user has read, and the user sees how far they have read. */
  receipts?: boolean;
  /** Other users can find the user in the public directory. */
  listed?: boolean;
};

/** Sets the user's display name and picture. An omitted field stays as it is, and an empty text clears it. */
export type SetProfileRequest = {
  /** The name that people see. */
  display_name?: string;
  /** The address of the user's picture. The form file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
};

/**
 * Gives the node the push token of this device. A client sends it at each start. Without an `app` the request removes
 * the device's tokens.
 */
export type SetPushRequest = {
  /** The name of the push app, which the operator chose when adding its credentials. */
  app?: string;
  /**
   * The device token of APNs in hexadecimal digits, or the registration token of FCM. A request has exactly one of
   * `token`, `fid` and `subscription`.
   */
  token?: string;
  /** The Firebase installation id of the device. */
  fid?: string;
  subscription?: PushSubscriptionInput;
  /** The token is a PushKit token. It gets only calls, and the device keeps its other token. */
  voip?: boolean;
  /**
   * Notifications to this device never contain the text of a message, even if the push app allows that. If this or a
   * later field is omitted, the device keeps its value.
   */
  hide_text?: boolean;
  /** FCM sends data messages to this Android device, and the app shows the notifications itself. */
  data_only?: boolean;
  words?: PushWordsInput;
  /** The badge of this device also counts mentions in thread-only replies. */
  thread_mentions?: boolean;
};

/** Sets the hours in which the user's notifications make no sound. */
export type SetQuietHoursRequest = {
  /** The time of day at which the quiet hours begin, such as 22:00. */
  from?: string;
  /** The time of day at which the quiet hours end, such as 07:00. */
  to?: string;
  /** The IANA time zone of both times, such as Europe/Berlin. */
  zone?: string;
};

/** Sets the members and roles of a managed room, and the given settings. */
export type SetRosterRequest = {
  room: Id;
  title?: string;
  /** All members. Other members are removed, except outsiders. Banned users stay out. */
  members: RosterEntryInput[];
  /** The name of the room's type. An empty text removes it. */
  type?: string;
  access?: Access;
  tags?: string[];
  /** The room's whole data. */
  data?: AppData;
  directory?: string;
  /** Nobody is removed, and users who have left or were removed stay out. */
  add_only?: boolean;
};

/** Shows the settings of the whole app. */
export type SettingsRequest = object;

/** Confirms a batch of a feed, or extends its lease. If the lease has ended, the answer is `conflict`. */
export type SettleRequest = {
  feed: number;
  /** The cursor of the batch. */
  cursor: Bytes;
  /** The new length of the lease in seconds from now, from 5 to 600. With 0 the request confirms the batch. */
  keep?: number;
};

/** The id of a device or a link: 16 hexadecimal digits. */
export type ShortId = string;

/** A short token, which a client uses in place of a device's token until it expires. */
export type ShortToken = {
  name: string;
  token: Bytes;
  expires: Time;
};

/** A small event from a member or a backend. It is not stored, and may be lost. */
export type Signal = {
  conversation: Id;
  sender_id: Id;
  sender: string;
  /** The app's word for the signal. */
  kind: string;
  data?: AppData;
};

/** Sends a small event to the members who are online. It is never stored. */
export type SignalRequest = {
  conversation: ConversationInput;
  /** The app's word for the signal, with the characters of an annotation's name. */
  kind: string;
  /** A JSON object of up to 1 KiB. */
  data?: AppData;
};

/** `hidden` are the events `members_changed`, and `members` all events about members. */
export type SkippedEvents =
  | "none" | "hidden" | "members" | "events";

/** A stay is one period of membership, given as the range of seqs that the member sees. */
export type Stay = {
  first: number;
  /** The last seq of the stay. The last stay of a current member has none. */
  last?: number;
};

/** A stay is one period of membership, given as the range of seqs that the member sees. */
export type StayInput = {
  first: number;
  /** The last seq of the stay. The last stay of a current member has none. */
  last?: number;
};

/** Stops a growing message whose writer allows that. The text so far is stored as interrupted. */
export type StopGrowingRequest = {
  conversation: ConversationInput;
  sender_id: Id;
  /** The counter of the growing message, as its pieces have it. */
  counter: CounterInput;
};

/** The state of a poll. */
export type Tally = {
  /** The number of votes for each option. */
  counts: number[];
  /** The number of members who have voted. */
  voters: number;
  /** A request has ended the poll. A poll also ends at its time `ends`, without this field. */
  ended?: boolean;
  /**
   * The positions of the options that the reader has chosen, from 0 on. In an event they are those of the event's
   * sender.
   */
  chosen?: number[];
  /** The seq of the event that has led to this state. */
  seq: number;
};

/** A customer of the app, whose users and rooms are apart from all others. */
export type Tenant = {
  tenant: string;
  created: Time;
  state: TenantState;
  /** The number of conversations that a deletion has reached so far. */
  deleted_conversations?: number;
  /** The number of users whom a deletion has reached so far. They follow the conversations. */
  deleted_users?: number;
  /** When its scheduled deletion begins, in microseconds since 1970. */
  delete_at?: Time;
  /** The quota of users. Each quota is missing if there is none. */
  max_users?: number;
  max_file_bytes?: number;
  max_messages_per_minute?: number;
};

/** The tenant that an event is about. */
export type TenantData = {
  tenant: string;
  /** The list is always empty. */
  people?: Profile[];
};

/** The deletion of a tenant has ended. */
export type TenantDeletedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "tenant.deleted";
  data: TenantData;
};

/** The users of a tenant can log in only while it is active. */
export type TenantState = "active" | "suspended" | "deleting";

/** A page of all tenants. */
export type TenantsPage = {
  tenants: Tenant[];
  /** The `page` of the next request. It is missing on the last page. */
  next?: Id;
};

/** Lists all tenants. */
export type TenantsRequest = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

/** A test of a webhook. */
export type TestData = {
  /** The id of the webhook. */
  webhook: number;
};

/** A thread, as one user sees it. */
export type Thread = {
  conversation: Id;
  /** The seq of the message that begins the thread. */
  root: number;
  replies: number;
  /** The seq of the last reply. */
  last: number;
  /** The user has read the replies up to this seq. */
  read: number;
  /** The number of unread replies, counted up to 100. They add nothing to the unread messages of the conversation. */
  unread: number;
  following: boolean;
};

/** One page of the threads that the user follows in a conversation. */
export type ThreadsPage = {
  threads: Thread[];
  /**
   * The `before` of the next request. It is left out on the last page. An empty page may still be followed by others.
   */
  next?: number;
};

/** Lists the threads of a conversation that the user follows, newest root first. */
export type ThreadsRequest = {
  conversation: ConversationInput;
  /** The page has only threads whose root has a lower seq than this. With 0 it begins at the newest thread. */
  before?: number;
  /** The greatest number of threads on the page, up to 50. */
  limit?: number;
  /** The page has only threads with unread replies. */
  unread?: boolean;
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
};

/** A small picture of a file. The sender uploads the thumbnail as a file of its own. */
export type Thumbnail = {
  /** The media type of the thumbnail, such as image/webp. */
  type: string;
  /** The size of the thumbnail in bytes, up to 256 KiB. */
  size: number;
  /** The SHA-256 of the thumbnail's bytes. */
  sha256: Bytes;
  /** The key that decrypts the thumbnail. It may appear only inside a sealed body. */
  key?: Bytes;
  /** The address from which the file's bytes can be downloaded, as for a plain file. */
  url?: string;
};

/** A small picture of a file. The sender uploads the thumbnail as a file of its own. */
export type ThumbnailInput = {
  /** The media type of the thumbnail, such as image/webp. */
  type?: string;
  /** The size of the thumbnail in bytes, up to 256 KiB. */
  size: number;
  /** The SHA-256 of the thumbnail's bytes. */
  sha256?: Bytes;
  /** The key that decrypts the thumbnail. It may appear only inside a sealed body. */
  key?: Bytes;
  /** The address from which the file's bytes can be downloaded, as for a plain file. */
  url?: string;
};

/** A time in microseconds since 1970. */
export type Time = number;

/** A time in microseconds since 1970, a time or a day as in RFC 3339, or "forever". */
export type TimeInput = number | string;

/** A time in microseconds since 1970, or "forever". */
export type TimeOrForever = number | "forever";

/** A scheduled message was refused when it was due. */
export type TimerRefusedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "timer.refused";
  data: RefusalData;
};

/** A member has not read a message by the time of its reminder. */
export type TimerUnreadEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "timer.unread";
  data: ReminderData;
};

/** A tombstone stands in the place of a message that is gone. */
export type TombstoneMessage = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  type: "tombstone";
  why: TombstoneWhy;
  /** The message disappeared at its expiry time. Nobody recalled it. */
  expired?: boolean;
  /** The number of replies in the message's thread. Only history has this field. */
  replies?: number;
  /** The seq of the last reply in the message's thread. Only history has this field. */
  last_reply?: number;
};

/**
 * The reason why a message is gone.
 * - `hidden`: The user has hidden the message. Other members still see it.
 */
export type TombstoneWhy = "recalled" | "hidden";

/** A role and all of its permissions. */
export type TypedRole = {
  name: string;
  /** The names of the permissions. */
  can: string[];
  /**
   * A member acts only on members of a lower rank. A member has 10, an admin 50, and the owner 100. An app's role has 1
   * to 99, by default 20.
   */
  rank: number;
};

/** A role and all of its permissions. */
export type TypedRoleInput = {
  name: string;
  /** The names of the permissions. */
  can: string[];
  /**
   * A member acts only on members of a lower rank. A member has 10, an admin 50, and the owner 100. An app's role has 1
   * to 99, by default 20.
   */
  rank?: number;
};

/** A member is typing. */
export type Typing = {
  conversation: Id;
  user_id: Id;
  /** The member's user name. Nodes before 0.5.0 leave it out. */
  name?: string;
};

/** Shows other members that the user is typing. The node does not store this, and drops it under load. */
export type TypingRequest = {
  conversation: ConversationInput;
};

/** An entry of a kind that only a later version of Parley knows. */
export type UnknownMessage = {
  conversation: Id;
  /** The number of the message in its conversation. Seqs run 1, 2, 3 ... without a gap. */
  seq: number;
  /**
   * The number of messages up to this one, without events and changes. The unread count is the ordinal of the last
   * message minus the ordinal at the read cursor, without the messages between them that were recalled, hidden or
   * deleted, and without the user's own.
   */
  ordinal: number;
  /** The time at which the node stored the message. */
  time: Time;
  sender_id: Id;
  /** The name of the sender. */
  sender: string;
  /**
   * The record is not shown, and does not move its conversation. The last record that does lies so many seqs before it,
   * and this one has that record's time.
   */
  aside?: number;
  /**
   * The record belongs only to a thread. It does not raise the ordinal, and does not mark the conversation as read.
   */
  apart?: boolean;
  /**
   * The record does not mark the conversation as read for its sender, who had not seen all messages before it. It is
   * not unread for the sender either.
   */
  keeps_unread?: boolean;
  client_id?: ClientId;
  type: "unknown";
};

/** Threads with unread replies. Those of the most recently active conversation come first. */
export type UnreadThreadsPage = {
  threads: Thread[];
  /** The `page` of the next request. A page that has it may be short or empty. */
  next?: Bytes;
  /** A part of the cluster is unavailable. Its conversations are left for the last pages. */
  partial?: boolean;
};

/** Lists the threads with unread replies that the user follows, in all conversations. */
export type UnreadThreadsRequest = {
  /** The `next` of the page before. */
  page?: Bytes;
};

/** Cancels a scheduled message, or dismisses one that was refused. */
export type UnscheduleRequest = {
  conversation: ConversationInput;
  scheduled: ShortId;
};

/** The text of a sealed message. */
export type UnsealedText = {
  seq: number;
  text: string;
};

/** Ends a watch. */
export type UnwatchRequest = {
  conversation: ConversationInput;
};

/** A tenant's usage in one month. */
export type Usage = {
  tenant: string;
  month: string;
  /** The number of users at its end. */
  users: number;
  /** The number of users who were active from the beginning of the month to its end. */
  active_users: number;
  /** The number of messages that were sent in it. */
  messages: number;
  /** The size of all messages and files at its end. */
  stored_bytes: number;
  /** The share of files in that size. */
  file_bytes: number;
  /** The days of the month up to today, oldest first. */
  days: UsageDay[];
  /** Users and files from before release 0.5.0 are still being counted, so ask again later. */
  counting?: boolean;
};

/** A tenant's usage on one day. */
export type UsageDay = {
  /** A date in UTC, such as 2027-01-03. */
  day: string;
  /** The number of users at its end. */
  users: number;
  /** The number of users who were active from the beginning of the month to its end. */
  active_users: number;
  /** The number of messages that were sent in it. */
  messages: number;
  /** The size of all messages and files at its end. */
  stored_bytes: number;
  /** The share of files in that size. */
  file_bytes: number;
};

/** Shows a tenant's usage in one month, by day. */
export type UsageRequest = {
  /** The name of the tenant. */
  tenant: string;
  /** A month in UTC, such as 2027-01. By default it is the current one. */
  month?: string;
};

/** An account, as the backend that manages it sees it. */
export type User = {
  name: string;
  /** The app's id of the user. */
  id?: string;
  /** The name that people see. It may be empty. */
  display_name: string;
  /** The address of the user's picture. The form file:SHA256 names a file that the user has uploaded. */
  avatar: string;
  /** A backend, an operator or a moderator has locked the account, so the user cannot log in. */
  locked: boolean;
  /** The account existed before this request. */
  repeated?: boolean;
  confined?: boolean;
  directory?: string;
  data?: AppData;
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  /** The name of the user's profile of rights, if a backend has given one. */
  rights?: string;
  /** The time at which an operator's or a moderator's lock ends. A backend cannot lift that lock. */
  locked_until?: TimeOrForever;
  /** A backend has locked the account. */
  locked_by_app?: boolean;
  /** The tenant's quota of users, if it has one. Concurrent requests can exceed it. */
  max_users?: number;
  /** A backend has deactivated the account. */
  deactivated?: boolean;
  /** The user moderates the watchable rooms of their tenant. */
  moderator?: boolean;
  /** The account has a password, so backends and JWTs cannot log in to it until it is adopted. */
  self_registered?: boolean;
  /** The address at which the node serves the picture that the user has uploaded. */
  avatar_url?: string;
};

/**
 * A user was offline when a message was written. This event is meant for push services, and does not need `--notices`.
 */
export type UserAwayEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "user.away";
  data: AbsenceData;
};

/** A user has blocked another one. */
export type UserBlockedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "user.blocked";
  data: BlockData;
};

/** The fields of the account that the request changes. The other fields stay as they are. */
export type UserChangesInput = {
  display_name?: boolean;
  avatar?: boolean;
  locked?: boolean;
  confined?: boolean;
  directory?: boolean;
  rights?: boolean;
  moderator?: boolean;
  avatar_from_user?: boolean;
};

/** The user whom an event is about. */
export type UserData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
};

/** An account was closed. */
export type UserDeletedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "user.deleted";
  data: DeletionData;
};

/** One page of all that is stored about a user. It may be empty although more pages follow. */
export type UserExport = {
  /**
   * An object with some of `account`, `online_sessions`, `invitations`, `reports`, `contacts`, `files`, `conversation`
   * and `decisions`.
   */
  data?: AppData;
  /** Records of one conversation, oldest first. In Cap'n Proto each is a framed ServerFrame. */
  messages: Message[];
  /** The `page` of the next request. It is missing on the last page. */
  next?: Bytes;
};

/** The public keys of one user. */
export type UserKeys = {
  user_id: Id;
  name: string;
  /** The user's public identity key. It is empty if the user has not set up keys. */
  identity: Base64;
  /** The public keys of the user's devices. */
  keys: Base64[];
  /** The key packages of the user's devices, in the order of `keys`, if the request asked for them. */
  packages: Base64[];
  /**
   * The user's signed history key: a credential of the identity, and the device key that it certifies. It stays when
   * that device is logged out.
   */
  history?: Base64;
};

/** An account was locked. */
export type UserLockedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "user.locked";
  data: LockData;
};

/** An account was created. */
export type UserRegisteredEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "user.registered";
  data: RegistrationData;
};

/** A user has unblocked another one. */
export type UserUnblockedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "user.unblocked";
  data: BlockData;
};

/** An account was unlocked. A lock that expires causes no event. */
export type UserUnlockedEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
  time: Time;
  type: "user.unlocked";
  data: UserData;
};

/** One slot of the user's vault. */
export type Vault = {
  /** The version changes with each write. It is 0 while the slot is empty. */
  version: number;
  /** The bytes are left out if the request has named this version, or has written it. */
  encrypted?: Base64;
  /** The bytes of the request were stored. */
  written?: boolean;
};

/** Reads or replaces encrypted bytes that the user's devices share. */
export type VaultRequest = {
  slot: VaultRequestSlot;
  /** The version that the device knows, or 0. */
  version?: number;
  /**
   * The new bytes, up to 64 KiB. The node stores them only if `version` is the slot's version. Only a device with keys
   * may write.
   */
  encrypted?: Base64;
};

/**
 * The slots of a vault. A new identity empties all of them.
 * - `marks`: The identities that the user's devices have seen, accepted and verified.
 * - `passkeys`: The recovery key, encrypted for each passkey.
 */
export type VaultRequestSlot = "marks" | "passkeys";

/** The versions of a message. */
export type VersionsPage = {
  conversation: Id;
  seq: number;
  /** The message as it was sent, followed by its edits, oldest first. In Cap'n Proto each is a framed ServerFrame. */
  messages: Message[];
};

/** Lists the original of a message and its edits. */
export type VersionsRequest = {
  conversation: ConversationInput;
  /** The seq of the message, which is its number in the conversation. */
  seq: number;
};

/** The approximate number of connections that watch a room has changed. */
export type Viewers = {
  conversation: Id;
  count: number;
};

/** The people who may see a user's presence. */
export type Visibility = "contacts" | "everyone" | "nobody";

/** A vote in the poll with this seq. */
export type VoteData = {
  /** The name of the user. */
  user: string;
  /** The profiles of the users whom the event is about. Only a webhook with `people` gets them. */
  people?: Profile[];
  /** The tenant to which the user belongs, if any. */
  tenant?: string;
  conversation: Id;
  seq: number;
  /** The indexes of the chosen options; empty for a withdrawal. It is missing without content. */
  options?: number[];
  room?: RoomContext;
};

/** Votes in a poll. */
export type VoteRequest = {
  conversation: ConversationInput;
  seq: number;
  /**
   * The positions of all options that the user chooses, from 0 on. They replace the user's earlier vote, so an empty
   * list takes that back.
   */
  options: number[];
};

/** The user may no longer watch the room. */
export type WatchEnded = {
  conversation: Id;
  /** The error with which the node would refuse a new `watch`. */
  error: Error;
};

/** A watcher has missed these records, which may include edits and recalls of earlier messages. */
export type WatchGap = {
  conversation: Id;
  from: number;
  to: number;
};

/**
 * Shows a room live on this connection. A non-member gets its new records, and everybody gets the viewer count and,
 * with the permission `see_members`, changes of the members.
 */
export type WatchRequest = {
  conversation: ConversationInput;
};

/** New records of a room that a non-member watches. Do not acknowledge them. */
export type Watched = {
  conversation: Id;
  /** Oldest first. Events about members are left out, so seqs may be skipped. */
  messages: Message[];
  /** The profiles of their senders. */
  people?: Profile[];
};

/** The state of a watch. */
export type Watching = {
  conversation: Id;
  /** The records after this seq come as `watched`. */
  head: number;
  /** The lowest seq that a non-member may read from the history while the watch lasts. */
  first: number;
  /** The user is a member, so the records come as ordinary messages and not as `watched`. */
  member: boolean;
  /** The approximate number of connections that watch the room. */
  viewers: number;
  /** The number of members. */
  members: number;
  /** The permissions that the user has in the room. */
  can: string[];
};

/**
 * An event tells a webhook or a feed about one thing that happened. A webhook that was added without content gets no
 * text, body, file, attachments, location, reaction, data, title or label.
 */
export type WebhookEvent =
  | MessageCreatedEvent | MessageEditedEvent | MessageRecalledEvent | ReactionAddedEvent | ReactionRemovedEvent
  | RoomCreatedEvent | RoomChangedEvent | RoomDissolvedEvent | MemberAddedEvent | MemberJoinedEvent | MemberLeftEvent
  | MemberRemovedEvent | MemberRoleEvent | MemberAskedEvent | MemberRefusedEvent | MemberInvitedEvent
  | MemberBannedEvent | MemberUnbannedEvent | MemberMutedEvent | UserRegisteredEvent | UserDeletedEvent
  | UserLockedEvent | UserUnlockedEvent | UserAwayEvent | DeviceAddedEvent | DeviceRevokedEvent | ContactAcceptedEvent
  | EventsLostEvent | WebhookTestEvent | UserBlockedEvent | UserUnblockedEvent | ReportCreatedEvent | ReportDecidedEvent
  | TenantDeletedEvent | TimerUnreadEvent | TimerRefusedEvent | DeploymentRestoredEvent | PollVotedEvent;

/** An operator tests the webhook. */
export type WebhookTestEvent = {
  /** The id of the event. A repeat of the event has the same id. */
  id: string;
  /** The time at which the event happened. */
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
  /** The number of sends that may be unanswered on this connection. The node refuses more with `no_credit`. */
  credit_sends: number;
  /** The number of bytes that the unanswered sends may have together. */
  credit_bytes: number;
  /** The node sends a `ping` after so many seconds of silence. */
  ping_seconds: number;
  /** The client addresses of the cluster's other nodes, best first. A client tries them when this node is gone. */
  nodes: string[];
  /**
   * The address of the node that serves the user of the `hello` on the shortest path. It is empty if that is this node,
   * or is unknown.
   */
  home: string;
  /** The names of the features that the node offers. */
  features: string[];
  /**
   * The identity of the node or its cluster, which does not depend on its addresses. Any server can claim it, so check
   * it with `prove`.
   */
  deployment: Bytes;
  /**
   * It changes when the deployment is restored from a backup. Messages after the backup are then lost and their numbers
   * are used again, so a client discards what it has stored of conversations. It is eight bytes of zero before the
   * first restore.
   */
  incarnation?: Bytes;
};

/**
 * The way in which a word list treats a text that has one of its words.
 * - `mask`: Each letter of the word becomes a star.
 * - `flag`: The text is stored, and a case is opened.
 */
export type WordAction = "refuse" | "mask" | "flag";

/** A word list. */
export type WordList = {
  /** A word or a phrase in each line. */
  lines: string;
};

/** Shows a word list of the tenant or of a room type. */
export type WordsRequest = {
  action: WordAction;
  /** The room type whose list it is. Without it, the list is the tenant's. */
  type?: string;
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
  vault: Vault;
  put_tenant: Tenant;
  get_tenant: Tenant;
  delete_tenant: Tenant;
  tenants: TenantsPage;
  add_outsiders: Change;
  put_room_type: Done;
  delete_room_type: Done;
  put_profile: Done;
  delete_profile: Done;
  rights: RightsSettings;
  set_roster: Change;
  put_words: Done;
  words: WordList;
  cases: CasesPage;
  get_case: Case;
  decide_case: Case;
  annotate: Done;
  vote: Tally;
  end_poll: Tally;
  signal: Done;
  schedule: Scheduled;
  unschedule: Scheduled;
  list_scheduled: ScheduledPage;
  remind: Done;
  files: Found;
  search_all: FoundAll;
  unread_threads: UnreadThreadsPage;
  read_all: Done;
  query_rooms: ActiveRooms;
  delivery: Delivery;
  delete_conversation: Change;
  export_user: UserExport;
  erase_user: Erasure;
  get_erasure: Erasure;
  usage: Usage;
  put_quotas: Tenant;
  get_user_deletion: Deletion;
  erase_conversation: Deletion;
  get_conversation_deletion: Deletion;
  erase_tenant: Deletion;
  get_tenant_deletion: Deletion;
  delete_case: Done;
  schedule_tenant_deletion: Deletion;
  cancel_tenant_deletion: Tenant;
  deactivate_user: User;
  reactivate_user: User;
  audit_records: AuditPage;
  watch: Watching;
  unwatch: Done;
  browse_rooms: ActiveRooms;
  issue_viewer_token: ShortToken;
  clear_live: Done;
  put_settings: AppSettings;
  settings: AppSettings;
  put_app_words: Done;
  app_words: WordList;
};

export const eventKinds: readonly EventKind[] = [
  "created", "added", "joined", "left", "removed", "banned", "unbanned", "asked", "refused", "appointed", "muted",
  "quieted", "unquieted", "renamed", "announced", "access_changed", "dissolved", "keep_changed", "offered",
  "inviters_changed", "slow_changed", "newcomers_changed", "invited", "recalled", "link_made", "link_revoked",
  "history_shared", "past_shared", "history_closed", "managed", "data_changed", "tags_changed", "directory_changed",
  "sealed", "sealable_changed", "pinned", "unpinned", "mention_all_changed", "disappearing_changed", "members_changed",
  "type_changed", "picture_changed",
];
