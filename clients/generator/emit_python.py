"""The generated modules of the Python SDK."""
import json
import keyword
import re

from api_model import Api, Field, Operation, Struct, Type
from names import NOTICE, snake, wrapped

FOLDER = "clients/python/src/paxledger"
_PLAIN = {"string": "str", "integer": "int", "boolean": "bool", "amount": "Amount", "time": "dt.datetime", "date": "dt.date", "any": "Any",
          "text": "str", "bytes": "bytes", "stream": "None"}
_LITERAL_CHARACTERS_MAX = 100


def _name(name: str) -> str:
    return name + "_" if keyword.iskeyword(name) else name


def _response_type(one: Type, module: str = "") -> str:
    """Enums are `str`, because a newer server may send more values."""
    if one.kind in ("list", "map"):
        return ("list[{}]" if one.kind == "list" else "dict[str, {}]").format(_response_type(one.inner, module))
    return module + one.name if one.kind == "struct" else "dict[str, Any]" if one.kind == "json" else _PLAIN[one.kind]


def _request_type(api: Api, one: Type, module: str = "") -> str:
    literal = f"Literal[{', '.join(map(json.dumps, one.values))}]"
    if one.kind in ("list", "map"):
        return ("Sequence[{}]" if one.kind == "list" else "Mapping[str, {}]").format(_request_type(api, one.inner, module))
    if one.values and len(literal) <= _LITERAL_CHARACTERS_MAX:
        return literal
    if one.kind == "struct":
        # A method also takes what a response had.
        is_shared = module and api.request_name(one.name) != one.name
        return module + api.request_name(one.name) + f" | models.{one.name}" * bool(is_shared)
    if one.or_list:
        return "Sequence[Text] | Text"  # the codec checks a value by the first type, and lets a string pass
    return {"json": "Mapping[str, Any]", "string": "Text"}.get(one.kind) or _PLAIN[one.kind]


def _docstring(paragraphs: list[list[str]], indent: str) -> list[str]:
    lines = [line.replace("\\", "\\\\").replace('"""', "'''") for paragraph in paragraphs if paragraph for line in [*paragraph, ""]][:-1]
    if len(lines) <= 1:
        return [f'{indent}"""{line.strip()}"""' for line in lines]
    return [f'{indent}"""{lines[0].strip()}', *lines[1:], f'{indent}"""']


def _field_doc(field: Field) -> str:
    values = field.type.values
    return field.doc + (f" One of: {', '.join(values)}." if 1 < len(values) <= 12 else "")


def _model(struct: Struct) -> list[str]:
    lines = ["", "", "@dataclass(frozen=True, kw_only=True)", f"class {struct.name}(Model):", *_docstring([wrapped(struct.doc, "    ")], "    ")]
    for field in struct.fields:
        default = f" = field({'default=None, ' * field.optional}repr=False)" if field.is_secret else " = None" * field.optional
        lines.append(f"    {_name(field.name)}: {_response_type(field.type)}{' | None' * field.optional}{default}")
        lines += _docstring([wrapped(_field_doc(field).strip(), "    ")], "    ")
    return lines


def _typed_dict(api: Api, struct: Struct) -> list[str]:
    lines = ["", "", f"class {api.request_name(struct.name)}(TypedDict, total=False):", *_docstring([wrapped(struct.doc, "    ")], "    ")]
    for field in struct.fields:
        annotation = _request_type(api, field.type) + " | None" * field.type.nullable
        lines.append(f"    {_name(field.name)}: " + (f"Required[{annotation}]" if field.required else annotation))
        lines += _docstring([wrapped(field.doc, "    ")], "    ")
    return lines


def _sends_none(operation: Operation, field: Field) -> bool:
    """In a PATCH, None must never be dropped: the caller means to remove a setting, and has to hear if that is not possible."""
    return field.type.nullable or (operation.method == "PATCH" and operation.body is not None and field in operation.body.fields)


def _checks_none(operation: Operation, field: Field) -> bool:
    """None is dropped, but may be a mistake. So the SDK must be able to tell it from an argument that was left out."""
    names = ("id", "amount", "transfers", "only") if operation.path.endswith(("/capture", "/refund")) else ("id",)
    return operation.identity == "id" and field.name in names


def _keyword_parameter(api: Api, operation: Operation, field: Field) -> str:
    declared = f"{_name(field.name)}: {_request_type(api, field.type, 'params.')}"
    if field.required:
        return declared
    if _checks_none(operation, field):
        return declared + " | None | NotGiven = NOT_GIVEN"
    return declared + (" | None" * field.type.nullable + " | NotGiven = NOT_GIVEN" if _sends_none(operation, field) else " | None = None")


def _route(api: Api, operation: Operation) -> list[str]:
    result = operation.result
    returns = {"text": "str", "bytes": "bytes", "stream": "None", "json": "dict"}.get(result.kind, f"models.{result.name}")
    body = f"params.{api.request_name(operation.body.name)}" if operation.body and operation.body.fields else "None"
    return [f"{snake(operation.name).upper()} = Route(", f'    "{operation.method}", "{operation.path}", {returns}, {body},',
            f'    writes={operation.writes}, identity="{operation.identity}", shape="{operation.shape}", accepts_202={operation.accepts_202}, '
            f"priority={operation.priority})"]


def _dictionary(operation: Operation, label: str, fields: tuple[Field, ...]) -> list[str]:
    def value(field: Field) -> str:
        keeps_none = field.required or _sends_none(operation, field) or _checks_none(operation, field)
        return _name(field.name) if keeps_none else f"given({_name(field.name)})"

    values = [f'                "{field.name}": {value(field)},' for field in fields]
    return [f"            {label}={{", *values, "            },"] if values else []


def _method(api: Api, operation: Operation, is_async: bool, iterates: bool) -> list[str]:
    query = tuple(field for field in operation.query if not (iterates and field.name == "cursor"))
    query += (Field("dry_run", Type("boolean"), False, "Shows what would happen, and changes nothing."),) * operation.has_dry_run
    body = operation.body.fields if operation.body else ()
    positional = [f"{field.name}: {_request_type(api, field.type)}" for field in operation.path_parameters]
    positional += ["file: bytes"] * operation.uploads + ["destination: BinaryIO"] * (operation.result.kind == "stream")
    keywords = [*body, *query]
    if operation.batch:
        positional, keywords = [_keyword_parameter(api, operation, operation.batch)], []
    assert len({field.name for field in (*keywords, *operation.path_parameters)}) == len(keywords) + len(operation.path_parameters), operation.name
    parameters = ["self", *positional, "*", *(_keyword_parameter(api, operation, field) for field in keywords),
                  "options: RequestOptions | None = None"]

    name, returns, call, summary = snake(operation.name), _response_type(operation.result, "models."), "_call", operation.summary
    if iterates and operation.page_item:
        name, call, summary = "iter_" + snake(operation.iterator_name), "_iterate", f"Like `{name}`, but yields the items of all pages."
        returns = f"{'Async' * is_async}Iterator[{_response_type(operation.page_item, 'models.')}]"
    elif operation.batch:
        results = api.structs[operation.result.name].fields[0].type
        returns, call = _response_type(results, "models."), "_batch"
        summary += " Returns a result for each item. An `in_doubt` item may have taken effect: send it again with its id."
    awaits = is_async and not iterates
    arguments = [f"            _routes.{snake(operation.name).upper()},", "            options,",
                 *_dictionary(operation, "path", operation.path_parameters), *_dictionary(operation, "query", query),
                 *(_dictionary(operation, "body", body) or ["            body={},"] * bool(operation.body)),
                 *["            upload=file,"] * operation.uploads, *["            sink=destination,"] * (operation.result.kind == "stream")]
    documented = [line for field in keywords if field.doc and not iterates for line in wrapped(f"{_name(field.name)}: {field.doc}", " " * 12)]
    doc = _docstring([wrapped(summary, " " * 8), [f"        {operation.method} {operation.path}"],
                      ["        Args:", *documented] if documented else []], " " * 8)
    head = f"        {'await ' * awaits}self.{call}(" if returns == "None" else f"        result: {returns} = {'await ' * awaits}self.{call}("
    return ["", f"    {'async ' * awaits}def {name}(", *(f"        {parameter}," for parameter in parameters), f"    ) -> {returns}:", *doc,
            head, *arguments, "        )", *["        return result"] * (returns != "None")]


def _module(doc: str, body: list[str], imports: dict[str, list[str]]) -> str:
    """Imports only the names that `body` uses."""
    code = re.sub(r'(?s)""".*?"""', "", "\n".join(body))
    lines = [f"# {NOTICE}", f'"""{doc}"""', *["import datetime as dt"] * ("dt." in code)]
    for module, names in imports.items():
        if used := [name for name in names if re.search(rf"\b{name}\b(?!:)|\({name}\):|{name}:\n", code)]:
            lines += [""] * (module.startswith(".") and not lines[-1].startswith("from .")) + [f"from {module} import {', '.join(used)}"]
    return "\n".join([*lines, *body, ""])


def _operations(api: Api, is_async: bool) -> str:
    prefix, body = "Async" * is_async, []
    for scope, in_ledger in (("Client", False), ("Ledger", True)):
        body += ["", "", f"class {prefix}{scope}Operations({prefix or 'Sync'}Caller):"]
        methods = [line for operation in api.operations if operation.in_ledger == in_ledger
                   for iterates in (False, True)[:1 + bool(operation.page_item)] for line in _method(api, operation, is_async, iterates)]
        body += methods[1:]
    return _module("One method for each route of the API.", body, {
        "collections.abc": ["AsyncIterator", "Iterator", "Mapping", "Sequence"], "typing": ["Any", "BinaryIO", "Literal"],
        ".": ["_routes", "models", "params"], "._codec": ["NOT_GIVEN", "Amount", "NotGiven", "Text", "given"], "._request": ["RequestOptions"],
        "._async" if is_async else "._sync": [f"{prefix or 'Sync'}Caller"]})


def files(api: Api) -> dict[str, str]:
    models = [line for struct in api.response_structs for line in _model(struct)]
    params = [line for struct in api.request_structs for line in _typed_dict(api, struct)]
    routes = ["", f'VERSION = "{api.version}"', "", *(line for operation in api.operations for line in _route(api, operation))]
    return {
        f"{FOLDER}/models.py": _module("What the API returns. Amounts are integers in minor units.", models,
                                       {"dataclasses": ["dataclass", "field"], "typing": ["Any"], "._codec": ["Amount", "Model"]}),
        f"{FOLDER}/params.py": _module("The objects in requests. Amounts are integers in minor units.", params, {
            "collections.abc": ["Mapping", "Sequence"], "typing": ["Any", "Literal", "Required", "TypedDict"], "._codec": ["Amount", "Text"]}),
        f"{FOLDER}/_routes.py": _module("How each route is called and retried.", routes, {".": ["models", "params"], "._request": ["Route"]}),
        f"{FOLDER}/_operations.py": _operations(api, False),
        f"{FOLDER}/_async_operations.py": _operations(api, True),
    }
