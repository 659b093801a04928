"""Rendering a digest with a project's own templates."""

import random
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from aggregator.digest import Edition, Format, render
from aggregator.digest.redaction import redact_edition
from aggregator.digest.rendering.own_templates import BLOCKS, BadTemplate, list_template_warnings
from aggregator.digest.sending.messages import digest_message
from aggregator.utils.printable import sanitize
from tests.support.editions import EDITION, EMPTY_EDITION, ENTRY, EVENT, xpath
from tests.support.own_templates import FOOTER, write_template

EXTENDS = b'{% extends "!digest.md.jinja" %}\n'


def render_in(project: Path, form: Format, edition: Edition = EDITION) -> str:
    return render(edition, form, templates_dir=project / "templates")


@pytest.mark.parametrize(
    ("form", "block"), [(form, block) for form in BLOCKS for block in BLOCKS[form] if block != "subject"]
)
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


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("a: {% if true %}1{% endif %}\nb", "a: 1\nb"),
        ("{{ 1 }}{# note #}\nb", "1\nb"),
        ("{% raw %}{{ a %}{% endraw %}\nb", "{{ a %}\nb"),
        ("a\n  {% if true %}{# note #} {% endif %}\nb", "a\n b"),
        ("a\n  {% if true %}\nb\n  {% endif %}\n{# note #}\nc", "a\nb\nc"),
        ("a{% if true -%}\nb{% endif +%}\nc", "ab\nc"),
        ("a{% if\ntrue %}\nb{% endif %}", "a\nb"),
        ("a:\n{%- for n in [1, 2] %}\n- {{ n }}\n{%- endfor %}\nb", "a:\n- 1\n- 2\nb"),
    ],
)
def test_only_a_line_with_text_keeps_its_end(tmp_path: Path, lines: str, expected: str, newline: str) -> None:
    path = write_template(tmp_path, "markdown", lines, "header")
    path.write_text(path.read_text("utf-8"), encoding="utf-8", newline=newline)
    assert render_in(tmp_path, "markdown").startswith(f"{expected}\n\n")


def test_any_lines_of_text_and_tags_keep_those_with_text(tmp_path: Path, rng: random.Random) -> None:
    pieces = {"a": "a", "{{ '%}' }}": "%}", "{% if true %}{% endif %}": "", "{# a\nb #}": "", "{% set x =\n1 %}": ""}
    for _ in range(20):
        lines = [rng.choices(list(pieces), k=rng.randint(1, 3)) for _ in range(5)]
        write_template(tmp_path, "markdown", "\n".join(["start", *map("".join, lines), "end"]), "header")
        printed_lines = filter(None, ("".join(pieces[piece] for piece in line) for line in lines))
        assert render_in(tmp_path, "markdown").startswith("\n".join(["start", *printed_lines, "end"]))


@pytest.mark.parametrize(
    ("source", "warnings"),
    [
        ("{% if edition.watch %}\n{% block footer %}a{% endblock %}\n{% endif %}", ["2: the condition"]),
        (
            "{% block header %}\n{% if a %}{% block footer %}{% endblock %}{% endif %}{% endblock %}",
            ["3: the condition"],
        ),
        ("{% for a in [] %}{% block footer %}{% endblock %}{% endfor %}", ["2: the tag"]),
        ("{% block footer %}{% endblock %}\n\n  Ltd", ["4: text outside"]),
        ("{% if is_mail %}\n{{ name }}{% endif %}", ["3: text outside"]),
        ("{% block subject %}{% endblock %}", ["2: the block 'subject'"]),
        ("{# a #}\n\n{% set a %}a{% endset %}{% macro b() %}b{% endmacro %}{% import 'c' as c %}", []),
        ("{% if is_mail %}\n{% set a = 1 %}\n{% endif %}", []),
        ("{% block footer %}{% if a %}{% block own %}a{% endblock %}{% endif %}{% endblock %}", []),
        ("{% block", []),
    ],
)
def test_a_warning_names_the_line_of_each_ignored_part(tmp_path: Path, source: str, warnings: list[str]) -> None:
    path = write_template(tmp_path, "markdown")
    path.write_bytes(EXTENDS + source.encode())
    for actual, expected in zip(list_template_warnings(path.parent), warnings, strict=True):
        assert actual.startswith(f"templates/digest.md.jinja, line {expected}")


@pytest.mark.parametrize(
    ("block", "text", "subject"),
    [
        ("subject", "\n<b>Tea</b> &amp; {{ more }}:\n{{ headline }}\n", f"Tea & Toast: {ENTRY.title}"),
        ("subject", "Tea: {{ super() }}", f"Tea: {ENTRY.title}"),
        ("subject", "{% if edition.watch %}Tea{% endif %}", ENTRY.title),
        ("subject", "Tea <3 & more > all", "Tea <3 & more > all"),
        ("title", "Tea", ENTRY.title),
    ],
)
def test_the_block_subject_gives_one_line_of_plain_text(tmp_path: Path, block: str, text: str, subject: str) -> None:
    path = write_template(tmp_path, "html", text, block)
    path.write_text(path.read_text("utf-8") + "{% set more = 'Toast' %}", encoding="utf-8")
    message = digest_message(EDITION, templates_dir=path.parent)
    assert message.subject == subject
    assert "Tea" not in xpath(message.html, "string(//body)")


def test_the_people_are_those_of_events_whose_lead_was_not_taken_down(tmp_path: Path) -> None:
    write_template(tmp_path, "markdown", "{{ people | tojson }}", "header")
    names = {"a": ("Ada O'Lind", "Bo Reed"), "b": ("Cy Marsh",), "c": ("Bo Reed", "Di Quay")}
    events = tuple(replace(EVENT, lead=replace(ENTRY, id=id), people=people) for id, people in names.items())
    edition = redact_edition(replace(EDITION, events=events), lambda id, url: id == "b")
    header, _, _ = render_in(tmp_path, "markdown", edition).partition("\n")
    assert yaml.safe_load(header) == ["Ada O'Lind", "Bo Reed", "Di Quay"]
