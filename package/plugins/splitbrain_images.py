"""Puts an image into each <split-brain> of a page, at build time. Same rules as in images.mjs."""

from __future__ import annotations

import hashlib
import re
from dataclasses import dataclass
from html import unescape
from pathlib import Path
from typing import Any, Callable, NamedTuple
from urllib.parse import parse_qsl, urlencode

from splitbrain_figure import OPTIONS, escaped, figure, link_parts, named_file, parts
from splitbrain_renderer import RenderError, has_renderer, read_text, render_all
from splitbrain_steps import Step, is_written, lines_with, script_of, subject_of, title_of

WIDE = 720
"""The width of an image for a column of text."""
NARROW = 360
ON_PHONES = "(max-width: 520px)"
IN_THE_DARK = "(prefers-color-scheme: dark)"

ATTRIBUTE = re.compile(r"""([^\s"'<>/=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+)))?""")
ELEMENT = re.compile(
    r"""(?s)<!--.*?-->|(<split-brain((?:\s(?:"[^"]*"|'[^']*'|[^"'>])*)?)(?<!/)>)([ \t]*\r?\n)?"""
    r"(?=(.*?)</split-brain>)"
)
"""A comment, or an opening tag with its attributes, the end of its line, and its content."""


@dataclass
class Page:
    """What a plugin knows of the page that it is working on."""

    site: str
    """The address of Splitbrain's page."""
    lang: str
    store: Callable[[str, str], str]
    """Keeps an image under a name, and returns its address."""
    report: Callable[[str | Step, str, bool], None]
    """Takes a run or a step, a message about it, and whether the figure is broken."""
    locate: Callable[[str], Path]
    """Returns the path of a file that a block names."""
    moves_images: bool = False
    """Whether the generator rewrites the address of an `img` later, but not that of a `source`."""


class Variant(NamedTuple):
    """One of a figure's images, and the media query that selects it."""

    media: str
    width: int
    theme: str
    is_for_paper: bool = False


ON_PAPER = Variant("print", WIDE, "light", is_for_paper=True)


@dataclass
class Image:
    name: str
    svg: str
    width: int
    height: int
    alt: str


def open_text(text: str, name: str, page: Page) -> dict[str, Any]:
    """Opens the text of a file, with the script that it names. `name` may have keys."""
    script = script_of(text, name.partition("?")[0])
    return render_all(text, [], name, script and read_text(page.locate(script)))


def resolved(text: str, page: Page) -> str | None:
    """Returns a block with the link and the title of a scenario's text, or None if a step fails."""

    def report(problem: str, is_broken: bool) -> None:
        placed = re.match(r"(?s)\.scenario:(\d+): (.*)", problem)
        line, message = (int(placed[1]), placed[2]) if placed else (1, problem)
        page.report(Step(text, line), message, is_broken)

    try:
        result = open_text(text, ".scenario", page)
    except (OSError, UnicodeError, RenderError) as error:
        report(str(error), True)
        return None
    for warning in result["warnings"]:
        report(warning, False)
    return f"#{result['link']}\n{title_of(text)}"


def with_link(block: str, options: dict[str, str], page: Page) -> tuple[str, dict[str, str]] | None:
    """Puts a link in the place of a block's steps, or of the file that it names. None if that does not open."""
    if is_written(block):
        linked = resolved(block.strip(), page)
        return (linked, {"label": subject_of(block), **options}) if linked else None
    first, title, text = parts(block)
    query, name = link_parts(first)
    file = named_file(name)
    if not file:
        return block, options
    try:
        result = open_text(read_text(page.locate(file)), name, page)
        if not result["link"]:
            raise RenderError("this is no script and no scenario")
    except (OSError, UnicodeError, RenderError) as error:
        place = "" if str(error).startswith(file) else f"{name}: "
        page.report(name, f"the figure does not open: {place}{error}", True)
        return None
    for warning in result["warnings"]:
        page.report(name, warning, False)
    return f"{query}#{result['link']}\n{title}\n{text}", {"label": file, **options}


def figure_of(block: str, options: dict[str, str], page: Page) -> str:
    """Returns the HTML of a block, without its image."""
    run = link_parts(parts(block)[0])[1]
    linked = with_link(block, options, page)
    if not linked:
        return f"<p>{escaped(run)}</p>"
    place = Step(block, 1) if is_written(block) else run
    return str(figure(linked[0], page.site, linked[1], lambda _, *problem: page.report(place, *problem)))


def with_images(html: str, page: Page, is_figure: Callable[[str], bool] = lambda _: True) -> str:
    """
    Returns the HTML with an image in each figure that has none. `is_figure` decides by the text of the line before
    the element.
    """

    def replace(element: re.Match[str]) -> str:
        tag, text, line_end, content = element.groups("")
        before = html[html.rfind("\n", 0, element.start()) + 1 : element.start()]
        attributes = attributes_of(text)
        if "run" not in attributes or "data-image" in content or not is_figure(before):
            return element[0]
        if "poster" in attributes or re.search(r"<img\b|!\[", content):
            render(attributes, page, [])
            return element[0]
        image = image_html(attributes, page)
        # In Markdown, a tag that is alone on its line has to stay so.
        return tag + line_end + image + line_end if image else element[0]

    return ELEMENT.sub(replace, html) if has_renderer() else html


def attributes_of(tag: str) -> dict[str, str]:
    return {name: unescape("".join(values)) for name, *values in ATTRIBUTE.findall(tag)}


def display_options(attributes: dict[str, str]) -> dict[str, str]:
    """The options of the link, and the attributes that override them."""
    options = dict(parse_qsl(link_parts(attributes["run"])[0][1:], keep_blank_values=True))
    options.update((name, value) for name, value in attributes.items() if OPTIONS.get(name, {}).get("inLinks"))
    return options


def check_values(attributes: dict[str, str], run: str, page: Page) -> None:
    for name, value in attributes.items():
        kind = OPTIONS.get(name, {}).get("type")
        if isinstance(kind, list) and value not in kind:
            page.report(run, f'{name} is "{value}", but expected {", ".join(kind)}', False)
        elif kind == "number" and not re.fullmatch(r"\d+(\.\d+)?", value):
            page.report(run, f'{name} is "{value}", but expected a number', False)


def render(attributes: dict[str, str], page: Page, variants: list[Variant]) -> list[Image]:
    """Checks a figure, and draws it in each width and theme. A link that opens may have no picture."""
    run = link_parts(attributes["run"])[1]
    check_values(attributes, run, page)
    lang = "zh" if attributes.get("lang", page.lang).startswith("zh") else "en"
    common: dict[str, Any] = {"view": "player", "lang": lang}
    height = re.match(r"0*[1-9]\d*", attributes.get("height", ""))
    if height:
        common["height"] = min(max(int(height[0]), 120), 20_000)
    pictures = [{**common, "width": width, "theme": theme, "paper": paper} for _, width, theme, paper in variants]
    try:
        result = render_all(f"?{urlencode(display_options(attributes))}#{run}", pictures)
    except RenderError as error:
        page.report(run, f"the figure does not open: {error}", True)
        return []
    for warning in result["warnings"]:
        page.report(run, warning, False)
    name = run.split("?")[0]
    label = attributes.get("label", name)
    words = [result["title"] if label in ("", name) else label, result["description"]]
    alt = ("。" if lang == "zh" else ". ").join(filter(None, words))
    stem = re.match(r"[a-z][a-z0-9.]{0,39}", name)
    images = []
    for picture in result["pictures"]:
        digest = hashlib.sha256(picture["svg"].encode()).hexdigest()[:12]
        images.append(Image(f"{stem[0] if stem else 'run'}-{digest}.svg", alt=alt, **picture))
    return images


def image_html(attributes: dict[str, str], page: Page) -> str:
    theme = attributes.get("theme", "")
    themes = [theme] if theme in ("light", "dark", "contrast") else ["dark", "light"]
    # A browser takes the first that matches, and the last is the `img`.
    variants = [ON_PAPER]
    for width in (NARROW, WIDE):
        for theme in themes:
            conditions = [ON_PHONES] * (width == NARROW) + [IN_THE_DARK] * (theme != themes[-1])
            variants.append(Variant(" and ".join(["screen", *conditions]) if conditions else "", width, theme))
    tags = []
    for variant, image in zip(variants, render(attributes, page, variants)):
        address = escaped(page.store(image.name, image.svg))
        size = f'width="{image.width}" height="{image.height}"'
        if variant.media:
            # embed.js finds a file that is only named beside the `img`, which waits for that.
            source = f'data-name="{image.name}"' if page.moves_images else f'srcset="{address}"'
            tags.append(f'<source media="{variant.media}" {source} {size} />')
        else:
            # The class keeps a lightbox from taking the click.
            lazy = ' loading="lazy"' * page.moves_images
            tags.append(f'<img src="{address}" {size} alt="{escaped(image.alt)}" class="off-glb"{lazy} />')
    if not tags:
        return ""
    options = display_options(attributes).items()
    start = urlencode({name: value for name, value in options if name in ("t", "upto", "step", "lookup")})
    link = f"{page.site}{'?' if start else ''}{start}#{link_parts(attributes['run'])[1]}"
    # With a target, the routers of generators leave the click to the element.
    return f'<a data-image="" href="{escaped(link)}" target="_self"><picture>{"".join(tags)}</picture></a>'


def places_of(file: str, source: str, run: str | Step) -> list[str]:
    """
    Returns `FILE:LINE` for each line on which a figure names this run. Generators hand a plugin a page without its
    front matter and with other files included, so the source is searched.
    """
    if isinstance(run, Step):
        numbers = lines_with(re.split(r"\r\n?|\n", source), run)
        return [f"{file}:{number}" for number in numbers] or [f"{file}, line {run.line} of a scenario"]
    pattern = "&(?:amp;)?".join(map(re.escape, run.split("&")))
    named = re.compile(rf"""^[\s>]*(?:\S*#)?{pattern}\s*$|\brun=["']?(?:[^\s"']*#)?{pattern}(?:["'\s>]|$)""")
    lines = enumerate(re.split(r"\r\n?|\n", source), start=1)
    return [f"{file}:{number}" for number, line in lines if run and named.search(line)] or [file]
