"""Figures in a site of Sphinx: the page is beside conf.py, which has this among its extensions."""

import shutil
from pathlib import Path

from docutils import nodes
from sphinx.util.osutil import relative_uri
from splitbrain_figure import FOLDER, figure, parts

PAGE = Path(__file__).parents[1]


def runs_scripts(builder) -> bool:
    """Whether the output is a web site. EPUB and help files are HTML too, but a reader embeds them."""
    return builder.format == "html" and not builder.embedded


def draw_figures(app, document, name):
    """Replaces code blocks of the language `splitbrain`, in reStructuredText or Markdown."""
    for block in list(document.findall(nodes.literal_block)):
        if block.get("language") == "splitbrain":
            block.replace_self(drawn(block.astext(), app.builder, name))


def drawn(block, builder, name):
    if not runs_scripts(builder):
        _, title, text = parts(block)
        return nodes.paragraph("", f"{title}. {text}".strip())
    site = relative_uri(builder.get_target_uri(name), FOLDER)
    script = f'<script src="{site}embed.js" async="async"></script>'
    return nodes.raw("", script + figure(block, site), format="html")


def copy_page(app, error):
    if not error and runs_scripts(app.builder):
        shutil.copytree(PAGE, Path(app.outdir, FOLDER), dirs_exist_ok=True)


def setup(app):
    app.connect("doctree-resolved", draw_figures)
    app.connect("build-finished", copy_page)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
