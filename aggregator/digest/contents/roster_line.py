"""What a digest has of one chosen person, as data. The field names are those of the JSON format."""

from dataclasses import dataclass
from enum import IntEnum

from aggregator.digest.chosen import NAME_ONLY, ChosenPerson
from aggregator.digest.contents.items import Clip, DigestEntry, ItemUpdate

MAX_MENTIONS = 3  # that are printed for somebody without news of their own


class Gravity(IntEnum):
    """How grave the news of a headline is. MAJOR is a wedding, a lawsuit or the like."""

    MINOR = 0
    MAJOR = 1
    ARREST = 2
    DEATH = 3


@dataclass(frozen=True, slots=True)
class MajorNews:
    """The id of a story with major news, and how grave that is."""

    story: str
    gravity: Gravity


@dataclass(frozen=True, slots=True)
class RosterLine:
    """What a digest has of one of the people whom it was asked for.

    has_stories: its query matches a story of theirs, whether or not it shows one.
    entries: a story for each of its events that names them, their own news first. The role is "about" for their own
    news, NAME_ONLY if it may be a namesake's, and otherwise "mention". The excerpt has the words that name them, unless
    the digest's headline does.
    since_midnight: the same for the headlines since midnight. updates: what has overtaken the entries.
    clips: all their own stories, in the order of printing. It is None in a top list, and in a digest that 0.18 stored.
    overnight: the same since midnight. mentions: all other stories that name them, the best first.
    max_lines: how many of the clips are printed as a line. The others are counted.
    untagged: the headlines that have their name but not their tag, so that somebody else may be meant.
    known_ids: their stories that the reader at hand has had in an earlier digest. The JSON format leaves this out.
    major_news: those of their stories that have major news. The JSON format leaves this out too.
    """

    person: ChosenPerson
    has_stories: bool
    entries: tuple[DigestEntry, ...] = ()
    since_midnight: tuple[DigestEntry, ...] = ()
    updates: tuple[ItemUpdate, ...] = ()
    clips: tuple[Clip, ...] | None = None
    overnight: tuple[Clip, ...] = ()
    mentions: tuple[Clip, ...] = ()
    max_lines: int = 0
    known_ids: tuple[str, ...] = ()
    major_news: tuple[MajorNews, ...] = ()
    untagged: tuple[Clip, ...] = ()

    def rate(self, story_id: str) -> Gravity:
        """Return how grave the news of one of their stories is."""
        return max((news.gravity for news in self.major_news if news.story == story_id), default=Gravity.MINOR)

    @property
    def all_clips(self) -> tuple[Clip, ...]:
        return (*(self.clips or ()), *self.overnight, *self.mentions, *self.untagged)

    @property
    def standing_clips(self) -> list[Clip]:
        """Return their own stories of the digest's days that have not been taken down."""
        return [clip for clip in self.clips or () if clip.url]

    @property
    def own_clips(self) -> list[Clip]:
        """Return `standing_clips`, and then the same since midnight."""
        return [*self.standing_clips, *(clip for clip in self.overnight if clip.url)]

    @property
    def sure_mentions(self) -> list[Clip]:
        """Return the mentions that have their tag, and have not been taken down."""
        return [clip for clip in self.mentions if clip.url and clip.role != NAME_ONLY]

    @property
    def unsure_mentions(self) -> list[Clip]:
        """Return the stories that print their name without their tag, except `untagged`. They stand under no name."""
        untagged_ids = {clip.id for clip in self.untagged}
        return [clip for clip in self.mentions if clip.url and clip.role == NAME_ONLY and clip.id not in untagged_ids]

    @property
    def standing_untagged(self) -> list[Clip]:
        """Return those of `untagged` that have not been taken down."""
        return [clip for clip in self.untagged if clip.url]

    @property
    def shown_mentions(self) -> list[Clip]:
        """Return the mentions that are printed: the essential ones, and the best if they have no story of their own."""
        mentions = self.sure_mentions
        count = 0 if self.standing_clips else min(MAX_MENTIONS, self.max_lines)
        essential = [clip for clip in mentions if clip.is_essential]
        others = [clip for clip in mentions if not clip.is_essential]
        return essential + others[: max(0, count - len(essential))]

    @property
    def standing_entries(self) -> list[DigestEntry]:
        """Return the entries whose stories have not been taken down."""
        return [entry for entry in self.entries if entry.url]

    @property
    def best_entry(self) -> DigestEntry | None:
        """Return the first entry with their own news, or else their best mention."""
        return min(self.standing_entries, key=lambda entry: entry.role != "about", default=None)

    @property
    def quoted_entries(self) -> list[DigestEntry]:
        """Return the entries whose excerpts are printed even if their event is somebody else's news too."""
        best = self.best_entry
        return [entry for entry in self.standing_entries if entry == best or (entry.excerpt and entry.role == "about")]

    @property
    def has_item(self) -> bool:
        entries = self.entries if self.clips is None else self.all_clips
        return any(entry.url for entry in (*entries, *self.since_midnight))
