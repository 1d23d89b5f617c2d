"""The page of the manual that names each route's method in each SDK."""
from api_model import Api
from emit_go import exported
from names import NOTICE, snake

_HEAD = f"""<!-- {NOTICE} -->
# SDK methods

Each route of the [OpenAPI document](../../api/openapi.yaml) has a method in the [client libraries](../guides/clients.md). Use this page to turn a
`curl` example into a call. A method marked with * returns one page, and has a [variant that reads all](../guides/clients.md#pagination).
"""


def files(api: Api) -> dict[str, str]:
    lines = [_HEAD]
    for in_ledger, title in ((True, "Methods of a ledger"), (False, "Methods of the client")):
        lines += [f"## {title}", "", *["Paths are below `/v1/ledgers/{ledger}`.", ""] * in_ledger,
                  "| Route | Python | TypeScript and Java | Go |", "| --- | --- | --- | --- |"]
        for one in (one for one in api.operations if one.in_ledger == in_ledger):
            path = one.path.removeprefix("/v1/ledgers/{ledger}") if in_ledger else one.path
            route = f"`{f'{one.method} {path}'.strip()}`" + " *" * bool(one.page_item)
            lines.append(f"| {route} | `{snake(one.name)}` | `{one.name}` | `{exported(one.name)}` |")
        lines.append("")
    return {"docs/reference/sdk-methods.md": "\n".join(lines)}
