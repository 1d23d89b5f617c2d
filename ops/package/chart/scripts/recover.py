"""Runs `ledgerd restore` or `ledgerd rejoin --keep-data` so that it takes effect once, however often Kubernetes starts the container."""
import argparse
import json
import os
import pathlib


def identity(data: pathlib.Path) -> bytes:
    """The file in which ledgerd records the node's number. A rejoin changes it before it asks the cluster for a new number."""
    try:
        return (data / "NODE").read_bytes()
    except FileNotFoundError:
        return b""


def write_durably(path: pathlib.Path, content: bytes) -> None:
    draft = path.with_name("REJOIN.tmp")
    with draft.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    draft.replace(path)
    folder = os.open(path.parent, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def rejoin_has_begun(data: pathlib.Path, name: str) -> bool:
    """Compares the node's identity with the one that it had when this recovery was first requested."""
    before = data / f"REJOIN-{name}"
    if not before.exists():
        data.mkdir(mode=0o750, parents=True, exist_ok=True)
        write_durably(before, identity(data))
    return before.read_bytes() != identity(data)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--config", type=pathlib.Path, required=True)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("restore")
    commands.add_parser("rejoin-keep-data").add_argument("--id", required=True)
    arguments, flags = parser.parse_known_args()
    config = json.loads(arguments.config.read_text(encoding="utf-8"))
    data = arguments.config.parent / config["data_dir"]
    if arguments.command == "restore":
        cluster = json.loads((arguments.config.parent / config["genesis"]).read_text(encoding="utf-8"))["cluster_id"]
        if f"cluster {cluster}".encode() in identity(data).splitlines() and not (data / "RESTORING").exists():
            print(f"{data} already holds the data of cluster {cluster}. Nothing was changed.")
            return
        command = ["restore"]  # it rejects a directory with other data, and repeats an interrupted restore
    else:
        # Without the flag, `rejoin` finishes an interrupted rejoin and keeps the data. After that it is the same as `run`.
        command = ["rejoin"] if rejoin_has_begun(data, arguments.id) else ["rejoin", "--keep-data"]
    os.execvp("ledgerd", ["ledgerd", *command, "--config", str(arguments.config), *flags])


if __name__ == "__main__":
    main()
