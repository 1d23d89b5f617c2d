#!/usr/bin/env python3
"""Makes the page that /docs answers from the contract and the manual's page of errors: it loads nothing else and has no script.

usage: reference_page.py OPENAPI.YAML OUT.CC|OUT.HTML
"""
import base64
import hashlib
import html
import json
import os
import re
import sys
from typing import Any, Iterable, Iterator

import yaml  # type: ignore

Node = dict[str, Any]
ERRORS_PAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "docs", "reference", "errors.md")
METHODS = ("get", "post", "put", "patch", "delete")
BOUNDS = {"minimum": "at least", "maximum": "at most", "minLength": "characters at least", "maxLength": "characters at most",
          "minItems": "items at least", "maxItems": "items at most", "maxProperties": "members at most", "default": "default", "pattern": "form"}

with open(os.path.splitext(__file__)[0] + ".css", encoding="utf-8") as css:
    STYLE = css.read()
POLICY = (f"default-src 'none'; style-src 'sha256-{base64.b64encode(hashlib.sha256(STYLE.encode()).digest()).decode()}'; "
          "base-uri 'none'; form-action 'none'; frame-ancestors 'none'")


def text(value: object) -> str:
    """Every word of the contract comes to the page through here."""
    return html.escape(value if isinstance(value, str) else json.dumps(value, ensure_ascii=False))


def code(value: object) -> str:
    return f"<code>{text(value)}</code>"


def inline(words: str) -> str:
    escaped = "".join(code(part) if number % 2 else text(part) for number, part in enumerate(words.split("`")))
    return re.sub(r"\*\*(.+?)\*\*", r"<b>\1</b>", escaped, flags=re.S)


def prose(words: str) -> str:
    """As much of Markdown as the contract uses: paragraphs, lists, bold, code."""
    blocks = [block for block in words.strip().split("\n\n") if block]
    return "".join("<ul>" + "".join(f"<li>{inline(item)}</li>" for item in re.split(r"^\* ", block, flags=re.M)[1:]) + "</ul>"
                   if block.startswith("* ") else f"<p>{inline(block)}</p>" for block in blocks)


def table(heads: Iterable[str], rows: Iterable[Iterable[str]]) -> str:
    body = "".join("<tr>" + "".join(f"<td>{cell}</td>" for cell in row) + "</tr>" for row in rows)
    return body and '<div class="table"><table><tr>' + "".join(f"<th>{head}</th>" for head in heads) + f"</tr>{body}</table></div>"


def link(place: str, words: str) -> str:
    return f'<a href="#{text(place)}">{words}</a>'


def kind(schema: Node) -> str:
    """A schema in a few words."""
    if "$ref" in schema:
        name = schema["$ref"].rsplit("/", 1)[1]
        return link(f"schema-{name}", text(name))
    for key, word in (("oneOf", " or "), ("anyOf", " or "), ("allOf", " and ")):
        if key in schema:
            return word.join(kind(part) for part in schema[key])
    if "enum" in schema or "const" in schema:
        return ", ".join(code(value) for value in schema.get("enum") or [schema["const"]])
    names = schema.get("type", "anything")
    names = [names] if isinstance(names, str) else names
    said = " or ".join(f"list of {kind(schema['items'])}" if name == "array" else text(name) for name in names)
    if isinstance(schema.get("additionalProperties"), dict):
        said += f" of {kind(schema['additionalProperties'])}"
    notes = [text(schema["format"])] if "format" in schema else []
    notes += [f"{words} {code(schema[key])}" for key, words in BOUNDS.items() if key in schema]
    return said + (f" <small>({', '.join(notes)})</small>" if notes else "")


def examples(holder: Node) -> str:
    found = holder.get("examples", {}) or ({"Example": {"value": holder["example"]}} if "example" in holder else {})
    return "".join(f"<small>{text(one.get('summary', name))}</small><pre>{text(json.dumps(one['value'], indent=2, ensure_ascii=False))}</pre>"
                   for name, one in found.items())


def manual_block(block: str) -> str:
    """A paragraph, list or table of the manual. Links become text, because a node does not serve the other pages."""
    block = re.sub(r"\[([^]]+)\]\([^)]+\)", r"\1", block)
    if not block.startswith("|"):
        return prose(re.sub(r"^- ", "* ", block, flags=re.M))
    heads, _, *rows = [[inline(cell.strip()) for cell in line.strip("|").split("|")] for line in block.splitlines()]
    return table(heads, rows)


def error_entries() -> dict[str, str]:
    """The manual's entry for each error code."""
    with open(ERRORS_PAGE, encoding="utf-8") as file:
        entries = re.findall(r"^### `(\w+)`\n(.*?)(?=^#|\Z)", file.read(), re.M | re.S)
    return {name: "".join(map(manual_block, entry.strip().split("\n\n"))) for name, entry in entries}


class Page:
    def __init__(self, contract: Node):
        self.contract = contract
        operations = [(method, path, item, item[method]) for path, item in [*contract["paths"].items(), *contract["webhooks"].items()]
                      for method in METHODS if method in item]
        self.operations = [one for one in operations if "x-alias-of" not in one[3]]
        self.earlier_names = {one["x-alias-of"]: f'<p id="{text(one["operationId"])}">The earlier path {code(path)} also works.</p>'
                              for _, path, _, one in operations if "x-alias-of" in one}

    def resolve(self, node: Node) -> Node:
        if "$ref" not in node:
            return node
        _, _, group, name = node["$ref"].split("/")
        found: Node = self.contract["components"][group][name]
        return found

    def members(self, schema: Node, prefix: str = "") -> Iterator[list[str]]:
        """With those of the objects within that have no name of their own."""
        for part in schema.get("allOf", []):
            yield from self.members(self.resolve(part), prefix)
        if "items" in schema:
            yield from self.members(schema["items"], prefix.removesuffix(".") + "[].")
        for name, member in schema.get("properties", {}).items():
            needed = " <small>required</small>" if name in schema.get("required", []) else ""
            yield [code(prefix + name) + needed, kind(member), prose(member.get("description", ""))]
            yield from self.members(member, f"{prefix}{name}.")

    def content(self, holder: Node) -> str:
        return "".join(f"<p>{code(media)}: {kind(form['schema'])}</p>" + table(("member", "type", ""), self.members(form["schema"])) + examples(form)
                       for media, form in holder.get("content", {}).items())

    def answer(self, status: str, given: Node) -> str:
        if given.get("$ref", "").endswith("/Problem"):
            return f"<div><b>{text(status)}</b> {link('problems', 'A problem')}</div>"
        answer = self.resolve(given)
        head = f"<b>{text(status)}</b> {inline(answer['description'])}"
        headers = ", ".join(link("headers", text(name)) for name in answer.get("headers", {}))
        within = (headers and f"<p>Headers: {headers}</p>") + self.content(answer)
        return f"<details><summary>{head}</summary>{within}</details>" if within else f"<div>{head}</div>"

    def operation(self, method: str, path: str, item: Node, operation: Node) -> str:
        parameters = [self.resolve(one) for one in item.get("parameters", []) + operation.get("parameters", [])]
        rows = [[code(one["name"]) + (" <small>required</small>" if one.get("required") else ""), text(one["in"]), kind(one["schema"]),
                 prose(one.get("description", ""))] for one in parameters]
        body = self.content(operation.get("requestBody", {}))
        return (f'<section id="{text(operation["operationId"])}"><h3>{text(operation["summary"])}</h3>'
                f'<p class="route"><b>{method.upper()}</b> {code(path) if path.startswith("/") else "to your URL"}</p>'
                + self.earlier_names.get(operation["operationId"], "")
                + prose(operation.get("description", "")) + table(("parameter", "in", "type", ""), rows) + (body and f"<h4>Body</h4>{body}")
                + "<h4>Responses</h4>" + "".join(self.answer(*one) for one in operation["responses"].items()) + "</section>")

    def headers(self) -> str:
        components, of_http = self.contract["components"], self.contract["x-http-headers"]
        taken = {one["name"]: one for one in components["parameters"].values() if one["in"] == "header"} | of_http["request"]
        return "".join(f"<h3>{title}</h3>" + table(("header", "", "example"), [
            [code(name), prose(one["description"]), code(one["example"])]
            for name, one in sorted(group.items(), key=lambda one: str(one[0]).lower())])
            for title, group in (("Request headers", taken), ("Response headers", components["headers"] | of_http["answer"])))

    def problems(self) -> str:
        found = self.contract["components"]["responses"]["Problem"]["content"]["application/problem+json"]["examples"]
        entries = "".join(f'<section id="error-{text(name)}"><h3>{code(name)}</h3>{entry}</section>' for name, entry in error_entries().items())
        return (f"<p>Each error is a {link('schema-Problem', 'Problem')}, sent as <code>application/problem+json</code>.</p>"
                + examples({"example": found["invalid_field"]["value"]}) + entries)

    def chapters(self) -> dict[str, str]:
        """Those after the routes, by title."""
        components = self.contract["components"]
        limits = [[code(name), text(f"{one['value']:,}"), inline(one["description"])] for name, one in self.contract["x-limits"].items()]
        return {
            "Credentials": "".join(f"<h3>{text(name)}</h3>{prose(one['description'])}" for name, one in components["securitySchemes"].items()),
            "Headers": self.headers(),
            "Problems": self.problems(),
            "Limits": table(("limit", "value", "what it limits, and the status when it is exceeded"), limits),
            "Schemas": "".join(f'<section id="schema-{text(name)}"><h3>{text(name)}</h3>{prose(schema.get("description", ""))}'
                               + (table(("member", "type", ""), self.members(schema)) or f"<p>{kind(schema)}</p>") + "</section>"
                               for name, schema in sorted(components["schemas"].items())),
        }

    def html(self) -> str:
        info = self.contract["info"]
        menu = link("top", text(info["title"]))
        main = f'<h1 id="top">{text(info["title"])}</h1><p>{text(info["summary"])} For programs: <a href="openapi.json">openapi.json</a>.</p>'
        main += prose(info["description"])
        for tag in self.contract["tags"]:
            tagged = [one for one in self.operations if one[3]["tags"][0] == tag["name"]]
            items = "".join(f"<li>{link(one['operationId'], text(one['summary']))}</li>" for *_, one in tagged)
            menu += f"<details><summary>{text(tag['name'].title())}</summary><ul>{items}</ul></details>"
            main += f"<h2>{text(tag['name'].title())}</h2>{prose(tag['description'])}" + "\n".join(self.operation(*one) for one in tagged)
        for title, chapter in self.chapters().items():
            menu += link(title.lower(), title)
            main += f'\n<h2 id="{title.lower()}">{title}</h2>{chapter}'
        return ('<!doctype html>\n<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">'
                f"<title>{text(info['title'])}: reference</title><style>{STYLE}</style></head>\n"
                f"<body><nav>{menu}</nav>\n<main>{main}</main></body></html>\n")


def as_source(page: str) -> str:
    # Compilers bound the length of a literal. No text can end one early, since its quotes are escaped.
    parts = "".join(f'    text += R"page({page[at:at + 8000]})page";\n' for at in range(0, len(page), 8000))
    return ('#include <string>\n\n#include "api/v1/site/docs.h"\n\nnamespace paxledger {\n\n'
            f'std::string_view ReferencePagePolicy() {{ return "{POLICY}"; }}\n\n'
            "std::string_view ReferencePage() {\n  static const std::string page = [] {\n    std::string text;\n"
            f"{parts}    return text;\n  }}();\n  return page;\n}}\n\n}}  // namespace paxledger\n")


def main() -> None:
    source, target = sys.argv[1:]
    with open(source, encoding="utf-8") as file:
        page = Page(yaml.load(file, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))).html()
    with open(target, "w", encoding="utf-8") as file:
        file.write(page if target.endswith(".html") else as_source(page))


if __name__ == "__main__":
    main()
