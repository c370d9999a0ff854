// Generated from client.capnp by `npm run generate`. Do not edit.

import { struct, type Struct } from "../codec/layout.js";

export type Access =
  typeof Access.names[number] | "unknown";
export const Access = { names: [
  "closed", "open", "by_request",
] } as const;

export type Alert =
  typeof Alert.names[number] | "unknown";
export const Alert = { names: [
  "normal", "none", "ring",
] } as const;

export interface Annotation {
  name: string; data: string; seq: bigint; picture: boolean;
}
export const Annotation: Struct<Annotation> =
  struct(2, 2, 0, () => [
    ["name", "Text", 0], ["data", "Text", 1], ["seq", "BigUint64", 0], ["picture", "Bool", 64],
  ], {
    $: { shape: "PictureAddress" }, name: { required: true }, data: { required: true, form: "json" },
    picture: { optional: true },
  });

export interface AppSettings {
  registration: Registration; directory: string; room_type: string; presence: Visibility; search: boolean;
}
export const AppSettings: Struct<AppSettings> =
  struct(1, 2, 0, () => [
    ["registration", Registration, 0], ["directory", "Text", 0], ["room_type", "Text", 1], ["presence", Visibility, 1],
    ["search", "Bool", 32],
  ], {
    directory: { optional: true }, room_type: { optional: true },
  });

export type Audience =
  typeof Audience.names[number] | "unknown";
export const Audience = { names: [
  "everybody", "contacts", "nobody",
] } as const;

export type CaseDecision =
  typeof CaseDecision.names[number] | "unknown";
export const CaseDecision = { names: [
  "open", "dismissed", "erased", "locked",
] } as const;

export interface ClientFrame {
  request_id: bigint; none?: null; hello?: ClientFrame_Hello; register?: ClientFrame_Register;
  login?: ClientFrame_Login; logout?: null; change_password?: ClientFrame_ChangePassword;
  import_account?: ClientFrame_ImportAccount; send?: ClientFrame_Send; ack?: ClientFrame_Ack; read?: ClientFrame_Read;
  conversations?: ClientFrame_ConversationsRequest; history?: ClientFrame_HistoryRequest;
  create_room?: ClientFrame_CreateRoom; invite?: ClientFrame_MemberChange; kick?: ClientFrame_MemberChange; join?: Id;
  leave?: Id; members?: ClientFrame_MembersRequest; ping?: null; pong?: null; revise?: ClientFrame_Revise;
  versions?: Cursor; hide?: ClientFrame_Hide; typing?: Id; change_room?: ClientFrame_ChangeRoom;
  change_members?: ClientFrame_ChangeMembers; put_file?: ClientFrame_PutFile; get_file?: ClientFrame_GetFile;
  keep_file?: ClientFrame_KeepFile; change_contact?: ClientFrame_ChangeContact; contacts?: ClientFrame_ContactsRequest;
  set_presence?: ClientFrame_SetPresence; ask_presence?: ClientFrame_PresenceRequest;
  change_conversation?: ClientFrame_ChangeConversation; readers?: ClientFrame_ReadersRequest; devices?: null;
  revoke?: ClientFrame_Revoke; set_profile?: ClientFrame_SetProfile; profile?: string;
  online_times?: ClientFrame_OnlineTimesRequest; search?: ClientFrame_SearchRequest; broadcast?: ClientFrame_Broadcast;
  notices?: ClientFrame_NoticesRequest; confirm_notices?: ClientFrame_ConfirmNotices; prove?: ClientFrame_Prove;
  quiet_login?: ClientFrame_Login; ticket_login?: ClientFrame_Ticket; act_for?: string; accounts?: ClientFrame_Page;
  rooms?: ClientFrame_Page; close_account?: string; get_avatar?: ClientFrame_GetAvatar;
  set_privacy?: ClientFrame_SetPrivacy; privacy?: null; expel?: ClientFrame_Expel; enter?: ClientFrame_Enter;
  links?: ClientFrame_LinksRequest; room_log?: ClientFrame_RoomLogRequest; invitations?: ClientFrame_Page;
  report?: ClientFrame_Report; reports?: null; grow?: ClientFrame_Grow; growing?: ClientFrame_GrowingRequest;
  resolve?: string; get_room?: Id; put_user?: ClientFrame_PutUser; issue_token?: ClientFrame_IssueToken;
  people?: ClientFrame_PeopleRequest; find_people?: ClientFrame_DirectoryRequest;
  find_rooms?: ClientFrame_DirectoryRequest; blocks?: ClientFrame_BlocksRequest;
  stop_growing?: ClientFrame_GrowingRequest; import_batch?: ClientFrame_ImportBatch;
  export_page?: ClientFrame_ExportRequest; chats?: ClientFrame_Page; pull?: ClientFrame_Pull;
  settle?: ClientFrame_Settle; set_keys?: ClientFrame_SetKeys; keys?: ClientFrame_KeysRequest;
  commit?: ClientFrame_Commit; key_log?: ClientFrame_KeyLogRequest; pin?: ClientFrame_Pin;
  set_disappearing?: ClientFrame_SetDisappearing; reactions?: ClientFrame_ReactionsRequest;
  threads?: ClientFrame_ThreadsRequest; change_thread?: ClientFrame_ChangeThread; set_push?: ClientFrame_SetPush;
  push?: null; set_quiet_hours?: QuietHours; vault?: ClientFrame_VaultRequest; put_tenant?: ClientFrame_PutTenant;
  get_tenant?: ClientFrame_TenantRequest; delete_tenant?: ClientFrame_TenantRequest; tenants?: ClientFrame_Page;
  add_outsiders?: ClientFrame_AddOutsiders; put_room_type?: RoomType; delete_room_type?: ClientFrame_RoomTypeName;
  put_profile?: RightsProfile; delete_profile?: ClientFrame_ProfileName; rights?: null;
  set_roster?: ClientFrame_SetRoster; put_words?: ClientFrame_PutWords; words?: ClientFrame_WordsRequest;
  cases?: ClientFrame_CasesRequest; get_case?: ClientFrame_CaseRequest; decide_case?: ClientFrame_DecideCase;
  annotate?: ClientFrame_Annotate; vote?: ClientFrame_Vote; end_poll?: ClientFrame_EndPoll;
  signal?: ClientFrame_SendSignal; schedule?: ClientFrame_Schedule; unschedule?: ClientFrame_Unschedule;
  list_scheduled?: ClientFrame_ScheduledRequest; remind?: ClientFrame_Remind; files?: ClientFrame_FilesRequest;
  search_all?: ClientFrame_SearchAll; unread_threads?: ClientFrame_UnreadThreads; read_all?: null;
  query_rooms?: ClientFrame_QueryRooms; delivery?: ClientFrame_DeliveryRequest;
  delete_conversation?: ClientFrame_DeleteConversation; export_user?: ClientFrame_ExportUser;
  erase_user?: ClientFrame_ErasureRequest; get_erasure?: ClientFrame_ErasureRequest; usage?: ClientFrame_UsageRequest;
  put_quotas?: ClientFrame_PutQuotas; get_user_deletion?: ClientFrame_ErasureRequest;
  erase_conversation?: ClientFrame_DeleteConversation; get_conversation_deletion?: ClientFrame_DeletionRequest;
  erase_tenant?: ClientFrame_TenantRequest; get_tenant_deletion?: ClientFrame_TenantRequest;
  delete_case?: ClientFrame_DeleteCase; schedule_tenant_deletion?: ClientFrame_ScheduleTenantDeletion;
  cancel_tenant_deletion?: ClientFrame_TenantRequest; deactivate_user?: ClientFrame_DeactivationRequest;
  reactivate_user?: ClientFrame_ActivationRequest; audit_records?: ClientFrame_AuditRequest;
  watch?: ClientFrame_WatchRequest; unwatch?: ClientFrame_WatchRequest; browse_rooms?: ClientFrame_BrowseRooms;
  issue_viewer_token?: ClientFrame_IssueViewerToken; clear_live?: ClientFrame_ClearLive;
  put_settings?: ClientFrame_PutSettings; settings?: null; put_app_words?: ClientFrame_PutAppWords;
  app_words?: ClientFrame_AppWordsRequest;
}
export const ClientFrame: Struct<ClientFrame> =
  struct(2, 1, 4, () => [
    ["request_id", "BigUint64", 0], ["none", "Void", 0, 0], ["hello", ClientFrame_Hello, 0, 1],
    ["register", ClientFrame_Register, 0, 2], ["login", ClientFrame_Login, 0, 3], ["logout", "Void", 0, 4],
    ["change_password", ClientFrame_ChangePassword, 0, 5], ["import_account", ClientFrame_ImportAccount, 0, 6],
    ["send", ClientFrame_Send, 0, 7], ["ack", ClientFrame_Ack, 0, 8], ["read", ClientFrame_Read, 0, 9],
    ["conversations", ClientFrame_ConversationsRequest, 0, 10], ["history", ClientFrame_HistoryRequest, 0, 11],
    ["create_room", ClientFrame_CreateRoom, 0, 12], ["invite", ClientFrame_MemberChange, 0, 13],
    ["kick", ClientFrame_MemberChange, 0, 14], ["join", Id, 0, 15], ["leave", Id, 0, 16],
    ["members", ClientFrame_MembersRequest, 0, 17], ["ping", "Void", 0, 18], ["pong", "Void", 0, 19],
    ["revise", ClientFrame_Revise, 0, 20], ["versions", Cursor, 0, 21], ["hide", ClientFrame_Hide, 0, 22],
    ["typing", Id, 0, 23], ["change_room", ClientFrame_ChangeRoom, 0, 24],
    ["change_members", ClientFrame_ChangeMembers, 0, 25], ["put_file", ClientFrame_PutFile, 0, 26],
    ["get_file", ClientFrame_GetFile, 0, 27], ["keep_file", ClientFrame_KeepFile, 0, 28],
    ["change_contact", ClientFrame_ChangeContact, 0, 29], ["contacts", ClientFrame_ContactsRequest, 0, 30],
    ["set_presence", ClientFrame_SetPresence, 0, 31], ["ask_presence", ClientFrame_PresenceRequest, 0, 32],
    ["change_conversation", ClientFrame_ChangeConversation, 0, 33], ["readers", ClientFrame_ReadersRequest, 0, 34],
    ["devices", "Void", 0, 35], ["revoke", ClientFrame_Revoke, 0, 36], ["set_profile", ClientFrame_SetProfile, 0, 37],
    ["profile", "Text", 0, 38], ["online_times", ClientFrame_OnlineTimesRequest, 0, 39],
    ["search", ClientFrame_SearchRequest, 0, 40], ["broadcast", ClientFrame_Broadcast, 0, 41],
    ["notices", ClientFrame_NoticesRequest, 0, 42], ["confirm_notices", ClientFrame_ConfirmNotices, 0, 43],
    ["prove", ClientFrame_Prove, 0, 44], ["quiet_login", ClientFrame_Login, 0, 45],
    ["ticket_login", ClientFrame_Ticket, 0, 46], ["act_for", "Text", 0, 47], ["accounts", ClientFrame_Page, 0, 48],
    ["rooms", ClientFrame_Page, 0, 49], ["close_account", "Text", 0, 50], ["get_avatar", ClientFrame_GetAvatar, 0, 51],
    ["set_privacy", ClientFrame_SetPrivacy, 0, 52], ["privacy", "Void", 0, 53], ["expel", ClientFrame_Expel, 0, 54],
    ["enter", ClientFrame_Enter, 0, 55], ["links", ClientFrame_LinksRequest, 0, 56],
    ["room_log", ClientFrame_RoomLogRequest, 0, 57], ["invitations", ClientFrame_Page, 0, 58],
    ["report", ClientFrame_Report, 0, 59], ["reports", "Void", 0, 60], ["grow", ClientFrame_Grow, 0, 61],
    ["growing", ClientFrame_GrowingRequest, 0, 62], ["resolve", "Text", 0, 63], ["get_room", Id, 0, 64],
    ["put_user", ClientFrame_PutUser, 0, 65], ["issue_token", ClientFrame_IssueToken, 0, 66],
    ["people", ClientFrame_PeopleRequest, 0, 67], ["find_people", ClientFrame_DirectoryRequest, 0, 68],
    ["find_rooms", ClientFrame_DirectoryRequest, 0, 69], ["blocks", ClientFrame_BlocksRequest, 0, 70],
    ["stop_growing", ClientFrame_GrowingRequest, 0, 71], ["import_batch", ClientFrame_ImportBatch, 0, 72],
    ["export_page", ClientFrame_ExportRequest, 0, 73], ["chats", ClientFrame_Page, 0, 74],
    ["pull", ClientFrame_Pull, 0, 75], ["settle", ClientFrame_Settle, 0, 76], ["set_keys", ClientFrame_SetKeys, 0, 77],
    ["keys", ClientFrame_KeysRequest, 0, 78], ["commit", ClientFrame_Commit, 0, 79],
    ["key_log", ClientFrame_KeyLogRequest, 0, 80], ["pin", ClientFrame_Pin, 0, 81],
    ["set_disappearing", ClientFrame_SetDisappearing, 0, 82], ["reactions", ClientFrame_ReactionsRequest, 0, 83],
    ["threads", ClientFrame_ThreadsRequest, 0, 84], ["change_thread", ClientFrame_ChangeThread, 0, 85],
    ["set_push", ClientFrame_SetPush, 0, 86], ["push", "Void", 0, 87], ["set_quiet_hours", QuietHours, 0, 88],
    ["vault", ClientFrame_VaultRequest, 0, 89], ["put_tenant", ClientFrame_PutTenant, 0, 90],
    ["get_tenant", ClientFrame_TenantRequest, 0, 91], ["delete_tenant", ClientFrame_TenantRequest, 0, 92],
    ["tenants", ClientFrame_Page, 0, 93], ["add_outsiders", ClientFrame_AddOutsiders, 0, 94],
    ["put_room_type", RoomType, 0, 95], ["delete_room_type", ClientFrame_RoomTypeName, 0, 96],
    ["put_profile", RightsProfile, 0, 97], ["delete_profile", ClientFrame_ProfileName, 0, 98],
    ["rights", "Void", 0, 99], ["set_roster", ClientFrame_SetRoster, 0, 100],
    ["put_words", ClientFrame_PutWords, 0, 101], ["words", ClientFrame_WordsRequest, 0, 102],
    ["cases", ClientFrame_CasesRequest, 0, 103], ["get_case", ClientFrame_CaseRequest, 0, 104],
    ["decide_case", ClientFrame_DecideCase, 0, 105], ["annotate", ClientFrame_Annotate, 0, 106],
    ["vote", ClientFrame_Vote, 0, 107], ["end_poll", ClientFrame_EndPoll, 0, 108],
    ["signal", ClientFrame_SendSignal, 0, 109], ["schedule", ClientFrame_Schedule, 0, 110],
    ["unschedule", ClientFrame_Unschedule, 0, 111], ["list_scheduled", ClientFrame_ScheduledRequest, 0, 112],
    ["remind", ClientFrame_Remind, 0, 113], ["files", ClientFrame_FilesRequest, 0, 114],
    ["search_all", ClientFrame_SearchAll, 0, 115], ["unread_threads", ClientFrame_UnreadThreads, 0, 116],
    ["read_all", "Void", 0, 117], ["query_rooms", ClientFrame_QueryRooms, 0, 118],
    ["delivery", ClientFrame_DeliveryRequest, 0, 119], ["delete_conversation", ClientFrame_DeleteConversation, 0, 120],
    ["export_user", ClientFrame_ExportUser, 0, 121], ["erase_user", ClientFrame_ErasureRequest, 0, 122],
    ["get_erasure", ClientFrame_ErasureRequest, 0, 123], ["usage", ClientFrame_UsageRequest, 0, 124],
    ["put_quotas", ClientFrame_PutQuotas, 0, 125], ["get_user_deletion", ClientFrame_ErasureRequest, 0, 126],
    ["erase_conversation", ClientFrame_DeleteConversation, 0, 127],
    ["get_conversation_deletion", ClientFrame_DeletionRequest, 0, 128],
    ["erase_tenant", ClientFrame_TenantRequest, 0, 129], ["get_tenant_deletion", ClientFrame_TenantRequest, 0, 130],
    ["delete_case", ClientFrame_DeleteCase, 0, 131],
    ["schedule_tenant_deletion", ClientFrame_ScheduleTenantDeletion, 0, 132],
    ["cancel_tenant_deletion", ClientFrame_TenantRequest, 0, 133],
    ["deactivate_user", ClientFrame_DeactivationRequest, 0, 134],
    ["reactivate_user", ClientFrame_ActivationRequest, 0, 135], ["audit_records", ClientFrame_AuditRequest, 0, 136],
    ["watch", ClientFrame_WatchRequest, 0, 137], ["unwatch", ClientFrame_WatchRequest, 0, 138],
    ["browse_rooms", ClientFrame_BrowseRooms, 0, 139], ["issue_viewer_token", ClientFrame_IssueViewerToken, 0, 140],
    ["clear_live", ClientFrame_ClearLive, 0, 141], ["put_settings", ClientFrame_PutSettings, 0, 142],
    ["settings", "Void", 0, 143], ["put_app_words", ClientFrame_PutAppWords, 0, 144],
    ["app_words", ClientFrame_AppWordsRequest, 0, 145],
  ], {
    request_id: { member: "request", json: "id" }, none: { json: "" }, login: { shape: "Resume" },
    join: { member: "room" }, leave: { member: "room" }, typing: { member: "conversation" },
    profile: { member: "name", form: "name" }, ticket_login: { json: "" }, act_for: { member: "name", form: "name" },
    close_account: { member: "name", form: "name" }, resolve: { member: "text" }, get_room: { member: "room" },
  });

export interface ClientFrame_Ack {
  cursors: Cursor[];
}
export const ClientFrame_Ack: Struct<ClientFrame_Ack> =
  struct(0, 1, 0, () => [
    ["cursors", { list: Cursor }, 0],
  ]);

export interface ClientFrame_ActivationRequest {
  name: string;
}
export const ClientFrame_ActivationRequest: Struct<ClientFrame_ActivationRequest> =
  struct(0, 1, 0, () => [
    ["name", "Text", 0],
  ], {
    name: { required: true, form: "name" },
  });

export interface ClientFrame_AddOutsiders {
  room: Id; outsiders: string[];
}
export const ClientFrame_AddOutsiders: Struct<ClientFrame_AddOutsiders> =
  struct(0, 2, 0, () => [
    ["room", Id, 0], ["outsiders", { list: "Text" }, 1],
  ], {
    outsiders: { required: true },
  });

export interface ClientFrame_Annotate {
  conversation: Id; seq: bigint; name: string; data: string; picture: Uint8Array;
}
export const ClientFrame_Annotate: Struct<ClientFrame_Annotate> =
  struct(1, 4, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["name", "Text", 1], ["data", "Text", 2], ["picture", "Data", 3],
  ], {
    seq: { required: true }, name: { required: true, json: "annotation" }, data: { optional: true, form: "json" },
    picture: { optional: true, form: "base64" },
  });

export interface ClientFrame_AppWordsRequest {
  action: WordAction;
}
export const ClientFrame_AppWordsRequest: Struct<ClientFrame_AppWordsRequest> =
  struct(1, 0, 0, () => [
    ["action", WordAction, 0],
  ], {
    action: { required: true },
  });

export interface ClientFrame_AuditRequest {
  tenant: string; since: bigint; until: bigint; page: Uint8Array; limit: number; user: string;
}
export const ClientFrame_AuditRequest: Struct<ClientFrame_AuditRequest> =
  struct(3, 3, 0, () => [
    ["tenant", "Text", 0], ["since", "BigInt64", 0], ["until", "BigInt64", 1], ["page", "Data", 1],
    ["limit", "Uint32", 4], ["user", "Text", 2],
  ], {
    tenant: { optional: true }, since: { optional: true }, until: { optional: true }, page: { optional: true },
    user: { optional: true, form: "name" },
  });

export interface ClientFrame_BlocksRequest {
  name: string; after: Id; limit: number;
}
export const ClientFrame_BlocksRequest: Struct<ClientFrame_BlocksRequest> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["after", Id, 1], ["limit", "Uint32", 0],
  ], {
    name: { required: true, form: "name" }, after: { json: "page", optional: true, form: "page" },
  });

export interface ClientFrame_Broadcast {
  counter: bigint; previous: bigint; content: Content;
}
export const ClientFrame_Broadcast: Struct<ClientFrame_Broadcast> =
  struct(2, 1, 0, () => [
    ["counter", "BigUint64", 0], ["previous", "BigUint64", 1], ["content", Content, 0],
  ], {
    counter: { form: "own_counter" }, previous: { form: "decimal" }, content: { flat: true },
  });

export interface ClientFrame_BrowseRooms {
  directory: string; page: Uint8Array; limit: number;
}
export const ClientFrame_BrowseRooms: Struct<ClientFrame_BrowseRooms> =
  struct(1, 2, 0, () => [
    ["directory", "Text", 0], ["page", "Data", 1], ["limit", "Uint32", 0],
  ], {
    directory: { optional: true }, page: { optional: true },
  });

export interface ClientFrame_CaseRequest {
  conversation: Id; seq: bigint; with: string[];
}
export const ClientFrame_CaseRequest: Struct<ClientFrame_CaseRequest> =
  struct(1, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["with", { list: "Text" }, 1],
  ], {
    seq: { required: true }, with: { optional: true },
  });

export interface ClientFrame_CasesRequest {
  page: Uint8Array; limit: number; decided: boolean; with: string[];
}
export const ClientFrame_CasesRequest: Struct<ClientFrame_CasesRequest> =
  struct(1, 2, 0, () => [
    ["page", "Data", 0], ["limit", "Uint32", 0], ["decided", "Bool", 32], ["with", { list: "Text" }, 1],
  ], {
    page: { optional: true }, with: { optional: true },
  });

export interface ClientFrame_ChangeContact {
  name: string; request?: string; withdraw?: null; accept?: null; reject?: null; remove?: null; block?: null;
  unblock?: null; remark?: string;
}
export const ClientFrame_ChangeContact: Struct<ClientFrame_ChangeContact> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["request", "Text", 1, 0], ["withdraw", "Void", 0, 1], ["accept", "Void", 0, 2],
    ["reject", "Void", 0, 3], ["remove", "Void", 0, 4], ["block", "Void", 0, 5], ["unblock", "Void", 0, 6],
    ["remark", "Text", 1, 7],
  ], {
    $: { shape: "ContactChange" }, name: { form: "name" },
  });

export interface ClientFrame_ChangeConversation {
  id: Id; pin?: boolean; mute?: bigint; hide?: boolean; mark_unread?: bigint; notify?: Notify;
}
export const ClientFrame_ChangeConversation: Struct<ClientFrame_ChangeConversation> =
  struct(2, 1, 1, () => [
    ["id", Id, 0], ["pin", "Bool", 0, 0], ["mute", "BigInt64", 1, 1], ["hide", "Bool", 0, 2],
    ["mark_unread", "BigUint64", 1, 3], ["notify", Notify, 4, 4],
  ], {
    id: { json: "conversation" }, pin: { json: "pinned" }, mute: { json: "muted_until" }, hide: { json: "hidden" },
    mark_unread: { json: "unread_from" },
  });

export interface ClientFrame_ChangeMembers {
  room: Id; members: string[]; ban?: null; unban?: null; role?: Role; mute?: bigint; approve?: null; refuse?: null;
  data?: string; app_role?: string;
}
export const ClientFrame_ChangeMembers: Struct<ClientFrame_ChangeMembers> =
  struct(2, 3, 0, () => [
    ["room", Id, 0], ["members", { list: "Text" }, 1], ["ban", "Void", 0, 0], ["unban", "Void", 0, 1],
    ["role", Role, 1, 2], ["mute", "BigInt64", 1, 3], ["approve", "Void", 0, 4], ["refuse", "Void", 0, 5],
    ["data", "Text", 2, 6], ["app_role", "Text", 2, 7],
  ], {
    $: { words: "change" }, members: { required: true }, mute: { json: "muted_until" }, data: { form: "json" },
  });

export interface ClientFrame_ChangePassword {
  old: string; new: string;
}
export const ClientFrame_ChangePassword: Struct<ClientFrame_ChangePassword> =
  struct(0, 2, 0, () => [
    ["old", "Text", 0], ["new", "Text", 1],
  ], {
    old: { required: true }, new: { required: true },
  });

export interface ClientFrame_ChangeRoom {
  room: Id; title?: string; announcement?: string; access?: Access; quiet?: boolean; transfer?: string; dissolve?: null;
  keep?: Retention; claim?: null; inviters?: Role; slow?: number; newcomers?: number; history?: HistoryAccess;
  managed?: null; data?: string; tags?: string[]; directory?: string; sealable?: boolean; members_mention_all?: boolean;
  type?: string; picture?: Uint8Array; if_changed: boolean;
}
export const ClientFrame_ChangeRoom: Struct<ClientFrame_ChangeRoom> =
  struct(2, 2, 0, () => [
    ["room", Id, 0], ["title", "Text", 1, 0], ["announcement", "Text", 1, 1], ["access", Access, 1, 2],
    ["quiet", "Bool", 16, 3], ["transfer", "Text", 1, 4], ["dissolve", "Void", 0, 5], ["keep", Retention, 1, 6],
    ["claim", "Void", 0, 7], ["inviters", Role, 1, 8], ["slow", "Uint32", 1, 9], ["newcomers", "Uint32", 1, 10],
    ["history", HistoryAccess, 1, 11], ["managed", "Void", 0, 12], ["data", "Text", 1, 13],
    ["tags", { list: "Text" }, 1, 14], ["directory", "Text", 1, 15], ["sealable", "Bool", 16, 16],
    ["members_mention_all", "Bool", 16, 17], ["type", "Text", 1, 18], ["picture", "Data", 1, 19],
    ["if_changed", "Bool", 64],
  ], {
    transfer: { json: "owner", form: "name" }, data: { form: "json" }, picture: { form: "base64" },
    if_changed: { optional: true },
  });

export interface ClientFrame_ChangeThread {
  conversation: Id; root: bigint; read?: bigint; following?: boolean;
}
export const ClientFrame_ChangeThread: Struct<ClientFrame_ChangeThread> =
  struct(3, 1, 8, () => [
    ["conversation", Id, 0], ["root", "BigUint64", 0], ["read", "BigUint64", 1, 0], ["following", "Bool", 64, 1],
  ], {
    root: { required: true },
  });

export interface ClientFrame_ClearLive {
  room: Id; members: string[]; time: bigint;
}
export const ClientFrame_ClearLive: Struct<ClientFrame_ClearLive> =
  struct(1, 2, 0, () => [
    ["room", Id, 0], ["members", { list: "Text" }, 1], ["time", "BigInt64", 0],
  ], {
    members: { required: true }, time: { optional: true },
  });

export interface ClientFrame_Commit {
  to: ClientFrame_Commit_to; base: bigint; head: bigint; commit: Uint8Array; welcome: Uint8Array;
  copies: ClientFrame_Commit_Copy[]; disappearing: boolean; readers: Uint8Array;
}
export const ClientFrame_Commit: Struct<ClientFrame_Commit> =
  struct(3, 5, 0, () => [
    ["to", { group: ClientFrame_Commit_to }, 0], ["base", "BigUint64", 1], ["head", "BigUint64", 2],
    ["commit", "Data", 1], ["welcome", "Data", 2], ["copies", { list: ClientFrame_Commit_Copy }, 3],
    ["disappearing", "Bool", 16], ["readers", "Data", 4],
  ], {
    $: { shape: "Addressee" }, to: { json: "" }, commit: { optional: true, form: "base64" },
    welcome: { optional: true, form: "base64" }, copies: { optional: true }, disappearing: { optional: true },
    readers: { optional: true, form: "base64" },
  });

export interface ClientFrame_Commit_Copy {
  user: Id; copy: Uint8Array;
}
export const ClientFrame_Commit_Copy: Struct<ClientFrame_Commit_Copy> =
  struct(0, 2, 0, () => [
    ["user", Id, 0], ["copy", "Data", 1],
  ], {
    user: { json: "user_id" }, copy: { required: true, form: "base64" },
  });

export interface ClientFrame_Commit_to {
  conversation?: Id; user?: string;
}
export const ClientFrame_Commit_to: Struct<ClientFrame_Commit_to> =
  struct(3, 5, 0, () => [
    ["conversation", Id, 0, 0], ["user", "Text", 0, 1],
  ]);

export interface ClientFrame_ConfirmNotices {
  notices: ClientFrame_ConfirmNotices_Place[];
}
export const ClientFrame_ConfirmNotices: Struct<ClientFrame_ConfirmNotices> =
  struct(0, 1, 0, () => [
    ["notices", { list: ClientFrame_ConfirmNotices_Place }, 0],
  ]);

export interface ClientFrame_ConfirmNotices_Place {
  time: bigint; user: Id; conversation: Id; seq: bigint;
}
export const ClientFrame_ConfirmNotices_Place: Struct<ClientFrame_ConfirmNotices_Place> =
  struct(2, 2, 0, () => [
    ["time", "BigInt64", 0], ["user", Id, 0], ["conversation", Id, 1], ["seq", "BigUint64", 1],
  ], {
    $: { shape: "RestOfNotice" }, time: { required: true, form: "exact_time" }, user: { json: "user_id" },
    seq: { required: true },
  });

export interface ClientFrame_ContactsRequest {
  after: Id; limit: number; which: ClientFrame_ContactsRequest_Which;
}
export const ClientFrame_ContactsRequest: Struct<ClientFrame_ContactsRequest> =
  struct(1, 1, 0, () => [
    ["after", Id, 0], ["limit", "Uint32", 0], ["which", ClientFrame_ContactsRequest_Which, 2],
  ], {
    after: { json: "page", optional: true, form: "page" },
  });

export type ClientFrame_ContactsRequest_Which =
  typeof ClientFrame_ContactsRequest_Which.names[number] | "unknown";
export const ClientFrame_ContactsRequest_Which = { names: [
  "contacts", "asking", "asked", "blocked",
] } as const;

export interface ClientFrame_ConversationsRequest {
  after: Id; limit: number; which: ClientFrame_ConversationsRequest_Which; active: bigint; pinned: boolean;
  with: string[]; tag: string; unread: boolean; with_cursor: boolean; changed_since: string; tags: string[];
  title: string; current: boolean; previews: boolean; compact: boolean; by_sort_time: boolean;
}
export const ClientFrame_ConversationsRequest: Struct<ClientFrame_ConversationsRequest> =
  struct(2, 6, 0, () => [
    ["after", Id, 0], ["limit", "Uint32", 0], ["which", ClientFrame_ConversationsRequest_Which, 2],
    ["active", "BigInt64", 1], ["pinned", "Bool", 48], ["with", { list: "Text" }, 1], ["tag", "Text", 2],
    ["unread", "Bool", 49], ["with_cursor", "Bool", 50], ["changed_since", "Text", 3], ["tags", { list: "Text" }, 4],
    ["title", "Text", 5], ["current", "Bool", 51], ["previews", "Bool", 52], ["compact", "Bool", 53],
    ["by_sort_time", "Bool", 54],
  ], {
    $: { shape: "ListPlace" }, after: { json: "" }, which: { json: "" }, active: { json: "" }, pinned: { json: "" },
    with: { optional: true }, tag: { optional: true }, unread: { optional: true }, with_cursor: { optional: true },
    changed_since: { optional: true }, tags: { optional: true }, title: { optional: true }, current: { optional: true },
    previews: { optional: true }, compact: { optional: true }, by_sort_time: { optional: true },
  });

export type ClientFrame_ConversationsRequest_Which =
  typeof ClientFrame_ConversationsRequest_Which.names[number] | "unknown";
export const ClientFrame_ConversationsRequest_Which = { names: [
  "all", "shown", "hidden",
] } as const;

export interface ClientFrame_CreateRoom {
  nonce: bigint; title: string; members: string[]; open: boolean; access: Access; live: boolean; managed: boolean;
  history: HistoryAccess; key: string; data: string; tags: string[]; directory: string; unless_blocked: boolean;
  sealable: boolean; sealed: boolean; type: string;
}
export const ClientFrame_CreateRoom: Struct<ClientFrame_CreateRoom> =
  struct(2, 7, 0, () => [
    ["nonce", "BigUint64", 0], ["title", "Text", 0], ["members", { list: "Text" }, 1], ["open", "Bool", 64],
    ["access", Access, 5], ["live", "Bool", 65], ["managed", "Bool", 66], ["history", HistoryAccess, 6],
    ["key", "Text", 2], ["data", "Text", 3], ["tags", { list: "Text" }, 4], ["directory", "Text", 5],
    ["unless_blocked", "Bool", 67], ["sealable", "Bool", 68], ["sealed", "Bool", 69], ["type", "Text", 6],
  ], {
    $: { shape: "Entrance" }, nonce: { form: "own_counter" }, title: { required: true }, open: { json: "" },
    access: { json: "" }, managed: { optional: true }, history: { optional: true }, key: { optional: true },
    data: { optional: true, form: "json" }, tags: { optional: true }, directory: { optional: true },
    unless_blocked: { optional: true }, sealable: { optional: true }, sealed: { optional: true },
    type: { optional: true },
  });

export interface ClientFrame_DeactivationRequest {
  name: string; log_out: boolean;
}
export const ClientFrame_DeactivationRequest: Struct<ClientFrame_DeactivationRequest> =
  struct(1, 1, 0, () => [
    ["name", "Text", 0], ["log_out", "Bool", 0],
  ], {
    name: { required: true, form: "name" }, log_out: { optional: true },
  });

export interface ClientFrame_DecideCase {
  conversation: Id; seq: bigint; decision: CaseDecision; version: bigint; tell: string;
}
export const ClientFrame_DecideCase: Struct<ClientFrame_DecideCase> =
  struct(3, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["decision", CaseDecision, 4], ["version", "BigUint64", 2],
    ["tell", "Text", 1],
  ], {
    seq: { required: true }, decision: { required: true }, tell: { optional: true },
  });

export interface ClientFrame_DeleteCase {
  conversation: Id; seq: bigint;
}
export const ClientFrame_DeleteCase: Struct<ClientFrame_DeleteCase> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0],
  ], {
    seq: { required: true },
  });

export interface ClientFrame_DeleteConversation {
  conversation: Id; counter: bigint;
}
export const ClientFrame_DeleteConversation: Struct<ClientFrame_DeleteConversation> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["counter", "BigUint64", 0],
  ], {
    counter: { form: "own_counter" },
  });

export interface ClientFrame_DeletionRequest {
  conversation: Id;
}
export const ClientFrame_DeletionRequest: Struct<ClientFrame_DeletionRequest> =
  struct(0, 1, 0, () => [
    ["conversation", Id, 0],
  ]);

export interface ClientFrame_DeliveryRequest {
  conversation: Id; seq: bigint; name: string;
}
export const ClientFrame_DeliveryRequest: Struct<ClientFrame_DeliveryRequest> =
  struct(1, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["name", "Text", 1],
  ], {
    seq: { required: true }, name: { required: true, form: "name" },
  });

export interface ClientFrame_DirectoryRequest {
  prefix: string; directory: string;
}
export const ClientFrame_DirectoryRequest: Struct<ClientFrame_DirectoryRequest> =
  struct(0, 2, 0, () => [
    ["prefix", "Text", 0], ["directory", "Text", 1],
  ], {
    prefix: { required: true }, directory: { optional: true },
  });

export interface ClientFrame_EndPoll {
  conversation: Id; seq: bigint;
}
export const ClientFrame_EndPoll: Struct<ClientFrame_EndPoll> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0],
  ], {
    seq: { required: true },
  });

export interface ClientFrame_Enter {
  room: Id; code: Uint8Array; look: boolean;
}
export const ClientFrame_Enter: Struct<ClientFrame_Enter> =
  struct(1, 2, 0, () => [
    ["room", Id, 0], ["code", "Data", 1], ["look", "Bool", 0],
  ]);

export interface ClientFrame_ErasureRequest {
  name: string;
}
export const ClientFrame_ErasureRequest: Struct<ClientFrame_ErasureRequest> =
  struct(0, 1, 0, () => [
    ["name", "Text", 0],
  ], {
    name: { required: true, form: "name" },
  });

export interface ClientFrame_Expel {
  room: Id; members: string[]; until: bigint; reason: string; wipe: number;
}
export const ClientFrame_Expel: Struct<ClientFrame_Expel> =
  struct(2, 3, 0, () => [
    ["room", Id, 0], ["members", { list: "Text" }, 1], ["until", "BigInt64", 0], ["reason", "Text", 2],
    ["wipe", "Uint32", 2],
  ], {
    members: { required: true },
  });

export interface ClientFrame_ExportRequest {
  conversation: Id; after: Id; timers: Uint8Array;
}
export const ClientFrame_ExportRequest: Struct<ClientFrame_ExportRequest> =
  struct(0, 3, 0, () => [
    ["conversation", Id, 0], ["after", Id, 1], ["timers", "Data", 2],
  ], {
    after: { json: "page", optional: true, form: "page" }, timers: { optional: true },
  });

export interface ClientFrame_ExportUser {
  name: string; page: Uint8Array; file: Uint8Array; offset: bigint;
}
export const ClientFrame_ExportUser: Struct<ClientFrame_ExportUser> =
  struct(1, 3, 0, () => [
    ["name", "Text", 0], ["page", "Data", 1], ["file", "Data", 2], ["offset", "BigUint64", 0],
  ], {
    name: { required: true, form: "name" }, page: { optional: true }, file: { json: "" }, offset: { json: "" },
  });

export interface ClientFrame_FilesRequest {
  conversation: Id; before: bigint; limit: number; with: string[]; sender: string; files: FileFilter;
}
export const ClientFrame_FilesRequest: Struct<ClientFrame_FilesRequest> =
  struct(2, 3, 0, () => [
    ["conversation", Id, 0], ["before", "BigUint64", 0], ["limit", "Uint32", 2], ["with", { list: "Text" }, 1],
    ["sender", "Text", 2], ["files", FileFilter, 6],
  ], {
    $: { shape: "PageBefore" }, with: { optional: true }, sender: { optional: true, form: "name" },
    files: { optional: true },
  });

export interface ClientFrame_GetAvatar {
  name: string; hash: Uint8Array; offset: bigint;
}
export const ClientFrame_GetAvatar: Struct<ClientFrame_GetAvatar> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["hash", "Data", 1], ["offset", "BigUint64", 0],
  ], {
    name: { form: "name" }, hash: { json: "sha256" },
  });

export interface ClientFrame_GetFile {
  conversation: Id; seq: bigint; offset: bigint; about: boolean; index: number; thumbnail: boolean; picture: boolean;
}
export const ClientFrame_GetFile: Struct<ClientFrame_GetFile> =
  struct(3, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["offset", "BigUint64", 1], ["about", "Bool", 128],
    ["index", "Uint32", 5], ["thumbnail", "Bool", 129], ["picture", "Bool", 130],
  ], {
    seq: { required: true }, about: { json: "" }, index: { optional: true }, thumbnail: { optional: true },
    picture: { optional: true },
  });

export interface ClientFrame_Grow {
  to: ClientFrame_Grow_to; counter: bigint; step: ClientFrame_Grow_Step; offset: number; content: Content;
  stoppable: boolean;
}
export const ClientFrame_Grow: Struct<ClientFrame_Grow> =
  struct(3, 2, 0, () => [
    ["to", { group: ClientFrame_Grow_to }, 0], ["counter", "BigUint64", 1], ["step", ClientFrame_Grow_Step, 1],
    ["offset", "Uint32", 1], ["content", Content, 1], ["stoppable", "Bool", 128],
  ], {
    $: { shape: "GrowingText" }, to: { json: "" }, counter: { required: true, form: "decimal" }, content: { json: "" },
    stoppable: { optional: true },
  });

export type ClientFrame_Grow_Step =
  typeof ClientFrame_Grow_Step.names[number] | "unknown";
export const ClientFrame_Grow_Step = { names: [
  "piece", "end", "interrupt",
] } as const;

export interface ClientFrame_Grow_to {
  conversation?: Id; user?: string;
}
export const ClientFrame_Grow_to: Struct<ClientFrame_Grow_to> =
  struct(3, 2, 0, () => [
    ["conversation", Id, 0, 0], ["user", "Text", 0, 1],
  ]);

export interface ClientFrame_GrowingRequest {
  conversation: Id; sender: Id; counter: bigint;
}
export const ClientFrame_GrowingRequest: Struct<ClientFrame_GrowingRequest> =
  struct(1, 2, 0, () => [
    ["conversation", Id, 0], ["sender", Id, 1], ["counter", "BigUint64", 0],
  ], {
    sender: { json: "sender_id" }, counter: { required: true, form: "decimal" },
  });

export interface ClientFrame_Hello {
  version: number; agent: string; features: string[]; user: string;
}
export const ClientFrame_Hello: Struct<ClientFrame_Hello> =
  struct(1, 3, 0, () => [
    ["version", "Uint32", 0], ["agent", "Text", 0], ["features", { list: "Text" }, 1], ["user", "Text", 2],
  ], {
    features: { optional: true },
  });

export interface ClientFrame_Hide {
  conversation: Id; seqs: bigint[];
}
export const ClientFrame_Hide: Struct<ClientFrame_Hide> =
  struct(0, 2, 0, () => [
    ["conversation", Id, 0], ["seqs", { list: "BigUint64" }, 1],
  ], {
    seqs: { required: true },
  });

export interface ClientFrame_HistoryRequest {
  conversation: Id; from: bigint; to: bigint; limit: number; back: boolean; since: bigint; until: bigint;
  shared: boolean; with: string[]; thread: bigint; pinned: boolean; folded: boolean;
  skip: ClientFrame_HistoryRequest_Skip;
}
export const ClientFrame_HistoryRequest: Struct<ClientFrame_HistoryRequest> =
  struct(6, 2, 0, () => [
    ["conversation", Id, 0], ["from", "BigUint64", 0], ["to", "BigUint64", 1], ["limit", "Uint32", 4],
    ["back", "Bool", 160], ["since", "BigInt64", 3], ["until", "BigInt64", 4], ["shared", "Bool", 161],
    ["with", { list: "Text" }, 1], ["thread", "BigUint64", 5], ["pinned", "Bool", 162], ["folded", "Bool", 163],
    ["skip", ClientFrame_HistoryRequest_Skip, 11],
  ], {
    until: { form: "end_time" }, shared: { optional: true }, with: { optional: true }, thread: { optional: true },
    pinned: { optional: true }, folded: { optional: true }, skip: { optional: true },
  });

export type ClientFrame_HistoryRequest_Skip =
  typeof ClientFrame_HistoryRequest_Skip.names[number] | "unknown";
export const ClientFrame_HistoryRequest_Skip = { names: [
  "none", "hidden", "members", "events",
] } as const;

export interface ClientFrame_ImportAccount {
  name: string; temporary: boolean; id: string;
}
export const ClientFrame_ImportAccount: Struct<ClientFrame_ImportAccount> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["temporary", "Bool", 0], ["id", "Text", 1],
  ], {
    name: { form: "name" }, temporary: { optional: true }, id: { optional: true },
  });

export interface ClientFrame_ImportBatch {
  room: Id; key: string; users: string[]; fingerprint: bigint; head: ConversationHead; start: bigint;
  messages: ClientFrame_ImportBatch_Entry[]; members: MemberState[]; bans: ClientFrame_ImportBatch_Ban[]; last: boolean;
  dissolved: boolean; outsiders: string[]; scheduled: ClientFrame_ImportBatch_Entry[];
}
export const ClientFrame_ImportBatch: Struct<ClientFrame_ImportBatch> =
  struct(3, 9, 0, () => [
    ["room", Id, 0], ["key", "Text", 1], ["users", { list: "Text" }, 2], ["fingerprint", "BigUint64", 0],
    ["head", ConversationHead, 3], ["start", "BigUint64", 1], ["messages", { list: ClientFrame_ImportBatch_Entry }, 4],
    ["members", { list: MemberState }, 5], ["bans", { list: ClientFrame_ImportBatch_Ban }, 6], ["last", "Bool", 128],
    ["dissolved", "Bool", 129], ["outsiders", { list: "Text" }, 7],
    ["scheduled", { list: ClientFrame_ImportBatch_Entry }, 8],
  ], {
    room: { optional: true }, key: { optional: true }, users: { optional: true },
    fingerprint: { required: true, form: "decimal" }, head: { optional: true }, start: { required: true },
    messages: { optional: true }, members: { optional: true }, bans: { optional: true }, last: { optional: true },
    dissolved: { optional: true }, outsiders: { optional: true }, scheduled: { optional: true },
  });

export interface ClientFrame_ImportBatch_Ballot {
  user: string; options: bigint[];
}
export const ClientFrame_ImportBatch_Ballot: Struct<ClientFrame_ImportBatch_Ballot> =
  struct(0, 2, 0, () => [
    ["user", "Text", 0], ["options", { list: "BigUint64" }, 1],
  ], {
    user: { required: true, form: "name" }, options: { required: true },
  });

export interface ClientFrame_ImportBatch_Ban {
  user: string; until: bigint; reason: string;
}
export const ClientFrame_ImportBatch_Ban: Struct<ClientFrame_ImportBatch_Ban> =
  struct(1, 2, 0, () => [
    ["user", "Text", 0], ["until", "BigInt64", 0], ["reason", "Text", 1],
  ], {
    user: { required: true, form: "name" }, until: { optional: true }, reason: { optional: true },
  });

export interface ClientFrame_ImportBatch_Entry {
  sender: string; time: bigint; content: Content; reactions: ClientFrame_ImportBatch_Reacted[]; pinned: boolean;
  edited: boolean; deleted: boolean; annotations: Annotation[]; ballots: ClientFrame_ImportBatch_Ballot[];
  poll_ended: boolean; apart: boolean; picture: Uint8Array; remind: number; continues: bigint; keeps_unread: boolean;
}
export const ClientFrame_ImportBatch_Entry: Struct<ClientFrame_ImportBatch_Entry> =
  struct(3, 6, 0, () => [
    ["sender", "Text", 0], ["time", "BigInt64", 0], ["content", Content, 1],
    ["reactions", { list: ClientFrame_ImportBatch_Reacted }, 2], ["pinned", "Bool", 64], ["edited", "Bool", 65],
    ["deleted", "Bool", 66], ["annotations", { list: Annotation }, 3],
    ["ballots", { list: ClientFrame_ImportBatch_Ballot }, 4], ["poll_ended", "Bool", 67], ["apart", "Bool", 68],
    ["picture", "Data", 5], ["remind", "Uint32", 3], ["continues", "BigUint64", 2], ["keeps_unread", "Bool", 69],
  ], {
    sender: { required: true, form: "name" }, time: { required: true }, content: { flat: true },
    reactions: { optional: true }, pinned: { optional: true }, edited: { optional: true }, deleted: { optional: true },
    annotations: { optional: true }, ballots: { optional: true }, poll_ended: { optional: true },
    apart: { optional: true }, picture: { optional: true, form: "base64" }, remind: { optional: true },
    continues: { optional: true }, keeps_unread: { optional: true },
  });

export interface ClientFrame_ImportBatch_Reacted {
  user: string; reaction: string;
}
export const ClientFrame_ImportBatch_Reacted: Struct<ClientFrame_ImportBatch_Reacted> =
  struct(0, 2, 0, () => [
    ["user", "Text", 0], ["reaction", "Text", 1],
  ], {
    user: { required: true, form: "name" }, reaction: { required: true },
  });

export interface ClientFrame_IssueToken {
  name: string; id: string; seconds: number; device: string;
}
export const ClientFrame_IssueToken: Struct<ClientFrame_IssueToken> =
  struct(1, 3, 0, () => [
    ["name", "Text", 0], ["id", "Text", 1], ["seconds", "Uint32", 0], ["device", "Text", 2],
  ], {
    name: { form: "name", optional: true }, id: { optional: true }, device: { optional: true },
  });

export interface ClientFrame_IssueViewerToken {
  rooms: Id[]; seconds: number;
}
export const ClientFrame_IssueViewerToken: Struct<ClientFrame_IssueViewerToken> =
  struct(1, 1, 0, () => [
    ["rooms", { list: Id }, 0], ["seconds", "Uint32", 0],
  ], {
    rooms: { required: true },
  });

export interface ClientFrame_KeepFile {
  conversation: Id; seq: bigint; index: number; thumbnail: boolean;
}
export const ClientFrame_KeepFile: Struct<ClientFrame_KeepFile> =
  struct(2, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["index", "Uint32", 2], ["thumbnail", "Bool", 96],
  ], {
    seq: { required: true }, index: { optional: true }, thumbnail: { optional: true },
  });

export interface ClientFrame_KeyLogRequest {
  conversation: Id; after: bigint; only_copies: boolean;
}
export const ClientFrame_KeyLogRequest: Struct<ClientFrame_KeyLogRequest> =
  struct(2, 1, 0, () => [
    ["conversation", Id, 0], ["after", "BigUint64", 0], ["only_copies", "Bool", 64],
  ]);

export interface ClientFrame_KeysRequest {
  names: string[]; packages: boolean; conversation: Id;
}
export const ClientFrame_KeysRequest: Struct<ClientFrame_KeysRequest> =
  struct(1, 2, 0, () => [
    ["names", { list: "Text" }, 0], ["packages", "Bool", 0], ["conversation", Id, 1],
  ], {
    names: { required: true }, conversation: { optional: true },
  });

export interface ClientFrame_LinksRequest {
  room: Id; list?: null; make?: Uint8Array; revoke?: bigint; seconds: number; uses: number;
}
export const ClientFrame_LinksRequest: Struct<ClientFrame_LinksRequest> =
  struct(3, 2, 0, () => [
    ["room", Id, 0], ["list", "Void", 0, 0], ["make", "Data", 1, 1], ["revoke", "BigUint64", 1, 2],
    ["seconds", "Uint32", 1], ["uses", "Uint32", 4],
  ], {
    $: { shape: "LinkChange" }, seconds: { json: "" }, uses: { json: "" },
  });

export interface ClientFrame_Login {
  name: string; password?: string; token?: Uint8Array; resume: Cursor[]; kind: DeviceKind; label: string; jwt?: string;
  device: string; temporary: boolean; incarnation: Uint8Array; takes_ticket_key: boolean; tenant: string;
  row_updates: boolean; max_backlog: number; compact: boolean; profiles: boolean;
}
export const ClientFrame_Login: Struct<ClientFrame_Login> =
  struct(2, 7, 0, () => [
    ["name", "Text", 0], ["password", "Text", 1, 0], ["token", "Data", 1, 1], ["resume", { list: Cursor }, 2],
    ["kind", DeviceKind, 1], ["label", "Text", 3], ["jwt", "Text", 1, 2], ["device", "Text", 4],
    ["temporary", "Bool", 32], ["incarnation", "Data", 5], ["takes_ticket_key", "Bool", 33], ["tenant", "Text", 6],
    ["row_updates", "Bool", 34], ["max_backlog", "Uint32", 2], ["compact", "Bool", 35], ["profiles", "Bool", 36],
  ], {
    $: { shape: "Credentials" }, resume: { json: "" }, device: { optional: true }, temporary: { optional: true },
    incarnation: { optional: true }, takes_ticket_key: { json: "" }, tenant: { optional: true },
    row_updates: { optional: true }, max_backlog: { optional: true }, compact: { optional: true },
    profiles: { optional: true },
  });

export interface ClientFrame_MemberChange {
  room: Id; members: string[];
}
export const ClientFrame_MemberChange: Struct<ClientFrame_MemberChange> =
  struct(0, 2, 0, () => [
    ["room", Id, 0], ["members", { list: "Text" }, 1],
  ], {
    members: { required: true },
  });

export interface ClientFrame_MembersRequest {
  room: Id; after: Id; limit: number; which: ClientFrame_MembersRequest_Which; with: string[]; prefix: string;
}
export const ClientFrame_MembersRequest: Struct<ClientFrame_MembersRequest> =
  struct(1, 4, 0, () => [
    ["room", Id, 0], ["after", Id, 1], ["limit", "Uint32", 0], ["which", ClientFrame_MembersRequest_Which, 2],
    ["with", { list: "Text" }, 2], ["prefix", "Text", 3],
  ], {
    after: { json: "page", optional: true, form: "page" }, with: { optional: true }, prefix: { optional: true },
  });

export type ClientFrame_MembersRequest_Which =
  typeof ClientFrame_MembersRequest_Which.names[number] | "unknown";
export const ClientFrame_MembersRequest_Which = { names: [
  "members", "asking", "banned", "newest", "invited",
] } as const;

export interface ClientFrame_NoticesRequest {
  shard: number; limit: number; app_ids: boolean;
}
export const ClientFrame_NoticesRequest: Struct<ClientFrame_NoticesRequest> =
  struct(1, 0, 0, () => [
    ["shard", "Uint8", 0], ["limit", "Uint32", 1], ["app_ids", "Bool", 8],
  ], {
    shard: { json: "feed", form: "feed" }, app_ids: { optional: true },
  });

export interface ClientFrame_OnlineTimesRequest {
  name: string; since: bigint; until: bigint;
}
export const ClientFrame_OnlineTimesRequest: Struct<ClientFrame_OnlineTimesRequest> =
  struct(2, 1, 0, () => [
    ["name", "Text", 0], ["since", "BigInt64", 0], ["until", "BigInt64", 1],
  ], {
    name: { form: "name" }, until: { form: "end_time" },
  });

export interface ClientFrame_Page {
  after: Id; limit: number;
}
export const ClientFrame_Page: Struct<ClientFrame_Page> =
  struct(1, 1, 0, () => [
    ["after", Id, 0], ["limit", "Uint32", 0],
  ], {
    after: { json: "page", optional: true, form: "page" },
  });

export interface ClientFrame_PeopleRequest {
  names: string[]; with: string[];
}
export const ClientFrame_PeopleRequest: Struct<ClientFrame_PeopleRequest> =
  struct(0, 2, 0, () => [
    ["names", { list: "Text" }, 0], ["with", { list: "Text" }, 1],
  ], {
    names: { required: true }, with: { optional: true },
  });

export interface ClientFrame_Pin {
  room: Id; seq: bigint; pinned: boolean;
}
export const ClientFrame_Pin: Struct<ClientFrame_Pin> =
  struct(2, 1, 0, () => [
    ["room", Id, 0], ["seq", "BigUint64", 0], ["pinned", "Bool", 64],
  ], {
    seq: { required: true }, pinned: { required: true },
  });

export interface ClientFrame_PresenceRequest {
  names: string[]; wish: ClientFrame_PresenceRequest_Wish;
}
export const ClientFrame_PresenceRequest: Struct<ClientFrame_PresenceRequest> =
  struct(1, 1, 0, () => [
    ["names", { list: "Text" }, 0], ["wish", ClientFrame_PresenceRequest_Wish, 0],
  ], {
    names: { required: true },
  });

export type ClientFrame_PresenceRequest_Wish =
  typeof ClientFrame_PresenceRequest_Wish.names[number] | "unknown";
export const ClientFrame_PresenceRequest_Wish = { names: [
  "ask", "watch", "unwatch",
] } as const;

export interface ClientFrame_ProfileName {
  profile: string;
}
export const ClientFrame_ProfileName: Struct<ClientFrame_ProfileName> =
  struct(0, 1, 0, () => [
    ["profile", "Text", 0],
  ], {
    profile: { required: true },
  });

export interface ClientFrame_Prove {
  name: string; token: bigint; challenge: Uint8Array;
}
export const ClientFrame_Prove: Struct<ClientFrame_Prove> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["token", "BigUint64", 0], ["challenge", "Data", 1],
  ], {
    name: { required: true }, token: { json: "token_name", required: true, form: "decimal" },
  });

export interface ClientFrame_Pull {
  feed: bigint; shard: number; wait_ms: number; lease: number; limit: number;
}
export const ClientFrame_Pull: Struct<ClientFrame_Pull> =
  struct(3, 0, 0, () => [
    ["feed", "BigUint64", 0], ["shard", "Uint8", 8], ["wait_ms", "Uint32", 3], ["lease", "Uint32", 4],
    ["limit", "Uint32", 5],
  ], {
    feed: { required: true }, shard: { form: "feed" },
  });

export interface ClientFrame_PutAppWords {
  action: WordAction; lines: string;
}
export const ClientFrame_PutAppWords: Struct<ClientFrame_PutAppWords> =
  struct(1, 1, 0, () => [
    ["action", WordAction, 0], ["lines", "Text", 0],
  ], {
    action: { required: true },
  });

export interface ClientFrame_PutFile {
  hash: Uint8Array; size: bigint; offset: bigint; data: Uint8Array; unnamed: boolean; found: Uint8Array;
}
export const ClientFrame_PutFile: Struct<ClientFrame_PutFile> =
  struct(3, 3, 0, () => [
    ["hash", "Data", 0], ["size", "BigUint64", 0], ["offset", "BigUint64", 1], ["data", "Data", 1],
    ["unnamed", "Bool", 128], ["found", "Data", 2],
  ], {
    hash: { json: "sha256" }, size: { required: true }, unnamed: { json: "" }, found: { json: "" },
  });

export interface ClientFrame_PutQuotas {
  tenant: string; max_users: bigint; max_file_bytes: bigint; max_messages_per_minute: number; clear: string[];
}
export const ClientFrame_PutQuotas: Struct<ClientFrame_PutQuotas> =
  struct(3, 2, 0, () => [
    ["tenant", "Text", 0], ["max_users", "BigUint64", 0], ["max_file_bytes", "BigUint64", 1],
    ["max_messages_per_minute", "Uint32", 4], ["clear", { list: "Text" }, 1],
  ], {
    tenant: { required: true }, max_users: { clearable: true }, max_file_bytes: { clearable: true },
    max_messages_per_minute: { clearable: true }, clear: { json: "" },
  });

export interface ClientFrame_PutSettings {
  registration: Registration; directory: string; room_type: string; presence: Visibility; search: boolean;
  clear: string[];
}
export const ClientFrame_PutSettings: Struct<ClientFrame_PutSettings> =
  struct(1, 3, 0, () => [
    ["registration", Registration, 0], ["directory", "Text", 0], ["room_type", "Text", 1], ["presence", Visibility, 1],
    ["search", "Bool", 32], ["clear", { list: "Text" }, 2],
  ], {
    registration: { clearable: true }, directory: { clearable: true }, room_type: { clearable: true },
    presence: { clearable: true }, search: { clearable: true }, clear: { json: "" },
  });

export interface ClientFrame_PutTenant {
  tenant: string; suspended: boolean; delete_after_days: number; clear: string[];
}
export const ClientFrame_PutTenant: Struct<ClientFrame_PutTenant> =
  struct(1, 2, 0, () => [
    ["tenant", "Text", 0], ["suspended", "Bool", 0], ["delete_after_days", "Uint32", 1], ["clear", { list: "Text" }, 1],
  ], {
    tenant: { required: true }, suspended: { clearable: true }, delete_after_days: { json: "" }, clear: { json: "" },
  });

export interface ClientFrame_PutUser {
  name: string; id: string; profile: Profile; locked: boolean; changes: ClientFrame_PutUser_Changes; confined: boolean;
  directory: string; data: string; locked_until: bigint; rights: string; moderator: boolean; avatar_from_user: boolean;
  adopt: boolean;
}
export const ClientFrame_PutUser: Struct<ClientFrame_PutUser> =
  struct(2, 7, 0, () => [
    ["name", "Text", 0], ["id", "Text", 1], ["profile", Profile, 2], ["locked", "Bool", 0],
    ["changes", ClientFrame_PutUser_Changes, 3], ["confined", "Bool", 1], ["directory", "Text", 4], ["data", "Text", 5],
    ["locked_until", "BigInt64", 1], ["rights", "Text", 6], ["moderator", "Bool", 2], ["avatar_from_user", "Bool", 3],
    ["adopt", "Bool", 4],
  ], {
    name: { form: "name", optional: true }, id: { optional: true }, profile: { flat: true },
    confined: { optional: true }, directory: { optional: true }, data: { optional: true, form: "json" },
    locked_until: { optional: true, form: "end_of_mute" }, rights: { optional: true }, moderator: { optional: true },
    avatar_from_user: { optional: true }, adopt: { optional: true },
  });

export interface ClientFrame_PutUser_Changes {
  display_name: boolean; avatar: boolean; locked: boolean; confined: boolean; directory: boolean; rights: boolean;
  moderator: boolean; avatar_from_user: boolean;
}
export const ClientFrame_PutUser_Changes: Struct<ClientFrame_PutUser_Changes> =
  struct(1, 0, 0, () => [
    ["display_name", "Bool", 0], ["avatar", "Bool", 1], ["locked", "Bool", 2], ["confined", "Bool", 3],
    ["directory", "Bool", 4], ["rights", "Bool", 5], ["moderator", "Bool", 6], ["avatar_from_user", "Bool", 7],
  ], {
    confined: { optional: true }, directory: { optional: true }, rights: { optional: true },
    moderator: { optional: true }, avatar_from_user: { optional: true },
  });

export interface ClientFrame_PutWords {
  action: WordAction; type: string; lines: string;
}
export const ClientFrame_PutWords: Struct<ClientFrame_PutWords> =
  struct(1, 2, 0, () => [
    ["action", WordAction, 0], ["type", "Text", 0], ["lines", "Text", 1],
  ], {
    action: { required: true }, type: { optional: true },
  });

export interface ClientFrame_QueryRooms {
  tags: string[]; type: string; name: string; page: Uint8Array; limit: number;
}
export const ClientFrame_QueryRooms: Struct<ClientFrame_QueryRooms> =
  struct(1, 4, 0, () => [
    ["tags", { list: "Text" }, 0], ["type", "Text", 1], ["name", "Text", 2], ["page", "Data", 3],
    ["limit", "Uint32", 0],
  ], {
    tags: { optional: true }, type: { optional: true }, name: { optional: true, json: "member", form: "name" },
    page: { optional: true },
  });

export interface ClientFrame_ReactionsRequest {
  conversation: Id; seq: bigint; after: Id; limit: number; votes: boolean;
}
export const ClientFrame_ReactionsRequest: Struct<ClientFrame_ReactionsRequest> =
  struct(2, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["after", Id, 1], ["limit", "Uint32", 2], ["votes", "Bool", 96],
  ], {
    seq: { required: true }, after: { json: "page", optional: true, form: "page" }, votes: { optional: true },
  });

export interface ClientFrame_Read {
  conversation: Id; seq: bigint; compact: boolean;
}
export const ClientFrame_Read: Struct<ClientFrame_Read> =
  struct(2, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["compact", "Bool", 64],
  ], {
    seq: { required: true }, compact: { optional: true },
  });

export interface ClientFrame_ReadersRequest {
  conversation: Id; seq: bigint; after: Id; limit: number;
}
export const ClientFrame_ReadersRequest: Struct<ClientFrame_ReadersRequest> =
  struct(2, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["after", Id, 1], ["limit", "Uint32", 2],
  ], {
    seq: { required: true }, after: { json: "page", optional: true, form: "page" },
  });

export interface ClientFrame_Register {
  name: string; password: string;
}
export const ClientFrame_Register: Struct<ClientFrame_Register> =
  struct(0, 2, 0, () => [
    ["name", "Text", 0], ["password", "Text", 1],
  ], {
    name: { required: true }, password: { required: true },
  });

export interface ClientFrame_Remind {
  conversation: Id; seq: bigint; seconds: number;
}
export const ClientFrame_Remind: Struct<ClientFrame_Remind> =
  struct(2, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["seconds", "Uint32", 2],
  ], {
    seq: { required: true }, seconds: { required: true },
  });

export interface ClientFrame_Report {
  conversation: Id; seqs: bigint[]; user: string; reason: Reason; text: string; secrets: ClientFrame_Report_Secret[];
}
export const ClientFrame_Report: Struct<ClientFrame_Report> =
  struct(1, 5, 0, () => [
    ["conversation", Id, 0], ["seqs", { list: "BigUint64" }, 1], ["user", "Text", 2], ["reason", Reason, 0],
    ["text", "Text", 3], ["secrets", { list: ClientFrame_Report_Secret }, 4],
  ], {
    conversation: { optional: true }, user: { form: "name" }, reason: { required: true }, secrets: { optional: true },
  });

export interface ClientFrame_Report_Secret {
  seq: bigint; secret: Uint8Array;
}
export const ClientFrame_Report_Secret: Struct<ClientFrame_Report_Secret> =
  struct(1, 1, 0, () => [
    ["seq", "BigUint64", 0], ["secret", "Data", 0],
  ], {
    seq: { required: true }, secret: { required: true, form: "base64" },
  });

export interface ClientFrame_Revise {
  conversation: Id; counter: bigint; previous: bigint; what: Revision; unseen_from: bigint;
}
export const ClientFrame_Revise: Struct<ClientFrame_Revise> =
  struct(3, 2, 0, () => [
    ["conversation", Id, 0], ["counter", "BigUint64", 0], ["previous", "BigUint64", 1], ["what", Revision, 1],
    ["unseen_from", "BigUint64", 2],
  ], {
    $: { shape: "Change" }, counter: { form: "own_counter" }, previous: { form: "decimal" }, what: { json: "" },
    unseen_from: { optional: true },
  });

export interface ClientFrame_Revoke {
  devices: bigint[]; others: boolean;
}
export const ClientFrame_Revoke: Struct<ClientFrame_Revoke> =
  struct(1, 1, 0, () => [
    ["devices", { list: "BigUint64" }, 0], ["others", "Bool", 0],
  ], {
    $: { shape: "WhichDevices" }, devices: { json: "" }, others: { json: "" },
  });

export interface ClientFrame_RoomLogRequest {
  room: Id; before: bigint; limit: number;
}
export const ClientFrame_RoomLogRequest: Struct<ClientFrame_RoomLogRequest> =
  struct(2, 1, 0, () => [
    ["room", Id, 0], ["before", "BigUint64", 0], ["limit", "Uint32", 2],
  ], {
    $: { shape: "PageBefore" },
  });

export interface ClientFrame_RoomTypeName {
  type: string;
}
export const ClientFrame_RoomTypeName: Struct<ClientFrame_RoomTypeName> =
  struct(0, 1, 0, () => [
    ["type", "Text", 0],
  ], {
    type: { required: true },
  });

export interface ClientFrame_Schedule {
  conversation: Id; user: string; counter: bigint; at: bigint; content: Content;
}
export const ClientFrame_Schedule: Struct<ClientFrame_Schedule> =
  struct(2, 3, 0, () => [
    ["conversation", Id, 0], ["user", "Text", 1], ["counter", "BigUint64", 0], ["at", "BigInt64", 1],
    ["content", Content, 2],
  ], {
    $: { shape: "Addressee" }, conversation: { json: "" }, user: { json: "" }, counter: { form: "own_counter" },
    at: { required: true }, content: { flat: true },
  });

export interface ClientFrame_ScheduleTenantDeletion {
  tenant: string; after_days: number;
}
export const ClientFrame_ScheduleTenantDeletion: Struct<ClientFrame_ScheduleTenantDeletion> =
  struct(1, 1, 0, () => [
    ["tenant", "Text", 0], ["after_days", "Uint32", 0],
  ], {
    tenant: { required: true }, after_days: { required: true, form: "positive" },
  });

export interface ClientFrame_ScheduledRequest {
  conversation: Id; page: Uint8Array;
}
export const ClientFrame_ScheduledRequest: Struct<ClientFrame_ScheduledRequest> =
  struct(0, 2, 0, () => [
    ["conversation", Id, 0], ["page", "Data", 1],
  ], {
    conversation: { optional: true }, page: { optional: true },
  });

export interface ClientFrame_SearchAll {
  text: string; prefix: boolean; sender: string; files: FileFilter; page: Uint8Array; limit: number; with: string[];
}
export const ClientFrame_SearchAll: Struct<ClientFrame_SearchAll> =
  struct(1, 4, 0, () => [
    ["text", "Text", 0], ["prefix", "Bool", 0], ["sender", "Text", 1], ["files", FileFilter, 1], ["page", "Data", 2],
    ["limit", "Uint32", 1], ["with", { list: "Text" }, 3],
  ], {
    text: { optional: true }, prefix: { optional: true }, sender: { optional: true, form: "name" },
    files: { optional: true }, page: { optional: true }, with: { optional: true },
  });

export interface ClientFrame_SearchRequest {
  conversation: Id; text: string; before: bigint; limit: number; with: string[]; prefix: boolean; sender: string;
  files: FileFilter;
}
export const ClientFrame_SearchRequest: Struct<ClientFrame_SearchRequest> =
  struct(2, 4, 0, () => [
    ["conversation", Id, 0], ["text", "Text", 1], ["before", "BigUint64", 0], ["limit", "Uint32", 2],
    ["with", { list: "Text" }, 2], ["prefix", "Bool", 96], ["sender", "Text", 3], ["files", FileFilter, 7],
  ], {
    $: { shape: "PageBefore" }, text: { required: true }, with: { optional: true }, prefix: { optional: true },
    sender: { optional: true, form: "name" }, files: { optional: true },
  });

export interface ClientFrame_Send {
  to: ClientFrame_Send_to; counter: bigint; previous: bigint; content: Content; unseen_from: bigint;
}
export const ClientFrame_Send: Struct<ClientFrame_Send> =
  struct(4, 2, 0, () => [
    ["to", { group: ClientFrame_Send_to }, 0], ["counter", "BigUint64", 1], ["previous", "BigUint64", 2],
    ["content", Content, 1], ["unseen_from", "BigUint64", 3],
  ], {
    $: { shape: "Addressee" }, to: { json: "" }, counter: { form: "own_counter" }, previous: { form: "decimal" },
    content: { flat: true }, unseen_from: { optional: true },
  });

export interface ClientFrame_SendSignal {
  conversation: Id; kind: string; data: string;
}
export const ClientFrame_SendSignal: Struct<ClientFrame_SendSignal> =
  struct(0, 3, 0, () => [
    ["conversation", Id, 0], ["kind", "Text", 1], ["data", "Text", 2],
  ], {
    kind: { required: true }, data: { optional: true, form: "json" },
  });

export interface ClientFrame_Send_to {
  conversation?: Id; user?: string;
}
export const ClientFrame_Send_to: Struct<ClientFrame_Send_to> =
  struct(4, 2, 0, () => [
    ["conversation", Id, 0, 0], ["user", "Text", 0, 1],
  ]);

export interface ClientFrame_SetDisappearing {
  to: ClientFrame_SetDisappearing_to; seconds: number;
}
export const ClientFrame_SetDisappearing: Struct<ClientFrame_SetDisappearing> =
  struct(1, 1, 0, () => [
    ["to", { group: ClientFrame_SetDisappearing_to }, 0], ["seconds", "Uint32", 1],
  ], {
    $: { shape: "Addressee" }, to: { json: "" }, seconds: { required: true },
  });

export interface ClientFrame_SetDisappearing_to {
  conversation?: Id; user?: string;
}
export const ClientFrame_SetDisappearing_to: Struct<ClientFrame_SetDisappearing_to> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0, 0], ["user", "Text", 0, 1],
  ]);

export interface ClientFrame_SetKeys {
  identity: Uint8Array; replace: boolean; key: Uint8Array; package: Uint8Array;
}
export const ClientFrame_SetKeys: Struct<ClientFrame_SetKeys> =
  struct(1, 3, 0, () => [
    ["identity", "Data", 0], ["replace", "Bool", 0], ["key", "Data", 1], ["package", "Data", 2],
  ], {
    identity: { required: true, form: "base64" }, key: { required: true, form: "base64" },
    package: { required: true, form: "base64" },
  });

export interface ClientFrame_SetPresence {
  active?: null; away?: null; visibility?: Visibility;
}
export const ClientFrame_SetPresence: Struct<ClientFrame_SetPresence> =
  struct(1, 0, 0, () => [
    ["active", "Void", 0, 0], ["away", "Void", 0, 1], ["visibility", Visibility, 1, 2],
  ], {
    $: { words: "state" },
  });

export interface ClientFrame_SetPrivacy {
  write?: Audience; add?: Audience; mention?: Audience; receipts?: boolean; listed?: boolean;
}
export const ClientFrame_SetPrivacy: Struct<ClientFrame_SetPrivacy> =
  struct(1, 0, 1, () => [
    ["write", Audience, 0, 0], ["add", Audience, 0, 1], ["mention", Audience, 0, 2], ["receipts", "Bool", 0, 3],
    ["listed", "Bool", 0, 4],
  ]);

export interface ClientFrame_SetProfile {
  display_name: string; avatar: string;
}
export const ClientFrame_SetProfile: Struct<ClientFrame_SetProfile> =
  struct(0, 2, 0, () => [
    ["display_name", "Text", 0], ["avatar", "Text", 1],
  ], {
    display_name: { clearable: true }, avatar: { clearable: true },
  });

export interface ClientFrame_SetPush {
  app: string; token: string; fid: string; subscription: ClientFrame_SetPush_Subscription; voip: boolean;
  hide_text: boolean; data_only: boolean; words: ClientFrame_SetPush_Words; thread_mentions: boolean; clear: string[];
}
export const ClientFrame_SetPush: Struct<ClientFrame_SetPush> =
  struct(1, 6, 0, () => [
    ["app", "Text", 0], ["token", "Text", 1], ["fid", "Text", 2], ["subscription", ClientFrame_SetPush_Subscription, 3],
    ["voip", "Bool", 0], ["hide_text", "Bool", 1], ["data_only", "Bool", 2], ["words", ClientFrame_SetPush_Words, 4],
    ["thread_mentions", "Bool", 3], ["clear", { list: "Text" }, 5],
  ], {
    app: { optional: true }, token: { optional: true }, fid: { optional: true }, subscription: { optional: true },
    voip: { optional: true }, hide_text: { clearable: true }, data_only: { clearable: true },
    words: { clearable: true }, thread_mentions: { clearable: true }, clear: { json: "" },
  });

export interface ClientFrame_SetPush_Subscription {
  endpoint: string; keys: ClientFrame_SetPush_Subscription_Keys; expiration_time: number;
}
export const ClientFrame_SetPush_Subscription: Struct<ClientFrame_SetPush_Subscription> =
  struct(1, 2, 0, () => [
    ["endpoint", "Text", 0], ["keys", ClientFrame_SetPush_Subscription_Keys, 1], ["expiration_time", "Float64", 0],
  ], {
    endpoint: { required: true }, keys: { required: true }, expiration_time: { json: "expirationTime", optional: true },
  });

export interface ClientFrame_SetPush_Subscription_Keys {
  p256dh: string; auth: string;
}
export const ClientFrame_SetPush_Subscription_Keys: Struct<ClientFrame_SetPush_Subscription_Keys> =
  struct(0, 2, 0, () => [
    ["p256dh", "Text", 0], ["auth", "Text", 1],
  ], {
    p256dh: { required: true }, auth: { required: true },
  });

export interface ClientFrame_SetPush_Words {
  message: string; deleted: string; call: string;
}
export const ClientFrame_SetPush_Words: Struct<ClientFrame_SetPush_Words> =
  struct(0, 3, 0, () => [
    ["message", "Text", 0], ["deleted", "Text", 1], ["call", "Text", 2],
  ], {
    message: { optional: true }, deleted: { optional: true }, call: { optional: true },
  });

export interface ClientFrame_SetRoster {
  room: Id; title: string; members: ClientFrame_SetRoster_Entry[]; type: string; access: Access; tags: string[];
  data: string; directory: string; add_only: boolean; clear: string[];
}
export const ClientFrame_SetRoster: Struct<ClientFrame_SetRoster> =
  struct(1, 8, 0, () => [
    ["room", Id, 0], ["title", "Text", 1], ["members", { list: ClientFrame_SetRoster_Entry }, 2], ["type", "Text", 3],
    ["access", Access, 0], ["tags", { list: "Text" }, 4], ["data", "Text", 5], ["directory", "Text", 6],
    ["add_only", "Bool", 16], ["clear", { list: "Text" }, 7],
  ], {
    title: { clearable: true }, members: { required: true }, type: { clearable: true }, access: { clearable: true },
    tags: { clearable: true }, data: { clearable: true, form: "json" }, directory: { clearable: true },
    add_only: { optional: true }, clear: { json: "" },
  });

export interface ClientFrame_SetRoster_Entry {
  user: string; role: Role; app_role: string; clear: string[];
}
export const ClientFrame_SetRoster_Entry: Struct<ClientFrame_SetRoster_Entry> =
  struct(1, 3, 0, () => [
    ["user", "Text", 0], ["role", Role, 0], ["app_role", "Text", 1], ["clear", { list: "Text" }, 2],
  ], {
    user: { required: true, form: "name" }, role: { clearable: true }, app_role: { clearable: true },
    clear: { json: "" },
  });

export interface ClientFrame_Settle {
  feed: bigint; cursor: Uint8Array; keep: number;
}
export const ClientFrame_Settle: Struct<ClientFrame_Settle> =
  struct(2, 1, 0, () => [
    ["feed", "BigUint64", 0], ["cursor", "Data", 0], ["keep", "Uint32", 2],
  ], {
    feed: { required: true }, cursor: { required: true },
  });

export interface ClientFrame_TenantRequest {
  tenant: string;
}
export const ClientFrame_TenantRequest: Struct<ClientFrame_TenantRequest> =
  struct(0, 1, 0, () => [
    ["tenant", "Text", 0],
  ], {
    tenant: { required: true },
  });

export interface ClientFrame_ThreadsRequest {
  conversation: Id; before: bigint; limit: number; unread: boolean;
}
export const ClientFrame_ThreadsRequest: Struct<ClientFrame_ThreadsRequest> =
  struct(2, 1, 0, () => [
    ["conversation", Id, 0], ["before", "BigUint64", 0], ["limit", "Uint32", 2], ["unread", "Bool", 96],
  ], {
    $: { shape: "PageBefore" }, unread: { optional: true },
  });

export interface ClientFrame_Ticket {
  name: string; device: bigint; file: Cursor; until: bigint; proof: Uint8Array;
}
export const ClientFrame_Ticket: Struct<ClientFrame_Ticket> =
  struct(2, 3, 0, () => [
    ["name", "Text", 0], ["device", "BigUint64", 0], ["file", Cursor, 1], ["until", "BigInt64", 1],
    ["proof", "Data", 2],
  ]);

export interface ClientFrame_UnreadThreads {
  page: Uint8Array;
}
export const ClientFrame_UnreadThreads: Struct<ClientFrame_UnreadThreads> =
  struct(0, 1, 0, () => [
    ["page", "Data", 0],
  ], {
    page: { optional: true },
  });

export interface ClientFrame_Unschedule {
  conversation: Id; id: bigint;
}
export const ClientFrame_Unschedule: Struct<ClientFrame_Unschedule> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["id", "BigUint64", 0],
  ], {
    id: { required: true, json: "scheduled", form: "short_id" },
  });

export interface ClientFrame_UsageRequest {
  tenant: string; month: string;
}
export const ClientFrame_UsageRequest: Struct<ClientFrame_UsageRequest> =
  struct(0, 2, 0, () => [
    ["tenant", "Text", 0], ["month", "Text", 1],
  ], {
    tenant: { required: true }, month: { optional: true },
  });

export interface ClientFrame_VaultRequest {
  slot: ClientFrame_VaultRequest_Slot; version: bigint; encrypted: Uint8Array;
}
export const ClientFrame_VaultRequest: Struct<ClientFrame_VaultRequest> =
  struct(2, 1, 0, () => [
    ["slot", ClientFrame_VaultRequest_Slot, 0], ["version", "BigUint64", 1], ["encrypted", "Data", 0],
  ], {
    slot: { required: true }, encrypted: { optional: true, form: "base64" },
  });

export type ClientFrame_VaultRequest_Slot =
  typeof ClientFrame_VaultRequest_Slot.names[number] | "unknown";
export const ClientFrame_VaultRequest_Slot = { names: [
  "marks", "passkeys",
] } as const;

export interface ClientFrame_Vote {
  conversation: Id; seq: bigint; options: bigint[];
}
export const ClientFrame_Vote: Struct<ClientFrame_Vote> =
  struct(1, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["options", { list: "BigUint64" }, 1],
  ], {
    seq: { required: true }, options: { required: true },
  });

export interface ClientFrame_WatchRequest {
  conversation: Id;
}
export const ClientFrame_WatchRequest: Struct<ClientFrame_WatchRequest> =
  struct(0, 1, 0, () => [
    ["conversation", Id, 0],
  ]);

export interface ClientFrame_WordsRequest {
  action: WordAction; type: string;
}
export const ClientFrame_WordsRequest: Struct<ClientFrame_WordsRequest> =
  struct(1, 1, 0, () => [
    ["action", WordAction, 0], ["type", "Text", 0],
  ], {
    action: { required: true }, type: { optional: true },
  });

export interface Content {
  text?: string; custom?: Content_Custom; file?: Content_File; location?: Content_Location; composed?: Content_Composed;
  interrupted: boolean; sealed?: Content_Sealed;
}
export const Content: Struct<Content> =
  struct(1, 1, 0, () => [
    ["text", "Text", 0, 0], ["custom", Content_Custom, 0, 1], ["file", Content_File, 0, 2],
    ["location", Content_Location, 0, 3], ["composed", Content_Composed, 0, 4], ["interrupted", "Bool", 16],
    ["sealed", Content_Sealed, 0, 5],
  ], {
    $: { shape: "Content" }, interrupted: { json: "" },
  });

export interface Content_Composed {
  content: Content; reply_to: bigint; mentions: string[]; forwarded: string; data: string; attachments: Content_File[];
  fallback: number; thread: bigint; mention_all: boolean; expires: bigint; alert: Alert;
  mention_spans: Content_MentionSpan[]; summary: string; push: Content_PushText; poll: Content_Poll;
  also_in_room: boolean;
}
export const Content_Composed: Struct<Content_Composed> =
  struct(4, 9, 0, () => [
    ["content", Content, 0], ["reply_to", "BigUint64", 0], ["mentions", { list: "Text" }, 1], ["forwarded", "Text", 2],
    ["data", "Text", 3], ["attachments", { list: Content_File }, 4], ["fallback", "Uint32", 2],
    ["thread", "BigUint64", 2], ["mention_all", "Bool", 96], ["expires", "BigInt64", 3], ["alert", Alert, 7],
    ["mention_spans", { list: Content_MentionSpan }, 5], ["summary", "Text", 6], ["push", Content_PushText, 7],
    ["poll", Content_Poll, 8], ["also_in_room", "Bool", 97],
  ]);

export interface Content_Custom {
  kind: string; body: Uint8Array;
}
export const Content_Custom: Struct<Content_Custom> =
  struct(0, 2, 0, () => [
    ["kind", "Text", 0], ["body", "Data", 1],
  ]);

export interface Content_File {
  name: string; type: string; size: bigint; hash: Uint8Array; width: number; height: number; preview: Uint8Array;
  key: Uint8Array; thumbnail: Content_Thumbnail; duration_ms: number; waveform: Uint8Array;
}
export const Content_File: Struct<Content_File> =
  struct(3, 7, 0, () => [
    ["name", "Text", 0], ["type", "Text", 1], ["size", "BigUint64", 0], ["hash", "Data", 2], ["width", "Uint32", 2],
    ["height", "Uint32", 3], ["preview", "Data", 3], ["key", "Data", 4], ["thumbnail", Content_Thumbnail, 5],
    ["duration_ms", "Uint32", 4], ["waveform", "Data", 6],
  ], {
    $: { shape: "PictureSize" }, name: { required: true }, size: { required: true }, hash: { json: "sha256" },
    width: { json: "" }, height: { json: "" }, preview: { optional: true }, key: { optional: true },
    thumbnail: { optional: true }, duration_ms: { optional: true }, waveform: { optional: true },
  });

export interface Content_Location {
  latitude: number; longitude: number; label: string;
}
export const Content_Location: Struct<Content_Location> =
  struct(2, 1, 0, () => [
    ["latitude", "Float64", 0], ["longitude", "Float64", 1], ["label", "Text", 0],
  ], {
    latitude: { required: true }, longitude: { required: true },
  });

export interface Content_MentionSpan {
  user: string; offset: number; length: number;
}
export const Content_MentionSpan: Struct<Content_MentionSpan> =
  struct(1, 1, 0, () => [
    ["user", "Text", 0], ["offset", "Uint32", 0], ["length", "Uint32", 1],
  ], {
    user: { required: true, form: "name" }, offset: { required: true }, length: { required: true },
  });

export interface Content_Poll {
  options: string[]; votes: number; ends: bigint;
}
export const Content_Poll: Struct<Content_Poll> =
  struct(2, 1, 0, () => [
    ["options", { list: "Text" }, 0], ["votes", "Uint32", 0], ["ends", "BigInt64", 1],
  ], {
    options: { required: true }, votes: { optional: true }, ends: { optional: true },
  });

export interface Content_PushText {
  title: string; text: string; sound: string;
}
export const Content_PushText: Struct<Content_PushText> =
  struct(0, 3, 0, () => [
    ["title", "Text", 0], ["text", "Text", 1], ["sound", "Text", 2],
  ], {
    title: { optional: true }, text: { optional: true }, sound: { optional: true },
  });

export interface Content_Sealed {
  epoch: bigint; body: Uint8Array; files: Content_Sealed_Attached[];
}
export const Content_Sealed: Struct<Content_Sealed> =
  struct(1, 2, 0, () => [
    ["epoch", "BigUint64", 0], ["body", "Data", 0], ["files", { list: Content_Sealed_Attached }, 1],
  ], {
    epoch: { required: true }, body: { required: true, form: "base64" }, files: { optional: true },
  });

export interface Content_Sealed_Attached {
  hash: Uint8Array; size: bigint;
}
export const Content_Sealed_Attached: Struct<Content_Sealed_Attached> =
  struct(1, 1, 0, () => [
    ["hash", "Data", 0], ["size", "BigUint64", 0],
  ], {
    $: { shape: "FileAddress" }, hash: { json: "sha256" }, size: { required: true },
  });

export interface Content_Thumbnail {
  type: string; size: bigint; hash: Uint8Array; key: Uint8Array;
}
export const Content_Thumbnail: Struct<Content_Thumbnail> =
  struct(1, 3, 0, () => [
    ["type", "Text", 0], ["size", "BigUint64", 0], ["hash", "Data", 1], ["key", "Data", 2],
  ], {
    $: { shape: "FileAddress" }, size: { required: true }, hash: { json: "sha256" }, key: { optional: true },
  });

export interface ConversationHead {
  time: bigint; title: string; announcement: string; access: Access; live: boolean; shared_from: bigint;
  keep: Retention; tags: string[]; data: string; directory: string; members_mention_all: boolean; disappearing: number;
  quiet: boolean; slow: number; newcomers: number; inviters: ConversationHead_Inviters; sealable: boolean;
  orphaned: boolean; type: string; picture: Uint8Array;
}
export const ConversationHead: Struct<ConversationHead> =
  struct(5, 8, 0, () => [
    ["time", "BigInt64", 0], ["title", "Text", 0], ["announcement", "Text", 1], ["access", Access, 4],
    ["live", "Bool", 80], ["shared_from", "BigUint64", 2], ["keep", Retention, 2], ["tags", { list: "Text" }, 3],
    ["data", "Text", 4], ["directory", "Text", 5], ["members_mention_all", "Bool", 81], ["disappearing", "Uint32", 3],
    ["quiet", "Bool", 82], ["slow", "Uint32", 6], ["newcomers", "Uint32", 7],
    ["inviters", ConversationHead_Inviters, 16], ["sealable", "Bool", 83], ["orphaned", "Bool", 84],
    ["type", "Text", 6], ["picture", "Data", 7],
  ], {
    time: { required: true }, title: { optional: true }, announcement: { optional: true }, access: { optional: true },
    live: { optional: true }, shared_from: { optional: true }, keep: { optional: true }, tags: { optional: true },
    data: { optional: true, form: "json" }, directory: { optional: true }, members_mention_all: { optional: true },
    disappearing: { optional: true }, quiet: { optional: true }, slow: { optional: true },
    newcomers: { optional: true }, inviters: { optional: true }, sealable: { optional: true },
    orphaned: { optional: true }, type: { optional: true }, picture: { optional: true, form: "base64" },
  });

export type ConversationHead_Inviters =
  typeof ConversationHead_Inviters.names[number] | "unknown";
export const ConversationHead_Inviters = { names: [
  "usual", "member", "admin", "owner",
] } as const;

export interface Cursor {
  conversation: Id; seq: bigint;
}
export const Cursor: Struct<Cursor> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0],
  ], {
    seq: { required: true },
  });

export type DeliveryState =
  typeof DeliveryState.names[number] | "unknown";
export const DeliveryState = { names: [
  "no", "yes", "pending", "unknown",
] } as const;

export type DeviceKind =
  typeof DeviceKind.names[number] | "unknown";
export const DeviceKind = { names: [
  "other", "mobile", "desktop", "web", "bot",
] } as const;

export interface Error {
  code: ErrorCode; text: string; retryable: boolean; retry_after_ms: number; elsewhere: string[]; stopped: boolean;
  still_logged_in: boolean;
}
export const Error: Struct<Error> =
  struct(1, 2, 0, () => [
    ["code", ErrorCode, 0], ["text", "Text", 0], ["retryable", "Bool", 16], ["retry_after_ms", "Uint32", 1],
    ["elsewhere", { list: "Text" }, 1], ["stopped", "Bool", 17], ["still_logged_in", "Bool", 18],
  ], {
    $: { shape: "RetryAdvice" }, code: { form: "error_code" }, retry_after_ms: { json: "" }, elsewhere: { json: "" },
    stopped: { optional: true }, still_logged_in: { optional: true },
  });

export type ErrorCode =
  typeof ErrorCode.names[number] | "unknown";
export const ErrorCode = { names: [
  "none", "malformed", "unsupported", "too_large", "hello_first", "login_first", "version", "wrong_credentials",
  "name_taken", "bad_name", "bad_password", "bad_text", "unknown_user", "unknown_conversation", "not_member",
  "forbidden", "conflict", "client_id_too_old", "out_of_order", "no_credit", "overloaded", "retry", "storage_full",
  "storage_failed", "bad_ack", "too_many_devices", "too_many_members", "too_many_conversations", "replaced", "idle",
  "unresponsive", "stopping", "internal", "unknown_message", "too_late", "unchanged", "too_many", "muted", "banned",
  "dissolved", "bad_file", "unknown_file", "quota_exceeded", "file_damaged", "blocked", "not_contact", "no_request",
  "too_many_contacts", "too_many_requests", "too_many_pins", "token_expired", "revoked", "kind_online", "displaced",
  "too_many_attempts", "too_fast", "too_many_connections", "locked", "kicked", "refused", "stale_keys", "sealed_only",
  "no_keys", "not_found",
] } as const;

export interface Event {
  kind: Event_Kind; members: string[]; text: string; until: bigint; role: Role; access: Access; keep: Retention;
  seconds: number; target: bigint; unlisted: boolean; annotation: string; tally: Tally;
}
export const Event: Struct<Event> =
  struct(4, 5, 0, () => [
    ["kind", Event_Kind, 0], ["members", { list: "Text" }, 0], ["text", "Text", 1], ["until", "BigInt64", 1],
    ["role", Role, 1], ["access", Access, 2], ["keep", Retention, 2], ["seconds", "Uint32", 4],
    ["target", "BigUint64", 3], ["unlisted", "Bool", 48], ["annotation", "Text", 3], ["tally", Tally, 4],
  ], {
    $: { shape: "EventValues" }, kind: { json: "event_kind" }, text: { optional: true }, until: { optional: true },
    role: { json: "" }, access: { json: "" }, keep: { json: "" }, seconds: { optional: true },
    target: { optional: true }, unlisted: { json: "" }, annotation: { optional: true }, tally: { optional: true },
  });

export type Event_Kind =
  typeof Event_Kind.names[number] | "unknown";
export const Event_Kind = { names: [
  "created", "added", "joined", "left", "removed", "banned", "unbanned", "asked", "refused", "appointed", "muted",
  "quieted", "unquieted", "renamed", "announced", "access_changed", "dissolved", "keep_changed", "offered",
  "inviters_changed", "slow_changed", "newcomers_changed", "invited", "recalled", "link_made", "link_revoked",
  "history_shared", "past_shared", "history_closed", "managed", "data_changed", "tags_changed", "directory_changed",
  "sealed", "sealable_changed", "pinned", "unpinned", "mention_all_changed", "disappearing_changed", "members_changed",
  "type_changed", "picture_changed",
] } as const;

export type FileFilter =
  typeof FileFilter.names[number] | "unknown";
export const FileFilter = { names: [
  "none", "any", "pictures", "others",
] } as const;

export type HistoryAccess =
  typeof HistoryAccess.names[number] | "unknown";
export const HistoryAccess = { names: [
  "joined", "shared", "all",
] } as const;

export interface Id {
  high: bigint; low: bigint;
}
export const Id: Struct<Id> =
  struct(2, 0, 0, () => [
    ["high", "BigUint64", 0], ["low", "BigUint64", 1],
  ]);

export interface MemberState {
  user: string; role: Role; stays: MemberState_Stay[]; unread_from: bigint; hidden: bigint[]; muted_until: bigint;
  data: string; disappearing: number; unlisted: boolean; removed: boolean; senior: boolean; newcomer_since: bigint;
  app_role: string; outsider: boolean;
}
export const MemberState: Struct<MemberState> =
  struct(4, 5, 0, () => [
    ["user", "Text", 0], ["role", Role, 0], ["stays", { list: MemberState_Stay }, 1], ["unread_from", "BigUint64", 1],
    ["hidden", { list: "BigUint64" }, 2], ["muted_until", "BigInt64", 2], ["data", "Text", 3],
    ["disappearing", "Uint32", 1], ["unlisted", "Bool", 16], ["removed", "Bool", 17], ["senior", "Bool", 18],
    ["newcomer_since", "BigInt64", 3], ["app_role", "Text", 4], ["outsider", "Bool", 19],
  ], {
    user: { required: true, form: "name" }, role: { optional: true }, stays: { optional: true },
    unread_from: { optional: true }, hidden: { optional: true }, muted_until: { optional: true, form: "end_of_mute" },
    data: { optional: true, form: "json" }, disappearing: { optional: true }, unlisted: { optional: true },
    removed: { optional: true }, senior: { optional: true }, newcomer_since: { optional: true },
    app_role: { optional: true }, outsider: { optional: true },
  });

export interface MemberState_Stay {
  first: bigint; last: bigint;
}
export const MemberState_Stay: Struct<MemberState_Stay> =
  struct(2, 0, 0, () => [
    ["first", "BigUint64", 0], ["last", "BigUint64", 1],
  ], {
    first: { required: true }, last: { optional: true },
  });

export interface Message {
  conversation: Id; seq: bigint; ordinal: bigint; time: bigint; sender: Id; sender_name: string; device: bigint;
  counter: bigint; content?: Content; event?: Event; revision?: Revision; revised?: Revised; tombstone?: Tombstone;
  aside: number; apart: boolean; keeps_unread: boolean;
}
export const Message: Struct<Message> =
  struct(6, 4, 20, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["ordinal", "BigUint64", 1], ["time", "BigInt64", 2],
    ["sender", Id, 1], ["sender_name", "Text", 2], ["device", "BigUint64", 3], ["counter", "BigUint64", 4],
    ["content", Content, 3, 0], ["event", Event, 3, 1], ["revision", Revision, 3, 2], ["revised", Revised, 3, 3],
    ["tombstone", Tombstone, 3, 4], ["aside", "Uint32", 11], ["apart", "Bool", 336], ["keeps_unread", "Bool", 337],
  ], {
    $: { shape: "MessageBody" }, sender: { json: "sender_id" }, sender_name: { json: "sender" }, device: { json: "" },
    counter: { json: "" }, aside: { optional: true }, apart: { optional: true }, keeps_unread: { optional: true },
  });

export type Notify =
  typeof Notify.names[number] | "unknown";
export const Notify = { names: [
  "all", "mentions", "none",
] } as const;

export interface Profile {
  display_name: string; avatar: string;
}
export const Profile: Struct<Profile> =
  struct(0, 2, 0, () => [
    ["display_name", "Text", 0], ["avatar", "Text", 1],
  ]);

export type PushProvider =
  typeof PushProvider.names[number] | "unknown";
export const PushProvider = { names: [
  "apns", "fcm", "web",
] } as const;

export interface QuietHours {
  from: string; to: string; zone: string;
}
export const QuietHours: Struct<QuietHours> =
  struct(0, 3, 0, () => [
    ["from", "Text", 0], ["to", "Text", 1], ["zone", "Text", 2],
  ], {
    from: { optional: true }, to: { optional: true }, zone: { optional: true },
  });

export interface Reaction {
  what: string; count: number; record: bigint; own: boolean;
}
export const Reaction: Struct<Reaction> =
  struct(2, 1, 0, () => [
    ["what", "Text", 0], ["count", "Uint32", 0], ["record", "BigUint64", 1], ["own", "Bool", 32],
  ]);

export type Reason =
  typeof Reason.names[number] | "unknown";
export const Reason = { names: [
  "spam", "abuse", "threat", "sexual", "minor", "illegal", "other",
] } as const;

export type Registration =
  typeof Registration.names[number] | "unknown";
export const Registration = { names: [
  "local", "closed", "open",
] } as const;

export interface Retention {
  seconds: bigint; messages: bigint;
}
export const Retention: Struct<Retention> =
  struct(2, 0, 0, () => [
    ["seconds", "BigUint64", 0], ["messages", "BigUint64", 1],
  ]);

export interface Revised {
  content: Content; edited: bigint; reactions: Reaction[]; replies: number; last_reply: bigint;
  annotations: Annotation[]; tally: Tally;
}
export const Revised: Struct<Revised> =
  struct(3, 4, 0, () => [
    ["content", Content, 0], ["edited", "BigUint64", 0], ["reactions", { list: Reaction }, 1], ["replies", "Uint32", 2],
    ["last_reply", "BigUint64", 2], ["annotations", { list: Annotation }, 2], ["tally", Tally, 3],
  ]);

export interface Revision {
  target: bigint; edit?: Content; recall?: null; react?: string; unreact?: string; count: number; message: bigint;
  thread: bigint; keeps_file: boolean; drops_attachments: boolean;
}
export const Revision: Struct<Revision> =
  struct(4, 1, 4, () => [
    ["target", "BigUint64", 0], ["edit", Content, 0, 0], ["recall", "Void", 0, 1], ["react", "Text", 0, 2],
    ["unreact", "Text", 0, 3], ["count", "Uint32", 3], ["message", "BigUint64", 2], ["thread", "BigUint64", 3],
    ["keeps_file", "Bool", 80], ["drops_attachments", "Bool", 81],
  ]);

export interface RightsProfile {
  profile: string; allow: string[]; deny: string[];
}
export const RightsProfile: Struct<RightsProfile> =
  struct(0, 3, 0, () => [
    ["profile", "Text", 0], ["allow", { list: "Text" }, 1], ["deny", { list: "Text" }, 2],
  ], {
    profile: { required: true },
  });

export type Role =
  typeof Role.names[number] | "unknown";
export const Role = { names: [
  "member", "admin", "owner",
] } as const;

export interface RoomType {
  type: string; roles: RoomType_TypedRole[]; hide_member_events: boolean; threads_apart: boolean;
  push_every_message: boolean; watcher_role: string; preset: string; without: string[];
}
export const RoomType: Struct<RoomType> =
  struct(1, 5, 0, () => [
    ["type", "Text", 0], ["roles", { list: RoomType_TypedRole }, 1], ["hide_member_events", "Bool", 0],
    ["threads_apart", "Bool", 1], ["push_every_message", "Bool", 2], ["watcher_role", "Text", 2], ["preset", "Text", 3],
    ["without", { list: "Text" }, 4],
  ], {
    type: { required: true }, threads_apart: { optional: true }, push_every_message: { optional: true },
    watcher_role: { optional: true }, preset: { optional: true }, without: { optional: true },
  });

export interface RoomType_TypedRole {
  name: string; can: string[]; rank: number;
}
export const RoomType_TypedRole: Struct<RoomType_TypedRole> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["can", { list: "Text" }, 1], ["rank", "Uint32", 0],
  ], {
    name: { required: true }, can: { required: true },
  });

export type ScheduledState =
  typeof ScheduledState.names[number] | "unknown";
export const ScheduledState = { names: [
  "waiting", "sent", "refused", "cancelled",
] } as const;

export interface ServerFrame {
  request_id: bigint; none?: null; message?: Message; sent?: ServerFrame_Sent; done?: null; error?: Error;
  welcome?: ServerFrame_Welcome; session?: ServerFrame_Session; conversations?: ServerFrame_ConversationsPage;
  history?: ServerFrame_HistoryPage; change?: ServerFrame_Change; members?: ServerFrame_MembersPage;
  conversation?: ServerFrame_Conversation; receipt?: ServerFrame_Receipt; closing?: Error; ping?: null; pong?: null;
  versions?: ServerFrame_VersionsPage; hidden?: ServerFrame_Hidden; typing?: ServerFrame_Typing;
  file_state?: ServerFrame_FileState; file_piece?: ServerFrame_FilePiece; contact?: ServerFrame_Contact;
  contacts?: ServerFrame_ContactsPage; presence?: ServerFrame_Presence; presences?: ServerFrame_Presences;
  presence_forgotten?: null; readers?: ServerFrame_ReadersPage; live?: Message; dropped?: ServerFrame_Dropped;
  devices?: ServerFrame_Devices; profile?: ServerFrame_UserProfile; online_times?: ServerFrame_OnlineTimes;
  found?: ServerFrame_Found; notices?: ServerFrame_NoticesPage; proof?: Uint8Array; accounts?: ServerFrame_AccountsPage;
  rooms?: ServerFrame_RoomsPage; privacy?: ServerFrame_Privacy; invitation?: ServerFrame_Invitation;
  invitations?: ServerFrame_InvitationsPage; links?: ServerFrame_Links; room_log?: ServerFrame_RoomLogPage;
  logged?: Message; device_added?: ServerFrame_Device; reports?: ServerFrame_Reports; grown?: number;
  piece?: ServerFrame_Piece; resolved?: ServerFrame_Resolved; room?: ServerFrame_RoomsPage_Room;
  user?: ServerFrame_User; token?: ServerFrame_Token; people?: ServerFrame_People; imported?: ServerFrame_Imported;
  exported?: ServerFrame_Exported; batches?: ServerFrame_Batches; keys?: ServerFrame_Keys; key_log?: ServerFrame_KeyLog;
  reactions?: ServerFrame_ReactionsPage; threads?: ServerFrame_ThreadsPage; thread?: ServerFrame_Thread;
  push?: ServerFrame_PushState; vault?: ServerFrame_Vault; tenant?: ServerFrame_Tenant;
  tenants?: ServerFrame_TenantsPage; rights?: ServerFrame_Rights; words?: ServerFrame_Words;
  cases?: ServerFrame_CasesPage; report_case?: ServerFrame_Case; can?: ServerFrame_Can; tally?: Tally;
  signal?: ServerFrame_Signal; scheduled?: ServerFrame_Scheduled; scheduled_page?: ServerFrame_ScheduledPage;
  found_all?: ServerFrame_FoundAll; unread_threads?: ServerFrame_UnreadThreadsPage;
  active_rooms?: ServerFrame_ActiveRooms; delivery?: ServerFrame_Delivery; user_export?: ServerFrame_UserExport;
  erasure?: ServerFrame_Erasure; usage?: ServerFrame_Usage; counts?: ServerFrame_Counts;
  deletion?: ServerFrame_Deletion; audit_records?: ServerFrame_AuditPage; watching?: ServerFrame_Watching;
  watched?: ServerFrame_Watched; watch_gap?: ServerFrame_WatchGap; watch_ended?: ServerFrame_WatchEnded;
  viewers?: ServerFrame_Viewers; member_changes?: ServerFrame_MemberChanges; live_cleared?: ServerFrame_LiveCleared;
  settings?: AppSettings;
}
export const ServerFrame: Struct<ServerFrame> =
  struct(2, 1, 4, () => [
    ["request_id", "BigUint64", 0], ["none", "Void", 0, 0], ["message", Message, 0, 1],
    ["sent", ServerFrame_Sent, 0, 2], ["done", "Void", 0, 3], ["error", Error, 0, 4],
    ["welcome", ServerFrame_Welcome, 0, 5], ["session", ServerFrame_Session, 0, 6],
    ["conversations", ServerFrame_ConversationsPage, 0, 7], ["history", ServerFrame_HistoryPage, 0, 8],
    ["change", ServerFrame_Change, 0, 9], ["members", ServerFrame_MembersPage, 0, 10],
    ["conversation", ServerFrame_Conversation, 0, 11], ["receipt", ServerFrame_Receipt, 0, 12],
    ["closing", Error, 0, 13], ["ping", "Void", 0, 14], ["pong", "Void", 0, 15],
    ["versions", ServerFrame_VersionsPage, 0, 16], ["hidden", ServerFrame_Hidden, 0, 17],
    ["typing", ServerFrame_Typing, 0, 18], ["file_state", ServerFrame_FileState, 0, 19],
    ["file_piece", ServerFrame_FilePiece, 0, 20], ["contact", ServerFrame_Contact, 0, 21],
    ["contacts", ServerFrame_ContactsPage, 0, 22], ["presence", ServerFrame_Presence, 0, 23],
    ["presences", ServerFrame_Presences, 0, 24], ["presence_forgotten", "Void", 0, 25],
    ["readers", ServerFrame_ReadersPage, 0, 26], ["live", Message, 0, 27], ["dropped", ServerFrame_Dropped, 0, 28],
    ["devices", ServerFrame_Devices, 0, 29], ["profile", ServerFrame_UserProfile, 0, 30],
    ["online_times", ServerFrame_OnlineTimes, 0, 31], ["found", ServerFrame_Found, 0, 32],
    ["notices", ServerFrame_NoticesPage, 0, 33], ["proof", "Data", 0, 34],
    ["accounts", ServerFrame_AccountsPage, 0, 35], ["rooms", ServerFrame_RoomsPage, 0, 36],
    ["privacy", ServerFrame_Privacy, 0, 37], ["invitation", ServerFrame_Invitation, 0, 38],
    ["invitations", ServerFrame_InvitationsPage, 0, 39], ["links", ServerFrame_Links, 0, 40],
    ["room_log", ServerFrame_RoomLogPage, 0, 41], ["logged", Message, 0, 42],
    ["device_added", ServerFrame_Device, 0, 43], ["reports", ServerFrame_Reports, 0, 44], ["grown", "Uint32", 3, 45],
    ["piece", ServerFrame_Piece, 0, 46], ["resolved", ServerFrame_Resolved, 0, 47],
    ["room", ServerFrame_RoomsPage_Room, 0, 48], ["user", ServerFrame_User, 0, 49], ["token", ServerFrame_Token, 0, 50],
    ["people", ServerFrame_People, 0, 51], ["imported", ServerFrame_Imported, 0, 52],
    ["exported", ServerFrame_Exported, 0, 53], ["batches", ServerFrame_Batches, 0, 54],
    ["keys", ServerFrame_Keys, 0, 55], ["key_log", ServerFrame_KeyLog, 0, 56],
    ["reactions", ServerFrame_ReactionsPage, 0, 57], ["threads", ServerFrame_ThreadsPage, 0, 58],
    ["thread", ServerFrame_Thread, 0, 59], ["push", ServerFrame_PushState, 0, 60], ["vault", ServerFrame_Vault, 0, 61],
    ["tenant", ServerFrame_Tenant, 0, 62], ["tenants", ServerFrame_TenantsPage, 0, 63],
    ["rights", ServerFrame_Rights, 0, 64], ["words", ServerFrame_Words, 0, 65], ["cases", ServerFrame_CasesPage, 0, 66],
    ["report_case", ServerFrame_Case, 0, 67], ["can", ServerFrame_Can, 0, 68], ["tally", Tally, 0, 69],
    ["signal", ServerFrame_Signal, 0, 70], ["scheduled", ServerFrame_Scheduled, 0, 71],
    ["scheduled_page", ServerFrame_ScheduledPage, 0, 72], ["found_all", ServerFrame_FoundAll, 0, 73],
    ["unread_threads", ServerFrame_UnreadThreadsPage, 0, 74], ["active_rooms", ServerFrame_ActiveRooms, 0, 75],
    ["delivery", ServerFrame_Delivery, 0, 76], ["user_export", ServerFrame_UserExport, 0, 77],
    ["erasure", ServerFrame_Erasure, 0, 78], ["usage", ServerFrame_Usage, 0, 79], ["counts", ServerFrame_Counts, 0, 80],
    ["deletion", ServerFrame_Deletion, 0, 81], ["audit_records", ServerFrame_AuditPage, 0, 82],
    ["watching", ServerFrame_Watching, 0, 83], ["watched", ServerFrame_Watched, 0, 84],
    ["watch_gap", ServerFrame_WatchGap, 0, 85], ["watch_ended", ServerFrame_WatchEnded, 0, 86],
    ["viewers", ServerFrame_Viewers, 0, 87], ["member_changes", ServerFrame_MemberChanges, 0, 88],
    ["live_cleared", ServerFrame_LiveCleared, 0, 89], ["settings", AppSettings, 0, 90],
  ], {
    request_id: { member: "request", json: "id", optional: true }, none: { json: "" },
    closing: { member: "why", shape: "Elsewhere" }, live: { member: "what" }, proof: { member: "bytes" },
    logged: { member: "what" }, device_added: { member: "what" }, grown: { member: "held" },
  });

export interface ServerFrame_AccountsPage {
  accounts: ServerFrame_AccountsPage_Account[]; next: Id;
}
export const ServerFrame_AccountsPage: Struct<ServerFrame_AccountsPage> =
  struct(0, 2, 0, () => [
    ["accounts", { list: ServerFrame_AccountsPage_Account }, 0], ["next", Id, 1],
  ], {
    next: { optional: true },
  });

export interface ServerFrame_AccountsPage_Account {
  user: Id; name: string; service: boolean; created: bigint; last_seen: bigint; locked: boolean; id: string;
  confined: boolean; directory: string; locked_until: bigint; locked_by_app: boolean; tenant: string; rights: string;
  deactivated: boolean; moderator: boolean; self_registered: boolean;
}
export const ServerFrame_AccountsPage_Account: Struct<ServerFrame_AccountsPage_Account> =
  struct(4, 6, 0, () => [
    ["user", Id, 0], ["name", "Text", 1], ["service", "Bool", 0], ["created", "BigInt64", 1],
    ["last_seen", "BigInt64", 2], ["locked", "Bool", 1], ["id", "Text", 2], ["confined", "Bool", 2],
    ["directory", "Text", 3], ["locked_until", "BigInt64", 3], ["locked_by_app", "Bool", 3], ["tenant", "Text", 4],
    ["rights", "Text", 5], ["deactivated", "Bool", 4], ["moderator", "Bool", 5], ["self_registered", "Bool", 6],
  ], {
    $: { shape: "IdOfName" }, user: { json: "" }, id: { optional: true }, confined: { optional: true },
    directory: { optional: true }, locked_until: { optional: true, form: "end_of_mute" },
    locked_by_app: { optional: true }, tenant: { optional: true }, rights: { optional: true },
    deactivated: { optional: true }, moderator: { optional: true }, self_registered: { optional: true },
  });

export interface ServerFrame_ActiveRooms {
  rooms: ServerFrame_RoomsPage_Room[]; next: Uint8Array;
}
export const ServerFrame_ActiveRooms: Struct<ServerFrame_ActiveRooms> =
  struct(0, 2, 0, () => [
    ["rooms", { list: ServerFrame_RoomsPage_Room }, 0], ["next", "Data", 1],
  ], {
    next: { optional: true },
  });

export interface ServerFrame_AuditPage {
  records: ServerFrame_AuditRecord[]; next: Uint8Array;
}
export const ServerFrame_AuditPage: Struct<ServerFrame_AuditPage> =
  struct(0, 2, 0, () => [
    ["records", { list: ServerFrame_AuditRecord }, 0], ["next", "Data", 1],
  ], {
    next: { optional: true },
  });

export interface ServerFrame_AuditRecord {
  id: Uint8Array; time: bigint; action: string; actor_kind: string; actor: string; tenant: string; target: string;
  detail: string; app_id: string;
}
export const ServerFrame_AuditRecord: Struct<ServerFrame_AuditRecord> =
  struct(1, 8, 0, () => [
    ["id", "Data", 0], ["time", "BigInt64", 0], ["action", "Text", 1], ["actor_kind", "Text", 2], ["actor", "Text", 3],
    ["tenant", "Text", 4], ["target", "Text", 5], ["detail", "Text", 6], ["app_id", "Text", 7],
  ], {
    tenant: { optional: true }, detail: { optional: true }, app_id: { optional: true },
  });

export interface ServerFrame_Batches {
  batches: ServerFrame_Batches_Batch[]; shards: bigint; waited_ms: number;
}
export const ServerFrame_Batches: Struct<ServerFrame_Batches> =
  struct(2, 1, 0, () => [
    ["batches", { list: ServerFrame_Batches_Batch }, 0], ["shards", "BigUint64", 0], ["waited_ms", "Uint32", 2],
  ], {
    shards: { form: "decimal" },
  });

export interface ServerFrame_Batches_Batch {
  cursor: Uint8Array; events: string;
}
export const ServerFrame_Batches_Batch: Struct<ServerFrame_Batches_Batch> =
  struct(0, 2, 0, () => [
    ["cursor", "Data", 0], ["events", "Text", 1],
  ], {
    events: { form: "events" },
  });

export interface ServerFrame_Can {
  conversation: Id; can: string[]; stale: boolean;
}
export const ServerFrame_Can: Struct<ServerFrame_Can> =
  struct(1, 2, 0, () => [
    ["conversation", Id, 0], ["can", { list: "Text" }, 1], ["stale", "Bool", 0],
  ], {
    conversation: { optional: true }, stale: { optional: true },
  });

export interface ServerFrame_Case {
  conversation: Id; seq: bigint; version: bigint; about: string; user: string; title: string; opened: bigint;
  until: bigint; count: number; reports: ServerFrame_Case_Entry[]; decision: CaseDecision; decided: bigint;
  records: Uint8Array[]; unsealed: ServerFrame_Case_Unsealed[]; people: ServerFrame_UserProfile[];
}
export const ServerFrame_Case: Struct<ServerFrame_Case> =
  struct(6, 8, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["version", "BigUint64", 1], ["about", "Text", 1],
    ["user", "Text", 2], ["title", "Text", 3], ["opened", "BigInt64", 2], ["until", "BigInt64", 3],
    ["count", "Uint32", 8], ["reports", { list: ServerFrame_Case_Entry }, 4], ["decision", CaseDecision, 18],
    ["decided", "BigInt64", 5], ["records", { list: "Data" }, 5], ["unsealed", { list: ServerFrame_Case_Unsealed }, 6],
    ["people", { list: ServerFrame_UserProfile }, 7],
  ], {
    user: { optional: true }, title: { optional: true }, decided: { optional: true },
    records: { json: "messages", form: "message", optional: true }, unsealed: { optional: true },
    people: { optional: true },
  });

export interface ServerFrame_CaseName {
  conversation: Id; seq: bigint;
}
export const ServerFrame_CaseName: Struct<ServerFrame_CaseName> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0],
  ]);

export interface ServerFrame_Case_Entry {
  by: string; time: bigint; reason: Reason; text: string;
}
export const ServerFrame_Case_Entry: Struct<ServerFrame_Case_Entry> =
  struct(2, 2, 0, () => [
    ["by", "Text", 0], ["time", "BigInt64", 0], ["reason", Reason, 4], ["text", "Text", 1],
  ], {
    by: { optional: true },
  });

export interface ServerFrame_Case_Unsealed {
  seq: bigint; text: string;
}
export const ServerFrame_Case_Unsealed: Struct<ServerFrame_Case_Unsealed> =
  struct(1, 1, 0, () => [
    ["seq", "BigUint64", 0], ["text", "Text", 0],
  ]);

export interface ServerFrame_CasesPage {
  cases: ServerFrame_Case[]; next: Uint8Array; people: ServerFrame_UserProfile[];
}
export const ServerFrame_CasesPage: Struct<ServerFrame_CasesPage> =
  struct(0, 3, 0, () => [
    ["cases", { list: ServerFrame_Case }, 0], ["next", "Data", 1], ["people", { list: ServerFrame_UserProfile }, 2],
  ], {
    next: { optional: true }, people: { optional: true },
  });

export interface ServerFrame_Change {
  room: Id; seq: bigint; pending: boolean; asked: boolean; repeated: boolean;
}
export const ServerFrame_Change: Struct<ServerFrame_Change> =
  struct(2, 1, 0, () => [
    ["room", Id, 0], ["seq", "BigUint64", 0], ["pending", "Bool", 64], ["asked", "Bool", 65], ["repeated", "Bool", 66],
  ], {
    repeated: { json: "" },
  });

export interface ServerFrame_Contact {
  user: Id; name: string; state: ServerFrame_Contact_State; since: bigint; greeting: string; remark: string;
  blocked: boolean;
}
export const ServerFrame_Contact: Struct<ServerFrame_Contact> =
  struct(2, 4, 0, () => [
    ["user", Id, 0], ["name", "Text", 1], ["state", ServerFrame_Contact_State, 0], ["since", "BigInt64", 1],
    ["greeting", "Text", 2], ["remark", "Text", 3], ["blocked", "Bool", 16],
  ], {
    user: { json: "user_id" },
  });

export type ServerFrame_Contact_State =
  typeof ServerFrame_Contact_State.names[number] | "unknown";
export const ServerFrame_Contact_State = { names: [
  "none", "asking", "asked", "contact",
] } as const;

export interface ServerFrame_ContactsPage {
  contacts: ServerFrame_Contact[]; more: boolean; total: number;
}
export const ServerFrame_ContactsPage: Struct<ServerFrame_ContactsPage> =
  struct(1, 1, 0, () => [
    ["contacts", { list: ServerFrame_Contact }, 0], ["more", "Bool", 0], ["total", "Uint32", 1],
  ], {
    $: { shape: "NextPage" }, more: { json: "" },
  });

export interface ServerFrame_Conversation {
  id: Id; kind: ServerFrame_Conversation_Kind; title: string; head: bigint; read: bigint; unread: bigint;
  first_seq: bigint; last_seq: bigint; last: Uint8Array; mentions: number; active: bigint; pinned: boolean;
  muted_until: bigint; hidden: boolean; trimmed: boolean; next: bigint; tags: string[]; data: string;
  member_data: string; sealed: boolean; unread_from: bigint; notify: Notify; revised: boolean; picture: bigint;
  preview: Uint8Array; revised_seqs: bigint[]; kept_from: bigint; skipped: boolean; sort_time: bigint;
  thread_mentions: number;
}
export const ServerFrame_Conversation: Struct<ServerFrame_Conversation> =
  struct(14, 8, 0, () => [
    ["id", Id, 0], ["kind", ServerFrame_Conversation_Kind, 0], ["title", "Text", 1], ["head", "BigUint64", 1],
    ["read", "BigUint64", 2], ["unread", "BigUint64", 3], ["first_seq", "BigUint64", 4], ["last_seq", "BigUint64", 5],
    ["last", "Data", 2], ["mentions", "Uint32", 1], ["active", "BigInt64", 6], ["pinned", "Bool", 16],
    ["muted_until", "BigInt64", 7], ["hidden", "Bool", 17], ["trimmed", "Bool", 18], ["next", "BigUint64", 8],
    ["tags", { list: "Text" }, 3], ["data", "Text", 4], ["member_data", "Text", 5], ["sealed", "Bool", 19],
    ["unread_from", "BigUint64", 9], ["notify", Notify, 40], ["revised", "Bool", 20], ["picture", "BigUint64", 11],
    ["preview", "Data", 6], ["revised_seqs", { list: "BigUint64" }, 7], ["kept_from", "BigUint64", 12],
    ["skipped", "Bool", 21], ["sort_time", "BigInt64", 13], ["thread_mentions", "Uint32", 21],
  ], {
    $: { shape: "PictureAddress" }, id: { json: "conversation" }, last: { optional: true, form: "message" },
    muted_until: { form: "end_of_mute" }, trimmed: { optional: true }, next: { optional: true },
    tags: { optional: true }, data: { optional: true, form: "json" }, member_data: { optional: true, form: "json" },
    sealed: { optional: true }, unread_from: { optional: true }, notify: { optional: true },
    revised: { optional: true }, picture: { optional: true }, preview: { optional: true, form: "message" },
    revised_seqs: { optional: true }, kept_from: { optional: true }, skipped: { optional: true },
    sort_time: { optional: true }, thread_mentions: { optional: true },
  });

export type ServerFrame_Conversation_Kind =
  typeof ServerFrame_Conversation_Kind.names[number] | "unknown";
export const ServerFrame_Conversation_Kind = { names: [
  "direct", "room", "live",
] } as const;

export interface ServerFrame_ConversationsPage {
  conversations: ServerFrame_Conversation[]; more: boolean; total: number; unread: bigint; muted_unread: bigint;
  mentions: number; people: ServerFrame_UserProfile[]; badge: number; cursor: string; removed: Id[];
  more_changes: boolean; too_old: boolean; partial: boolean; thread_mentions: number; by_sort_time: boolean;
}
export const ServerFrame_ConversationsPage: Struct<ServerFrame_ConversationsPage> =
  struct(5, 4, 0, () => [
    ["conversations", { list: ServerFrame_Conversation }, 0], ["more", "Bool", 0], ["total", "Uint32", 1],
    ["unread", "BigUint64", 1], ["muted_unread", "BigUint64", 2], ["mentions", "Uint32", 6],
    ["people", { list: ServerFrame_UserProfile }, 1], ["badge", "Uint32", 7], ["cursor", "Text", 2],
    ["removed", { list: Id }, 3], ["more_changes", "Bool", 1], ["too_old", "Bool", 2], ["partial", "Bool", 3],
    ["thread_mentions", "Uint32", 8], ["by_sort_time", "Bool", 4],
  ], {
    $: { shape: "NextPage" }, more: { json: "" }, people: { optional: true }, badge: { optional: true },
    cursor: { optional: true }, removed: { optional: true }, more_changes: { optional: true },
    too_old: { optional: true }, partial: { optional: true }, thread_mentions: { optional: true },
    by_sort_time: { json: "" },
  });

export interface ServerFrame_Counts {
  conversation: Id; head: bigint; read: bigint; unread: bigint; mentions: number; unread_from: bigint;
}
export const ServerFrame_Counts: Struct<ServerFrame_Counts> =
  struct(5, 1, 0, () => [
    ["conversation", Id, 0], ["head", "BigUint64", 0], ["read", "BigUint64", 1], ["unread", "BigUint64", 2],
    ["mentions", "Uint32", 6], ["unread_from", "BigUint64", 4],
  ], {
    unread: { optional: true }, mentions: { optional: true }, unread_from: { optional: true },
  });

export interface ServerFrame_Deletion {
  state: ServerFrame_Deletion_State; requested: bigint; finished: bigint; waits_for: string; retained_by: string[];
  cases: ServerFrame_CaseName[]; delete_at: bigint;
}
export const ServerFrame_Deletion: Struct<ServerFrame_Deletion> =
  struct(4, 3, 0, () => [
    ["state", ServerFrame_Deletion_State, 0], ["requested", "BigInt64", 1], ["finished", "BigInt64", 2],
    ["waits_for", "Text", 0], ["retained_by", { list: "Text" }, 1], ["cases", { list: ServerFrame_CaseName }, 2],
    ["delete_at", "BigInt64", 3],
  ], {
    finished: { optional: true }, waits_for: { optional: true }, retained_by: { optional: true },
    cases: { optional: true }, delete_at: { optional: true },
  });

export type ServerFrame_Deletion_State =
  typeof ServerFrame_Deletion_State.names[number] | "unknown";
export const ServerFrame_Deletion_State = { names: [
  "deleting", "deleted", "erasing", "retained", "erased", "scheduled",
] } as const;

export interface ServerFrame_Delivery {
  stored: ServerFrame_DeliveryStep; delivered: ServerFrame_DeliveryStep; read: ServerFrame_DeliveryStep;
  pushed: ServerFrame_DeliveryStep;
}
export const ServerFrame_Delivery: Struct<ServerFrame_Delivery> =
  struct(0, 4, 0, () => [
    ["stored", ServerFrame_DeliveryStep, 0], ["delivered", ServerFrame_DeliveryStep, 1],
    ["read", ServerFrame_DeliveryStep, 2], ["pushed", ServerFrame_DeliveryStep, 3],
  ]);

export interface ServerFrame_DeliveryStep {
  state: DeliveryState; rule: string; reason: string;
}
export const ServerFrame_DeliveryStep: Struct<ServerFrame_DeliveryStep> =
  struct(1, 2, 0, () => [
    ["state", DeliveryState, 0], ["rule", "Text", 0], ["reason", "Text", 1],
  ], {
    rule: { optional: true }, reason: { optional: true },
  });

export interface ServerFrame_Device {
  id: bigint; kind: DeviceKind; label: string; created: bigint; last_used: bigint; expires: bigint; online: boolean;
  current: boolean; address: string; has_keys: boolean;
}
export const ServerFrame_Device: Struct<ServerFrame_Device> =
  struct(5, 2, 0, () => [
    ["id", "BigUint64", 0], ["kind", DeviceKind, 4], ["label", "Text", 0], ["created", "BigInt64", 2],
    ["last_used", "BigInt64", 3], ["expires", "BigInt64", 4], ["online", "Bool", 80], ["current", "Bool", 81],
    ["address", "Text", 1], ["has_keys", "Bool", 82],
  ], {
    id: { json: "device", form: "short_id" }, has_keys: { optional: true },
  });

export interface ServerFrame_Devices {
  devices: ServerFrame_Device[];
}
export const ServerFrame_Devices: Struct<ServerFrame_Devices> =
  struct(0, 1, 0, () => [
    ["devices", { list: ServerFrame_Device }, 0],
  ]);

export interface ServerFrame_Dropped {
  conversation: Id; count: bigint;
}
export const ServerFrame_Dropped: Struct<ServerFrame_Dropped> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["count", "BigUint64", 0],
  ]);

export interface ServerFrame_Erasure {
  state: ServerFrame_Erasure_State; requested: bigint; finished: bigint; retained_by: string[];
  cases: ServerFrame_CaseName[];
}
export const ServerFrame_Erasure: Struct<ServerFrame_Erasure> =
  struct(3, 2, 0, () => [
    ["state", ServerFrame_Erasure_State, 0], ["requested", "BigInt64", 1], ["finished", "BigInt64", 2],
    ["retained_by", { list: "Text" }, 0], ["cases", { list: ServerFrame_CaseName }, 1],
  ], {
    finished: { optional: true }, retained_by: { optional: true }, cases: { optional: true },
  });

export type ServerFrame_Erasure_State =
  typeof ServerFrame_Erasure_State.names[number] | "unknown";
export const ServerFrame_Erasure_State = { names: [
  "pending", "erased", "retained",
] } as const;

export interface ServerFrame_Exported {
  conversation: Id; key: string; direct: boolean; dissolved: boolean; head: ConversationHead; members: MemberState[];
  next: Id; timers: Uint8Array; scheduled: ServerFrame_Scheduled[]; reminders: ServerFrame_Reminder[];
}
export const ServerFrame_Exported: Struct<ServerFrame_Exported> =
  struct(1, 8, 0, () => [
    ["conversation", Id, 0], ["key", "Text", 1], ["direct", "Bool", 0], ["dissolved", "Bool", 1],
    ["head", ConversationHead, 2], ["members", { list: MemberState }, 3], ["next", Id, 4], ["timers", "Data", 5],
    ["scheduled", { list: ServerFrame_Scheduled }, 6], ["reminders", { list: ServerFrame_Reminder }, 7],
  ], {
    key: { optional: true }, next: { optional: true }, timers: { optional: true }, scheduled: { optional: true },
    reminders: { optional: true },
  });

export interface ServerFrame_FilePiece {
  size: bigint; offset: bigint; data: Uint8Array; file: Content_File;
}
export const ServerFrame_FilePiece: Struct<ServerFrame_FilePiece> =
  struct(2, 2, 0, () => [
    ["size", "BigUint64", 0], ["offset", "BigUint64", 1], ["data", "Data", 0], ["file", Content_File, 1],
  ], {
    file: { json: "" },
  });

export interface ServerFrame_FileState {
  held: bigint; stored: boolean;
}
export const ServerFrame_FileState: Struct<ServerFrame_FileState> =
  struct(2, 0, 0, () => [
    ["held", "BigUint64", 0], ["stored", "Bool", 64],
  ]);

export interface ServerFrame_Found {
  conversation: Id; records: Uint8Array[]; next: bigint; people: ServerFrame_UserProfile[];
}
export const ServerFrame_Found: Struct<ServerFrame_Found> =
  struct(1, 3, 0, () => [
    ["conversation", Id, 0], ["records", { list: "Data" }, 1], ["next", "BigUint64", 0],
    ["people", { list: ServerFrame_UserProfile }, 2],
  ], {
    records: { json: "messages", form: "message" }, next: { optional: true }, people: { optional: true },
  });

export interface ServerFrame_FoundAll {
  records: Uint8Array[]; next: Uint8Array; people: ServerFrame_UserProfile[]; partial: boolean;
}
export const ServerFrame_FoundAll: Struct<ServerFrame_FoundAll> =
  struct(1, 3, 0, () => [
    ["records", { list: "Data" }, 0], ["next", "Data", 1], ["people", { list: ServerFrame_UserProfile }, 2],
    ["partial", "Bool", 0],
  ], {
    records: { json: "messages", form: "message" }, next: { optional: true }, people: { optional: true },
    partial: { optional: true },
  });

export interface ServerFrame_Hidden {
  conversation: Id; seqs: bigint[];
}
export const ServerFrame_Hidden: Struct<ServerFrame_Hidden> =
  struct(0, 2, 0, () => [
    ["conversation", Id, 0], ["seqs", { list: "BigUint64" }, 1],
  ]);

export interface ServerFrame_HistoryPage {
  conversation: Id; head: bigint; records: Uint8Array[]; more: boolean; first: bigint;
  people: ServerFrame_UserProfile[];
}
export const ServerFrame_HistoryPage: Struct<ServerFrame_HistoryPage> =
  struct(3, 3, 0, () => [
    ["conversation", Id, 0], ["head", "BigUint64", 0], ["records", { list: "Data" }, 1], ["more", "Bool", 64],
    ["first", "BigUint64", 2], ["people", { list: ServerFrame_UserProfile }, 2],
  ], {
    records: { json: "messages", form: "message" }, people: { optional: true },
  });

export interface ServerFrame_Imported {
  conversation: Id; next: bigint; ended: boolean;
}
export const ServerFrame_Imported: Struct<ServerFrame_Imported> =
  struct(2, 1, 0, () => [
    ["conversation", Id, 0], ["next", "BigUint64", 0], ["ended", "Bool", 64],
  ]);

export interface ServerFrame_Invitation {
  room: Id; title: string; by: string; until: bigint; members: number;
}
export const ServerFrame_Invitation: Struct<ServerFrame_Invitation> =
  struct(2, 3, 0, () => [
    ["room", Id, 0], ["title", "Text", 1], ["by", "Text", 2], ["until", "BigInt64", 0], ["members", "Uint32", 2],
  ]);

export interface ServerFrame_InvitationsPage {
  invitations: ServerFrame_Invitation[]; more: boolean;
}
export const ServerFrame_InvitationsPage: Struct<ServerFrame_InvitationsPage> =
  struct(1, 1, 0, () => [
    ["invitations", { list: ServerFrame_Invitation }, 0], ["more", "Bool", 0],
  ], {
    $: { shape: "NextPage" }, more: { json: "" },
  });

export interface ServerFrame_KeyLog {
  epoch: bigint; head: bigint; stale: boolean; members: string[]; entries: ServerFrame_KeyLog_Entry[]; more: boolean;
  disappearing: boolean; readers: Uint8Array;
}
export const ServerFrame_KeyLog: Struct<ServerFrame_KeyLog> =
  struct(3, 3, 0, () => [
    ["epoch", "BigUint64", 0], ["head", "BigUint64", 1], ["stale", "Bool", 128], ["members", { list: "Text" }, 0],
    ["entries", { list: ServerFrame_KeyLog_Entry }, 1], ["more", "Bool", 129], ["disappearing", "Bool", 130],
    ["readers", "Data", 2],
  ], {
    disappearing: { optional: true }, readers: { optional: true, form: "base64" },
  });

export interface ServerFrame_KeyLog_Entry {
  epoch: bigint; base: bigint; head: bigint; sender: Id; commit: Uint8Array; welcome: Uint8Array; copy: Uint8Array;
}
export const ServerFrame_KeyLog_Entry: Struct<ServerFrame_KeyLog_Entry> =
  struct(3, 4, 0, () => [
    ["epoch", "BigUint64", 0], ["base", "BigUint64", 1], ["head", "BigUint64", 2], ["sender", Id, 0],
    ["commit", "Data", 1], ["welcome", "Data", 2], ["copy", "Data", 3],
  ], {
    sender: { json: "sender_id" }, commit: { form: "base64" }, welcome: { form: "base64" }, copy: { form: "base64" },
  });

export interface ServerFrame_Keys {
  users: ServerFrame_Keys_UserKeys[];
}
export const ServerFrame_Keys: Struct<ServerFrame_Keys> =
  struct(0, 1, 0, () => [
    ["users", { list: ServerFrame_Keys_UserKeys }, 0],
  ]);

export interface ServerFrame_Keys_UserKeys {
  user: Id; name: string; identity: Uint8Array; keys: Uint8Array[]; packages: Uint8Array[]; history: Uint8Array;
}
export const ServerFrame_Keys_UserKeys: Struct<ServerFrame_Keys_UserKeys> =
  struct(0, 6, 0, () => [
    ["user", Id, 0], ["name", "Text", 1], ["identity", "Data", 2], ["keys", { list: "Data" }, 3],
    ["packages", { list: "Data" }, 4], ["history", "Data", 5],
  ], {
    user: { json: "user_id" }, identity: { form: "base64" }, keys: { form: "base64" }, packages: { form: "base64" },
    history: { optional: true, form: "base64" },
  });

export interface ServerFrame_Links {
  room: Id; links: ServerFrame_Links_Link[];
}
export const ServerFrame_Links: Struct<ServerFrame_Links> =
  struct(0, 2, 0, () => [
    ["room", Id, 0], ["links", { list: ServerFrame_Links_Link }, 1],
  ]);

export interface ServerFrame_Links_Link {
  id: bigint; by: string; created: bigint; until: bigint; uses: number; code: Uint8Array;
}
export const ServerFrame_Links_Link: Struct<ServerFrame_Links_Link> =
  struct(4, 2, 0, () => [
    ["id", "BigUint64", 0], ["by", "Text", 0], ["created", "BigInt64", 1], ["until", "BigInt64", 2],
    ["uses", "Uint32", 6], ["code", "Data", 1],
  ], {
    id: { json: "link", form: "short_id" }, code: { optional: true },
  });

export interface ServerFrame_LiveCleared {
  conversation: Id; user: Id; since: bigint; until: bigint;
}
export const ServerFrame_LiveCleared: Struct<ServerFrame_LiveCleared> =
  struct(2, 2, 0, () => [
    ["conversation", Id, 0], ["user", Id, 1], ["since", "BigInt64", 0], ["until", "BigInt64", 1],
  ], {
    user: { json: "user_id" },
  });

export interface ServerFrame_Member {
  user: Id; name: string; owner: boolean; delivered: bigint; read: bigint; role: Role; muted_until: bigint;
  since: bigint; until: bigint; reason: string; data: string; app_role: string; outsider: boolean;
}
export const ServerFrame_Member: Struct<ServerFrame_Member> =
  struct(6, 5, 0, () => [
    ["user", Id, 0], ["name", "Text", 1], ["owner", "Bool", 0], ["delivered", "BigUint64", 1], ["read", "BigUint64", 2],
    ["role", Role, 1], ["muted_until", "BigInt64", 3], ["since", "BigInt64", 4], ["until", "BigInt64", 5],
    ["reason", "Text", 2], ["data", "Text", 3], ["app_role", "Text", 4], ["outsider", "Bool", 1],
  ], {
    $: { shape: "OwnerOfRole" }, user: { json: "user_id" }, owner: { json: "" }, muted_until: { form: "end_of_mute" },
    since: { optional: true }, until: { optional: true }, reason: { optional: true },
    data: { optional: true, form: "json" }, app_role: { optional: true }, outsider: { optional: true },
  });

export interface ServerFrame_MemberChanges {
  conversation: Id; members: ServerFrame_Member[]; left: Id[]; total: number;
}
export const ServerFrame_MemberChanges: Struct<ServerFrame_MemberChanges> =
  struct(1, 3, 0, () => [
    ["conversation", Id, 0], ["members", { list: ServerFrame_Member }, 1], ["left", { list: Id }, 2],
    ["total", "Uint32", 0],
  ]);

export interface ServerFrame_MembersPage {
  members: ServerFrame_Member[]; total: number; more: boolean; access: Access; quiet: boolean; announcement: string;
  keep: Retention; creator: string; offered_to: string; inviters: Role; slow: number; newcomers: number;
  history: HistoryAccess; managed: boolean; people: ServerFrame_UserProfile[]; sealed: boolean; sealable: boolean;
  members_mention_all: boolean; disappearing: number; type: string; can: string[];
}
export const ServerFrame_MembersPage: Struct<ServerFrame_MembersPage> =
  struct(3, 8, 0, () => [
    ["members", { list: ServerFrame_Member }, 0], ["total", "Uint32", 0], ["more", "Bool", 32], ["access", Access, 3],
    ["quiet", "Bool", 33], ["announcement", "Text", 1], ["keep", Retention, 2], ["creator", "Text", 3],
    ["offered_to", "Text", 4], ["inviters", Role, 4], ["slow", "Uint32", 3], ["newcomers", "Uint32", 4],
    ["history", HistoryAccess, 5], ["managed", "Bool", 34], ["people", { list: ServerFrame_UserProfile }, 5],
    ["sealed", "Bool", 35], ["sealable", "Bool", 36], ["members_mention_all", "Bool", 37],
    ["disappearing", "Uint32", 5], ["type", "Text", 6], ["can", { list: "Text" }, 7],
  ], {
    $: { shape: "NextPage" }, more: { json: "" }, history: { optional: true }, managed: { optional: true },
    people: { optional: true }, sealed: { optional: true }, sealable: { optional: true },
    members_mention_all: { optional: true }, disappearing: { optional: true }, type: { optional: true },
    can: { optional: true, json: "permissions" },
  });

export interface ServerFrame_NoticesPage {
  notices: ServerFrame_NoticesPage_Notice[];
}
export const ServerFrame_NoticesPage: Struct<ServerFrame_NoticesPage> =
  struct(0, 1, 0, () => [
    ["notices", { list: ServerFrame_NoticesPage_Notice }, 0],
  ]);

export interface ServerFrame_NoticesPage_Notice {
  time: bigint; user: Id; name: string; conversation: Id; kind: ServerFrame_Conversation_Kind; title: string;
  sender: string; seq: bigint; unread: bigint; mentions: number; mentioned: boolean; user_app_id: string;
  sender_app_id: string; room_key: string;
}
export const ServerFrame_NoticesPage_Notice: Struct<ServerFrame_NoticesPage_Notice> =
  struct(4, 8, 0, () => [
    ["time", "BigInt64", 0], ["user", Id, 0], ["name", "Text", 1], ["conversation", Id, 2],
    ["kind", ServerFrame_Conversation_Kind, 4], ["title", "Text", 3], ["sender", "Text", 4], ["seq", "BigUint64", 2],
    ["unread", "BigUint64", 3], ["mentions", "Uint32", 3], ["mentioned", "Bool", 80], ["user_app_id", "Text", 5],
    ["sender_app_id", "Text", 6], ["room_key", "Text", 7],
  ], {
    user: { json: "user_id" }, name: { json: "user" }, user_app_id: { optional: true },
    sender_app_id: { optional: true }, room_key: { optional: true },
  });

export interface ServerFrame_OnlineTimes {
  sessions: ServerFrame_OnlineTimes_Session[]; days: ServerFrame_OnlineTimes_Day[];
}
export const ServerFrame_OnlineTimes: Struct<ServerFrame_OnlineTimes> =
  struct(0, 2, 0, () => [
    ["sessions", { list: ServerFrame_OnlineTimes_Session }, 0], ["days", { list: ServerFrame_OnlineTimes_Day }, 1],
  ]);

export interface ServerFrame_OnlineTimes_Day {
  start: bigint; seconds: number;
}
export const ServerFrame_OnlineTimes_Day: Struct<ServerFrame_OnlineTimes_Day> =
  struct(2, 0, 0, () => [
    ["start", "BigInt64", 0], ["seconds", "Uint32", 2],
  ], {
    start: { json: "day", form: "day" },
  });

export interface ServerFrame_OnlineTimes_Session {
  device: bigint; start: bigint; end: bigint; online: boolean;
}
export const ServerFrame_OnlineTimes_Session: Struct<ServerFrame_OnlineTimes_Session> =
  struct(4, 0, 0, () => [
    ["device", "BigUint64", 0], ["start", "BigInt64", 1], ["end", "BigInt64", 2], ["online", "Bool", 192],
  ], {
    $: { shape: "SessionLength" }, device: { form: "short_id" },
  });

export interface ServerFrame_People {
  people: ServerFrame_UserProfile[]; incomplete: boolean; closed: Id[];
}
export const ServerFrame_People: Struct<ServerFrame_People> =
  struct(1, 2, 0, () => [
    ["people", { list: ServerFrame_UserProfile }, 0], ["incomplete", "Bool", 0], ["closed", { list: Id }, 1],
  ], {
    incomplete: { optional: true }, closed: { optional: true },
  });

export interface ServerFrame_Piece {
  conversation: Id; sender: Id; sender_name: string; counter: bigint; offset: number; text: string; reply_to: bigint;
  over: boolean; stoppable: boolean; thread: bigint;
}
export const ServerFrame_Piece: Struct<ServerFrame_Piece> =
  struct(4, 4, 0, () => [
    ["conversation", Id, 0], ["sender", Id, 1], ["sender_name", "Text", 2], ["counter", "BigUint64", 0],
    ["offset", "Uint32", 2], ["text", "Text", 3], ["reply_to", "BigUint64", 2], ["over", "Bool", 96],
    ["stoppable", "Bool", 97], ["thread", "BigUint64", 3],
  ], {
    sender: { json: "sender_id" }, sender_name: { json: "sender" }, counter: { form: "decimal" },
    reply_to: { optional: true }, over: { optional: true }, stoppable: { optional: true }, thread: { optional: true },
  });

export interface ServerFrame_Presence {
  user: Id; name: string; state: ServerFrame_Presence_State; last_seen: bigint; too_many_watchers: boolean;
}
export const ServerFrame_Presence: Struct<ServerFrame_Presence> =
  struct(2, 2, 0, () => [
    ["user", Id, 0], ["name", "Text", 1], ["state", ServerFrame_Presence_State, 0], ["last_seen", "BigInt64", 1],
    ["too_many_watchers", "Bool", 16],
  ], {
    user: { json: "user_id" }, too_many_watchers: { optional: true },
  });

export type ServerFrame_Presence_State =
  typeof ServerFrame_Presence_State.names[number] | "unknown";
export const ServerFrame_Presence_State = { names: [
  "offline", "away", "online",
] } as const;

export interface ServerFrame_Presences {
  presences: ServerFrame_Presence[]; visibility: Visibility;
}
export const ServerFrame_Presences: Struct<ServerFrame_Presences> =
  struct(1, 1, 0, () => [
    ["presences", { list: ServerFrame_Presence }, 0], ["visibility", Visibility, 0],
  ]);

export interface ServerFrame_Privacy {
  write: Audience; add: Audience; mention: Audience; receipts: boolean; listed: boolean;
}
export const ServerFrame_Privacy: Struct<ServerFrame_Privacy> =
  struct(1, 0, 0, () => [
    ["write", Audience, 0], ["add", Audience, 1], ["mention", Audience, 2], ["receipts", "Bool", 48],
    ["listed", "Bool", 49],
  ], {
    listed: { optional: true },
  });

export interface ServerFrame_PushState {
  apps: ServerFrame_PushState_App[]; quiet_hours: QuietHours;
}
export const ServerFrame_PushState: Struct<ServerFrame_PushState> =
  struct(0, 2, 0, () => [
    ["apps", { list: ServerFrame_PushState_App }, 0], ["quiet_hours", QuietHours, 1],
  ], {
    quiet_hours: { optional: true },
  });

export interface ServerFrame_PushState_App {
  name: string; provider: PushProvider; public_key: string; registered: boolean;
}
export const ServerFrame_PushState_App: Struct<ServerFrame_PushState_App> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["provider", PushProvider, 0], ["public_key", "Text", 1], ["registered", "Bool", 16],
  ], {
    public_key: { optional: true },
  });

export interface ServerFrame_ReactionsPage {
  conversation: Id; seq: bigint; reactions: ServerFrame_ReactionsPage_Reactor[]; more: boolean;
}
export const ServerFrame_ReactionsPage: Struct<ServerFrame_ReactionsPage> =
  struct(2, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["reactions", { list: ServerFrame_ReactionsPage_Reactor }, 1],
    ["more", "Bool", 64],
  ], {
    $: { shape: "NextPage" }, more: { json: "" },
  });

export interface ServerFrame_ReactionsPage_Reactor {
  user: Id; name: string; with: string[]; chosen: bigint[];
}
export const ServerFrame_ReactionsPage_Reactor: Struct<ServerFrame_ReactionsPage_Reactor> =
  struct(0, 4, 0, () => [
    ["user", Id, 0], ["name", "Text", 1], ["with", { list: "Text" }, 2], ["chosen", { list: "BigUint64" }, 3],
  ], {
    user: { json: "user_id" }, name: { json: "user" }, chosen: { optional: true },
  });

export interface ServerFrame_ReadersPage {
  conversation: Id; seq: bigint; members: number; delivered: number; read: number;
  readers: ServerFrame_ReadersPage_Person[]; more: boolean;
}
export const ServerFrame_ReadersPage: Struct<ServerFrame_ReadersPage> =
  struct(3, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["members", "Uint32", 2], ["delivered", "Uint32", 3],
    ["read", "Uint32", 4], ["readers", { list: ServerFrame_ReadersPage_Person }, 1], ["more", "Bool", 160],
  ], {
    $: { shape: "NextPage" }, readers: { form: "names" }, more: { json: "" },
  });

export interface ServerFrame_ReadersPage_Person {
  user: Id; name: string;
}
export const ServerFrame_ReadersPage_Person: Struct<ServerFrame_ReadersPage_Person> =
  struct(0, 2, 0, () => [
    ["user", Id, 0], ["name", "Text", 1],
  ]);

export interface ServerFrame_Receipt {
  conversation: Id; user: Id; delivered: bigint; read: bigint;
}
export const ServerFrame_Receipt: Struct<ServerFrame_Receipt> =
  struct(2, 2, 0, () => [
    ["conversation", Id, 0], ["user", Id, 1], ["delivered", "BigUint64", 0], ["read", "BigUint64", 1],
  ], {
    user: { json: "user_id" },
  });

export interface ServerFrame_Reminder {
  seq: bigint; at: bigint;
}
export const ServerFrame_Reminder: Struct<ServerFrame_Reminder> =
  struct(2, 0, 0, () => [
    ["seq", "BigUint64", 0], ["at", "BigInt64", 1],
  ]);

export interface ServerFrame_Reports {
  reports: ServerFrame_Reports_Made[];
}
export const ServerFrame_Reports: Struct<ServerFrame_Reports> =
  struct(0, 1, 0, () => [
    ["reports", { list: ServerFrame_Reports_Made }, 0],
  ]);

export interface ServerFrame_Reports_Made {
  time: bigint; conversation: Id; seq: bigint; user: string; reason: Reason;
}
export const ServerFrame_Reports_Made: Struct<ServerFrame_Reports_Made> =
  struct(3, 2, 0, () => [
    ["time", "BigInt64", 0], ["conversation", Id, 0], ["seq", "BigUint64", 1], ["user", "Text", 1],
    ["reason", Reason, 8],
  ], {
    conversation: { optional: true },
  });

export interface ServerFrame_Resolved {
  name: string; room: Id;
}
export const ServerFrame_Resolved: Struct<ServerFrame_Resolved> =
  struct(0, 2, 0, () => [
    ["name", "Text", 0], ["room", Id, 1],
  ], {
    name: { optional: true }, room: { optional: true },
  });

export interface ServerFrame_Rights {
  room_types: RoomType[]; profiles: RightsProfile[];
}
export const ServerFrame_Rights: Struct<ServerFrame_Rights> =
  struct(0, 2, 0, () => [
    ["room_types", { list: RoomType }, 0], ["profiles", { list: RightsProfile }, 1],
  ]);

export interface ServerFrame_RoomLogPage {
  room: Id; records: Uint8Array[]; next: bigint;
}
export const ServerFrame_RoomLogPage: Struct<ServerFrame_RoomLogPage> =
  struct(1, 2, 0, () => [
    ["room", Id, 0], ["records", { list: "Data" }, 1], ["next", "BigUint64", 0],
  ], {
    records: { json: "messages", form: "message" }, next: { optional: true },
  });

export interface ServerFrame_RoomsPage {
  rooms: ServerFrame_RoomsPage_Room[]; next: Id; incomplete: boolean;
}
export const ServerFrame_RoomsPage: Struct<ServerFrame_RoomsPage> =
  struct(1, 2, 0, () => [
    ["rooms", { list: ServerFrame_RoomsPage_Room }, 0], ["next", Id, 1], ["incomplete", "Bool", 0],
  ], {
    next: { optional: true }, incomplete: { optional: true },
  });

export interface ServerFrame_RoomsPage_Room {
  room: Id; title: string; created: bigint; access: Access; live: boolean; dissolved: boolean; managed: boolean;
  history: HistoryAccess; key: string; tags: string[]; directory: string; data: string; sealed: boolean;
  sealable: boolean; tenant: string; type: string; can: string[]; announcement: string; picture: bigint; active: bigint;
  threads_apart: boolean; limited: string[]; members: number; watchable: boolean; viewers: number; sort_time: bigint;
}
export const ServerFrame_RoomsPage_Room: Struct<ServerFrame_RoomsPage_Room> =
  struct(6, 11, 0, () => [
    ["room", Id, 0], ["title", "Text", 1], ["created", "BigInt64", 0], ["access", Access, 4], ["live", "Bool", 80],
    ["dissolved", "Bool", 81], ["managed", "Bool", 82], ["history", HistoryAccess, 6], ["key", "Text", 2],
    ["tags", { list: "Text" }, 3], ["directory", "Text", 4], ["data", "Text", 5], ["sealed", "Bool", 83],
    ["sealable", "Bool", 84], ["tenant", "Text", 6], ["type", "Text", 7], ["can", { list: "Text" }, 8],
    ["announcement", "Text", 9], ["picture", "BigUint64", 2], ["active", "BigInt64", 3], ["threads_apart", "Bool", 85],
    ["limited", { list: "Text" }, 10], ["members", "Uint32", 8], ["watchable", "Bool", 86], ["viewers", "Uint32", 9],
    ["sort_time", "BigInt64", 5],
  ], {
    $: { shape: "PictureAddress" }, managed: { optional: true }, history: { optional: true }, key: { optional: true },
    tags: { optional: true }, directory: { optional: true }, data: { optional: true, form: "json" },
    sealed: { optional: true }, sealable: { optional: true }, tenant: { optional: true }, type: { optional: true },
    can: { optional: true }, announcement: { optional: true }, picture: { optional: true }, active: { optional: true },
    threads_apart: { optional: true }, limited: { optional: true }, members: { optional: true },
    watchable: { optional: true }, viewers: { optional: true }, sort_time: { optional: true },
  });

export interface ServerFrame_Scheduled {
  conversation: Id; id: bigint; at: bigint; state: ScheduledState; message: Uint8Array; seq: bigint; refusal: string;
  reason: string;
}
export const ServerFrame_Scheduled: Struct<ServerFrame_Scheduled> =
  struct(4, 4, 0, () => [
    ["conversation", Id, 0], ["id", "BigUint64", 0], ["at", "BigInt64", 1], ["state", ScheduledState, 8],
    ["message", "Data", 1], ["seq", "BigUint64", 3], ["refusal", "Text", 2], ["reason", "Text", 3],
  ], {
    id: { json: "scheduled", form: "short_id" }, message: { optional: true, form: "message" }, seq: { optional: true },
    refusal: { optional: true }, reason: { optional: true },
  });

export interface ServerFrame_ScheduledPage {
  scheduled: ServerFrame_Scheduled[]; next: Uint8Array; partial: boolean;
}
export const ServerFrame_ScheduledPage: Struct<ServerFrame_ScheduledPage> =
  struct(1, 2, 0, () => [
    ["scheduled", { list: ServerFrame_Scheduled }, 0], ["next", "Data", 1], ["partial", "Bool", 0],
  ], {
    next: { optional: true }, partial: { optional: true },
  });

export interface ServerFrame_Sent {
  conversation: Id; seq: bigint; time: bigint; repeated: boolean; expires: bigint; rewritten: boolean;
}
export const ServerFrame_Sent: Struct<ServerFrame_Sent> =
  struct(4, 1, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["time", "BigInt64", 1], ["repeated", "Bool", 128],
    ["expires", "BigInt64", 3], ["rewritten", "Bool", 129],
  ], {
    repeated: { optional: true }, expires: { optional: true }, rewritten: { optional: true },
  });

export interface ServerFrame_Session {
  user: Id; device: bigint; token: Uint8Array; time: bigint; ticket_key: Uint8Array; name: string;
  account_created: bigint; device_created: bigint;
}
export const ServerFrame_Session: Struct<ServerFrame_Session> =
  struct(4, 4, 0, () => [
    ["user", Id, 0], ["device", "BigUint64", 0], ["token", "Data", 1], ["time", "BigInt64", 1],
    ["ticket_key", "Data", 2], ["name", "Text", 3], ["account_created", "BigInt64", 2],
    ["device_created", "BigInt64", 3],
  ], {
    user: { json: "user_id" }, device: { form: "short_id" }, token: { optional: true }, ticket_key: { optional: true },
    name: { optional: true }, account_created: { optional: true }, device_created: { optional: true },
  });

export interface ServerFrame_Signal {
  conversation: Id; sender: Id; sender_name: string; kind: string; data: string;
}
export const ServerFrame_Signal: Struct<ServerFrame_Signal> =
  struct(0, 5, 0, () => [
    ["conversation", Id, 0], ["sender", Id, 1], ["sender_name", "Text", 2], ["kind", "Text", 3], ["data", "Text", 4],
  ], {
    sender: { json: "sender_id" }, sender_name: { json: "sender" }, data: { optional: true, form: "json" },
  });

export interface ServerFrame_Tenant {
  tenant: string; created: bigint; state: TenantState; deleted_conversations: bigint; deleted_users: bigint;
  delete_at: bigint; max_users: bigint; max_file_bytes: bigint; max_messages_per_minute: number;
}
export const ServerFrame_Tenant: Struct<ServerFrame_Tenant> =
  struct(7, 1, 0, () => [
    ["tenant", "Text", 0], ["created", "BigInt64", 0], ["state", TenantState, 4],
    ["deleted_conversations", "BigUint64", 2], ["deleted_users", "BigUint64", 3], ["delete_at", "BigInt64", 4],
    ["max_users", "BigUint64", 5], ["max_file_bytes", "BigUint64", 6], ["max_messages_per_minute", "Uint32", 3],
  ], {
    deleted_conversations: { optional: true }, deleted_users: { optional: true }, delete_at: { optional: true },
    max_users: { optional: true }, max_file_bytes: { optional: true }, max_messages_per_minute: { optional: true },
  });

export interface ServerFrame_TenantsPage {
  tenants: ServerFrame_Tenant[]; next: Id;
}
export const ServerFrame_TenantsPage: Struct<ServerFrame_TenantsPage> =
  struct(0, 2, 0, () => [
    ["tenants", { list: ServerFrame_Tenant }, 0], ["next", Id, 1],
  ], {
    next: { optional: true },
  });

export interface ServerFrame_Thread {
  conversation: Id; root: bigint; replies: number; last: bigint; read: bigint; unread: number; following: boolean;
}
export const ServerFrame_Thread: Struct<ServerFrame_Thread> =
  struct(5, 1, 0, () => [
    ["conversation", Id, 0], ["root", "BigUint64", 0], ["replies", "Uint32", 2], ["last", "BigUint64", 2],
    ["read", "BigUint64", 3], ["unread", "Uint32", 3], ["following", "Bool", 256],
  ]);

export interface ServerFrame_ThreadsPage {
  threads: ServerFrame_Thread[]; next: bigint;
}
export const ServerFrame_ThreadsPage: Struct<ServerFrame_ThreadsPage> =
  struct(1, 1, 0, () => [
    ["threads", { list: ServerFrame_Thread }, 0], ["next", "BigUint64", 0],
  ], {
    next: { optional: true },
  });

export interface ServerFrame_Token {
  name: string; token: Uint8Array; expires: bigint;
}
export const ServerFrame_Token: Struct<ServerFrame_Token> =
  struct(1, 2, 0, () => [
    ["name", "Text", 0], ["token", "Data", 1], ["expires", "BigInt64", 0],
  ]);

export interface ServerFrame_Typing {
  conversation: Id; user: Id; name: string;
}
export const ServerFrame_Typing: Struct<ServerFrame_Typing> =
  struct(0, 3, 0, () => [
    ["conversation", Id, 0], ["user", Id, 1], ["name", "Text", 2],
  ], {
    user: { json: "user_id" }, name: { optional: true },
  });

export interface ServerFrame_UnreadThreadsPage {
  threads: ServerFrame_Thread[]; next: Uint8Array; partial: boolean;
}
export const ServerFrame_UnreadThreadsPage: Struct<ServerFrame_UnreadThreadsPage> =
  struct(1, 2, 0, () => [
    ["threads", { list: ServerFrame_Thread }, 0], ["next", "Data", 1], ["partial", "Bool", 0],
  ], {
    next: { optional: true }, partial: { optional: true },
  });

export interface ServerFrame_Usage {
  tenant: string; month: string; figures: ServerFrame_UsageFigures; days: ServerFrame_UsageDay[]; counting: boolean;
}
export const ServerFrame_Usage: Struct<ServerFrame_Usage> =
  struct(1, 4, 0, () => [
    ["tenant", "Text", 0], ["month", "Text", 1], ["figures", ServerFrame_UsageFigures, 2],
    ["days", { list: ServerFrame_UsageDay }, 3], ["counting", "Bool", 0],
  ], {
    figures: { flat: true }, counting: { optional: true },
  });

export interface ServerFrame_UsageDay {
  day: string; figures: ServerFrame_UsageFigures;
}
export const ServerFrame_UsageDay: Struct<ServerFrame_UsageDay> =
  struct(0, 2, 0, () => [
    ["day", "Text", 0], ["figures", ServerFrame_UsageFigures, 1],
  ], {
    figures: { flat: true },
  });

export interface ServerFrame_UsageFigures {
  users: bigint; active_users: bigint; messages: bigint; stored_bytes: bigint; file_bytes: bigint;
}
export const ServerFrame_UsageFigures: Struct<ServerFrame_UsageFigures> =
  struct(5, 0, 0, () => [
    ["users", "BigUint64", 0], ["active_users", "BigUint64", 1], ["messages", "BigUint64", 2],
    ["stored_bytes", "BigUint64", 3], ["file_bytes", "BigUint64", 4],
  ]);

export interface ServerFrame_User {
  name: string; id: string; profile: Profile; locked: boolean; repeated: boolean; confined: boolean; directory: string;
  data: string; tenant: string; rights: string; locked_until: bigint; locked_by_app: boolean; max_users: bigint;
  deactivated: boolean; moderator: boolean; self_registered: boolean;
}
export const ServerFrame_User: Struct<ServerFrame_User> =
  struct(3, 7, 0, () => [
    ["name", "Text", 0], ["id", "Text", 1], ["profile", Profile, 2], ["locked", "Bool", 0], ["repeated", "Bool", 1],
    ["confined", "Bool", 2], ["directory", "Text", 3], ["data", "Text", 4], ["tenant", "Text", 5],
    ["rights", "Text", 6], ["locked_until", "BigInt64", 1], ["locked_by_app", "Bool", 3], ["max_users", "BigUint64", 2],
    ["deactivated", "Bool", 4], ["moderator", "Bool", 5], ["self_registered", "Bool", 6],
  ], {
    $: { shape: "AvatarAddress" }, id: { optional: true }, profile: { flat: true }, repeated: { optional: true },
    confined: { optional: true }, directory: { optional: true }, data: { optional: true, form: "json" },
    tenant: { optional: true }, rights: { optional: true }, locked_until: { optional: true, form: "end_of_mute" },
    locked_by_app: { optional: true }, max_users: { optional: true }, deactivated: { optional: true },
    moderator: { optional: true }, self_registered: { optional: true },
  });

export interface ServerFrame_UserExport {
  data: string; records: Uint8Array[]; next: Uint8Array;
}
export const ServerFrame_UserExport: Struct<ServerFrame_UserExport> =
  struct(0, 3, 0, () => [
    ["data", "Text", 0], ["records", { list: "Data" }, 1], ["next", "Data", 2],
  ], {
    data: { optional: true, form: "json" }, records: { json: "messages", form: "message" }, next: { optional: true },
  });

export interface ServerFrame_UserProfile {
  user: Id; name: string; profile: Profile; service: boolean; id: string; data: string; can: string[];
  avatar_trusted: boolean;
}
export const ServerFrame_UserProfile: Struct<ServerFrame_UserProfile> =
  struct(1, 6, 0, () => [
    ["user", Id, 0], ["name", "Text", 1], ["profile", Profile, 2], ["service", "Bool", 0], ["id", "Text", 3],
    ["data", "Text", 4], ["can", { list: "Text" }, 5], ["avatar_trusted", "Bool", 1],
  ], {
    $: { shape: "AvatarAddress" }, user: { json: "user_id" }, profile: { flat: true }, id: { optional: true },
    data: { optional: true, form: "json" }, can: { optional: true }, avatar_trusted: { optional: true },
  });

export interface ServerFrame_Vault {
  version: bigint; encrypted: Uint8Array; written: boolean;
}
export const ServerFrame_Vault: Struct<ServerFrame_Vault> =
  struct(2, 1, 0, () => [
    ["version", "BigUint64", 0], ["encrypted", "Data", 0], ["written", "Bool", 64],
  ], {
    encrypted: { optional: true, form: "base64" }, written: { optional: true },
  });

export interface ServerFrame_VersionsPage {
  conversation: Id; seq: bigint; records: Uint8Array[];
}
export const ServerFrame_VersionsPage: Struct<ServerFrame_VersionsPage> =
  struct(1, 2, 0, () => [
    ["conversation", Id, 0], ["seq", "BigUint64", 0], ["records", { list: "Data" }, 1],
  ], {
    records: { json: "messages", form: "message" },
  });

export interface ServerFrame_Viewers {
  conversation: Id; count: number;
}
export const ServerFrame_Viewers: Struct<ServerFrame_Viewers> =
  struct(1, 1, 0, () => [
    ["conversation", Id, 0], ["count", "Uint32", 0],
  ]);

export interface ServerFrame_WatchEnded {
  conversation: Id; error: Error;
}
export const ServerFrame_WatchEnded: Struct<ServerFrame_WatchEnded> =
  struct(0, 2, 0, () => [
    ["conversation", Id, 0], ["error", Error, 1],
  ]);

export interface ServerFrame_WatchGap {
  conversation: Id; from: bigint; to: bigint;
}
export const ServerFrame_WatchGap: Struct<ServerFrame_WatchGap> =
  struct(2, 1, 0, () => [
    ["conversation", Id, 0], ["from", "BigUint64", 0], ["to", "BigUint64", 1],
  ]);

export interface ServerFrame_Watched {
  conversation: Id; records: Uint8Array[]; people: ServerFrame_UserProfile[];
}
export const ServerFrame_Watched: Struct<ServerFrame_Watched> =
  struct(0, 3, 0, () => [
    ["conversation", Id, 0], ["records", { list: "Data" }, 1], ["people", { list: ServerFrame_UserProfile }, 2],
  ], {
    records: { json: "messages", form: "message" }, people: { optional: true },
  });

export interface ServerFrame_Watching {
  conversation: Id; head: bigint; first: bigint; member: boolean; viewers: number; members: number; can: string[];
  version: bigint;
}
export const ServerFrame_Watching: Struct<ServerFrame_Watching> =
  struct(5, 2, 0, () => [
    ["conversation", Id, 0], ["head", "BigUint64", 0], ["first", "BigUint64", 1], ["member", "Bool", 128],
    ["viewers", "Uint32", 5], ["members", "Uint32", 6], ["can", { list: "Text" }, 1], ["version", "BigUint64", 4],
  ], {
    version: { json: "" },
  });

export interface ServerFrame_Welcome {
  version: number; agent: string; max_frame_bytes: number; max_text_bytes: number; credit_sends: number;
  credit_bytes: number; ping_seconds: number; features: string[]; nodes: string[]; home: string; deployment: Uint8Array;
  incarnation: Uint8Array;
}
export const ServerFrame_Welcome: Struct<ServerFrame_Welcome> =
  struct(3, 6, 0, () => [
    ["version", "Uint32", 0], ["agent", "Text", 0], ["max_frame_bytes", "Uint32", 1], ["max_text_bytes", "Uint32", 2],
    ["credit_sends", "Uint32", 3], ["credit_bytes", "Uint32", 4], ["ping_seconds", "Uint32", 5],
    ["features", { list: "Text" }, 1], ["nodes", { list: "Text" }, 2], ["home", "Text", 3], ["deployment", "Data", 4],
    ["incarnation", "Data", 5],
  ], {
    incarnation: { optional: true },
  });

export interface ServerFrame_Words {
  lines: string;
}
export const ServerFrame_Words: Struct<ServerFrame_Words> =
  struct(0, 1, 0, () => [
    ["lines", "Text", 0],
  ]);

export interface Tally {
  counts: bigint[]; voters: number; ended: boolean; chosen: bigint[]; seq: bigint;
}
export const Tally: Struct<Tally> =
  struct(2, 2, 0, () => [
    ["counts", { list: "BigUint64" }, 0], ["voters", "Uint32", 0], ["ended", "Bool", 32],
    ["chosen", { list: "BigUint64" }, 1], ["seq", "BigUint64", 1],
  ], {
    ended: { optional: true }, chosen: { optional: true },
  });

export type TenantState =
  typeof TenantState.names[number] | "unknown";
export const TenantState = { names: [
  "active", "suspended", "deleting",
] } as const;

export interface Tombstone {
  why: Tombstone_Why; by: bigint; expired: boolean; replies: number; last_reply: bigint;
}
export const Tombstone: Struct<Tombstone> =
  struct(3, 0, 0, () => [
    ["why", Tombstone_Why, 0], ["by", "BigUint64", 1], ["expired", "Bool", 16], ["replies", "Uint32", 1],
    ["last_reply", "BigUint64", 2],
  ], {
    by: { json: "" }, expired: { optional: true }, replies: { optional: true }, last_reply: { optional: true },
  });

export type Tombstone_Why =
  typeof Tombstone_Why.names[number] | "unknown";
export const Tombstone_Why = { names: [
  "recalled", "hidden",
] } as const;

export type Visibility =
  typeof Visibility.names[number] | "unknown";
export const Visibility = { names: [
  "contacts", "everyone", "nobody",
] } as const;

export type WordAction =
  typeof WordAction.names[number] | "unknown";
export const WordAction = { names: [
  "refuse", "mask", "flag",
] } as const;
