package parley.chat

import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asStateFlow
import parley.chat.model.Watching
import java.io.Closeable

/** Both fields are null until the node has answered. */
data class WatchState @JvmOverloads constructor(
    /** The node's latest response, with the numbers of viewers and members. It stays while there is no connection. */
    val watching: Watching? = null,
    /** The reason why the node has refused or ended the watch. */
    val error: ParleyException? = null,
)

/** Keeps the windows of a room live for a non-member too, across reconnects, until it is closed. */
class RoomWatch internal constructor(session: Session, tasks: Tasks, rooms: WatchedRooms, id: String) : Closeable {
    private val current = MutableStateFlow(WatchState())
    private val job = tasks.launch {
        rooms.begin(id)
        try {
            session.keepShowing { current.value = rooms[id] }
        } finally {
            rooms.end(id)
        }
    }

    val state: StateFlow<WatchState> = current.asStateFlow()

    override fun close() = job.cancel()
}
