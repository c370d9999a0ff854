"""Tables in Markdown and HTML, and plots as SVG: what reports are made of."""
import html
import io
import statistics
from collections.abc import Iterable
from typing import Any

Row = dict[str, Any]  # A run of the generator, as it came in JSON.
Bar = tuple[str, float | None, float, float]  # Name, median, least and most.


def value_at(row: Row, path: str) -> float | None:
    """What stands at "a.b" in a row; None if nothing does."""
    found: Any = row
    for x in path.split("."):
        found = found.get(x) if isinstance(found, dict) else None
    return found


def in_words(x: float | None) -> str:
    """A number with some three digits."""
    if x is None:
        return "-"
    if abs(x) >= 100 or x == int(x):
        return f"{x:,.0f}"
    return f"{x:.1f}" if abs(x) >= 10 else f"{x:.2g}"


def median_of(rows: Iterable[Row], path: str, factor: float = 1.0) -> float | None:
    found = [x * factor for row in rows if (x := value_at(row, path)) is not None]
    return statistics.median(found) if found else None


def cell(rows: Iterable[Row], path: str, factor: float = 1.0) -> str:
    """median [min..max] of several runs."""
    found = [x * factor for row in rows if (x := value_at(row, path)) is not None]
    if not found:
        return "-"
    if len(found) == 1:
        return in_words(found[0])
    return f"{in_words(statistics.median(found))} [{in_words(min(found))}..{in_words(max(found))}]"


class Sheet:
    """A report that grows part by part and comes out as Markdown and as HTML."""

    def __init__(self, title: str) -> None:
        self.markdown = [f"# {title}\n"]
        self.page = [f"<h1>{html.escape(title)}</h1>"]
        self.title = title

    def heading(self, words: str) -> None:
        self.markdown.append(f"## {words}\n")
        self.page.append(f"<h2>{html.escape(words)}</h2>")

    def text(self, words: str) -> None:
        self.markdown.append(words + "\n")
        self.page.append(f"<p>{html.escape(words)}</p>")

    def table(self, head: list[str], rows: list[list[str]]) -> None:
        self.markdown.append("\n".join(["| " + " | ".join(x) + " |"
                                        for x in [head, ["---"] * len(head), *rows]]) + "\n")
        self.page.append("<table>" + row_of("th", head)
                         + "".join(row_of("td", x) for x in rows) + "</table>")

    def plot(self, svg: str) -> None:
        """Only on the page."""
        self.page.append(f"<figure>{svg}</figure>")

    def write(self, path: str) -> None:
        with open(path + ".md", "w") as file:
            file.write("\n".join(self.markdown))
        with open(path + ".html", "w") as file:
            file.write(f"<!doctype html><meta charset=utf-8><title>{html.escape(self.title)}"
                       f"</title><style>{STYLE}</style>" + "\n".join(self.page))


STYLE = ("body{font:15px/1.4 sans-serif;max-width:72em;margin:2em auto;padding:0 1em}"
         "table{border-collapse:collapse;margin:1em 0}td,th{padding:.2em .6em;"
         "border-bottom:1px solid #ccc;text-align:right}td:first-child,th:first-child,"
         "td:last-child{text-align:left}figure{margin:1em 0;overflow-x:auto}")


def row_of(tag: str, cells: list[str]) -> str:
    return "<tr>" + "".join(f"<{tag}>{html.escape(x)}</{tag}>" for x in cells) + "</tr>"


# -- plots --------------------------------------------------------------------------

# Matplotlib has no types: what it makes is Any.


def figure(width: float, height: float) -> tuple[Any, Any]:
    import matplotlib
    matplotlib.use("svg")
    matplotlib.rcParams["svg.fonttype"] = "none"  # Letters, not their outlines.
    from matplotlib import pyplot
    return pyplot.subplots(figsize=(width, height), layout="constrained")


def svg_of(drawing: Any) -> str:
    from matplotlib import pyplot
    out = io.StringIO()
    drawing.savefig(out, format="svg")
    pyplot.close(drawing)
    text = out.getvalue()
    return text[text.index("<svg"):]


def bars(title: str, unit: str, rows: list[Bar]) -> str:
    """Of (name, median, min, max), on a logarithmic scale."""
    rows = [x for x in rows if x[1]]
    if not rows:
        return ""
    drawing, axes = figure(9, 0.6 + 0.3 * len(rows))
    names, medians, low, high = zip(*reversed(rows))
    ends = [[m - x for m, x in zip(medians, low)], [x - m for m, x in zip(medians, high)]]
    colours = ["tab:orange" if x.startswith("parley") else "tab:blue" for x in names]
    axes.barh(names, medians, xerr=ends, color=colours, ecolor="black")
    axes.set_xscale("log")
    axes.set_xlim(left=min(low) / 3)
    axes.set_xlabel(unit)
    axes.set_title(title)
    return svg_of(drawing)
