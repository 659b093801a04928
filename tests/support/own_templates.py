"""Writes digest templates into a project."""

from pathlib import Path

from aggregator.digest import Format
from aggregator.digest.rendering.own_templates import template_name

FOOTER = "Harbour Media Ltd"
BROKEN = "{{ misspelt }}"


def write_template(project: Path, form: Format, text: str = FOOTER, block: str = "footer") -> Path:
    """Write a template whose second line fills one block, and return its path."""
    path = project / "templates" / template_name(form)
    path.parent.mkdir(exist_ok=True)
    path.write_text(f'{{% extends "!{path.name}" %}}\n{{% block {block} %}}{text}{{% endblock %}}\n', encoding="utf-8")
    return path
