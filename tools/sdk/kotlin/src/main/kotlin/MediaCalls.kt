package parley.chat

import parley.chat.model.Conversation
import parley.chat.model.File
import parley.chat.model.Profile
import java.util.concurrent.CompletableFuture

/**
 * The calls of a [Chat] that load media, from the cache on the disk or else from the node.
 *
 * They return null if the source has no link to the node, such as an avatar on another host, or an unsent file.
 */
abstract class MediaCalls internal constructor() : Additions() {
    internal abstract suspend fun load(link: Link): ByteArray

    /** With [thumbnail] it loads the file's thumbnail, or else the file if it is an image. */
    @JvmSynthetic
    suspend fun media(source: File, thumbnail: Boolean = false): ByteArray? = media(
        if (thumbnail) source.thumbnail?.url ?: source.url.takeIf { source.type.startsWith("image/") } else source.url,
    )

    /** Loads the user's avatar. */
    @JvmSynthetic
    suspend fun media(source: Profile): ByteArray? = media(source.avatarUrl)

    /** Loads the room's picture. */
    @JvmSynthetic
    suspend fun media(source: Conversation): ByteArray? = media(source.pictureUrl)

    /** Loads any link, such as the `pictureUrl` of a [ListRow] or of a link preview. Its ticket may have ended. */
    @JvmSynthetic
    suspend fun media(source: String?): ByteArray? = source?.let(Link::of)?.let { load(it) }

    @JvmOverloads
    fun mediaAsync(source: File, thumbnail: Boolean = false): CompletableFuture<ByteArray?> =
        eagerly { media(source, thumbnail) }

    fun mediaAsync(source: Profile): CompletableFuture<ByteArray?> = eagerly { media(source) }

    fun mediaAsync(source: Conversation): CompletableFuture<ByteArray?> = eagerly { media(source) }

    fun mediaAsync(source: String?): CompletableFuture<ByteArray?> = eagerly { media(source) }
}
