"""Reads error codes, configuration fields, settings, metrics and limits from the text of the source code."""
import math
import re
from collections.abc import Iterator
from pathlib import Path

Facts = dict[str, list[str]]  # the generated cells of a table, by item

JSON_TYPES = {"string": "string", "bool": "boolean", "uint32": "integer", "uint64": "integer", "int64": "integer"}
DECLINE = "[Decline](#declines): final if `recorded`"

# Limits that a schema of the OpenAPI document declares: label -> schema, field or "" for the schema itself, keyword.
SCHEMA_LIMITS = {
    "Scopes": ("Rights", "", "maxItems"),
    "Ledger patterns": ("LedgerPatterns", "", "maxItems"),
    "Key overlap": ("KeyRotation", "overlap_seconds", "maximum"),
    "Token lifetime": ("ShortTokenWish", "seconds", "maximum"),
    "Events per message": ("MaxEvents", "", "maximum"),
    "Unordered accounts": ("UnorderedAccounts", "", "maxItems"),
}

# Limits that users meet and that `x-limits` of the OpenAPI document does not list: label -> file, constant.
OTHER_LIMITS = {
    "API keys": ("services/auth/access_list.h", "kKeysMax"),
    "JWT blocks": ("services/auth/access_list.h", "kTokenRefusalsMax"),
    "JWT size": ("services/auth/access_token.h", "kBytesMax"),
    "Pending approvals": ("api/middleware/approvals/supervision.cc", "kPendingOfPersonMax"),
    "Approval thresholds": ("services/approvals/four_eyes.h", "kAssetsMax"),
    "Webhooks per ledger": ("services/webhooks/options.h", "of_ledger_max"),
    "Webhooks per cluster": ("services/webhooks/options.h", "of_cluster_max"),
    "Legs that a refund lists": ("ledger/limits.h", "kTransfersPerTransactionMax"),
    "Transfers of a refund": ("ledger/limits.h", "kDerivedTransfersMax"),
    "Webhook URL": ("api/v1/requests/field_readers.cc", "kUrlBytesMax"),
    "Retention time": ("audit/reconcile/limits.h", "kRetentionSecondsMax"),
    "Matching rules": ("audit/reconcile/limits.h", "kMatchingRulesMax"),
    "Bank accounts": ("audit/reconcile/limits.h", "kBankAccountsMax"),
    "Reconciliation settings": ("audit/reconcile/limits.h", "kReconciliationSettingsBytesMax"),
    "File rows": ("files/cells/bounds.h", "kRowsMax"),
    "Field size": ("files/cells/bounds.h", "kFieldBytesMax"),
    "Preview rows": ("api/v1/imports/import_preview.cc", "kRowsMax"),
    "Stored record": ("api/v1/imports/collections.cc", "kRecordBytes"),
    "Queued jobs": ("audit/jobs/limits.h", "kJobsWaitingMax"),
    "Queued large uploads": ("audit/jobs/limits.h", "kLargeJobsWaitingMax"),
    "Finished jobs": ("audit/jobs/limits.h", "kJobsKept"),
    "Results of finished jobs": ("audit/jobs/limits.h", "kJobBytesKept"),
    "Audit reports": ("audit/report/limits.h", "kReportsKept"),
    "Shards": ("base/limits.h", "kShardsMax"),
    "Name length": ("base/limits.h", "kNodeNameBytesMax"),
    "Data centres": ("replication/core/limits.h", "kReplicasMax"),
    "Nodes": ("replication/core/limits.h", "kNodesMax"),
    "Clock offset": ("replication/core/limits.h", "kClockSkewMaxUs"),
    "Setting values": ("cluster/limits.h", "kSettingValuesMax"),
    "Setting history": ("cluster/limits.h", "kSettingChangesKept"),
    "Backup writers": ("cluster/limits.h", "kBackupWritersMax"),
}


class SourceError(Exception):
    """The source has a form that this module cannot read."""


def find_each(marker: str, pattern: str, text: str) -> list[tuple[str, ...]]:
    """Returns the groups of each match. There must be one match per `marker`, so that an item in a new form is not silently skipped."""
    found = [match.groups("") for match in re.finditer(pattern, text)]
    if not found or len(found) != text.count(marker):
        raise SourceError(f"read {len(found)} of {text.count(marker)} items marked by {marker!r}; update ops/reference/source.py")
    return found


def evaluate(expression: str, text: str) -> int:
    """Evaluates a C++ expression of integers, products, a left shift, and constants that `text` defines."""
    expression = re.sub(r"\w+\{(\d+)\}", r"\1", expression.replace("'", "")).strip()
    if "<<" in expression:
        left, right = expression.rsplit("<<", 1)
        return evaluate(left, text) << evaluate(right, text)
    if "*" in expression:
        return math.prod(evaluate(factor, text) for factor in expression.split("*"))
    if expression.isdigit():
        return int(expression)
    if definition := re.search(rf"\b{re.escape(expression)} = ([^;]+);", text):
        return evaluate(definition[1], text)
    raise SourceError(f"cannot evaluate {expression!r}; update ops/reference/source.py")


def with_unit(name: str, value: int) -> str:
    """Formats a value in the largest unit that divides it. The name of the constant tells the base unit."""
    words = re.sub(r"([A-Z])", r"_\1", name).lower().split("_")
    scales = {"bytes": {"MiB": 1 << 20, "KiB": 1 << 10, "bytes": 1},
              "us": {"days": 86_400_000_000, "s": 1_000_000, "ms": 1000, "µs": 1},
              "seconds": {"days": 86_400, "s": 1}}
    for word in words:
        for unit, size in scales.get(word, {}).items():
            if value % size == 0:
                return f"{value // size:,} {unit}"
    return f"{value:,}"


def error_class(code: str, status: str, retryable: bool) -> str:
    if retryable:
        return "[Temporary](#temporary-errors): not final"
    if status.startswith("5"):
        return "[Unknown outcome](#unknown-outcomes): not final"
    if code == "approval_needed":
        return "Waiting: not final"
    return "[Rejection](#rejections): repeats until the cause is fixed"


class Source:
    def __init__(self, root: Path) -> None:
        self._root = root

    def errors(self) -> dict[str, str]:
        """The status line of each error code."""
        text = self._code("api/http/wire/problem.cc")
        kinds = find_each("case ApiCode::", r'case ApiCode::\w+: return \{"(\w+)", (\d+), (?:"[^"]*" ?)+, (true|false)\}', text)
        lines = {code: f"**HTTP {status}** · {error_class(code, status, retryable == 'true')}" for code, status, retryable in kinds}
        statuses = dict(re.findall(r"case Outcome::(\w+): return \{OutcomeCode\(\w+\), (\d+),", text))
        for name, code in find_each("case Outcome::", r'case Outcome::(\w+): return "(\w+)";', self._code("ledger/outcome.cc")):
            if code != "committed":
                lines[code] = f"**HTTP {statuses.get(name, 422)}** · {DECLINE}"
        return lines

    def node_fields(self) -> Facts:
        reader, header = self._code("cluster/node_config.cc"), self._code("cluster/node_config.h")
        ranges = {name: (least, most) for name, least, most in re.findall(r'Number\("(\w+)", [\w.()]+, (\w+), (\w+)\)', reader)}
        ranges |= {name: (least, "kMemoryMibMax") for name, least in re.findall(r'memory\("(\w+)", [\w.()]+, (\w+)\)', reader)}
        # A member that starts as 0 has no fixed default.
        defaults = dict(re.findall(r"_t (\w+) = ([1-9][\d']*);", header), min_free_mib="kMinFreeMibDefault")
        facts = {}
        for name, kind in self._fields("cluster/node_config.proto", "NodeDocument"):
            if name in ranges:
                kind += ", " + " to ".join(f"{evaluate(bound, reader):,}" for bound in ranges[name])
            if default := defaults.get(name.rpartition(".")[2]):
                kind += f", default {evaluate(default, reader):,}"
            facts[name] = [kind]
        return facts

    def genesis_fields(self) -> Facts:
        return {name: [kind] for name, kind in self._fields("cluster/genesis.proto", "GenesisDocument")}

    def settings(self) -> Facts:
        facts = {}
        for (body,) in find_each("(rule)", r"\(rule\) = \{(.*?)\}\]", self._code("cluster/settings.proto")):
            rule = {key: value.strip('"') for key, value in re.findall(r'(\w+): ("[^"]*"|\S+)', body)}
            default, least, most = (int(rule.get(key, 0)) for key in ("preset", "least", "most"))
            if rule["unit"] == "switch":
                cells = ["`on`" if default else "`off`", "`on`, `off`", "switch"]
            else:
                cells = [f"{default:,}", f"{least:,} to {most:,}", rule["unit"]]
            facts[rule["name"]] = [*cells, "requests" if rule.get("of_requests") == "true" else "nodes"]
        # The manual lists this setting under its alias.
        [(cordon,)] = find_each("kCordonOfNode =", r'kCordonOfNode = "([\w.]+)"', self._code("cluster/setting_words.h"))
        facts[cordon] = facts.pop("node.rest")
        return facts

    def metrics(self) -> Facts:
        # The catalogue has no types. Counters end in _total, and histograms are found where they are registered.
        files = [path for layer in ("api", "audit", "backup", "base", "cluster", "ops", "replication", "services", "txn")
                 for path in (self._root / layer).rglob("*") if path.suffix in (".cc", ".h")]
        registration = re.compile(r'(?:latency|durations)\(\s*(?:absl::StrCat\(\s*)?"paxledger_(?:", \w+, ")?(\w+)')
        histograms = {name for path in files for name in registration.findall(path.read_text(encoding="utf-8"))}
        suffixes = tuple(name for name in histograms if name.startswith("_"))  # these follow the name of a thread
        facts = {}
        for name, unit in find_each('{"', r'\{"(\w+)", "([^"]*)",', self._code("base/metrics/metric_catalog.cc")):
            if name in histograms or name.endswith(suffixes):
                kind = "histogram"
            else:
                kind = "counter" if name.endswith("_total") else "gauge"
            facts[f"paxledger_{name}"] = [kind, unit]
        return facts

    def limits(self) -> Facts:
        # tests/openapi_check.py compares `x-limits` with the constants.
        document = (self._root / "api/openapi.yaml").read_text(encoding="utf-8")
        [(section,)] = find_each("\nx-limits:", r"\nx-limits:\n((?: .*\n)+)", document)
        facts = {name: [with_unit(name, int(value))] for name, value in find_each("value:", r"(\w+):\s+\{?value: (\d+)", section)}
        for label, (schema, field, keyword) in SCHEMA_LIMITS.items():
            [(text,)] = find_each(f"\n    {schema}:", rf"\n    {schema}:(.*\n(?:     .*\n)*)", document)
            value = re.findall(rf"(?s){field}.*?{keyword}: (\d+)", text)[0]
            facts[label] = [with_unit(field, int(value))]
        return facts | {label: [with_unit(name, evaluate(name, self._code(path)))] for label, (path, name) in OTHER_LIMITS.items()}

    def _code(self, path: str) -> str:
        """A C++ or .proto file on one line, without comments."""
        return " ".join(re.sub(r"(?m)(^| )//.*", "", (self._root / path).read_text(encoding="utf-8")).split())

    def _fields(self, path: str, message: str, prefix: str = "") -> Iterator[tuple[str, str]]:
        """The JSON path and type of each scalar field of a message, including those of nested messages."""
        [(body,)] = find_each(f"message {message} {{", rf"message {message} \{{(.*?)\}}", self._code(path))
        for repeated, kind, name in find_each(";", r"(repeated )?(\w+) (\w+) = \d+;", body):
            if kind in JSON_TYPES:
                yield prefix + name, f"list of {JSON_TYPES[kind]}s" if repeated else JSON_TYPES[kind]
            else:
                yield from self._fields(path, kind, f"{prefix}{name}{'[]' if repeated else ''}.")
