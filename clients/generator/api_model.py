"""Reduces the OpenAPI document to the types and operations that every SDK has."""
import dataclasses
import re
from collections.abc import Iterator
from typing import Any

from names import OPERATION_NAMES, TYPE_NAMES, pascal

Node = dict[str, Any]

LEDGER_PATH = "/v1/ledgers/{ledger}"
_AMOUNTS = ("Amount", "AmountOrZero", "Total", "Sum", "SignedTotal", "SignedSum")
_PRIORITY_CLASSES = {"follow_up": 0, "payment": 1, "read": 2, "bulk": 3, "background": 4}
_POSTS_THAT_ONLY_READ = ("probeAuditIndex", "tryTransfers", "previewImport")
_POSTS_THAT_ARE_IDEMPOTENT = ("cancelTransfer", "cancelTransaction", "createWebhook")
_ACCEPTED_AS_202 = ("Job", "Period", "SubjectKey")  # any other 202 is an unknown outcome
# Bodies that got a schema of their own, with more fields. Go and Java programs pass the earlier type, so that type gains the fields.
_EARLIER_BODY_NAMES = {"TransactionAdjustment": "HoldAdjustment"}


@dataclasses.dataclass(frozen=True)
class Type:
    kind: str  # string, integer, boolean, amount, time, date, json, any, list, map or struct
    name: str = ""  # of a struct
    item: "Type | None" = None  # of a list or map
    values: tuple[str, ...] = ()  # of a string that is an enum
    nullable: bool = False
    or_list: bool = False  # a request may also have a list of them

    @property
    def inner(self) -> "Type":
        assert self.item is not None
        return self.item

    def struct_names(self) -> Iterator[str]:
        if self.kind == "struct":
            yield self.name
        elif self.item is not None:
            yield from self.item.struct_names()


@dataclasses.dataclass(frozen=True)
class Field:
    name: str
    type: Type
    required: bool
    doc: str

    @property
    def is_secret(self) -> bool:
        """It should not get into a log when its object is printed."""
        return self.name in ("secret", "access_token")

    @property
    def optional(self) -> bool:
        """A response may have no value for it."""
        return not self.required or self.type.nullable


@dataclasses.dataclass(frozen=True)
class Struct:
    name: str
    doc: str
    fields: tuple[Field, ...]

    def field(self, name: str) -> Field | None:
        return next((field for field in self.fields if field.name == name), None)


@dataclasses.dataclass(frozen=True)
class Operation:
    operation_id: str
    name: str  # in camelCase
    method: str
    path: str  # with the names of `path_parameters`
    summary: str
    in_ledger: bool
    path_parameters: tuple[Field, ...]  # without the ledger, if `in_ledger`
    query: tuple[Field, ...]  # without `dry_run`
    has_dry_run: bool
    body: Struct | None
    uploads: bool  # the body is a file
    result: Type  # also text, bytes or stream
    # What the hand-written core has to know.
    writes: bool
    identity: str  # what makes a repeat safe: `id` or `request` in the body, a `header`, the request `itself`, or `none`
    shape: str  # what a successful response must be: a `resource` with an id, a `list`, an `object`, or `any`
    accepts_202: bool
    priority: int  # the class under overload; -1 if it is never shed
    batch: Field | None  # the list of independent items in the body
    page_item: Type | None

    @property
    def iterator_name(self) -> str:
        return pascal(re.sub("^(list|read)", "", self.name))


def paragraph(text: str) -> str:
    """The first paragraph of a description, on one line and with a full stop."""
    words = " ".join(text.split("\n\n")[0].replace("**", "").split()).rstrip(".:")
    return words + "." if words else ""


class Api:
    def __init__(self, document: Node) -> None:
        self._document = document
        self.version: str = document["info"]["version"]
        self.structs: dict[str, Struct] = {}
        self.operations = [self._operation(path, method.upper(), item[method], item.get("parameters", []))
                           for path, item in document["paths"].items() for method in item
                           if method != "parameters" and "x-alias-of" not in item[method]]
        for name, earlier in _EARLIER_BODY_NAMES.items():
            self.structs[earlier] = dataclasses.replace(self.structs.pop(name), name=earlier)
        always = [self._type({"$ref": f"#/components/schemas/{name}"}, name) for name in ("Problem", "WebhookMessage")]
        results = [operation.result for operation in self.operations]
        self.response_structs = self.reachable([name for one in results + always for name in one.struct_names()])
        bodies = [operation.body for operation in self.operations if operation.body]
        self.nested_request_structs = self.reachable([name for body in bodies for field in body.fields for name in field.type.struct_names()])
        self.request_structs = self.reachable([body.name for body in bodies if body.fields])

    def reachable(self, names: list[str]) -> list[Struct]:
        """These structs and those in their fields. Each comes after those that it uses."""
        found: dict[str, Struct] = {}

        def visit(name: str) -> None:
            if name not in found:
                for field in self.structs[name].fields:
                    for inner in field.type.struct_names():
                        visit(inner)
                found[name] = self.structs[name]

        for name in sorted(names):
            visit(name)
        return list(found.values())

    def request_name(self, name: str) -> str:
        """For a language that has separate types for requests and responses."""
        return f"{name}Params" if self.structs[name] in self.response_structs else name

    def _resolve(self, node: Node) -> Node:
        if "$ref" not in node:
            return node
        target = self._document
        for part in node["$ref"].removeprefix("#/").split("/"):
            target = target[part]
        return self._resolve(target) | {name: value for name, value in node.items() if name != "$ref"}

    def _doc(self, member: Node) -> str:
        is_id = member.get("$ref", "").endswith("Id")  # whose description says nothing about this field
        return paragraph((member if is_id else self._resolve(member)).get("description", ""))

    def _type(self, schema: Node, hint: str) -> Type:
        """`hint` names a struct that the document does not name."""
        if "$ref" in schema:
            name = schema["$ref"].rpartition("/")[2]
            return Type("amount") if name in _AMOUNTS else self._type(self._document["components"]["schemas"][name], name)
        if choices := [one for one in schema.get("oneOf") or schema.get("anyOf") or [] if "$ref" in one or "type" in one]:
            return self._union(choices, hint)
        kinds = schema.get("type", [])
        kinds = [kinds] if isinstance(kinds, str) else kinds
        return dataclasses.replace(self._plain_type(schema, [kind for kind in kinds if kind != "null"], hint), nullable="null" in kinds)

    def _plain_type(self, schema: Node, kinds: list[str], hint: str) -> Type:
        if "properties" in schema or "allOf" in schema:
            return self._struct(hint, paragraph(schema.get("description", "")), self._fields(schema, TYPE_NAMES.get(hint, hint)))
        if kinds == ["array"]:
            return Type("list", item=self._type(schema["items"], TYPE_NAMES.get(hint, hint) + "Item"))
        if kinds == ["object"]:
            values = schema.get("additionalProperties")
            return Type("map", item=self._type(values, hint + "Value")) if isinstance(values, dict) and values else Type("json")
        allowed = schema.get("enum") or ([schema["const"]] if "const" in schema else [])
        if kinds == ["string"] or (allowed and isinstance(allowed[0], str)):
            kind = {"date-time": "time", "date": "date"}.get(schema.get("format", ""), "string")
            return Type(kind, values=tuple(value for value in allowed if value is not None))
        return Type(kinds[0] if kinds in (["integer"], ["boolean"]) else "any")

    def _fields(self, schema: Node, owner: str) -> list[Field]:
        fields: dict[str, Field] = {}
        for part in schema.get("allOf", []):
            name = part["$ref"].rpartition("/")[2] if "$ref" in part else owner
            fields |= {field.name: field for field in self._fields(self._resolve(part), TYPE_NAMES.get(name, name))}
        for name, member in schema.get("properties", {}).items():
            hint = owner if name == "data" else owner + pascal(name)
            fields[name] = Field(name, self._type(member, hint), False, self._doc(member))
        if owner == "ImportedTransfer":  # the only response with a NewTransfer, which should keep its name in requests
            copy = self._struct("ProposedTransfer", "", list(self.structs["NewTransfer"].fields))
            fields["transfer"] = dataclasses.replace(fields["transfer"], type=copy)
        required = schema.get("required", [])
        return [dataclasses.replace(field, required=field.required or field.name in required) for field in fields.values()]

    def _struct(self, name: str, doc: str, fields: list[Field]) -> Type:
        struct = Struct(TYPE_NAMES.get(name, name), doc, tuple(fields))
        known = self.structs.setdefault(struct.name, struct)
        assert [field.name for field in known.fields] == [field.name for field in fields], f"two types are called {struct.name}"
        return Type("struct", struct.name)

    def _union(self, choices: list[Node], hint: str) -> Type:
        """Alternative objects become one struct, in which only the fields that all of them require are required."""
        nullable = any(choice.get("type") == "null" for choice in choices)
        choices = [choice for choice in choices if choice.get("type") != "null" and not choice.get("$ref", "").endswith("/MalformedItem")]
        if len(choices) == 1:
            only = self._type(choices[0], hint)
            return dataclasses.replace(only, nullable=nullable or only.nullable)
        types = [self._type(choice, hint + "Other") for choice in choices]
        if [one.kind for one in types] == ["string", "list"]:
            return dataclasses.replace(types[0], or_list=True)
        if any(one.kind != "struct" for one in types):
            return Type("any")
        structs = [self.structs[one.name] for one in types]
        fields: dict[str, Field] = {}
        for field in (field for struct in structs for field in struct.fields):
            others = [struct.field(field.name) for struct in structs]
            values = tuple(dict.fromkeys(value for other in others if other for value in other.type.values))
            fields.setdefault(field.name, dataclasses.replace(field, required=all(other and other.required for other in others),
                                                              type=dataclasses.replace(field.type, values=values)))
        return self._struct("Or".join(struct.name for struct in structs), "", list(fields.values()))

    def _parameter(self, parameter: Node) -> Field:
        doc = paragraph(parameter.get("description", ""))
        return Field(parameter["name"], self._type(parameter["schema"], ""), parameter.get("required", False), doc)

    def _result(self, operation: Node, name: str) -> tuple[Type, bool]:
        """Also returns whether a 202 is a result."""
        responses = {str(status): self._resolve(response) for status, response in operation["responses"].items()}
        content = next(responses[status] for status in ("201", "200", "202") if status in responses)["content"]
        accepted = responses.get("202", {}).get("content", {}).get("application/json", {}).get("schema", {}).get("$ref", "")
        if operation["operationId"] == "exportBooks":
            result = Type("stream")
        elif "application/json" in content:
            result = self._type(content["application/json"]["schema"], pascal(name) + "Result")
        else:
            result = Type("bytes" if "application/octet-stream" in content else "text")
        return result, accepted.rpartition("/")[2] in _ACCEPTED_AS_202

    def _operation(self, path: str, method: str, operation: Node, of_path: list[Node]) -> Operation:
        operation_id, route = operation["operationId"], operation["x-route"]
        name = OPERATION_NAMES.get(operation_id, operation_id)
        parameters = [self._resolve(one) for one in of_path + operation.get("parameters", [])]
        in_ledger = path.startswith(LEDGER_PATH)
        path_parameters = [self._parameter(one) for one in parameters if one["in"] == "path" and not (in_ledger and one["name"] == "ledger")]
        path_parameters.sort(key=lambda field: path.index("{" + field.name + "}"))
        if path_parameters and path_parameters[-1].name == "id":  # a body has an `id` too
            collection = [part for part in path.partition("/{id}")[0].split("/") if "{" not in part][-1]
            renamed = "shard" if path_parameters[-1].type.kind == "integer" else collection.replace("-", "_").removesuffix("s") + "_id"
            path, path_parameters[-1] = path.replace("{id}", "{" + renamed + "}"), dataclasses.replace(path_parameters[-1], name=renamed)

        content = self._resolve(operation.get("requestBody", {})).get("content", {})
        body = None
        if "application/json" in content:
            declared = self._type(content["application/json"]["schema"], pascal(name) + "Request")
            body = self.structs[declared.name] if declared.kind == "struct" else Struct("", "", ())
            body = dataclasses.replace(body, name=_EARLIER_BODY_NAMES.get(body.name, body.name))
        result, accepts_202 = self._result(operation, name)
        returned = self.structs.get(result.name, Struct("", "", ()))
        data, returned_id = returned.field("data"), returned.field("id")
        query = [self._parameter(one) for one in parameters if one["in"] == "query"]
        # A typed operation returns JSON.
        query = [field for field in query if field.name != "dry_run" and (field.name != "format" or result.kind == "stream")]
        # These are for operators, and would change the signature of a method.
        query = [field for field in query if field.name != "all_shards" and (operation_id, field.name) != ("forgetSubject", "force")]
        writes = method != "GET" and operation_id not in _POSTS_THAT_ONLY_READ
        batch = body.fields[0] if body and route.get("batch") and writes else None
        if method != "POST" or not writes or batch or operation_id in _POSTS_THAT_ARE_IDEMPOTENT:
            identity = "request" if body and body.field("request") else "itself"
        elif any(one["name"] == "Idempotency-Key" for one in parameters):
            identity = "id" if body and body.field("id") else "header"
        else:
            identity = "request" if body and body.field("request") else "none"
        is_paged = data and returned.field("has_more") and operation_id != "listEvents"
        return Operation(
            operation_id, name, method, path, f'{paragraph(operation["summary"])} {paragraph(operation.get("description", ""))}'.strip(),
            in_ledger, tuple(path_parameters), tuple(query),
            any(one["name"] == "dry_run" for one in parameters) and not batch, body, "application/octet-stream" in content, result, writes, identity,
            "resource" if returned_id and returned_id.required else "list" if data and data.required else
            "object" if result.kind in ("struct", "json") else "any",
            accepts_202, _PRIORITY_CLASSES.get(route["priority"], -1), batch, data.type.inner if data and is_paged else None)
