"""Draws the longest call under each fault, for `ops/bench/failures failover`."""
from __future__ import annotations

import math
from xml.sax.saxutils import escape

CLIENTS = (("Python SDK", "#1f5fa8"), ("plain HTTPS client", "#b8c0c8"))
WIDTH, LEFT, RIGHT, TOP = 760, 330, 715, 56
BAR, ROW = 11, 30


def chart(longest: dict[str, tuple[float, float]]) -> str:
    """Returns an SVG document. `longest` has the seconds of each client by fault. The scale starts at zero."""
    end_s = math.ceil(max(max(pair) for pair in longest.values()))
    bottom = TOP + ROW * len(longest)

    def x(seconds: float) -> float:
        return round(LEFT + (RIGHT - LEFT) * seconds / end_s, 1)
    marks = [f'<path d="M{x(second)} {TOP - 6}V{bottom}" stroke="#ddd"/>'
             f'<text x="{x(second)}" y="{bottom + 16}" text-anchor="middle">{second} s</text>'
             for second in range(0, end_s + 1, math.ceil(end_s / 6))]
    marks += [f'<rect x="{LEFT + 120 * n}" y="28" width="12" height="12" fill="{colour}"/><text x="{LEFT + 120 * n + 17}" y="39">{name}</text>'
              for n, (name, colour) in enumerate(CLIENTS)]
    for row, (fault, pair) in enumerate(longest.items()):
        y = TOP + ROW * row
        marks.append(f'<text x="{LEFT - 8}" y="{y + BAR + 4}" text-anchor="end">{escape(fault)}</text>')
        marks += [f'<rect x="{LEFT}" y="{y + BAR * n}" width="{x(seconds) - LEFT:.1f}" height="{BAR}" fill="{CLIENTS[n][1]}"/>'
                  f'<text x="{x(seconds) + 4:.1f}" y="{y + BAR * n + 9}" font-size="10">{seconds:.2f}</text>' for n, seconds in enumerate(pair)]
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {bottom + 26}" font-family="sans-serif" font-size="13">',
                      '<rect width="100%" height="100%" fill="#fff"/>',
                      '<text x="10" y="18" font-weight="bold">Longest call while one of three data centres has a fault</text>', *marks, "</svg>\n"])
