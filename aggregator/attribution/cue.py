"""Finds the words beside an outlet's name that credit it."""

import re
from dataclasses import dataclass
from typing import Literal

from aggregator.attribution.english import credits, names, non_credits, posts, speakers, words
from aggregator.attribution.passage import Passage
from aggregator.attribution.sighting import Sighting

MAX_CUE_DISTANCE = 160  # characters before and after a name in which a cue may stand
MAX_STATION_CUE_CHARS = 30  # the longest cue before the name of a station
MAX_TITLE_EXTRA_CHARS = 20  # a quotation at most this much longer than a name is a title, not speech
ON_AIR_KINDS = ("programme", "podcast", "broadcaster")
_BETWEEN_NAME_AND_VERB = re.compile(r"(?:[’']s?\b)?[\s,”\"’)]*")  # what may stand between a name and its verb
_NAME_SEPARATOR = re.compile(r"[ .!]")
_BEFORE_URL_PART = tuple("./@#_-")
_AFTER_URL_PART = tuple("/@_")

How = Literal["told", "interview", "according", "reported", "obtained", "source", "learned", "post"]


@dataclass(frozen=True, slots=True)
class Cue:
    """The words that credit an outlet, at [start, end). how: the kind of credit."""

    how: How
    start: int
    end: int


class Surroundings:
    """The text before and after a name in its sentence."""

    def __init__(self, passage: Passage, sighting: Sighting) -> None:
        self.passage = passage
        self.sighting = sighting
        self.sentence = passage.sentence(sighting.start, sighting.end)
        self.first = max(self.sentence.start, sighting.start - MAX_CUE_DISTANCE)
        self.before = passage.original[self.first : sighting.start]
        self.after = passage.original[sighting.end : min(self.sentence.end, sighting.end + MAX_CUE_DISTANCE)]

    @property
    def begins_sentence(self) -> bool:
        """Whether the name begins its sentence, where any word has a capital."""
        return not self.passage.original[self.sentence.start : self.sighting.start].strip(" \n\"“‘'(")

    @property
    def is_quoted(self) -> bool:
        """Whether the name alone is in quotation marks, like a title."""
        return self.before[-1:] in tuple("\"“‘'") and self.after[:1] in tuple("\"”’'")

    def left(self, how: How, pattern: re.Pattern[str]) -> Cue | None:
        """Return a cue if the pattern matches the text right before the outlet's name, or else None."""
        if match := pattern.search(self.before):
            return Cue(how, self.first + match.start(), self.first + len(match[0].rstrip()) + match.start())
        return None

    def right(self, how: How, pattern: re.Pattern[str]) -> Cue | None:
        """Return a cue if the pattern matches the text right after the outlet's name, or else None."""
        if match := pattern.match(self.after):
            gap = _BETWEEN_NAME_AND_VERB.match(match[0])
            start = gap.end() if gap and gap.end() < len(match[0]) else 0
            return Cue(how, self.sighting.end + start, self.sighting.end + match.end())
        return None


def find_cue(passage: Passage, sighting: Sighting) -> Cue | None:
    """Return the words that credit the outlet, or None if the story only mentions it."""
    around = Surroundings(passage, sighting)
    if sighting.is_post:
        return Cue("post", sighting.start, sighting.end)
    if _is_in_quotation(around) or _is_boilerplate(around) or non_credits.NOT_THE_OUTLET.match(around.after):
        return None
    if sighting.outlet.kind == "platform":
        return _find_post_cue(around)
    if _is_part_of_a_name(around):
        return None
    if non_credits.NOUN_AFTER.match(around.after) or non_credits.NOUN_BEFORE.search(around.before):
        need = ""
    else:
        need = sighting.need
    cue = around.right("source", credits.SOURCE_OF) or _find_speech_cue(around, need)
    if cue is None and not non_credits.JOURNALIST.match(around.after) and need != "noun":
        cue = _find_report_cue(around, need)
    if cue is None and need == "noun" and not sighting.outlet.id:
        cue = _find_unlisted_cue(around)
    return cue


def _is_part_of_a_name(around: Surroundings) -> bool:
    """Return whether the outlet's name is only the beginning of another, longer name.

    An unambiguous name of two words is not treated so if words that clearly credit it come before it.
    """
    sighting = around.sighting
    name = around.passage.original[sighting.start : sighting.end]
    is_unambiguous = not sighting.need and (_NAME_SEPARATOR.search(name) or around.after[:1] in ("'", "’"))
    continues = non_credits.NAME_GOES_ON.match(around.after) and not credits.REPORTS.match(around.after)
    return bool(continues) and not (is_unambiguous and non_credits.STRONG.search(around.before))


def _is_in_quotation(around: Surroundings) -> bool:
    """Return whether the name is inside a longer quotation, so that the story does not credit it itself."""
    sighting = around.sighting
    quotation = around.passage.quotation(sighting.start, sighting.end)
    return (
        quotation is not None
        and quotation.end - quotation.start > sighting.end - sighting.start + MAX_TITLE_EXTRA_CHARS
    )


def _find_speech_cue(around: Surroundings, need: str) -> Cue | None:
    """Return the cue which says that somebody speaks to the outlet, or "according to" it, or else None."""
    cue = around.left("according", credits.ACCORDING)
    if cue and (need == "noun" or _is_company(around)) and non_credits.BY_MEANS_OF.search(around.before):
        return None
    cue = cue or around.left("told", credits.TOLD) or around.left("interview", credits.INTERVIEW)
    kind = around.sighting.outlet.kind
    if cue is None and kind in ON_AIR_KINDS and (kind != "broadcaster" or need != "noun"):
        cue = _find_on_air_cue(around)
    is_of_network = kind == "broadcaster" and non_credits.SHOW.match(around.after)
    if cue is None and around.sighting.need != "noun" and not is_of_network and _somebody_speaks(around):
        cue = around.left("interview", credits.APPEARANCE)
    if cue is None and words.SPEAKS.search(around.after):
        cue = around.left("interview", credits.COVER)
    return cue


def _find_on_air_cue(around: Surroundings) -> Cue | None:
    """Return the cue which says that somebody speaks on a station or in a programme, or else None.

    A mere remark on what the station shows is not such a cue.
    """
    cue = around.left("interview", credits.ON_AIR)
    if cue is None or not words.SPEAKS.search(around.before + around.after):
        return None
    is_station = around.sighting.outlet.kind == "broadcaster"
    is_long = cue.end - cue.start > MAX_STATION_CUE_CHARS or not words.SPEAKS.search(around.before)
    return None if is_station and is_long else cue


def _somebody_speaks(around: Surroundings) -> bool:
    """Return whether the sentence says that somebody speaks, or the next one begins with a quotation."""
    passage, sentence = around.passage, around.sentence
    if words.SPEAKS.search(passage.original, sentence.start, sentence.end):
        return True
    following = passage.original[sentence.end : sentence.end + 2]
    return following[:1] in ("“", '"')


def _find_report_cue(around: Surroundings, need: str) -> Cue | None:
    """Return the cue which says that the outlet reports something, or None if there is none.

    At the beginning of a sentence, a name that is also an ordinary word needs an unambiguous cue.
    """
    if need == "word" and around.is_quoted:
        return None
    if need == "word" and around.begins_sentence:
        return around.right("reported", credits.REPORTS_SURELY)
    if cue := around.right("learned", credits.CAN_REVEAL):
        return cue
    if cue := around.left("reported", credits.REPORTED_BY):
        return _check_passive_cue(around, cue)
    verb = None if non_credits.OBJECT.search(around.before) else credits.REPORTS.match(around.after)
    if verb and (cue := _find_verb_cue(around, verb)):
        return cue
    if cue := around.right("reported", credits.REPORT_OF) or around.right("interview", credits.INTERVIEW_OF):
        return cue
    return around.left("reported", credits.INVERTED)


def _find_verb_cue(around: Surroundings, match: re.Match[str]) -> Cue | None:
    """Return the cue for the verb that follows the outlet's name, or None if that verb does not credit it.

    A broadcaster may also speak as a company, and an outlet's employee as a private person, so they need a verb of
    news reporting. A verb of asking gives an interview cue, because somebody else then speaks.
    """
    verb = " ".join(match["verb"].split())
    if (_is_company(around) or match["employee"]) and verb.lower() not in credits.NEWS_VERBS:
        return None
    if verb in credits.QUESTIONS:
        return around.right("interview", credits.REPORTS)
    return around.right("obtained" if credits.OBTAINED.match(verb) else "reported", credits.REPORTS)


def _is_company(around: Surroundings) -> bool:
    return around.sighting.outlet.kind == "broadcaster" and "news" not in around.sighting.outlet.name.lower()


def _check_passive_cue(around: Surroundings, cue: Cue) -> Cue | None:
    """Check a passive cue such as "reported by" or "obtained by", and return the cue to use, or None to reject it.

    Something that was only "seen" or "shared" counts only if it is a document.
    """
    verb = around.passage.original[cue.start : cue.end]
    if not credits.OBTAINED.search(verb):
        return None if _is_company(around) and credits.ANNOUNCED.match(verb) else cue
    is_broadcast = around.sighting.outlet.kind == "broadcaster" and not credits.OBTAINED_SURELY.search(verb)
    if is_broadcast or (credits.SEEN.match(verb) and not speakers.DOCUMENT.search(around.before)):
        return None
    return Cue("obtained", cue.start, cue.end)


def _find_unlisted_cue(around: Surroundings) -> Cue | None:
    return (
        around.right("learned", credits.CAN_REVEAL)
        or around.right("reported", credits.REPORTS_SURELY)
        or around.left("reported", credits.REPORTED_BY)
    )


def _is_boilerplate(around: Surroundings) -> bool:
    """Return whether the name is part of a URL or handle, a request to readers, or a picture credit."""
    text, sighting = around.passage.original, around.sighting
    before, after = text[max(0, sighting.start - 1) : sighting.start], text[sighting.end : sighting.end + 1]
    if before in _BEFORE_URL_PART or after in _AFTER_URL_PART:
        return True
    sentence = text[around.sentence.start : sighting.start]
    return bool(non_credits.ADDRESSES_READERS.match(sentence) or non_credits.CREDIT_LINE.match(sentence))


def _find_post_cue(around: Surroundings) -> Cue | None:
    """Return the cue which says that somebody posted on this social media platform, or None if there is none."""
    if around.sighting.need and not posts.PLAINLY_ON.search(around.before):
        return None
    if cue := around.right("post", posts.USER_WRITES):
        return cue
    if posts.NOT_A_POST.search(around.before):
        return None
    if cue := around.left("post", posts.POSTED) or around.left("post", posts.POSTED_VIA):
        return cue
    if posts.POST_BY.search(around.after) and (cue := around.left("post", posts.OPENS_POST)):
        return cue
    if posts.POST_BY.search(around.before) or posts.POST_BY.search(around.after):
        return around.right("post", posts.POST)
    return None


def find_headline_cue(passage: Passage, sighting: Sighting) -> Cue | None:
    """Return a cue if the outlet's name opens a headline before a colon or ends it in brackets, or else None."""
    before, after = passage.original[: sighting.start], passage.original[sighting.end :]
    if not sighting.outlet.id or sighting.need == "noun":  # "Insider: She Is Happy" means somebody
        return None
    if not before.strip("\"“‘' ") and after.startswith(":"):
        return Cue("reported", sighting.end, sighting.end + 1)
    if before.endswith("(") and after.strip() == ")":
        return Cue("reported", sighting.start - 1, sighting.end + 1)
    return None


def are_listed_together(passage: Passage, first: Sighting, second: Sighting) -> bool:
    """Return whether two names are listed together, as in "PEOPLE and the Daily Mail"."""
    gap = passage.original[first.end : second.start]
    return bool(names.TOGETHER.fullmatch(gap))
