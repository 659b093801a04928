"""Rendering a digest with a project's own templates."""

import random
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from aggregator.digest import Edition, Format, render
from aggregator.digest.own_templates import BLOCKS, BadTemplate
from aggregator.text.printable import sanitize
from tests.support.editions import EDITION, EMPTY_EDITION, ENTRY, EVENT, xpath
from tests.support.own_templates import FOOTER, write_template

EXTENDS = b'{% extends "!digest.md.jinja" %}\n'


def render_in(project: Path, form: Format, edition: Edition = EDITION) -> str:
    return render(edition, form, templates_dir=project / "templates")


@pytest.mark.parametrize(("form", "block"), [(form, block) for form in BLOCKS for block in BLOCKS[form]])
def test_each_block_can_be_filled_and_holds_no_news(tmp_path: Path, form: Format, block: str) -> None:
    write_template(tmp_path, form, block=block)
    text = render_in(tmp_path, form)
    assert FOOTER in text
    assert "https://news.example/a_" in text


def test_a_new_edited_or_deleted_template_needs_no_restart(tmp_path: Path) -> None:
    standard = render_in(tmp_path, "text")
    for footer in ("one", "two"):
        path = write_template(tmp_path, "text", footer)
        assert render_in(tmp_path, "text") == f"{standard}\n{footer}\n"
    path.unlink()
    assert render_in(tmp_path, "text") == standard


def test_other_files_in_the_folder_replace_none_of_ours(tmp_path: Path) -> None:
    path = write_template(tmp_path, "html")
    for name in ("style.css", "desktop.css", "quote.html.jinja", "digest.atom.jinja"):
        path.with_name(name).write_text("unrelated", encoding="utf-8")
    assert "unrelated" not in render_in(tmp_path, "html") + render_in(tmp_path, "atom")


def test_a_headline_stays_text_in_an_included_file(tmp_path: Path) -> None:
    path = write_template(tmp_path, "html", '{% include "legal.html" %}')
    path.with_name("legal.html").write_text("{{ headline }}", encoding="utf-8")
    assert xpath(render_in(tmp_path, "html"), "//footer/text()") == [ENTRY.title]


def test_yaml_reads_any_headline(tmp_path: Path, rng: random.Random) -> None:
    write_template(tmp_path, "markdown", "title: {{ headline | tojson }}\ndate: {{ edition.day | tojson }}", "header")
    for _ in range(30):
        title = "A" + "".join(rng.choices("a :#\"'\\<&{[-\n\x85\u2028\uffff\U0001f494", k=12))
        edition = replace(EDITION, events=(replace(EVENT, lead=replace(ENTRY, title=title)),))
        header, _, _ = render_in(tmp_path, "markdown", edition).partition("\n\n")
        assert yaml.safe_load(header) == {"title": sanitize(title).replace("\uffff", ""), "date": "2026-11-20"}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_template_may_be_saved_on_windows_with_a_blank_first_line(tmp_path: Path, encoding: str) -> None:
    path = write_template(tmp_path, "markdown", "---\n©", "header")
    path.write_text("\n" + path.read_text("utf-8"), encoding=encoding, newline="\r\n")
    assert render_in(tmp_path, "markdown").startswith("---\n©\n")


@pytest.mark.parametrize(
    ("source", "error"),
    [
        (b"", "line 1: it does not extend"),
        (b"{% for event in edition.events %}{{ event.lead.url }}{% endfor %}", "line 1: it does not extend"),
        (b'\n{% extends "digest.md.jinja" %}', "line 2: it does not extend"),
        (b'{% extends "!digest.txt.jinja" %}', "line 1: it does not extend"),
        (EXTENDS + b"{% block footer %}", "line 2: Unexpected end"),
        (EXTENDS + b"{% block footer %}\n{{ titel | tojson }}{% endblock %}", "line 3: 'titel' is undefined"),
        (EXTENDS + b"{% block footer %}{% include 'a' %}{% endblock %}", "line 2: there is no file 'a'"),
        (EXTENDS + b"\xa9", "line 2: the text is not UTF-8"),
    ],
)
def test_an_error_names_the_file_and_the_line(tmp_path: Path, source: bytes, error: str) -> None:
    write_template(tmp_path, "markdown").write_bytes(source)
    with pytest.raises(BadTemplate, match=f"^templates/digest.md.jinja, {error}"):
        render_in(tmp_path, "markdown")


def test_a_template_whose_open_comment_hides_the_news_is_broken(tmp_path: Path) -> None:
    source = '{% extends "!digest.html.jinja" %}{% block header %}<!-- logo ->{% endblock %}'
    write_template(tmp_path, "html").write_text(source)
    with pytest.raises(BadTemplate, match="hides the news"):
        render_in(tmp_path, "html")


def test_a_dead_link_is_a_broken_template(tmp_path: Path) -> None:
    write_template(tmp_path, "html").with_name("digest.txt.jinja").symlink_to("gone")
    with pytest.raises(BadTemplate, match="cannot be read"):
        render_in(tmp_path, "text")


@pytest.mark.parametrize("form", ["markdown", "atom"])
def test_only_a_changed_web_name_renames_the_digest(form: Format) -> None:
    standard = render(EDITION, form, name="Celebrity news")
    assert "Celebrity digest, Friday" in standard
    assert render(EDITION, form, name="Harbour") == standard.replace("Celebrity digest", "Harbour")


def test_the_title_of_a_watch_stays_text_in_markdown() -> None:
    edition = replace(EMPTY_EDITION, watch="quay", watch_title="<b>")
    assert "<b>" not in render(edition, "markdown")
