# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configuration of Sphinx.

tools/site builds the website. README.md is its first page, and the tables of guides in docs/README.md are
the navigation.
"""

import itertools
import re
from pathlib import Path

import mmdr
from docutils import nodes
from sphinx import addnodes
from sphinx.transforms import SphinxTransform
from sphinx.util.docutils import SphinxDirective

project = "northbound.ovn"
project_copyright = "the northbound.ovn authors"
extensions = ["myst_parser", "sphinx_antsibull_ext"]
root_doc = "README"
myst_heading_anchors = 4
myst_fence_as_directive = ["mermaid"]
highlight_language = "text"  # of blocks that name none
html_theme = "sphinx_rtd_theme"
html_theme_options = {"sticky_navigation": False}  # it would scroll to its end with a link into a long page
html_search_scorer = str(Path(__file__).with_name("scorer.js"))
html_title = project
html_static_path = html_css_files = ["site.css"]
html_copy_source = False

source = Path(__file__).parent
index = (source / "docs/README.md").read_text(encoding="utf-8").replace("`", "")
navigation = {}
summaries = {}
for group, rows in re.findall(r"^\| (.+) \| \|\n\| --- \| --- \|\n((?:\|.+\n)+)", index, re.MULTILINE):
    guides = re.findall(r"^\| \[(.+)\]\((.+)\.md\) \| (.+) \|$", rows, re.MULTILINE)
    navigation[group] = [f"{title} <docs/{page}>" for title, page, summary in guides]
    summaries |= {f"docs/{page}": f"{title}, {summary}" for title, page, summary in guides}
navigation["start"].insert(0, "docs/README")
navigation["reference"] += [
    "collection/index",
    "examples/index",
    "Development <CONTRIBUTING>",
    "Release notes <CHANGELOG>",
]
# These pages appear in the navigation only below the open page.
children = {
    "docs/reference/modules-and-roles": [],
    "CONTRIBUTING": [
        "/docs/development/architecture",
        "/docs/development/internals",
        "/docs/development/change-a-role",
        "/docs/development/benchmarks",
        "/molecule/README",
        "/tests/unit/*/*/*/README",
    ],
    "molecule/README": ["/molecule/demo/mistakes"],
}
for role in sorted(path.name for path in source.glob("roles/*")):
    documented = (source / f"collection/{role}_role.rst").exists()  # others are parts of roles
    children["docs/reference/modules-and-roles" if documented else "CONTRIBUTING"].append(
        f"{role} </roles/{role}/README>"
    )


class Mermaid(SphinxDirective):
    """A picture that is drawn when the site is built, so that its readers need no script."""

    has_content = True

    def run(self):
        look = (
            "{look: classic, theme: default, layout: dagre, flowchart: {nodeSpacing: 20, padding: 8, wrappingWidth: "
            "300}}"
        )
        picture = mmdr.render("\n".join(["---", f"config: {look}", "---", *self.content])).svg()
        # phones scroll what would be smaller
        picture = re.sub(r"max-width:([\d.]+px)", r"max-width:\1;min-width:calc(\1*0.35)", picture, count=1)
        return [nodes.raw("", f'<div class="picture">{picture}</div>', format="html")]


class Keywords(SphinxTransform):
    """Let the search find a guide by what the index says about it."""

    default_priority = 500

    def apply(self):
        if summary := summaries.get(self.env.docname):
            entries = [("single", words, "", "main", None) for words in summary.split(", ")]
            self.document.insert(0, addnodes.index(entries=entries))


def toctree(pages, *options):
    return "\n".join(["", "```{toctree}", *options, ":hidden:", ":glob:", "", *pages, "```", ""])


def add_navigation(app, page, text):
    if page == root_doc:
        text[0] += "".join(toctree(pages, f":caption: {caption.capitalize()}") for caption, pages in navigation.items())
    elif page in children:
        title, rest = text[0].split("\n", 1)  # below the title, so that they are not part of the last section
        text[0] = title + toctree(children[page]) + rest


def label_cells(table):
    """Give the cells of a table their column titles. On phones, site.css shows its rows one below the other."""
    titles = [
        re.sub("<.+?>", "", title) for title in re.findall(r'<th class="head.*?">(.*?)</th>', table[0], re.DOTALL)
    ]
    if len(titles) not in (3, 4):  # narrower tables fit, and wider ones are figures to compare
        return table[0]
    columns = itertools.cycle(titles)
    return re.sub("<td", lambda cell: f'<td data-title="{next(columns)}"', table[0]).replace(
        'class="docutils', 'class="stacked docutils', 1
    )


def fit_phones(app, page, template, context, tree):
    if "body" in context:
        body = re.sub(r'<table class="docutils.*?</table>', label_cells, context["body"], flags=re.DOTALL)
        context["body"] = body.replace("<h1>northbound.ovn.", "<h1>northbound.ovn.<wbr>")


def link_quick_start(app, page, text):
    """Link how to install the collection, which Galaxy may not have yet."""
    text[0] = re.sub("To install it,? use: :code:`.+?`", "To install it, see :doc:`the quick start </README>`", text[0])


def setup(app):
    app.add_directive("mermaid", Mermaid)
    app.add_transform(Keywords)
    app.connect("source-read", add_navigation)
    app.connect("source-read", link_quick_start)
    app.connect("html-page-context", fit_phones)
