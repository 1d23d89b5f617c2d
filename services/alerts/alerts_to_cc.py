#!/usr/bin/env python3
"""Writes the alert rules that a node can judge by itself as a C++ source.

usage: alerts_to_cc.py ALERTS.YAML OUT.CC
"""
import json
import re
import sys

import yaml  # type: ignore

SIGNS = {">": 1, "==": 0, "<": -1}
SECONDS = {"s": 1, "m": 60, "h": 3600}


def main() -> None:
    source, target = sys.argv[1:]
    with open(source, encoding="utf-8") as file:
        rules = yaml.safe_load(file)["groups"][0]["rules"]
    rows = ""
    for rule in rules:
        if match := re.fullmatch(r"(paxledger_\w+) (>|<|==) (\d+)", rule["expr"]):
            fields = [rule["alert"], rule["labels"]["severity"], rule["annotations"]["summary"], match[1], SIGNS[match[2]], int(match[3]),
                      int(rule["for"][:-1]) * SECONDS[rule["for"][-1]]]
            rows += f"    {{{json.dumps(fields)[1:-1]}}},\n"
    with open(target, "w", encoding="utf-8") as file:
        file.write('#include "services/alerts/monitor.h"\n\nstd::span<const paxledger::AlertRule> paxledger::AlertRules() {\n'
                   f"  static constexpr AlertRule kRules[] = {{\n{rows}  }};\n  return kRules;\n}}\n")


if __name__ == "__main__":
    main()
