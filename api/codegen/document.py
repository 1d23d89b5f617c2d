"""Reads an OpenAPI document, and frames the C++ that is generated from it."""
import json
from collections.abc import Iterable, Iterator
from typing import Any

Node = dict[str, Any]
METHODS = ("get", "post", "put", "patch", "delete")


class Document:
    def __init__(self, root: Node) -> None:
        self.root = root

    def resolve(self, node: Node) -> Node:
        """Follows `$ref`. The members beside it override those of its target."""
        if "$ref" not in node:
            return node
        target = self.root
        for part in node["$ref"].removeprefix("#/").split("/"):
            target = target[part]
        return self.resolve(target) | {name: value for name, value in node.items() if name != "$ref"}

    def operations(self) -> Iterator[tuple[str, str, Node]]:
        """The method, path and operation of each route. Its parameters are resolved, and include those of the path."""
        for path, item in self.root["paths"].items():
            for method in (name for name in item if name in METHODS):
                parameters = [self.resolve(one) for one in item.get("parameters", []) + item[method].get("parameters", [])]
                yield method.upper(), path, item[method] | {"parameters": parameters}


def quoted(text: str) -> str:
    return json.dumps(text)


def constant(name: str) -> str:
    """`follow_up`, `followUp` or `follow:up` as `kFollowUp`."""
    return "k" + "".join(word[0].upper() + word[1:] for word in name.replace(":", "_").split("_"))


def cpp_file(includes: Iterable[str], lines: Iterable[str], header: bool) -> str:
    top = ["// Generated from api/openapi.yaml. Do not edit.", *(["#pragma once"] if header else [])]
    top += [f"#include {name}" if name.startswith("<") else f'#include "{name}"' for name in includes]
    return "\n".join([*top, "", "namespace paxledger {", "", *lines, "", "}  // namespace paxledger", ""])
