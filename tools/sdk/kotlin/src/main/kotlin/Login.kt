package parley.chat

/** A proof of who the user is. */
sealed class Credentials(internal val field: String, internal val secret: String)

class Password(password: String) : Credentials("password", password)

/** A JSON Web Token of an issuer that the node trusts. */
class Jwt(jwt: String) : Credentials("jwt", jwt)

/** A device's token, or a short token that a backend has issued. */
class Token(token: String) : Credentials("token", token)

/** Gives credentials to a chat from Java. It may block, and is called again after an exception. */
fun interface Login {
    /** [device] is the word for this device, which a backend passes on when it asks for a short token. */
    @Throws(Exception::class)
    fun credentials(device: String): Credentials
}
