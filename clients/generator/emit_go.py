"""The generated files of the Go SDK, laid out as gofmt does it."""
import re

from api_model import Api, Field, Operation, Struct, Type
from names import NOTICE, words, wrapped

FOLDER = "clients/go"
_PLAIN = {"string": "string", "integer": "int64", "boolean": "bool", "amount": "*Amount", "time": "time.Time", "date": "string", "any": "any",
          "json": "map[string]any", "text": "string", "bytes": "[]byte"}
_INITIALISMS = {"id": "ID", "ids": "IDs", "url": "URL", "api": "API", "sha256": "SHA256", "csv": "CSV", "https": "HTTPS"}


def exported(name: str) -> str:
    return "".join(_INITIALISMS.get(word, word.capitalize()) for word in words(name))


def _local(name: str) -> str:
    first, *rest = words(name)
    return first + exported("_".join(rest))


def _type(one: Type) -> str:
    if one.kind in ("list", "map"):
        return ("[]" if one.kind == "list" else "map[string]") + _type(one.inner)
    return one.name if one.kind == "struct" else _PLAIN[one.kind]


def _field_type(field: Field, is_sent: bool) -> str:
    """A pointer where the zero value and no value differ."""
    needs_pointer = field.type.kind in ("struct", "time") or (field.type.kind in ("integer", "boolean") and (is_sent or field.type.nullable))
    return "*" * (field.optional and needs_pointer) + _type(field.type)


def _field_lines(field: Field, type_name: str, tag: str) -> list[str]:
    values = field.type.values
    doc = field.doc + (f" One of: {', '.join(values)}." if 1 < len(values) <= 12 else " Such as 2026-03-31." * (field.type.kind == "date"))
    # An empty line after each field keeps gofmt from aligning them.
    return [*wrapped(doc.strip(), "\t// "), f"\t{exported(field.name)} {type_name} `{tag}`", ""]


def _list_alternative(struct: Struct, field: Field) -> list[str]:
    """Ends a struct whose `field` is one name or a list of them."""
    one, many = exported(field.name), exported(field.name) + "All"
    return [f"\t// {many} is sent in place of {one}, unless it is empty.", f'\t{many} []string `json:"-"`', "}", "",
            "// MarshalJSON implements json.Marshaler.", f"func (v {struct.name}) MarshalJSON() ([]byte, error) {{", f"\ttype plain {struct.name}",
            f"\tif len(v.{many}) == 0 {{", "\t\treturn json.Marshal(plain(v))", "\t}", "\treturn json.Marshal(struct {", "\t\tplain", "",
            f'\t\t{one} []string `json:"{field.name}"`', f"\t}}{{plain(v), v.{many}}})", "}"]


def _struct(struct: Struct, is_sent: bool, can_clear: bool) -> list[str]:
    lines = ["", f"// {struct.name} is {'part of a request' if is_sent else 'part of a response'}.", *wrapped(struct.doc, "// "),
             f"type {struct.name} struct {{"]
    for field in struct.fields:
        # With `can_clear`, an empty list is sent, and marshalWithNulls leaves out a nil one.
        omits = not field.required and not (can_clear and field.type.kind in ("list", "map", "json"))
        lines += _field_lines(field, _field_type(field, is_sent), f'json:"{field.name}{",omitempty" * omits}"')
    if any(field.is_secret for field in struct.fields):
        return [*lines[:-1], "}", "", "// Format leaves out the fields, because one is a secret.",
                f'func ({struct.name}) Format(to fmt.State, _ rune) {{ fmt.Fprint(to, "{struct.name}{{...}}") }}']
    if either := next((field for field in struct.fields if field.type.or_list), None):
        return [*lines, *_list_alternative(struct, either)]
    if not can_clear:
        return [*lines[:-1], "}"]
    return [*lines, '\t// NullFields names the JSON fields to send as null, which removes their values.', '\tNullFields []string `json:"-"`', "}", "",
            "// MarshalJSON implements json.Marshaler.", f"func (v {struct.name}) MarshalJSON() ([]byte, error) {{", f"\ttype plain {struct.name}",
            "\treturn marshalWithNulls(plain(v), v.NullFields)", "}"]


def _query_struct(operation: Operation) -> list[str]:
    name = exported(operation.name)
    lines = ["", f"// {name}Params has the query parameters of {name}.", f"type {name}Params struct {{"]
    for field in operation.query:
        is_plain = field.name in ("limit", "wait") or field.required
        lines += _field_lines(field, _type(field.type) if is_plain else _field_type(field, True),
                              f'query:"{field.name}{",required" * field.required}"')
    return [*lines[:-1], "}"]


def _methods(api: Api, operation: Operation) -> list[str]:
    name, receiver = exported(operation.name), "l *Ledger" if operation.in_ledger else "c *Client"
    owner = "l.client" if operation.in_ledger else "c"
    parameters = ["ctx context.Context", *(f"{_local(field.name)} {_type(field.type)}" for field in operation.path_parameters)]
    values = ["l.name"] * operation.in_ledger + [_local(field.name) for field in operation.path_parameters]
    members = [f"route: route{name}", *[f"path: []any{{{', '.join(values)}}}"] * bool(values)]
    if operation.batch:
        parameters.append(f"{operation.batch.name} {_type(operation.batch.type)}")
    elif operation.body and operation.body.fields:
        parameters, members = [*parameters, f"body {operation.body.name}"], [*members, "body: body"]
    elif operation.body:
        members.append("body: struct{}{}")
    elif operation.uploads:
        parameters, members = [*parameters, "file []byte"], [*members, "upload: file"]
    if operation.result.kind == "stream":
        parameters, members = [*parameters, "destination io.Writer"], [*members, "sink: destination"]
    if operation.query:
        parameters, members = [*parameters, f"params *{name}Params"], [*members, "query: params"]
    request, signature = f"request{{{', '.join([*members, 'options: options'])}}}", ", ".join([*parameters, "options ...Option"])

    doc = f"{name} calls {operation.method} {operation.path}. {operation.summary}"
    if operation.batch:
        item = api.structs[operation.result.name].fields[0].type.inner.name
        returns, body = f"([]{item}, error)", f'runBatch[{item}](ctx, {owner}, {request}, "{operation.batch.name}", {operation.batch.name})'
        doc += " It returns a result for each item. An in_doubt item may have taken effect: send it again with its id."
    elif operation.result.kind == "stream":
        returns, body = "error", f"{owner}.download(ctx, {request})"
    elif operation.result.kind == "struct":
        returns, body = f"(*{operation.result.name}, error)", f"callForStruct[{operation.result.name}](ctx, {owner}, {request})"
    else:
        returns, body = f"({_type(operation.result)}, error)", f"callForValue[{_type(operation.result)}](ctx, {owner}, {request})"
    lines = ["", f'var route{name} = &route{{method: "{operation.method}", path: "{operation.path}", writes: {str(operation.writes).lower()}, '
             f"identity: identity{exported(operation.identity)}, shape: shape{operation.shape.capitalize()}, "
             f"accepts202: {str(operation.accepts_202).lower()}, priority: {operation.priority}}}",
             "", *wrapped(doc, "// "), f"func ({receiver}) {name}({signature}) {returns} {{", f"\treturn {body}", "}"]
    if operation.page_item:
        iterator, item = "Iter" + exported(operation.iterator_name), _type(operation.page_item)
        lines += ["", f"// {iterator} is like {name}, but reads all pages.", f"func ({receiver}) {iterator}({signature}) *Iterator[{item}] {{",
                  f"\treturn iterate[{item}](ctx, {owner}, {request})", "}"]
    return lines


def _file(lines: list[str]) -> str:
    code = "\n".join(line for line in lines if not line.lstrip().startswith("//"))
    packages = ("context", "encoding/json", "fmt", "io", "time")
    imports = [f'\t"{package}"' for package in packages if re.search(rf"\b{package.split('/')[-1]}\.[A-Z]", code)]
    return "\n".join([f"// {NOTICE}", "", "package paxledger", "", "import (", *imports, ")", *lines, ""])


def files(api: Api) -> dict[str, str]:
    changes = [one.body.name for one in api.operations if one.body and (one.method == "PATCH" or one.name == "rotateKey")]
    clearable = api.reachable(changes)
    structs = {struct.name: struct for struct in api.response_structs + api.request_structs}
    types = [line for _, struct in sorted(structs.items()) for line in _struct(struct, struct in api.request_structs, struct in clearable)]
    queries = [line for operation in api.operations if operation.query for line in _query_struct(operation)]
    version = ["", "// Version is the release of this library.", f'const Version = "{api.version}"']
    return {f"{FOLDER}/types.gen.go": _file(version + types + queries),
            f"{FOLDER}/operations.gen.go": _file([line for operation in api.operations for line in _methods(api, operation)])}
