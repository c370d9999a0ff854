"""The numbers of the libraries for JavaScript, Python and Kotlin."""

from dataclasses import dataclass
from datetime import timedelta

Value = int | timedelta


@dataclass(frozen=True)
class OfNode:
    """Stands for a constant of schema/limits.hpp, plus a number."""

    name: str
    plus: int = 0


@dataclass(frozen=True)
class Limit:
    name: str
    value: Value | OfNode | dict[str, OfNode]
    libraries: tuple[str, ...]
    comment: str = ""
    in_javascript: str = ""
    """The name in JavaScript, where it is another one."""
    microseconds: bool = False
    """JavaScript has this time in microseconds."""


def ms(count: int) -> timedelta:
    return timedelta(milliseconds=count)


def seconds(count: int) -> timedelta:
    return timedelta(seconds=count)


JS = ("javascript",)
KT = ("kotlin",)
PY_KT = ("python", "kotlin")
ALL = JS + PY_KT

SECTIONS = {
    "the connection": [
        Limit("max_silence", OfNode("ping_after"), ALL),
        Limit("ping_timeout", seconds(15), ALL),
        Limit("ping_timeout_on_wake", seconds(3), ALL),
        Limit("clock_leap", seconds(2), JS, "The wall clock gains this much on the steady one only "
              "if the machine slept or the clock was set."),
        Limit("max_batch", 40_000, JS,
              "Characters of one WebSocket message; every node takes 192 KiB."),
        Limit("max_request_bytes", 192 << 10, PY_KT,
              "A node before 0.4.0 closes the connection at a larger request."),
        Limit("max_field_depth", OfNode("json_nesting", -2), ALL, "Levels of objects and arrays in "
              "a request's fields. A batch and its frame take two more.", "max_depth"),
        Limit("page_credit", OfNode("page_bytes", 1 << 10), PY_KT,
              "A request for a page, with the room for its answer."),
        Limit("max_unread_frames", 256, KT),
        Limit("failures_before_probing", 3, JS, "WebSockets in a row that did not open. Firefox "
              "delays the next one by less than a second then."),
        Limit("probe_timeout", seconds(10), JS),
        Limit("socket_penalty_lasts", seconds(70), JS,
              "Firefox forgets a failed WebSocket a minute after its delay has passed."),
        Limit("list_patience", seconds(2), JS, "After a failed attempt to connect, `list` waits "
              "this long for the next one before it answers from the store."),
        Limit("max_name_attempts", 8, JS, "`signIn` asks so often for the name, which takes 6 to "
              "11 seconds if the node is away."),
        Limit("logout_timeout", seconds(5), ALL,
              "A device without a connection tries to revoke its token for so long."),
        Limit("close_delay", seconds(1), JS,
              "React's StrictMode closes and connects again at once."),
    ],
    "sending": [
        Limit("max_in_flight", OfNode("credit_sends"), ALL),
        Limit("max_outbox", 10_000, ALL),
        Limit("kept_results", 256, JS),
        Limit("kept_refusals", 100, JS,
              "So many refused revisions stay in the outbox, because a bot may never drop one."),
        Limit("longest_wait", seconds(60), ALL,
              "Slow mode may ask for hours, and a message that waits holds up all behind it."),
        Limit("shortest_wait", ms(50), PY_KT),
        Limit("ticks_per_outbox_scan", 5, JS,
              "A tab may close after it has saved an entry and before it has told the leader."),
        Limit("late_arrival", OfNode("answer_within"), ALL,
              "A request of a closed connection may still be carried out this much later."),
        Limit("clock_skew", seconds(60), ALL, "The clocks of two nodes may differ by this much.",
              microseconds=True),
        Limit("part_bytes", 1 << 20, JS + KT,
              "A part of an upload is a multiple of 64, for SHA-256."),
        Limit("hash_slice_bytes", 8192, JS, "A part is hashed in slices of this size."),
        Limit("longest_hashing", ms(30), JS, "Hashing then lets the screen and timers run."),
        Limit("max_uploads", OfNode("uploads_per_user", -1), JS + KT,
              "The node's last place for an upload is left to the user's other devices."),
        Limit("max_unanswered", 7, JS, "Some seconds of attempts to upload. Beyond them the "
              "platform, a policy or a proxy blocks the request."),
        Limit("max_unauthorized", 8, JS, "The device may be about to renew a refused token."),
    ],
    "receiving": [
        Limit("max_cursors", 192, PY_KT, "So many cursors fit into a frame."),
        Limit("max_resumed", 8, JS + KT, "A login resumes this many conversations. The node "
              "redelivers at most one window of messages for the others."),
        Limit("max_buffered", 1024, PY_KT, "Further messages wait in the node's history."),
        Limit("page", OfNode("page_rows"), PY_KT),
        Limit("small_page", 8, PY_KT, "The size of a page while the buffer is full."),
        Limit("gap_timeout", seconds(1), ALL, "The answer to a send may come this much later than "
              "the push of the next message.", "hole_timeout"),
        Limit("ack_pause", ms(100), ALL,
              "Acknowledgements that follow another wait this long at most."),
        Limit("first_ack_pause", ms(20), JS,
              "Any other waits this long for a read mark or a reply that it can leave with."),
        Limit("ack_messages", 32, ALL, "So many messages are acknowledged without that pause, "
              "to keep the node's window open."),
        Limit("last_ack_timeout", seconds(1), PY_KT,
              "Closing waits this long for the last acknowledgements to leave."),
        Limit("expiry_tick", seconds(1), ALL, "Timers stop while the machine sleeps, so expiry is "
              "checked this often.", "expiry_looked_at_every"),
        Limit("recent_records", 256, JS, "So many records may overtake a row of the list."),
        Limit("max_live_messages", 1000, JS),
        Limit("max_members_with_receipts", OfNode("receipt_members"), JS + KT,
              "Larger rooms have neither receipts nor typing."),
    ],
    "views and lists": [
        Limit("refresh_pause", ms(200), PY_KT,
              "A view or a list that stays behind asks the node no more often."),
        Limit("profile_patience", ms(250), JS + KT,
              "A new sender's profile is asked for if the node has not pushed it in this time."),
        Limit("list_page_rows", 40, JS),
        Limit("max_list_page_rows", OfNode("page_rows"), JS),
        Limit("totals_pause", ms(500), JS,
              "A live list asks the node for its totals at most so often."),
        Limit("list_retry_after", seconds(1), JS),
        Limit("partial_list_pause", seconds(5), JS,
              "A partial list asks so often whether the cluster is whole again. No push "
              "reports that."),
        Limit("typing_lasts", seconds(6), JS + KT, "A node passes `typing` on every 2 s at most."),
        Limit("typing_pause", seconds(2), KT),
        Limit("max_window_messages", 1000, KT, "A longer window drops its far end."),
        Limit("profiles_per_request", 64, KT),
    ],
    "the backend client": [
        Limit("backend_retries", 3, JS),
        Limit("http_attempts", 6, PY_KT),
        Limit("http_timeout", seconds(60), ALL, "The time limit of one attempt with JSON. A feed "
              "may wait 30 s for events.", "backend_timeout"),
    ],
    "messages that grow": [
        Limit("max_text_bytes", OfNode("text_bytes"), ALL),
        Limit("growing_pause", OfNode("growing_pause"), JS,
              "What is appended within this time leaves together."),
        Limit("growing_keepalive", OfNode("growing_keepalive"), ALL,
              "A node interrupts a message after 30 s without a piece."),
        Limit("growing_forgotten_after", OfNode("growing_forgotten_after"), ALL,
              "A node sends a piece each second while a message grows."),
        Limit("growing_ask_again_after", seconds(1), ALL),
        Limit("stop_again_after", ms(250), JS, "After a change of leader the room lacks the text "
              "until the writer has sent it again."),
        Limit("max_growing", 1024, JS),
    ],
    "sealed conversations": [
        Limit("ticks_per_upkeep", 10, JS),
        Limit("look_lasts", timedelta(minutes=5), JS, "A writer asks for the members' devices "
              "again after this time. An older node notices no changes."),
        Limit("second_look_after", seconds(60), JS, "A commit that was on its way during the "
              "setup has a history copy, and no Welcome for the new device."),
        Limit("min_secret_length", 32, JS, "An app's secret has at least so many characters, which "
              "hold 128 bits as hexadecimal digits."),
        Limit("set_up_again_after", seconds(1), JS, "A device asks for an app's secret again after "
              "this time. The pause doubles each time."),
        Limit("longest_set_up_pause", seconds(60), JS, "The pause before a device asks for an "
              "app's secret grows up to this time."),
        Limit("max_passkeys", 16, JS,
              "So many passkeys fit into a vault, also with the longest ids."),
        Limit("max_passkey_label", 100, JS,
              "The label of a passkey has at most so many characters."),
        Limit("max_passkey_writes", 8, JS,
              "So often a device writes its user's passkeys again while other devices are faster."),
        Limit("renew_after", timedelta(days=7), JS,
              "A device replaces its key package, and a writer its leaf, after this time."),
        Limit("package_valid_before", timedelta(days=1), JS,
              "A key package is valid from this long before it is made, for clocks that differ."),
        Limit("max_package_lifetime", timedelta(days=366), JS,
              "A key package is valid for this long in all. A writer adds none that lasts longer."),
        Limit("max_leaves", 1024, JS,
              "The tree of an MLS group has place for five devices of each of 200 members."),
        Limit("replaced_package_lasts", timedelta(days=30), JS,
              "A Welcome may still name a package this long after it was replaced."),
        Limit("max_commit_rounds", 8, JS,
              "A writer that has lost so many races for a commit pauses."),
        Limit("seal_again_after", seconds(1), JS,
              "A message that waits for keys or for the user is tried again after this time."),
        Limit("max_commit_bytes", OfNode("commit_bytes"), JS,
              "A commit and its Welcome count together."),
        Limit("early_commit_bytes", OfNode("early_commit_bytes"), JS,
              "A node without the feature `readers` takes no larger commit."),
        Limit("names_per_keys", OfNode("names_with_keys"), JS),
        Limit("vault_bytes", OfNode("vault_bytes"), JS),
        Limit("kept_welcomes", 32, JS, "So many Welcomes of a conversation are not taken again."),
        Limit("evidence_window", OfNode("evidence_window"), JS,
              "A node looks for the messages before a reported one among so many records."),
        Limit("names_per_packages", OfNode("names_with_packages"), JS),
        Limit("evidence_context", OfNode("evidence_context"), JS,
              "A node copies so many messages before each reported one."),
        Limit("max_secrets", OfNode("secrets_per_report"), JS),
        Limit("kept_checks", 1000, JS,
              "Repeats are recognised among so many messages of a conversation."),
        Limit("max_search_bytes", OfNode("search_bytes"), JS),
        Limit("max_found", OfNode("found_rows"), JS),
        Limit("searched_records", 256, JS, "One search opens so many records of a sealed "
              "conversation, and must end within a request's time on a slow phone."),
        Limit("kept_changes", 100, JS, "So many changes of a conversation's group are shown."),
    ],
    "tabs and the store": [
        Limit("answer_timeout", seconds(1), JS,
              "A visible tab waits this long for the leader, and then takes the lead."),
        Limit("request_timeout", seconds(30), JS),
        Limit("kept_terms", 1000, JS,
              "A suspended tab stays fenced for this many changes of the leader."),
        Limit("max_cached_messages", 200, JS + KT),
        Limit("cached_page", 50, JS + KT,
              "The cache reads so many records of a conversation at first."),
        Limit("records_per_compaction", 64, JS,
              "The cache folds and trims a conversation after this many records."),
        Limit("max_preloaded_rows", 2560, JS, "A new phone stores this many rows of the list."),
        Limit("preloaded_conversations", 50, JS + KT,
              "A new device reads the ends of so many conversations before any is opened."),
        Limit("default_cache_size", 4_000_000, KT,
              "Characters of all cached messages. A chat has its whole store in memory."),
        Limit("max_cached_profiles", 2000, JS + KT,
              "Further profiles stay only while they are shown."),
        Limit("max_cached_bytes", 50_000_000, JS),
        Limit("bytes_after_pruning", 40_000_000, JS,
              "Pruning the cache reads all rows, so it makes room for a while."),
        Limit("min_journal_length", 100_000, JS, "A journal is replaced by its rows when it has "
              "grown by their characters, and by at least so many."),
        Limit("journal_slack", 256 << 10, KT,
              "A journal may outgrow twice its snapshot by so many bytes."),
        Limit("max_stored_part", 400_000, JS, "Characters of one value in AsyncStorage. Each takes "
              "up to 3 bytes, and Android reads 2 MB."),
        Limit("max_socket_path", 103, JS,
              "Bytes of a Unix socket's path on macOS. Node cuts a longer one without an error."),
    ],
    "contents": [
        Limit("max_span_bytes", OfNode("mention_span_bytes"), JS),
        Limit("content_limits", {
            "kind": OfNode("kind_bytes"), "file_name": OfNode("file_name_bytes"),
            "file_type": OfNode("file_type_bytes"), "preview": OfNode("preview_bytes"),
            "label": OfNode("title_bytes"), "data": OfNode("data_bytes"),
            "summary": OfNode("summary_bytes"), "mentions": OfNode("mentions_per_message"),
            "spans": OfNode("mention_spans_per_message"),
            "attachments": OfNode("attachments_per_message"),
            "thumbnail": OfNode("thumbnail_bytes"), "waveform": OfNode("waveform_bytes"),
        }, JS, "These limits of a content are in bytes or items."),
    ],
}
