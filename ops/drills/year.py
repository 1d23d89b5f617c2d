"""From what faults cost in a drill, and how often they come, to the seconds that are lost in a year."""
from __future__ import annotations

import json
import math
from dataclasses import dataclass
from pathlib import Path

from faults import FAULTS, Episode
from payers import Second, View
from target import DrillError

YEAR_S = 31_557_600
CALM_S = 30  # without a bad request, after which a fault is over
QUIET = "no fault"
# By any drill. These others are of `ops/drill failover`.
INJECTED = {*FAULTS, "mute", "no-outbound", "no-inbound", "bridge", "narrow-link", "throttle", "stutter"}


@dataclass(frozen=True)
class Rate:
    a_year: float
    lasts_s: float  # in life; of one that no drill shows, the seconds without service
    source: str


def read_rates(path: Path) -> dict[str, Rate]:
    try:
        rates = {name: Rate(float(rate["a_year"]), float(rate.get("lasts_s", 0)), rate["source"])
                 for name, rate in json.loads(path.read_bytes()).items()}
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
        raise DrillError(f"{path}: each cause needs a_year and source, and may have lasts_s: {error}") from error
    for name, rate in rates.items():
        if not (rate.a_year >= 0 and rate.lasts_s >= 0) or (name not in INJECTED and rate.lasts_s == 0):
            raise DrillError(f"{path}: {name}: numbers must not be negative, and a cause that the drill does not inject needs lasts_s above 0")
    return rates


def share_bad(seconds: dict[int, Second], span: range | set[int], view: View) -> float:
    known = [seconds[at] for at in span if at in seconds]
    return sum(second.bad[view] for second in known) / max(1, sum(second.due[view[0]] for second in known))


def spans(seconds: dict[int, Second], episodes: list[Episode], view: View) -> list[range]:
    """The seconds that each is answerable for: until its last bad request before a calm, or the next fault."""
    found = []
    for episode, limit in zip(episodes, [int(later.began) for later in episodes[1:]] + [max(seconds) + 1]):
        end = math.ceil(episode.ended) + 1
        for at in range(end, limit):
            if at < end + CALM_S and at in seconds and seconds[at].bad[view]:
                end = at + 1
        found.append(range(int(episode.began), min(end, limit)))
    return found


def cost(seconds: dict[int, Second], span: range, view: View) -> float:
    """As seconds without any service."""
    return share_bad(seconds, span, view) * len(span)


def lost_seconds(seconds: dict[int, Second], episodes: list[Episode], rates: dict[str, Rate], view: View) -> dict[str, float]:
    """By cause, largest first. A fault counts with the worst of its episodes; what goes on failing while it lasts, for as long as it lasts
    in life. One that was not played is left out."""
    lost = {name: rate.a_year * rate.lasts_s for name, rate in rates.items() if name not in INJECTED}
    quiet = set(seconds)
    for episode, span in zip(episodes, spans(seconds, episodes, view)):
        quiet -= set(span)
        if rate := rates.get(episode.fault):
            each = cost(seconds, span, view)
            if episode.is_lasting:
                # Without its last second, whose requests are saved or hit by its end.
                settled = range(int((episode.began + episode.ended) / 2), int(episode.ended) - 1)
                each += share_bad(seconds, settled, view) * max(0, rate.lasts_s - (episode.ended - episode.began))
            lost[episode.fault] = max(lost.get(episode.fault, 0), rate.a_year * each)
    # No bad one among n shows no less than 3 in n, at 95%.
    lost[QUIET] = YEAR_S * max(share_bad(seconds, quiet, view), 3 / max(3, sum(seconds[at].due[view[0]] for at in quiet)))
    return dict(sorted(lost.items(), key=lambda item: -item[1]))
