"""What the plugins for MkDocs, mdBook and Sphinx share: a fenced block as a figure."""

from __future__ import annotations

import json
import re
from pathlib import Path

from splitbrain_steps import is_marked, is_written, subject_of, title_of

FOLDER = "splitbrain/"
"""Where the page is in a site that these plugins build."""

IN_WHEEL = Path(__file__).with_name("splitbrain_page")
PAGE = IN_WHEEL if IN_WHEEL.is_dir() else Path(__file__).parents[1]
"""The files of the page. The wheel has them beside the plugins, and the zip file around them."""

OPTIONS = json.loads((PAGE / "plugins/options.json").read_bytes())
"""The attributes of the element, which are also the options of a fenced block."""

OPTION = re.compile(r"""([.#][^\s{}]+|[\w-]+)(?:=(?:"([^"]*)"|'([^']*)'|([^\s{}]+)))?""")
"""An option after the language of a block. Those that begin with `.` or `#` are classes and ids."""

LANGUAGE = re.compile(r"\s*(?:splitbrain(?![\w-])|(\{(?:[^}]*\s)?)\.splitbrain(?=[\s}]))(.*)")
"""The language of a figure's block, as a word or as a class in braces, with the options before and after it."""

MERMAID = re.compile(LANGUAGE.pattern.replace("splitbrain", "mermaid"))

LINES = re.compile(r"([^\r\n]*)(\r\n?|\n|\Z)")
"""Lines and their endings. `str.splitlines` would also split at characters that Markdown takes for text."""

OPENING = re.compile(r"(\ufeff?(?:[ \t>]|(?:[-+*:]|\d{1,9}[.)]|\[\^[^\]]+\]:)[ \t])*)(`{3,}(?=[^`]*$)|~{3,})")
"""A line that opens a fenced block: the marks of the quotes and lists around it, and the fence."""


def escaped(text):
    """Escapes what HTML or Markdown would read."""
    return re.sub(r"[&<>\"{}\[\]*_`~\\|$]", lambda letter: f"&#{ord(letter[0])};", text)


def link_parts(link: str) -> tuple[str, str]:
    """Splits a link into its query, with the question mark, and its run."""
    return re.match(r"(?s)(?:[^?#]*(\?[^#]*)?#)?(.*)", link.strip()).groups("")


def named_file(run: str) -> str | None:
    """The file that a block's first line names, without its keys. As in crates/extras/renderer/src/open.rs."""
    file = run.partition("?")[0]
    return file if file.endswith((".sb", ".json", ".scenario", ".mmd", ".mermaid")) else None


def parts(block):
    """The first line of a block is the link, as the page copies it, the second the title, and the rest its text."""
    if is_written(block):
        return f"#{subject_of(block)}", title_of(block), ""
    link, title, text = re.split(r"\r\n?|\n", block.strip() + "\n\n", maxsplit=2)
    query, run = link_parts(link)
    return f"{query}#{run}", title.strip(), " ".join(text.split())


def options_of(info: str) -> dict[str, str]:
    """The options that follow the language of a block, such as `{height=300 autoplay}`."""
    return {name: "".join(values) for name, *values in OPTION.findall(info)}


def marked(options: dict[str, str], mark: str) -> list[str]:
    """The ids among the options for `#`, and the classes for `.`."""
    return [name[1:] for name in options if name[0] == mark]


def label_of(block: str, options: dict[str, str]) -> str:
    link, title, _ = parts(block)
    return title or options.get("label") or options.get("title") or link_parts(link)[1].split("?")[0]


def anchor(block: str, site: str, words: str) -> str:
    """A link to the run. With a target, the routers of generators leave it alone."""
    return f'<a href="{site}{escaped(parts(block)[0])}" target="_self">{escaped(words)}</a>'


def hides_title(block: str, options: dict[str, str]) -> bool:
    """Whether the picture leaves its title to the caption. An author's own `hide` decides instead."""
    link, title, _ = parts(block)
    return bool(title) and "hide" not in options and "hide=" not in link.partition("#")[0]


def element(block, content, options, report=None):
    link = parts(block)[0]
    attributes = ""
    for name, value in options.items():
        if name in OPTIONS and name not in ("run", "label"):
            attributes += f' {name}="{escaped(value)}"'
        elif report and name not in ("label", "title") and name[0] not in ".#":
            report(link_parts(link)[1], f'a figure has no option "{name}"', False)
    if hides_title(block, options):
        attributes += ' hide="title"'
    label = escaped(label_of(block, options))
    return f'<split-brain run="{escaped(link)}" label="{label}"{attributes}>{content}</split-brain>'


def figure(block, site, options, report=None):
    """The HTML of a block, whose title and text are its caption; `site` is the address of the page."""
    _, title, text = parts(block)
    heading = title or options.get("title")
    link = anchor(block, site, heading or label_of(block, options))
    names = {"id": marked(options, "#")[-1:], "class": marked(options, ".")}
    attributes = "".join(f' {key}="{escaped(" ".join(values))}"' for key, values in names.items() if values)
    if not heading and not text:
        return f"<figure{attributes}>{element(block, link, options, report)}</figure>"
    caption = f"{link} <br />{escaped(text)}" if text else link
    return f"<figure{attributes}>{element(block, '', options, report)}<figcaption>{caption}</figcaption></figure>"


def block_at(lines: list[tuple[str, str]], start: int, prefix: str, fence: str) -> list[str] | None:
    """Returns the lines of the block that opens at `start`, without quote marks, or None if no fence closes it."""
    quotes = re.compile(r"(?:[ \t]*>){%d}" % prefix.count(">"))
    closing = re.compile(rf"([ \t]*){fence}{fence[0]}*[ \t]*")
    # A fence that is indented by four more columns is content.
    indent_max = len(prefix.rpartition(">")[2].expandtabs(4)) + 3
    block: list[str] = []
    for line, _ in lines[start + 1 :]:
        marks = quotes.match(line)
        if not marks:
            break
        end = closing.fullmatch(line, marks.end())
        if end and len(end[1].expandtabs(4)) <= indent_max:
            return block
        block.append(line[marks.end() :])
    return None


def is_text(line: str) -> bool:
    return bool(re.search(r"[^>\s\ufeff]", line))


def with_figures(markdown, draw, finish=str):
    """
    A page of Markdown with figures in the place of fenced blocks called `splitbrain`, and of marked
    `mermaid` blocks. Other blocks stay as they are, including examples of ours inside them. `draw` gets the
    text of a block and its options, and `finish` each stretch between blocks. Same rules as in figure.mjs.
    """
    lines = LINES.findall(markdown)
    page, prose, index = [], [], 0
    while index < len(lines):
        opening = OPENING.match(lines[index][0])
        block = block_at(lines, index, opening[1], opening[2]) if opening else None
        if block is None:
            prose.extend(lines[index])
            index += 1
            continue
        last = index + len(block) + 1
        page.append(finish("".join(prose)))
        language = LANGUAGE.match(lines[index][0], opening.end())
        if not language and is_marked("\n".join(block)):
            language = MERMAID.match(lines[index][0], opening.end())
        if language:
            options = options_of("".join(language.groups("")))
            # A block of HTML reaches from one blank line to the next.
            blank = re.sub(r"[^>\s]", " ", opening[1]).rstrip() + lines[index][1]
            if index and is_text(lines[index - 1][0]) and not is_text(opening[1]):
                page.append(blank)
            page.append(opening[1] + draw("\n".join(block), options) + lines[last][1])
            if any(is_text(line) for line, _ in lines[last + 1 : last + 2]):
                page.append(blank)
        else:
            page.extend(line + ending for line, ending in lines[index : last + 1])
        prose, index = [], last + 1
    return "".join([*page, finish("".join(prose))])


def begins_line(before: str) -> bool:
    """Whether Markdown takes a tag for an element after this beginning of its line, and not for code."""
    return bool(re.fullmatch(r" {0,3}(<(div|figure)[^>]*>\s*)?", before))


def write_if_changed(file: Path, content: bytes) -> None:
    """A generator that watches the folder would otherwise build again, forever."""
    if not file.is_file() or file.read_bytes() != content:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)


class ReplacedFileError(Exception):
    """A site has a file of its own where Splitbrain's page goes."""

    def __init__(self, source: object) -> None:
        super().__init__(f"Splitbrain's page goes to {FOLDER}, and would replace {source}; rename or move that file")


def page_files() -> list[str]:
    """The files that readers need of the page, relative to its folder."""
    files = (file for file in PAGE.rglob("*") if file.is_file())
    needed = (file for file in files if file.name != "renderer.wasm" and file.suffix != ".pyc")
    return [file.relative_to(PAGE).as_posix() for file in needed]


def is_copy_of_page(folder: Path) -> bool:
    """Whether a folder has the page, of any version."""
    return (folder / "plugins/options.json").is_file()


def check_outputs(sources: dict[str, str]) -> None:
    """Fails if the page would replace one of these files of a site. Each comes with the name of its source."""
    for name in page_files():
        if FOLDER + name in sources:
            raise ReplacedFileError(sources[FOLDER + name])


def check_folder(folder: Path) -> None:
    """Fails if copying the page into a folder would replace a file of the site."""
    for name in [] if is_copy_of_page(folder) else page_files():
        file = folder / name
        if file.is_file() and file.read_bytes() != (PAGE / name).read_bytes():
            raise ReplacedFileError(file)


def copy_page(folder: Path) -> None:
    """Copies what readers need of the page, unless this is its own folder."""
    if folder.resolve() == PAGE.resolve():
        return
    for name in page_files():
        write_if_changed(folder / name, (PAGE / name).read_bytes())
