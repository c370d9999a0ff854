package parley.chat

import parley.chat.model.Message
import parley.chat.model.Profile

/** How far an own message has come, by the furthest other member. */
enum class ReceiptState { SENT, DELIVERED, READ }

/** A message, an event or a tombstone in a [Window]. */
data class WindowRow @JvmOverloads constructor(
    /** Stays the same while the window is open, also when the node stores an own message. */
    val key: String,
    /** Its `seq` is 0 while it is in the outbox. */
    val message: Message,
    /** The entry of the outbox, for [Chat.cancel], or with a refusal for [Chat.retry] and [Chat.discard]. */
    val unsent: Unsent? = null,
    /** The uploaded share of its files, from 0 to 1. */
    val progress: Double? = null,
    /** The sender's display name, once the chat has the profile. */
    val name: String? = null,
    val receipt: ReceiptState? = null,
    /** The user's own reactions. */
    val reacted: Set<String> = emptySet(),
)

data class WindowState @JvmOverloads constructor(
    /** The rows, oldest first. */
    val rows: List<WindowRow> = emptyList(),
    val isAtStart: Boolean = true,
    /** Only a window at the end gets new messages and those of the outbox. */
    val isAtEnd: Boolean = true,
    /** A page is on its way. It is false while the node cannot be reached, and the page then follows later. */
    val isLoading: Boolean = false,
    val pins: List<Message> = emptyList(),
    /** The names of the users who are typing. */
    val typing: List<String> = emptyList(),
    /** The profiles of the users whom rows, pins and [typing] name. */
    val people: Map<String, Profile> = emptyMap(),
    /** The user's permissions, once they are known. */
    val can: List<String>? = null,
    /** The conversation is encrypted end to end, so this library can neither read nor write it. */
    val isSealed: Boolean = false,
)
