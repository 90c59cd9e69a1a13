"""Figures in a site of MkDocs: the page is in docs/, and mkdocs.yml has this file under `hooks`."""

import sys
from pathlib import Path

from mkdocs.utils import get_relative_url

# Before version 1.6, MkDocs does not let a hook import the files beside it.
sys.path.append(str(Path(__file__).parent))
from splitbrain_figure import FOLDER, with_figures


def on_config(config):
    config.extra_javascript.append(f"{FOLDER}embed.js")


def on_page_markdown(markdown, page, **_):
    return with_figures(markdown, get_relative_url(FOLDER, page.url))
