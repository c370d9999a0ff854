#pragma once

#include "actors/core/inbox/delivery/online_device.hpp"
#include "actors/core/inbox/list/conversation_list.hpp"
#include "actors/core/timeline/history_view.hpp"

#include <optional>

namespace parley::core {

// The delivery rule, per device and conversation: a message is pushed only if it is the next
// visible one after `sent` (sent + 1, within a stay) and the device's window has room; otherwise
// only the head moves. While sent < head, pages are read from history, within the window. So there
// are no modes: catching up, a resend and a slow device are all "sent is behind head", and old
// comes before new.

/// Returns the progress of a device whose stored cursor is `at`.
device_progress progress_at(const record::cursor& at, const list_entry& x);

/// Returns where a device starts that was new while the conversation rested, or 0.
seq_t start_of(const record::mailbox& box, device_id device, uint64_t seeded_at);

/// Takes what the device's login has said that it holds of this conversation.
void apply_resume(online_device& to, conversation_id id, const list_entry& x);

/// Returns true unless the device has acknowledged all that it can be pushed.
bool lacks_messages(const list_entry& x, const device_progress& p);

/// Returns true if the device also needs no receipt, which a crash may have lost.
bool is_settled_for(const list_entry& x, const device_progress& p);

/// Returns what the user may read of the conversation whose row this is.
history_view view_of(const list_entry& x, const std::vector<row>& conversation);

/// How far the device is, as far as it can be there.
device_progress& progress_of(online_device& to, conversation_id id, const list_entry& x);

/// The next message to push. The device passes over what lies before a stay as soon as it is told
/// where that begins; so nothing of it is said before the device has acknowledged all of the one
/// before: of that, something may be lost on its way.
std::optional<seq_t> next_of(const list_entry& x, const device_progress& p);

/// The stay that the device goes on with, or what is left of it if it is behind what has expired.
std::optional<record::stay> stay_ahead(const list_entry& x, const device_progress& p);

/// Where what is left of a conversation begins, from its row.
void learn_first(list_entry& of, const std::vector<row>& conversation);

/// What clients see of a conversation.
wire::conversation describe(conversation_id id, const list_entry& x);

/// Returns the part of that row which a read mark changes.
wire::counts counts_of(conversation_id id, const list_entry& x);

/// The same for one device, with the place where it goes on. It passes over what lies before the
/// stay that it is told of: while it is behind in an earlier one, that is the one.
wire::conversation describe_to(online_device& to, conversation_id id, const list_entry& x);

} // namespace parley::core
