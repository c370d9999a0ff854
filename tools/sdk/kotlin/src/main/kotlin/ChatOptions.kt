package parley.chat

import okhttp3.OkHttpClient

class ChatOptions(
    /** The name of the device in the user's list of devices. */
    var label: String? = null,
    /** One of [parley.chat.model.DeviceKind]. */
    var kind: String? = null,
    /** A client with the app's own certificates, proxy or interceptors. */
    var client: OkHttpClient? = null,
)
