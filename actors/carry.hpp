#pragma once

#include "actors/audit.hpp"
#include "actors/directory.hpp"
#include "actors/previews/preview_client.hpp"
#include "schema/cluster_settings.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <unordered_map>
#include <vector>

namespace parley {

/// Nodes talk in an actor system of their own: no worker of this one may be
/// lent to a peer, so it is never sent to in the sender's name.
inline void send_to_peer(const directory& to, node_id node, node_mails&& what) {
  if (auto peer = to.peers.find(node))
    caf::anon_send(peer, std::move(what));
}

/// For sessions of this node, in order.
inline void hand_to_routers(directory& to, std::vector<parcel>&& what) {
  auto hand_over = [](io_thread& thread, std::vector<parcel>&& mine) {
    if (!mine.empty() && thread.outgoing.put(std::move(mine)))
      caf::anon_send(thread.outgoing_router, caf::unit);
  };
  if (to.io_threads.size() == 1)
    return hand_over(to.io_threads.front(), std::move(what));
  std::vector<std::vector<parcel>> sorted(to.io_threads.size());
  for (auto& x : what)
    if (x.watched)
      std::ranges::for_each(sorted, [&x](auto& of_thread) { of_thread.push_back(x); });
    else
      sorted[to.thread_of(x.to)].push_back(std::move(x));
  for (size_t i = 0; i < sorted.size(); ++i)
    hand_over(to.io_threads[i], std::move(sorted[i]));
}

/// For the operators who gave the commands, on this node or another.
inline void hand_to_queries(directory& to, std::vector<outcome>&& what) {
  for (auto& x : what) {
    auto node = node_of_ticket(x.ticket);
    if (node != to.self) {
      node_mails mail;
      mail.items.emplace_back(std::move(x));
      send_to_peer(to, node, std::move(mail));
    } else if (auto admin_query = to.queries.take(x.ticket)) {
      caf::anon_send(admin_query, std::move(x));
    }
  }
}

/// Newer webhooks hold for all of this node at once.
inline void hand_to_dispatcher(directory& to, std::vector<dispatcher_event>&& what) {
  for (auto& x : what) {
    if (auto newer = std::get_if<settings_ptr>(&x)) {
      if (to.learn_settings(*newer))
        for (auto& shard : to.shards)
          caf::anon_send(shard, tick{});
      *newer = to.settings.get();
    }
    if (to.dispatcher && (!is_announcement(x) || to.settings.admit_announcement()))
      caf::anon_send(to.dispatcher, std::move(x));
  }
}

inline void hand_to_notifier(const directory& to, std::vector<push_job>&& what) {
  if (to.notifier)
    caf::anon_send(to.notifier, push_jobs{std::move(what)});
}

/// To the sessions of all I/O threads.
template <class Message>
void tell_routers(const directory& to, const Message& what) {
  for (auto& x : to.io_threads)
    caf::anon_send(x.outgoing_router, what);
}

/// Takes no more clients, sends those that are there away, and hands over what
/// this node leads.
inline void send_everybody_away(directory& from, const std::vector<listener_actor>& listeners) {
  from.draining = true;
  for (auto& x : listeners)
    caf::anon_send(x, drain{});
  tell_routers(from, drain{});
  if (from.controller)
    caf::anon_send(from.controller, drain{});
}

/// Sends a lazy append, or one that may wait. It does not wake the journal's thread
/// (storage/journal.cpp).
void send_deferred_append(caf::local_actor* sender, directory& dir, append&& what);

namespace detail {

/// Sends so that the receiver runs on the workers of its own actor system: those
/// of the sender may be another's, for each I/O thread has one.
template <class Self, class Handle, class Message>
void send_home(Self* self, const Handle& to, Message&& what) {
  caf::actor_cast<caf::abstract_actor*>(to)->eq_impl(caf::make_message_id(), self->ctrl(), nullptr,
                                                     std::forward<Message>(what));
}

/// Consecutive mail for one shard travels in one message.
template <class Batch, class Mail>
void carry_mail(const directory& to, std::vector<Mail>& mail) {
  if (mail.empty())
    return;
  auto first = shard_of(mail.front().to);
  if (std::all_of(mail.begin(), mail.end(), [first](auto& x) { return shard_of(x.to) == first; }))
    return caf::anon_send(to.shard(first), Batch{std::move(mail)});
  for (auto at = mail.begin(); at != mail.end();) {
    auto shard = shard_of(at->to);
    Batch batch;
    for (; at != mail.end() && shard_of(at->to) == shard; ++at)
      batch.items.push_back(std::move(*at));
    caf::anon_send(to.shard(shard), std::move(batch));
  }
}

/// Parcels for sessions of one node travel together.
inline void carry_parcels(directory& to, std::vector<parcel>& all) {
  if (all.empty())
    return;
  auto is_for_another = [&to](const parcel& x) { return node_of(x.to) != to.self; };
  if (std::none_of(all.begin(), all.end(), is_for_another))
    return hand_to_routers(to, std::move(all));
  std::unordered_map<node_id, node_mails> others;
  for (auto& x : all)
    if (is_for_another(x))
      others[node_of(x.to)].items.emplace_back(std::move(x));
  std::erase_if(all, is_for_another);
  hand_to_routers(to, std::move(all));
  for (auto& [node, mails] : others)
    send_to_peer(to, node, std::move(mails));
}

} // namespace detail

/// Sends what a step wants done. `as` tells which reader serves the loads.
template <class Self>
void carry(Self* self, directory& to, writer_id as, actions&& what) {
  for (auto& x : what.appends)
    if (x.lazy || x.may_wait)
      send_deferred_append(self, to, std::move(x));
    else
      detail::send_home(self, to.journals[x.group.value], std::move(x));
  for (auto& x : what.loads)
    detail::send_home(self, to.reader_of(x, as), std::move(x));
  // Tells go first, so that an inbox gets them before any request that follows a response.
  for (auto& x : what.tells)
    caf::anon_send(to.shard(shard_of(x.to.front())), std::move(x));
  detail::carry_parcels(to, what.parcels);
  detail::carry_mail<room_mails>(to, what.rooms);
  detail::carry_mail<inbox_mails>(to, what.inboxes);
  for (auto& x : what.relays)
    detail::send_home(self, to.shard(x.to), std::move(x));
  for (auto& x : what.files)
    detail::send_home(self, to.file_replicator, std::move(x));
  if (!what.webhooks.empty())
    hand_to_dispatcher(to, std::move(what.webhooks));
  if (!what.pushes.empty()) // After the webhooks, which have their apps.
    hand_to_notifier(to, std::move(what.pushes));
  for (auto& x : what.previews)
    to.previews->take(std::move(x));
  for (auto& x : what.erasures)
    caf::anon_send(to.purger, std::move(x));
  for (auto& x : what.audit_lines)
    audit_stored(x);
  if (!what.outcomes.empty())
    hand_to_queries(to, std::move(what.outcomes));
  to.hashes_waiting += what.hashes.size();
  for (auto& x : what.hashes)
    detail::send_home(self, to.hashers[x.user.low % to.hashers.size()], std::move(x));
}

/// Tells the inbox of `user` that a session which it may have let in is not there.
template <class Self>
void detach_from_inbox(Self* self, directory& to, user_id user, session_id session) {
  actions out;
  out.inboxes.push_back({user, detach{session}});
  carry(self, to, {session.value}, std::move(out));
}

} // namespace parley
