"""A struct and its parser for each request body whose schema has an `x-struct`."""
from document import Document, Node, cpp_file, quoted

TYPES = {"Flag": "bool", "Integer": "uint64_t", "Choice": "std::string", "Choices": "std::vector<std::string>", "Text": "std::string"}


def choices(schema: Node) -> str:
    return "{" + ", ".join(quoted(value) for value in schema["enum"] if value is not None) + "}"


def standard_reader(document: Document, schema: Node, kind: str) -> tuple[str, list[str]]:
    """The function of BodyFields that checks this schema, and its arguments."""
    if kind == "boolean":
        return "Flag", []
    if kind == "integer":
        return "Integer", [str(schema.get("minimum", 0)), str(schema.get("maximum", "UINT64_MAX"))]
    if kind == "string" and "enum" in schema:
        return "Choice", [choices(schema)]
    if kind == "string" and "maxLength" in schema and not {"pattern", "format", "minLength"} & schema.keys():
        return "Text", [str(schema["maxLength"])]
    if kind == "array" and "enum" in (items := document.resolve(schema["items"])) and schema.get("minItems") == 1 and "maxItems" not in schema:
        return "Choices", [choices(items)]
    raise ValueError("the generator cannot check this schema: name a function of api/v1/requests/field_readers.h in `x-read`")


def read_field(document: Document, schema: Node, member: str) -> tuple[str, str]:
    """The type of the member, and the statement that reads it."""
    if function := schema.get("x-read"):
        limit = [str(schema["maxItems"])] if "maxItems" in schema else []
        return f"ReadBy<{function}>", f"{function}({', '.join(['fields', 'name', 'value', *limit, f'&out->{member}'])});"
    kinds = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
    function, arguments = standard_reader(document, schema, kinds[0])
    statement = f"fields.{function}({', '.join(['name', 'value', *arguments, f'&out->{member}.emplace()'])});"
    return f"std::optional<{TYPES[function]}>", f"if (value.kind() != JsonKind::kNull) {statement}" if "null" in kinds else statement


def struct_and_parser(document: Document, schema: Node) -> tuple[list[str], list[str]]:
    struct = schema["x-struct"]
    if schema.get("additionalProperties") is not False:
        raise ValueError(f"{struct}: unknown fields are errors, so add `additionalProperties: false`")
    members, branches, checks = {}, [], {}
    for name, field in ((name, document.resolve(field)) for name, field in schema["properties"].items()):
        member = field.get("x-member", name)
        try:
            members[member], statement = read_field(document, field, member)
        except ValueError as error:
            raise ValueError(f"{struct}.{name}: {error}") from None
        branches.append(([name], statement))
        reason = ": ".join(["is missing", *([field["x-if-missing"]] if "x-if-missing" in field else [])])
        checks[name] = f"  if (!out->{member}.has_value()) fields.Missing({quoted(name)}, {quoted(reason)});"
    branches += [(names, f"fields.Wrong(name, {quoted(reason)});") for reason, names in schema.get("x-rejected", {}).items()]
    signature = f"void ParseBody(JsonValue body, std::vector<FieldError>* errors, {struct}* out)"
    declaration = [f"struct {struct} {{", *(f"  {kind} {member};" for member, kind in members.items()), "};", f"{signature};", ""]
    tests = [f"    if ({' || '.join(f'name == {quoted(name)}' for name in names)}) {{\n      {statement}\n      continue;\n    }}"
             for names, statement in branches]
    return declaration, [
        f"{signature} {{", "  const BodyPath top;", "  if (!body.is_object()) return NotAnObject(top, errors);", "  BodyFields fields(&top, errors);",
        "  for (auto at = body.begin(); at != body.end(); ++at) {", "    const std::string_view name = (*at).text();",
        "    const JsonValue value = *++at;", *tests, "    fields.Unknown(name);", "  }",
        *(checks[name] for name in schema.get("required", [])), "}", ""]


def body_files(document: Document) -> dict[str, str]:
    contents = [operation.get("requestBody", {}).get("content", {}) for _, _, operation in document.operations()]
    schemas = [document.resolve(content["application/json"]["schema"]) for content in contents if "application/json" in content]
    parts = [struct_and_parser(document, schema) for schema in {one["x-struct"]: one for one in schemas if "x-struct" in one}.values()]
    return {"api/v1/requests/bodies.gen.h": cpp_file(["api/v1/requests/field_readers.h"], (line for part in parts for line in part[0]), header=True),
            "api/v1/requests/bodies.gen.cc": cpp_file(["api/v1/requests/bodies.gen.h"], (line for part in parts for line in part[1]), header=False)}
