// Generated from openapi.json by `npm run generate`. Do not edit.

import { path, Transport } from "./transport.js";
import type { CallOptions, CreateOptions, KeyedOptions, RangeOptions, Upload } from "./transport.js";
import type * as api from "./types.js";

/** Has a method for each route of docs/reference/routes.md. */
export class Backend extends Transport {
  /** Shows the node's features and limits. */
  async getLimits(
    options?: CallOptions,
  ): Promise<api.Limits> {
    return this.call({
      method: "GET", path: path`/v1/limits`, options,
    });
  }

  /** Lists the nodes that serve a user on the shortest path. */
  async findNodes(
    options?: CallOptions & api.FindNodesQuery,
  ): Promise<api.Way> {
    return this.call({
      method: "GET", path: path`/v1/route`, options,
    });
  }

  /** Gets this API as an OpenAPI document. */
  async getOpenApi(
    options?: CallOptions,
  ): Promise<object> {
    return this.call({
      method: "GET", path: path`/v1/openapi.json`, options,
    });
  }

  /** Creates an account. */
  async register(
    body: api.RegisterBody, options?: CallOptions,
  ): Promise<api.Done> {
    return this.call({
      method: "POST", path: path`/v1/users`, json: body, options,
    });
  }

  /** Lists all accounts. */
  async listAccounts(
    options?: CallOptions & api.ListAccountsQuery,
  ): Promise<api.AccountsPage> {
    return this.call({
      method: "GET", path: path`/v1/users`, options,
    });
  }

  /** Logs in, and returns the token for all other requests. */
  async logIn(
    body: api.LogInBody, options?: CallOptions,
  ): Promise<api.Session> {
    return this.call({
      method: "POST", path: path`/v1/sessions`, json: body, options,
    });
  }

  /** Shows your profile. */
  async getOwnProfile(
    options?: CallOptions,
  ): Promise<api.Profile> {
    return this.call({
      method: "GET", path: path`/v1/me`, options,
    });
  }

  /** Changes your profile, and the audience of your presence. */
  async changeOwnProfile(
    body: api.ChangeOwnProfileBody, options?: CallOptions,
  ): Promise<api.Profile> {
    return this.call({
      method: "PATCH", path: path`/v1/me`, json: body, options,
    });
  }

  /** Closes your account for good. */
  async closeOwnAccount(
    options?: CallOptions,
  ): Promise<api.ClosedAccount> {
    return this.call({
      method: "DELETE", path: path`/v1/me`, options,
    });
  }

  /** Shows a user's profile; the scope users allows it, too. */
  async getProfile(
    name: string, options?: CallOptions,
  ): Promise<api.Profile> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}`, options,
    });
  }

  /** Creates an account without a password, or changes the given fields. */
  async putUser(
    name: string, body: api.PutUserBody, options?: CallOptions,
  ): Promise<api.User> {
    return this.call({
      method: "PUT", path: path`/v1/users/${name}`, json: body, options,
    });
  }

  /** Closes an account. */
  async closeAccount(
    name: string, options?: CallOptions,
  ): Promise<api.ClosedAccount> {
    return this.call({
      method: "DELETE", path: path`/v1/users/${name}`, options,
    });
  }

  /** Downloads a user's picture. */
  async downloadAvatar(
    name: string, options?: RangeOptions & api.DownloadAvatarQuery,
  ): Promise<Response> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}/avatar`, options, raw: true,
    });
  }

  /** Shows the profiles of several users. */
  async listPeople(
    options: CallOptions & api.ListPeopleQuery,
  ): Promise<api.PeoplePage> {
    return this.call({
      method: "GET", path: path`/v1/people`, options,
    });
  }

  /** Finds users in a directory by their display names. */
  async findPeople(
    options: CallOptions & api.FindPeopleQuery,
  ): Promise<api.PeoplePage> {
    return this.call({
      method: "GET", path: path`/v1/directory/people`, options,
    });
  }

  /** Finds rooms in a directory by their titles. */
  async findRooms(
    options: CallOptions & api.FindRoomsQuery,
  ): Promise<api.RoomsPage> {
    return this.call({
      method: "GET", path: path`/v1/directory/rooms`, options,
    });
  }

  /** Lists the open rooms of a directory, with member counts. */
  async browseRooms(
    options?: CallOptions & api.BrowseRoomsQuery,
  ): Promise<api.ActiveRooms> {
    return this.call({
      method: "GET", path: path`/v1/directory/open-rooms`, options,
    });
  }

  /** Shows whether users are online. */
  async getPresence(
    options: CallOptions & api.GetPresenceQuery,
  ): Promise<api.PresenceList> {
    return this.call({
      method: "GET", path: path`/v1/presence`, options,
    });
  }

  /** Lists your devices. */
  async listDevices(
    options?: CallOptions,
  ): Promise<api.DeviceList> {
    return this.call({
      method: "GET", path: path`/v1/devices`, options,
    });
  }

  /** Logs all your other devices out. */
  async revokeOtherDevices(
    options: CallOptions & api.RevokeOtherDevicesQuery,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/devices`, options,
    });
  }

  /** Shows when you were online. */
  async getOwnOnlineTimes(
    options?: CallOptions & api.GetOwnOnlineTimesQuery,
  ): Promise<api.OnlineTimes> {
    return this.call({
      method: "GET", path: path`/v1/me/online-times`, options,
    });
  }

  /** Shows when a user was online. */
  async getOnlineTimes(
    name: string, options?: CallOptions & api.GetOnlineTimesQuery,
  ): Promise<api.OnlineTimes> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}/online-times`, options,
    });
  }

  /** Gives the node the push token of this device. */
  async setPush(
    body: api.SetPushBody, options?: CallOptions,
  ): Promise<api.PushState> {
    return this.call({
      method: "PUT", path: path`/v1/me/push`, json: body, options,
    });
  }

  /** Shows the push apps with their public keys, and your quiet hours. */
  async getPush(
    options?: CallOptions,
  ): Promise<api.PushState> {
    return this.call({
      method: "GET", path: path`/v1/me/push`, options,
    });
  }

  /** Removes the push tokens of this device. */
  async removePush(
    options?: CallOptions,
  ): Promise<api.PushState> {
    return this.call({
      method: "DELETE", path: path`/v1/me/push`, options,
    });
  }

  /** Sets your quiet hours, or removes them if the object is empty. */
  async setQuietHours(
    body: api.SetQuietHoursBody, options?: CallOptions,
  ): Promise<api.PushState> {
    return this.call({
      method: "PUT", path: path`/v1/me/quiet-hours`, json: body, options,
    });
  }

  /** Sets who may write to you, add you to rooms and mention you. */
  async changePrivacy(
    body: api.ChangePrivacyBody, options?: CallOptions,
  ): Promise<api.Privacy> {
    return this.call({
      method: "PATCH", path: path`/v1/me/privacy`, json: body, options,
    });
  }

  /** Shows your privacy settings. */
  async getPrivacy(
    options?: CallOptions,
  ): Promise<api.Privacy> {
    return this.call({
      method: "GET", path: path`/v1/me/privacy`, options,
    });
  }

  /** Lists your invitations; join a room to accept one, or leave it to decline. */
  async listInvitations(
    options?: CallOptions & api.ListInvitationsQuery,
  ): Promise<api.InvitationsPage> {
    return this.call({
      method: "GET", path: path`/v1/invitations`, options,
    });
  }

  /** Reports messages, a conversation or a user. */
  async report(
    body: api.ReportBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "POST", path: path`/v1/reports`, json: body, options,
    });
  }

  /** Lists the reports that you made. */
  async listReports(
    options?: CallOptions,
  ): Promise<api.ReportList> {
    return this.call({
      method: "GET", path: path`/v1/me/reports`, options,
    });
  }

  /** Sends or answers a contact request, removes a contact, or blocks a user. */
  async changeContact(
    name: string, change: api.ContactChange, body: api.ChangeContactBody, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "POST", path: path`/v1/contacts/${name}/${change}`, json: body, options,
    });
  }

  /** Lists your contacts, contact requests or blocked users. */
  async listContacts(
    options?: CallOptions & api.ListContactsQuery,
  ): Promise<api.ContactsPage> {
    return this.call({
      method: "GET", path: path`/v1/contacts`, options,
    });
  }

  /** Sends a message, and answers once it is durable. */
  async sendMessage(
    conversation: string, body: api.SendMessageBody, options?: KeyedOptions,
  ): Promise<api.Sent> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/messages`, json: body, options, keyed: true,
    });
  }

  /** Reads a range of messages, by default the last 50. */
  async listMessages(
    conversation: string, options?: CallOptions & api.ListMessagesQuery,
  ): Promise<api.MessagesPage> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/messages`, options,
    });
  }

  /** Sends a message to each of several users. */
  async sendToMany(
    body: api.SendToManyBody, options?: KeyedOptions,
  ): Promise<api.Mailing> {
    return this.call({
      method: "POST", path: path`/v1/messages`, json: body, options, keyed: true,
    });
  }

  /** Edits a message of yours. */
  async editMessage(
    conversation: string, seq: number, body: api.EditMessageBody, options?: KeyedOptions,
  ): Promise<api.Sent> {
    return this.call({
      method: "PATCH", path: path`/v1/conversations/${conversation}/messages/${seq}`, json: body, options, keyed: true,
    });
  }

  /** Recalls a message for all, or with for=me hides it from you. */
  async removeMessage(
    conversation: string, seq: number, options?: KeyedOptions & api.RemoveMessageQuery,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/conversations/${conversation}/messages/${seq}`, options, keyed: true,
    });
  }

  /** Lists the original of a message and its edits. */
  async listVersions(
    conversation: string, seq: number, options?: CallOptions,
  ): Promise<api.VersionsPage> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/messages/${seq}/versions`, options,
    });
  }

  /** Lists the members who have read a message. */
  async listReaders(
    conversation: string, seq: number, options?: CallOptions & api.ListReadersQuery,
  ): Promise<api.ReadersPage> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/messages/${seq}/readers`, options,
    });
  }

  /** Tells whether a message has reached a user, and which rule holds it back. */
  async getDelivery(
    conversation: string, seq: number, name: string, options?: CallOptions,
  ): Promise<api.Delivery> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/messages/${seq}/delivery/${name}`, options,
    });
  }

  /** Reacts to a message. */
  async addReaction(
    conversation: string, seq: number, options: KeyedOptions & api.AddReactionQuery,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/conversations/${conversation}/messages/${seq}/reactions`, options, keyed: true,
    });
  }

  /** Lists the users who have reacted to a message, with their reactions. */
  async listReactions(
    conversation: string, seq: number, options?: CallOptions & api.ListReactionsQuery,
  ): Promise<api.ReactionsPage> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/messages/${seq}/reactions`, options,
    });
  }

  /** Takes a reaction back. */
  async removeReaction(
    conversation: string, seq: number, options: KeyedOptions & api.RemoveReactionQuery,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/conversations/${conversation}/messages/${seq}/reactions`, options, keyed: true,
    });
  }

  /** Marks the replies to a message as read, or follows or unfollows them. */
  async changeThread(
    conversation: string, seq: number, body: api.ChangeThreadBody, options?: CallOptions,
  ): Promise<api.Thread> {
    return this.call({
      method: "PUT", path: path`/v1/conversations/${conversation}/threads/${seq}`, json: body, options,
    });
  }

  /** Lists the threads that you follow, with their unread replies. */
  async listThreads(
    conversation: string, options?: CallOptions & api.ListThreadsQuery,
  ): Promise<api.ThreadsPage> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/threads`, options,
    });
  }

  /** Sends a text in UTF-8 that members read while its chunks arrive. */
  async growMessage(
    conversation: string, body: Upload, options?: KeyedOptions & api.GrowMessageQuery,
  ): Promise<api.Sent> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/growing`, bytes: body, options, keyed: true,
    });
  }

  /** Stops a growing message whose writer allows that. */
  async stopGrowing(
    conversation: string, body: api.StopGrowingBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/growing/stop`, json: body, options,
    });
  }

  /** Lists your conversations. */
  async listConversations(
    options?: CallOptions & api.ListConversationsQuery,
  ): Promise<api.ConversationsPage> {
    return this.call({
      method: "GET", path: path`/v1/conversations`, options,
    });
  }

  /** Pins, mutes or hides a conversation, marks it as unread, or sets its notifications. */
  async changeConversation(
    conversation: string, body: api.ChangeConversationBody, options?: CallOptions,
  ): Promise<api.Conversation> {
    return this.call({
      method: "PATCH", path: path`/v1/conversations/${conversation}`, json: body, options,
    });
  }

  /** Deletes a room or a direct chat permanently, and answers 202 if that takes longer. */
  async deleteConversation(
    conversation: string, options?: KeyedOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "DELETE", path: path`/v1/conversations/${conversation}`, options, keyed: true,
    });
  }

  /** Makes new messages disappear after a time; in a direct chat, only your own. */
  async setDisappearing(
    conversation: string, body: api.SetDisappearingBody, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "PATCH", path: path`/v1/conversations/${conversation}/disappearing`, json: body, options,
    });
  }

  /** Marks all messages up to the given seq as read. */
  async markRead(
    conversation: string, body: api.MarkReadBody, options?: CallOptions,
  ): Promise<api.Conversation> {
    return this.call({
      method: "PUT", path: path`/v1/conversations/${conversation}/read`, json: body, options,
    });
  }

  /** Shows others that you are typing. */
  async showTyping(
    conversation: string, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/typing`, options,
    });
  }

  /** Finds messages that have all of the words. */
  async searchMessages(
    conversation: string, body: api.SearchMessagesBody, options?: CallOptions & api.SearchMessagesQuery,
  ): Promise<api.Found> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/search`, json: body, options,
    });
  }

  /** Uploads a file: the body is its bytes. */
  async uploadFile(
    body: Upload, options?: CallOptions,
  ): Promise<api.Upload> {
    return this.call({
      method: "POST", path: path`/v1/files`, bytes: body, options,
    });
  }

  /** Uploads a file with PUT, as curl -T does. */
  async putFile(
    body: Upload, options?: CallOptions,
  ): Promise<api.Upload> {
    return this.call({
      method: "PUT", path: path`/v1/files`, bytes: body, options,
    });
  }

  /** Uploads a part of a file; the answer has the number of bytes received so far. */
  async uploadPart(
    sha256: api.Bytes, body: Upload, options: CallOptions & api.UploadPartQuery,
  ): Promise<api.FileState> {
    return this.call({
      method: "PUT", path: path`/v1/files/${sha256}`, bytes: body, options,
    });
  }

  /** Downloads a file of a message, or a range of it. */
  async downloadFile(
    conversation: string, seq: number, options?: RangeOptions & api.DownloadFileQuery,
  ): Promise<Response> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/messages/${seq}/file`, options, raw: true,
    });
  }

  /** Makes a file of a message yours, so that you may send it in other messages. */
  async keepFile(
    conversation: string, seq: number, options?: CallOptions & api.KeepFileQuery,
  ): Promise<api.FileState> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/messages/${seq}/file/keep`, options,
    });
  }

  /** Creates a room. */
  async createRoom(
    body: api.CreateRoomBody, options?: KeyedOptions,
  ): Promise<api.Change> {
    return this.call({
      method: "POST", path: path`/v1/rooms`, json: body, options, keyed: true,
    });
  }

  /** Lists all rooms. */
  async listRooms(
    options?: CallOptions & api.ListRoomsQuery,
  ): Promise<api.RoomsPage> {
    return this.call({
      method: "GET", path: path`/v1/rooms`, options,
    });
  }

  /** Shows a room. */
  async getRoom(
    room: string, options?: CallOptions,
  ): Promise<api.Room> {
    return this.call({
      method: "GET", path: path`/v1/rooms/${room}`, options,
    });
  }

  /** Changes the settings of a room. */
  async changeRoom(
    room: string, body: api.ChangeRoomBody, options?: CallOptions,
  ): Promise<api.Change> {
    return this.call({
      method: "PATCH", path: path`/v1/rooms/${room}`, json: body, options,
    });
  }

  /** Dissolves a room, so that members can only read it and leave it. */
  async dissolveRoom(
    room: string, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}`, options,
    });
  }

  /** Creates the managed room with the app's key, or updates the given fields. */
  async putRoom(
    room: string, body: api.PutRoomBody, options?: CallOptions & CreateOptions,
  ): Promise<api.Room> {
    return this.call({
      method: "PUT", path: path`/v1/rooms/${room}`, json: body, options,
    });
  }

  /** Pins a message for all members. */
  async pinMessage(
    room: string, seq: number, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "PUT", path: path`/v1/rooms/${room}/pins/${seq}`, options,
    });
  }

  /** Unpins a message. */
  async unpinMessage(
    room: string, seq: number, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}/pins/${seq}`, options,
    });
  }

  /** Reads the pinned messages that you may see. */
  async listPins(
    room: string, options?: CallOptions & api.ListPinsQuery,
  ): Promise<api.MessagesPage> {
    return this.call({
      method: "GET", path: path`/v1/rooms/${room}/pins`, options,
    });
  }

  /** Lists the members of a room, and shows its settings. */
  async listMembers(
    room: string, options?: CallOptions & api.ListMembersQuery,
  ): Promise<api.MembersPage> {
    return this.call({
      method: "GET", path: path`/v1/rooms/${room}/members`, options,
    });
  }

  /** Adds members. */
  async addMembers(
    room: string, body: api.AddMembersBody, options?: CallOptions,
  ): Promise<api.Change> {
    return this.call({
      method: "POST", path: path`/v1/rooms/${room}/members`, json: body, options,
    });
  }

  /** Changes a member's role, mute or data. */
  async changeMember(
    room: string, member: string, body: api.ChangeMemberBody, options?: CallOptions,
  ): Promise<api.Change> {
    return this.call({
      method: "PATCH", path: path`/v1/rooms/${room}/members/${member}`, json: body, options,
    });
  }

  /** Removes a member. */
  async removeMember(
    room: string, member: string, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}/members/${member}`, options,
    });
  }

  /** Takes one or all messages of a user off the screens of a live room. */
  async clearLiveMessages(
    room: string, member: string, options?: CallOptions & api.ClearLiveMessagesQuery,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}/live-messages/${member}`, options,
    });
  }

  /** Bans a user, and can recall the user's recent messages. */
  async ban(
    room: string, member: string, body: api.BanBody, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "PUT", path: path`/v1/rooms/${room}/bans/${member}`, json: body, options,
    });
  }

  /** Ends a ban. */
  async unban(
    room: string, member: string, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}/bans/${member}`, options,
    });
  }

  /** Admits a user who has asked to join. */
  async approveRequest(
    room: string, member: string, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "PUT", path: path`/v1/rooms/${room}/requests/${member}`, options,
    });
  }

  /** Refuses a user who has asked to join. */
  async refuseRequest(
    room: string, member: string, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}/requests/${member}`, options,
    });
  }

  /** Shows admins the room's log of invitations, bans and mutes, newest first. */
  async getRoomLog(
    room: string, options?: CallOptions & api.GetRoomLogQuery,
  ): Promise<api.RoomLogPage> {
    return this.call({
      method: "GET", path: path`/v1/rooms/${room}/log`, options,
    });
  }

  /** Makes a link into a room; only this answer has its code. */
  async makeLink(
    room: string, body: api.MakeLinkBody, options?: CallOptions,
  ): Promise<api.LinkList> {
    return this.call({
      method: "POST", path: path`/v1/rooms/${room}/links`, json: body, options,
    });
  }

  /** Lists your links into a room; admins get all of its links. */
  async listLinks(
    room: string, options?: CallOptions,
  ): Promise<api.LinkList> {
    return this.call({
      method: "GET", path: path`/v1/rooms/${room}/links`, options,
    });
  }

  /** Joins a room by a link, or shows the room to which the link leads. */
  async enterByLink(
    room: string, body: api.EnterByLinkBody, options?: CallOptions,
  ): Promise<api.Change | api.Invitation> {
    return this.call({
      method: "POST", path: path`/v1/rooms/${room}/enter`, json: body, options,
    });
  }

  /** Revokes a link. */
  async revokeLink(
    room: string, link: api.ShortId, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}/links/${link}`, options,
    });
  }

  /** Joins a room, or asks an admin for admission and answers 202. */
  async joinRoom(
    room: string, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "PUT", path: path`/v1/rooms/${room}/members/me`, options,
    });
  }

  /** Leaves a room. */
  async leaveRoom(
    room: string, options?: CallOptions,
  ): Promise<api.Change | undefined> {
    return this.call({
      method: "DELETE", path: path`/v1/rooms/${room}/members/me`, options,
    });
  }

  /** Makes a device token, and the account without a password if it does not exist. */
  async importAccount(
    name: string, body: api.ImportAccountBody = {}, options?: CallOptions,
  ): Promise<api.Session> {
    return this.call({
      method: "POST", path: path`/v1/users/${name}/sessions`, json: body, options,
    });
  }

  /** Issues a short token for a user, and creates the account if it does not exist. */
  async issueToken(
    name: string, body: api.IssueTokenBody, options?: CallOptions,
  ): Promise<api.ShortToken> {
    return this.call({
      method: "POST", path: path`/v1/users/${name}/tokens`, json: body, options,
    });
  }

  /** Issues a read-only token for anonymous viewers of watchable rooms. */
  async issueViewerToken(
    body: api.IssueViewerTokenBody, options?: CallOptions,
  ): Promise<api.ShortToken> {
    return this.call({
      method: "POST", path: path`/v1/viewer-tokens`, json: body, options,
    });
  }

  /** Lists the users whom a user has blocked. */
  async listBlocks(
    name: string, options?: CallOptions & api.ListBlocksQuery,
  ): Promise<api.ContactsPage> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}/blocks`, options,
    });
  }

  /** Imports a part of a conversation from another system. */
  async importBatch(
    body: api.ImportBatchBody, options?: CallOptions,
  ): Promise<api.Imported> {
    return this.call({
      method: "POST", path: path`/v1/imports`, json: body, options,
    });
  }

  /** Shows the settings and the current and past members of a conversation. */
  async exportConversation(
    conversation: string, options?: CallOptions & api.ExportConversationQuery,
  ): Promise<api.Exported> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/export`, options,
    });
  }

  /** Lists all direct chats. */
  async listChats(
    options?: CallOptions & api.ListChatsQuery,
  ): Promise<api.RoomsPage> {
    return this.call({
      method: "GET", path: path`/v1/chats`, options,
    });
  }

  /** Confirms batches of a feed, and leases the next ones. */
  async pullFeed(
    feed: number, body: api.PullFeedBody = {}, options?: CallOptions,
  ): Promise<api.PulledFeed> {
    return this.call({
      method: "POST", path: path`/v1/feeds/${feed}/pull`, json: body, options,
    });
  }

  /** Confirms batches of a feed, or extends their leases. */
  async settleFeed(
    feed: number, body: api.SettleFeedBody = {}, options?: CallOptions,
  ): Promise<api.SettledFeed> {
    return this.call({
      method: "POST", path: path`/v1/feeds/${feed}/settle`, json: body, options,
    });
  }

  /** Reads one page of all that is stored about a user. */
  async exportUser(
    name: string, options?: CallOptions & api.ExportUserQuery,
  ): Promise<api.UserExport> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}/export`, options,
    });
  }

  /** Downloads a file that a user has uploaded, also one that no message has. */
  async exportUserFile(
    name: string, sha256: api.Bytes, options?: RangeOptions,
  ): Promise<Response> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}/export/files/${sha256}`, options, raw: true,
    });
  }

  /** Keeps a user out, stops their notifications, and frees their seat in the tenant. */
  async deactivateUser(
    name: string, body: api.DeactivateUserBody = {}, options?: CallOptions,
  ): Promise<api.User> {
    return this.call({
      method: "POST", path: path`/v1/users/${name}/deactivate`, json: body, options,
    });
  }

  /** Lets a deactivated user in again, if the tenant has a free seat. */
  async reactivateUser(
    name: string, options?: CallOptions,
  ): Promise<api.User> {
    return this.call({
      method: "POST", path: path`/v1/users/${name}/reactivate`, options,
    });
  }

  /** Closes an account, and begins to erase its data from the disks of all nodes. */
  async eraseUser(
    name: string, options?: CallOptions,
  ): Promise<api.Erasure> {
    return this.call({
      method: "POST", path: path`/v1/users/${name}/erasure`, options,
    });
  }

  /** Tells whether a user's data is gone from the disks of all nodes. */
  async getErasure(
    name: string, options?: CallOptions,
  ): Promise<api.Erasure> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}/erasure`, options,
    });
  }

  /** Tells how far the deletion of an account has come. */
  async getUserDeletion(
    name: string, options?: CallOptions,
  ): Promise<api.Deletion> {
    return this.call({
      method: "GET", path: path`/v1/users/${name}/deletion`, options,
    });
  }

  /** Sends a message to every account. */
  async broadcast(
    body: api.BroadcastBody = {}, options?: KeyedOptions,
  ): Promise<api.Sent> {
    return this.call({
      method: "POST", path: path`/v1/broadcasts`, json: body, options, keyed: true,
    });
  }

  /** Lists one shard's notices about users who were offline when a message came. */
  async listNotices(
    options?: CallOptions & api.ListNoticesQuery,
  ): Promise<api.NoticesPage> {
    return this.call({
      method: "GET", path: path`/v1/notices`, options,
    });
  }

  /** Confirms notices, so that they do not come again. */
  async confirmNotices(
    body: api.ConfirmNoticesBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "POST", path: path`/v1/notices/confirm`, json: body, options,
    });
  }

  /** Adds named data to anybody's message. */
  async annotateMessage(
    conversation: string, seq: number, annotation: string, body: api.AnnotateMessageBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/conversations/${conversation}/messages/${seq}/annotations/${annotation}`,
      json: body, options,
    });
  }

  /** Removes an annotation, or the link preview of your message. */
  async removeAnnotation(
    conversation: string, seq: number, annotation: string, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/conversations/${conversation}/messages/${seq}/annotations/${annotation}`,
      options,
    });
  }

  /** Replaces your vote in a poll. */
  async vote(
    conversation: string, seq: number, body: api.VoteBody, options?: CallOptions,
  ): Promise<api.Tally> {
    return this.call({
      method: "PUT", path: path`/v1/conversations/${conversation}/messages/${seq}/vote`, json: body, options,
    });
  }

  /** Lists who has voted for what in a poll. */
  async listVotes(
    conversation: string, seq: number, options?: CallOptions & api.ListVotesQuery,
  ): Promise<api.ReactionsPage> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/messages/${seq}/votes`, options,
    });
  }

  /** Ends a poll. */
  async endPoll(
    conversation: string, seq: number, options?: CallOptions,
  ): Promise<api.Tally> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/messages/${seq}/end-poll`, options,
    });
  }

  /** Sends a small event to the members who are online, without storing it. */
  async sendSignal(
    conversation: string, body: api.SendSignalBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/signals`, json: body, options,
    });
  }

  /** Stores a message that the node sends later. */
  async scheduleMessage(
    conversation: string, body: api.ScheduleMessageBody, options?: KeyedOptions,
  ): Promise<api.Scheduled> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/scheduled`, json: body, options, keyed: true,
    });
  }

  /** Lists your scheduled messages that wait or were refused. */
  async listScheduled(
    options?: CallOptions & api.ListScheduledQuery,
  ): Promise<api.ScheduledPage> {
    return this.call({
      method: "GET", path: path`/v1/scheduled`, options,
    });
  }

  /** Cancels a scheduled message, or dismisses one that was refused. */
  async cancelScheduled(
    conversation: string, scheduled: api.ShortId, options?: CallOptions,
  ): Promise<api.Scheduled> {
    return this.call({
      method: "DELETE", path: path`/v1/conversations/${conversation}/scheduled/${scheduled}`, options,
    });
  }

  /** Asks for the event timer.unread for each member who has not read the message in time. */
  async setReminder(
    conversation: string, seq: number, body: api.SetReminderBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/conversations/${conversation}/messages/${seq}/reminder`, json: body, options,
    });
  }

  /** Cancels the reminder of a message. */
  async cancelReminder(
    conversation: string, seq: number, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/conversations/${conversation}/messages/${seq}/reminder`, options,
    });
  }

  /** Lists the messages with pictures or files, newest first. */
  async listFiles(
    conversation: string, options?: CallOptions & api.ListFilesQuery,
  ): Promise<api.Found> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/files`, options,
    });
  }

  /** Searches your conversations, the most recently active first. */
  async searchAll(
    body: api.SearchAllBody, options?: CallOptions & api.SearchAllQuery,
  ): Promise<api.FoundAll> {
    return this.call({
      method: "POST", path: path`/v1/search`, json: body, options,
    });
  }

  /** Lists the threads with unread replies that you follow, in all conversations. */
  async listUnreadThreads(
    options?: CallOptions & api.ListUnreadThreadsQuery,
  ): Promise<api.UnreadThreadsPage> {
    return this.call({
      method: "GET", path: path`/v1/threads`, options,
    });
  }

  /** Marks all your conversations and threads as read. */
  async markAllRead(
    options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "POST", path: path`/v1/read`, options,
    });
  }

  /** Lists rooms by tags, type and member, the most recently active first. */
  async queryRooms(
    options?: CallOptions & api.QueryRoomsQuery,
  ): Promise<api.ActiveRooms> {
    return this.call({
      method: "GET", path: path`/v1/active-rooms`, options,
    });
  }

  /** Creates, suspends or resumes a tenant. */
  async putTenant(
    tenant: string, body: api.PutTenantBody, options?: CallOptions,
  ): Promise<api.Tenant> {
    return this.call({
      method: "PUT", path: path`/v1/tenants/${tenant}`, json: body, options,
    });
  }

  /** Shows a tenant, and how far its deletion has come. */
  async getTenant(
    tenant: string, options?: CallOptions,
  ): Promise<api.Tenant> {
    return this.call({
      method: "GET", path: path`/v1/tenants/${tenant}`, options,
    });
  }

  /** Begins to delete a tenant with all that belongs to it. */
  async deleteTenant(
    tenant: string, options?: CallOptions,
  ): Promise<api.Tenant> {
    return this.call({
      method: "DELETE", path: path`/v1/tenants/${tenant}`, options,
    });
  }

  /** Changes the given quotas of a tenant. */
  async putQuotas(
    tenant: string, body: api.PutQuotasBody, options?: CallOptions,
  ): Promise<api.Tenant> {
    return this.call({
      method: "PUT", path: path`/v1/tenants/${tenant}/quotas`, json: body, options,
    });
  }

  /** Shows a tenant's users, active users, messages and stored bytes in a month, by day. */
  async getUsage(
    tenant: string, options?: CallOptions & api.GetUsageQuery,
  ): Promise<api.Usage> {
    return this.call({
      method: "GET", path: path`/v1/tenants/${tenant}/usage`, options,
    });
  }

  /** Lists all tenants. */
  async listTenants(
    options?: CallOptions & api.ListTenantsQuery,
  ): Promise<api.TenantsPage> {
    return this.call({
      method: "GET", path: path`/v1/tenants`, options,
    });
  }

  /** Suspends a tenant, and deletes it after some days; a repeat keeps the date. */
  async scheduleTenantDeletion(
    tenant: string, body: api.ScheduleTenantDeletionBody, options?: CallOptions,
  ): Promise<api.Deletion> {
    return this.call({
      method: "PUT", path: path`/v1/tenants/${tenant}/deletion`, json: body, options,
    });
  }

  /** Cancels the scheduled deletion of a tenant. */
  async cancelTenantDeletion(
    tenant: string, options?: CallOptions,
  ): Promise<api.Tenant> {
    return this.call({
      method: "DELETE", path: path`/v1/tenants/${tenant}/deletion`, options,
    });
  }

  /** Tells when the deletion or erasure of a tenant begins, or how far it has come. */
  async getTenantDeletion(
    tenant: string, options?: CallOptions,
  ): Promise<api.Deletion> {
    return this.call({
      method: "GET", path: path`/v1/tenants/${tenant}/deletion`, options,
    });
  }

  /** Lists the changes of access, keys, settings and tenants, and the exports and deletions. */
  async listAuditRecords(
    options?: CallOptions & api.ListAuditRecordsQuery,
  ): Promise<api.AuditPage> {
    return this.call({
      method: "GET", path: path`/v1/audit-records`, options,
    });
  }

  /** Creates or replaces a room type. */
  async putRoomType(
    type: string, body: api.PutRoomTypeBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/room-types/${type}`, json: body, options,
    });
  }

  /** Deletes a room type. */
  async deleteRoomType(
    type: string, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/room-types/${type}`, options,
    });
  }

  /** Creates or replaces a profile of rights. */
  async putRightsProfile(
    profile: string, body: api.PutRightsProfileBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/rights-profiles/${profile}`, json: body, options,
    });
  }

  /** Deletes a profile of rights. */
  async deleteRightsProfile(
    profile: string, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/rights-profiles/${profile}`, options,
    });
  }

  /** Shows all room types and profiles of rights. */
  async listRights(
    options?: CallOptions,
  ): Promise<api.RightsSettings> {
    return this.call({
      method: "GET", path: path`/v1/rights`, options,
    });
  }

  /** Adds users of no tenant to a tenant's room. */
  async addOutsiders(
    room: string, body: api.AddOutsidersBody, options?: CallOptions,
  ): Promise<api.Change> {
    return this.call({
      method: "POST", path: path`/v1/rooms/${room}/outsiders`, json: body, options,
    });
  }

  /** Replaces a word list of the tenant or of a room type. */
  async putWords(
    action: string, body: Upload, options?: CallOptions & api.PutWordsQuery,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/words/${action}`, bytes: body, options,
    });
  }

  /** Shows a word list of the tenant or of a room type. */
  async getWords(
    action: string, options?: CallOptions & api.GetWordsQuery,
  ): Promise<string> {
    return this.call({
      method: "GET", path: path`/v1/words/${action}`, options, text: true,
    });
  }

  /** Changes the given settings of the whole app. */
  async putSettings(
    body: api.PutSettingsBody, options?: CallOptions,
  ): Promise<api.AppSettings> {
    return this.call({
      method: "PUT", path: path`/v1/settings`, json: body, options,
    });
  }

  /** Shows the settings of the whole app. */
  async getSettings(
    options?: CallOptions,
  ): Promise<api.AppSettings> {
    return this.call({
      method: "GET", path: path`/v1/settings`, options,
    });
  }

  /** Replaces a word list of the whole app. */
  async putAppWords(
    action: string, body: Upload, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/settings/words/${action}`, bytes: body, options,
    });
  }

  /** Shows a word list of the whole app. */
  async getAppWords(
    action: string, options?: CallOptions,
  ): Promise<string> {
    return this.call({
      method: "GET", path: path`/v1/settings/words/${action}`, options, text: true,
    });
  }

  /** Lists the cases that reports and word lists have opened. */
  async listCases(
    options?: CallOptions & api.ListCasesQuery,
  ): Promise<api.CasesPage> {
    return this.call({
      method: "GET", path: path`/v1/cases`, options,
    });
  }

  /** Shows a case with its evidence. */
  async getCase(
    conversation: string, seq: number, options?: CallOptions & api.GetCaseQuery,
  ): Promise<api.Case> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/cases/${seq}`, options,
    });
  }

  /** Deletes a case with its evidence. */
  async deleteCase(
    conversation: string, seq: number, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/conversations/${conversation}/cases/${seq}`, options,
    });
  }

  /** Dismisses a case, or erases its messages. */
  async decideCase(
    conversation: string, seq: number, body: api.DecideCaseBody, options?: CallOptions,
  ): Promise<api.Case> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/cases/${seq}/decision`, json: body, options,
    });
  }

  /** Deletes a room or a direct chat, and begins to erase its data from the disks of all nodes. */
  async eraseConversation(
    conversation: string, options?: KeyedOptions,
  ): Promise<api.Deletion> {
    return this.call({
      method: "POST", path: path`/v1/conversations/${conversation}/erasure`, options, keyed: true,
    });
  }

  /** Tells how far the deletion or erasure of a conversation has come. */
  async getConversationDeletion(
    conversation: string, options?: CallOptions,
  ): Promise<api.Deletion> {
    return this.call({
      method: "GET", path: path`/v1/conversations/${conversation}/deletion`, options,
    });
  }

  /** Deletes a tenant, and begins to erase its data from the disks of all nodes. */
  async eraseTenant(
    tenant: string, options?: CallOptions,
  ): Promise<api.Deletion> {
    return this.call({
      method: "POST", path: path`/v1/tenants/${tenant}/erasure`, options,
    });
  }

  /** Changes your password; all your other devices are logged out. */
  async changePassword(
    body: api.ChangePasswordBody, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "PUT", path: path`/v1/me/password`, json: body, options,
    });
  }

  /** Logs a device out. */
  async revokeDevice(
    device: api.ShortId, options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/devices/${device}`, options,
    });
  }

  /** Logs this device out. */
  async logOut(
    options?: CallOptions,
  ): Promise<void> {
    return this.call({
      method: "DELETE", path: path`/v1/sessions/current`, options,
    });
  }
}
