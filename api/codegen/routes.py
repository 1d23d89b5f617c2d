"""The route table, from the `x-route` of each operation."""
import dataclasses
import json
import re

from document import Document, Node, constant, cpp_file, quoted

KEYS = {"handler", "id", "scope", "priority", "level", "posts", "batch", "approval"}


def query_word(parameter: Node) -> str:
    """A query parameter as `RouteSpec::query` lists it."""
    name, schema = str(parameter["name"]), parameter.get("schema", {})
    if parameter.get("style") == "deepObject":
        return name + ".*"
    if "default" not in schema:
        return name
    value = schema["default"] if isinstance(schema["default"], str) else json.dumps(schema["default"])
    if not re.fullmatch(r"[\w-]+", value):
        raise ValueError(f"the default of the parameter {name} must be one word")
    return f"{name}={value}"


@dataclasses.dataclass
class Route:
    method: str
    path: str
    operation: Node
    alias: str = ""

    @property
    def facts(self) -> Node:
        facts: Node = self.operation["x-route"]
        return facts

    @property
    def id(self) -> str:
        return str(self.facts.get("id", constant(self.operation["operationId"])))

    def row(self) -> str:
        body = self.operation.get("requestBody")
        traits = {"kPosts": self.facts.get("posts"), "kBatch": self.facts.get("batch"), "kMayLackBody": body and not body.get("required"),
                  "kTakesFile": body and "application/octet-stream" in body["content"], "kMayNeedApproval": self.facts.get("approval")}
        query = " ".join(query_word(parameter) for parameter in self.operation["parameters"] if parameter["in"] == "query")
        fields = (f"RouteId::{self.id}", quoted(self.method), quoted(self.path), "Scope::" + constant(self.facts.get("scope", "none")),
                  self.facts["handler"], quoted(query), " | ".join(name for name, has in traits.items() if has) or "0", quoted(self.alias),
                  "WorkClass::" + constant(self.facts["priority"]), str(self.facts.get("level", 1)))
        return "    {" + ", ".join(fields) + "},"


def read_routes(document: Document) -> list[Route]:
    routes: dict[str, Route] = {}
    for method, path, operation in sorted(document.operations(), key=lambda found: "x-alias-of" in found[2]):
        facts = operation.get("x-route", {})
        if not {"handler", "priority"} <= facts.keys() <= KEYS:
            raise ValueError(f"{method} {path}: x-route needs handler and priority, and can have only {', '.join(sorted(KEYS))}")
        if ("scope" in facts) == (operation.get("security") == []):
            raise ValueError(f"{method} {path}: give either a scope in x-route, or `security: []`")
        if "x-alias-of" in operation:
            # The older path stays the route's identity, because stored data names it.
            route = routes[operation["x-alias-of"]]
            route.path, route.alias = path, route.path
        else:
            routes[operation["operationId"]] = Route(method, path, operation)
    # The router takes the first match. Paths of payments come first, because it tries the routes in order.
    hot = {route.path for route in routes.values() if route.facts.get("posts")}
    return sorted(routes.values(), key=lambda route: route.path not in hot)


def route_files(document: Document) -> dict[str, str]:
    routes = read_routes(document)
    ids = ["enum class RouteId : uint8_t {", *(f"  {name}," for name in sorted(route.id for route in routes)), "};"]
    handlers = [f"Task<HttpResponse> {name}(ApiContext& context, Call call);" for name in sorted({route.facts["handler"] for route in routes})]
    table = ["constexpr RouteSpec kRouteTable[] = {", *(route.row() for route in routes), "};", "",
             "std::span<const RouteSpec> Routes() { return kRouteTable; }"]
    return {"api/http/routing/route_id.gen.h": cpp_file(["<cstdint>"], ids, header=True),
            "api/v1/common/handlers.gen.h": cpp_file(["api/middleware/authentication/admission.h"], handlers, header=True),
            "api/v1/routes.gen.cc": cpp_file(["api/v1/common/handlers.gen.h", "api/v1/common/routes.h"], table, header=False)}
