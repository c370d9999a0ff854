package parley.chat

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import parley.chat.model.ImportAccountBody
import parley.chat.testing.DevNode
import java.io.IOException
import java.util.UUID

/** One node for the tests that need only users of their own. It ends with the process. */
object Node {
    private val node = DevNode.Builder().options("--sealed", "--search").start()

    @JvmField
    val url = node.url

    @JvmField
    val backend = node.backend

    @JvmField
    val noNetwork = defaultClient.newBuilder().addInterceptor { throw IOException("no network") }.build()

    class User(@JvmField val name: String, @JvmField val token: Token) {
        val to get() = "@$name"

        suspend fun connect(store: Store = NoStore()) = Chat.connect(url, name, store) { token }

        suspend fun offline(store: Store) = Chat.connect(url, name, store, ChatOptions(client = noNetwork)) { token }
    }

    @JvmStatic
    fun user(): User = runBlocking {
        val name = "u" + "${UUID.randomUUID()}".take(8)
        User(name, Token(checkNotNull(backend.importAccount("@$name", ImportAccountBody()).token)))
    }
}

/** Only a test that has failed reaches the timeout. */
fun scene(block: suspend CoroutineScope.() -> Unit) = runBlocking { withTimeout(120_000, block) }
