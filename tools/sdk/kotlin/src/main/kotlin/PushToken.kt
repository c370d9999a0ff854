package parley.chat

import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.serialization.json.jsonObject
import parley.chat.model.ServerFrame
import parley.chat.model.SetPushBody

/** The conversation to which a push leads, and the message if it names one. */
data class Place(val conversation: String, val seq: Long?)

internal fun placeOf(user: String, payload: Map<String, Any?>): Place? {
    val id = (payload["conversation"] as? String)?.takeIf {
        it.matches(Regex("[0-9a-f]{32}")) &&
            it.any { x -> x != '0' }
    }
    val seq = payload["seq"].let { (it as? Number)?.toLong() ?: (it as? String)?.toLongOrNull() }
    return if (id == null || payload["user"] != user) null else Place(id, seq?.takeIf { it > 0 })
}

/** Registers the device's push token at each start, for each new token of the device, and after a restore. */
internal class PushToken(session: Session, private val rows: Rows) : Live(session) {
    val refusal = MutableStateFlow<RefusedException?>(null)
    private var body = rows.get(PUSH, SetPushBody.serializer())
    private val doubt = Doubt()
    private var login = ""

    override val isStale get() = body != null && doubt.isRaised

    fun set(next: SetPushBody) {
        body = next
        rows.put(PUSH, SetPushBody.serializer(), next)
        doubt.raise()
        session.changed.fire()
    }

    override fun receive(frame: ServerFrame) {
        val next = (frame.session ?: return).device + session.me.token + session.me.incarnation
        if (next != login || refusal.value != null) doubt.raise()
        login = next
    }

    override suspend fun refresh() = doubt.settle {
        val fields = parleyJson.encodeToJsonElement(SetPushBody.serializer(), checkNotNull(body)).jsonObject
        refusal.value = try {
            session.request("set_push", fields)
            null
        } catch (e: RefusedException) {
            if (e.isRetryable) throw e else e
        }
    }
}
