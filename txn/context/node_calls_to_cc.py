#!/usr/bin/env python3
"""Writes the C++ for the calls between nodes that node.proto declares (docs/internals/node.md#calls-between-nodes).

usage: node_calls_to_cc.py PROTO CALLS_HEADER CODEC_INCLUDE
"""
import dataclasses
import re
import sys

BANNER = "// Generated from txn/context/node.proto by node_calls_to_cc.py. Do not edit.\n"
MESSAGE = re.compile(r"^message (\w+) \{(.*?)^\}", re.M | re.S)
FIELD = re.compile(r"(repeated )?(\w+) (\w+) = \d+(?: \[(.*)\])?")
OPTION = re.compile(r'(\w+)\)?(?: =|:) (?:"([^"]*)"|(true))')
RPC = re.compile(r"\brpc (\w+)\((\w+)\) returns \((?:stream )?([\w.]+)\)")


@dataclasses.dataclass
class Field:
    repeated: bool
    type: str
    name: str
    options: dict[str, str]


@dataclasses.dataclass
class Message:
    fields: list[Field]
    options: dict[str, str]


def options_in(text: str) -> dict[str, str]:
    return {name: value or flag for name, value, flag in OPTION.findall(text)}


def parse_message(name: str, body: str) -> Message:
    """Rejects what it cannot read, so that no field or bound is left out silently."""
    message = Message([], {"type": name})
    for statement in filter(None, (" ".join(part.split()) for part in body.split(";"))):
        if field := FIELD.fullmatch(statement):
            options = options_in(field[4] or "")
            if len(options) != (field[4] or "").count("("):
                sys.exit(f'node.proto: write each option of {name}.{field[3]} as (name) = "value"')
            message.fields.append(Field(bool(field[1]), field[2], field[3], options))
        elif statement.startswith("option (cpp) = {"):
            message.options |= options_in(statement)
        elif not statement.startswith("reserved "):
            sys.exit(f"node.proto: `{statement}` in {name} is not supported")
    return message


def calls_of(proto: str, messages: dict[str, Message]) -> list[tuple[str, str, str]]:
    """The envelope field, request type and response type of each call, in the order of the fields of Question."""
    items, requests, responses = ({field.type: field.name for field in messages[name].fields if field.type in messages}
                                  for name in ("Item", "Question", "Answer"))
    methods = {request: response for _, request, response in RPC.findall(proto) if request not in items}
    for request in sorted(methods.keys() | requests.keys()):
        if request not in methods or request not in requests or responses.get(methods[request]) != requests[request]:
            sys.exit(f"node.proto: {request} needs an rpc, a field in Question, and a field of the same name in Answer for its response")
    return [(name, messages[request].options["type"], messages[methods[request]].options["type"]) for request, name in requests.items()]


def calls_header(calls: list[tuple[str, str, str]]) -> str:
    lines = ["#pragma once", "#include <variant>", '#include "txn/context/node_calls.h"', "namespace paxledger {",
             f"using QuestionBody = std::variant<{', '.join(request for _, request, _ in calls)}>;",
             f"using AnswerBody = std::variant<{', '.join(response for _, _, response in calls)}>;",
             "template <class Request> struct NodeCall;"]
    lines += [f"template <> struct NodeCall<{request}> {{ using Response = {response}; }};" for _, request, response in calls]
    return "\n".join([*lines, "}  // namespace paxledger\n"])


def codec_of(name: str, messages: dict[str, Message]) -> str:
    """One function of base/wire_message.h: the fields first, then the checks."""
    message = messages[name]
    fields, checks = [], []
    for field in message.fields:
        member = field.options.get("member", field.name)
        value = "m" if member == "*" else f"m.{member}"
        most, check, nested = field.options.get("max"), field.options.get("check"), field.type in messages
        if field.repeated:
            if not most:
                sys.exit(f"node.proto: the repeated field {name}.{field.name} needs the option (max)")
            fields.append(f"{'MESSAGES' if nested else 'LIST'}({field.name}, {value}, {most})")
        else:
            fields.append(f"{'MESSAGE' if nested else 'FIELD'}({field.name}, {value})")
            if most:
                checks.append(f"{value}{'.size()' if field.type == 'bytes' else ''} <= {most}")
        if check:
            checks.append(f"std::ranges::all_of({value}, {check})" if field.repeated else f"{check}({value})")
    if "check" in message.options:
        checks.append(f"{message.options['check']}(m)")
    return (f"static bool Both([[maybe_unused]] Wire<wire::{name}>& w, [[maybe_unused]] Of<{message.options['type']}>& m) {{\n  return "
            + " &&\n         ".join(fields + checks or ["true"]) + ";\n}\n")


def codecs(calls: list[tuple[str, str, str]], messages: dict[str, Message]) -> str:
    text = ""
    for name, message in messages.items():
        if "custom" not in message.options:
            text += codec_of(name, messages)
        elif "check" in message.options or any(field.options for field in message.fields):
            sys.exit(f"node.proto: {name} has a custom codec, so its bounds belong in node_messages.cc")
    for envelope, column in (("Question", 1), ("Answer", 2)):
        text += f"static bool Body(Wire<wire::{envelope}>& w, Of<{envelope}Body>& body) {{\n  int kinds = 0;\n"
        text += "".join(f"  KIND({call[0]}, {call[column]})\n" for call in calls) + "  return kWrites || kinds == 1;\n}\n"
    return text + f"static bool HasBody(const wire::Answer& w) {{ return {' || '.join(f'w.has_{call[0]}()' for call in calls)}; }}\n"


def main(source: str, header: str, include: str) -> None:
    with open(source, encoding="utf-8") as file:
        proto = re.sub(r"//.*", "", file.read())
    messages = {name: parse_message(name, body) for name, body in MESSAGE.findall(proto)}
    calls = calls_of(proto, messages)
    for path, text in ((header, calls_header(calls)), (include, codecs(calls, messages))):
        with open(path, "w", encoding="utf-8") as file:
            file.write(BANNER + text)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
