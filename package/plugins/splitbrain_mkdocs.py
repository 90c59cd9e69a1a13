"""
Figures in a site of MkDocs. With the wheel, mkdocs.yml has `splitbrain` under `plugins`. With the zip file, the page
is in docs/, and mkdocs.yml has this file under `hooks`.
"""

import logging
import re
import sys
import tempfile
from html import unescape
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.plugins import BasePlugin
from mkdocs.structure.files import File
from mkdocs.utils import get_relative_url

# Before version 1.6, MkDocs does not let a hook import the files beside it.
sys.path.append(str(Path(__file__).parent))
from splitbrain_figure import FOLDER, PAGE, ReplacedFileError, check_outputs, copy_page, is_copy_of_page, write_if_changed
from splitbrain_images import Page, places_of
from splitbrain_markdown import Figures

log = logging.getLogger("mkdocs.plugins.splitbrain")


class SplitbrainPlugin(BasePlugin):
    def on_config(self, config):
        self.config_of_site = config
        self.images = {}
        self.folder = tempfile.TemporaryDirectory(prefix="splitbrain-")
        self.named = set()
        self.reported = set()
        self.file = self.files = None
        # An extension also sees the files that a page includes. The one that a site has for Zensical would draw twice.
        others = [extension for extension in config.markdown_extensions if extension != "splitbrain"]
        config.markdown_extensions = [*others, Figures(self.page_of)]
        config.extra_javascript.append(f"{FOLDER}embed.js")
        config.extra_css.append(f"{FOLDER}embed.css")

    def on_files(self, files, **_):
        """No reader needs the renderer of a zip file that was extracted into docs/."""
        renderer = files.get_file_from_path(f"{FOLDER}plugins/renderer.wasm")
        if renderer:
            files.remove(renderer)

    def on_nav(self, nav, config, files, **_):
        """By now, other plugins have added their files."""
        has_copy = is_copy_of_page(Path(config.docs_dir, FOLDER))
        own = (file for file in files if file.is_documentation_page() or not has_copy)
        try:
            check_outputs({file.dest_uri: file.src_uri for file in own})
        except ReplacedFileError as error:
            raise PluginError(str(error)) from error

    def on_page_markdown(self, markdown, page, files, **_):
        self.file, self.files = page.file, files

    def on_page_content(self, html, page, **_):
        """MkDocs 1.6 checks links against the ids that it saw in the Markdown, where a figure has none yet."""
        if getattr(page, "present_anchor_ids", None) is not None:
            page.present_anchor_ids.update(map(unescape, re.findall(r'<figure id="([^"]*)"', html)))

    def page_of(self, md):
        """
        A parser knows the file to which MkDocs makes its addresses relative. For the excerpt of a post, that has the
        address of the page that shows it. A parser of another plugin draws for the current page.
        """
        file = md.treeprocessors["relpath"].file if "relpath" in md.treeprocessors else self.file
        url = file.url if file else ""
        theme = self.config_of_site.theme
        # Material has a setting of its own.
        lang = next(str(theme[key]) for key in ("language", "locale") if key in theme)
        return Page(
            get_relative_url(FOLDER, url),
            lang,
            store=lambda name, svg: get_relative_url(self.store(name, svg).url, url),
            report=lambda *problem: self.report(file, *problem) if file else None,
            locate=lambda name: self.locate(file, name),
        )

    def store(self, name, svg):
        """Makes an image one of the site's files."""
        if name not in self.images:
            config = self.config_of_site
            image = File(f"{FOLDER}figures/{name}", self.folder.name, config.site_dir, config.use_directory_urls)
            write_if_changed(Path(image.abs_src_path), svg.encode())
            self.images[name] = image
            if self.files is not None:
                self.files.append(image)
        return self.images[name]

    def locate(self, file, name):
        folder = Path(file.abs_src_path).parent if file and file.abs_src_path else Path(self.config_of_site.docs_dir)
        self.named.add(folder / name)
        return folder / name

    def report(self, file, run, message, is_broken):
        """As with a link, a warning fails a strict build."""
        source = Path(file.abs_src_path).read_text("utf-8-sig") if file.abs_src_path else ""
        for place in places_of(file.src_uri, source, run):
            if (place, message) not in self.reported:
                self.reported.add((place, message))
                log.log(logging.WARNING if is_broken else logging.INFO, "%s: %s", place, message)

    def on_post_build(self, config, **_):
        folder = Path(config.site_dir, FOLDER)
        if Path(config.docs_dir, FOLDER).resolve() != PAGE.resolve():
            copy_page(folder)
        # A template may draw a figure after MkDocs has copied the files.
        for image in self.images.values():
            image.copy_file(dirty=True)
        self.folder.cleanup()

    def on_serve(self, server, **_):
        """A block may name a file outside of docs/."""
        for file in filter(Path.is_file, self.named):
            server.watch(str(file))


hook = SplitbrainPlugin()
on_config = hook.on_config
on_files = hook.on_files
on_nav = hook.on_nav
on_page_markdown = hook.on_page_markdown
on_page_content = hook.on_page_content
on_post_build = hook.on_post_build
on_serve = hook.on_serve
