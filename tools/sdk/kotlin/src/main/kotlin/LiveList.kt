package parley.chat

import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asStateFlow
import java.io.Closeable

data class ListState @JvmOverloads constructor(
    /** All rows that pass the filter: pinned ones first, and then by their last messages. */
    val conversations: List<ListRow> = emptyList(),
    val totals: ListTotals = ListTotals(),
    /** The rows are those of the cache or of the node, or the node cannot be reached. */
    val isLoaded: Boolean = false,
)

/** A filtered list with its totals. It stays current, also offline, until it is closed or its chat ends. */
class LiveList internal constructor(session: Session, tasks: Tasks, present: () -> ListState?) : Closeable {
    private val current = MutableStateFlow(ListState())
    private val job = tasks.launch { session.keepShowing { current.value = present() ?: ListState() } }

    val state: StateFlow<ListState> = current.asStateFlow()

    override fun close() = job.cancel()
}
