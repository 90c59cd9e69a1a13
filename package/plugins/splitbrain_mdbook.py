"""
Figures in a book of mdBook. The wheel installs this as `mdbook-splitbrain`. With the zip file, the page is in src/,
and book.toml names this file as a preprocessor.
"""

import json
import sys
from pathlib import Path

from splitbrain_figure import FOLDER, IN_WHEEL, begins_line, copy_page, with_figures, write_if_changed
from splitbrain_figure import ReplacedFileError, check_folder, check_outputs
from splitbrain_images import Page, figure_of, places_of, with_images

LOADER = (
    f'<script>document.querySelector(`link[href$="{FOLDER}embed.css"]`) || document.write('
    f'`<link rel="stylesheet" href="${{path_to_root}}{FOLDER}embed.css">'
    f'<script src="${{path_to_root}}{FOLDER}embed.js"><\\/script>`)</script>'
)
"""
mdBook puts a chapter on its own page and on print.html, and rewrites only its links and images. Each page knows the
way to the root. The script comes before the images, whose variants it chooses.
"""


class Book:
    def __init__(self, context):
        config = context.get("config", {})
        self.root = Path(context.get("root", "."))
        self.source = config.get("book", {}).get("src", "src")
        self.lang = config.get("book", {}).get("language") or "en"
        self.is_strict = config.get("preprocessor", {}).get("splitbrain", {}).get("strict", False)
        # mdBook empties its output after the preprocessors, and then copies the files among its sources.
        self.folder = self.root / self.source / FOLDER
        self.images = set()
        self.problems = {}
        self.outputs = {}

    def draw(self, items):
        for chapter in (item["Chapter"] for item in items if "Chapter" in item):
            self.draw_chapter(chapter)
            self.draw(chapter["sub_items"])

    def draw_chapter(self, chapter):
        if chapter["path"]:
            output = Path(chapter["path"].replace("\\", "/")).with_suffix(".html").as_posix()
            self.outputs[output] = self.file_of(chapter).as_posix()
        # On Windows, a path may have either separator.
        site = "../" * (chapter["path"] or "").replace("\\", "/").count("/") + FOLDER
        page = Page(
            site,
            self.lang,
            store=lambda name, svg: site + self.store(name, svg),
            report=lambda *problem: self.report(chapter, *problem),
            locate=lambda name: (self.root / self.file_of(chapter)).parent / name,
            moves_images=True,
        )

        def finish(text):
            return with_images(text, page, begins_line)

        content = with_figures(chapter["content"], lambda *block: finish(figure_of(*block, page)), finish)
        if content != chapter["content"]:
            chapter["content"] = f"{LOADER}\n\n" + content.lstrip("\ufeff")

    def file_of(self, chapter):
        return Path(self.source, chapter.get("source_path") or chapter["path"] or "")

    def store(self, name, svg):
        self.images.add(name)
        write_if_changed(self.folder / "figures" / name, svg.encode())
        return f"figures/{name}"

    def report(self, chapter, run, message, is_broken):
        file = self.file_of(chapter)
        source = (self.root / file).read_text("utf-8-sig") if (self.root / file).is_file() else chapter["content"]
        self.problems.update((f"{place}: {message}", is_broken) for place in places_of(file.as_posix(), source, run))

    def finish(self):
        """Returns whether the build may go on. mdBook itself reports a missing file, and goes on."""
        try:
            check_outputs(self.outputs)
            check_folder(self.folder)
        except ReplacedFileError as error:
            print("ERROR", error, file=sys.stderr)
            return False
        if IN_WHEEL.is_dir():
            copy_page(self.folder)
        if self.images:
            for image in self.folder.glob(f"figures/*-{'[0-9a-f]' * 12}.svg"):
                if image.name not in self.images:
                    image.unlink()
        for problem, is_broken in self.problems.items():
            print("ERROR" if is_broken else " WARN", problem, file=sys.stderr)
        return not (self.is_strict and any(self.problems.values()))


def main():
    if sys.argv[1:2] == ["supports"]:
        return 0 if sys.argv[2] == "html" else 1
    # mdBook writes UTF-8 whatever the locale is. The reply is ASCII, because `json` escapes the rest.
    context, content = json.load(sys.stdin.buffer)
    book = Book(context)
    # mdBook 0.4 calls them sections.
    book.draw(content["items"] if "items" in content else content["sections"])
    if not book.finish():
        return 1
    json.dump(content, sys.stdout)
    return 0


if __name__ == "__main__":
    sys.exit(main())
