"""Gives a local cluster an archive."""
from __future__ import annotations

import os
import secrets
from typing import Any


def archive_config(folder: str, url: str = "", **more: Any) -> dict[str, Any]:
    """The nodes' `archive` key. It creates a key file in `folder`, and a folder for the objects unless `url` names a store."""
    key_file = os.path.join(folder, "archive.key")
    with open(os.open(key_file, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="utf-8") as file:
        file.write(secrets.token_hex(32) + "\n")
    if not url:
        os.mkdir(os.path.join(folder, "archive"))
    return {"archive": {"url": url or "file:" + os.path.join(folder, "archive"), "key_file": key_file, **more}}


def add_archive(cluster: Any, config: dict[str, Any]) -> None:
    """Nodes use it from their next start."""
    cluster.extra_config = cluster.extra_config | config
    for name in cluster.names:
        cluster.write_config(name)


def keep_local(cluster: Any, seconds: int) -> None:
    cluster.ledgerctl("cluster", "set", f"archive.keep_local_s={seconds}", "--at-once")
