#!/usr/bin/env python3
"""Generates the route table and the request bodies of the server from its OpenAPI document. See api/README.md.

usage: generate.py OPENAPI.YAML FOLDER
"""
import pathlib
import sys

import yaml  # type: ignore[import]
from bodies import body_files
from document import Document
from routes import route_files


def main() -> None:
    source, folder = map(pathlib.Path, sys.argv[1:])
    document = Document(yaml.load(source.read_text(encoding="utf-8"), Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader)))
    try:
        files = route_files(document) | body_files(document)
    except ValueError as error:
        sys.exit(f"{source}: {error}")
    for name, text in files.items():
        path = folder / name
        # An unchanged file keeps its time, so that editing a description compiles nothing.
        if not path.exists() or path.read_text(encoding="utf-8") != text:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
