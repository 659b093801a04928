"""Keeps the teaser on a consent wall from replacing a stored text.

A wall can't always be told from a brief beside a cookie banner, except by the text that its page had before.
"""

from aggregator.drops import Consent
from aggregator.model import HEADLINE, Page, Story
from aggregator.pipeline.identity import has_fetch


def reject_consent_teaser(page: Page, brief: Story, stored: Story | None) -> None:
    """Raise Consent if a brief is shorter than the stored text, and its page asks for consent."""
    if stored is None or stored.kind == HEADLINE or has_fetch(stored, brief):
        return
    if len(brief.body) < len(stored.body) and _asks_for_consent(page):
        raise Consent(f"{page.url}: the page asks for consent and has less text than before; the stored text stays")


def _asks_for_consent(page: Page) -> bool:
    # Extraction imports heavy libraries, which the process that stores the stories rarely needs.
    from aggregator.reading.kind.features import visible_text
    from aggregator.reading.kind.stubs import has_consent_notice
    from aggregator.reading.page import Reading

    return has_consent_notice(visible_text(Reading.open(page).body))
