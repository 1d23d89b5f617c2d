#!/usr/bin/env python3
"""Compares api/openapi.yaml with the code, and checks that it hangs together.

The routes are generated from the document, so they need no comparison. Every code of
api/http/wire/problem.cc and ledger/outcome.cc, every header that is read or sent and every limit of the door stands there with an example or its
value. Every $ref leads somewhere, every component is used, and nothing is written in a way that generators of types get wrong.
"""
import ast
import glob
import os
import re
import sys

import yaml

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..")
METHODS = {"get", "put", "post", "delete", "patch", "head", "options", "trace"}
NOT_MET = {"kConnectionsUsual"}  # of the limits of HTTPS, by any client


def read(path):
    with open(os.path.join(ROOT, path), encoding="utf-8") as file:
        return file.read()


def resolve(document, ref):
    at = document
    for part in ref.removeprefix("#/").split("/"):
        if not isinstance(at, dict) or part not in at:
            return None
        at = at[part]
    return at


def references(node):
    if isinstance(node, dict):
        if isinstance(node.get("$ref"), str):
            yield node["$ref"]
        for value in node.values():
            yield from references(value)
    elif isinstance(node, list):
        for value in node:
            yield from references(value)


def objects(node, path=()):
    """Each mapping with its place, but for those within examples."""
    if isinstance(node, dict):
        yield path, node
        for name, value in node.items():
            if name not in ("example", "examples") or path[-1:] == ("properties",):
                yield from objects(value, (*path, name))
    elif isinstance(node, list):
        for number, value in enumerate(node):
            yield from objects(value, (*path, number))


def door_sources():
    paths = [path for ending in ("cc", "h") for path in glob.glob(f"api/*/**/*.{ending}", root_dir=ROOT, recursive=True)]
    return re.sub(r"(?m)(^| )//.*", "", "\n".join(read(path) for path in sorted(paths)))


def problems():
    """code -> (status, title, retryable)"""
    source = re.sub(r"\s+", " ", read("api/http/wire/problem.cc"))
    found = {code: (int(status), title, retryable == "true")
             for code, status, title, retryable in re.findall(r'\{"(\w+)", ([1-5]\d\d), "([^"]*)", (true|false)\}', source)}
    names = dict(re.findall(r'case Outcome::(\w+):\s*return "(\w+)";', read("ledger/outcome.cc")))
    for name, status, title in re.findall(r'case Outcome::(\w+): return (?:refused\(|\{OutcomeCode\(refusal\), (\d+), )"([^"]*)"', source):
        found[names[name]] = (int(status or 422), title, False)
    return found


def check_problems(document):
    known = problems()
    refusals = set(re.findall(r'return "(\w+)";', read("ledger/outcome.cc"))) - {"committed"}
    if refusals - known.keys() or len(known) != len(refusals) + read("api/http/wire/problem.cc").count("case ApiCode::"):
        yield "this check cannot read all of api/http/wire/problem.cc"
    schemas = document["components"]["schemas"]
    if set(schemas["Code"]["enum"]) != known.keys():
        yield f"schema Code differs by {sorted(set(schemas['Code']['enum']) ^ known.keys())}"
    if set(schemas["Refusal"]["enum"]) != refusals:
        yield "schema Refusal differs from ledger/outcome.cc"
    examples = document["components"]["responses"]["Problem"]["content"]["application/problem+json"]["examples"]
    for code, kind in known.items():
        shown = examples.get(code, {}).get("value", {})
        if tuple(shown.get(member) for member in ("code", "status", "title", "retryable")) != (code, *kind):
            yield f"the problem {code} needs an example that says {kind}"


def check_headers(document):
    taken = dict(document["x-http-headers"]["request"])
    sent = dict(document["x-http-headers"]["answer"])
    described = list(taken.items()) + list(sent.items()) + list(document["components"]["headers"].items())
    for path, node in objects({name: document[name] for name in ("paths", "components")}):
        if node.get("in") == "header":
            taken[node["name"]] = node
            described.append((node["name"], node))
        elif path[-1:] == ("headers",) and "responses" in path:
            sent.update(node)
            described += [(name, header) for name, header in node.items() if "$ref" not in header]
    for name, header in described:
        if "example" not in header or not header.get("description"):
            yield f"the header {name} needs a description and an example"
    source = door_sources()
    fields = set(re.findall(r'Field\{"([\w-]+)"', read("api/http/server/request_parser.cc"))) | {"Content-Length", "Transfer-Encoding"}
    for name in sorted(fields ^ taken.keys()):
        yield f"the request header {name} is " + ("not documented" if name in fields else "read by nobody")
    if re.search(r'[.>]AddHeader\(\s*[^"\s]', source):
        yield "this check cannot read the name in a call of AddHeader"
    added = set(re.findall(r'AddHeader\(\s*"([\w-]+)"', source)) | set(re.findall(r'\\r\\n([A-Z][\w-]+): ', source))
    added |= set(re.findall(r'"([A-Z][\w-]+): [^"]*\\r\\n', source))
    added |= {name.replace("_", "-").title() for name in re.findall(r"insert\(http::field::(\w+)", source)}
    for name in sorted(added ^ sent.keys()):
        yield f"the answer header {name} is " + ("not documented" if name in added else "sent by nobody")


def constant(name, source):
    """The value of an integer constant of C++ that is made of products and shifts; None where there is none."""
    def value(node):
        if isinstance(node, ast.BinOp):
            left, right = value(node.left), value(node.right)
            return {ast.Mult: lambda: left * right, ast.LShift: lambda: left << right}[type(node.op)]()
        return constant(node.id, source) if isinstance(node, ast.Name) else node.value

    found = re.search(rf"constexpr \w+ {name} =\s*([^;]+);", source)
    return found and value(ast.parse(re.sub(r"\w+\{(\d+)\}", r"\1", found[1].replace("'", "")), mode="eval").body)


def check_limits(document):
    folders = ("base", "ledger", "replication/core", "cluster", "txn/shard", "audit/jobs", "audit/reconcile", "api/http/wire")
    source = "".join(read(f"{folder}/limits.h") for folder in folders) + read("api/http/wire/message.h")
    stated = {"k" + name.title().replace("_", ""): limit for name, limit in document["x-limits"].items()}
    for name, limit in stated.items():
        if limit["value"] != constant(name, source):
            yield f"x-limits has {limit['value']} where {name} is {constant(name, source)}"
    of_https = re.findall(r"constexpr \w+ (\w+) =", "".join(part.split("\n\n")[0] for part in source.split("\n// HTTPS\n")[1:]))
    for name in sorted(set(of_https) - stated.keys() - NOT_MET):
        yield f"x-limits lacks {name} of a limits.h"


def check_for_generators(document):
    for path, node in objects(document):
        where = "/".join(map(str, path))
        if None in node.values():
            yield f"{where} has a member without a value: within braces a text with a comma needs quotes"
        if path[-2:-1] == ("properties",) and "default" in node:
            yield f"{where}: generators make a member with a `default` required; say it in the description"
        if not isinstance(node.get("const", ""), str):
            yield f"{where}: quicktype stops at a `const` that is no string; use `enum`"
        kinds = node.get("type") if isinstance(node.get("type"), list) else [node.get("type")]
        if "object" in kinds and not {"properties", "additionalProperties"} & node.keys() and path[-1] != "MalformedItem":
            yield f"{where}: generators take this for an object that is always empty; say `additionalProperties`"


def check_operation(document, key, shared, operation):
    method, path = key
    where = f"{method.upper()} {path}"
    for member in ("operationId", "summary", "tags", "responses"):
        if member not in operation:
            yield f"{where}: {member} is missing"
    parameters = [
        resolve(document, p["$ref"]) if "$ref" in p else p for p in shared + operation.get("parameters", [])
    ]
    in_path = {p["name"] for p in parameters if p["in"] == "path"}
    if in_path != set(re.findall(r"\{(\w+)\}", path)):
        yield f"{where}: path parameters {sorted(in_path)}"
    if any(p["in"] == "path" and p.get("required") is not True for p in parameters):
        yield f"{where}: path parameters are required"
    scope = operation["x-route"].get("scope")
    if scope and "security" in operation:
        yield f"{where}: asks a key"
    if scope and scope not in operation.get("description", ""):
        yield f"{where}: the description does not name the scope {scope}"
    if ("requestBody" in operation) != (method in ("post", "put", "patch")):
        yield f"{where}: a POST, PUT or PATCH has a body, a GET has none"
    for status in operation["responses"]:
        if not re.fullmatch(r"[1-5](\d\d|XX)", str(status)):
            yield f"{where}: {status} is no status"
    for status, response in operation["responses"].items():
        headers = (resolve(document, response["$ref"]) or {} if "$ref" in response else response).get("headers", {})
        if missing := sorted(document["x-common-headers"].keys() - headers.keys()):
            yield f"{where}: the response {status} does not declare {missing}; add `*common-headers`"


def check(document):
    if not str(document.get("openapi", "")).startswith("3.1."):
        yield "openapi must be 3.1.x"
    ids = []
    for path, item in document["paths"].items():
        for method in METHODS & item.keys():
            ids.append(item[method].get("operationId"))
            yield from check_operation(document, (method, path), item.get("parameters", []), item[method])
    for twice in {i for i in ids if ids.count(i) > 1}:
        yield f"operationId {twice} is given twice"
    names = [name.lower() for kind in ("schemas", "parameters") for name in document["components"].get(kind, {})]
    for twice in sorted({name for name in names if names.count(name) > 1}):
        yield f"two schemas or parameters are called {twice}, if case is ignored: generators write both to one file"
    used = set(references(document))
    for ref in sorted(used):
        if resolve(document, ref) is None:
            yield f"{ref} leads nowhere"
    for kind, components in document["components"].items():
        for name, component in components.items():
            if kind != "securitySchemes" and f"#/components/{kind}/{name}" not in used:
                yield f"components/{kind}/{name} is used nowhere"
            if kind == "schemas" and isinstance(component, dict):
                for required in component.get("required", []):
                    if required not in component.get("properties", {}):
                        yield f"schema {name} requires {required}, which it does not describe"
    for part in (check_problems, check_headers, check_limits, check_for_generators):
        yield from part(document)


def main():
    found = list(check(yaml.load(read("api/openapi.yaml"), Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))))
    for line in found:
        print(f"api/openapi.yaml: {line}")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
