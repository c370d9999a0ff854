package parley.chat

import android.database.sqlite.SQLiteDatabase
import java.io.File

/** A cursor of Android holds 2 MB, and a character takes up to 4 bytes. */
private const val LONGEST_IN_CURSOR = 200_000

/**
 * Keeps a database of Android's SQLite in a folder, which it creates. It works only on Android.
 *
 * If a [FileStore] has used the folder, this store takes over its rows and files.
 */
class SqliteStore(private val folder: File) : Store {
    private val lock = FolderLock(folder)
    private var database: SQLiteDatabase? = null

    override val uploadFolder: File = FileStore(folder).uploadFolder

    override fun open(): Map<String, String> = lock.acquire {
        val flags = SQLiteDatabase.CREATE_IF_NECESSARY or SQLiteDatabase.NO_LOCALIZED_COLLATORS
        val opened = SQLiteDatabase.openDatabase("$folder/store.db", null, flags) {
            // Android's own handler would delete a damaged database, and the outbox with it.
        }
        database = opened
        runCatching {
            opened.prepare()
            FileStore(folder).handOver { rows -> write(opened.readAll().mapValues { null } + rows) }
            opened.compact()
            opened.readAll()
        }.onFailure {
            opened.close()
            database = null
        }.getOrThrow()
    }

    override fun write(changes: Map<String, String?>) = checkNotNull(database) { "the store is not open" }.run {
        beginTransaction()
        try {
            for ((key, value) in changes) {
                if (value == null) {
                    execSQL("DELETE FROM rows WHERE key = ?", arrayOf(key))
                } else {
                    execSQL("REPLACE INTO rows VALUES (?, ?)", arrayOf(key, value.wellFormed()))
                }
            }
            version = 1
            setTransactionSuccessful()
        } finally {
            endTransaction()
        }
    }

    override fun close() = lock.use {
        database?.compact()
        database?.close()
        database = null
    }

    /** A write-ahead log would keep deleted texts. */
    private fun SQLiteDatabase.prepare() {
        disableWriteAheadLogging()
        for (setting in listOf("journal_mode = TRUNCATE", "synchronous = FULL", "secure_delete = ON")) {
            rawQuery("PRAGMA $setting", null).use { it.moveToFirst() }
        }
        execSQL("CREATE TABLE IF NOT EXISTS rows (key TEXT PRIMARY KEY, value TEXT NOT NULL)")
    }

    /** Pages may have old copies of moved rows while `version` is 1. On a full disk they stay until the next call. */
    private fun SQLiteDatabase.compact() = runCatching {
        if (version != 0) {
            execSQL("VACUUM")
            version = 0
        }
    }

    private fun SQLiteDatabase.readAll(): Map<String, String> = buildMap {
        rawQuery("SELECT key, CASE WHEN length(value) <= $LONGEST_IN_CURSOR THEN value END FROM rows", null).use {
            while (it.moveToNext()) put(it.getString(0), it.getString(1) ?: readLong(it.getString(0)))
        }
    }

    private fun SQLiteDatabase.readLong(key: String) = compileStatement("SELECT value FROM rows WHERE key = ?").use {
        it.bindString(1, key)
        it.simpleQueryForString()
    }
}
