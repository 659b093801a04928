"""The words that show that somebody posted something on a platform."""

import re

from aggregator.attribution.english.words import either, one_from

POSTING = one_from("posting verbs")

SAYING = one_from("saying verbs on platforms")

_ON = one_from("prepositions before a platform")

_ITS = r"(?:(?!follow|like\s)[\w’'-]+\s+){0,5}?[“\"‘'(]?"

_POSTS_ON = either(
    rf"{POSTING}\b[^.;!?]{{0,90}}?\b{_ON}",
    rf"{SAYING}\b[^.;!?]{{0,50}}?\b{_ON}",
    r"us(?:ed|es|ing)",
    r"(?:went|goes|going)\s+(?:back\s+|live\s+)?(?:on|onto|to)",
    r"(?:shar|post|upload)(?:ed|ing|es|s)\s+an?",
)

POSTED = re.compile(rf"\b{_POSTS_ON}\s+{_ITS}$", re.I)
"""Somebody posts on the platform: "she wrote on Instagram"."""

_VIA = either(
    r"via|through|according\s+to|per",
    r"in\s+(?:an?|his|her|their|the)(?:\s+[\w’'-]+){0,3}",
    r"captions?\s+(?:of|on|under|to)",
    rf"{one_from('posts before a platform')}\s+(?:(?:posted|shared|published|uploaded|released|made)\s+)?(?:on|to|via)",
)

POSTED_VIA = re.compile(rf"\b{_VIA}\s+{_ITS}$", re.I)
"""A post is named before the platform: "in a video on TikTok"."""

POST = re.compile(rf"^(?:[’']s)?\s+(?:\w+\s+)?{one_from('posts after a platform')}\b", re.I)
"""A post is named after the platform: "her Instagram story"."""

USER_WRITES = re.compile(
    r"^\s+(?:users?|commenters?|followers|fans?)\s+(?:to\s+)?(?:\w+ly\s+|also\s+|even\s+)?"
    rf"{one_from('verbs of users')}\b",
    re.I,
)
"""The platform's users say something: "one Instagram user wrote"."""

POST_BY = re.compile(rf"\b(?:{POSTING}|{SAYING}|reads?)\b", re.I)
"""A verb which shows that the sentence reports a post: "her Instagram story reads"."""

OPENS_POST = re.compile(rf"^\W*(?:over\s+)?(?:on|in|via|through|taking\s+to|writing\s+on|posting\s+on)\s+{_ITS}$", re.I)
"""The sentence begins with the platform: "On Instagram, she wrote"."""

PLAINLY_ON = re.compile(r"\b(?:on|to|via|over\s+on)\s+(?:the\s+)?[“\"‘'(]?$", re.I)
"""The words that a platform needs before its name if that is also a word: "on Threads"."""

_HAS = r"(?:has|have|had|with(?!\s+(?:his|her|their)\b)|gain\w*|amass\w*|boast\w*|lost)"
_HAS_FOLLOWERS = rf"{_HAS}\b[^.;,]{{0,30}}\b(?:followers?|subscribers?|fans)"

NOT_A_POST = re.compile(rf"\b(?:{_HAS_FOLLOWERS}|{one_from('account activity')})\b[^.;,]{{0,40}}$", re.I)
"""Words about an account or a popular clip, and not about a post: "has a million followers on TikTok"."""

TWEETED = re.compile(r"\b(?:re-?)?tweet(?:ed|ing)\b", re.I)
"""The verb always means a post: "he tweeted"."""

TWEET = re.compile(r"\btweets?\b", re.I)
"""The noun means a post only with one of the next two patterns."""

SAID_IN_TWEET = re.compile(
    either(
        r"\b(?:[Ii]n|[Ww]ith|[Vv]ia|[Tt]hrough|by|from|per|according\s+to)\s+(?:[\w’'-]+\s+){0,5}$",
        rf"\b(?:{POSTING}|fired\s+off|deleting)\s+(?:[\w’'-]+\s+){{0,4}}$",
        r"\b(?:he|she|they|who|[A-Z][\w’-]+[^s\W])\s+(?:(?:also|later|\w+ly)\s+)?$",
    )
)
"""The words before the noun: "she said in a tweet"."""

TWEET_SAYS = re.compile(r"\s*(?:\w+\s+)?(?:reads?|said|says|saying|[,:]?\s*[\"“])")
"""The words after the noun: "the tweet reads"."""

INSTAGRAMMED = re.compile(r"\binstagram(?:med|ming)\b", re.I)

MENTIONED_ONLY = re.compile(r"(?:(?<!since-)(?<!now-)delet\w+(?:\s+\w+){0,4}|viral|liked?|unlike|[@#])\W*$", re.I)
"""Words before "tweet" by which it counts as no post: it was deleted, or only liked, or is a handle."""
