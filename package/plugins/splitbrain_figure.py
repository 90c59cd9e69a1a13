"""What the plugins for MkDocs, mdBook and Sphinx share: a fenced block as a figure."""

from __future__ import annotations

import re

FOLDER = "splitbrain/"
"""Where the page is in a site that these plugins build."""

LINES = re.compile(r"([^\r\n]*)(\r\n?|\n|\Z)")
"""Lines and their endings. `str.splitlines` would also split at characters that Markdown takes for text."""

OPENING = re.compile(r"(\ufeff?(?:[ \t>]|(?:[-+*:]|\d{1,9}[.)]|\[\^[^\]]+\]:)[ \t])*)(`{3,}(?=[^`]*$)|~{3,})[ \t]*([\w-]*)")
"""A line that opens a fenced block: the marks of the quotes and lists around it, the fence, and the language."""


def escaped(text):
    """Escapes what HTML or Markdown would read."""
    return re.sub(r"[&<>\"{}\[\]*_`~\\]", lambda letter: f"&#{ord(letter[0])};", text)


def parts(block):
    """
    The first line of a block is the link, as the page copies it, and the second the title. What
    follows is read where no script runs.
    """
    link, title, text = re.split(r"\r\n?|\n", block.strip() + "\n\n", maxsplit=2)
    query, run = re.match(r"(?:[^?#]*(\?[^#]*)?#)?(.*)", link.strip()).groups("")
    return f"{query}#{run}", title.strip() or run.split("?")[0], " ".join(text.split())


def figure(block, site):
    """The HTML of a block; `site` is the address of the page."""
    run, title, text = map(escaped, parts(block))
    link = f'<a href="{site}{run}">{title}</a>'
    return f'<split-brain run="{run}" label="{title}">{" ".join([link, text]).strip()}</split-brain>'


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


def with_figures(markdown, site):
    """
    A page of Markdown with figures in the place of fenced blocks called `splitbrain`. Other blocks
    stay as they are, including examples of ours inside them. Same rules as in figure.mjs.
    """
    lines = LINES.findall(markdown)
    page, index = [], 0
    while index < len(lines):
        opening = OPENING.match(lines[index][0])
        block = block_at(lines, index, opening[1], opening[2]) if opening else None
        last = index if block is None else index + len(block) + 1
        if block is not None and opening[3] == "splitbrain":
            page.append(opening[1] + figure("\n".join(block), site) + lines[last][1])
        else:
            page.extend(line + ending for line, ending in lines[index : last + 1])
        index = last + 1
    return "".join(page)
