"""A story as a member of its event."""

from dataclasses import KW_ONLY, dataclass, field
from datetime import datetime
from typing import Self

from aggregator.happenings.detect import with_english_topics
from aggregator.happenings.news import news_happenings, own_happenings
from aggregator.model import Attribution, Citation, Evidence, Mention, Profile, Story, TaggedPerson, UnlinkedName
from aggregator.search.headlines.news import MAJOR_HAPPENINGS, is_major_news
from aggregator.search.headlines.wording import MAX_CHARS
from aggregator.search.sourcing.citations import cite


@dataclass(frozen=True, slots=True)
class Member:
    """The parts of a story that the summary of its cluster needs.

    outlet: the name of its site. at: when it was published, or first seen if that is unknown. is_copy: it is a
    duplicate. citation: its evidence; None if it has none, or was taken down or retracted.
    is_withdrawn: it was taken down or retracted. is_promotion: it is not news.
    has_own_major: its headline reports or follows up its subject's death, arrest, wedding or the like.
    is_follow_up: it has such a happening only as the background of something else. is_major_news: it reports one.
    happenings: those that may choose a headline. all_happenings: also those that `with_english_topics` leaves out.
    url, publisher, names: those of the story. opening, body_chars: the start and the length of its text.
    story: all of it, for the rules that few events need.
    """

    id: str
    title: str
    outlet: str
    at: datetime
    profile: Profile
    people: tuple[TaggedPerson, ...] = ()
    language: str | None = None
    credits: tuple[Attribution, ...] = ()
    is_copy: bool = False
    citation: Citation | None = None
    _: KW_ONLY
    happenings: tuple[str, ...] = ()
    thread: str | None = None
    is_withdrawn: bool = False
    is_promotion: bool = False
    mentions: tuple[Mention, ...] = ()
    has_own_major: bool = False
    is_follow_up: bool = False
    url: str = ""
    publisher: str = ""
    opening: str = ""
    body_chars: int = 0
    is_major_news: bool = False
    names: tuple[UnlinkedName, ...] = ()
    all_happenings: tuple[str, ...] = ()
    story: Story | None = field(default=None, compare=False, repr=False)

    @property
    def evidence(self) -> Evidence | None:
        """The evidence of its citation."""
        return self.citation.evidence if self.citation else None

    @property
    def evidence_start(self) -> int:
        """The offset of that evidence in the story's body, as in `Story`."""
        return self.citation.evidence_start if self.citation else 0

    @classmethod
    def from_story(cls, story: Story) -> Self:
        """Build an event member from a stored story."""
        all_happenings = story.happenings
        story = with_english_topics(story)
        major = MAJOR_HAPPENINGS.intersection(story.happenings)
        return cls(
            id=story.id,
            title=story.title,
            outlet=story.site,
            at=story.time,
            profile=story.profile or Profile({}, (), (), ()),
            people=story.people,
            names=story.names,
            language=story.language,
            credits=story.attributions,
            is_copy=story.duplicate_of is not None,
            citation=cite(story) if not story.is_withdrawn else None,
            happenings=story.happenings,
            all_happenings=all_happenings,
            thread=story.thread,
            is_withdrawn=story.is_withdrawn,
            is_promotion=story.promotion is not None,
            mentions=story.mentions,
            has_own_major=bool(major and major.intersection(own_happenings(story, story.subject_ids))),
            is_follow_up=bool(major) and major.isdisjoint(news_happenings(story)) and not is_major_news(story),
            url=story.url,
            publisher=story.publisher or "",
            opening=story.body[:MAX_CHARS],
            body_chars=len(story.body),
            is_major_news=is_major_news(story),
            story=story,
        )
