"""Tries a project's digest templates before a digest needs them."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from itertools import product

from aggregator.config import Config
from aggregator.digest.contents.edition import Edition
from aggregator.digest.formats import Format
from aggregator.digest.rendering.own_templates import list_template_warnings
from aggregator.digest.rendering.render import render


def check_template(config: Config, form: Format, now: datetime, watch_names: Iterable[str]) -> list[str]:
    """Render the project's template for everybody and for each watch, as a file and as a mail, and return warnings.

    Raises BadTemplate.
    """
    folder = config.templates_dir
    if folder is None:
        return []
    general = Edition(now.date(), config.timezone, now, stories=0, duplicates=0)
    editions = [replace(general, watch=name) for name in ("", *watch_names)]
    for edition, is_mail in product(editions, (False, True)):
        render(
            edition, form, is_mail=is_mail, name=config.web_name, templates_dir=folder, language=config.digest_language
        )
    return list_template_warnings(folder, [form])
