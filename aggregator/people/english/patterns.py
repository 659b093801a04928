"""Regular expressions for the English text around a name."""

import re

TEASER = re.compile(
    r"[\W_]*(?:(?-i:RELATED|MORE|READ|WATCH|SEE|PHOTOS?|PICS|VIDEOS?|GALLERY|NEXT|ALSO|TRENDING|DISCOVER|LISTEN|"
    r"EXCLUSIVE (?:VIDEO|PHOTOS?))\b(?:(?-i:[A-Z ]{0,24}))(?:\W|$)|"
    r"(?:related|recommended|tags?|topics?|filed under|people|you may also like|read (?:more|also|next)|"
    r"see (?:also|more)|more|watch|photos?|pics|video|gallery|don'?t miss|must read|editor'?s pick|"
    r"related (?:stories|story|articles?|posts?|news|video|content)|more (?:from|on|about) [^:.]{2,40}|"
    r"what to read next|"
    r"popular|trending(?: now)?)\s*[:»>|→]|"
    r"(?:click|tap|swipe|scroll) (?:here|through|down|on|ahead)\b|"
    r"(?:see|view|browse|check out) (?:all |more |the )?(?:pics|photos|pictures|gallery|more)\b|"
    r"(?:sign up|subscribe|download)\b.{0,60}\b(?:newsletter|inbox|app|alerts?|updates?)\b|"
    r"for (?:more|the latest) (?:on|about|from)\b|want more\b|get the latest on\b)",
    re.I,
)
"""The start of a line that links to another story."""

CAPTION = re.compile(
    r"\((?:l|left)[ -]*(?:to|-|–)[ -]*(?:r|right)\)|\b(?:from left|left to right|clockwise|file photo|pictured)\b|"
    r"\(?\b(?:left|right|center|centre)\)|, (?:left|right|far left|far right|center|centre),",
    re.I,
)
"""Wording that occurs only in picture captions."""

PHOTO_CREDIT = re.compile(
    r"(?:^|(?<=[.!?)\]|–—”\"] ))[(\[]?(?:photo(?:graph)?s?|images?|pictures?|pics?|credits?|screen ?(?:shot|grab)|"
    r"courtesy(?: of)?)\b\s*(?::|/|©|by\b|credit\b|courtesy\b|via\b|(?<=of))[^.!?()\[\]]{2,90}[)\]]?\W{0,9}$|"
    r"[(\[][^()\[\]]{0,80}\b(?:getty|shutterstock|ap photo|reuters|wireimage|filmmagic|splash|backgrid|instagram|"
    r"afp)\b[^()\[\]]{0,40}[)\]]|[(\[](?:photo|image|picture|credit|pic|related|read|see|watch|more)s?\b\s*"
    r"(?:by\b|:|also\b|more\b)[^()\[\]]{2,160}[)\]]",
    re.I | re.M,
)
"""A picture credit, or a link to another story in brackets."""

AUTHOR = re.compile(
    r"\W*(?:(?:[Ww]ritten |[Rr]eported |[Pp]osted |[Ee]dited |[Ww]ords |[Ss]tory |[Tt]ext )?[Bb]y:? [A-Z][\w.'’-]+"
    r"(?:[ ,&|]+(?:and )?[A-Z][\w.'’-]+){1,5}(?:\W{1,3}.{0,60})?$|"
    r"(?:[Aa]dditional |[Ww]ith )?(?:reporting|Reporting|reports|contributions?|files)\s*(?:by|from)\b.{2,120}$|"
    r"[—–-] ?(?:[A-Z][\w.'’-]+ ?){2,3}$|"
    r"(?:[A-Z][\w.'’-]+ ){1,3}[A-Z][\w.'’-]+ ?[,|–—-] ?.{0,30}\b(?:[Ee]ditor|[Ww]riter|[Rr]eporter|[Cc]ontributor|"
    r"[Cc]orrespondent|[Cc]olumnist|[Ss]taff)\W*$|"
    r"(?:[Ff]ollow|[Ee]-?mail|[Cc]ontact) (?:[A-Z][\w.'’-]+ ){1,4}(?:on|at|via)\b.{2,80}$)"
)
"""A byline."""

BIOGRAPHY = re.compile(
    r"\W*(?:[A-Z][\w.'’-]+ ){1,3}[A-Z][\w.'’-]+,? (?:(?:is|was) (?:an?|the|our)\b.{0,60}\b(?:writer|reporter|editor|"
    r"journalist|correspondent|columnist|contributor|freelancer?)\b|"
    r"(?:covers|writes|reports|has (?:written|covered|reported)) (?:for|about|on|from|the)?\b|contributed to this\b)"
)
"""The author's biography at the end of a story."""

PARTY = re.compile(
    r"\s\((?:[DRI](?:-[A-Z].{0,12})?|Lib ?Dem|Lab(?:our)?|Con(?:servative)?|Tory|Green|SNP|DUP|Dem(?:ocrat)?|"
    r"Rep(?:ublican)?|Ind(?:ependent)?)\)"
)
"""A politician's party after the name."""

APPOSITION = re.compile(
    r"(?:,? the|, (?:an?|our|their|who (?:is|was) an?|once an?|now an?)) (?P<description>(?:[\w'’-]+ ?){1,6})", re.I
)
"""An apposition after a name: ", a retired dentist", " the terrier"."""

AFFILIATION = re.compile(
    r" (?:of|from|at|for) (?:the|our|their) (?:[a-z-]+ ){0,2}(?:agency|association|bank|board|borough|bureau|church|"
    r"city|clinic|college|commission|committee|company|council|county|court|department|embassy|federation|firm|hospital|"
    r"institute|ministry|office|parish|police|regulator|school|society|town|union|university|village)\b|"
    r" of (?:the|our|their) (?:[a-z-]+ ){0,2}party\b|"  # but not "at the launch party"
    r" (?:of|from|at) (?:[A-Z][\w.'’-]+ ){1,3}(?:& (?:Co|Sons|Partners)|Ltd|Inc|LLC|LLP|plc|Bank|Capital|Securities|"
    r"Council|Hospital|Police)\b|"
    r",? (?:aged )?[1-9]\d, of (?:no fixed|[A-Z])|"
    r",? \(?no relation\b"
)
"""Words after a name that mark a namesake: " of the water board", ", 41, of Ely", " (no relation)"."""

BEFORE_WORK = re.compile(
    r"(?:\b(?:star\w*|roles?|appear\w*|cast|turn|parts?|performances?|seen|acted|acting|featured|scenes?|lead) in|"
    r"\b(?:premieres?|screenings?|trailers?|sequels?|prequels?|remakes?|teasers?) (?:of|to|for)|"
    r"\b(?:biopic|docuseries|miniseries|sitcom|sang|sings?|singing))$"
)
"""The folded words before a work that is named after a person: "starred in Jane Oddlestone"."""

BEFORE_LISTED_WORK = re.compile(
    r"\b(?:films?|movies?|shows|series|musicals?|credits|albums|plays) (?:includ(?:e[ds]?|ing)|such as|like) "
    r"(?:(?:[A-Z\d“\"‘'][\w’'.:!?”\"-]{0,40}|the|of|an?|in|to|for|and|&),? ){0,20}$"
)
"""The original text before one of several works: "his films include Harbour, Jane Oddlestone"."""

BEFORE_ONE_WORD_WORK = re.compile(
    r"(?<!\bin the )(?<!\bin his )(?<!\bin her )\b(?:film|movie|musical|documentary|drama|series)$"
)
"""The folded words before a work with a one-word title: "the film Marble"."""
