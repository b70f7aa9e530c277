"""This hook of MkDocs reports links to missing files or headings, and pages that the navigation lacks.

MkDocs 1.4 checks only links to files with a suffix. In strict mode, each warning fails the build.
"""
import html.parser
import logging
import pathlib
import urllib.parse
from typing import Any

log = logging.getLogger("mkdocs.plugins.check_links")


class Page(html.parser.HTMLParser):
    """Collects the anchors of a built page, and the addresses that it refers to."""

    def __init__(self, path: pathlib.Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.links: set[str] = set()
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.anchors.add(value)
            if value and (tag, name) in (("a", "href"), ("img", "src")):
                self.links.add(value)


def is_broken(link: str, source: pathlib.Path, site: pathlib.Path, pages: dict[pathlib.Path, Page]) -> bool:
    """Links to other sites are not checked, because the build works offline."""
    parts = urllib.parse.urlsplit(link)
    if parts.scheme or parts.netloc:
        return False
    target = (source.parent / urllib.parse.unquote(parts.path)).resolve() if parts.path else source
    if target in pages and parts.fragment:
        return urllib.parse.unquote(parts.fragment) not in pages[target].anchors
    return not target.is_file() or not target.is_relative_to(site)


def on_nav(nav: Any, files: Any, config: Any) -> None:
    listed = {page.file.src_uri for page in nav.pages}
    for file in files.documentation_pages():
        if file.src_uri not in listed:
            log.warning("%s is not in the navigation. Add it to mkdocs.yml.", file.src_uri)


def on_post_build(config: Any) -> None:
    site = pathlib.Path(config["site_dir"]).resolve()
    # Only a web server shows 404.html, whose links begin at the server's root.
    pages = {path: Page(path) for path in sorted(site.rglob("*.html")) if path.name != "404.html"}
    for path, page in pages.items():
        for link in sorted(page.links):
            if is_broken(link, path, site, pages):
                log.warning("%s has a broken link: %s", path.relative_to(site), link)
