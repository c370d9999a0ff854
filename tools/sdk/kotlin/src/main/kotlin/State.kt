package parley.chat

/** The state of a chat's connection. [error] is the reason for `OFFLINE`, `REFUSED` and `CLOSED`. */
data class State(val phase: Phase, val error: ParleyException? = null) {
    /** `REFUSED` and `CLOSED` are final. */
    enum class Phase { CONNECTING, ONLINE, OFFLINE, REFUSED, CLOSED }
}
