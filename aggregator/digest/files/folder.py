"""The rendered files of digests in DIGEST_DIR."""

import logging
import re
from dataclasses import replace
from functools import partial
from pathlib import Path

from aggregator.config import Config
from aggregator.digest.contents.edition import Edition
from aggregator.digest.files.edited_copies import save_edited_copy
from aggregator.digest.files.sources import FileSource, load_source, save_source, source_path, text_checksum
from aggregator.digest.formats import Format
from aggregator.digest.rendering.own_templates import BadTemplate
from aggregator.digest.rendering.render import file_name, render
from aggregator.errors import BadInput
from aggregator.utils.files import charset, open_replacement, report_write_errors, save

log = logging.getLogger(__name__)
# The HTML inside an Atom feed is escaped, so a URL may also end at an entity.
_URL = re.compile(r"""https?://(?:(?!&quot;|&#34;|&gt;|&lt;)[^\s"<>])+""")
_ATOM_NAMESPACE = "http://www.w3.org/2005/Atom"
_JSON_ESCAPE = re.compile(r"\\u([0-9a-c][0-9a-f]{3})")


def render_file(edition: Edition, form: Format, config: Config, *, fall_back: bool = False, language: str = "") -> str:
    """Return the text of a digest's file, with the project's settings and templates. Raises BadTemplate.

    fall_back: use the shipped template if the project's fails, because the caller can't wait for a repair.
    language: use this one instead of DIGEST_LANGUAGE.
    """
    language = language or config.digest_language
    run = partial(
        render,
        edition,
        form,
        images=config.digest_images,
        web=config.web_address,
        name=config.web_name,
        language=language,
    )
    try:
        return run(templates_dir=config.templates_dir)
    except BadTemplate as error:
        if not fall_back:
            raise
        log.warning("%s is written without your template: %s", file_name(edition, form), error)
        return run()


def write_file(path: Path, edition: Edition, source: FileSource, config: Config) -> None:
    """Render an edition into a file, and record its source if the file is in DIGEST_DIR. Raises BadInput.

    edition: that of the source, with the editors' corrections.
    """
    text = render_file(edition, source.form, config)
    record = source_path(config.digest_dir, path)
    if record:
        _keep_edits(config.digest_dir, path, record)
    save(path, [text])
    if record:
        save_source(record, replace(source, checksum=text_checksum(text), language=config.digest_language))


def _keep_edits(digest_dir: Path, path: Path, record: Path) -> None:
    """Copy a file if somebody has changed it since we wrote it. Raises BadInput."""
    try:
        source, text = load_source(record), read_file(path)
    except BadInput:  # it is not known what we wrote
        return
    if text and source.is_edited_in(text):
        copy = save_edited_copy(digest_dir, path, source)
        log.warning("%s was edited; that version is kept as %s", path, copy.name)


def overwrite_file(path: Path, text: str) -> None:
    """Replace a file atomically, and keep its permissions. Raises BadInput.

    An editor may have worked on a rendered digest, so only a takedown or a correction may do this to it.
    """
    target = path.resolve()
    with report_write_errors(path), open_replacement(target, mode=0o600) as file:
        file.write(text.encode("utf-8", "replace"))
        Path(file.name).chmod(target.stat().st_mode & 0o777)


def read_file(path: Path) -> str:
    """Return the text of a file with its line ends, or an empty string if it is missing. Raises BadInput."""
    try:
        return path.read_bytes().decode(charset(path), errors="replace")
    except FileNotFoundError:
        return ""
    except OSError as error:
        raise BadInput(f"{str(path)!r} cannot be read ({error.strerror}); check its permissions") from error


def find_linked_urls(text: str) -> set[str]:
    """Return the URLs that a rendered digest links to, in any format."""
    text = _JSON_ESCAPE.sub(lambda escape: chr(int(escape[1], 16)), text)
    return {*_possible_urls(printed) for printed in _URL.findall(text)} - {_ATOM_NAMESPACE}


def _possible_urls(printed: str) -> set[str]:
    """Return the URLs that a link in one of the formats may stand for."""
    url = printed.replace("&amp;", "&").replace("&amp;", "&").replace("&#39;", "'")  # Atom escapes HTML once more
    in_markdown = url.partition(")")[0]
    with_brackets = in_markdown.replace("%28", "(").replace("%29", ")")
    return {url, in_markdown, with_brackets}
