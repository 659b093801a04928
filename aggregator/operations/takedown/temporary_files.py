"""Keeps a story that is taken down from staying in the temporary files of DIGEST_DIR."""

from pathlib import Path

from aggregator.digest.files.folder import find_linked_urls
from aggregator.digest.redaction import StoryFilter
from aggregator.utils.part_files import delete_abandoned_parts, is_own_part_file

MAX_READ_CHARS = 16 << 20  # far more than a digest has


def clean_temporary_files(digest_dir: Path, is_unwanted: StoryFilter) -> list[str]:
    """Delete our abandoned temporary files. Return an error message for each other one that may have the story."""
    advice = "wait until it has been written, or delete it if nothing is writing it, and repeat the takedown"
    remaining = delete_abandoned_parts(digest_dir)
    suspects = [path for path in remaining if _may_have_story(path, is_unwanted)]
    return [f"the temporary file {str(path)!r} may have the story; {advice}" for path in suspects]


def _may_have_story(path: Path, is_unwanted: StoryFilter) -> bool:
    """Judge a file by its links. If one of ours shows none, nothing rules the story out."""
    try:
        with path.open(encoding="utf-8", errors="replace") as file:
            urls = find_linked_urls(file.read(MAX_READ_CHARS))
    except FileNotFoundError:  # it has its final name now
        return False
    except OSError:
        urls = set()
    if not urls:
        return is_own_part_file(path)
    return any(is_unwanted("", url) for url in urls)
