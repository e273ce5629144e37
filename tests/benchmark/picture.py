# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draw the figures of bench_topology as SVG: a bar for each time."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from html import escape

COLORS = ("#1a6fb0", "#d9822b", "#6b4fa0", "#9a86c4", "#8a8a8a")
LEFT, BAR, GAP, WIDTH = 70, 15, 12, 480


def picture(title: str, how: str, groups: Mapping[str, Mapping[str, float]], names: Sequence[str]) -> str:
    """Return an SVG with a group of bars for each of `groups`.

    :param how: the origin of the figures, below the title.
    :param groups: the seconds of each measured competitor, by label.
    :param names: the competitors, in the order of their colors.
    """
    parts = []
    y = 74
    scale = (WIDTH - LEFT - 60) / max(value for seconds in groups.values() for value in seconds.values())

    def x(seconds: float) -> float:
        return LEFT + seconds * scale

    for label, seconds in groups.items():
        shown = [name for name in names if name in seconds]
        parts.append(_text(LEFT - 8, y + len(shown) * BAR / 2 + 4, label, "end"))
        for name in shown:
            color = COLORS[names.index(name)]
            parts.append(
                f'<rect x="{LEFT}" y="{y}" width="{x(seconds[name]) - LEFT:.1f}" height="{BAR - 2}" fill="{color}"/>'
            )
            parts.append(_text(x(seconds[name]) + 4, y + BAR - 3, f"{seconds[name]:.3g} s"))
            y += BAR
        y += GAP
    legend, at = [], 16
    for name, color in zip(names, COLORS, strict=False):
        if any(name in seconds for seconds in groups.values()):
            legend.append(f'<rect x="{at}" y="48" width="10" height="10" fill="{color}"/>{_text(at + 14, 57, name)}')
            at += 30 + 7 * len(name)
    height = y
    head = (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}" '
        'font-family="sans-serif">'
    )
    back = f'<rect width="{WIDTH}" height="{height}" fill="#fff"/>'
    return "\n".join([head, back, _text(16, 22, title, "start", 15), _text(16, 38, how), *legend, *parts, "</svg>", ""])


def _text(x: float, y: float, text: str, anchor: str = "start", size: int = 12) -> str:
    return f'<text x="{x:.1f}" y="{y:.1f}" text-anchor="{anchor}" font-size="{size}" fill="#222">{escape(text)}</text>'
