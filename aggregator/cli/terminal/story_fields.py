"""The parts of a story that `read`, `story` and `clusters` display in the same way."""

from urllib.parse import urlsplit

from rich.console import Console
from rich.text import Text

from aggregator.cli.terminal.formatting import format_shown_label
from aggregator.model import Evidence, Story
from aggregator.utils.printable import sanitize


def format_authors(story: Story) -> str:
    """Return the story's authors as one string, each with the URL of their profile page if there is one."""
    urls = story.author_urls
    return ", ".join(f"{name} ({urls[name]})" if urls.get(name) else name for name in story.authors)


def format_label(story: Story) -> str:
    """Format the story's label with its quoted sentence and outlet, or return "" if readers are shown none."""
    outlet = story.publisher or story.site or urlsplit(story.url).hostname or "this page"
    return format_shown_label(story, outlet, story.title)


def format_media(story: Story) -> str:
    """Return the story's images and videos as one string, with their captions and credits."""
    descriptions = []
    for media in story.media:
        credit = f"({media.credit})" if media.credit else ""
        descriptions.append(" ".join(filter(None, (media.kind, media.url, media.caption, credit))))
    return "; ".join(descriptions)


def label_fields(evidence: Evidence | None) -> dict[str, str | None]:
    """Return the JSON fields `label`, `sentence` and `speaker` for the evidence, as in exports."""
    if evidence is None:
        return {"label": None, "sentence": None, "speaker": None}
    return {"label": evidence.label, "sentence": evidence.sentence, "speaker": evidence.speaker or None}


def print_paragraphs(console: Console, text: str) -> None:
    """Print each paragraph after a blank line."""
    for paragraph in text.split("\n\n"):
        console.print()
        console.print(Text(sanitize(paragraph)))


def print_extra_text(console: Console, story: Story) -> None:
    """Print the embedded posts and gallery captions, if there are any."""
    if story.extra_text:
        console.print()
        console.print(Text("embedded posts and captions", "bold"))
        print_paragraphs(console, story.extra_text)
