package parley.chat

import okhttp3.OkHttpClient

class ChatOptions(
    /** The name of the device in the user's list of devices. */
    var label: String? = null,
    /** One of [parley.chat.model.DeviceKind]. */
    var kind: String? = null,
    /** A client with the app's own certificates, proxy or interceptors. */
    var client: OkHttpClient? = null,
) {
    /** The greatest size of all cached messages, in characters of JSON. With 0 the store gets no cache. */
    var cacheSize: Long = DEFAULT_CACHE_SIZE.toLong()
        set(value) {
            require(value >= 0) { "cacheSize must be at least 0, not $value" }
            field = value
        }

    /** The greatest size of the files that [Chat.media] keeps on the disk. With 0 it keeps none. */
    var mediaCacheBytes: Long = 100_000_000
        set(value) {
            require(value >= 0) { "mediaCacheBytes must be at least 0, not $value" }
            field = value
        }

    /**
     * The device skips what it has missed of a conversation if that is more records than this. With 0 it skips nothing.
     *
     * Windows read skipped messages from history, but [Chat.records] and [Chat.messages] never have them.
     */
    var maxBacklog: Int = 0
        set(value) {
            require(value >= 0) { "maxBacklog must be at least 0, not $value" }
            field = value
        }
}
