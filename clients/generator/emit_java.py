"""The generated classes of the Java SDK."""
import html
import re

from added_fields import ADDED_FIELDS
from api_model import Api, Field, Operation, Struct, Type
from names import NOTICE, camel, pascal, snake, wrapped

FOLDER = "clients/java/src/generated/java/io/paxledger"
_PLAIN = {"string": "String", "integer": "Long", "boolean": "Boolean", "amount": "BigInteger", "time": "Instant", "date": "LocalDate",
          "any": "Object", "json": "Map<String, Object>", "text": "String", "bytes": "byte[]", "stream": "void"}
_PRIMITIVES = {"Long": "long", "Boolean": "boolean"}
_RESERVED = {"default": "defaultValue", "final": "isFinal", "void": "voidHold", "wait": "waitSeconds"}
_IMPORTS = ("com.fasterxml.jackson.annotation.JsonProperty", "java.io.OutputStream", "java.math.BigInteger", "java.time.Instant",
            "java.time.LocalDate", "java.util.List", "java.util.Map")


def _name(name: str) -> str:
    return _RESERVED.get(name, camel(name))


def _type(one: Type, api: Api | None = None) -> str:
    """With `api`, as a request has it."""
    if one.kind in ("list", "map"):
        return ("List<{}>" if one.kind == "list" else "Map<String, {}>").format(_type(one.inner, api))
    if one.kind == "struct":
        return api.request_name(one.name) if api else one.name
    return "Map<String, ?>" if api and one.kind == "json" else _PLAIN[one.kind]


def _unboxed(name: str) -> str:
    return _PRIMITIVES.get(name, name)


def _javadoc(paragraphs: list[str], indent: str) -> list[str]:
    def escaped(text: str) -> str:
        text = html.escape(text, quote=False).replace("*/", "*&#47;").replace("\\", "&#92;")
        return re.sub(r"`([^`]*)`", r"<code>\1</code>", re.sub(r"(?<!^)@", "&#64;", text))

    lines = [line for text in paragraphs for line in wrapped(escaped(text), f"{indent} * ")]
    return [f"{indent}/**{lines[0][len(indent) + 2:]} */"] if len(lines) == 1 else [f"{indent}/**", *lines, f"{indent} */"] * bool(lines)


def _field_doc(field: Field) -> str:
    values = field.type.values
    return (field.doc + (f" One of: {', '.join(values)}." if 1 < len(values) <= 12 else "")).strip()


def _component(field: Field) -> str:
    return f"{_type(field.type) if field.optional else _unboxed(_type(field.type))} {_name(field.name)}"


def _earlier_constructors(struct: Struct) -> list[str]:
    lines: list[str] = []
    added: list[str] = []
    for names in (fields[struct.name] for fields in ADDED_FIELDS if struct.name in fields):
        added += names.split()
        parameters = ",\n".join(f"      {_component(field)}" for field in struct.fields if field.name not in added)
        values = ", ".join("null" if field.name in added else _name(field.name) for field in struct.fields)
        lines += [*[""] * bool(lines), "  /** Leaves the newer fields null. */", f"  public {struct.name}(", parameters + ") {",
                  *wrapped(f"this({values});", "    "), "  }"]
    return lines


def _record(struct: Struct) -> list[str]:
    notes = [(field, f"{_field_doc(field)}{' May be null.' * field.optional}".strip()) for field in struct.fields]
    components = [f'    @JsonProperty("{field.name}") {_component(field)}' for field in struct.fields]
    return [*_javadoc([struct.doc or "Part of a response.", *(f"@param {_name(field.name)} {note}" for field, note in notes if note)], ""),
            f"public record {struct.name}(", ",\n".join(components) + ") {", *_earlier_constructors(struct),
            *(["  /** Leaves out the fields, because one is a secret. */", "  @Override", "  public String toString() {",
               f'    return "{struct.name}[...]";', "  }"] if any(field.is_secret for field in struct.fields) else []), "}"]


def _request_class(api: Api, name: str, doc: str, fields: tuple[Field, ...]) -> list[str]:
    lines = [*_javadoc([doc], ""), f"public final class {name} extends RequestObject {{"]
    for field in fields:
        notes = [_field_doc(field), "Required." * field.required, "Null removes the value." * (field.type.nullable and "Change" in name)]
        declared = _type(field.type, api)
        overloads = [(declared if field.type.nullable else _unboxed(declared), "value")]
        overloads += [("long", "BigInteger.valueOf(value)")] * (field.type.kind == "amount")
        overloads += [(f"List<{declared}>", "value")] * field.type.or_list
        setter = "setJson" if field.type.kind in ("json", "any") else "set"
        for parameter, value in overloads:
            lines += [*_javadoc([" ".join(filter(None, notes))], "  "), f"  public {name} {_name(field.name)}({parameter} value) {{",
                      f'    {setter}("{field.name}", {value});', "    return this;", "  }", ""]
    return [*lines[:-1], "}"]


def _overloads(returns: str, name: str, parameters: list[tuple[str, str, str]], doc: str, body: str) -> list[str]:
    """`parameters`: the type, the name, and the default or nothing. Each overload leaves out more of the last ones."""
    lines: list[str] = []
    for count in range(len(parameters) + 1):
        if not all(default for _, _, default in parameters[count:]):
            continue
        arguments = [name for _, name, _ in parameters[:count]] + [default for _, _, default in parameters[count:]]
        statement = body if count == len(parameters) else f"{name}({', '.join(arguments)})"
        lines += ["", *_javadoc([doc], "  "), f"  public {returns} {name}({', '.join(f'{kind} {one}' for kind, one, _ in parameters[:count])}) {{",
                  f"    {'return ' * (returns != 'void')}{statement};", "  }"]
    return lines


def _methods(api: Api, operation: Operation) -> list[str]:
    parameters = [(_unboxed(_type(field.type)), _name(field.name), "") for field in operation.path_parameters]
    values = ["ledger"] * operation.in_ledger + [_name(field.name) for field in operation.path_parameters]
    request = f"new Request(Routes.{snake(operation.name).upper()}, {', '.join(['options', *values])})"
    if operation.batch:
        parameters.append((_type(operation.batch.type, api), operation.batch.name, ""))
    elif operation.body and operation.body.fields:
        name = api.request_name(operation.body.name)
        parameters.append((name, "body", "" if any(field.required for field in operation.body.fields) else f"new {name}()"))
        request += ".body(body.toJson())"
    elif operation.body:
        request += ".body(Map.of())"
    elif operation.uploads:
        parameters, request = [*parameters, ("byte[]", "file", "")], request + ".upload(file)"
    if operation.result.kind == "stream":
        parameters, request = [*parameters, ("OutputStream", "destination", "")], request + ".sink(destination)"
    if operation.query:
        name = pascal(operation.name) + "Query"
        parameters.append((name, "query", "" if any(field.required for field in operation.query) else f"new {name}()"))
        request += ".query(query.toJson())"
    parameters.append(("RequestOptions", "options", "new RequestOptions()"))

    doc, returns = f"{operation.summary} Calls `{operation.method} {operation.path}`.", _type(operation.result)
    if operation.batch:
        item = api.structs[operation.result.name].fields[0].type.inner.name
        returns, body = f"List<{item}>", f'Batch.run(transport, {request}, "{operation.batch.name}", {operation.batch.name}, {item}.class)'
        doc += " Returns a result for each item. An `in_doubt` item may have taken effect: send it again with its id."
    elif operation.result.kind == "json":
        body = f"Call.run(transport, {request}, Json.OBJECT)"
    else:
        body = f"Call.run(transport, {request}, Json.type({'Void' if returns == 'void' else returns}.class))"
    lines = _overloads(returns, operation.name, parameters, doc, body)
    if operation.page_item:
        item = _type(operation.page_item)
        lines += _overloads(f"Stream<{item}>", "stream" + operation.iterator_name, parameters,
                            f"Like `{operation.name}`, but reads all pages as the stream is consumed.",
                            f"Pages.items(transport, {request}, {item}.class)")
    return lines


def _operations(api: Api, in_ledger: bool) -> list[str]:
    name = "LedgerOperations" if in_ledger else "ClientOperations"
    return [f"/** One method for each route {'of a' if in_ledger else 'outside a'} ledger. */", f"public abstract class {name} {{",
            "  final Transport transport;", *["  final String ledger;"] * in_ledger, "",
            f"  {name}(Transport transport{', String ledger' * in_ledger}) {{", "    this.transport = transport;",
            *["    this.ledger = ledger;"] * in_ledger, "  }",
            *(line for operation in api.operations if operation.in_ledger == in_ledger for line in _methods(api, operation)), "}"]


def _routes(api: Api) -> list[str]:
    lines = ["/** How each route is called and retried. */", "final class Routes {", f'  static final String VERSION = "{api.version}";']
    for one in api.operations:
        lines += [f'  static final Route {snake(one.name).upper()} = new Route("{one.method}", "{one.path}",',
                  f"      {str(one.writes).lower()}, Route.Identity.{one.identity.upper()}, Route.Shape.{one.shape.upper()}, "
                  f"{str(one.accepts_202).lower()}, {one.priority});"]
    return [*lines, "", "  private Routes() {", "  }", "}"]


def _file(package: str, lines: list[str], importable: list[str]) -> str:
    used = set(re.findall(r"\w+", "\n".join(line for line in lines if not line.lstrip().startswith(("*", "/*")))))
    imports = [f"import {name};" for name in sorted(importable) if name.rpartition(".")[2] in used]
    return "\n".join([f"// {NOTICE}", f"package {package};", "", *imports, *[""] * bool(imports), *lines, ""])


def files(api: Api) -> dict[str, str]:
    models = {struct.name: _record(struct) for struct in api.response_structs}
    for struct in api.request_structs:
        name = api.request_name(struct.name)
        models[name] = _request_class(api, name, struct.doc or "Part of a request.", struct.fields)
    for operation in api.operations:
        if operation.query:
            name = pascal(operation.name) + "Query"
            models[name] = _request_class(api, name, f"The query parameters of `{operation.name}`.", operation.query)
    importable = [*_IMPORTS, "java.util.stream.Stream", *(f"io.paxledger.model.{name}" for name in models)]
    classes = {"ClientOperations": _operations(api, False), "LedgerOperations": _operations(api, True), "Routes": _routes(api)}
    return ({f"{FOLDER}/model/{name}.java": _file("io.paxledger.model", lines, list(_IMPORTS)) for name, lines in models.items()}
            | {f"{FOLDER}/{name}.java": _file("io.paxledger", lines, importable) for name, lines in classes.items()})
