"""trafilatura chooses the body. Our own detection of the content region only checks its result."""

import pytest
import trafilatura

from aggregator.config import Config, project
from aggregator.model import Story
from aggregator.reading import Reading, trafilatura_adapter
from aggregator.reading.body import selection
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story, make_article, make_page


def run_default_stages(markup: str) -> Story:
    config, reading = Config.load(), Reading.open(make_page(markup))
    for path in config.read_stages:
        reading.story = project.load(path, "READ_STAGES")(config).process(reading)
    return reading.story


def mock_trafilatura(monkeypatch: pytest.MonkeyPatch, paragraphs: tuple[str, ...]) -> None:
    document = trafilatura.settings.Document(text="\n".join(paragraphs))
    monkeypatch.setattr(trafilatura, "bare_extraction", lambda *_, **__: document)


def test_the_default_pipeline_takes_the_body_from_trafilatura(monkeypatch: pytest.MonkeyPatch) -> None:
    assert run_default_stages(make_article()).body == "\n\n".join(PARAGRAPHS)
    mock_trafilatura(monkeypatch, PARAGRAPHS[:4])
    assert run_default_stages(make_article()).body == "\n\n".join(PARAGRAPHS[:4])


def test_the_default_pipeline_takes_the_author_from_trafilatura(monkeypatch: pytest.MonkeyPatch) -> None:
    markup = make_article(head="<meta name='author' content='Ida Falk'>")
    assert run_default_stages(markup).authors == ("Ida Falk",)
    monkeypatch.setattr(
        trafilatura, "extract_metadata", lambda *_, **__: trafilatura.settings.Document(author="Ann Lind")
    )
    assert run_default_stages(markup).authors == ("Ann Lind",)


def test_body_doubt_is_empty_when_trafilatura_and_the_region_agree() -> None:
    assert extract_story(make_article()).body_doubt == ""


def test_a_disagreement_is_stored_with_the_story(monkeypatch: pytest.MonkeyPatch) -> None:
    mock_trafilatura(monkeypatch, PARAGRAPHS[:3])
    story = extract_story(make_article())
    assert story.body == "\n\n".join(PARAGRAPHS[:3])
    assert story.body_doubt == selection.SHORTER


def test_the_region_is_used_when_trafilatura_misses_most_of_the_story(monkeypatch: pytest.MonkeyPatch) -> None:
    mock_trafilatura(monkeypatch, PARAGRAPHS[:1])
    story = extract_story(make_article())
    assert story.body == "\n\n".join(PARAGRAPHS)
    assert story.body_doubt == selection.OVERRULED


def test_trafilatura_gets_a_tree_of_bounded_depth(monkeypatch: pytest.MonkeyPatch) -> None:
    depths, original = [], trafilatura.bare_extraction

    def measure(tree, **options):
        depths.append(max(len(list(element.iterancestors())) for element in tree.iter()))
        return original(tree, **options)

    monkeypatch.setattr(trafilatura, "bare_extraction", measure)
    assert extract_story(make_article(body="<div class='box'>" * 1500 + BODY)).body == "\n\n".join(PARAGRAPHS)
    assert 0 < max(depths) <= trafilatura_adapter.MAX_DEPTH + 4


def test_a_list_of_teasers_is_removed_even_if_it_is_longer_than_the_story() -> None:
    excerpt = (
        "Teo Brandt has painted wall {0} of the harbour, and says that the gulls on it were no help to him at all."
    )
    card = f"<li><h3><a href='/{{0}}'>Brandt paints wall {{0}}</a></h3><p>{excerpt} {excerpt}</p></li>"
    teasers = "".join(card.format(number) for number in range(12))
    story = f"<title>{TITLE}</title><div><h1>{TITLE}</h1>{BODY}</div>"
    markup = f"{story}<section class='more-from'><ul>{teasers}</ul></section>"
    assert extract_story(markup).body == "\n\n".join(PARAGRAPHS)


def test_the_fallbacks_of_trafilatura_are_enabled() -> None:
    """With `fast=True`, trafilatura returns the promotion."""
    promotion = (
        "Sign up for our newsletter today, and get the best stories of the week in your inbox every single Friday "
        "morning."
    )
    story = "".join(f"<div>{paragraph}</div>" for paragraph in PARAGRAPHS)
    markup = f"<title>{TITLE}</title><h1>{TITLE}</h1><article><p>{promotion}</p></article><nav>{story}</nav>"
    assert PARAGRAPHS[1] in extract_story(markup).body


SUMMARY = "The mayor opened another bridge in the rain, and promised that a ferry would follow before the summer. " * 5
TEASER_LAYOUTS = (
    "<div><h3><a href='/news/{number}'>The mayor opens bridge {number}</a></h3><div>Nov 23</div><p>{summary}</p></div>",
    "<div><a href='/news/{number}'>The mayor opens bridge {number}</a><p>{summary}</p></div>",
    "<div><h4>The mayor opens bridge {number}</h4><p>{summary}</p><a href='/news/{number}'>Read more</a></div>",
)


def make_teasers(layout: str) -> str:
    return "".join(layout.format(number=number, summary=f"Bridge {number}: {SUMMARY}") for number in range(9))


@pytest.mark.parametrize("layout", TEASER_LAYOUTS)
@pytest.mark.parametrize("box", ["<div id='sidebar'>{}</div>", "<aside>{}</aside>", "<div class='related'>{}</div>"])
def test_a_sidebar_of_teasers_is_not_the_body_even_if_it_is_longer(box: str, layout: str) -> None:
    markup = f"<body><div><div><h1>{TITLE}</h1>{BODY}</div>{box.format(make_teasers(layout))}</div></body>"
    assert extract_story(markup).body == "\n\n".join(PARAGRAPHS)


def test_a_list_story_without_other_text_stays_although_its_class_names_a_sidebar() -> None:
    markup = f"<body><h1>{TITLE}</h1><div class='with-sidebar'>{make_teasers(TEASER_LAYOUTS[0])}</div></body>"
    assert "Bridge 8" in extract_story(markup).body


def test_a_story_with_links_between_its_paragraphs_stays_although_its_class_names_a_sidebar() -> None:
    link = "<p><a href='/news/1'>The mayor opens a bridge</a></p>"
    text = link.join(f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS)
    lead = f"<p>{SUMMARY[: len(SUMMARY) * 2 // 5]}</p>"
    markup = f"<body><header><h1>{TITLE}</h1>{lead}</header><div class='with-sidebar'>{text}</div></body>"
    assert PARAGRAPHS[-1] in extract_story(markup).body


def test_the_entries_of_a_live_blog_are_no_teasers() -> None:
    entries = make_teasers("<div><h3>Bridge {number} opens</h3><p>{summary}</p><a href='/share'>Share link</a></div>")
    markup = f"<body><div><h1>{TITLE}</h1>{BODY}</div><div class='with-sidebar'>{entries}</div></body>"
    assert "Bridge 8" in extract_story(markup).body
