@file:JvmName("ParleyJson")

package parley.chat

import kotlinx.serialization.json.Json
import kotlinx.serialization.json.JsonArray
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonNull
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive

/** Reads and writes the classes of `parley.chat.model`. It ignores the fields of later releases. */
@JvmField
val parleyJson: Json = Json { ignoreUnknownKeys = true }

internal typealias Fields = Map<String, Any?>

private val loneSurrogate = Regex("\\p{Cs}")

internal fun String.wellFormed(): String = replace(loneSurrogate, "\ufffd")

/** Leaves out the fields that are null. */
internal fun jsonOf(value: Any?): JsonElement = when (value) {
    null -> JsonNull
    is JsonElement -> value
    is String -> JsonPrimitive(value)
    is Boolean -> JsonPrimitive(value)
    is Number -> JsonPrimitive(value)
    is Iterable<*> -> JsonArray(value.map(::jsonOf))
    is Map<*, *> -> JsonObject(value.filterValues { it != null }.entries.associate { "${it.key}" to jsonOf(it.value) })
    else -> throw IllegalArgumentException("JSON has no form for ${value.javaClass.name}")
}
