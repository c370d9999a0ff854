package parley.chat

private val Link.fileName get() = "$owner-$seq-${parameters.joinToString("").filter(Char::isLetterOrDigit)}"

/**
 * Keeps media on the disk while the store has their links (docs/build/clients.md, M2 and M3).
 *
 * [storedLinks] returns those of a conversation or a user, by the id.
 */
internal class MediaCache(private val disk: DiskCache, private val storedLinks: (owner: String) -> List<String>) {
    private val names = disk.names.groupBy { it.substringBefore("-") }.mapValuesTo(HashMap()) { it.value.toSet() }
    private val changed = HashSet<String>()
    private val loading = HashSet<String>()
    private val loaded = Signal()

    /** Concurrent calls for one link take turns, so that the later ones find it on the disk. */
    suspend fun load(link: Link, download: suspend () -> ByteArray): ByteArray {
        val name = link.fileName
        val isStored = { name in storedNames(link.owner) }
        loaded.until { loading.add(name) }
        try {
            if (isStored()) disk.read(name)?.let { return it }
            return download().also { disk.write(name, it, isStored) }
        } finally {
            if (name in disk.names) names[link.owner] = names[link.owner].orEmpty() + name
            loading -= name
            loaded.fire()
        }
    }

    /** The store may have lost links of this conversation or user. */
    fun noteChange(owner: String) {
        if (owner in names) changed += owner
    }

    /** Call it before the store is written, so that no crash leaves media without their links. */
    fun deleteUnlinked() {
        changed.forEach { keepOnly(it, storedNames(it)) }
        changed.clear()
    }

    fun clear() = names.keys.toList().forEach { keepOnly(it, emptySet()) }

    private fun keepOnly(owner: String, wanted: Set<String>) {
        val (kept, gone) = names.remove(owner).orEmpty().partition { it in wanted }
        gone.forEach(disk::remove)
        if (kept.isNotEmpty()) names[owner] = kept.toSet()
    }

    private fun storedNames(owner: String) = storedLinks(owner).mapNotNullTo(HashSet()) { Link.of(it)?.fileName }
}
