"""Draws the chart of `ops/bench/scale`."""
from __future__ import annotations

Point = tuple[int, float, float]  # nodes, measured, predicted
WIDTH = 360
BOTTOM = 250
HEIGHT = 165
BLUE = "#1f5fa8"
GREY = "#b8c0c8"


def bar(x: float, width: float, value: float, top: float, colour: str) -> str:
    height = HEIGHT * value / top
    return (f'<rect x="{x:.0f}" y="{BOTTOM - height:.1f}" width="{width:.0f}" height="{height:.1f}" fill="{colour}"/>'
            f'<text x="{x + width / 2:.0f}" y="{BOTTOM - height - 4:.0f}" text-anchor="middle" font-size="11">{value:.3g}</text>')


def panel(left: int, title: str, points: list[Point]) -> list[str]:
    top = max(max(measured, predicted) for _, measured, predicted in points)
    step = (WIDTH - 40) / len(points)
    marks = [f'<text x="{left + WIDTH // 2}" y="52" text-anchor="middle" font-weight="bold">{title}</text>',
             f'<path d="M{left + 20} {BOTTOM}h{WIDTH - 40}" stroke="#666"/>',
             f'<text x="{left + WIDTH // 2}" y="290" text-anchor="middle">nodes in the data centre</text>']
    for i, (nodes, measured, predicted) in enumerate(points):
        middle = left + 20 + step * (i + 0.5)
        marks += [bar(middle - 0.4 * step, 0.4 * step, measured, top, BLUE), bar(middle, 0.4 * step, predicted, top, GREY),
                  f'<text x="{middle:.0f}" y="268" text-anchor="middle">{nodes}</text>']
    return marks


def chart(panels: dict[str, list[Point]]) -> str:
    """Returns an SVG document with one panel for each load. Each panel has its own scale, which starts at zero."""
    width = WIDTH * len(panels)
    legend = [f'<rect x="{x}" y="8" width="12" height="12" fill="{colour}"/><text x="{x + 17}" y="18">{name}</text>'
              for x, colour, name in ((width - 190, BLUE, "measured"), (width - 95, GREY, "predicted"))]
    marks = [mark for i, (title, points) in enumerate(panels.items()) for mark in panel(i * WIDTH, title, points)]
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} 300" font-family="sans-serif" font-size="13">',
                      f'<rect width="{width}" height="300" fill="#fff"/><text x="10" y="18">busiest event loop, CPU µs per transfer</text>',
                      *legend, *marks, "</svg>\n"])
