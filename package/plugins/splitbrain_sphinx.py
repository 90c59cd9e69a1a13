"""Figures in a site of Sphinx: conf.py has `splitbrain_sphinx` among its extensions."""

import posixpath
from pathlib import Path

from docutils import nodes
from docutils.parsers.rst import directives
from sphinx.directives.code import container_wrapper
from sphinx.transforms import SphinxTransform
from sphinx.util import logging
from sphinx.util.docutils import SphinxDirective
from sphinx.util.osutil import relative_uri
from splitbrain_figure import FOLDER, OPTIONS, anchor, copy_page, element, label_of, link_parts, named_file, parts
from splitbrain_figure import write_if_changed
from splitbrain_images import ON_PAPER, Page, render, with_images, with_link
from splitbrain_renderer import has_renderer

logger = logging.getLogger(__name__)

PIXELS_PER_PX = 3
"""A PNG that is as wide as a page has over 300 dots per inch."""


class Figure(SphinxDirective):
    """`.. splitbrain::` is a code block of that language, with the options of a figure."""

    has_content = True
    option_spec = {name: directives.unchanged for name in [*OPTIONS, "caption", "name"] if name != "run"}

    def run(self):
        self.assert_has_content()
        text = "\n".join(self.content)
        options = {name: value for name, value in self.options.items() if name in OPTIONS}
        block = nodes.literal_block(text, text, language="splitbrain", options=options)
        self.set_source_info(block)
        if self.options.get("caption"):
            block = container_wrapper(self, block, self.options["caption"])
        self.add_name(block)
        return [block]


class AsFigures(SphinxTransform):
    """Puts each code block of the language `splitbrain`, in reStructuredText or Markdown, into a figure."""

    # Before Sphinx gives ids to what it numbers.
    default_priority = 200

    def apply(self, **_):
        for block in list(self.document.findall(nodes.literal_block)):
            if block.get("language") != "splitbrain":
                continue
            link, title, text = parts(block.astext())
            name = named_file(link_parts(link)[1])
            if name:
                relative, block["file"] = self.env.relfn2path(name)
                self.env.note_dependency(relative)
            outer = block.parent if block.parent.get("literal_block") else block
            figure = nodes.figure(**{key: outer[key] for key in ("ids", "names")})
            figure.source, figure.line = block.source, block.line
            for key in figure["ids"]:
                self.document.ids[key] = figure
            outer.parent.replace(outer, figure)
            block["ids"], block["names"] = [], []
            captions = list(outer.findall(nodes.caption))
            legend = [nodes.paragraph(words, words) for words in ([title] if captions else []) + [text] if words]
            figure += [block, *(captions or [nodes.caption(title, title)] * bool(title))]
            if legend:
                figure += nodes.legend("", *legend)


class Picture(nodes.General, nodes.Element):
    """HTML with the images that it names. Sphinx copies them, and says where they are when it writes the page."""


def write_picture(writer, node):
    html, builder = node["html"], writer.builder
    for index, image in enumerate(node.children):
        html = html.replace(f"\0{index}\0", posixpath.join(builder.imgpath, builder.images[image["uri"]]))
    writer.body.append(html)
    raise nodes.SkipNode


def runs_scripts(builder) -> bool:
    """Whether the output is a web site. EPUB and help files are HTML too, but a reader embeds them."""
    return builder.format == "html" and not builder.embedded


def draw_figures(app, document, name):
    if runs_scripts(app.builder):
        for raw in list(document.findall(nodes.raw)):
            if raw.get("format") == "html" and "<split-brain" in raw.astext():
                raw.replace_self(picture(raw.astext(), *page_of(app, name, raw)))
    for block in list(document.findall(nodes.literal_block)):
        if block.get("language") == "splitbrain":
            page, images = page_of(app, name, block)
            linked = with_link(block.astext(), block.get("options", {}), page)
            if not linked:
                drawn = []
            elif runs_scripts(app.builder):
                drawn = [for_the_web(*linked, page, images)]
            else:
                drawn = for_paper(*linked, page, app)
            label = label_of(block.astext(), block.get("options", {}))
            block.replace_self(drawn or [nodes.paragraph(label, label * (len(block.parent) == 1))])


def page_of(app, name, node):
    """Returns the page, and the list into which it puts the nodes of its images."""
    site = relative_uri(app.builder.get_target_uri(name), FOLDER) if runs_scripts(app.builder) else ""
    images = []

    def store(name, svg):
        images.append(image_node(app, name, "image/svg+xml", svg.encode()))
        return f"\0{len(images) - 1}\0"

    def report(_run, message, is_broken):
        if is_broken:
            logger.warning("%s", message, location=node, type="splitbrain", subtype="figure")
        else:
            logger.info("%s", message, location=node)

    return Page(site, app.config.language or "en", store, report, lambda _: Path(node["file"])), images


def picture(html, page, images):
    style = f'<link rel="stylesheet" href="{page.site}embed.css" />'
    html = style + with_images(html, page)
    return Picture("", *images, html=html)


def for_the_web(block, options, page, images):
    # An image is a link already.
    content = "" if has_renderer() else anchor(block, page.site, label_of(block, options))
    script = f'<script src="{page.site}embed.js" async="async"></script>'
    return picture(script + element(block, content, options), page, images)


def for_paper(block, options, page, app):
    """The image, if the format has images."""
    attributes = {**options, "run": parts(block)[0], "label": label_of(block, options)}
    supported = app.builder.supported_image_types
    for image in render(attributes, page, [ON_PAPER]) if has_renderer() else []:
        if "image/svg+xml" in supported:
            return [image_node(app, image.name, "image/svg+xml", image.svg.encode(), alt=image.alt, width="100%")]
        png = png_of(image.svg) if "image/png" in supported else None
        if png:
            return [image_node(app, image.name.replace(".svg", ".png"), "image/png", png, alt=image.alt, width="100%")]
    return []


def image_node(app, name, kind, content, **attributes):
    """An ordinary image of the document. LaTeX takes the first dot of a name for that of its extension."""
    file = Path(app.doctreedir, FOLDER, name.replace(".", "-", name.count(".") - 1))
    write_if_changed(file, content)
    app.env.images.add_file(app.config.root_doc, str(file))
    return nodes.image(uri=str(file), candidates={kind: str(file)}, **attributes)


def png_of(svg):
    """LaTeX takes no SVG."""
    try:
        import resvg_py
    except ImportError:
        logger.info("figures have no image in this format: install resvg_py", once=True)
        return None
    return bytes(resvg_py.svg_to_bytes(svg, zoom=PIXELS_PER_PX, sans_serif_family="DejaVu Sans"))


def add_page(app, error):
    if not error and runs_scripts(app.builder):
        copy_page(Path(app.outdir, FOLDER))


def setup(app):
    app.add_directive("splitbrain", Figure)
    app.add_transform(AsFigures)
    app.add_node(Picture, html=(write_picture, None))
    app.connect("doctree-resolved", draw_figures)
    app.connect("build-finished", add_page)
    return {"env_version": 1, "parallel_read_safe": True, "parallel_write_safe": True}
