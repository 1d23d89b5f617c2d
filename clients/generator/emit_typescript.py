"""The methods of the TypeScript SDK that its `Ledger` does not have by hand. Their types come from openapi-typescript."""
import pathlib
import re

from api_model import Api, Operation
from names import NOTICE, camel, wrapped

FOLDER = "clients/typescript/src"


def _methods(operation: Operation, by_hand: set[str]) -> list[str]:
    key = f'"{operation.operation_id}"'
    parameters = [f"{camel(field.name)}: {'number' if field.type.kind == 'integer' else 'string'}" for field in operation.path_parameters]
    path = re.sub(r"\{(\w+)\}", lambda name: "${segment(" + ("this.name" if operation.in_ledger and name[1] == "ledger" else camel(name[1])) + ")}",
                  operation.path)
    members = [f'method: "{operation.method}"', f"path: `{path}`", f'identity: "{operation.identity}"', f'shape: "{operation.shape}"']
    members += ["reads: true"] * (not operation.writes and operation.method != "GET") + ["accepts202: true"] * operation.accepts_202
    members += [f"work: {operation.priority}"] * (0 <= operation.priority <= 3) + ["binary: true"] * (operation.result.kind == "bytes")
    if operation.body and operation.body.fields:
        parameters.append(f"body: Body<{key}>" + " = {}" * (not any(field.required for field in operation.body.fields)))
    parameters += ["file: Uint8Array"] * operation.uploads + ["write: Sink"] * (operation.result.kind == "stream")
    members += ["upload: file"] * operation.uploads + ["sink: write"] * (operation.result.kind == "stream")
    members += ["body" if operation.body.fields else "body: {}"] if operation.body else []
    if operation.query:
        prefixes = [f"Record<`{field.name}.${{string}}`, string>" for field in operation.query if field.type.kind == "map"]
        query = " & ".join([f"Query<{key}>", *prefixes])
        query = f'Omit<{query}, "format">' if "/reports/" in operation.path else query  # the result is JSON
        parameters.append(f"query: {query}" + " = {}" * (not any(field.required for field in operation.query)))
        members.append("query")
    signature, request = ", ".join([*parameters, "options?: CallOptions"]), f"{{ {', '.join(members)} }}"
    result = {"text": "string", "bytes": "Buffer", "stream": "void"}.get(operation.result.kind, f"Result<{key}>")
    result = f"Written<{result}>" if operation.writes else result
    lines = []
    if operation.name not in by_hand:
        lines += ["", "  /**", *wrapped(operation.summary.replace("*/", "* /"), "   * "), f"   * `{operation.method} {operation.path}`", "   */",
                  f"  async {operation.name}({signature}): Promise<{result}> {{",
                  f"    return await perform(this.calls, {request}, options);", "  }"]
    if operation.page_item:
        lines += ["", f"  /** Like `{operation.name}`, but yields the items of all pages. */",
                  f'  iter{operation.iterator_name}({signature}): AsyncGenerator<Result<{key}>["data"][number]> {{',
                  f"    return iterate(this.calls, {request}, options);", "  }"]
    return lines


def files(api: Api, root: pathlib.Path) -> dict[str, str]:
    by_hand = set(re.findall(r"^  (?:async )?\*?(\w+)\(", (root / FOLDER / "ledger.ts").read_text(encoding="utf-8"), re.M))
    lines = [f"// {NOTICE}", 'import type { CallOptions, Calls } from "./calls.js";', 'import { iterate, perform, segment } from "./perform.js";',
             'import type { Body, Query, Result, Written } from "./types.js";', 'import type { Sink } from "./wire.js";']
    for name, in_ledger, more in (("Client", False, ""), ("Ledger", True, ", readonly name: string")):
        lines += ["", f"/** Methods for the routes {'of a' if in_ledger else 'outside a'} ledger. */", f"export abstract class {name}Operations {{",
                  f"  protected constructor(protected readonly calls: Calls{more}) {{}}"]
        lines += [line for operation in api.operations if operation.in_ledger == in_ledger
                  for line in _methods(operation, by_hand if in_ledger else set())]
        lines.append("}")
    return {f"{FOLDER}/operations.ts": "\n".join([*lines, ""]), f"{FOLDER}/version.ts": f'// {NOTICE}\nexport const VERSION = "{api.version}";\n'}
