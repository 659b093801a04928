"""Parsing the query language."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.index.query.fields import FIELDS, Lookup
from aggregator.index.query.nodes import And, Between, Everything, Exact, Fuzzy, Node, Not, Or, Phrase, Prefix, Words
from aggregator.index.query.parser import MAX_DEPTH, MAX_QUERY_CHARS, MAX_TERMS, ParsedQuery, parse
from tests.support.fuzzing import accepting_refused_values

PEOPLE = {"zora quill": ("zora-quill",), "kit": ("kit-ambrose", "kit-thorn")}
NOVEMBER = datetime(2026, 11, 1, tzinfo=UTC)
NOW = datetime(2026, 11, 23, 15, 30, tzinfo=UTC)
MICROSECOND = timedelta(microseconds=1)


def find_people(name: str) -> tuple[str, ...]:
    return PEOPLE.get(name.lower(), ())


LAST_WEEK = (datetime(2026, 11, 16, tzinfo=UTC), NOW.replace(hour=0, minute=0))


def parse_period(text: str) -> tuple[datetime, datetime] | None:
    moments = {"now": NOW, "2 weeks ago": NOW - timedelta(weeks=2)}
    return (moments[text], moments[text]) if text in moments else {"last week": LAST_WEEK}.get(text)


def find_outlet(name: str) -> str | None:
    return {"the gab": "gab"}.get(name.lower())


def find_similar_names(name: str) -> tuple[str, ...]:
    return ("Zora Quill",) if name.lower().startswith("zora") else ()


LOOKUP = Lookup(find_people, find_similar_names, find_outlet, parse_period)


def parse_with_lookup(text: str) -> ParsedQuery:
    return parse(text, LOOKUP)


@pytest.mark.parametrize(
    ("text", "node"),
    [
        ("", Everything()),
        ("   ", Everything()),
        ("zora quill", Words("zora quill")),
        ("Zora Quill’s gown", Words("Zora Quill’s gown")),
        ("jean-claude o'brien", Words("jean claude o'brien")),
        ("what is zora doing?", Words("what is zora doing")),
        ("duchess of ober", Words("duchess of ober")),
        ("zora - divorce", Words("zora divorce")),
        ("'90s /tmp", Words("90s tmp")),
        ('"zora quill"', Phrase("zora quill", is_exact=True)),
        ("“zora quill”", Phrase("zora quill", is_exact=True)),
        ('"gown"', Phrase("gown", is_exact=True)),
        ("as if", Phrase("as if", is_exact=True)),
        ("r&b", Phrase("r&b", is_exact=True)),
        ('"man of the year"~3', Phrase("man of the year", 3)),
        ('"the zora"', Phrase("the zora", is_exact=True)),
        ('say \\"zora', Words("say zora")),
        ("zora -kit", And((Words("zora"), Not(Words("kit"))))),
        ("gown -zora quill", And((Words("gown"), Not(Words("zora quill"))))),
        ("zora -quill", And((Words("zora"), Not(Words("quill"))))),
        ('-"zora quill"', Not(Phrase("zora quill", is_exact=True))),
        ("divor*", Prefix("divor")),
        ("jean-cl*", Prefix("jean-cl")),
        ("zora*", Prefix("zora")),
        ("zorra~1", Fuzzy("zorra", 1)),
        ("zorra~", Fuzzy("zorra", 2)),
        ("zorra~0", Words("zorra")),
        ("title:zora", Words("zora", "title")),
        ("TITLE:(zora divor*)", And((Words("zora", "title"), Prefix("divor", "title")))),
        ('body:"zora quill"~2', Phrase("zora quill", 2, "body")),
        ("title:zora~1 gown", And((Fuzzy("zora", 1, "title"), Words("gown")))),
        ('celebrity:"Zora Quill"', Exact("celebrity", "zora-quill")),
        ('name:"Ida  Umber"', Exact("name", "Ida Umber")),
        ("celebrity:(Zora Quill)", Exact("celebrity", "zora-quill")),
        ("about:kit", Or((Exact("about", "kit-ambrose"), Exact("about", "kit-thorn")))),
        ("-celebrity:kit", Not(Or((Exact("celebrity", "kit-ambrose"), Exact("celebrity", "kit-thorn"))))),
        ("celebrity:Zora Quill gown", And((Exact("celebrity", "zora-quill"), Words("gown")))),
        ("title:zora quill gown", And((Words("zora quill", "title"), Words("gown")))),
        ('with:"zora quill"', Exact("celebrity", "zora-quill")),
        ('cites:"The Gab" cluster:abc', And((Exact("cites", "gab"), Exact("cluster", "abc")))),
        ("is:copy", Exact("is", "copy")),
        ("is:Original", Not(Exact("is", "copy"))),
        ("-is:updated", Not(Exact("is", "updated"))),
        ("is:(rumor denied)", Or((Exact("is", "rumour"), Exact("is", "denied")))),
        ("site:Tattle", Exact("site", "tattle")),
        ("site:(tattle gab)", Or((Exact("site", "tattle"), Exact("site", "gab")))),
        ("site:(tattle OR gab)", Or((Exact("site", "tattle"), Exact("site", "gab")))),
        ("site:(-tattle)", Not(Exact("site", "tattle"))),
        ('author:"Ann Ode"', Exact("author", "Ann Ode")),
        ("author:(Ann Ode)", Exact("author", "Ann Ode")),
        ('author:("Ann Ode" AND "Bo Rios")', And((Exact("author", "Ann Ode"), Exact("author", "Bo Rios")))),
        ("language:EN kind:live", And((Exact("language", "en"), Exact("kind", "live")))),
        ('section:"Real News"', Exact("section", "Real News")),
        ("published:2026-11-01", Between(NOVEMBER, NOVEMBER + timedelta(days=1))),
        ("published:2026-11", Between(NOVEMBER, datetime(2026, 12, 1, tzinfo=UTC))),
        ("published:2026", Between(datetime(2026, 1, 1, tzinfo=UTC), datetime(2027, 1, 1, tzinfo=UTC))),
        ("published:[2026-11-01 TO now]", Between(NOVEMBER, NOW + MICROSECOND)),
        ('published:["2 weeks ago" TO *]', Between(NOW - timedelta(weeks=2), None)),
        ("published:[2026-10 TO 2026-10-31]", Between(datetime(2026, 10, 1, tzinfo=UTC), NOVEMBER)),
        ("published:{2026-10-31 TO 2026-11-02}", Between(NOVEMBER, NOVEMBER + timedelta(days=1))),
        ("published:[* TO *]", Between()),
        ("published:[2026-11-01 TO now-2d]", Between(NOVEMBER, NOW - timedelta(days=2) + MICROSECOND)),
        ("published:>now-12h", Between(NOW - timedelta(hours=12) + MICROSECOND, None)),
        ('published:"last week"', Between(*LAST_WEEK)),
        ("published:last week", Between(*LAST_WEEK)),
        ("published:(last week)", Between(*LAST_WEEK)),
        ("published:[last week to last week]", Between(*LAST_WEEK)),
        ("since:2026-11-01", Between(NOVEMBER, None)),
        ("site:a zora site:b", And((Or((Exact("site", "a"), Exact("site", "b"))), Words("zora")))),
        ("zo\u00adra", Words("zora")),
        ('until:"last week"', Between(None, LAST_WEEK[1])),
        ("before:2026-11", Between(None, NOVEMBER)),
        ("date:>=2026-11", Between(NOVEMBER, None)),
        ("intitle:storm by:Ada", And((Words("storm", "title"), Exact("author", "Ada")))),
        ('published:["last week" TO "last week"]', Between(*LAST_WEEK)),
        ("published:>=2026-11", Between(NOVEMBER, None)),
        ("published:>2026-10", Between(NOVEMBER, None)),
        ("published:<2026-11", Between(None, NOVEMBER)),
        ("published:<=2026-10", Between(None, NOVEMBER)),
        ('published:"2 weeks ago"', Between(datetime(2026, 11, 9, tzinfo=UTC), datetime(2026, 11, 10, tzinfo=UTC))),
        (
            'published:[2026-11-01T10:30:00 TO "2026-11-01T13:00:00+02:00"}',
            Between(NOVEMBER.replace(hour=10, minute=30), NOVEMBER.replace(hour=11)),
        ),
    ],
)
def test_a_valid_query_is_parsed_without_notes(text: str, node: Node) -> None:
    assert parse_with_lookup(text) == ParsedQuery(node)


@pytest.mark.parametrize(
    ("text", "node"),
    [
        ("zora AND quill", Words("zora quill")),
        ("zora OR quill", Or((Words("zora"), Words("quill")))),
        ("zora gown OR milo", And((Words("zora"), Or((Words("gown"), Words("milo")))))),
        ("zora quill OR milo", Or((Words("zora quill"), Words("milo")))),
        ("milo OR zora quill gown", And((Or((Words("milo"), Words("zora quill"))), Words("gown")))),
        ("(zora OR milo) AND gown", And((Or((Words("zora"), Words("milo"))), Words("gown")))),
        ("+zora NOT quill", And((Words("zora"), Not(Words("quill"))))),
        ("the OR zora", Words("zora")),
        ('zora AND "gown"', And((Words("zora"), Phrase("gown", is_exact=True)))),
    ],
)
def test_operators_are_distinguished_from_plain_words(text: str, node: Node) -> None:
    assert parse_with_lookup(text) == ParsedQuery(node, has_operators=True)


@pytest.mark.parametrize(
    ("text", "node", "note"),
    [
        ('"zora quill', Words("zora quill"), "plain words: its quotes"),
        ("AND", Everything(), "quotes, parentheses or operators"),
        ("zora AND", Words("zora"), "plain words"),
        ("zora OR", Words("zora"), "plain words"),
        ("(zora", Words("zora"), "plain words"),
        ("zora:", Words("zora"), "plain words"),
        ("zora <3", Words("zora 3"), "plain words"),
        ("10:30", Words("10 30"), "no field '10', the fields are title, body"),
        ("celebrty:zora", Words("celebrty zora"), "did you mean celebrity:"),
        ("title:[a TO zora]", Words("a zora", "title"), "only published: takes a range"),
        ("site:[a TO b]", Words("a b"), "site: takes a word or a phrase"),
        ("is:orignal zora", Words("zora"), "did you mean is:original?"),
        ("is:xyz zora", Words("zora"), "use one of: original, copy, updated, removed"),
        ("cites:gabb", Words("gabb"), "No outlet called 'gabb' is known"),
        ('celebrity:"Zora Kill"', Or((Exact("name", "Zora Kill"), Phrase("Zora Kill"))), "did you mean Zora Quill?"),
        ("k*", Words("k"), "after 2 letters"),
        ("k*d", Words("k d"), "at the end of a word"),
        ("*zora", Words("zora"), "at the end of a word"),
        ("zora^3", Words("zora"), "Weights"),
        ("zorra~9", Fuzzy("zorra", 2), "at most ~2"),
        ('"zora a zora zora zora quill zora"~3', Phrase("zora a zora zora zora quill zora"), "repeats a word"),
        ('"zora quill"~99', Phrase("zora quill", 10), "at most ~10"),
        ("zora~1.2.3", Words("zora 1.2.3"), "plain words"),
        ('"zora quill"~3...', Words("zora quill 3"), "plain words"),
        ("published:someday", Everything(), "'published:someday' was left out: it is not a date"),
        ("published:never", Everything(), "it is not a date"),
        ("zora published:9999", Words("zora"), "it is not a date"),
        ("zora published:2026-13-45", Words("zora"), "it is not a date"),
        ("published:[nonsense TO now]", Everything(), "it is not a date"),
        ("published:(2026 2027)", Everything(), "it is not a date"),
        (
            'celebrity:"Nobody Known"',
            Or((Exact("name", "Nobody Known"), Phrase("Nobody Known"))),
            "No celebrity called 'Nobody Known' is known",
        ),
        ("celebrity:nobody", Or((Exact("name", "nobody"), Words("nobody"))), "check the spelling"),
        ("the", Everything(), "all stories are shown"),
        ("***", Everything(), "all stories are shown"),
        ('""', Everything(), "all stories are shown"),
        ('site:""', Everything(), "all stories are shown"),
    ],
)
def test_a_query_that_cannot_be_used_as_written_gets_a_note(text: str, node: Node, note: str) -> None:
    parsed = parse_with_lookup(text)
    assert parsed.node == node
    assert note in " ".join(parsed.notes)


def test_a_query_of_too_many_words_is_truncated_with_a_note() -> None:
    parsed = parse("zora " * 1000)
    assert parsed.node == Words(" ".join(["zora"] * MAX_TERMS))
    assert any(f"{MAX_QUERY_CHARS:,}" in note for note in parsed.notes)
    assert any(f"first {MAX_TERMS}" in note for note in parsed.notes)


@pytest.mark.parametrize("field", ["", "site:"])
def test_a_query_nested_too_deeply_is_parsed_as_words(field: str) -> None:
    shallow = field + "(" * (MAX_DEPTH - 2) + "zora" + ")" * (MAX_DEPTH - 2)
    deep = field + "(" * 400 + "zora" + ")" * 400
    assert parse(shallow).notes == ()
    assert parse(deep).node == Words("zora")
    assert "levels deep" in parse(deep).notes[0]


def test_a_name_that_matches_too_many_people_is_parsed_as_a_word() -> None:
    parsed = parse("celebrity:smith", Lookup(lambda name: tuple(f"{name}-{n}" for n in range(100))))
    assert parsed.node == Words("smith")


def test_without_a_gazetteer_a_name_is_an_id_and_now_is_the_present() -> None:
    assert parse("celebrity:zora-quill").node == Exact("celebrity", "zora-quill")
    node = parse("published:[* TO now]").node
    assert isinstance(node, Between)
    assert node.start is None
    assert node.end


def test_a_syntax_error_does_not_affect_the_next_query() -> None:
    for broken in ('"zora', "(((", "[a TO", "a AND", "x:"):
        parse(broken)
        assert parse('"zora quill" -gown') == ParsedQuery(
            And((Phrase("zora quill", is_exact=True), Not(Words("gown"))))
        )


SYNTAX_PIECES = st.sampled_from(
    [
        *"()[]{}\"'*?~^:+-/\\<>&|! ",
        " AND ",
        " OR ",
        " NOT ",
        " TO ",
        *(f"{field}:" for field in FIELDS),
        "zora",
        "2026-11",
        "\x00",
    ]
)


def test_a_headline_that_begins_with_the_name_of_a_field_is_words() -> None:
    assert parse("Body: sculptor shows elbows").node == Words("Body sculptor shows elbows")
    assert parse("body: elbows").node == Words("elbows", "body")


def test_lowercase_or_between_two_terms_is_an_operator() -> None:
    assert parse('elbows or "red carpet"').node == parse('elbows OR "red carpet"').node
    assert parse('"more or less"').node == Phrase("more or less", is_exact=True)
    assert parse("or elbows").node == Words("or elbows")


@given(
    st.one_of(st.text(max_size=60), st.lists(st.one_of(SYNTAX_PIECES, st.text(max_size=3)), max_size=25).map("".join))
)
def test_no_input_raises_or_exceeds_the_size_limit(text: str) -> None:
    with accepting_refused_values():
        parsed = parse_with_lookup(text)
        assert count_terms(parsed.node) <= 3 * MAX_TERMS
        assert all(note.endswith((".", "?")) for note in parsed.notes)
        assert len(parsed.notes) == len(set(parsed.notes))


def count_terms(node: Node) -> int:
    match node:
        case And(parts) | Or(parts):
            assert len(parts) > 1
            return 1 + sum(map(count_terms, parts))
        case Not(part):
            return 1 + count_terms(part)
        case Words(text) | Phrase(text) | Prefix(text) | Fuzzy(text):
            text.encode()
            assert text.strip()
            return len(text.split())
    return 1


@given(st.lists(st.text(st.characters(categories=["L", "N"]), min_size=1, max_size=8), min_size=1, max_size=8))
def test_plain_words_mean_the_same_as_in_parentheses(words: list[str]) -> None:
    text = " ".join(words)
    assert parse(text).node == parse(f"({text})").node
