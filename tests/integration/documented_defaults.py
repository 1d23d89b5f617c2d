"""Finds the defaults that an OpenAPI document states for an operation, and makes values for its other parameters and fields."""
import dataclasses
import json
import re

# Bodies state their defaults in words, because some generators make a field with the keyword `default` required.
STATED = [r"Defaults to `([^`]+)`(?:\.|$)", r"(?:Defaults to|The default is) (true|false|\d+(?:, \d+)*|a comma)(?:\.|$)",
          r"`?(\w+)`? \(the default\)", r"(True|False) by default", r"If (\d+) or omitted"]
# These mention a default that is no fixed value of the field itself, so no client can send it without knowing more.
NOT_A_CONSTANT = re.compile("|".join((
    "Defaults to (now|their asset|everything that is held|all except|that of the head)",
    "Defaults to the (least loaded shard|day of the|key's name|transaction's)",
    "The default (includes everything|is the current one|is its `rate`|is debit for assets|is 2,000 and)",
    "By default, you get every", "takes its default limit", "defaults to `X-Request-Id`", "default to those of the caller",
    "`ledgers` defaults to all ledgers, or")))
BY_FORMAT = {"date": "2026-01-05", "date-time": "2026-01-05T10:00:00Z"}
BY_NAME = {"account": "alice", "settlement": "week-1", "reference": "mark-transfer", "reference_prefix": "mark", "follows": "held",
           "subject": "ada", "prefix": "n", "match": "*", "types": "payment", "rate": "1/3", "ledger": "main", "data_centre": "dc1", "node": "dc1"}


@dataclasses.dataclass(frozen=True)
class Field:
    """`place` is `query`, `header` or `body`. `path` leads to a body field, and has `*` for the items of an array."""
    place: str
    path: tuple
    schema: dict = dataclasses.field(compare=False, repr=False)

    @property
    def name(self):
        return self.path[-1]

    def __str__(self):
        return f"{self.place} {'/'.join(self.path)}"


class Document:
    def __init__(self, root):
        self.root = root
        self.operations = {operation["operationId"]: operation | {"parameters": item.get("parameters", []) + operation.get("parameters", [])}
                           for item in root["paths"].values() for method, operation in item.items() if method != "parameters"}

    def resolve(self, node):
        """Follows `$ref`, and merges the parts of a combined schema. A later part overrides an earlier one."""
        if "$ref" in node:
            target = self.root
            for part in node["$ref"].split("/")[1:]:
                target = target[part]
            return self.resolve(target | {name: value for name, value in node.items() if name != "$ref"})
        merged = {}
        for part in (*(self.resolve(one) for kind in ("allOf", "oneOf", "anyOf") for one in node.get(kind, [])), node):
            if part.get("type") != "null":
                merged |= part | {"properties": merged.get("properties", {}) | part.get("properties", {})}
        return merged

    def fields(self, operation):
        for parameter in map(self.resolve, self.operations[operation]["parameters"]):
            if parameter["in"] != "path":
                description = {"description": parameter.get("description", "")}
                yield Field(parameter["in"], (parameter["name"],), self.resolve(parameter["schema"]) | description)
        content = self.resolve(self.operations[operation].get("requestBody", {})).get("content", {})
        if "application/json" in content:
            yield from self._members(self.resolve(content["application/json"]["schema"]), ())

    def _members(self, schema, path):
        for name, member in schema["properties"].items():
            yield (field := Field("body", (*path, name), self.resolve(member)))
            yield from self._members(field.schema, field.path)
        for kind in ("items", "additionalProperties"):
            if isinstance(schema.get(kind), dict):
                yield from self._members(self.resolve(schema[kind]), (*path, "*"))

    def defaults(self, operation):
        """Raises ValueError for a description that mentions a default in words that this module does not know."""
        found = {}
        for field in self.fields(operation):
            text = " ".join(field.schema.get("description", "").split())
            stated = next(filter(None, (re.search(pattern, text) for pattern in STATED)), None)
            if "default" in field.schema:
                found[field] = field.schema["default"]
            elif stated:
                found[field] = parse(stated[1], type_of(field.schema))
            elif "default" in text.lower() and not NOT_A_CONSTANT.search(text):
                raise ValueError(f"{operation}, {field}: unknown default in {text!r}. Write \"Defaults to `VALUE`\", or extend NOT_A_CONSTANT")
        return found

    def values(self, name, schema):
        """Values to send beside a default. They need not be valid: a rejection must not depend on the default either."""
        kind = type_of(schema)
        if "enum" in schema:
            return [value for value in schema["enum"] if value is not None]
        if kind == "boolean":
            return [True, False]
        if kind == "integer":
            return [max(schema.get("minimum", 0), 1)]
        if kind == "array":
            return [self.values(name, self.resolve(schema["items"]))[:1]]
        if kind == "object":
            members = {member: self.resolve(schema["properties"][member]) for member in schema.get("required", [])}
            return [{member: self.values(member, inner)[0] for member, inner in members.items()} or {"m": "mark-transfer"}]
        return [BY_FORMAT.get(schema.get("format")) or BY_NAME.get(name, "1")]


def type_of(schema):
    kind = schema.get("type", "string")
    return kind if isinstance(kind, str) else kind[0]


def parse(text, kind):
    if kind == "string":
        return "," if text == "a comma" else text
    return json.loads(f"[{text}]" if kind == "array" else text.lower())
