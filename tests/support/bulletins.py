"""An example bulletin whose text contains markup and control characters."""

from dataclasses import replace

from aggregator.watch.bulletin import Alert, Bulletin
from tests.support.newsroom import NOON

ALERT = Alert(
    cluster="c1",
    is_update=False,
    story="s1",
    title='A <script>alert("1")</script>\r\nBcc: eve@example.org \x1b[31mtitle\u202e',
    url="https://news.example/a?q='2'\"<x>",
    outlet="quay <b>street</b>",
    published=NOON,
    excerpt="She opened a <i>bakery</i>. It smells.",
    outlets=3,
    broke="quay had it first, at 12:00",
    news=(),
    people=("Odalys <b>Merrowick</b>",),
    stories=("s1",),
    facts=(),
)
UPDATE = replace(ALERT, cluster="c2", is_update=True, url="javascript:alert(1)", news=("port tells of a denial",))
BULLETIN = Bulletin("harbour", 1, NOON, (ALERT, UPDATE))
