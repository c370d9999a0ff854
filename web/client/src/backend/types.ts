// Generated from openapi.json by `npm run generate`. Do not edit.

import type {
  Access, Alert, AppData, Audience, Bytes, ContactList, ConversationHeadInput, ConversationInput, ConversationList,
  CounterInput, DeviceKind, ErrorCode, FeedBatch, FileInput, HistoryAccess, Id, ImportedBanInput, ImportedMessageInput,
  LocationInput, MemberList, MemberStateInput, Message, NoticePlaceInput, Notify, Profile, PushSubscriptionInput,
  PushWordsInput, Reason, RetentionInput, Role, SealedInput, Time, TimeInput, Visibility,
} from "../wire/json.js";

export type * from "../wire/json.js";

/** Adds members. */
export type AddMembersBody = {
  /** Names of users. */
  members: string[];
};

/** Bans a user, and recalls what the user wrote lately. */
export type BanBody = {
  /** The end of the ban; 0: for ever. */
  until?: TimeInput;
  /** Admins and the banned user see it. */
  reason?: string;
  /** What they wrote in the last so many seconds is recalled, soon after the answer. */
  wipe?: number;
};

/** Writes to everybody. */
export type BroadcastBody = {
  /**
   * Content has exactly one of `text`, `file`, `location`, `kind` and `sealed`. With `attachments` it may have none.
   */
  text?: string;
  location?: LocationInput;
  /** The kind of a custom message, which the app chooses. */
  kind?: string;
  /** The body of a custom message. The node does not look into it. */
  body?: Bytes;
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
};

/** Asks for a contact, accepts, removes or blocks one. */
export type ChangeContactBody = {
  /** The greeting of a request, or the remark. */
  text?: string;
};

/** Pins, mutes or hides a conversation, marks it as unread, or sets what notifies. */
export type ChangeConversationBody = {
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

/** Appoints or mutes a member, or changes the data of the membership. */
export type ChangeMemberBody = {
  /** Member or admin. `change_room` offers the room to another owner. */
  role?: Role;
  /** The end of the mute; 0 lifts it. */
  muted_until?: TimeInput;
  /** For API keys: a merge patch (RFC 7396) for the data of their memberships, up to 512 bytes. */
  data?: AppData;
};

/** Changes your profile, and who sees whether you are online. */
export type ChangeOwnProfileBody = {
  /** The name that people see; may be empty. */
  display_name?: string;
  /** Where the user's picture is. file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
  visibility?: Visibility;
};

/** Changes your password; all your other devices are logged out. */
export type ChangePasswordBody = {
  /** The password until now. */
  old: string;
  /** 8 to 256 bytes. */
  new: string;
};

/** Sets who may write to you, add you to rooms and mention you. */
export type ChangePrivacyBody = {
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

/** Changes the settings of a room. */
export type ChangeRoomBody = {
  title?: string;
  /** A text that all members see. An empty one removes it. */
  announcement?: string;
  access?: Access;
  /** Only admins may write. */
  quiet?: boolean;
  /** How long messages are kept, if the deployment does not delete them sooner. */
  keep?: RetentionInput;
  /** Offers the room to this member, who may claim it for 7 days. The owner's own name takes the offer back. */
  owner?: string;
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

/** Marks the replies to a message as read, or follows or unfollows them. */
export type ChangeThreadBody = {
  /** Whether `threads` lists it. After false, no reply or mention makes the user follow it again. */
  following?: boolean;
  /** The user has read the replies up to this seq. */
  read?: number;
};

/** An account is closed, and its data is being erased. */
export type ClosedAccount = {
  /** What is not erased, for people. */
  remains: string[];
};

/** Confirms notices, so that they do not come again. */
export type ConfirmNoticesBody = {
  /** All of one feed. */
  notices: NoticePlaceInput[];
};

/** Creates a room. */
export type CreateRoomBody = {
  title: string;
  /** The names of the users to add. The creator is a member too, unless the room is managed. */
  members?: string[];
  access?: Access;
  /** Messages are not stored: members who are online get them, or are told how many they missed. */
  live?: boolean;
  /**
   * For API keys: the room has no owner, and only backends invite. A room is also managed if the list of the key's
   * account is full.
   */
  managed?: boolean;
  history?: HistoryAccess;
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
};

/** Edits a message of yours. */
export type EditMessageBody = {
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
  sealed?: SealedInput;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  alert?: Alert;
};

/** Enters a room by a link, or shows what the link leads to. */
export type EnterByLinkBody = {
  /** The secret of the link. */
  code: Bytes;
  /** Only asks what the link leads to. The answer is `invitation`. */
  look?: boolean;
};

/** Creates an account without a password, if there is none, and a token for it. */
export type ImportAccountBody = {
  /** The token is for one visit: its device is forgotten an hour after it was used last, and before lasting ones. */
  temporary?: boolean;
};

/** Brings a part of a conversation from another system. */
export type ImportBatchBody = {
  /** Exactly one of `room`, `key` and `users` names the conversation. */
  room?: Id;
  /** The app's key of a room. */
  key?: string;
  /** The two users of a direct chat. */
  users?: string[];
  /** A hash of all that the conversation is to get. A batch with another one is a `conflict`. */
  fingerprint: CounterInput;
  /**
   * The seq of the first message of this batch, or the one behind all messages. Messages begin at 2 in a room and at 1
   * in a direct chat, and each reaction takes a seq behind its message. A batch that does not start at the `next` of
   * the conversation is ignored.
   */
  start: number;
  /** The first batch needs it. */
  head?: ConversationHeadInput;
  /** Oldest first. With their reactions they are at most 256. */
  messages?: ImportedMessageInput[];
  members?: MemberStateInput[];
  bans?: ImportedBanInput[];
  /** The import ends with this batch, and the members' lists get the conversation. */
  last?: boolean;
  /** With `last`: the room can only be read. */
  dissolved?: boolean;
};

/** Makes a short token for a user, and the account if there is none. */
export type IssueTokenBody = {
  /** How long the token holds, up to a day; 0: an hour. */
  seconds?: number;
  /** The app's word for the device. Without it the device is temporary. */
  device?: string;
};

/** What a node offers, and how much. */
export type Limits = {
  /** The node's program and its version. */
  agent: string;
  features: string[];
  max_text_bytes: number;
  /** The size of a request's body in JSON. */
  max_body_bytes: number;
  /** The greatest `limit`. */
  max_page: number;
  /** The users of one POST /v1/messages. */
  max_receivers: number;
  /** Where the web chat sends people to log in. */
  sign_in_url?: string;
  /** What an operator should change about the proxy through which the request came. */
  advice?: string;
};

/** Logs in, and gives the token for all other requests. */
export type LogInBody = {
  /** The name of the user. It may be left out with a JSON Web Token. */
  name?: string;
  /** Exactly one of `password`, `token` and `jwt` is given. */
  password?: string;
  /**
   * A JSON Web Token of an issuer that the node trusts, with the user as its subject. It creates the account if there
   * is none.
   */
  jwt?: string;
  /**
   * The program's word for this device. With a password or a JSON Web Token, the same word is the same device, with
   * another token. Without a word a new device is created.
   */
  device?: string;
  /** For the list of devices. If it is not given, it stays as it was. */
  kind?: DeviceKind;
  /** What the user calls this device. If it is not given, it stays as it was. */
  label?: string;
  /** The program cannot keep a token: the device is forgotten an hour after it was used last. */
  temporary?: boolean;
};

/** What became of a message to several users. */
export type Mailing = {
  /** In the order of `to`. */
  results: MailingResult[];
};

/** Has either the place of the stored message, or the code of its refusal. */
export type MailingResult = {
  to: string;
  conversation?: Id;
  seq?: number;
  time?: Time;
  /** It had been stored before. */
  repeated?: boolean;
  code?: ErrorCode;
};

/** Makes a link into a room; only this answer has its code. */
export type MakeLinkBody = {
  /** How long a new link holds; by default 7 days. */
  seconds?: number;
  /** How many may come in by a new link; by default 100. */
  uses?: number;
  /** Of a new link: 16 random bytes. Without them the node draws some. */
  code?: Bytes;
};

/** Marks all messages up to this one as read. */
export type MarkReadBody = {
  /** The number of a message. */
  seq: number;
};

/** Some messages of a conversation, oldest first. */
export type MessagesPage = {
  conversation: Id;
  /** The seq of the last message of the conversation. */
  head: number;
  /** Messages before this seq were deleted because of their age; 0: none were. */
  first: number;
  messages: Message[];
  /** The `page` of the next request; none: that was all. */
  next?: string;
  /** The profiles of the users whom this page names, if they were asked for. */
  people?: Profile[];
};

/** A refusal over HTTP (RFC 9457). */
export type Problem = {
  /** urn:parley:error: and the code. */
  type: string;
  /** The cause, for people. */
  title: string;
  status: number;
  code: ErrorCode;
  /** Whether the same request, with the same Idempotency-Key, may succeed later. */
  retryable?: boolean;
  /** Names the request in the node's log. */
  request?: string;
  /** Of a PATCH: the fields that were changed before the refusal. */
  done?: string[];
  /** With `conflict`: a reader has stopped the growing message. */
  stopped?: boolean;
};

/** Confirms batches of a feed, and leases the next ones. */
export type PullFeedBody = {
  /** The cursors of batches that are handled. With those of `keep` there are at most 32. */
  done?: string[];
  /** The cursors of batches whose leases begin again. */
  keep?: string[];
  /** Seconds for which no other worker gets these conversations, 5 to 600; by default 60. */
  lease?: number;
  /** Seconds for which the request waits for events, up to 30. */
  wait?: number;
  /** At most so many batches, up to 16; by default 8. */
  limit?: number;
};

/** Events of a feed, which are leased to the worker that asked. */
export type PulledFeed = {
  batches: FeedBatch[];
  /** Cursors whose leases were over: another worker has their events, or they were confirmed before. */
  conflicts: string[];
};

/** Creates the managed room with the app's key, unless it exists. */
export type PutRoomBody = {
  title: string;
  /** The names of the users to add. The creator is a member too, unless the room is managed. */
  members?: string[];
  access?: Access;
  /** Messages are not stored: members who are online get them, or are told how many they missed. */
  live?: boolean;
  history?: HistoryAccess;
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
};

/** Creates an account without a password, or changes the given fields. */
export type PutUserBody = {
  /** The name that people see; may be empty. */
  display_name?: string;
  /** Where the user's picture is. file:SHA256 names a file that the user has uploaded. */
  avatar?: string;
  /** The user cannot log in. A lock of an operator is not changed by this. */
  locked?: boolean;
  /** The user takes part in the conversations that a backend opens, and reaches nobody else. */
  confined?: boolean;
  /** The directory in which the user is listed and searches, up to 64 bytes; empty: none. */
  directory?: string;
  /** A merge patch (RFC 7396) for the user's data. */
  data?: AppData;
};

/** Creates an account. */
export type RegisterBody = {
  /** 1 to 64 of a-z 0-9 . _ - */
  name: string;
  /** 8 to 256 bytes. */
  password: string;
};

/**
 * For whom a message is removed.
 * - `all`: It is recalled. This is the default.
 * - `me`: It is hidden from the user.
 */
export type RemovalScope = "all" | "me";

/** Reports messages, a conversation or a user. */
export type ReportBody = {
  reason: Reason;
  /** Without it the user is reported. */
  conversation?: ConversationInput;
  /** Up to 20 messages. Without any the conversation is reported. */
  seqs?: number[];
  /** The reported user. In a live room: who wrote what the text quotes. */
  user?: string;
  /** A comment for the moderators. */
  text?: string;
};

/** Finds messages that have all of the words. */
export type SearchMessagesBody = {
  /** The words. */
  text: string;
  /** Only messages with a lower seq; 0: from the head on. */
  before?: number;
  /** At most so many. */
  limit?: number;
  /** The last word may be the beginning of one. The node needs --search-prefixes. */
  prefix?: boolean;
};

/** Sends a message, and answers once it is durable. */
export type SendMessageBody = {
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
  sealed?: SealedInput;
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
  /** All members of the room are mentioned. */
  mention_all?: boolean;
  alert?: Alert;
};

/** Sends a message to each of several users. */
export type SendToManyBody = {
  /** Up to 256 users, each with @ before the name. */
  to: string[];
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
  /** The names of the members who are mentioned. */
  mentions?: string[];
  /** The sender's own name marks a forwarded message. The node drops any other name. */
  forwarded?: string;
  /** The app's own JSON object, up to 2 KiB. It is content: a recall erases it. */
  data?: AppData;
  /** Up to 10 files beside a text. One without a text is stored as `file`. An edit does not change them. */
  attachments?: FileInput[];
  alert?: Alert;
};

/** Sets after how long new messages disappear; in a direct chat your own. */
export type SetDisappearingBody = {
  /** From 10 seconds to a year, counted from sending; 0: messages stay. */
  seconds: number;
};

/** Gives the node the push token of this device. */
export type SetPushBody = {
  /** The name that the operator has given to the credentials. */
  app: string;
  /** Of APNs in hexadecimal digits, or of FCM. A request has exactly one of `token`, `fid` and `subscription`. */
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

/** Sets when your notifications make no sound; an empty object ends that. */
export type SetQuietHoursBody = {
  /** As in 22:00. */
  from?: string;
  to?: string;
  /** An IANA time zone, such as Europe/Berlin. */
  zone?: string;
};

/** Confirms batches of a feed, or extends their leases. */
export type SettleFeedBody = {
  /** The cursors of batches that are handled. With those of `keep` there are at most 32. */
  done?: string[];
  /** The cursors of batches whose leases begin again. */
  keep?: string[];
  /** Seconds for which no other worker gets these conversations, 5 to 600; by default 60. */
  lease?: number;
};

/** What became of the cursors of a request. */
export type SettledFeed = {
  /** Cursors whose leases were over: another worker has their events, or they were confirmed before. */
  conflicts: string[];
};

/** Stops a growing message whose writer allows that. */
export type StopGrowingBody = {
  sender_id: Id;
  /** As in the pieces. */
  counter: CounterInput;
};

/** A file is durable, and messages may name it. */
export type Upload = {
  sha256: Bytes;
  /** In bytes. */
  size: number;
};

/** Where a user is served best. */
export type Way = {
  /** Addresses of nodes, best first. An empty list means: stay. */
  nodes: string[];
};

export type FindNodesQuery = {
  /** Who is going to log in. */
  user?: string;
};

export type ListAccountsQuery = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

export type DownloadAvatarQuery = {
  /** From the `url` of a file or an `avatar_url`. It takes the place of a token. */
  ticket?: string;
  /** From an `avatar_url`. The node ignores it; it gives each picture an address of its own. */
  v?: string;
};

export type ListPeopleQuery = {
  /** Names of users. */
  names: string[];
  /** `data` adds the data of the users. */
  with?: string[];
};

export type FindPeopleQuery = {
  /** The beginnings of words. One has at least 2 characters. */
  prefix: string;
  /** Services name the directory. Users search their own. */
  directory?: string;
};

export type FindRoomsQuery = {
  /** The beginnings of words. One has at least 2 characters. */
  prefix: string;
  /** Services name the directory. Users search their own. */
  directory?: string;
};

export type GetPresenceQuery = {
  /** Names of users. */
  names: string[];
};

export type RevokeOtherDevicesQuery = {
  /** All devices but the one that asks. */
  others: boolean;
};

export type GetOwnOnlineTimesQuery = {
  /** From this time on. */
  since?: TimeInput;
  /** Up to this time, which is not included; 0: now. */
  until?: TimeInput;
};

export type GetOnlineTimesQuery = {
  /** From this time on. */
  since?: TimeInput;
  /** Up to this time, which is not included; 0: now. */
  until?: TimeInput;
};

export type ListInvitationsQuery = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

export type ListContactsQuery = {
  which?: ContactList;
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

export type ListMessagesQuery = {
  /** Only messages with a lower seq. The page has the last ones of these. */
  before?: number;
  /** Only messages with a higher seq. The page has the first ones of these. */
  after?: number;
  /** Only messages from this time on. */
  since?: TimeInput;
  /** Only messages up to this time. */
  until?: TimeInput;
  /** At most so many, up to 256; by default 50. */
  limit?: number;
  /** The `next` of the answer before. */
  page?: string;
  /** With false, the messages that the room shares with members who joined later are left out. */
  shared?: boolean;
  /** `people` adds the profiles of the users whom the page names. `data` adds their data. */
  with?: string[];
  /** Only the replies in the thread of the message with this seq. A page has up to 64. */
  thread?: number;
};

export type RemoveMessageQuery = {
  for?: RemovalScope;
};

export type ListReadersQuery = {
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

export type AddReactionQuery = {
  /** An emoji or a word. */
  reaction: string;
};

export type ListReactionsQuery = {
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many users, up to 256. */
  limit?: number;
};

export type RemoveReactionQuery = {
  /** An emoji or a word. */
  reaction: string;
};

export type ListThreadsQuery = {
  /** The `next` of the answer before. It takes the place of `before`. */
  page?: number;
  /** At most so many, up to 50. */
  limit?: number;
};

export type GrowMessageQuery = {
  /** The seq of the message that this one answers. */
  reply_to?: number;
  /** Readers may stop the message. The first piece decides. */
  stoppable?: boolean;
  /** The seq of the message in whose thread this one is a reply. */
  thread?: number;
};

export type ListConversationsQuery = {
  /** By default those that are shown. */
  which?: ConversationList;
  /** The `next` of the answer before. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
  /** Only rooms with this tag. The totals follow the filters. */
  tag?: string;
  /** Only conversations that have unread messages, or are marked as unread. */
  unread?: boolean;
  /** `people` adds the profiles of the users whom the page names. `data` adds all data. */
  with?: string[];
};

export type SearchMessagesQuery = {
  /** The `next` of the answer before. It takes the place of `before`. */
  page?: number;
  /** At most so many. */
  limit?: number;
  /** `people` adds the profiles of the users whom the page names. `data` adds their data. */
  with?: string[];
};

export type UploadPartQuery = {
  /** The bytes of the whole file. */
  size: number;
  /** How many bytes stand before this part. */
  from?: number;
};

export type DownloadFileQuery = {
  /** From the `url` of a file or an `avatar_url`. It takes the place of a token. */
  ticket?: string;
  /** Which of the message's attachments, from 0 on. */
  index?: number;
  /** Downloads the thumbnail of that file. */
  thumbnail?: boolean;
};

export type KeepFileQuery = {
  index?: number;
  /** As in `get_file`. */
  thumbnail?: boolean;
};

export type ListRoomsQuery = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

export type ListPinsQuery = {
  /** At most so many, up to 256; by default 50. */
  limit?: number;
  /** The `next` of the answer before. */
  page?: string;
  /** `people` adds the profiles of the users whom the page names. `data` adds their data. */
  with?: string[];
};

export type ListMembersQuery = {
  which?: MemberList;
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
  /** `people` adds the profiles of the users whom the page names. `data` adds all data. */
  with?: string[];
};

export type GetRoomLogQuery = {
  /** Only entries with a lower number; 0: from the last entry on. */
  before?: number;
  /** The `next` of the answer before. It takes the place of `before`. */
  page?: number;
  /** At most so many, up to 256. */
  limit?: number;
};

export type ListBlocksQuery = {
  /** Where the page before ended; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

export type ExportConversationQuery = {
  /** Where the page before ended; none: the first page. */
  page?: string;
};

export type ListChatsQuery = {
  /** The `next` of the answer before; none: the first page. */
  page?: string;
  /** At most so many, up to 256. */
  limit?: number;
};

export type ListNoticesQuery = {
  /** 0 to 63: each shard has a feed of its own. */
  feed?: number;
  /** At most so many, up to 256. */
  limit?: number;
};
