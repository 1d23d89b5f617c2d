"""A Prometheus that watches a drill, with the product's own rules and dashboard."""
from __future__ import annotations

import contextlib
import json
import math
import re
import socket
import subprocess
import time
import urllib.parse
import urllib.request
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from target import ROOT, Target, until

RULES = ROOT / "services" / "alerts" / "alerts.yaml"
DASHBOARD = ROOT / "ops" / "package" / "dashboard.json"


@dataclass(frozen=True)
class Chart:
    title: str
    unit: str
    step: float
    lines: dict[str, list[tuple[float, float]]]  # by the monotonic clock


class Watcher:
    def __init__(self, target: Target, folder: Path, every_s: int, stack: contextlib.ExitStack) -> None:
        self.every_s = every_s
        self.wall_ahead = time.time() - time.monotonic()
        # A drill does not wait minutes for an alert.
        (folder / "rules.yaml").write_text(re.sub(r"for: [1-9]\w+", "for: 2s", RULES.read_text()))
        (folder / "prometheus.yaml").write_text(json.dumps({
            "global": {"scrape_interval": f"{every_s}s", "evaluation_interval": f"{every_s}s"}, "rule_files": ["rules.yaml"],
            "scrape_configs": [
                {"job_name": "paxledger", "scheme": "https", "tls_config": {"ca_file": str(target.ca)},
                 "authorization": {"credentials_file": str(target.key_file)},
                 "static_configs": [{"targets": [urllib.parse.urlsplit(url).netloc], "labels": {"instance": node}}
                                    for node, url in target.doors.items()]},
                {"job_name": "paxledger-backup", "static_configs": [{"targets": target.backup_metrics}]}]}))
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.address = f"127.0.0.1:{free.getsockname()[1]}"
        with open(folder / "prometheus.log", "wb") as log:
            process = stack.enter_context(subprocess.Popen(
                ["prometheus", "--config.file", folder / "prometheus.yaml", "--storage.tsdb.path", folder / "series",
                 "--web.listen-address", self.address], stdout=log, stderr=log))
        stack.callback(process.kill)
        until(lambda: len(self.ask("query", query="paxledger_quorum")) == len(target.nodes), 60, "Prometheus has scraped all nodes")

    def ask(self, what: str, **parameters: object) -> Any:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"http://{self.address}/api/v1/{what}?{urllib.parse.urlencode(parameters)}", timeout=30) as answer:
            return json.load(answer)["data"]["result"]

    def firing(self) -> set[str]:
        return {series["metric"]["alertname"] for series in self.ask("query", query='ALERTS{alertstate="firing"}')}

    def lines(self, query: str, legend: str, began: float, ended: float, step: int) -> dict[str, list[tuple[float, float]]]:
        found = self.ask("query_range", query=query.replace("$__rate_interval", f"{4 * step}s"), step=step,
                         start=began + self.wall_ahead, end=ended + self.wall_ahead)
        return {re.sub(r"\{\{(\w+)\}\}", lambda label: str(series["metric"][label[1]]), legend):
                [(at - self.wall_ahead, float(value)) for at, value in series["values"] if math.isfinite(float(value))] for series in found}

    def fired(self, began: float, ended: float) -> list[str]:
        return sorted(self.lines('ALERTS{alertstate="firing"}', "{{alertname}}", began, ended, self.every_s))

    def charts(self, began: float, ended: float) -> list[Chart]:
        step = max(self.every_s, math.ceil((ended - began) / 2000))
        return [Chart(panel["title"], panel["fieldConfig"]["defaults"]["unit"], step,
                      self.lines(query["expr"], query["legendFormat"], began, ended, step))
                for panel in json.loads(DASHBOARD.read_text())["panels"] for query in panel["targets"]]
