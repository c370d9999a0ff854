// Generated from openapi.json by `npm run generate`. Do not edit.

import type {
  Access, Alert, AppData, Audience, Base64, Bytes, CaseDecision, ContactList, ConversationHeadInput, ConversationInput,
  ConversationList, CounterInput, DeviceKind, ErrorCode, FeedBatch, FileFilter, FileInput, HistoryAccess, Id,
  ImportedBanInput, ImportedMessageInput, LocationInput, MemberList, MemberStateInput, MentionSpanInput, Message,
  NoticePlaceInput, Notify, PollInput, Profile, PushSubscriptionInput, PushTextInput, PushWordsInput, Reason,
  Registration, RetentionInput, Role, RosterEntryInput, SealedInput, SkippedEvents, Time, TimeInput, TimeOrForever,
  TypedRoleInput, Visibility,
} from "../wire/json.js";

export type * from "../wire/json.js";

/** Adds members. */
export type AddMembersBody = {
  /** The names of the users to add or remove. */
  members: string[];
};

/** Adds users of no tenant to a tenant's room. */
export type AddOutsidersBody = {
  /** The names of users of no tenant. Over HTTP, id:ID is here an id outside of all tenants. */
  outsiders: string[];
};

/** Adds named data to anybody's message. */
export type AnnotateMessageBody = {
  /** A JSON object. Without it the annotation is removed. */
  data: AppData;
  /** A PNG, JPEG, GIF or WebP. Only the annotation `preview` has one. */
  picture?: Base64;
};

/** Bans a user, and can recall the user's recent messages. */
export type BanBody = {
  /** The time at which the ban ends, or 0 if it never ends. */
  until?: TimeInput;
  /** The reason for the ban. Admins and the banned users see it. */
  reason?: string;
  /** The node recalls the users' messages of the last so many seconds, soon after it answers. */
  wipe?: number;
};

/** Sends a message to every account. */
export type BroadcastBody = {
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
   */
  text?: string;
  location?: LocationInput;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  /** The text that stands for the message in lists, quotes and notifications, of up to 256 bytes. */
  summary?: string;
  push?: PushTextInput;
};

/** Sends or answers a contact request, removes a contact, or blocks a user. */
export type ChangeContactBody = {
  /** The greeting of a contact request, or the text of a remark. */
  text?: string;
};

/** Pins, mutes or hides a conversation, marks it as unread, or sets its notifications. */
export type ChangeConversationBody = {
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

/** Changes a member's role, mute or data. */
export type ChangeMemberBody = {
  /** The new role, which is `member` or `admin`. To change the owner, offer the room with `change_room`. */
  role?: Role;
  /** Gives the members a role that the room's type adds, in the place of member or admin. */
  app_role?: string;
  /** The time at which the mute ends. With 0 the mute is lifted. */
  muted_until?: TimeInput;
  /**
   * A merge patch (RFC 7396) for the data of the users' memberships, which has up to 512 bytes. This field needs an API
   * key.
   */
  data?: AppData;
};

/** Changes your profile, and the audience of your presence. */
export type ChangeOwnProfileBody = {
  /** The name that people see. It may be empty. */
  display_name?: string;
  /** The address of the user's picture. The form file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
  visibility?: Visibility;
};

/** Changes your password; all your other devices are logged out. */
export type ChangePasswordBody = {
  /** The current password. */
  old: string;
  /** The new password, of 8 to 256 bytes. */
  new: string;
};

/** Sets who may write to you, add you to rooms and mention you. */
export type ChangePrivacyBody = {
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

/** Changes the settings of a room. */
export type ChangeRoomBody = {
  title?: string;
  /** A text that all members see. An empty text removes the announcement. */
  announcement?: string;
  access?: Access;
  /** In a quiet room only admins may write. */
  quiet?: boolean;
  /** The room's retention. The operator's retention applies too, and may delete messages sooner. */
  keep?: RetentionInput;
  /**
   * The name of the member to whom the owner offers the room. The member may claim it for 7 days. The owner's own name
   * withdraws the offer.
   */
  owner?: string;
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
};

/** Marks the replies to a message as read, or follows or unfollows them. */
export type ChangeThreadBody = {
  /**
   * The user follows the thread, so `threads` lists it. Once this is set to false, no reply or mention makes the user
   * follow the thread again.
   */
  following?: boolean;
  /** The user has read the replies up to this seq. */
  read?: number;
};

/** The account is closed, and the node is erasing its data. */
export type ClosedAccount = {
  /** The kinds of data that are not erased, in English words. */
  remains: string[];
};

/** Confirms notices, so that they do not come again. */
export type ConfirmNoticesBody = {
  /** The notices to confirm. They must all come from the same shard. */
  notices: NoticePlaceInput[];
};

/** Creates a room. */
export type CreateRoomBody = {
  title: string;
  /** The names of the users to add. The creator is a member too, unless the room is managed. */
  members?: string[];
  access?: Access;
  /** A live room stores no messages. Members who are online get them, or are told how many they missed. */
  live?: boolean;
  /**
   * A managed room has no owner, and only backends invite. This field needs an API key. A room also becomes managed if
   * the conversation list of the key's account is full.
   */
  managed?: boolean;
  history?: HistoryAccess;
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
};

/** Keeps a user out, stops their notifications, and frees their seat in the tenant. */
export type DeactivateUserBody = {
  /**
   * Also logs out all devices of the user, which then delete their caches. This works for a user who is deactivated
   * already.
   */
  log_out?: boolean;
};

/** Dismisses a case, or erases its messages. */
export type DecideCaseBody = {
  /** Either `dismissed`, or `erased`, which recalls the messages. */
  decision: CaseDecision;
  /** The version that the moderator has seen. Without it, the case must be open. */
  version?: number;
  /** A message for those who reported, and after `erased` also for the author. */
  tell?: string;
};

/** Edits a message of yours. */
export type EditMessageBody = {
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
  sealed?: SealedInput;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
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
};

/** Joins a room by a link, or shows the room to which the link leads. */
export type EnterByLinkBody = {
  /** The secret code of the link. */
  code: Bytes;
  /** The request only shows the room to which the link leads, and does not join it. The answer is `invitation`. */
  look?: boolean;
};

/** Makes a device token, and the account without a password if it does not exist. */
export type ImportAccountBody = {
  /** The token is for one visit. The node deletes its device an hour after its last use. */
  temporary?: boolean;
};

/** Imports a part of a conversation from another system. */
export type ImportBatchBody = {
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
  /**
   * The seq of this batch's first message, or the seq after all messages if the batch has none. Messages begin at 2 in
   * a room and at 1 in a direct chat, and each reaction takes a seq after its message. The node ignores a batch that
   * does not start at the `next` of the conversation.
   */
  start: number;
  /** The settings of the conversation. The first batch must have them. */
  head?: ConversationHeadInput;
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
};

/** Issues a short token for a user, and creates the account if it does not exist. */
export type IssueTokenBody = {
  /** The lifetime of the token in seconds, up to a day. The default is an hour. */
  seconds?: number;
  /** The app's name for the device. Without a name the device is temporary. */
  device?: string;
};

/** Issues a read-only token for anonymous viewers of watchable rooms. */
export type IssueViewerTokenBody = {
  /** The rooms that its holders may watch, at most 16. */
  rooms: Id[];
  /** How long the token is valid, at most a day. The default is an hour. */
  seconds?: number;
};

/** The features and limits of a node. */
export type Limits = {
  /** The node's program and its version. */
  agent: string;
  features: string[];
  max_text_bytes: number;
  /** The greatest size of a request's JSON body in bytes. */
  max_body_bytes: number;
  /** The greatest `limit` that a request for a page may have. */
  max_page: number;
  /** The greatest number of receivers of one POST /v1/messages. */
  max_receivers: number;
  /** The address to which the web chat sends people to log in. */
  sign_in_url?: string;
  /** Advice to the operator, if the proxy through which the request came needs another setting. */
  advice?: string;
};

/** Logs in, and returns the token for all other requests. */
export type LogInBody = {
  /** The name of the user. It may be left out with a JSON Web Token. */
  name?: string;
  /** The user's password. A login has exactly one of `password`, `token` and `jwt`. */
  password?: string;
  /**
   * A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates the account if there
   * is none.
   */
  jwt?: string;
  /**
   * The program's name for this device. A login with a password or a JSON Web Token and the same name gets the same
   * device, with a new token. Without a name the login creates a new device.
   */
  device?: string;
  /** The kind of the device, for the list of devices. If it is left out, the kind stays as it was. */
  kind?: DeviceKind;
  /** The user's name for this device. If it is left out, the label stays as it was. */
  label?: string;
  /**
   * The device is temporary, for a program that cannot store a token. The node deletes the device an hour after its
   * last use.
   */
  temporary?: boolean;
};

/** The outcome of a message to several users. */
export type Mailing = {
  /** One result for each receiver, in the order of `to`. */
  results: MailingResult[];
};

/** The result for one receiver has either the place of the stored message or the code of its refusal. */
export type MailingResult = {
  to: string;
  conversation?: Id;
  seq?: number;
  time?: Time;
  /** The request was a repeat, and the message had been stored before. */
  repeated?: boolean;
  code?: ErrorCode;
  /** The refusal in English words. */
  reason?: string;
};

/** Makes a link into a room; only this answer has its code. */
export type MakeLinkBody = {
  /** The lifetime of a new link in seconds. The default is 7 days. */
  seconds?: number;
  /** The number of times that a new link can be used. The default is 100. */
  uses?: number;
  /** The code of a new link, which is 16 random bytes. If it is left out, the node chooses one. */
  code?: Bytes;
};

/** Marks all messages up to the given seq as read. */
export type MarkReadBody = {
  /** The seq of the last message that the user has read. */
  seq: number;
};

/** A user, alone or with a role. */
export type MemberInput = string | RosterEntryInput;

/** One page of the messages of a conversation, oldest first. */
export type MessagesPage = {
  conversation: Id;
  /** The seq of the last message of the conversation. */
  head: number;
  /** Retention has deleted the messages before this seq. It is 0 if none were deleted. */
  first: number;
  messages: Message[];
  /** The `page` of the next request. It is left out on the last page. */
  next?: string;
  /** The profiles of the users whom this page names, if the request asked for them. */
  people?: Profile[];
};

/** The body of a refusal over HTTP, as in RFC 9457. */
export type Problem = {
  /** The type of the problem, which is urn:parley:error: followed by the code. */
  type: string;
  /** The cause in English words, for people to read. */
  title: string;
  status: number;
  code: ErrorCode;
  /** This is true if the same request, with the same Idempotency-Key, may succeed later. */
  retryable?: boolean;
  /** The id under which the node's log has the request. */
  request?: string;
  /** The fields that a PATCH request had changed before the refusal. */
  done?: string[];
  /** A reader has stopped the growing message. The writer gets this field with the code `conflict`. */
  stopped?: boolean;
  /** With status 412: the room that exists. */
  room?: Id;
};

/** Confirms batches of a feed, and leases the next ones. */
export type PullFeedBody = {
  /** The cursors of the batches that the worker has handled. `done` and `keep` together have at most 32 cursors. */
  done?: string[];
  /** The cursors of the batches whose leases start again. */
  keep?: string[];
  /**
   * The length of a lease in seconds, from 5 to 600; the default is 60. No other worker gets these conversations during
   * the lease.
   */
  lease?: number;
  /** The longest time in seconds that the request waits for events, up to 30. */
  wait?: number;
  /** The greatest number of batches in the answer, up to 16. The default is 8. */
  limit?: number;
};

/** The batches of a feed's events that are now leased to the worker that asked. */
export type PulledFeed = {
  batches: FeedBatch[];
  /** The cursors whose leases had ended. Another worker has their events, or they were confirmed before. */
  conflicts: string[];
};

/** Changes the given quotas of a tenant. */
export type PutQuotasBody = {
  /** The greatest number of users. 0 removes a quota, and an omitted quota stays. */
  max_users?: number;
  /** The greatest size of all files together. */
  max_file_bytes?: number;
  /** The greatest rate of messages on each node. */
  max_messages_per_minute?: number;
};

/** Creates or replaces a profile of rights. */
export type PutRightsProfileBody = {
  /** The names of rights that its users gain. */
  allow?: string[];
  /** The names of rights that its users lose. */
  deny?: string[];
};

/** Creates the managed room with the app's key, or updates the given fields. */
export type PutRoomBody = {
  /**
   * The users to add, each as a name or with a role. Those who have left or were removed stay out, unless the list is
   * exact.
   */
  members?: MemberInput[];
  /** The list has all members. Others are removed, except outsiders, and invitations are withdrawn. */
  exact_members?: boolean;
  /** The name of the room's type. Only backends give one. */
  type?: string;
  title?: string;
  /** The directory in which the room is listed, unless its access is `closed`. This field needs an API key. */
  directory?: string;
  history?: HistoryAccess;
  /** A text that all members see. An empty text removes the announcement. */
  announcement?: string;
  /** In a quiet room only admins may write. */
  quiet?: boolean;
  /** The room's retention. The operator's retention applies too, and may delete messages sooner. */
  keep?: RetentionInput;
  /** The lowest role that may invite. */
  inviters?: Role;
  /** The number of seconds that a member must wait between two messages. */
  slow?: number;
  /** The number of seconds that a new member must wait before writing. */
  newcomers?: number;
  /** Every member may send with `mention_all`, and not only admins. */
  members_mention_all?: boolean;
  /** The app's own JSON object of up to 2 KiB, which current members can read. This field needs an API key. */
  data?: AppData;
  /** The tags by which members filter their lists: up to 8, of up to 32 bytes each. This field needs an API key. */
  tags?: string[];
  /** Any member may seal the managed room. This field needs an API key. */
  sealable?: boolean;
  /** A PNG, JPEG, GIF or WebP of up to 40 KiB. An empty one removes the picture. */
  picture?: Base64;
  access?: Access;
  /** A live room stores no messages. Members who are online get them, or are told how many they missed. */
  live?: boolean;
  /** The room is sealed from its first message. It cannot be live or have shared history. */
  sealed?: boolean;
  /**
   * The node refuses the room with `blocked` if one of its members has blocked another. The room may then have up to 8
   * members. This field needs an API key.
   */
  unless_blocked?: boolean;
};

/** Creates or replaces a room type. */
export type PutRoomTypeBody = {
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
};

/** Changes the given settings of the whole app. */
export type PutSettingsBody = {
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

/** Creates, suspends or resumes a tenant. */
export type PutTenantBody = {
  /**
   * The tenant's users and bound keys are disconnected, and cannot log in. Without this field the tenant stays as it
   * is.
   */
  suspended?: boolean;
};

/** Creates an account without a password, or changes the given fields. */
export type PutUserBody = {
  /** The name that people see. It may be empty. */
  display_name?: string;
  /** The address of the user's picture. The form file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
  /**
   * The user chose this avatar, so the profile does not get `avatar_trusted`. An avatar that is unchanged keeps its
   * trust, unless the request has this field.
   */
  avatar_from_user?: boolean;
  /** A locked user cannot log in. This field does not change a lock that an operator has set. */
  locked?: boolean;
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
  /** The app takes over a self-registered account. That ends its password and logs out its devices. */
  adopt?: boolean;
};

/** Creates an account. */
export type RegisterBody = {
  /** The name of the new user, which has 1 to 64 of the characters a-z, 0-9, full stop, underscore and hyphen. */
  name: string;
  /** The password, of 8 to 256 bytes. */
  password: string;
};

/**
 * The people for whom a message is removed.
 * - `all`: The message is recalled for all members. This is the default.
 * - `me`: The message is hidden from the user only.
 */
export type RemovalScope = "all" | "me";

/** Reports messages, a conversation or a user. */
export type ReportBody = {
  reason: Reason;
  /**
   * The conversation that is reported, or that has the reported messages. Without a conversation the report is about
   * the user.
   */
  conversation?: ConversationInput;
  /** The seqs of up to 20 reported messages. Without any, the report is about the conversation. */
  seqs?: number[];
  /** The reported user. In a live room, this is the author of the words that `text` quotes. */
  user?: string;
  /** A comment for the moderators. */
  text?: string;
};

/** Stores a message that the node sends later. */
export type ScheduleMessageBody = {
  /** The time at which the message is sent, at most a year ahead. */
  at: TimeInput;
  /**
   * The text of the message. A message has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With
   * `attachments` it may have none of them.
   */
  text?: string;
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
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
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

/** Suspends a tenant, and deletes it after some days; a repeat keeps the date. */
export type ScheduleTenantDeletionBody = {
  /** The deletion begins so many days from now. Another number than before sets a new date. */
  after_days: number;
};

/** Searches your conversations, the most recently active first. */
export type SearchAllBody = {
  /** The words to find. With `files` it may be left out. */
  text?: string;
  /** The last word may be the beginning of one. */
  prefix?: boolean;
  /** Only messages of this user are found. */
  sender?: string;
  files?: FileFilter;
};

/** Finds messages that have all of the words. */
export type SearchMessagesBody = {
  /** The words to find. A message must have all of them. */
  text: string;
  /** The page has only messages with a lower seq than this. With 0 the search begins at the newest message. */
  before?: number;
  /** The greatest number of messages on the page, up to 50. */
  limit?: number;
  /**
   * The last word of `text` also matches longer words that begin with it. The node must run with `--search-prefixes`.
   */
  prefix?: boolean;
  /** Only messages of this user are found. */
  sender?: string;
  files?: FileFilter;
};

/** Sends a message, and answers once it is durable. */
export type SendMessageBody = {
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
  sealed?: SealedInput;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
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
};

/** Sends a small event to the members who are online, without storing it. */
export type SendSignalBody = {
  /** The app's word for the signal, with the characters of an annotation's name. */
  kind: string;
  /** A JSON object of up to 1 KiB. */
  data?: AppData;
};

/** Sends a message to each of several users. */
export type SendToManyBody = {
  /** The receivers: up to 256 users, each as @ and the name. */
  to: string[];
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
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** A sender marks a message as forwarded by putting the sender's own name here. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, of up to 2 KiB. It is a part of the content, so a recall erases it. */
  data?: AppData;
  /**
   * The files that go with the text, up to 10. A single attachment without a text is stored as `file`. An edit keeps
   * the files, and is refused if it has another list.
   */
  attachments?: FileInput[];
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
};

/** Makes new messages disappear after a time; in a direct chat, only your own. */
export type SetDisappearingBody = {
  /**
   * The number of seconds from sending until a message disappears, from 10 seconds to a year. With 0, messages stay.
   */
  seconds: number;
};

/** Gives the node the push token of this device. */
export type SetPushBody = {
  /** The name of the push app, which the operator chose when adding its credentials. */
  app: string;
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

/** Sets your quiet hours, or removes them if the object is empty. */
export type SetQuietHoursBody = {
  /** The time of day at which the quiet hours begin, such as 22:00. */
  from?: string;
  /** The time of day at which the quiet hours end, such as 07:00. */
  to?: string;
  /** The IANA time zone of both times, such as Europe/Berlin. */
  zone?: string;
};

/** Asks for the event timer.unread for each member who has not read the message in time. */
export type SetReminderBody = {
  /** The number of seconds after the time of the message. 0 cancels the reminder. */
  seconds: number;
};

/** Confirms batches of a feed, or extends their leases. */
export type SettleFeedBody = {
  /** The cursors of the batches that the worker has handled. `done` and `keep` together have at most 32 cursors. */
  done?: string[];
  /** The cursors of the batches whose leases start again. */
  keep?: string[];
  /**
   * The length of a lease in seconds, from 5 to 600; the default is 60. No other worker gets these conversations during
   * the lease.
   */
  lease?: number;
};

/** The outcome for the cursors that a request confirmed or extended. */
export type SettledFeed = {
  /** The cursors whose leases had ended. Another worker has their events, or they were confirmed before. */
  conflicts: string[];
};

/** Stops a growing message whose writer allows that. */
export type StopGrowingBody = {
  sender_id: Id;
  /** The counter of the growing message, as its pieces have it. */
  counter: CounterInput;
};

/** The file is now durable, and messages may name it. */
export type Upload = {
  sha256: Bytes;
  /** The size of the file in bytes. */
  size: number;
};

/** Replaces your vote in a poll. */
export type VoteBody = {
  /**
   * The positions of all options that the user chooses, from 0 on. They replace the user's earlier vote, so an empty
   * list takes that back.
   */
  options: number[];
};

/** The nodes that serve a user on the shortest path. */
export type Way = {
  /** The addresses of nodes, best first. If the list is empty, the client should stay with this node. */
  nodes: string[];
};

export type FindNodesQuery = {
  /** The name of the user who is about to log in. */
  user?: string;
};

export type ListAccountsQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

export type DownloadAvatarQuery = {
  /** The ticket from the `url` of a file or from an `avatar_url`. It takes the place of a token. */
  ticket?: string;
  /** A value from an `avatar_url` that gives each picture an address of its own. The node ignores it. */
  v?: string;
};

export type ListPeopleQuery = {
  /** The names of the users whose profiles are wanted. */
  names: string[];
  /** With `data` in this list, the profiles include the users' data. */
  with?: string[];
};

export type FindPeopleQuery = {
  /** The beginnings of the words to find. At least one of them must have 2 characters or more. */
  prefix: string;
  /** The directory to search. Only services name one; users search the directory in which they are listed. */
  directory?: string;
};

export type FindRoomsQuery = {
  /** The beginnings of the words to find. At least one of them must have 2 characters or more. */
  prefix: string;
  /** The directory to search. Only services name one; users search the directory in which they are listed. */
  directory?: string;
};

export type BrowseRoomsQuery = {
  /** Only services name a directory; users browse the one in which they are listed. */
  directory?: string;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: Bytes;
  /** The greatest number of rooms on the page, up to 256. The default is 50. */
  limit?: number;
};

export type GetPresenceQuery = {
  /** The names of the users whose presence is wanted. */
  names: string[];
};

export type RevokeOtherDevicesQuery = {
  /** The request logs out all devices but the one that sends it. */
  others: boolean;
};

export type GetOwnOnlineTimesQuery = {
  /** The start of the period. */
  since?: TimeInput;
  /** The end of the period, which is not included. The default is now. */
  until?: TimeInput;
};

export type GetOnlineTimesQuery = {
  /** The start of the period. */
  since?: TimeInput;
  /** The end of the period, which is not included. The default is now. */
  until?: TimeInput;
};

export type ListInvitationsQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

export type ListContactsQuery = {
  which?: ContactList;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
};

export type ListMessagesQuery = {
  /** The page has the last messages whose seq is lower than this. */
  before?: number;
  /** The page has the first messages whose seq is higher than this. */
  after?: number;
  /** The page has only messages from this time on. */
  since?: TimeInput;
  /** The page has only messages up to this time. */
  until?: TimeInput;
  /** The greatest number of messages on the page, up to 256. The default is 50. */
  limit?: number;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** If this is false, the page leaves out the messages that the room shares with members who joined later. */
  shared?: boolean;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, the profiles
   * include the users' data.
   */
  with?: string[];
  /** The page has only the replies in the thread whose root has this seq, and at most 64 of them. */
  thread?: number;
  /**
   * The page has only the messages and events of the timeline, with the reader's own reactions. The records of edits,
   * reactions and recalls are left out. It needs the feature `exact_list`.
   */
  folded?: boolean;
  /** The events that a folded page leaves out. */
  skip?: SkippedEvents;
};

export type RemoveMessageQuery = {
  for?: RemovalScope;
  /** For a recall: the first seq that the user had not seen. Messages from there on stay unread. */
  unseen_from?: number;
};

export type ListReadersQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of readers on the page, up to 256. */
  limit?: number;
};

export type AddReactionQuery = {
  /** The reaction, which is an emoji or a word. */
  reaction: string;
  /**
   * The first seq that the author had not seen when writing. Messages from there on stay unread. Without it, writing
   * marks the whole conversation as read. It needs the feature `exact_list`.
   */
  unseen_from?: number;
};

export type ListReactionsQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
};

export type RemoveReactionQuery = {
  /** The reaction, which is an emoji or a word. */
  reaction: string;
  /**
   * The first seq that the author had not seen when writing. Messages from there on stay unread. Without it, writing
   * marks the whole conversation as read. It needs the feature `exact_list`.
   */
  unseen_from?: number;
};

export type ListThreadsQuery = {
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
  /** The greatest number of threads on the page, up to 50. */
  limit?: number;
  /** The page has only threads with unread replies. */
  unread?: boolean;
};

export type GrowMessageQuery = {
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** Readers may stop the message. Only the value in the first piece counts. */
  stoppable?: boolean;
  /** The seq of the thread's root, if this message is a reply in a thread. */
  thread?: number;
};

export type ListConversationsQuery = {
  /** The list to read. The default is `shown`. */
  which?: ConversationList;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of conversations on the page, up to 256. */
  limit?: number;
  /** The list has only rooms with this tag. The totals count only the conversations that pass the filters. */
  tag?: string;
  /** The list has only conversations that have unread messages or are marked as unread. */
  unread?: boolean;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, it includes the
   * app's data of rooms, memberships and profiles.
   */
  with?: string[];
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
};

export type SearchMessagesQuery = {
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
  /** The greatest number of messages on the page, up to 50. */
  limit?: number;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, the profiles
   * include the users' data.
   */
  with?: string[];
};

export type UploadPartQuery = {
  /** The size of the whole file in bytes. */
  size: number;
  /** The number of bytes of the file that come before this part. */
  from?: number;
};

export type DownloadFileQuery = {
  /** The ticket from the `url` of a file or from an `avatar_url`. It takes the place of a token. */
  ticket?: string;
  /** The position of the file among the message's attachments. The first is 0. */
  index?: number;
  /** The request downloads the thumbnail of the file, and not the file itself. */
  thumbnail?: boolean;
  /** The request downloads the picture of a link preview or of a room. */
  picture?: boolean;
};

export type KeepFileQuery = {
  /** The position of the file among the message's attachments. The first is 0. */
  index?: number;
  /** The request keeps the thumbnail of the file, and not the file itself. */
  thumbnail?: boolean;
};

export type ListRoomsQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

export type ListPinsQuery = {
  /** The greatest number of messages on the page, up to 256. The default is 50. */
  limit?: number;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /**
   * With `people` in this list, the page includes the profiles of the users whom it names. With `data`, the profiles
   * include the users' data.
   */
  with?: string[];
};

export type ListMembersQuery = {
  which?: MemberList;
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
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

export type ClearLiveMessagesQuery = {
  /** The `time` of one message. Without it, all messages of the authors are cleared. */
  time?: TimeInput;
};

export type GetRoomLogQuery = {
  /** The page has only entries with a lower number than this. With 0 it begins at the newest entry. */
  before?: number;
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

export type ListBlocksQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
};

export type ExportConversationQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The `timers` of an earlier answer. It asks for a page of scheduled messages and reminders in place of members. */
  timers?: Bytes;
};

export type ListChatsQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

export type ExportUserQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: Bytes;
};

export type ListNoticesQuery = {
  /** The number of the shard whose notices are wanted, from 0 to 63. Each shard has its own list of notices. */
  feed?: number;
  /** The greatest number of notices in the answer, up to 256. */
  limit?: number;
  /** Each notice also has the app's ids of its users, and the app's key of its room. */
  app_ids?: boolean;
};

export type ListVotesQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of users on the page, up to 256. */
  limit?: number;
};

export type ListScheduledQuery = {
  /** Without it, the list covers all conversations of the user. */
  conversation?: ConversationInput;
  /** The `next` of the page before. */
  page?: Bytes;
};

export type ListFilesQuery = {
  files?: FileFilter;
  /** Only messages of this user are found. */
  sender?: string;
  /** The `next` of the previous answer. It takes the place of `before`. */
  page?: number;
  limit?: number;
  /** With `people`, the page has the profiles of the users that it names. */
  with?: string[];
};

export type SearchAllQuery = {
  /** The `next` of the page before. */
  page?: Bytes;
  limit?: number;
  /** With `people`, the page has the profiles of the users that it names. */
  with?: string[];
};

export type ListUnreadThreadsQuery = {
  /** The `next` of the page before. */
  page?: Bytes;
};

export type QueryRoomsQuery = {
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

export type GetUsageQuery = {
  /** A month in UTC, such as 2027-01. By default it is the current one. */
  month?: string;
};

export type ListTenantsQuery = {
  /** The `next` of the previous answer. Leave it out to get the first page. */
  page?: string;
  /** The greatest number of entries on the page, up to 256. */
  limit?: number;
};

export type ListAuditRecordsQuery = {
  /**
   * Only the records of this tenant, which may have been deleted. By default it is the tenant of the request, and
   * without one the answer has all records.
   */
  tenant?: string;
  /** Only the records whose target is this user, who may have been deleted. */
  user?: string;
  /** Only records from this time on. */
  since?: TimeInput;
  /** Only records before this time. */
  until?: TimeInput;
  /** The `next` of the previous answer, or the `id` of a record. The page begins behind it. */
  page?: Bytes;
  /** The most records in the page: up to 100, which is the default. */
  limit?: number;
};

export type PutWordsQuery = {
  /** The room type whose list it is. Without it, the list is the tenant's. */
  type?: string;
};

export type GetWordsQuery = {
  /** The room type whose list it is. Without it, the list is the tenant's. */
  type?: string;
};

export type ListCasesQuery = {
  /** The `next` of the page before. */
  page?: Bytes;
  limit?: number;
  /** The list also has the cases that are decided. */
  decided?: boolean;
  /** With `people`, the answer has the profiles and the app's ids of the users whom it names. */
  with?: string[];
};

export type GetCaseQuery = {
  /** With `people`, the answer has the profiles and the app's ids of the users whom it names. */
  with?: string[];
};
