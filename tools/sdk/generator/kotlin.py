"""Writes classes for kotlinx.serialization, and the calls for coroutines and for Java."""

import re
import textwrap
from dataclasses import replace

from .api import BYTES, NOTICE, Api, Field, Record, Route, Schema, Union, UnsupportedError, name_of
from .released_order import position, released_counts

PLAIN = {"string": "String", "integer": "Long", "number": "Double", "boolean": "Boolean"}
# The results that are no JSON, and what makes them of the answer's bytes.
UNPARSED = {"Unit": ".let { }", "ByteArray": "", "String": ".decodeToString()"}
KEYWORDS = {"as", "class", "do", "else", "for", "fun", "if", "in", "interface", "is", "object",
            "package", "return", "this", "throw", "try", "val", "var", "when", "while"}

MODELS = f"""\
// {NOTICE}

package parley.chat.model

import kotlinx.serialization.DeserializationStrategy
import kotlinx.serialization.ExperimentalSerializationApi
import kotlinx.serialization.KeepGeneratedSerializer
import kotlinx.serialization.SerialName
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.JsonContentPolymorphicSerializer
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import kotlinx.serialization.json.jsonObject"""

ROUTES = f"""\
// {NOTICE}

package parley.chat

import kotlinx.serialization.json.JsonObject
import okhttp3.RequestBody
{{imports}}
import java.util.concurrent.CompletableFuture

/** The routes of docs/reference/routes.md. Java calls those that end in `Async`. */
abstract class Routes internal constructor(
    internal val http: Http,
) {{{{"""


def models(api: Api) -> str:
    return "\n\n".join([MODELS, *(_enum(*x) for x in api.enums.items()),
                        *(_record(api, x) for x in api.records.values()),
                        *(_union(api, x) for x in api.unions.values())]) + "\n"


def routes(api: Api) -> str:
    methods = "\n\n".join(_method(api, x) for x in api.routes)
    # A wildcard would lose against the engine's own classes, such as Session.
    used = sorted(set(re.findall(r"[ <(]([A-Z]\w+)(?=\.serializer)", methods)) - {"JsonObject"})
    head = ROUTES.format(imports="\n".join(f"import parley.chat.model.{x}" for x in used))
    return f"{head}\n{textwrap.indent(methods, '    ')}\n}}\n"


def _camel(name: str) -> str:
    name = re.sub(r"[-_](.)", lambda x: x[1].upper(), name[0].lower() + name[1:])
    return f"`{name}`" if name in KEYWORDS else name


def _doc(*texts: str, indent: str = "") -> list[str]:
    lines = [line for text in texts
             for line in textwrap.wrap(text.replace("/*", "/&#42;").replace("*/", "&#42;/"), 105)]
    if len(lines) < 2:
        return [f"{indent}/** {x} */" for x in lines]
    return [f"{indent}/**", *(f"{indent} * {x}" for x in lines), f"{indent} */"]


def _type(api: Api, schema: Schema) -> str:
    schema = api.plain(schema)
    if name := name_of(schema):
        return "String" if name in api.enums else name
    if "const" in schema:
        return {str: "String", bool: "Boolean", int: "Long"}[type(schema["const"])]
    if "anyOf" in schema:
        return "JsonPrimitive"
    if schema == BYTES:
        return "ByteArray"
    if "items" in schema:
        return f"List<{_type(api, schema['items'])}>"
    if schema.get("type") == "object" and not schema.get("properties"):
        values = schema.get("additionalProperties")
        return f"Map<String, {_type(api, values)}>" if isinstance(values, dict) else "JsonObject"
    if schema.get("type") not in PLAIN:
        raise UnsupportedError(f"Kotlin has no type for {schema}")
    return PLAIN[schema["type"]]


def _argument_type(api: Api, schema: Schema) -> str:
    """A request may give a time as a number or as a text. The number is enough."""
    return "Long" if name_of(schema) == "TimeInput" else _type(api, schema)


def _declaration(api: Api, field: Field, default: str = " = null") -> str:
    kind = _argument_type(api, field.schema)
    return f"{_camel(field.name)}: {kind}" + ("" if field.required else "?" + default)


def _field_doc(api: Api, field: Field) -> list[str]:
    name = name_of(field.schema)
    return _doc(f"{field.text} See [{name}].".strip() if name in api.enums else field.text,
                indent="    ")


def _enum(name: str, schema: Schema) -> str:
    lines = [*_doc(schema.get("description", ""), "Later releases may add values."),
             f"object {name} {{"]
    for value in schema["enum"]:
        lines += [*_doc(schema.get("x-enumDescriptions", {}).get(value, ""), indent="    "),
                  f'    const val {re.sub("[^A-Z0-9]", "_", value.upper())} = "{value}"']
    return "\n".join([*lines, "}"])


def _is_member_list(field: Field) -> bool:
    return name_of(field.schema.get("items", {})) == "MemberInput"


def _properties_of(api: Api, field: Field) -> list[Field]:
    """Kotlin has no union of a text and a class. MembersSerializer joins the two lists."""
    if not _is_member_list(field):
        return [field]
    name, entry = api.plain(field.schema["items"])["anyOf"]
    return [replace(field, schema={"items": name}),
            Field("members_with_roles", {"items": entry}, False,
                  "More entries of the list `members`, each with a role.")]


def _record(api: Api, record: Record) -> str:
    unions = [x for x in api.unions.values() if record.name in [*x.members.values(), x.unknown]]
    inherited = {x.name for union in unions for x in union.common}
    # Java has no named arguments, so it fills a request with setters.
    is_input = record.name.endswith(("Body", "Input", "Verdict"))
    has_overloads = is_input and not all(x.required for x in record.fields)
    has_roles = any(map(_is_member_list, record.fields))
    serializer = f"{record.name}Serializer"
    annotations = ["@OptIn(ExperimentalSerializationApi::class)", "@KeepGeneratedSerializer",
                   f"@Serializable({serializer}::class)"] if has_roles else ["@Serializable"]
    lines = [*_doc(record.text), *annotations,
             f"data class {record.name}{' @JvmOverloads constructor' * has_overloads}("]
    fields = sorted((x for field in record.fields for x in _properties_of(api, field)),
                    key=lambda x: position(record.name, _camel(x.name)))
    for x in fields:
        renamed = f'@SerialName("{x.name}") ' * (_camel(x.name).strip("`") != x.name)
        modifiers = "override " * (x.name in inherited) + ("var" if is_input else "val")
        lines += [*_field_doc(api, x), f"    {renamed}{modifiers} {_declaration(api, x)},"]
    lines.append(")" + "".join(f" : {x.name}" for x in unions))
    if earlier := [x for x in released_counts(record.name) if x < len(fields)]:
        lines[-1] += " {"
        lines.append("    // The signatures of earlier releases, for Java.")
        for count in earlier:
            lines += _released_signatures(api, record.name, fields, count, not has_overloads)
        lines.append("}")
    if has_roles:
        lines += ["", f"internal object {serializer} : "
                  f"MembersSerializer<{record.name}>({record.name}.generatedSerializer())"]
    return "\n".join(lines)


def _released_signatures(api: Api, name: str, fields: list[Field], count: int,
                         needs_constructor: bool) -> list[str]:
    parameters = ", ".join(_declaration(api, x, "") for x in fields[:count])
    names = [_camel(x.name) for x in fields]
    members = [f"fun copy({parameters}): {name} = copy({', '.join(names)})"]
    if needs_constructor:
        values = [*names[:count], *["null"] * (len(names) - count)]
        members.insert(0, f"constructor({parameters}) : this({', '.join(values)})")
    return [line for x in members for line in ["", *_wrapped(x)]]


def _wrapped(member: str) -> list[str]:
    """Breaks lines only after commas."""
    kept = re.sub(r"(?<!,) ", "\0", member)
    lines = textwrap.wrap(kept, 116, initial_indent="    ", subsequent_indent="        ",
                          break_long_words=False)
    return [x.replace("\0", " ") for x in lines]


def _union(api: Api, union: Union) -> str:
    name = union.name
    return "\n".join([
        *_doc(union.text), f"@Serializable({name}Serializer::class)", f"sealed interface {name} {{",
        *(line for x in union.common
          for line in [*_field_doc(api, x), f"    val {_declaration(api, x, '')}"]),
        "}", "",
        f"internal object {name}Serializer : "
        f"JsonContentPolymorphicSerializer<{name}>({name}::class) {{",
        "    val tags = setOf(", *(f'        "{x}",' for x in union.members), "    )", "",
        "    override fun selectDeserializer(element: JsonElement): "
        f"DeserializationStrategy<{name}> =",
        f'        when ((element.jsonObject["{union.tag}"] as? JsonPrimitive)?.content) {{',
        *(f'            "{value}" -> {x}.serializer()' for value, x in union.members.items()),
        f"            else -> {union.unknown}.serializer()", "        }", "}"])


def _method(api: Api, route: Route) -> str:
    arguments = [_declaration(api, x) for x in route.parameters]
    call = [f'"{route.method}"', f'"{route.path}"']
    for place in ("path", "query", "header"):
        if pairs := [f'"{x.name}" to {_camel(x.name)}'
                     for x in route.parameters if x.place == place]:
            call.append(f"{place} = mapOf({', '.join(pairs)})")
    if route.body:
        kind = "RequestBody" if route.body == BYTES else _type(api, route.body)
        arguments.insert(sum(x.required for x in route.parameters), f"body: {kind}")
        call.append("body = body" if route.body == BYTES
                    else f"body = jsonBody({kind}.serializer(), body)")
    arguments.sort(key=lambda x: position(route.name, x.partition(":")[0]))

    # Kotlin has no union for answers without a tag.
    answers = [_type(api, x) for x in route.answers] or ["Unit"]
    result = answers[0] if len(answers) == 1 else "JsonObject"
    parse = f".let {{ parse({result}.serializer(), it) }}"
    if result in UNPARSED:
        parse = UNPARSED[result]
    elif route.may_be_empty:
        result, parse = result + "?", ".takeIf { it.isNotEmpty() }?" + parse

    signature = "(" + "".join(f"\n    {x}," for x in arguments) + "\n" * bool(arguments) + ")"
    names = ", ".join(x.partition(":")[0] for x in arguments)
    return "\n".join([
        *_doc(route.text, *(f"@param {_camel(x.name)} {x.text}"
                            for x in route.parameters if x.text)),
        "@JvmSynthetic",
        f"suspend fun {route.name}{signature}: {result} = http.call(",
        *(f"    {x}," for x in call), f"){parse}", "",
        *_doc(route.text), *["@JvmOverloads"] * ("= null" in signature),
        f"fun {route.name}Async{signature}: CompletableFuture<{result}> = "
        f"eagerly {{ {route.name}({names}) }}"])
