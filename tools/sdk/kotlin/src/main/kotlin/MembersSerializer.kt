package parley.chat.model

import kotlinx.serialization.KSerializer
import kotlinx.serialization.json.JsonArray
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import kotlinx.serialization.json.JsonTransformingSerializer
import kotlinx.serialization.json.jsonObject

private const val MEMBERS = "members"
private const val WITH_ROLES = "members_with_roles"

/** The JSON has one list of names and objects, and the class has a list of each. */
internal abstract class MembersSerializer<T>(generated: KSerializer<T>) : JsonTransformingSerializer<T>(generated) {
    override fun transformSerialize(element: JsonElement): JsonElement {
        val fields = element.jsonObject
        val withRoles = fields[WITH_ROLES] as? JsonArray ?: return JsonObject(fields - WITH_ROLES)
        val names = (fields[MEMBERS] as? JsonArray).orEmpty()
        return JsonObject(fields - WITH_ROLES + (MEMBERS to JsonArray(names + withRoles)))
    }

    override fun transformDeserialize(element: JsonElement): JsonElement {
        val (names, withRoles) = (element.jsonObject[MEMBERS] as? JsonArray).orEmpty().partition { it is JsonPrimitive }
        if (withRoles.isEmpty()) return element
        return JsonObject(element.jsonObject + mapOf(MEMBERS to JsonArray(names), WITH_ROLES to JsonArray(withRoles)))
    }
}
