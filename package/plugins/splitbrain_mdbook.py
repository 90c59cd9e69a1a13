"""Figures in a book of mdBook: the page is in src/, and book.toml names this as a preprocessor."""

import json
import sys

from splitbrain_figure import FOLDER, with_figures


def draw(items):
    for chapter in (item["Chapter"] for item in items if "Chapter" in item):
        # On Windows, a path may have either separator.
        site = "../" * (chapter["path"] or "").replace("\\", "/").count("/") + FOLDER
        content = with_figures(chapter["content"], site)
        if content != chapter["content"]:
            chapter["content"] = f'{content}\n\n<script src="{site}embed.js" async></script>\n'
        draw(chapter["sub_items"])


if sys.argv[1:2] != ["supports"]:
    # mdBook writes UTF-8 whatever the locale is. The reply is ASCII, because `json` escapes the rest.
    _, book = json.load(sys.stdin.buffer)
    # mdBook 0.4 calls them sections.
    draw(book["items"] if "items" in book else book["sections"])
    json.dump(book, sys.stdout)
elif sys.argv[2] != "html":
    sys.exit(1)
