"""Figures in Python-Markdown: `markdown.markdown(text, extensions=["splitbrain"])`."""

from __future__ import annotations

import base64
import logging
from dataclasses import dataclass
from pathlib import Path, PurePath
from typing import Any, Callable

from markdown import Markdown
from markdown.extensions import Extension
from markdown.postprocessors import Postprocessor
from markdown.preprocessors import Preprocessor
from markdown.util import ETX, STX
from splitbrain_figure import FOLDER, check_folder, check_outputs, copy_page, escaped, with_figures, write_if_changed
from splitbrain_images import Page, figure_of, places_of, with_images
from splitbrain_steps import Step

# Not below "MARKDOWN", whose command line shows only critical messages by default.
log = logging.getLogger("splitbrain")

FIRST = 100
"""The priority of a step that sees the source as it is."""
BEFORE_FENCES = 31.07
"""The priority after included files (32) and Critic (31.1), and before fences (25, or 31.05 with `preserve_tabs`)."""
AFTER_WHITE_SPACE = 28
"""The priority after the step that normalises white space (30), which deletes the marks around a placeholder."""
LAST = 0
ZENSICAL = "rendering_context"
"""The preprocessor in which Zensical keeps the page that it is rendering."""
SPARE_MARKS = "\ufdd0\ufdd1"
"""The marks around a placeholder until white space is normalised. Unicode reserves them for a program's own use."""
HIDE_MARKS = str.maketrans(STX + ETX, SPARE_MARKS)
RESTORE_MARKS = str.maketrans(SPARE_MARKS, STX + ETX)


class Lines(Preprocessor):
    def __init__(self, change: Callable[[str], str]) -> None:
        super().__init__()
        self.change = change

    def run(self, lines: list[str]) -> list[str]:
        return self.change("\n".join(lines)).split("\n")


class Html(Postprocessor):
    def __init__(self, change: Callable[[str], str]) -> None:
        super().__init__()
        self.change = change

    def run(self, text: str) -> str:
        return self.change(text)


class Figures(Extension):
    """Draws the figures of whichever page `page` says that a parser is working on."""

    def __init__(self, page: Callable[[Markdown], Page], **config: Any) -> None:
        super().__init__(**config)
        self.page = page

    def extendMarkdown(self, md: Markdown) -> None:
        md.preprocessors.register(Lines(lambda markdown: self.draw(markdown, md)), "splitbrain", BEFORE_FENCES)
        restore = Lines(lambda markdown: markdown.translate(RESTORE_MARKS))
        md.preprocessors.register(restore, "splitbrain_marks", AFTER_WHITE_SPACE)
        md.postprocessors.register(Html(lambda html: self.finish(html, md)), "splitbrain", LAST)

    def draw(self, markdown: str, md: Markdown) -> str:
        def stashed(block: str, options: dict[str, str]) -> str:
            """What is in the stash is not read as Markdown."""
            return md.htmlStash.store(figure_of(block, options, self.page(md))).translate(HIDE_MARKS)

        return str(with_figures(markdown, stashed))

    def finish(self, html: str, md: Markdown) -> str:
        return with_images(html, self.page(md)) if "<split-brain" in html else html


@dataclass
class Place:
    """Where a page of Markdown is, and where its figures go."""

    site: str
    lang: str
    file: str
    folder: Path
    """That of the page, from which blocks name files."""
    directories: list[Path]
    """The folders that are published as `site`."""


class SplitbrainExtension(Figures):
    """The extension for a generator that has no plugin. A page with figures loads their script itself."""

    def __init__(self, **config: Any) -> None:
        self.config = {
            "site": [f"/{FOLDER}", "The address of Splitbrain's page"],
            "directory": ["", "The folder that is published there; it gets the page and the images"],
            "lang": ["en", "The language of the images"],
            "base": [".", "The folder from which blocks name files"],
        }
        super().__init__(self.own_page, **config)
        self.source = ""
        self.is_copied = False

    def extendMarkdown(self, md: Markdown) -> None:
        super().extendMarkdown(md)
        md.preprocessors.register(Lines(self.remember), "splitbrain_source", FIRST)

    def remember(self, source: str) -> str:
        self.source = source
        return source

    def place(self, md: Markdown) -> Place:
        if ZENSICAL in md.preprocessors:
            return place_in_zensical(md.preprocessors[ZENSICAL])
        site, directory = self.getConfig("site").rstrip("/") + "/", self.getConfig("directory")
        # Python-Markdown does not know the name of the file.
        folders = [Path(directory)] if directory else []
        return Place(site, self.getConfig("lang"), "<markdown>", Path(self.getConfig("base")), folders)

    def own_page(self, md: Markdown) -> Page:
        place = self.place(md)

        def store(name: str, svg: str) -> str:
            if not place.directories:
                return f"data:image/svg+xml;base64,{base64.b64encode(svg.encode()).decode()}"
            for directory in place.directories:
                write_if_changed(directory / "figures" / name, svg.encode())
            return f"{place.site}figures/{name}"

        def report(run: str | Step, message: str, is_broken: bool) -> None:
            file = place.folder / Path(place.file).name
            source = file.read_text("utf-8-sig") if file.is_file() else self.source
            for line in places_of(place.file, source, run):
                log.log(logging.ERROR if is_broken else logging.WARNING, "%s: %s", line, message)

        return Page(place.site, place.lang, store, report, place.folder.joinpath)

    def finish(self, html: str, md: Markdown) -> str:
        if "<split-brain" not in html:
            return html
        place = self.place(md)
        for directory in [] if self.is_copied else place.directories:
            check_folder(directory)
            copy_page(directory)
        self.is_copied = True
        site = escaped(place.site)
        head = f'<link rel="stylesheet" href="{site}embed.css" />\n<script src="{site}embed.js" async></script>\n'
        return head + super().finish(html, md)


def place_in_zensical(context: Any) -> Place:
    """
    Zensical runs no plugins, but tells an extension its page, and rewrites addresses that are relative to the source.
    It has listed the sources by now, and a later build takes the page from its cache, so files go into both folders.
    """
    config, file = context.config, PurePath(context.page.path)
    docs, built = (Path(config["root_dir"], config[key]) for key in ("docs_dir", "site_dir"))
    sources = [f"{FOLDER}index.md", f"{FOLDER}README.md"]
    if config.get("use_directory_urls", True):
        sources.append(f"{FOLDER.rstrip('/')}.md")
    check_outputs({f"{FOLDER}index.html": source for source in sources if (docs / source).is_file()})
    site = "../" * (len(file.parts) - 1) + FOLDER
    lang = config["theme"].get("language") or "en"
    return Place(site, lang, file.as_posix(), docs / file.parent, [docs / FOLDER, built / FOLDER])


def makeExtension(**config: Any) -> SplitbrainExtension:
    return SplitbrainExtension(**config)
