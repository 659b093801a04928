"""English words and patterns that show whether a name refers to a person, and to which one."""

# All words are folded (lower case, no accents). The lists are in data/words/en.txt. This module implements
# `spelling.language.Rules`, and other languages fall back on it.

from aggregator.people.english.patterns import AFFILIATION as AFFILIATION
from aggregator.people.english.patterns import APPOSITION as APPOSITION
from aggregator.people.english.patterns import AUTHOR as AUTHOR
from aggregator.people.english.patterns import BEFORE_LISTED_WORK as BEFORE_LISTED_WORK
from aggregator.people.english.patterns import BEFORE_ONE_WORD_WORK as BEFORE_ONE_WORD_WORK
from aggregator.people.english.patterns import BEFORE_WORK as BEFORE_WORK
from aggregator.people.english.patterns import BIOGRAPHY as BIOGRAPHY
from aggregator.people.english.patterns import CAPTION as CAPTION
from aggregator.people.english.patterns import PARTY as PARTY
from aggregator.people.english.patterns import PHOTO_CREDIT as PHOTO_CREDIT
from aggregator.people.english.patterns import TEASER as TEASER
from aggregator.people.word_lists import WordLists

_LISTS = WordLists("en")

LANGUAGE = "en"

GENITIVE = ""
"""The letter that the genitive adds to a name without an apostrophe. English has none."""

NOUNS_HAVE_CAPITALS = False

FAMILY_ARTICLE = "the"
"""The article before a family name: "the Beckhams"."""

TOPICS = _LISTS.topics()
"""The words of each topic. One of them near an ambiguous alias decides its meaning."""

OCCUPATION_TOPICS = _LISTS.mapping("OCCUPATION_TOPICS")
"""The topics that go with each occupation."""

FIELDS_OF_OCCUPATIONS = _LISTS.mapping("FIELDS_OF_OCCUPATIONS")
"""The broad fields, such as "sport", in which people with each occupation of the gazetteer work."""

STATED_OCCUPATIONS = _LISTS.mapping("STATED_OCCUPATIONS")
"""The field of each occupation that a story may put before a name."""

NICKNAMES = _LISTS.mapping("NICKNAMES")
"""The short forms of each first name."""

OFFICES = _LISTS.words("OFFICES")
"""Offices and professions by which a story may introduce any politician."""

AND = _LISTS.words("AND")
"""Words that join the last two names of a list."""

ARTICLES = _LISTS.words("ARTICLES")
"""Indefinite articles. Before a name they make it an ordinary noun."""

DEFINITE_ARTICLES = _LISTS.words("DEFINITE_ARTICLES")
"""Definite articles that may precede a surname ("la Loren"). English has none."""

HONORIFICS = _LISTS.words("HONORIFICS")
"""Words that precede a name without being part of it."""

TITLES = _LISTS.words("TITLES")
"""First words of a canonical name that are not a first name."""

GENERATIONS = _LISTS.words("GENERATIONS")
"""Generational suffixes and regnal numbers."""

PARTICLES = _LISTS.words("PARTICLES")
"""Particles of surnames."""

FUNCTION_WORDS = _LISTS.words("FUNCTION_WORDS")
"""Words that are never part of a name, even when capitalised."""

ADJECTIVE_ENDINGS = _LISTS.words("ADJECTIVE_ENDINGS")
"""After a hyphen, these make an adjective of a name, as regular participles do: "Al Fenn-Led"."""

COMMON_WORDS = _LISTS.words("COMMON_WORDS")
"""Ordinary words that are also names. At the start of a sentence their capital proves nothing."""

WEEKDAYS = _LISTS.words("WEEKDAYS")
"""Capitalised words that may follow a name directly: "Marble Tuesday said"."""

KINSHIP = _LISTS.words("KINSHIP")
"""Words for relatives and partners."""

POSSESSIVES = _LISTS.words("POSSESSIVES")
"""Words by which a headline refers back to a name: "Inside Her Mansion"."""

SPEECH_OPENINGS = _LISTS.words("SPEECH_OPENINGS")
"""First words of a quotation that is more likely to be what somebody said than the title of a work."""

PERSON_VERBS = _LISTS.words("PERSON_VERBS")
"""Verbs that show that the name before them is a person's."""

NAMING_WORDS = _LISTS.words("NAMING_WORDS")
"""Words before a name that was given to someone else, or to a whole family."""

PORTRAYED = _LISTS.words("PORTRAYED")
"""Words before the first name of a fictional character."""

BAND_ROLES = _LISTS.words("BAND_ROLES")
"""Words after a band's name that introduce a member: "Tarns singer Al Fenn"."""

FIRST_NAMES = _LISTS.words("FIRST_NAMES")
"""Common first names. Alone they identify no one."""

SURNAMES = _LISTS.words("SURNAMES")
"""Common surnames. With a common first name they are shared by many people."""

OTHER_OCCUPATIONS = _LISTS.words("OTHER_OCCUPATIONS")
"""Occupations, animals and things that mark a namesake: "Jane Oddlestone, a dentist"."""

ENTERTAINERS = _LISTS.words("ENTERTAINERS")
"""Occupations in the gazetteer whose people do not hold public office."""

OTHER_TITLES = _LISTS.words("OTHER_TITLES")
"""Offices that mark a namesake when they precede an entertainer's name."""

PARLIAMENT_TITLES = _LISTS.words("PARLIAMENT_TITLES")
"""Titles of members of a parliament, which stand before or after the name. Unlike the other lists, it has capitals."""

CRIME_PHRASES = _LISTS.words("CRIME_PHRASES")
"""Words that say that their subject is suspected or guilty of a crime."""

ARREST_VERBS = _LISTS.words("ARREST_VERBS")
"""Verbs whose object is suspected or guilty of a crime."""

AUXILIARY_VERBS = _LISTS.words("AUXILIARY_VERBS")
"""Verbs that may stand between a person and what happened to them: "has been"."""

APPOSITION_STOP_WORDS = _LISTS.words("APPOSITION_STOP_WORDS")
"""Words that end an apposition before it names an occupation."""

PLACES = _LISTS.words("PLACES")
"""Places that are also names of people."""

PLACE_SUFFIXES = _LISTS.words("PLACE_SUFFIXES")
"""Words after a name that make it a place or an institution."""

INSTITUTIONS = _LISTS.words("INSTITUTIONS")
"""The place suffixes that are unambiguous even in a Title Case headline."""

PLACE_PREFIXES = _LISTS.words("PLACE_PREFIXES")
"""Words before a name that make it a place or a prize ("Premio Al Fenn"). English has none."""

GOODS = _LISTS.words("GOODS")
"""Products. A designer's name before one of them is the brand."""

FIRM_SUFFIXES = _LISTS.words("FIRM_SUFFIXES")
"""Words that make a name a firm when joined to it by "&"."""

COMPANIES = _LISTS.words("COMPANIES")
"""Capitalised words after a name that make it a company."""

WEARING = _LISTS.words("WEARING")
"""Words before a designer's name that make it the brand."""

WORKS = _LISTS.words("WORKS")
"""Kinds of works. A quoted name near one of them is a title."""

TITLED_WORKS = _LISTS.words("TITLED_WORKS")
"""Capitalised words after a name that make it a title: "The Al Fenn Musical"."""

STAR_OF_WORK = _LISTS.words("STAR_OF_WORK")
"""Words between a title and an actor: "TITLE star Al Fenn"."""

GENERIC_TOPIC_WORDS = _LISTS.words("GENERIC_TOPIC_WORDS")
"""Topic words that have other meanings too, and so count less."""

CIVIC_WORDS = _LISTS.words("CIVIC_WORDS")
"""Words of politics, business and local government."""

SHOWBIZ_WORDS = _LISTS.words("SHOWBIZ_WORDS")
"""Words of show business."""

CREDIT_WORDS = _LISTS.words("CREDIT_WORDS")
"""Every match of PHOTO_CREDIT contains one of these. Lines without any are not searched."""

KOREAN_FAMILY_NAMES = _LISTS.words("KOREAN_FAMILY_NAMES")
"""Frequent Korean family names, as English texts spell them."""
