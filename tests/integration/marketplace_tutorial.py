"""Step 1 of the marketplace tutorial, which its code in every language needs."""
import os
import pathlib

from client_programs import run
from cluster import BIN, ROOT
from manual_pages import steps_of

PAGE = pathlib.Path(ROOT, "docs/guides/marketplace.md")


def create_accounts(folder, settings):
    """`settings` are the PAXLEDGER_ variables of a cluster. They take the place of ops/dev-shell.sh."""
    commands, _ = steps_of(PAGE.read_text(encoding="utf-8"))[0]
    os.makedirs(os.path.join(folder, "var"), exist_ok=True)
    run(folder, "bash", "-ec", commands.replace("source ops/dev-shell.sh", ""), PATH=f"{os.path.abspath(BIN)}:{os.environ['PATH']}", **settings)
